package compare

import (
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout/engine"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/poolspec"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/provider"
)

// pool is a control plane or worker pool before and after a change. The embedded Rollout is its
// verdict: whether it rolls (its machines are replaced), and because of which edits. A pool is
// standalone unless a ClusterClass topology generates it.
type pool struct {
	Rollout
	// new and old are the pool's own object, or its Cluster if a topology generates it. old is nil if
	// the base (the old state) lacks the object.
	new, old *model.Object
	refusals []engine.Refusal
	notes    []model.NotEvaluated
	// fixedImageField is the field that keeps a MachinePool's image although its version changes.
	fixedImageField string
	// infrastructure is the object with the IgnoredEdits, such as an AWSMachinePool. It is nil if a topology generates it.
	infrastructure *model.Object
	// renamedTemplates counts the causes that only give a template another name.
	renamedTemplates int
	// orderRemedy says how to avoid a rollout that only the order of kubeadm's arguments causes.
	orderRemedy OrderRemedy
	newMachines newMachines

	// The following fields are set only for a pool that a topology generates.
	// possibleRefusals are the edits of its generated objects that their provider may refuse.
	possibleRefusals []engine.Refusal

	topology *topology
	key      poolKey
	entry    model.Value   // in spec.topology
	observed *model.Object // the pool's existing object, if known
	index    int           // among the topology's pools
}

// isWorkerEntry reports whether the pool is generated from an entry of spec.topology.workers.
func (p *pool) isWorkerEntry() bool { return p.Pool != "" }

// isControlPlaneEntry reports whether a pool that a topology generates is its control plane.
func (p *pool) isControlPlaneEntry() bool {
	return !p.isWorkerEntry()
}

// rolloutStrategy returns OnDelete or Replace.
func rolloutStrategy(o engine.Object) string {
	read := func(path ...string) any {
		field, _, _ := unstructured.NestedFieldNoCopy(o, path...)
		return field
	}
	if _, kind := provider.GroupKind(o); poolspec.DecodedStrategy(kind, read).OnDelete() {
		return OnDelete
	}
	return Replace
}

func (p *pool) title() string {
	if p.topology == nil {
		return p.Kind + " " + p.Name
	}
	if p.isControlPlaneEntry() {
		return "the control plane"
	}
	return p.Kind + "/" + p.Pool
}

// isCreated reports whether the change is known to create the pool. It is false if there is no base.
func (m *assessment) isCreated(p *pool) bool {
	switch {
	case m.noBase:
		return false
	case p.topology == nil && p.old != nil:
		return false
	case p.topology == nil: // a standalone pool that the base lacks, so the base must be complete
		return m.Whole || m.baseHasAllOfKind(p.new, p.Cluster)
	case !p.topology.hadTopology(): // an existing Cluster that gains a topology may have the pool already
		return p.topology.isNewCluster()
	}

	_, existed := workerEntries(p.topology.old)[p.key]
	return p.isWorkerEntry() && !existed
}
