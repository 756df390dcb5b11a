package search

import "math/bits"

// fields is a set of the fields of a [Unit]. The body has no bit, because its occurrences are counted.
type fields uint8

const (
	inHeadings fields = 1 << iota
	inKeywords
	inTitle
	inID

	inBody fields = 0
)

const (
	fieldBits = 4
	maxCount  = 14 // more occurrences in a body hardly change a score
	hashBits  = 5
)

// A posting records how a term occurs in one unit.
type posting struct {
	unit   int // starts at 1
	fields fields
	count  uint8 // occurrences in the body
	// followers has one bit for the [followerHash] of each term that comes next, ignoring stop words.
	// The client uses it to recognize phrases, in less space than positions would need.
	followers uint32
}

// A postingList has the postings of one term. All but the current one are already encoded.
type postingList struct {
	current      posting
	hash         uint8 // see [followerHash]
	stopWord     bool
	fields       fields // of all encoded postings
	units        int    // the number of encoded postings
	previousUnit int
	encoded      bitWriter
}

// add records an occurrence. Units must come in ascending order.
func (l *postingList) add(unit int, field fields) {
	if l.current.unit != unit {
		l.flush()
		l.current.unit = unit
	}
	l.current.fields |= field
	if field == inBody && l.current.count < maxCount {
		l.current.count++
	}
}

// flush encodes the current posting: the distance to the previous unit, the fields, the count, and the followers.
func (l *postingList) flush() {
	p := l.current
	w := &l.encoded
	if p.unit == 0 {
		return
	}
	w.delta(p.unit - l.previousUnit)
	if p.fields == inBody {
		w.bits(0, 1)
		w.gamma(int(p.count))
	} else {
		w.bits(1<<fieldBits|int(p.fields), 1+fieldBits)
		w.gamma(int(p.count) + 1)
	}
	for rest := p.followers; rest != 0; rest &= rest - 1 {
		w.bits(1<<hashBits|bits.TrailingZeros32(rest), 1+hashBits)
	}
	w.bits(0, 1)
	l.units++
	l.fields |= p.fields
	l.previousUnit = p.unit
	l.current = posting{}
}

// followerHash hashes the first three letters of a term, so that its inflections have the same hash.
func followerHash(term string) uint8 {
	hash := 0
	letters := 0
	for _, r := range term {
		hash = (hash*131 + int(r)) % 1021
		letters++
		if letters == 3 {
			break
		}
	}
	return uint8(hash % (1 << hashBits))
}
