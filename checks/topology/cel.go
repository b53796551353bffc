package topology

import (
	"fmt"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
)

// MostPinned is how many pinned pools of a Cluster fit the API server's CEL cost budget, with a margin.
const MostPinned = 500

// CELVariables returns the variables of a ValidatingAdmissionPolicy that enforces the rules for the
// pinned versions of worker pools. The CEL expression of each rule reads them:
//
//	updates             whether there is an old Cluster with a topology
//	from, to            the old and the new topology version, empty if absent or invalid
//	fromMinor, toMinor  the same as major * 2^32 + minor; a difference above 2147483647 means another major
//	change              "v1.31.4 -> v1.32.1", for messages
//	ceilings            the versions that the control plane has during the change
//	persisted           the old pin of each old pool
//	pinned              the entries that have or had a pin
//	tooMany             whether pinned has more than MostPinned entries; pools is then empty
//	pools               those entries, with the new and old pin (pin, old) and more; see celPoolRecords
//	unsettled           the signs of an unfinished upgrade
func CELVariables(profile Profile) []model.Variable {
	return []model.Variable{
		{Name: "updates", CEL: "oldObject != null && has(oldObject.spec.topology)"},
		{Name: "to", CEL: celTopologyVersion("object")},
		{Name: "from", CEL: "variables.updates ? " + celTopologyVersion("oldObject") + " : ''"},
		{Name: "toMinor", CEL: celMinor("variables.to")},
		{Name: "fromMinor", CEL: celMinor("variables.from")},
		{Name: "change", CEL: "variables.from == '' || variables.from == variables.to ? variables.to : variables.from + ' -> ' + variables.to"},
		{Name: "ceilings", CEL: "([variables.to, variables.from] + " + celStatusVersions("controlPlane") + ").filter(v, v != '')"},
		{Name: "persisted", CEL: celOldPins()},
		{Name: "pinned", CEL: celEntries() + ".filter(p, p.set || variables.persisted[?string(p.id)].orValue('') != '')"},
		{Name: "tooMany", CEL: fmt.Sprintf("size(variables.pinned) > %d", MostPinned)},
		{Name: "pools", CEL: celPoolRecords(profile)},
		{Name: "unsettled", CEL: celUnsettled()},
	}
}

// CELPinned is true when a pool has or had a pin.
const CELPinned = "[object, oldObject].exists(c, c != null && [c.?spec.?topology.?workers.?machineDeployments, c.?spec.?topology.?workers.?machinePools]" +
	".exists(l, l.orValue([]).exists(p, has(p.version))))"

// CELChanges returns an expression that is true if a write changes a version, a pin or a deferral.
// Scaling, labels and status updates are not checked.
func CELChanges() string {
	relevantFields := func(cluster string) string {
		return celMapPools(cluster, "string(p.name) + ' ' + string(p.?version.orValue('')) + ' ' + "+celHoldingAnnotations)
	}
	version := ".?spec.?topology.?version"
	return fmt.Sprintf("oldObject == null || object%[1]s != oldObject%[1]s || %[2]s != %[3]s", version, relevantFields("object"), relevantFields("oldObject"))
}

// celForEachPinnedPool returns a CEL expression that lists a message for each pool that meets the condition.
func celForEachPinnedPool(condition, sentence string) string {
	return "variables.pools.map(p, " + condition + ", string(p.id) + ': ' + " + sentence + ")"
}

// Enforced lists the rules that an admission policy can enforce, with their CEL for the profile.
// There are none for Released, because released Cluster API has no pins.
func Enforced(profile Profile) []model.Meta {
	if profile == Released {
		return nil
	}

	var out []model.Meta
	for _, m := range model.Metas(Rules()) {
		if profile == DraftImpl {
			m.CEL = celForDraftProfile(m)
		}
		if m.CEL != "" {
			out = append(out, m)
		}
	}
	return out
}
