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
	// Unconverted are those of ReachesPools that would be Unclassified if the API version were the same.
	Unconverted []string
}

// CompareCluster says which edits of an infrastructure cluster or hosted control plane may roll the
// Cluster's MachinePools. In an AWSCluster, for example, additionalTags reaches every AWSMachinePool,
// whereas bastion concerns no pool and is left out. That comes from the kind's description (a Kind), which lists
// its fields by the effect of editing them.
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
		case !k.canConvert(old, changed): // in an unknown API version, it may be an inherited field's new name
			out.ReachesPools = append(out.ReachesPools, d.path.format(k.root()))
			out.Unconverted = append(out.Unconverted, d.path.format(k.root()))
		default:
			out.Unclassified = append(out.Unclassified, d.path.format(k.root()))
		}
	}
	return out
}

// replacesNoMachine consults the kind's own description, and that of the fields which Cluster API's
// contract gives to all providers. An edit of an immutable field is refused, and so replaces nothing.
func (k *Kind) replacesNoMachine(p path) bool {
	return slices.ContainsFunc(k.ownAndContract(), func(description *Kind) bool {
		return p.within(description.Harmless...) || p.within(description.NewMachinesOnly...) || p.within(description.Immutable.fields()...)
	})
}

// AffectsNoMachines is true for a control plane that has no machines, and of which no pool inherits a field.
func (k *Kind) AffectsNoMachines() bool {
	return !k.HasMachines() && len(k.ReachesPools) == 0 && slices.Contains(k.Harmless, "*")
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
	case described:
		return nil // It has another role.
	case !strings.HasSuffix(group, groupSuffix):
		return nil // It belongs to no Cluster API provider.
	case IsManaged(kind):
		return builtinCatalog().contracts[RoleHosted]
	case strings.HasSuffix(group, "infrastructure"+groupSuffix) && strings.HasSuffix(kind, "Cluster"):
		return builtinCatalog().contracts[RoleCluster]
	}
	return nil
}

// unknownClusterChanges returns the edits of a cluster whose effect on a pool of kind k is unknown.
func (k *Kind) unknownClusterChanges(old, changed State) []Change {
	c := CompareCluster(old.Cluster, changed.Cluster)
	fields := c.Unclassified

	// Inherited fields are normally not unknown: Compare judges them as if they were in the pool's own spec.
	// That needs a description of the pool's kind, and the same field names before and after.
	judgedWithPool := k.Described() && apiVersion(old.Cluster) == apiVersion(changed.Cluster)
	if !judgedWithPool {
		fields = append(fields, c.ReachesPools...)
	}
	var out []Change
	for _, field := range fields {
		// Bootstrap is also the topic for configuration that fits no other.
		out = append(out, Change{Path: field, Effect: Unknown, Topic: Bootstrap})
	}
	return out
}
