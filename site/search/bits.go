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

// bits writes the lowest n bits of a value.
func (w *bitWriter) bits(value, n int) {
	w.value, w.n = w.value<<n|uint64(value)&(1<<n-1), w.n+n
	for ; w.n >= 6; w.n -= 6 {
		w.out = append(w.out, alphabet[w.value>>(w.n-6)&63])
	}
}

// gamma writes a positive number in Elias gamma code.
func (w *bitWriter) gamma(value int) {
	n := bits.Len(uint(value))
	w.bits(0, n-1)
	w.bits(value, n)
}

// below writes a value less than n in truncated binary, which saves one bit for small values.
func (w *bitWriter) below(value, n int) {
	size := bits.Len(uint(n - 1))
	short := 1<<size - n
	if value < short {
		w.bits(value, size-1)
	} else {
		w.bits(value+short, size)
	}
}

// interpolative writes ascending numbers between low and high in Moffat and Stuiver's binary interpolative
// code: first the middle number, then each half. Clustered numbers need few bits, and full ranges need none.
func (w *bitWriter) interpolative(numbers []int, low, high int) {
	if len(numbers) == 0 {
		return
	}
	middle := len(numbers) / 2
	first, last := low+middle, high-(len(numbers)-1-middle)
	if last > first {
		w.below(numbers[middle]-first, last-first+1)
	}
	w.interpolative(numbers[:middle], low, numbers[middle]-1)
	w.interpolative(numbers[middle+1:], numbers[middle]+1, high)
}

// String returns the output, padded with zero bits.
func (w *bitWriter) String() string {
	if w.n == 0 {
		return string(w.out)
	}
	return string(w.out) + string(alphabet[w.value<<(6-w.n)&63])
}
