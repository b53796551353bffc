package nodepool

import (
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/poolspec"
)

// Workload is the MachineDeployment (Replace) or MachineSet (InPlace) of a pool, or a MachineSet below
// the MachineDeployment. It may be of either Cluster API version.
type Workload struct {
	Object *model.Object
	// Reference is the bootstrap.dataSecretName as written, "" when absent.
	Reference string
	// Hash is the payload hash in Reference.
	Hash string
	// Version is spec.template.spec.version, "" when absent.
	Version string
	// Target is the rollout hash in AnnotationTarget, "" when absent.
	Target string
	// Template and Infra are the name and kind of the machine template.
	Template, Infra string
	Counters        Counters
	// OnDelete is true if machines are replaced only when users delete them.
	OnDelete bool
}

// Counters are replica counts; nil means not reported.
type Counters struct {
	Desired, Total, Updated, Available *int
	// NativeUpdated and NativeAvailable are the counters below status.v1beta2 of a v1beta1 object.
	// HasNative is true if that block exists.
	NativeUpdated, NativeAvailable *int
	HasNative                      bool
	// Generation and Observed are metadata.generation and status.observedGeneration.
	Generation, Observed int
}

// bothCounted reports whether two counters are present, so that they can be compared.
func bothCounted(a, b *int) bool { return a != nil && b != nil }

func newWorkload(o *model.Object) *Workload {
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
	w.Target, _ = o.Annotation(AnnotationTarget)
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

	c.Total = countOrZero(status.Get("replicas"))
	c.Available = countOrZero(status.Get("availableReplicas"))
	c.Updated = countOrZero(status.Get("updatedReplicas"))
	if native := status.Get("v1beta2"); native.Exists() {
		c.HasNative = true
		c.NativeUpdated = native.Get("upToDateReplicas").Count()
		c.NativeAvailable = native.Get("availableReplicas").Count()
	}
	return c
}

func countOrZero(v model.Value) *int {
	n, _ := v.Int()
	return &n
}

// isRevision reports whether a MachineSet belongs to a MachineDeployment.
func isRevision(o *model.Object) bool {
	_, ok := ownerName(o, "MachineDeployment")
	return ok
}

func (w *Workload) hasSameTemplate(other *Workload) bool {
	return w.Reference == other.Reference && w.Template == other.Template
}
