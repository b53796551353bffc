package document

import (
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/evidence"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/report/internal/display"
)

// Entry is a finding as a report shows it. If it has Places, it stands for several findings that differ
// only in their object.
type Entry struct {
	model.Finding
	Places Places `json:"places,omitempty"`
}

// Note is a check that was not evaluated. If it has Places, it applies to each of them.
type Note struct {
	model.NotEvaluated
	Places Places `json:"places,omitempty"`
}

// place is an object, or a part of one, to which a text applies.
type place struct {
	Object  *model.ObjectRef `json:"object,omitempty"`
	Subject string           `json:"subject,omitempty"`
	model.Position
	// folderSuffix tells apart objects that have the same name and position.
	folderSuffix string
}

// Places are the objects that share a text.
type Places []place

// Entries merges the findings that differ only in their object, in order of first appearance.
func Entries(list []*model.Finding, style display.Style) []Entry {
	return lists.Map(GroupByKey(list, UnlessWide(style, FindingKey)), joinedEntry)
}

func joinedEntry(same []*model.Finding) Entry {
	e := Entry{Finding: *same[0]}
	if len(same) > 1 {
		e.Places = make(Places, len(same))
		for i, f := range same {
			e.Places[i] = place{f.Object, f.Subject, f.Position, folderSuffix(f)}
		}
		e.standForAll(same)
	}
	return e
}

// GroupKey is equal for entries that differ only in their object and position. Entries with the zero
// key are never grouped.
type GroupKey struct {
	id, text, path, fix, suppressed string
	severity                        model.Severity
	hasFix                          bool
}

// FindingKey returns the finding's texts, with placeholders for the names of its object.
func FindingKey(f *model.Finding) GroupKey {
	if f.Object == nil {
		return GroupKey{}
	}
	at := place{Object: f.Object, Subject: f.Subject}
	key := GroupKey{id: f.Rule, severity: f.Severity, text: at.withPlaceholders(f.Message), path: strings.Join(f.Path, "\n"), hasFix: f.Fix != nil}
	if key.hasFix {
		key.fix = at.withPlaceholders(f.Fix.Description)
	}
	if f.Suppressed != nil {
		key.suppressed = SuppressedText(f.Suppressed)
	}
	return key
}

func noteKey(n model.NotEvaluated) GroupKey {
	if n.Object == nil {
		return GroupKey{}
	}
	at := place{Object: n.Object}
	return GroupKey{id: n.ID, text: at.withPlaceholders(n.Because), fix: at.withPlaceholders(n.How)}
}

// UnlessWide returns keyOf, or for a wide style a function that groups nothing.
func UnlessWide[T any](style display.Style, keyOf func(T) GroupKey) func(T) GroupKey {
	if style.Wide {
		return func(T) GroupKey { return GroupKey{} }
	}
	return keyOf
}

const likewiseSuffix = " (likewise for the others)"

// othersSuffix is appended to a text that names only the first place.
func (p Places) othersSuffix() string {
	return " (and " + display.Thousands(len(p)-1) + " more like it)"
}

// standForAll turns the entry for the first finding into one that stands for all.
func (e *Entry) standForAll(same []*model.Finding) {
	e.Object, e.Subject, e.Field, e.Position, e.Related = nil, "", "", model.Position{}, nil
	e.Folder = ""
	if slices.ContainsFunc(same, func(f *model.Finding) bool { return f.Message != e.Message }) {
		e.Message += e.Places.othersSuffix()
	}
	if e.Fix == nil {
		return
	}
	text := e.Fix.Description
	if slices.ContainsFunc(same, func(f *model.Finding) bool { return f.Fix.Description != text }) {
		text += likewiseSuffix
	}
	e.Fix = &model.Fix{Description: text}
}

// Notes merges the notes that differ only in their object.
func Notes(list []model.NotEvaluated, style display.Style) []Note {
	if !style.Wide && !style.Complete {
		list = mergeClusterStateNotes(list)
	}
	var out []Note
	for _, same := range GroupByKey(list, UnlessWide(style, noteKey)) {
		n := Note{NotEvaluated: same[0]}
		if len(same) > 1 {
			n.standForAll(same)
		}
		out = append(out, n)
	}
	return out
}

func (n *Note) standForAll(same []model.NotEvaluated) {
	n.Places = lists.Map(same, func(s model.NotEvaluated) place { return place{Object: s.Object} })
	n.Object = nil
	if slices.ContainsFunc(same, func(s model.NotEvaluated) bool { return s.Because != n.Because }) {
		n.Because += n.Places.othersSuffix()
	}
	if slices.ContainsFunc(same, func(s model.NotEvaluated) bool { return s.How != n.How }) {
		n.How += likewiseSuffix
	}
}

// GroupByKey groups the elements with equal non-zero keys, in order of first appearance.
func GroupByKey[T any](list []T, keyOf func(T) GroupKey) [][]T {
	var out [][]T
	index := map[GroupKey]int{}
	for _, x := range list {
		k := keyOf(x)
		if i, seen := index[k]; seen && k != (GroupKey{}) {
			out[i] = append(out[i], x)
			continue
		}
		index[k] = len(out)
		out = append(out, []T{x})
	}
	return out
}

// Expand returns the findings that an entry stands for.
func (e Entry) Expand() []model.Finding {
	if len(e.Places) == 0 {
		return []model.Finding{e.Finding}
	}
	return lists.Map(e.Places, func(p place) model.Finding {
		e.Object, e.Subject, e.Position = p.Object, p.Subject, p.Position
		return e.Finding
	})
}

// Expand returns one NotEvaluated for each place of the note.
func (n Note) Expand() []model.NotEvaluated {
	if len(n.Places) == 0 {
		return []model.NotEvaluated{n.NotEvaluated}
	}
	return lists.Map(n.Places, func(p place) model.NotEvaluated {
		n.Object = p.Object
		return n.NotEvaluated
	})
}

// Label returns the note's name for text output: its id, unless that id has a clearer label.
func (n Note) Label() string {
	if kind, _ := evidence.Named(n.ID); kind.Label != "" {
		return kind.Label
	}
	return display.Clean(n.ID)
}
