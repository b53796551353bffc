package evaluate

import (
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/checks"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/gate/verdict"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/kinds"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline/apply"
)

// A MachineSet without a MachineDeployment only adds and removes machines. Its template is for
// new ones.

var machineSet = checks.GroupKind{Group: kinds.ClusterAPI, Kind: "MachineSet"}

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
