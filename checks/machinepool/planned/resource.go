package planned

import (
	"fmt"
	"slices"
	"strings"

	tfjson "github.com/hashicorp/terraform-json"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
)

// Verdict is what a plan does to a resource.
type Verdict string

// The verdicts.
const (
	Replace Verdict = "replace"
	Update  Verdict = "update"
	Create  Verdict = "create"
	Delete  Verdict = "delete"
	Unknown Verdict = "unknown"
	// None is a resource that stays as it is; reports leave it out.
	None Verdict = "none"
)

// Resource is what happens to one resource, by its plan, or by the second of two
// plans beyond the first.
type Resource struct {
	Address string  `json:"address"`
	Type    string  `json:"type"`
	Verdict Verdict `json:"verdict"`
	// Actions are the words of the plan: "delete", "create" for a replacement.
	Actions []string `json:"actions"`
	// ReplacePaths are the arguments that cannot change in place.
	ReplacePaths []string `json:"replacePaths,omitempty"`
	// Changes are the arguments that change; their values are never kept.
	Changes []string `json:"changes,omitempty"`
	// Rolls says what brings an update to the members of a group: "instance refresh".
	Rolls string `json:"rolls,omitempty"`
	// Because says why the verdict is unknown.
	Because string `json:"because,omitempty"`
	model.Position

	change *tfjson.ResourceChange
}

func newResource(c *tfjson.ResourceChange) Resource {
	r := Resource{Address: c.Address, Type: c.Type, Verdict: verdict(c.Change.Actions), change: c}
	for _, a := range c.Change.Actions {
		r.Actions = append(r.Actions, string(a))
	}
	for _, p := range c.Change.ReplacePaths {
		r.ReplacePaths = append(r.ReplacePaths, pathText(p))
	}
	slices.Sort(r.ReplacePaths)
	r.ReplacePaths = slices.Compact(r.ReplacePaths)
	return r
}

// verdict reads the actions. A resource that is forgotten goes on without the
// runtime, which for the pool is as if it were gone.
func verdict(actions tfjson.Actions) Verdict {
	has := func(a ...tfjson.Action) bool {
		return slices.ContainsFunc(a, func(one tfjson.Action) bool { return slices.Contains(actions, one) })
	}
	gone := has(tfjson.ActionDelete, tfjson.ActionForget)
	switch {
	case gone && has(tfjson.ActionCreate):
		return Replace
	case gone:
		return Delete
	case has(tfjson.ActionCreate):
		return Create
	case has(tfjson.ActionUpdate):
		return Update
	case has(tfjson.ActionNoop, tfjson.ActionRead):
		return None
	}
	return Unknown
}

// pathText writes a path of a plan without indexes.
func pathText(path any) string {
	steps, _ := path.([]any)
	var out []string
	for _, s := range steps {
		if name, ok := s.(string); ok {
			out = append(out, name)
		}
	}
	return strings.Join(out, ".")
}

// alone is what one plan does to a resource.
func alone(c *tfjson.ResourceChange) Resource {
	r := newResource(c)
	if r.Verdict == Update || r.Verdict == Replace {
		r.Changes, _ = differences(before(c.Change), after(c.Change))
	}
	return r
}

// beyond is what the second plan does to a resource that the first does not.
func beyond(first, second *tfjson.ResourceChange) Resource {
	if first == nil {
		return alone(second)
	}
	r, base := newResource(second), newResource(first)
	var open []string
	r.Changes, open = differences(after(first.Change), after(second.Change))
	switch {
	case r.Verdict != base.Verdict:
		if r.Verdict == Update || r.Verdict == Replace {
			r.Changes, _ = differences(before(second.Change), after(second.Change))
		}
	case r.Verdict == Replace:
		// An argument that cannot change in place counts when it gets another value
		// than in the first plan.
		r.ReplacePaths = slices.DeleteFunc(r.ReplacePaths, func(p string) bool { return slices.Contains(base.ReplacePaths, p) && !within(p, r.Changes) })
		if len(r.ReplacePaths) == 0 {
			r.unknown("the first plan replaces it too")
		}
	case r.Verdict == Create:
		r.unknown("it does not exist yet, so nothing can be replaced: create both plans for an existing pool")
	case r.Verdict == Update && len(r.Changes) == 0 && len(open) > 0:
		r.Changes = open
		r.unknown(fmt.Sprintf("both plans change %s to a value that is known only after apply", strings.Join(open, ", ")))
	case len(r.Changes) == 0, r.Verdict == Delete:
		r.Verdict = None
	}
	return r
}

// within reports whether one of the changes lies at a path, above or below it.
func within(path string, changes []string) bool {
	return slices.ContainsFunc(changes, func(c string) bool {
		return c == path || strings.HasPrefix(c, path+".") || strings.HasPrefix(path, c+".")
	})
}

func (r *Resource) unknown(because string) { r.Verdict, r.Because = Unknown, because }
