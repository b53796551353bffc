package render

import (
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
)

// NoteUnmodeled records the fields below v, a part of o, that are not in known. Rendering ignores such
// fields, so a change to one is reported; see Unit.Unmodeled.
func (r *Recipe) NoteUnmodeled(o *Object, v model.Value, known []string) {
	r.noteUnmodeledBelow(o, v, "", known)
}

func (r *Recipe) noteUnmodeledBelow(o *Object, v model.Value, prefix string, known []string) {
	for key, field := range v.Fields() {
		name := prefix + key
		switch {
		case slices.Contains(known, name), field.Blank():
		case field.IsMap() && slices.ContainsFunc(known, func(other string) bool { return strings.HasPrefix(other, name+".") }):
			r.noteUnmodeledBelow(o, field, name+".", known)
		default:
			r.UnmodeledField(o, field)
		}
	}
}

// UnmodeledField records one field that rendering ignores.
func (r *Recipe) UnmodeledField(o *Object, field model.Value) {
	name := field.Path()
	if o != r.node.definition {
		name += " of its " + o.Kind
	}
	if r.unmodeled == nil {
		r.unmodeled = map[string]string{}
	}
	r.unmodeled[name] = manifest.Hash(r.unmodeled[name], o.Public(field))
	r.RecordPossibleInput(r.unmodeled[name])
}
