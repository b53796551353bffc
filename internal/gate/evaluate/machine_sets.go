package evaluate

import (
	"cmp"
	"encoding/json"
	"slices"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/labels"

	"github.com/rollout-pin/kubectl-rollout-pin/checks"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/gate/verdict"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/kinds"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline/apply"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
)

// A MachineSet without a MachineDeployment only adds and removes machines. Its template is for
// new ones.

var (
	machineSet        = checks.GroupKind{Group: kinds.ClusterAPI, Kind: "MachineSet"}
	machineDeployment = checks.GroupKind{Group: kinds.ClusterAPI, Kind: "MachineDeployment"}
)

var harmlessInMachineSet = patterns("spec.template.spec", "spec.machineNaming", "spec.machineNamingStrategy")

// standsAlone reports whether an object is a MachineSet that no MachineDeployment owns.
func standsAlone(o *checks.Object) bool {
	if _, labeled := o.Label(kinds.ClusterAPI + "/deployment-name"); labeled || o.GroupKind() != machineSet {
		return false
	}
	for _, owner := range o.Find("metadata", "ownerReferences").Items() {
		if kinds.RoleOf(checks.RefKind(owner)) == kinds.Pool {
			return false
		}
	}
	return true
}

func (c *objectChange) harmlessInMachineSet(f field) bool {
	if !standsAlone(c.old) || !standsAlone(c.new) {
		return false
	}
	if f.path[0] == "metadata" {
		return slices.Contains(autoscalerAnnotations, f.path[len(f.path)-1])
	}
	return f.within(harmlessInMachineSet)
}

// adoptionHazard tells of a MachineSet that a MachineDeployment with another template begins to
// select. It adopts such a set, and replaces its machines.
func (s *scope) adoptionHazard(c *objectChange) string {
	if c.new == nil || s.base == nil {
		return ""
	}
	switch c.new.GroupKind() {
	case machineDeployment:
		for _, set := range s.remaining(machineSet, c.new.Namespace) {
			if !s.isNew(set.Reference()) && replacesSet(c.new, set) && !selectsSet(c.old, set) {
				return "its selector matches MachineSet " + set.Name + ", which it may adopt and replace"
			}
		}
	case machineSet:
		for _, pool := range s.remaining(machineDeployment, c.new.Namespace) {
			if c.old != nil && replacesSet(pool, c.new) && !selectsSet(pool, c.old) {
				return "the selector of MachineDeployment " + pool.Name + " now matches it, which may adopt and replace it"
			}
		}
	}
	return ""
}

// remaining lists the objects of a kind as they are after the change.
func (s *scope) remaining(gk checks.GroupKind, namespace string) []*checks.Object {
	out := slices.Clip(s.desired.List(gk, namespace))
	for _, o := range s.base.List(gk, namespace) {
		outcome := s.Outcome(o.Reference())
		gone := outcome != nil && outcome.Action >= apply.Delete
		if !gone && find(o.Reference(), s.desired) == nil {
			out = append(out, o)
		}
	}
	return out
}

func replacesSet(pool, set *checks.Object) bool {
	if !standsAlone(set) || !selectsSet(pool, set) {
		return false
	}
	return manifest.Canonical(pool.Find("spec", "template", "spec")) != manifest.Canonical(set.Find("spec", "template", "spec"))
}

// selectsSet reports whether a MachineDeployment, which may be nil, selects a MachineSet. Cluster API
// asks for the set's own labels. Those of its template count too: the pool then selects its Machines.
func selectsSet(pool, set *checks.Object) bool {
	if pool == nil || pool.Find("spec", "clusterName").Text() != set.Find("spec", "clusterName").Text() {
		return false
	}
	var written metav1.LabelSelector
	text, _ := manifest.JSON(pool.Find("spec", "selector")) // the API server refuses what cannot be read
	if json.Unmarshal(text, &written) != nil {
		return false
	}
	selector, err := metav1.LabelSelectorAsSelector(&written)
	if err != nil || selector.Empty() { // an empty one gets the name of the pool
		return false
	}
	for _, metadata := range []checks.Value{set.Find("metadata"), set.Find("spec", "template", "metadata")} {
		has := labels.Set{kinds.ClusterAPI + "/cluster-name": set.Find("spec", "clusterName").Text()}
		for key, value := range metadata.Find("labels").Fields() {
			has[key] = value.Text()
		}
		if selector.Matches(has) {
			return true
		}
	}
	return false
}

// unlistedPool is the verdict about a deleted object with machines for which the rules have none.
func unlistedPool(o *apply.Outcome, object *checks.Object) verdict.Pool {
	r := &rollout.Rollout{Group: o.Group, Kind: o.Kind, Namespace: o.Namespace, Name: o.Name, Cluster: cmp.Or(object.Find("spec", "clusterName").Text(), o.Name)}
	switch {
	case o.GroupKind != machineSet:
	case !object.Rendered(), !o.IgnoresSize() && !autoscaled(object.Value):
		r.Machines = object.Find("spec", "replicas").Count()
	default:
		if maximum := number(object.Find("metadata", "annotations", autoscalerMax)); maximum != nil {
			r.Most = *maximum
		}
	}
	return verdict.Of(r)
}

// addShrinkingMachineSets gives a verdict to those that only lose machines, so that these are counted.
func (s *scope) addShrinkingMachineSets() {
	count := len(s.judged)
	for _, o := range s.desired.List(machineSet, "") {
		old := find(o.Reference(), s.base)
		if old == nil || !s.reports(o) || !standsAlone(o) || !o.Rendered() {
			continue
		}
		if outcome := s.Outcome(o.Reference()); outcome != nil && (outcome.Action != apply.Update || outcome.Doubt != "") {
			continue
		}
		c := &objectChange{role: kinds.Machine, old: old, new: o, fields: changedFields(old, o)}
		r := rollout.Rollout{
			Group: o.Group(), Kind: o.Kind, Namespace: o.Namespace, Name: o.Name, Cluster: o.Find("spec", "clusterName").Text(),
			Rolls: rollout.No, Machines: o.Find("spec", "replicas").Count(), Because: []rollout.Cause{},
		}
		shrinks := compareSizes(s.sizeIn(&r, s.base), s.sizeIn(&r, s.desired), false) != scaleDown{}
		if shrinks && c.harmless() {
			s.judged = append(s.judged, verdict.Of(&r))
		}
	}
	if len(s.judged) > count {
		slices.SortStableFunc(s.judged, func(a, b verdict.Pool) int { return a.Compare(b.Rollout) })
	}
}
