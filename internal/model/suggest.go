package model

import (
	"strings"

	"github.com/agext/levenshtein"
)

// Nearest returns the known word that a misspelt or shortened one most likely means,
// false when none is close: most of the letters have to be right.
func Nearest(word string, known []string) (string, bool) {
	best, distance := "", len(word)/4+2
	for _, k := range known {
		if d := levenshtein.Distance(word, k, nil); d < min(distance, len(word)-1) {
			best, distance = k, d
		}
	}
	for _, k := range known {
		if best == "" && len(word) > 2 && strings.HasPrefix(k, word) {
			best = k
		}
	}
	return best, best != ""
}
