package compare

import (
	"cmp"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/wording"
)

// Users' baselines store a hash of the strings that this file makes, so none of them may ever change.
// Reports do not show them.

// CauseKey identifies the cause of the verdict in a baseline, so that accepting one rollout does not
// accept the next. Unlike Cause, it is the same in every release.
func (r Rollout) CauseKey() string {
	switch {
	case r.isExplainedByWhy():
		return cmp.Or(r.WhyKey, r.Why)
	case r.hasSeveralCauses():
		return r.Because[0].key() + ", and more"
	}
	return r.Because[0].key()
}

func (c Cause) key() string {
	switch {
	case c.From == c.To:
		return c.Path + " changed"
	case c.From == "" && c.To == wording.HiddenValue:
		return c.Path + " set"
	case c.From == "":
		return c.Path + " set to " + c.To
	case c.To == "":
		return c.Path + " removed"
	}
	return c.Path + " " + valueKey(c.From) + " -> " + valueKey(c.To)
}

func valueKey(value string) string {
	if value == wording.HiddenValue {
		return "(changed)"
	}
	return value
}
