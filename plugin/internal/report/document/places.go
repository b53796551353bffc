package document

import (
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/display"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// Places are the objects that share a text.
type Places []place

// place is an object, or a part of one, to which a text applies.
type place struct {
	Object  *model.ObjectRef `json:"object,omitempty"`
	Subject string           `json:"subject,omitempty"`
	model.Position
	// folderSuffix tells apart objects that have the same name and position.
	folderSuffix string
}

// String counts the places by their common kind, as in "1,000 Clusters".
func (p Places) String() string {
	if len(p) == 0 {
		return ""
	}
	kind := p[0].kind()
	if slices.ContainsFunc(p, func(q place) bool { return q.kind() != kind }) {
		kind = "object"
	}
	if strings.HasSuffix(kind, "s") {
		return display.Thousands(len(p)) + " " + kind + "es"
	}
	return display.Count(len(p), display.Clean(kind))
}

// kind returns the kind of the subject (KIND/NAME) if there is one, or else of the object.
func (p place) kind() string {
	if kind, _, ok := strings.Cut(p.Subject, "/"); ok {
		return kind
	}
	if p.Subject == "" && p.Object != nil {
		return p.Object.Kind
	}
	return "object"
}

// Named returns the names of the first limit places, and a count of the others. Limit 0 names all.
func (p Places) Named(limit int) []string {
	shown := p
	if limit > 0 {
		shown = p[:min(limit, len(p))]
	}
	out := lists.Map(shown, func(q place) string { return About(q.Object, q.Subject) + q.folderSuffix + PlaceSuffix(q.Position) })
	if more := len(p) - len(out); more > 0 {
		out = append(out, "and "+display.Thousands(more)+" more (--limit 0 lists all)")
	}
	return out
}
