package manifest

import (
	"fmt"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
)

// MostPools is how many machine pools of one Cluster the API server can judge within its
// cost budget, with room to spare.
const MostPools = 1000

// CELChanges is true when a write changes what the rules about machine pools look at.
func CELChanges() string {
	return "oldObject == null || " + celPools("object") + " != " + celPools("oldObject")
}

// CELVariables are what the CEL expressions of the rules about machine pools read. Each
// pool that the write adds or changes is a record of
//
//	id          "MachinePool/workers"
//	entry       whether it is an entry of a topology, which may inherit from a class
//	low, high   the size annotations, a list of one or none
//	sized       whether replicas is set
//	taints      how many there are
//	bounds      low and high as numbers, or "" for what is none
func CELVariables() []model.Variable {
	return []model.Variable{
		{Name: "after", CEL: celPools("object")},
		{Name: "tooMany", CEL: fmt.Sprintf("size(variables.after) > %d", MostPools)},
		{Name: "before", CEL: "(oldObject == null || variables.tooMany ? [] : " + celPools("oldObject") + ").transformMapEntry(i, p, {string(p.id): p})"},
		{Name: "pools", CEL: "(variables.tooMany ? [] : variables.after).filter(p, variables.before[?string(p.id)].orValue({}) != p)" +
			".map(p, {'id': p.id, 'entry': p.entry, 'low': p.low, 'high': p.high, 'sized': p.sized, 'taints': p.taints, 'bounds': dyn((p.low + p.high).map(v, " + celSize + "))})"},
	}
}

// celSize reads v as size32 does.
const celSize = "[string(v)].map(t, t.matches('^[+-]?0*[0-9]{1,10}$') && int(t) >= -2147483648 && int(t) <= 2147483647 ? dyn(int(t)) : dyn(''))[0]"

// celPools lists the pools of a MachinePool or of the topology of a Cluster.
func celPools(object string) string {
	record := func(id, entry, annotations, replicas, taints string) string {
		size := func(key string) string {
			return "dyn([" + annotations + "[?'" + key + "']].filter(o, o.hasValue()).map(o, o.value()))"
		}
		return "{'id': dyn('MachinePool/' + string(" + id + ")), 'entry': dyn(" + entry + "), 'low': " + size(minSizeAnnotation) + ", 'high': " + size(maxSizeAnnotation) +
			", 'sized': dyn(has(" + replicas + ")), 'taints': dyn(size(" + taints + ".orValue([])))}"
	}
	return "(" + object + ".kind == 'MachinePool' ? [" +
		record(object+".metadata.name", "false", object+".metadata.?annotations", object+".spec.replicas", object+".spec.template.spec.?taints") + "] : " +
		object + ".?spec.?topology.?workers.?machinePools.orValue([]).map(p, " + record("p.name", "true", "p.?metadata.?annotations", "p.replicas", "p.?taints") + "))"
}

// celNoRange finds the pools whose size annotations form no range. What a class may add to
// an entry of a topology is left open.
const celNoRange = "variables.pools.filter(p, size(p.bounds) == 2 || (size(p.bounds) == 1 && !p.entry)).map(p, [p.id, dyn(" +
	"size(p.high) == 0 ? 'only " + minSizeAnnotation + " is set' : " +
	"size(p.low) == 0 ? 'only " + maxSizeAnnotation + " is set' : " +
	"p.bounds.exists(b, b == '') ? 'a bound is no whole number' : " +
	"p.bounds[0] < 0 ? 'the minimum is below 0' : " +
	"p.bounds[0] > p.bounds[1] ? 'the minimum is above the maximum' : '')" +
	"]).filter(p, p[1] != '').map(p, string(p[0]) + ': autoscaling stays off: ' + string(p[1]))"

const celFights = "variables.pools.filter(p, p.entry && p.sized && size(p.bounds) == 2 && p.bounds.all(b, b != '' && b >= 0) && p.bounds[0] <= p.bounds[1])" +
	".map(p, string(p.id) + ': replicas is set, and its size annotations leave that to the group')"

const celTainted = "variables.pools.filter(p, p.taints > 0).map(p, string(p.id) + ': taints are not accepted on machine pools')"
