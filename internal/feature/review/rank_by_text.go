package review

import (
	"cmp"
	"iter"
	"maps"
	"math"
	"regexp"
	"slices"
	"strings"

	"atelier/internal/base/source"
	"atelier/internal/base/xslices"
	"atelier/internal/corpus"
)

// This file orders domains by the words that they share with a change. The weight of a word is its positive pointwise
// mutual information with a domain, so there are no keywords:
//
//	weight(w, d) = max(0, ln((p(w, d) + smoothing) / (p(w) + smoothing)))
//	score(d)     = sum of (1 + ln n(w)) * weight(w, d) over the words of the change
//
// p(w, d) is the share of w among the words of d. p(w) is the mean of these shares over all ranked domains, each
// weighted by the square root of its number of words. With its full size, a long domain would be the mean, and would
// never stand out. n(w) is the number of changed lines with w. A score says nothing on its own, so never show it or
// compare it with a threshold.

const smoothing = 0.0001

// minTypical is the least weight of a reason, as a share of the highest weight that a domain allows. A word with less,
// such as "the", adds to a score, but isn't a reason for a guess.
const minTypical = 0.3

// layoutWords name the files and folders of any project, so they say nothing about a change.
const layoutWords = "app cmd common internal lib main pkg src tmp util"

// A guess says how well the words of a change fit a domain. Without words, they don't suggest the domain.
type guess struct {
	domain *Domain
	words  []string // the reasons, the strongest first
	score  float64  // comparable only with those of the same ranking
	// isWeaker means that the guess isn't the best one, even if no other guess comes before it.
	isWeaker bool
}

func byScore(a, b guess) int { return cmp.Compare(b.score, a.score) }

// rankByText returns a guess for each domain, sorted by score, and then by name. A guess has neither a score nor words
// unless the lines have a word that is typical of its domain.
func rankByText(domains []*Domain, lines []string) []guess {
	changed := stemsOf(lines)
	vocabularies := xslices.Map(domains, func(d *Domain) vocabulary { return vocabularyOf(d.Domain) })
	all := meanOf(vocabularies)
	var guesses []guess
	for i, d := range domains {
		words, score := changed.compare(vocabularies[i], all)
		guesses = append(guesses, guess{domain: d, words: words, score: score})
	}
	slices.SortFunc(guesses, func(a, b guess) int {
		return cmp.Or(byScore(a, b), cmp.Compare(a.domain.Key, b.domain.Key))
	})
	return guesses
}

// changedStems are the words of a change, by their stems.
type changedStems struct {
	linesWith map[string]float64
	spellings map[string]string // the first form in the lines
}

func stemsOf(lines []string) changedStems {
	changed := changedStems{linesWith: map[string]float64{}, spellings: map[string]string{}}
	for _, line := range lines {
		var stems []string
		for word := range splitWords(line, minLetters) {
			stem := wordStem(word)
			stems = append(stems, stem)
			changed.spellings[stem] = cmp.Or(changed.spellings[stem], word)
		}
		for _, stem := range unique(stems) {
			changed.linesWith[stem]++
		}
	}
	for word := range strings.FieldsSeq(layoutWords) {
		delete(changed.linesWith, wordStem(word))
	}
	return changed
}

// compare returns the words of the change that are most typical of a domain, as the change spells them, and the score
// of that domain. own is its vocabulary, and all is the mean of all domains.
func (changed changedStems) compare(own, all vocabulary) (words []string, score float64) {
	highest := math.Log(all.total / math.Sqrt(own.total))
	summands := map[string]float64{}
	isTypical := map[string]bool{}
	for stem := range own.counts {
		if weight := math.Log(own.share(stem) / all.share(stem)); weight > 0 && changed.linesWith[stem] > 0 {
			summands[stem] = (1 + math.Log(changed.linesWith[stem])) * weight
			isTypical[stem] = weight >= minTypical*highest
		}
	}
	for _, stem := range largestFirst(summands) {
		score += summands[stem]
		if isTypical[stem] && len(words) < maxReasons {
			words = append(words, changed.spellings[stem])
		}
	}
	if words == nil {
		return nil, 0
	}
	return words, score
}

// A vocabulary counts the words of a text by their stems.
type vocabulary struct {
	counts map[string]float64
	total  float64
}

func (v vocabulary) share(stem string) float64 { return v.counts[stem]/v.total + smoothing }

// meanOf returns a vocabulary whose shares are p(w).
func meanOf(vocabularies []vocabulary) vocabulary {
	all := vocabulary{counts: map[string]float64{}}
	for _, own := range vocabularies {
		weight := math.Sqrt(own.total)
		all.total += weight
		for stem, count := range own.counts {
			all.counts[stem] += weight * count / own.total
		}
	}
	return all
}

var webURL = regexp.MustCompile(`https?://\S+`)

// vocabularyOf reads the documents of a domain, without URLs, code blocks, and comments.
func vocabularyOf(domain *corpus.Domain) vocabulary {
	written := map[string]float64{}
	for _, d := range domain.Documents {
		count := func(start, end int) {
			text := d.WithoutComments(source.Span{Start: start, End: max(start, end)})
			for word := range splitWords(webURL.ReplaceAllString(text, ""), minLetters) {
				written[word]++
			}
		}
		start := 0
		for _, fence := range d.Fences {
			count(start, fence.Span.Start)
			start = max(start, fence.Span.End)
		}
		count(start, len(d.File.Text))
	}
	v := vocabulary{counts: map[string]float64{}}
	for word, count := range written {
		v.counts[wordStem(word)] += count
		v.total += count
	}
	return v
}

// largestFirst returns the keys by their values, and then in alphabetical order.
func largestFirst(values map[string]float64) []string {
	return slices.SortedFunc(maps.Keys(values), func(a, b string) int {
		return cmp.Or(cmp.Compare(values[b], values[a]), cmp.Compare(a, b))
	})
}

// minLetters is the length of the shortest word of a vocabulary, and of the shortest stem.
const minLetters = 3

// splitWords returns the runs of ASCII letters, split where the case changes: "HTTP" and "Server" for "HTTPServer".
// It leaves out those with fewer than minLength letters.
func splitWords(text string, minLength int) iter.Seq[string] {
	isUpper := func(i int) bool { return i < len(text) && 'A' <= text[i] && text[i] <= 'Z' }
	isLower := func(i int) bool { return i < len(text) && 'a' <= text[i] && text[i] <= 'z' }
	return func(yield func(string) bool) {
		start := 0
		for i := range len(text) {
			switch {
			case !isUpper(i) && !isLower(i):
				start = i + 1
			case isLower(i + 1), isUpper(i) && isUpper(i+1) && !isLower(i+2): // the word continues
			default:
				if word := text[start : i+1]; len(word) >= minLength && !yield(word) {
					return
				}
				start = i + 1
			}
		}
	}
}

// wordStem returns a word in lowercase and without its ending: "retr" for "Retries" and for "retry".
func wordStem(word string) string {
	word = strings.ToLower(word)
	for _, ending := range []string{"ing", "ies", "ed", "es", "s", "e", "y"} {
		stem, ok := strings.CutSuffix(word, ending)
		if ok && len(stem) >= minLetters && !strings.HasSuffix(word, "ss") {
			return stem
		}
	}
	return word
}
