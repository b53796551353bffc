package said

import (
	"slices"
	"strings"
)

type fact struct {
	text   string
	source Source
}

// State records a statement about a subject, such as an object. The same words about another subject are news.
func (r *Record) State(subject, text string, source Source) {
	r.facts[subject] = append(r.facts[subject], fact{text: text, source: source})
}

// HasStated reports whether a statement about the subject includes the text.
func (r *Record) HasStated(subject, text string) bool {
	_, found := r.findFact(subject, text)
	return found
}

// Fact records a statement about a subject, and returns what to print for it. It becomes a reference if another
// part of the report has said as much, as when a finding gives the reason why a NodePool does not roll.
func (r *Record) Fact(subject, text string, source Source) string {
	if subject == "" || strings.Count(text, " ") < leastWords-1 {
		return text
	}
	earlier, found := r.findFact(subject, text)
	switch {
	case !found:
		r.State(subject, text, source)
	case earlier.source.reference != source.reference && r.isOnlyFactAtItsSource(subject, earlier):
		return earlier.source.reference
	}
	return text
}

// isOnlyFactAtItsSource is false if a reference could also mean another fact, as when two folders have an object
// of one name, and one rule finds a different fault in each.
func (r *Record) isOnlyFactAtItsSource(subject string, only fact) bool {
	return !slices.ContainsFunc(r.facts[subject], func(f fact) bool {
		return f.source.reference == only.source.reference && f.text != only.text
	})
}

func (r *Record) findFact(subject, text string) (fact, bool) {
	facts := r.facts[subject]
	if i := slices.IndexFunc(facts, func(f fact) bool { return strings.Contains(f.text, text) }); i >= 0 {
		return facts[i], true
	}
	return fact{}, false
}
