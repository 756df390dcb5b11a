package search

import "math/bits"

// alphabet has 64 characters that need no escaping in a JavaScript string.
const alphabet = "#$%&'()*+,-./0123456789:;<=>?@ABCDEFGHIJKLMNOPQRSTUVWXYZ[]^_`abc"

// A bitWriter packs numbers into six-bit characters, most significant bit first.
type bitWriter struct {
	out   []byte
	value uint64 // its lowest n bits aren't written yet
	n     int
}

// bits writes the lowest n bits of a value, for n up to 59.
func (w *bitWriter) bits(value, n int) {
	w.value = w.value<<n | uint64(value)&(1<<n-1)
	w.n += n
	for ; w.n >= 6; w.n -= 6 {
		w.out = append(w.out, alphabet[w.value>>(w.n-6)&63])
	}
}

// gamma writes a positive number below 2³⁰ in Elias gamma code.
func (w *bitWriter) gamma(value int) {
	w.bits(value, 2*bits.Len(uint(value))-1)
}

// delta writes a positive number in Elias delta code, which is shorter than gamma code for large numbers.
func (w *bitWriter) delta(value int) {
	n := bits.Len(uint(value))
	w.gamma(n)
	w.bits(value, n-1)
}

// String returns the output, padded with zero bits.
func (w *bitWriter) String() string {
	if w.n == 0 {
		return string(w.out)
	}
	return string(w.out) + string(alphabet[w.value<<(6-w.n)&63])
}
