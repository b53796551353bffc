package document

import (
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/evidence"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/report/internal/display"
)

// Entry is a finding. With Places it is the common text of several that differ in
// their object only.
type Entry struct {
	model.Finding
	Places Places `json:"places,omitempty"`
}

// Note is missing evidence. With Places it is missing for each of them.
type Note struct {
	model.NotEvaluated
	Places Places `json:"places,omitempty"`
}

// place is one of the objects, or their parts, that a text is true of.
type place struct {
	Object  *model.ObjectRef `json:"object,omitempty"`
	Subject string           `json:"subject,omitempty"`
	model.Position
}

// Places are the objects that share a text.
type Places []place

// Entries joins findings that differ in their object only, in the order of the first
// of each.
func Entries(list []*model.Finding, style display.Style) []Entry {
	return lists.Map(Alike(list, Apart(style, FindingGist)), joinedEntry)
}

func joinedEntry(same []*model.Finding) Entry {
	e := Entry{Finding: *same[0]}
	if len(same) > 1 {
		e.Places = make(Places, len(same))
		for i, f := range same {
			e.Places[i] = place{f.Object, f.Subject, f.Position}
		}
		e.generalize(same)
	}
	return e
}

// Gist is equal for entries that differ in their object only; the zero gist is equal
// to none. What shows where a finding comes from belongs to the object.
type Gist struct {
	id, text, path, fix, suppressed string
	severity                        model.Severity
	fixed                           bool
}

// FindingGist is what a finding says apart from its object.
func FindingGist(f *model.Finding) Gist {
	if f.Object == nil {
		return Gist{}
	}
	at := place{Object: f.Object, Subject: f.Subject}
	g := Gist{id: f.Rule, severity: f.Severity, text: at.general(f.Message), path: strings.Join(f.Path, "\n"), fixed: f.Fix != nil}
	if g.fixed {
		g.fix = at.general(f.Fix.Description)
	}
	if f.Suppressed != nil {
		g.suppressed = SuppressedText(f.Suppressed)
	}
	return g
}

func noteGist(n model.NotEvaluated) Gist {
	if n.Object == nil {
		return Gist{}
	}
	at := place{Object: n.Object}
	return Gist{id: n.ID, text: at.general(n.Because), fix: at.general(n.How)}
}

// Apart tells every entry apart where the style is wide.
func Apart[T any](style display.Style, of func(T) Gist) func(T) Gist {
	if style.Wide {
		return func(T) Gist { return Gist{} }
	}
	return of
}

const likewise = " (likewise for the others)"

// others follows a text that names only the first place.
func (p Places) others() string { return " (and " + display.Thousands(len(p)-1) + " more like it)" }

// generalize lets the first finding stand for all.
func (e *Entry) generalize(same []*model.Finding) {
	e.Object, e.Subject, e.Field, e.Position, e.Related = nil, "", "", model.Position{}, nil
	if slices.ContainsFunc(same, func(f *model.Finding) bool { return f.Message != e.Message }) {
		e.Message += e.Places.others()
	}
	if e.Fix == nil {
		return
	}
	text := e.Fix.Description
	if slices.ContainsFunc(same, func(f *model.Finding) bool { return f.Fix.Description != text }) {
		text += likewise
	}
	e.Fix = &model.Fix{Description: text}
}

// Notes joins missing evidence that differs in its object only.
func Notes(list []model.NotEvaluated, style display.Style) []Note {
	if !style.Wide && !style.Complete {
		list = briefly(list)
	}
	var out []Note
	for _, same := range Alike(list, Apart(style, noteGist)) {
		n := Note{NotEvaluated: same[0]}
		if len(same) > 1 {
			n.generalize(same)
		}
		out = append(out, n)
	}
	return out
}

func (n *Note) generalize(same []model.NotEvaluated) {
	n.Places = lists.Map(same, func(s model.NotEvaluated) place { return place{Object: s.Object} })
	n.Object = nil
	if slices.ContainsFunc(same, func(s model.NotEvaluated) bool { return s.Because != n.Because }) {
		n.Because += n.Places.others()
	}
	if slices.ContainsFunc(same, func(s model.NotEvaluated) bool { return s.How != n.How }) {
		n.How += likewise
	}
}

// Alike groups a list by what its elements say, in the order of the first of each
// group.
func Alike[T any](list []T, of func(T) Gist) [][]T {
	at, out := map[Gist]int{}, [][]T(nil)
	for _, x := range list {
		k := of(x)
		if i, seen := at[k]; seen && k != (Gist{}) {
			out[i] = append(out[i], x)
			continue
		}
		at[k], out = len(out), append(out, []T{x})
	}
	return out
}

// Each are the findings that an entry stands for.
func (e Entry) Each() []model.Finding {
	if len(e.Places) == 0 {
		return []model.Finding{e.Finding}
	}
	return lists.Map(e.Places, func(p place) model.Finding {
		e.Object, e.Subject, e.Position = p.Object, p.Subject, p.Position
		return e.Finding
	})
}

// Each is the missing evidence that a note stands for.
func (n Note) Each() []model.NotEvaluated {
	if len(n.Places) == 0 {
		return []model.NotEvaluated{n.NotEvaluated}
	}
	return lists.Map(n.Places, func(p place) model.NotEvaluated {
		n.Object = p.Object
		return n.NotEvaluated
	})
}

// Label is the id for people. That of a change which no rule evaluated would be a second
// word for "not evaluated".
func (n Note) Label() string {
	if kind, _ := evidence.Named(n.ID); kind.Label != "" {
		return kind.Label
	}
	return display.Clean(n.ID)
}
