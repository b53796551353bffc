package manifest

import (
	"fmt"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/wellknown"
)

// MostPools is the largest number of machine pools in one Cluster that the CEL rules check. It stays
// well within the API server's cost budget for admission policies.
const MostPools = 1000

// CELChanges returns a CEL condition that is true when a write changes a field that the machine pool
// rules read.
func CELChanges() string {
	return "oldObject == null || " + celPools("object") + " != " + celPools("oldObject")
}

// CELVariables returns the admission policy variables that the CEL rules read.
// The variable pools has one record for each pool that the write adds or changes:
//
//	id          "MachinePool/workers"
//	entry       whether it is an entry of a topology, which may inherit from a class
//	low, high   the size annotations, a list of one or none
//	sized       whether replicas is set
//	taints      the number of taints
//	bounds      low and high as numbers, or "" for a value that is not a number
func CELVariables() []model.Variable {
	oldPools := "(oldObject == null || variables.tooMany ? [] : " + celPools("oldObject") + ")"
	const (
		indexedByID = ".transformMapEntry(i, p, {string(p.id): p})"
		newPools    = "(variables.tooMany ? [] : variables.after)"
		onlyChanged = ".filter(p, variables.before[?string(p.id)].orValue({}) != p)"
		withBounds  = ".map(p, {'id': p.id, 'entry': p.entry, 'low': p.low, 'high': p.high, 'sized': p.sized, 'taints': p.taints, " +
			"'bounds': dyn((p.low + p.high).map(v, " + celSize + "))})"
	)
	return []model.Variable{
		{Name: "after", CEL: celPools("object")},
		{Name: "tooMany", CEL: fmt.Sprintf("size(variables.after) > %d", MostPools)},
		{Name: "before", CEL: oldPools + indexedByID},
		{Name: "pools", CEL: newPools + onlyChanged + withBounds},
	}
}

// celSize is a CEL expression that parses the annotation value v as an int32, or else gives an empty string.
// It uses [x].map(t, ...)[0] in place of a local variable t = x.
const celSize = "[string(v)].map(t, t.matches('^[+-]?0*[0-9]{1,10}$') && int(t) >= -2147483648 && int(t) <= 2147483647 ? dyn(int(t)) : dyn(''))[0]"

// celPools returns a CEL expression that lists the pools of a MachinePool or of a Cluster's topology.
func celPools(object string) string {
	machinePool := celPoolFields{
		name:            object + ".metadata.name",
		isTopologyEntry: "false",
		annotations:     object + ".metadata.?annotations",
		replicas:        object + ".spec.replicas",
		taints:          object + ".spec.template.spec.?taints",
	}
	topologyEntry := celPoolFields{
		name:            "p.name",
		isTopologyEntry: "true",
		annotations:     "p.?metadata.?annotations",
		replicas:        "p.replicas",
		taints:          "p.?taints",
	}
	return "(" + object + ".kind == 'MachinePool' ? [" + machinePool.record() + "] : " +
		object + ".?spec.?topology.?workers.?machinePools.orValue([]).map(p, " + topologyEntry.record() + "))"
}

// celPoolFields holds the CEL expressions that read the fields of one pool.
type celPoolFields struct{ name, isTopologyEntry, annotations, replicas, taints string }

// record returns a CEL map for the pool. Kubernetes requires the values of a map literal to have one
// type, so each is wrapped in dyn().
func (f celPoolFields) record() string {
	return "{'id': dyn('MachinePool/' + string(" + f.name + "))" +
		", 'entry': dyn(" + f.isTopologyEntry + ")" +
		", 'low': " + f.annotationAsList(wellknown.AutoscalerMinSizeAnnotation) +
		", 'high': " + f.annotationAsList(wellknown.AutoscalerMaxSizeAnnotation) +
		", 'sized': dyn(has(" + f.replicas + "))" +
		", 'taints': dyn(size(" + f.taints + ".orValue([])))}"
}

func (f celPoolFields) annotationAsList(key string) string {
	return "dyn([" + f.annotations + "[?'" + key + "']].filter(o, o.hasValue()).map(o, o.value()))"
}

// celInvalidSizeRange reports the pools whose size annotations are not a valid range. A topology entry
// with only one annotation passes, as its class may set the other. Each pool becomes a pair of its id and its
// problem, and each pair with a problem becomes a message.
const celInvalidSizeRange = "variables.pools.filter(p, size(p.bounds) == 2 || (size(p.bounds) == 1 && !p.entry)).map(p, [p.id, dyn(" +
	"size(p.high) == 0 ? 'only " + wellknown.AutoscalerMinSizeAnnotation + " is set' : " +
	"size(p.low) == 0 ? 'only " + wellknown.AutoscalerMaxSizeAnnotation + " is set' : " +
	"p.bounds.exists(b, b == '') ? 'the minimum or maximum is not an integer' : " +
	"p.bounds[0] < 0 ? 'the minimum is below 0' : " +
	"p.bounds[0] > p.bounds[1] ? 'the minimum is above the maximum' : '')" +
	"]).filter(p, p[1] != '').map(p, string(p[0]) + ': autoscaling stays off, because ' + string(p[1]))"

const celHasValidRange = "size(p.bounds) == 2 && p.bounds.all(b, b != '' && b >= 0) && p.bounds[0] <= p.bounds[1]"

// celReplicasWithAutoscaling reports the topology entries that set both replicas and a valid range.
const celReplicasWithAutoscaling = "variables.pools.filter(p, p.entry && p.sized && " + celHasValidRange + ")" +
	".map(p, string(p.id) + ': replicas is set although the pool has autoscaler annotations, so Cluster API would keep undoing the autoscaling; remove replicas')"

const celTainted = "variables.pools.filter(p, p.taints > 0).map(p, string(p.id) + ': taints are not accepted on machine pools')"
