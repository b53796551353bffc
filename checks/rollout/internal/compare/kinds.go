package compare

import (
	"slices"
	"strings"

	"github.com/agext/levenshtein"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/provider"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/wellknown"
)

var providerKindSuffixes = []string{"Cluster", "ClusterTemplate", "Machine", "MachineTemplate", "MachinePool", "MachinePoolTemplate", "ControlPlane", "ControlPlaneTemplate", "Config", "ConfigTemplate"}

// ClosestKnownKind returns gk if it is a known kind, or else the known kind that it probably misspells,
// with that kind's API versions.
func ClosestKnownKind(gk model.GroupKind) (closest model.GroupKind, versions []string, known bool) {
	lowestDistance := 3 // a match must have a lower edit distance
	for _, s := range provider.Spellings() {
		for _, kind := range s.Kinds {
			distance := lowestDistance
			switch {
			case kind == gk.Kind && s.Group == gk.Group:
				return gk, s.Versions, true
			case kind == gk.Kind && isMistakenGroup(gk.Group, s.Group):
				distance = 0
			case s.Group == gk.Group && !looksLikeProviderKind(gk):
				distance = levenshtein.Distance(strings.ToLower(kind), strings.ToLower(gk.Kind), nil)
			}

			if distance < lowestDistance {
				lowestDistance = distance
				closest = model.GroupKind{Group: s.Group, Kind: kind}
				versions = s.Versions
				known = true
			}
		}
	}
	return closest, versions, known
}

// HasWrongGroup reports whether a kind has the name of a known kind, but the wrong API group.
func HasWrongGroup(gk model.GroupKind) bool {
	closest, _, known := ClosestKnownKind(gk)
	return known && closest.Group != gk.Group
}

// looksLikeProviderKind reports whether a kind may belong to a provider that is not listed. OCICluster
// is only two letters away from GCPCluster, but is no typo.
func looksLikeProviderKind(gk model.GroupKind) bool {
	hasSuffix := func(suffix string) bool { return strings.HasSuffix(gk.Kind, suffix) }
	return strings.HasSuffix(gk.Group, "."+wellknown.ClusterAPIGroup) && slices.ContainsFunc(providerKindSuffixes, hasSuffix)
}

// isMistakenGroup reports whether group is probably a mistake for meant: empty, cut short, misspelled,
// or another group of Cluster API. cluster.k8s.io, the project's former API, is no mistake.
func isMistakenGroup(group, meant string) bool {
	bothOfClusterAPI := IsRelevantKind(model.GroupKind{Group: group}) && strings.HasSuffix(meant, wellknown.ClusterAPIGroup)
	if bothOfClusterAPI || strings.HasPrefix(meant, group) {
		return true
	}
	return group != "cluster.k8s.io" && levenshtein.Distance(group, meant, nil) <= 2
}
