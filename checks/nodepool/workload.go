package nodepool

import (
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/hypershift/hosted"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/poolspec"
)

// Workload is the MachineDeployment (Replace) or MachineSet (InPlace) of a
// pool, or a MachineSet revision below the MachineDeployment. Both API
// versions of Cluster API are read; one dump can hold both.
type Workload struct {
	Object *model.Object
	// Reference is the bootstrap.dataSecretName as written, "" when absent.
	Reference string
	// Hash is D as the operator reads it from Reference.
	Hash string
	// Version is DV, "" when absent.
	Version string
	// Target is WT, "" when absent.
	Target string
	// Template names the machine template, Infra its kind.
	Template, Infra string
	Counters        Counters
	// OnDelete tells that machines are replaced only when people delete them.
	OnDelete bool
}

// Counters are replica counts; nil means not reported.
type Counters struct {
	Desired, Total, Updated, Available *int
	// NativeUpdated and NativeAvailable are the second pair of counters that
	// v1beta1 objects carry below status.v1beta2; HasNative tells that the
	// block is there.
	NativeUpdated, NativeAvailable *int
	HasNative                      bool
	// Generation and Observed compare spec with status; 0 when absent.
	Generation, Observed int
}

// bothCounted reports whether two counters are present, so that they can be compared.
func bothCounted(a, b *int) bool { return a != nil && b != nil }

func newWorkload(o, pool *model.Object) *Workload {
	spec := o.Get("spec", "template", "spec")
	w := &Workload{
		Object:    o,
		Reference: spec.Find("bootstrap", "dataSecretName").Text(),
		Version:   spec.Find("version").Text(),
		Template:  spec.Find("infrastructureRef", "name").Text(),
		Infra:     spec.Find("infrastructureRef", "kind").Text(),
		Counters:  readCounters(o),
	}
	w.Hash = referenceHash(w.Reference)
	w.Target, _ = o.Annotation(hosted.RolloutKeysOf(pool, o).Target)
	w.OnDelete = poolspec.OwnStrategy(o).OnDelete()
	return w
}

// readCounters reads either API shape. In v1beta1 an absent count is zero as
// soon as there is a status; in v1beta2 it is not reported.
func readCounters(o *model.Object) Counters {
	status := o.Get("status")
	c := Counters{Desired: poolspec.SizeOf(o).Replicas.Count()}
	c.Generation, _ = o.Find("metadata", "generation").Int()
	c.Observed, _ = status.Find("observedGeneration").Int()
	if o.Version() == "v1beta2" {
		c.Total = status.Get("replicas").Count()
		c.Available = status.Get("availableReplicas").Count()
		c.Updated = status.Get("upToDateReplicas").Count()
		return c
	}

	if !status.Exists() {
		return c
	}

	c.Total = legacyCount(status.Get("replicas"))
	c.Available = legacyCount(status.Get("availableReplicas"))
	c.Updated = legacyCount(status.Get("updatedReplicas"))
	if native := status.Get("v1beta2"); native.Exists() {
		c.HasNative = true
		c.NativeUpdated = native.Get("upToDateReplicas").Count()
		c.NativeAvailable = native.Get("availableReplicas").Count()
	}
	return c
}

func legacyCount(v model.Value) *int {
	n, _ := v.Int()
	return &n
}

// isRevision reports whether a MachineSet belongs to a MachineDeployment.
func isRevision(o *model.Object) bool {
	_, ok := owner(o, "MachineDeployment")
	return ok
}
