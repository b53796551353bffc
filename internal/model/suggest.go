package model

import (
	"strings"

	"github.com/agext/levenshtein"
)

// ClosestWord returns the known word that a misspelt or abbreviated word most likely means. It returns
// false if no word is close.
func ClosestWord(word string, known []string) (string, bool) {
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
