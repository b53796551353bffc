package provider

import (
	"reflect"
	"slices"
	"strings"
)

// ClusterChange is an edit of an infrastructure cluster or a hosted control plane. It
// leaves out the fields that replace no machine.
type ClusterChange struct {
	// ReachesPools are the changed fields that MachinePools inherit, or may under another
	// name if the API version changes.
	ReachesPools []string
	// Unclassified are the changed fields that no description covers.
	Unclassified []string
}

// IsClusterLevel reports whether a kind is an infrastructure cluster or a hosted control plane.
func IsClusterLevel(group, kind string) bool { return clusterLevel(group, kind) != nil }

// clusterLevel describes such a kind, by the Cluster API contract if no file does. It is
// nil for other kinds.
func clusterLevel(group, kind string) *Kind {
	k, described := Lookup(group, kind)
	switch {
	case described && (k.Role == RoleCluster || k.Role == RoleHosted):
		return k
	case described, !strings.HasSuffix(group, groupSuffix):
		return nil
	case IsManaged(kind):
		return builtin().contracts[RoleHosted]
	case strings.HasSuffix(group, "infrastructure"+groupSuffix) && strings.HasSuffix(kind, "Cluster"):
		return builtin().contracts[RoleCluster]
	}
	return nil
}

// CompareCluster classifies the changed fields of a cluster-level object.
func CompareCluster(old, changed Object) ClusterChange {
	var out ClusterChange
	k := clusterLevel(GroupKind(changed))
	if k == nil || old == nil || reflect.DeepEqual(old["spec"], changed["spec"]) {
		return out
	}
	for _, d := range k.diff(nil, k.normalize(State{Object: old}), k.normalize(State{Object: changed})) {
		switch {
		case d.zero:
		case d.path.within(k.ReachesPools...):
			out.ReachesPools = append(out.ReachesPools, d.path.below(k.root()))
		case k.replacesNothing(d.path):
		case !k.converts(old, changed): // it may only have been renamed
			out.ReachesPools = append(out.ReachesPools, d.path.below(k.root()))
		default:
			out.Unclassified = append(out.Unclassified, d.path.below(k.root()))
		}
	}
	return out
}

func (k *Kind) replacesNothing(p path) bool {
	return slices.ContainsFunc(k.layers(), func(layer *Kind) bool {
		return p.within(layer.Harmless...) || p.within(layer.NewMachinesOnly...) || p.within(layer.Immutable.fields()...)
	})
}

// unknownClusterChanges are the edits of a pool's cluster that its description cannot judge.
func (k *Kind) unknownClusterChanges(old, changed State) []Change {
	c := CompareCluster(old.Cluster, changed.Cluster)
	fields := c.Unclassified
	if !k.Described() || apiVersion(old.Cluster) != apiVersion(changed.Cluster) {
		fields = append(fields, c.ReachesPools...)
	}
	var out []Change
	for _, field := range fields {
		out = append(out, Change{Path: field, Effect: Unknown, Topic: Bootstrap})
	}
	return out
}
