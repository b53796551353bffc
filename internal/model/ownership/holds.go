package ownership

import (
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/wellknown"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// During an incident, an operator may pause a Cluster with kubectl, and then needs to sync a fix. Helm 3 leaves that
// hold in place. If it counted as removed like other manual edits, every sync would seem to resume a rollout.

// fieldTree is a set of fields, by their paths. A nil tree has no field, and an empty one has the whole value.
type fieldTree map[string]fieldTree

// anyItem is the key of a fieldTree for the items of a list.
const anyItem = "*"

// holdFields can keep a rollout from starting, but do not describe a machine. The paths are exact, because a field
// of the same name in a template or a variable may replace machines. So may any other label or annotation of a
// topology, which the patches of a ClusterClass can read.
var holdFields = func() fieldTree {
	whole := fieldTree{}
	metadata := fieldTree{"annotations": {
		wellknown.PausedAnnotation:              whole,
		wellknown.DeferUpgradeAnnotation:        whole,
		wellknown.HoldUpgradeSequenceAnnotation: whole,
	}}
	entry := fieldTree{"metadata": metadata, "rollout": whole, "strategy": whole}
	workers := fieldTree{"machineDeployments": {anyItem: entry}, "machinePools": {anyItem: entry}}
	return fieldTree{"spec": {
		"paused":          whole,
		"pausedUntil":     whole,
		"rollout":         whole,
		"strategy":        whole,
		"rolloutStrategy": whole,
		"management":      {"replace": whole},
		"topology":        {"controlPlane": entry, "workers": workers},
		"workers":         workers, // of a ClusterClass
	}}
}()

// covers reports whether the tree has every field that a part of managedFields names.
func (t fieldTree) covers(record model.Value) bool {
	if len(t) == 0 {
		return t != nil
	}
	for member, below := range record.Fields() {
		if member != "." && !t[strings.TrimPrefix(member, "f:")].covers(below) {
			return false
		}
	}
	return !record.Blank()
}

// defaultedStrategies are the sections that CRDs fill in, each with the field that can select OnDelete. Helm 3 owns
// the defaults of a CRD, so its record does not show that the chart ever had such a section.
var defaultedStrategies = map[string]string{"replace": "strategy", "rolloutStrategy": "type"}

// omissionsOfField returns the omission of a whole field. If that is a section in which a person has set both holds
// and other fields, the holds follow as omissions of their own, since they stay.
func (f Fields) omissionsOfField(key string, stored model.Value) []omission {
	owners := f.Get(key)
	if owners.holds == nil {
		return []omission{{stored, owners}}
	}
	if selector, isDefaulted := defaultedStrategies[key]; isDefaulted && f.appliedByHelm3 {
		selectsStrategy := func(record model.Value) bool { return record.Find("f:" + selector).Present() }
		if slices.ContainsFunc(owners.otherManagers, selectsStrategy) {
			return []omission{{stored, None()}}
		}
	}

	out := []omission{{stored, owners}}
	if stored.IsMap() && owners.manualEditor() != "" && !owners.Owned() {
		isHold := func(o omission) bool { return o.owners.holds != nil && o.owners.manualEditor() == "" }
		out = append(out, lists.Filter(owners.omissions(stored, model.Value{}), isHold)...)
	}
	return out
}

// mayEdit reports whether a manifest sets a value that the stored object lacks, or drops one that the applier has set.
// Helm 3 replaces the whole list around such an edit, and so removes the holds in all its items.
func (f Fields) mayEdit(stored, desired model.Value) bool {
	f.manual, f.holds = nil, nil
	return !hasValues(stored, desired) || len(f.Removed(stored, desired)) > 0
}

// hasValues reports whether a stored value has all that a manifest sets. It may have further fields, but no further items.
func hasValues(stored, desired model.Value) bool {
	switch {
	case desired.IsMap():
		for key, field := range desired.Fields() {
			if !hasValues(stored.Find(key), field) {
				return false
			}
		}
		return true
	case desired.IsList():
		return slices.EqualFunc(stored.Items(), desired.Items(), hasValues)
	}
	return new(recovery).sameValue(stored, desired)
}
