package render

import (
	"cmp"
	"path"
	"regexp"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// NamespacePattern is a Namespace that has pools.
type NamespacePattern struct {
	// Name has a * for each part that git does not determine, as in machines-*.
	Name string
	// IsAssumed is true if no render shows the fact, as for the pools of a chart that was not downloaded.
	IsAssumed bool
}

// IsUnknown reports whether git determines no part of the name.
func (n NamespacePattern) IsUnknown() bool { return n.Name != "" && strings.Trim(n.Name, "*-") == "" }

// GlobsOverlap reports whether one name can match both patterns, as site-eu matches site-* and *-eu.
func GlobsOverlap(a, b string) bool {
	partsOfA, partsOfB := strings.Split(a, "*"), strings.Split(b, "*")
	if len(partsOfA) == 1 || len(partsOfB) == 1 {
		aMatches, _ := path.Match(a, b) // A valid name is a valid pattern.
		bMatches, _ := path.Match(b, a)
		return a == b || aMatches || bMatches
	}
	endOfA, endOfB := partsOfA[len(partsOfA)-1], partsOfB[len(partsOfB)-1]
	return (strings.HasPrefix(a, partsOfB[0]) || strings.HasPrefix(b, partsOfA[0])) &&
		(strings.HasSuffix(a, endOfB) || strings.HasSuffix(b, endOfA))
}

// DestinationNamespace is where a Flux or Argo CD object puts the objects that name no namespace.
func DestinationNamespace(u *Unit) string {
	spec := u.Definition.Find("spec")
	inTemplate := spec.Find("template", "spec", "destination", "namespace").Text()
	return cmp.Or(spec.Find("targetNamespace").Text(), spec.Find("destination", "namespace").Text(), inTemplate)
}

// HiddenPoolNamespaces lists where the pools in the gaps of a unit would go.
func HiddenPoolNamespaces(u *Unit) (found []NamespacePattern) {
	for _, gap := range u.Gaps {
		isAddOnChart := gap.Extent == OnlyListed && len(gap.Items) == 0
		switch {
		case gap.Excluded, u.Definition == nil, isAddOnChart:
		case gap.poolNamespace != "":
			found = append(found, NamespacePattern{Name: withUnknownPartsOf(u.Definition, gap.poolNamespace)})
		case gap.possibleSources != nil:
			found = append(found, lists.FlatMap(PossibleSources(gap), func(s PossibleSource) []NamespacePattern { return s.Render().PoolNamespaces })...)
		case strings.Contains(u.Definition.Find("spec", "templatePatch").Text(), "namespace"):
			found = append(found, NamespacePattern{Name: "*", IsAssumed: true})
			fallthrough
		case gap.Extent == AnyObjects:
			written := allActions.ReplaceAllString(DestinationNamespace(u), "*")
			name := withUnknownPartsOf(u.Definition, written)
			hasPoolsInVariable := name != written && (u.ShowsPools() || u.ValuesShowMachines())
			found = append(found, NamespacePattern{Name: name, IsAssumed: !hasPoolsInVariable})
		}
	}
	for i, namespace := range found {
		if namespace.IsUnknown() && (u.ShowsPools() || u.ValuesShowMachines()) {
			found[i].IsAssumed = false // The files show pools, even if no render does.
		}
	}
	return lists.Distinct(found)
}

// allActions also matches the text between two actions, which may be conditional.
var allActions = regexp.MustCompile(`(?s)\{\{.*\}\}`)
