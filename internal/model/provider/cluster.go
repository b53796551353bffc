package provider

import (
	"reflect"
	"slices"
	"strings"
)

// ClusterChange is an edit of an infrastructure cluster or a hosted control plane. It leaves out the
// fields that replace no machine.
type ClusterChange struct {
	// ReachesPools are the changed fields that MachinePools inherit. If the API version changes, it
	// includes fields that they may inherit under another name.
	ReachesPools []string
	// Unclassified are the changed fields that the provider's description does not cover.
	Unclassified []string
}

// IsClusterLevel reports whether a kind is an infrastructure cluster or a hosted control plane.
func IsClusterLevel(group, kind string) bool { return clusterLevelKind(group, kind) != nil }

// clusterLevelKind returns the description of an infrastructure cluster or a hosted control plane, or
// else the generic Cluster API contract. It returns nil for other kinds.
func clusterLevelKind(group, kind string) *Kind {
	k, described := Lookup(group, kind)
	switch {
	case described && (k.Role == RoleCluster || k.Role == RoleHosted):
		return k
	case described, !strings.HasSuffix(group, groupSuffix):
		return nil
	case IsManaged(kind):
		return builtinCatalog().contracts[RoleHosted]
	case strings.HasSuffix(group, "infrastructure"+groupSuffix) && strings.HasSuffix(kind, "Cluster"):
		return builtinCatalog().contracts[RoleCluster]
	}
	return nil
}

// CompareCluster classifies the changed fields of a cluster-level object.
func CompareCluster(old, changed Object) ClusterChange {
	var out ClusterChange
	k := clusterLevelKind(GroupKind(changed))
	if k == nil || old == nil || reflect.DeepEqual(old["spec"], changed["spec"]) {
		return out
	}
	for _, d := range k.diff(nil, k.normalize(State{Object: old}), k.normalize(State{Object: changed})) {
		switch {
		case d.absentVersusEmpty: // no real edit
		case d.path.within(k.ReachesPools...):
			out.ReachesPools = append(out.ReachesPools, d.path.format(k.root()))
		case k.replacesNoMachine(d.path): // not reported
		case !k.canConvert(old, changed): // it may only have been renamed
			out.ReachesPools = append(out.ReachesPools, d.path.format(k.root()))
		default:
			out.Unclassified = append(out.Unclassified, d.path.format(k.root()))
		}
	}
	return out
}

func (k *Kind) replacesNoMachine(p path) bool {
	return slices.ContainsFunc(k.ownAndContract(), func(layer *Kind) bool {
		return p.within(layer.Harmless...) || p.within(layer.NewMachinesOnly...) || p.within(layer.Immutable.fields()...)
	})
}

// unknownClusterChanges returns the edits of a pool's cluster whose effect on the pool is unknown.
// Inherited fields count too if the pool's kind has no description, or if the cluster's API version changes.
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
