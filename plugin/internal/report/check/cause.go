package check

import (
	"cmp"
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// describeCause returns what changed, and the objects through which the change reaches the machines.
func describeCause(r rollout.Rollout, c rollout.Cause) (text, via string) {
	via = strings.Join(c.Via, ", ")
	if isRemoval(r, c) {
		return via, ""
	}
	return c.Describe(), via
}

// reasonWithoutEdit says why a pool rolls although none of its fields is edited, or returns "".
func reasonWithoutEdit(r rollout.Rollout) string {
	if r.Rolls != rollout.Yes || len(r.Because) > 0 {
		return ""
	}
	return cmp.Or(r.Why, "the change lets the controller apply an earlier edit")
}

// isRemoval reports whether a cause is the deletion of a whole object. Via, which usually names the
// objects between an edit and the machines, then holds the reason for the deletion.
func isRemoval(r rollout.Rollout, c rollout.Cause) bool {
	return r.How == rollout.Deleted && c.Path == "metadata.name" && len(c.Via) > 0
}

// isEditOfViaTemplate reports whether the only object between an edit and the machines is the edited
// template itself. Edits begins the Field of such a cause with the template's kind, so Via ("Kind name")
// adds only a generated name.
func isEditOfViaTemplate(c rollout.Cause) bool {
	if len(c.Via) != 1 {
		return false
	}

	kind, _, _ := strings.Cut(c.Via[0], " ")
	return strings.HasPrefix(c.Field, kind+" ")
}

// namesTemplate reports whether an edit points a pool to another machine or bootstrap template.
func namesTemplate(edit rollout.Cause) bool {
	fields := []string{".infrastructureRef.name", ".configRef.name", ".infrastructureTemplate.name"}
	return len(edit.Via) == 0 && slices.ContainsFunc(fields, func(field string) bool { return strings.HasSuffix(edit.Path, field) })
}

// isFollowedByDifferences reports whether an edit names another template, and the pool's causes say how that
// differs from the old one. They do not if the input lacks one of the two, or if both have the same content.
func isFollowedByDifferences(r rollout.Rollout, edit rollout.Cause) bool {
	i := slices.IndexFunc(r.Because, func(c rollout.Cause) bool { return !c.Inside && c.Path == edit.Path && c.To == edit.To })
	return i >= 0 && i+1 < len(r.Because) && r.Because[i+1].Inside
}

// templateDifferences returns the differences between a pool's old and new machine templates (Inside),
// except those that are already listed as its causes (Edits).
func templateDifferences(r rollout.Rollout) []rollout.Cause {
	edits := r.Edits()
	return lists.Filter(r.Inside(), func(c rollout.Cause) bool {
		return !slices.ContainsFunc(edits, func(e rollout.Cause) bool { return e.Path == c.Path && slices.Equal(e.Via, c.Via) })
	})
}
