// Package plural writes numbers with their nouns.
package plural

import "strconv"

// Count returns a phrase such as "1 pool" or "2 pools".
func Count(n int, noun string) string {
	if n == 1 {
		return "1 " + noun
	}
	return strconv.Itoa(n) + " " + noun + "s"
}

// Are returns a phrase such as "1 pool is" or "2 pools are".
func Are(n int, noun string) string {
	if n == 1 {
		return Count(n, noun) + " is"
	}
	return Count(n, noun) + " are"
}
