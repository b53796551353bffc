package document

import (
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/display"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/evidence"
)

// Entry is a finding as a table or compact JSON shows it. A fleet has the same finding for many objects, so one entry can
// stand for all of them. It then has the texts of the first, and lists the objects in Places.
type Entry struct {
	model.Finding
	Places Places `json:"places,omitempty"`
}

// Note is a check that was not evaluated. If it has Places, it applies to each of them.
type Note struct {
	model.NotEvaluated
	Places Places `json:"places,omitempty"`
}

// Entries merges the findings that differ only in their object, in order of first appearance.
func Entries(list []*model.Finding, style display.Style) []Entry {
	return lists.Map(GroupByKey(list, UnlessWide(style, FindingKey)), joinedEntry)
}

func joinedEntry(same []*model.Finding) Entry {
	first := same[0]
	e := Entry{Finding: *first}
	if len(same) == 1 {
		return e
	}

	e.Places = lists.Map(same, func(f *model.Finding) place {
		return place{Object: f.Object, Subject: PrintedSubject(f), Position: f.Position, folderSuffix: folderSuffix(f)}
	})
	// These fields are true only of the first finding.
	e.Object, e.Related = nil, nil
	e.Subject, e.Field, e.Folder = "", "", ""
	e.Position = model.Position{}

	// A text that names the first object must say that there are others.
	if slices.ContainsFunc(same, func(f *model.Finding) bool { return f.Message != first.Message }) {
		e.Message += e.Places.othersSuffix()
	}
	if first.Fix != nil {
		e.Fix = &model.Fix{Description: first.Fix.Description, Remedies: first.Fix.Remedies}
		if slices.ContainsFunc(same, func(f *model.Finding) bool { return f.Fix.Description != first.Fix.Description }) {
			e.Fix = likewiseForOthers(e.Fix)
		}
	}
	return e
}

const likewiseSuffix = " (likewise for the others)"

// likewiseForOthers adds likewiseSuffix to advice, but not to the command at its end.
func likewiseForOthers(fix *model.Fix) *model.Fix {
	if _, command := model.CutCommand(fix); command == "" {
		return &model.Fix{Description: fix.Description + likewiseSuffix}
	}
	remedies := slices.Clone(fix.Remedies)
	remedies[0].Text += likewiseSuffix
	return model.NewFix(remedies...)
}

// othersSuffix is appended to a text that names only the first place.
func (p Places) othersSuffix() string {
	return " (and " + display.Thousands(len(p)-1) + " more like it)"
}

// Notes merges the notes that differ only in their object.
func Notes(list []model.NotEvaluated, style display.Style) []Note {
	if !style.Wide && !style.Complete {
		list = mergeClusterStateNotes(list)
	}
	return lists.Map(GroupByKey(list, UnlessWide(style, noteKey)), joinedNote)
}

func joinedNote(same []model.NotEvaluated) Note {
	first := same[0]
	n := Note{NotEvaluated: first}
	if len(same) == 1 {
		return n
	}

	n.Places = lists.Map(same, func(other model.NotEvaluated) place { return place{Object: other.Object} })
	n.Object = nil
	if slices.ContainsFunc(same, func(other model.NotEvaluated) bool { return other.Because != first.Because }) {
		n.Because += n.Places.othersSuffix()
	}
	if slices.ContainsFunc(same, func(other model.NotEvaluated) bool { return other.How != first.How }) {
		n.How += likewiseSuffix
	}
	return n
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
