// Package highlight colors code blocks with chroma.
//
// The HTML always has the text of the code, and depends only on that text and its language. There is one exception.
// chroma's regular expressions backtrack, so hostile code can take exponential time, and only a clock can stop it.
// After code has exceeded a generous time limit, a [Highlighter] leaves all new blocks plain, and reports this in
// [Highlighter.Err].
package highlight

import (
	"context"
	"fmt"
	"html/template"
	"strings"
	"sync"
	"time"

	"atelier/site/markup"
)

const (
	// Larger code is data, not an example, and stays plain.
	maxBlockBytes, maxLineBytes = 32 << 10, 2 << 10

	// maxBlockTime is the time limit for one block.
	maxBlockTime = 10 * time.Second
	// All blocks together may take timePerByte, plus maxOverrun. Ordinary code takes a few microseconds per byte.
	timePerByte, maxOverrun = 200 * time.Microsecond, time.Minute

	// maxCacheBytes is how much code [Highlighter.Trim] leaves in the cache. Each entry counts entryBytes more.
	maxCacheBytes, entryBytes = 8 << 20, 128
)

// A Highlighter colors code, and caches the results by content. The zero value is ready for concurrent use.
type Highlighter struct {
	mu         sync.Mutex
	cache      map[block]func() template.HTML
	cacheBytes int
	overrun    time.Duration
	err        error
}

type block struct{ language, code string }

// HTML returns escaped code with spans for colors. Oversized code and unknown languages get no spans.
func (h *Highlighter) HTML(language, code string) template.HTML {
	b := block{strings.ToLower(language), code}
	if isOversized(code) || (lexersByName()[b.language] == nil && sessionOf(b) == nil) {
		return markup.Text(code)
	}
	return h.cached(b)()
}

// Err returns an error if the highlighter has stopped because code took too long.
func (h *Highlighter) Err() error {
	h.mu.Lock()
	defer h.mu.Unlock()
	return h.err
}

func isOversized(code string) bool {
	for line := range strings.Lines(code) {
		if len(line) > maxLineBytes {
			return true
		}
	}
	return len(code) > maxBlockBytes
}

// cached returns a function that colors a block at most once, even if two pages need it at the same time.
func (h *Highlighter) cached(b block) func() template.HTML {
	h.mu.Lock()
	defer h.mu.Unlock()
	if result := h.cache[b]; result != nil {
		return result
	}
	if h.cache == nil {
		h.cache = map[block]func() template.HTML{}
	}
	b = block{strings.Clone(b.language), strings.Clone(b.code)} // a substring would keep its document in memory
	h.cache[b] = sync.OnceValue(func() template.HTML { return h.withinLimits(b, b.color) })
	h.cacheBytes += len(b.code) + entryBytes
	return h.cache[b]
}

// Trim empties the cache if it has grown large. Call it between builds that share a highlighter, because the cache
// keeps every version of an edited block.
func (h *Highlighter) Trim() {
	h.mu.Lock()
	defer h.mu.Unlock()
	if h.cacheBytes > maxCacheBytes {
		h.cache = nil
		h.cacheBytes = 0
	}
}

// withinLimits returns the result of color, or plain code if the time is up. It can't interrupt a lexer, which goes
// on until its next token.
func (h *Highlighter) withinLimits(b block, color func(context.Context) template.HTML) template.HTML {
	if h.Err() != nil {
		return markup.Text(b.code)
	}
	defer h.charge(b, time.Now())
	ctx, cancel := context.WithTimeout(context.Background(), maxBlockTime)
	defer cancel()
	done := make(chan template.HTML, 1)
	go func() { done <- color(ctx) }()
	select {
	case result := <-done:
		return result
	case <-ctx.Done():
		return markup.Text(b.code)
	}
}

// charge records the time that a block took, and stops the highlighter if that exceeds a limit.
func (h *Highlighter) charge(b block, start time.Time) {
	took := time.Since(start)
	h.mu.Lock()
	defer h.mu.Unlock()
	h.overrun = max(0, h.overrun+took-time.Duration(len(b.code))*timePerByte)
	if h.err == nil && (took >= maxBlockTime || h.overrun > maxOverrun) {
		h.err = fmt.Errorf("some code has no colors, because the %s block that starts with %.40q took too long; "+
			"change its language to text", b.language, b.code)
	}
}

func (b block) color(ctx context.Context) template.HTML {
	if s := sessionOf(b); s != nil {
		var w markup.Writer
		s.write(ctx, &w, b.code)
		return w.HTML()
	}
	return colorTokens(ctx, lexersByName()[b.language], b.code)
}
