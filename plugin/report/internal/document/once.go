package document

import (
	"path"
	"strconv"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/report/internal/said"
)

// SayFinding records an entry that the report prints next, and returns it with references in place of repeats.
func SayFinding(record *said.Record, e Entry) Entry {
	record.Show(&e.Finding, max(1, len(e.Places)))
	e.Message = record.Message(e.Message)
	if e.Suppressed == nil {
		e.Message = record.Fact(About(e.Object, e.Subject), e.Message, SourceOf(&e.Finding))
	}
	e.Related = lists.Map(e.Related, func(r model.Related) model.Related {
		r.Message = record.Message(r.Message)
		return r
	})
	if e.Suppressed == nil {
		e.Fix = record.Fix(e.Fix, SourceOf(&e.Finding))
	} else if e.Fix != nil {
		record.MayPrint(e.Fix.Description, SourceOf(&e.Finding))
	}
	return e
}

// SayNote is SayFinding for a "not evaluated" note.
func SayNote(record *said.Record, n Note) Note {
	source := said.Entry(n.Label(), ofObject(n.Object))
	n.Because = record.Fact(About(n.Object, ""), record.Message(n.Because), source)
	n.How = record.Advice(n.How, source)
	return n
}

// SourceOf names a finding as the source of advice. It gives only the base name of the file, because formats
// differ in the folder that their paths start from.
func SourceOf(f *model.Finding) said.Source {
	if f.Line > 0 {
		return said.Entry(f.Rule, "at "+path.Base(f.File)+":"+strconv.Itoa(f.Line))
	}
	return said.Entry(f.Rule, ofObject(f.Object))
}

func ofObject(o *model.ObjectRef) string {
	if o == nil {
		return ""
	}
	return "of " + Qualified(o)
}
