// Package said records what a report has said so far, so that it says each thing once, and accounts for
// every finding that its summary counts.
//
// A format makes one Record, and passes its texts through it in the order in which it prints them. A text
// comes back whole the first time, and afterwards as a reference:
//
//	error  pin/first-set-mismatch  new.yaml:36:18
//	  fix: pin the pool to v1.33.4 first, and raise the pin in a later change
//
//	error  pin/first-set-mismatch  new.yaml:40:18
//	  fix: as above
//
// Formats for programs, such as JSON and SARIF, have no record, because each of their entries is read alone.
package said

import (
	"cmp"
	"slices"
	"strings"
)

// Record is what one report has said so far.
type Record struct {
	// covered has the reference for each text whose meaning a section has given in its own words.
	covered map[string]string
	// implied has the messages that need not even a reference.
	implied map[string]bool
	// abbreviations are for the parts of sentences that the report has said, the longest first.
	abbreviations []abbreviation

	// given has each piece of advice by its whole text, and passages has its clauses by their first words.
	given    map[string]passage
	passages map[string]passage
	// referents has the advice that a reference such as "as for pin/skew above" would lead to.
	referents map[string]referent
	previous  advice
	// remedies has the parts of the fixes that the report has given.
	remedies map[string]bool

	// facts has the statements about each subject.
	facts map[string][]fact
	// shown counts the findings that the report has named.
	shown map[findingKind]int
}

type abbreviation struct{ phrase, short string }

// New returns the record of a report that has said nothing yet.
func New() *Record {
	return &Record{
		covered:   map[string]string{},
		implied:   map[string]bool{},
		given:     map[string]passage{},
		passages:  map[string]passage{},
		referents: map[string]referent{},
		remedies:  map[string]bool{},
		facts:     map[string][]fact{},
		shown:     map[findingKind]int{},
	}
}

// Cover records that a part of the report says all that the texts do, though perhaps in other words.
func (r *Record) Cover(by Source, texts ...string) {
	for _, text := range texts {
		if text != "" {
			r.covered[text] = by.reference
		}
	}
}

// Imply records that the verdict makes a message unnecessary, so that Message returns "" for it.
func (r *Record) Imply(message string) { r.implied[message] = true }

// Covers reports whether the texts would add nothing to the report.
func (r *Record) Covers(texts ...string) bool {
	return !slices.ContainsFunc(texts, func(text string) bool { return text != "" && r.covered[text] == "" })
}

// Uncovered returns the texts that would add something to the report.
func (r *Record) Uncovered(texts []string) []string {
	return slices.DeleteFunc(slices.Clone(texts), func(text string) bool { return r.Covers(text) })
}

const seeAbove = "(see above)"

// Quote records that the report has quoted a controller's message, which other conditions and findings often
// repeat word for word. A short message is not worth a reference.
func (r *Record) Quote(message string) {
	if len(message) >= 2*len(seeAbove) {
		r.covered[message] = cmp.Or(r.covered[message], seeAbove)
		r.Abbreviate(`"`+message+`"`, seeAbove)
		r.Abbreviate(": "+message, ": "+seeAbove) // Elsewhere, the sentence may need these words.
	}
}

// Abbreviate records that the report has said a phrase. Later messages have short, which may be empty, in its place.
func (r *Record) Abbreviate(phrase, short string) {
	if next := (abbreviation{phrase, short}); !slices.Contains(r.abbreviations, next) {
		r.abbreviations = append(r.abbreviations, next)
		slices.SortStableFunc(r.abbreviations, func(a, b abbreviation) int { return cmp.Compare(len(b.phrase), len(a.phrase)) })
	}
}

// Message returns a statement of fact, with references in place of what the report has covered or quoted. An
// introduction stays, as in "its machines may be deleted: see its cause above".
func (r *Record) Message(text string) string {
	if r.implied[text] {
		return ""
	}
	if reference, isCovered := r.covered[text]; isCovered {
		return reference
	}
	introduction, rest, _ := strings.Cut(text, ": ")
	if reference, isCovered := r.covered[rest]; isCovered && len(reference) < len(rest) {
		return introduction + ": " + reference
	}
	return r.Abbreviated(text)
}

// Abbreviated is Message for a text that must not become a mere reference.
func (r *Record) Abbreviated(text string) string {
	for _, a := range r.abbreviations {
		text = strings.ReplaceAll(text, a.phrase, a.short)
	}
	return text
}

// ForgetAdvice is for a format that had no room for entries which it has recorded. Nothing may refer to those.
func (r *Record) ForgetAdvice() {
	clear(r.given)
	clear(r.passages)
	clear(r.remedies)
	clear(r.facts)
	r.previous = advice{}
}
