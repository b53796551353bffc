package compare

import (
	"cmp"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
)

// This file describes causes for people. What baselines store is in cause_key.go.

var listIndex = regexp.MustCompile(`\[\d+\]`)

// entryKeys identify the entries of the lists in pools, templates and bootstrap configurations.
var entryKeys = []string{"name", "path", "class", "key", "device"}

// keyedPath replaces the list indexes in a path by the items' keys, as in
// files[/etc/audit.yaml].content. It is empty if no item has a key.
func keyedPath(o *model.Object, path string) string {
	var out strings.Builder
	from := 0
	for _, index := range listIndex.FindAllStringIndex(path, -1) {
		if key := entryKey(o.Follow(path[:index[1]])); key != "" {
			out.WriteString(path[from:index[0]] + "[" + key + "]")
			from = index[1]
		}
	}

	if from == 0 {
		return ""
	}
	return out.String() + path[from:]
}

func entryKey(entry model.Value) string {
	if entry.Find("op").Exists() {
		return "" // the path of a JSON patch does not identify it
	}
	for _, key := range entryKeys {
		if text := entry.Find(key).Text(); text != "" {
			return text
		}
	}
	return ""
}

// Describe is like String, but names list items by their key instead of their index.
func (c Cause) Describe() string {
	c.Path = cmp.Or(c.Field, c.Path)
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
// is deleted.
func (r Rollout) Edits() []Cause {
	var edits []Cause
	underHashedName := false
	for i, c := range r.Because {
		// Each edit of a template's name is followed by the differences Inside that template.
		if !c.Inside {
			contentFollows := i+1 < len(r.Because) && r.Because[i+1].Inside
			underHashedName = contentFollows && isHashedName(c)
		}

		switch {
		case underHashedName && c.Inside:
			kind, _, _ := strings.Cut(strings.Join(c.Via, " "), " ") // Via is "Kind name" of the template
			c.Field = kind + " " + cmp.Or(c.Field, c.Path)
			c.Inside = false
			edits = append(edits, c)
		case !underHashedName && !c.Inside:
			edits = append(edits, c)
		}
	}

	if i := slices.IndexFunc(edits, isVersion); i > 0 && r.How != Deleted {
		return slices.Concat(edits[i:i+1], edits[:i], edits[i+1:])
	}
	return edits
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
