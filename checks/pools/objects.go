package pools

import (
	"slices"
	"time"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/conditions"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// resolveRef returns the referenced object, or nil if the input lacks it.
func (p *Pool) resolveRef(ref model.Value) *model.Object {
	o, _ := p.input.Get(model.RefKind(ref), p.Namespace, ref.Get("name").Text())
	return o
}

// isStatusCurrent reports whether the controller has seen the object's latest generation.
func isStatusCurrent(o *model.Object) bool {
	seen, ok := o.Get("status", "observedGeneration").Int()
	generation, _ := o.Get("metadata", "generation").Int()
	return ok && seen >= generation
}

func isUpdatingInPlace(m *model.Object) bool {
	c := Current(m)
	inPlace := c.False() && c.Reason == "Updating"
	return inPlace && !conditions.IsDeleting(m)
}

func hasNode(m *model.Object) bool { return m.Get("status", "nodeRef", "name").Exists() }

// newestObject is the object that was created last, nil when there is none.
func newestObject(objects []*model.Object) *model.Object {
	if len(objects) == 0 {
		return nil
	}
	return slices.MaxFunc(objects, func(a, b *model.Object) int { return createdAt(a).Compare(createdAt(b)) })
}

func countWhere[E any](list []E, matches func(E) bool) int { return len(lists.Filter(list, matches)) }

func createdAt(o *model.Object) time.Time { return o.Get("metadata", "creationTimestamp").Time() }

func parseTime(text string) time.Time {
	t, _ := time.Parse(time.RFC3339, text)
	return t
}

// formatTime returns RFC 3339, or "" for the zero time.
func formatTime(t time.Time) string {
	if t.IsZero() {
		return ""
	}
	return t.UTC().Format(time.RFC3339)
}

// inputHasAll reports whether the input is known to have every object of a kind in the pool's namespace.
func (p *Pool) inputHasAll(gk model.GroupKind) bool { return p.input.Complete(gk, p.Namespace) }
