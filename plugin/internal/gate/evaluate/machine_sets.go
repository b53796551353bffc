package evaluate

import (
	"encoding/json"
	"slices"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/labels"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/kinds"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/poolspec"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/wellknown"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline/apply"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/evaluate/internal/management"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/evaluate/internal/size"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/evaluate/internal/syncplan"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/verdict"
)

// A standalone MachineSet, which no MachineDeployment owns, never rolls: its template applies only to new
// machines. But it loses machines if it is scaled down, or if a MachineDeployment adopts it.

var harmlessInMachineSet = patterns("spec.template.spec", "spec.machineNaming", "spec.machineNamingStrategy")

// isStandaloneSet reports whether an object is a MachineSet that no MachineDeployment owns.
func isStandaloneSet(o *model.Object) bool {
	if _, labeled := o.Label(wellknown.ClusterAPIGroup + "/deployment-name"); labeled || o.GroupKind() != model.MachineSetKind {
		return false
	}
	for _, owner := range o.Find("metadata", "ownerReferences").Items() {
		if kinds.RoleOf(model.RefKind(owner)) == kinds.Pool {
			return false
		}
	}
	return true
}

// isHarmlessMachineSetField reports whether an edit of a standalone MachineSet leaves its machines
// alone.
func (c *objectChange) isHarmlessMachineSetField(f field) bool {
	if !isStandaloneSet(c.old) || !isStandaloneSet(c.new) {
		return false
	}
	if f.path[0] == "metadata" {
		return poolspec.IsAutoscalerAnnotation(f.path[len(f.path)-1])
	}
	return f.within(harmlessInMachineSet)
}

// adoptionHazard warns if a MachineDeployment with another template begins to select a standalone
// MachineSet. It would adopt the set, and replace its machines. It returns "" otherwise.
func adoptionHazard(mgmt management.Cluster, c *objectChange) string {
	if c.new == nil || mgmt.Base == nil {
		return ""
	}
	switch c.new.GroupKind() {
	case model.MachineDeploymentKind:
		for _, set := range objectsAfterChange(mgmt, model.MachineSetKind, c.new.Namespace) {
			if mgmt.IsNew(set.Reference()) {
				continue // it has no machines yet
			}
			if wouldAdoptAndReplace(c.new, set) && !selectsSet(c.old, set) {
				return "its selector matches MachineSet " + set.Name + ", so the MachineDeployment may adopt that MachineSet and replace its machines"
			}
		}
	case model.MachineSetKind:
		if c.old == nil {
			return ""
		}
		for _, pool := range objectsAfterChange(mgmt, model.MachineDeploymentKind, c.new.Namespace) {
			if wouldAdoptAndReplace(pool, c.new) && !selectsSet(pool, c.old) {
				return "the selector of MachineDeployment " + pool.Name + " now matches this MachineSet, so the MachineDeployment may adopt the MachineSet and replace its machines"
			}
		}
	}
	return ""
}

func objectsAfterChange(mgmt management.Cluster, gk model.GroupKind, namespace string) []*model.Object {
	out := slices.Clip(mgmt.Desired.List(gk, namespace))
	for _, o := range mgmt.Base.List(gk, namespace) {
		outcome := mgmt.Scope.Outcome(o.Reference())
		gone := syncplan.Deletes(outcome)
		if !gone && mgmt.Desired.Find(o.Reference()) == nil {
			out = append(out, o)
		}
	}
	return out
}

func wouldAdoptAndReplace(pool, set *model.Object) bool {
	if !isStandaloneSet(set) || !selectsSet(pool, set) {
		return false
	}
	return manifest.Canonical(pool.Find("spec", "template", "spec")) != manifest.Canonical(set.Find("spec", "template", "spec"))
}

// selectsSet reports whether a MachineDeployment, which may be nil, selects a MachineSet. Cluster API
// matches the set's own labels. Those of its template count too, as the pool then selects its Machines.
func selectsSet(pool, set *model.Object) bool {
	if pool == nil || pool.Find("spec", "clusterName").Text() != set.Find("spec", "clusterName").Text() {
		return false
	}
	var written metav1.LabelSelector
	text, _ := manifest.ToJSON(pool.Find("spec", "selector")) // the API server refuses what cannot be read
	if json.Unmarshal(text, &written) != nil {
		return false
	}
	selector, err := metav1.LabelSelectorAsSelector(&written)
	if err != nil || selector.Empty() { // an empty selector is defaulted to the name of the pool
		return false
	}
	for _, metadata := range []model.Value{set.Find("metadata"), set.Find("spec", "template", "metadata")} {
		setLabels := labels.Set{wellknown.ClusterAPIGroup + "/cluster-name": set.Find("spec", "clusterName").Text()}
		for key, value := range metadata.Find("labels").Fields() {
			setLabels[key] = value.Text()
		}
		if selector.Matches(setLabels) {
			return true
		}
	}
	return false
}

// shrinkingMachineSets returns a verdict for each standalone MachineSet that is scaled down, and has no
// other harmful edit. It says that nothing rolls, but lets the gate count the lost machines like those of a pool.
func shrinkingMachineSets(mgmt management.Cluster, sizes *size.Reader) []verdict.Pool {
	var out []verdict.Pool
	for _, o := range mgmt.Desired.List(model.MachineSetKind, "") {
		old := mgmt.Base.Find(o.Reference())
		if old == nil || !mgmt.ShouldReport(o) {
			continue
		}
		if !isStandaloneSet(o) || management.CameFromAPIServer(o) {
			continue
		}
		if outcome := mgmt.Scope.Outcome(o.Reference()); outcome != nil && !isVisibleUpdate(outcome) {
			continue
		}

		c := &objectChange{role: kinds.Machine, old: old, new: o, fields: changedFields(old, o)}
		r := &rollout.Rollout{
			Group: o.Group(), Kind: o.Kind, Namespace: o.Namespace, Name: o.Name, Cluster: o.Find("spec", "clusterName").Text(),
			Rolls: rollout.No, Machines: poolspec.SizeOf(o).Replicas.Count(), Because: []rollout.Cause{},
		}
		if sizes.Shrinks(r) && c.isHarmless() {
			out = append(out, verdict.Of(r))
		}
	}
	return out
}

// isVisibleUpdate is false if the sync deletes or recreates the object, or an unreadable value may change it.
func isVisibleUpdate(o *apply.Outcome) bool {
	return o.Action == apply.Update && o.WhyMayChange.IsZero()
}
