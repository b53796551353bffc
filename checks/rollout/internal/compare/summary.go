package compare

import (
	"cmp"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// This file describes causes for people. What baselines store is in cause_key.go.

// Summary describes the first edit, and counts the others. It returns the explanation in Why instead if
// there is no edit, or if Why explains a deletion or a NodePool's rollout.
func (r Rollout) Summary() string {
	edits := r.Edits()
	if len(edits) == 0 || r.isExplainedByWhy() {
		return r.Why
	}

	switch text := edits[0].Describe(); len(edits) {
	case 1:
		return text
	case 2:
		return text + ", and 1 more field"
	default:
		return text + ", and " + strconv.Itoa(len(edits)-1) + " more fields"
	}
}

// Describe is like String, but names list items by their key instead of their index, and says if only white space differs.
func (c Cause) Describe() string {
	c.Path = cmp.Or(c.Field, c.Path)
	if c.OnlyWhiteSpace {
		return c.String() + ", only in white space"
	}
	return c.String()
}

// Edits returns the causes of a rollout as the user made them. If a pool refers to a new template,
// r.Because has both the new name and the differences inside the template:
//
//	infrastructureRef.name  md-1a2b3 -> md-4c5d6
//	instanceType            m5.large -> m5.xlarge   (Inside)
//
// If the name ends in a content hash, as here, a tool wrote it and the user edited the content, so only
// the content is listed. Otherwise only the name is. A Kubernetes version comes first, unless the pool
// is deleted. An edit of a Talos patch is listed as the settings that differ in it.
func (r Rollout) Edits() []Cause {
	var edits []Cause
	for i, c := range r.Because {
		if c.Inside {
			continue // handled with the reference that precedes it
		}
		content := leadingTemplateEdits(r.Because[i+1:])
		if len(content) > 0 && isHashedName(c) {
			edits = append(edits, lists.Map(content, withTemplateKind)...)
		} else {
			edits = append(edits, c)
		}
	}

	edits = expandPatchEdits(edits)
	if i := slices.IndexFunc(edits, isVersion); i > 0 && r.How != Deleted {
		return slices.Concat(edits[i:i+1], edits[:i], edits[i+1:])
	}
	return edits
}

// leadingTemplateEdits returns the causes at the start of the list that are differences inside a template.
func leadingTemplateEdits(causes []Cause) []Cause {
	if end := slices.IndexFunc(causes, func(c Cause) bool { return !c.Inside }); end >= 0 {
		return causes[:end]
	}
	return causes
}

// withTemplateKind lets a difference inside a template stand alone, by naming the template's kind in its field.
func withTemplateKind(c Cause) Cause {
	kind, _, _ := strings.Cut(strings.Join(c.Via, " "), " ") // Via is "Kind name" of the template
	c.Field = kind + " " + cmp.Or(c.Field, c.Path)
	c.PatchEdits = withPathPrefix(kind+" ", c.PatchEdits)
	c.Inside = false
	return c
}

// FindingPosition returns the position for a finding about the verdict: that of the first edit, or else
// fallback. A finding about a NodePool stays in the file of fallback even if the edit is in another,
// such as that of the HostedCluster, because users' settings suppress findings by their file.
func (r Rollout) FindingPosition(fallback model.Position) model.Position {
	edits := r.Edits()
	switch {
	case len(edits) == 0, edits[0].File == "":
		return fallback
	case r.Kind == "NodePool" && edits[0].File != fallback.File:
		return fallback
	}
	return edits[0].Position
}

// hashSuffix matches a name that ends in a content hash, as Helm charts, kustomize and scripts write them.
var hashSuffix = regexp.MustCompile(`^(.*[-.])([0-9a-f]{5,}|[2456789bcdfghkmt]{10})$`)

// isHashedName reports whether a cause changes only the hash suffix of a name.
func isHashedName(c Cause) bool {
	from := hashSuffix.FindStringSubmatch(c.From)
	to := hashSuffix.FindStringSubmatch(c.To)
	if from == nil || to == nil {
		return false
	}
	return from[1] == to[1] && len(from[2]) == len(to[2])
}

func isVersion(c Cause) bool {
	return slices.Contains([]string{"spec.version", "spec.template.spec.version", "spec.topology.version"}, c.Path)
}
