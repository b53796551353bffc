package said

import (
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// word is a word of advice, and the punctuation after it.
type word struct {
	text string
	// punctuation is empty within a quotation, a command or brackets, which are never cut.
	punctuation string
	// isReference is true if the text is a whole reference, such as "as for pin/skew above".
	isReference bool
}

type words []word

func split(text string) words {
	fields := strings.Fields(text)
	all := make(words, len(fields))
	openBrackets, quotationMarks := 0, 0
	for i, field := range fields {
		for _, c := range []byte(field) {
			switch c {
			case '(', '[', '{':
				openBrackets++
			case ')', ']', '}':
				openBrackets--
			case '`', '"':
				quotationMarks++
			}
		}

		all[i] = word{text: field}
		// A lone dot is no punctuation, but a path, as in "-f .".
		if bare := strings.TrimRight(field, ".,;:"); bare != "" && openBrackets == 0 && quotationMarks%2 == 0 {
			all[i] = word{text: bare, punctuation: field[len(bare):]}
		}
	}
	return all
}

func (w words) String() string {
	return strings.Join(lists.Map(w, func(one word) string { return one.text + one.punctuation }), " ")
}

// beginsClause reports whether a reference can take the place of the words from i on.
func (w words) beginsClause(i int) bool {
	if i == 0 {
		return true
	}
	if isConjunction(w[i].text) {
		return false
	}
	followsConjunction := i > 1 && isConjunction(w[i-1].text) && w[i-2].punctuation != ""
	return followsConjunction || (w[i-1].punctuation != "" && w[i-1].punctuation != ",")
}

func isConjunction(text string) bool { return text == "or" || text == "and" || text == "then" }

// endsClause reports whether the words after i make sense behind a reference. Those after a colon do not, since
// they need their introduction.
func (w words) endsClause(i int) bool {
	if i == len(w)-1 {
		return true
	}
	if w[i].punctuation == "," {
		return w[i+1].text == "or" || w[i+1].text == "then"
	}
	return w[i].punctuation == "." || w[i].punctuation == ";"
}

func (w words) countBeforeReference() int {
	if i := slices.IndexFunc(w, func(one word) bool { return one.isReference }); i >= 0 {
		return i
	}
	return len(w)
}

// opening returns the first n words, without the punctuation after the last.
func (w words) opening(n int) string { return w[:n-1].String() + " " + w[n-1].text }

// key is the same for an opening at the start of a sentence and within one.
func (w words) key(n int) string {
	text := w.opening(n)
	return strings.ToLower(text[:1]) + text[1:]
}

// sharedClauses counts the words of the whole clauses with which both texts begin. Their keys must be equal.
func sharedClauses(a, b words) int {
	count := 0
	for i := 1; i < min(len(a), len(b)) && a[i].text == b[i].text; i++ {
		if a.endsClause(i) && b.endsClause(i) {
			count = i + 1
		}
	}
	return count
}
