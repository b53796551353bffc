package compare

import (
	"slices"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout/engine"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/poolspec"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/provider"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/wellknown"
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
	// ignoredEdits are those of a MachinePool's infrastructure that its provider does not apply. The
	// object is nil if a topology generates it.
	ignoredEdits   []provider.IgnoredEdit
	infrastructure *model.Object
	// renamedTemplates counts the causes that only give a template another name.
	renamedTemplates int
	// orderRemedy says how to avoid a rollout that only the order of kubeadm's arguments causes.
	orderRemedy OrderRemedy
	newMachines newMachines

	// The following fields are set only for a pool that a topology generates.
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

func (m *assessment) newStandalonePool(o *model.Object) *pool {
	p := &pool{new: o, Rollout: Rollout{
		Group: o.Group(), Kind: o.Kind, Namespace: o.Namespace, Name: o.Name, Cluster: m.clusterIndex.Of(o), Because: []Cause{},
	}}
	if old, ok := m.Base.Get(o.GroupKind(), o.Namespace, o.Name); ok && len(old.Duplicates) == 0 {
		p.old = old
	}
	p.Machines = DesiredMachines(o, p.old)
	p.Most = poolspec.SizeOf(o).AutoscalerMaximum()
	return p
}

// isGenerated reports whether a topology generates the object, so that an edit of it is reverted. The
// owned label is not enough, because anybody can write it into a manifest.
func (m *assessment) isGenerated(o *model.Object) bool {
	old, exists := m.Base.Get(o.GroupKind(), o.Namespace, o.Name)
	if !exists {
		old = o
	}

	_, owned := old.Label(wellknown.TopologyOwnedLabel)
	for _, s := range []*model.Snapshot{m.New, m.Base} {
		if c, ok := s.Get(ClusterKind, o.Namespace, m.clusterIndex.Of(o)); ok {
			// Users may add their own worker pools to any Cluster, but not a control plane.
			ofTopology := owned || m.isControlPlaneKind(o.GroupKind())
			return ofTopology && c.Get("spec", "topology").Exists()
		}
	}
	return false
}

// childrenByOwner indexes the MachineSets and Machines of a snapshot.
func childrenByOwner(s *model.Snapshot) map[model.Reference][]*model.Object {
	out := map[model.Reference][]*model.Object{}
	for _, o := range slices.Concat(s.List(machineSetKind, ""), s.List(machineKind, "")) {
		for _, ref := range o.Get("metadata", "ownerReferences").Items() {
			owner := model.Reference{GroupKind: model.RefKind(ref), Namespace: o.Namespace, Name: ref.Get("name").Text()}
			out[owner] = append(out[owner], o)
		}
	}
	return out
}

// hasMachines reports whether a pool has Machines. Hosted and managed control planes have none.
func hasMachines(o *model.Object) bool {
	return o.Group() == wellknown.ClusterAPIGroup || provider.ControlPlane(o.Group(), o.Kind).HasMachines()
}

// DesiredMachines returns a pool's desired size, or nil if it is unknown. If an autoscaler decides or
// the manifest has no replicas, it returns the size of old.
func DesiredMachines(o, old *model.Object) *int {
	if !hasMachines(o) {
		return new(int)
	}

	size := poolspec.SizeOf(o)
	if size.Encrypted() {
		return nil
	}

	replicas, hasReplicas := size.Replicas.Int()
	autoscaled := size.Min.Present()
	sizeNotManaged := autoscaled || !hasReplicas
	if old != nil && sizeNotManaged {
		if observed, ok := poolspec.SizeOf(old).Replicas.Int(); ok {
			return &observed
		}
	}

	switch {
	case hasReplicas:
		return &replicas
	case autoscaled, slices.ContainsFunc(o.Placeholders, func(p model.Placeholder) bool { return p.Use == model.FieldDropped }): // the field may have been an unresolved variable
		return nil
	}

	return new(1) // the webhooks' default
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
	case p.topology.old == nil: // new, unless an existing Cluster only gains a topology
		return p.topology.oldCluster == nil
	}

	_, existed := workerEntries(p.topology.old)[p.key]
	return p.isWorkerEntry() && !existed
}
