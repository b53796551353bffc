// Package words searches a text for any of several words in one pass. Charts carry megabytes of
// CRDs, which a search for each word would read dozens of times.
package words

// Set is a list of words. It is safe for concurrent use.
type Set struct {
	// window is the length of the shortest word, but at most maxWindow.
	window int
	// skip maps the hash of a window's last two bytes to the distance that the window can move without
	// missing a word.
	skip  [hashBuckets]uint8
	words []string
}

const (
	hashBuckets = 1 << 12
	maxWindow   = 255
)

func hashPair(first, second byte) int { return (int(first)<<5 ^ int(second)) & (hashBuckets - 1) }

// New returns a set that is searched with the Wu-Manber algorithm. The longer its shortest word, the
// faster the search.
func New(words ...string) *Set {
	s := &Set{window: maxWindow, words: words}
	for _, word := range words {
		s.window = min(s.window, len(word))
	}
	if s.window < 2 {
		return s
	}
	for i := range s.skip {
		s.skip[i] = uint8(s.window - 1)
	}
	for _, word := range words {
		for end := 2; end <= s.window; end++ {
			i := hashPair(word[end-2], word[end-1])
			s.skip[i] = min(s.skip[i], uint8(s.window-end))
		}
	}
	return s
}

// In reports whether a text contains a word of the set.
func In[T string | []byte](s *Set, text T) bool { return Index(s, text) >= 0 }

// Index returns the offset of the first word of the set in the text, or -1.
func Index[T string | []byte](s *Set, text T) int {
	for end := s.window; end <= len(text); end++ {
		end = skipAhead(s, text, end)
		if end > len(text) {
			break
		}
		rest := text[end-s.window:]
		for _, word := range s.words {
			if len(rest) >= len(word) && (word == "" || rest[0] == word[0]) && string(rest[:len(word)]) == word {
				return end - s.window
			}
		}
	}
	return -1
}

// skipAhead moves the end of the window to the next place where a word may begin.
func skipAhead[T string | []byte](s *Set, text T, end int) int {
	maxSkip := s.window - 1
	for s.window >= 2 && end <= len(text) {
		switch skip := int(s.skip[hashPair(text[end-2], text[end-1])]); skip {
		case 0:
			return end
		case maxSkip:
			// This is the usual case. Its own branch lets the processor go on before the table is read.
			end += maxSkip
		default:
			end += skip
		}
	}
	return end
}
