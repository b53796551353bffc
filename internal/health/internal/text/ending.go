package text

import (
	"slices"
	"strings"
)

// Ending is the advice that ends an incident once its cause is gone, such as deleting a failed Machine. A report
// must not cut it.
type Ending struct {
	// Warning is set for numbered steps. It precedes all other advice, which may ask for the edit that it forbids.
	Warning string
	// Lines are one sentence, or else numbered steps, each of which may be followed by its command.
	Lines []string
	// editTime says when the numbered steps allow an edit of the spec.
	editTime string
}

// EndWith returns an Ending of one sentence, or the zero value for "".
func EndWith(sentence string) Ending {
	if sentence == "" {
		return Ending{}
	}
	return Ending{Lines: []string{sentence}}
}

// HasSteps reports whether the lines are numbered steps.
func (e Ending) HasSteps() bool { return e.Warning != "" }

// WithEdit adds an edit of the spec to the last step. Taken earlier, it would be the revert that the warning forbids.
func (e Ending) WithEdit(edit string) Ending {
	e.Lines = slices.Clone(e.Lines)
	e.Lines[len(e.Lines)-1] += " " + e.editTime + strings.TrimSuffix(edit, ".") + "."
	return e
}

// Around returns the whole advice: the warning, the advice for the cause, and the lines.
func (e Ending) Around(advice []string) []string {
	if e.HasSteps() {
		return slices.Concat([]string{e.Warning}, advice, e.Lines)
	}
	return append(advice, e.Lines...)
}

// Within is the inverse of Around: it returns the advice for the cause.
func (e Ending) Within(whole []string) []string {
	if e.HasSteps() {
		whole = whole[1:]
	}
	return slices.Clone(whole[:len(whole)-len(e.Lines)])
}
