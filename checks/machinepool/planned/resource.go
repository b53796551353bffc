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

// Resource is the planned change of one resource. With two plans, it is what the second changes in
// addition to the first.
type Resource struct {
	Address string  `json:"address"`
	Type    string  `json:"type"`
	Verdict Verdict `json:"verdict"`
	// Actions are the plan's actions, such as "delete", "create" for a replacement.
	Actions []string `json:"actions"`
	// ReplacePaths are the arguments that cannot change in place.
	ReplacePaths []string `json:"replacePaths,omitempty"`
	// Changes are the arguments that change; their values are never kept.
	Changes []string `json:"changes,omitempty"`
	// Rolls names the mechanism that applies an update to a group's instances, such as "instance
	// refresh".
	Rolls string `json:"rolls,omitempty"`
	// Because says why the verdict is unknown.
	Because string `json:"because,omitempty"`
	model.Position

	change *tfjson.ResourceChange
}

func newResource(c *tfjson.ResourceChange) Resource {
	r := Resource{Address: c.Address, Type: c.Type, Verdict: verdictOf(c.Change.Actions), change: c}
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

// verdictOf summarizes a plan's actions. Forgetting a resource counts as deleting it, because the pool
// no longer manages it.
func verdictOf(actions tfjson.Actions) Verdict {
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

// pathText returns a path of a plan as dotted names, without indexes.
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

func plannedChange(c *tfjson.ResourceChange) Resource {
	r := newResource(c)
	if r.Verdict == Update || r.Verdict == Replace {
		r.Changes, _ = differences(valueBefore(c.Change), valueAfter(c.Change))
	}
	return r
}

// additionalChange returns what the second plan does to a resource in addition to the first. Both start
// from the same state and differ in the join token, so this is the effect of a new token. What both
// plans do, such as correcting drift, is left out. If that could hide the effect, the verdict is
// Unknown.
func additionalChange(first, second *tfjson.ResourceChange) Resource {
	if first == nil {
		return plannedChange(second)
	}
	r, base := newResource(second), newResource(first)
	var bothUnknown []string
	r.Changes, bothUnknown = differences(valueAfter(first.Change), valueAfter(second.Change))
	switch {
	case r.Verdict != base.Verdict:
		if r.Verdict == Update || r.Verdict == Replace {
			r.Changes, _ = differences(valueBefore(second.Change), valueAfter(second.Change))
		}
	case r.Verdict == Replace:
		// Both plans replace the resource. Keep only the arguments that force a replacement in the
		// second plan alone, or that differ between the plans.
		r.ReplacePaths = slices.DeleteFunc(r.ReplacePaths, func(p string) bool { return slices.Contains(base.ReplacePaths, p) && !overlapsAny(p, r.Changes) })
		if len(r.ReplacePaths) == 0 {
			r.setUnknown("the first plan replaces the resource too")
		}
	case r.Verdict == Create:
		r.setUnknown("the resource does not exist yet, so the plans cannot show a replacement")
	case r.Verdict == Update && len(r.Changes) == 0 && len(bothUnknown) > 0:
		r.Changes = bothUnknown
		r.setUnknown(fmt.Sprintf("both plans change %s to a value that is known only after apply", strings.Join(bothUnknown, ", ")))
	case len(r.Changes) == 0, r.Verdict == Delete:
		r.Verdict = None
	}
	return r
}

// overlapsAny reports whether path is one of changes, or a parent or child of one.
func overlapsAny(path string, changes []string) bool {
	return slices.ContainsFunc(changes, func(c string) bool {
		return c == path || strings.HasPrefix(c, path+".") || strings.HasPrefix(path, c+".")
	})
}

func (r *Resource) setUnknown(because string) { r.Verdict, r.Because = Unknown, because }
