package modeljson

import (
	"bufio"
	"context"
	"encoding/json"
	"fmt"
	"io"
	"slices"

	"atelier/internal/corpus"
)

// WriteModel streams the model and its URLs as JSON, because the references are larger than the
// corpus itself.
func WriteModel(ctx context.Context, c *corpus.Corpus, w io.Writer, urls any) error {
	m := modelWithoutLists(c)
	out := bufio.NewWriter(w)
	var documents [][]byte
	out.WriteString(`{"references":[`)
	comma := ""
	for _, s := range c.Documents {
		if err := ctx.Err(); err != nil {
			return err
		}
		d := s
		document, err := json.Marshal(documentModel(c, d))
		if err != nil {
			return err
		}
		documents = append(documents, document)
		for some := range slices.Chunk(m.referencesOf(d), 100) {
			list, _ := json.Marshal(some) // strings and integers can't fail to encode
			out.WriteString(comma)
			out.Write(list[1 : len(list)-1])
			comma = ","
		}
	}
	out.WriteString(`],"documents":[`)
	for i, document := range documents {
		if i > 0 {
			out.WriteByte(',')
		}
		out.Write(document)
	}
	m.Documents = nil
	m.References = nil
	rest, err := json.Marshal(struct {
		*Model
		URLs any `json:"urls"`
	}{m, urls})
	if err != nil {
		return err
	}
	fmt.Fprintf(out, "],%s\n", rest[1:])
	return out.Flush()
}
