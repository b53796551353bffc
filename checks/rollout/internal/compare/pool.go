package compare

import (
	"cmp"
	"slices"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout/engine"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/poolspec"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/provider"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/wellknown"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/wording"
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

// evaluateStandalone returns a pool that no topology generates, with its verdict. During the
// comparison, a placeholder stands for a version that is an unresolved variable.
func (m *assessment) evaluateStandalone(o *model.Object) *pool {
	p := m.newStandalonePool(o)
	if note, ambiguous := m.ambiguityNote(o); ambiguous {
		p.markUnknown(note)
		return p
	}

	old := p.old
	p.old, p.new = withPlaceholderVersions(old, o)
	m.decideStandalone(p)
	// The rules must not see the placeholder version.
	p.old = old
	p.new = o
	return p
}

// decideStandalone fills in the verdict of a pool that no topology generates.
func (m *assessment) decideStandalone(p *pool) {
	o := p.new
	if note, incomparable := model.WhyIncomparable(p.old, o); incomparable {
		p.markUnknown(note)
		return
	}
	// The compiled-in code cannot read a retired API version, so only scaling is known not to roll.
	if targetsOlderClusterAPI(p.old, o) {
		p.Rolls = No
		keepsTemplate := p.old != nil && onlyReplicasDiffer(p.old, o)
		if !keepsTemplate || !m.standaloneResumeReason(p).IsZero() {
			p.markUnknown(retiredVersionNote(o))
		}
		return
	}

	judge, hasBuiltinJudge := rolloutLogicOf(o.Kind)
	change := standaloneChange{rolloutLogic: judge, new: o, old: p.old, observed: m.observedMachines(o), now: m.Now}
	switch {
	case !m.admitUpdate(p, &change):
		return
	case hasBuiltinJudge:
		p.compareWithController(&change)
		p.orderRemedy = change.orderRemedy(p)
	case o.GroupKind() == MachinePoolKind:
		m.compareMachinePool(p)
	default:
		m.compareControlPlane(p)
	}

	m.addTemplateCauses(p)

	// A pool that does not seem to roll may still do so for reasons that the comparison misses.
	if p.Rolls == No {
		if note, edited := m.unknownFieldNote(p); edited {
			p.markUnknown(note)
		}
	}

	if note, gone := m.removedTemplateNote(o); gone && p.Rolls == No {
		p.markUnknown(note)
	}
	if reason := m.remediationReason(p); reason != "" && p.Rolls == No {
		p.markUnknown(remediationNote(p.title(), reason))
	}

	// Ending a pause or OnDelete lets earlier edits roll out, which only the existing machines can show.
	resumeReason := m.standaloneResumeReason(p)
	resumes := p.Rolls == No && !resumeReason.IsZero()
	machinesUnseen := hasMachines(o) && len(change.observed.MachineSets)+len(change.observed.Machines) == 0
	switch {
	case resumes && machinesUnseen:
		p.markUnknown(pendingChangesNote(resumeReason))
	case p.Rolls == Yes && len(p.Because) == 0:
		// No edit causes the rollout, so it was pending in the base.
		why := cmp.Or(resumeReason, alreadyUnderWay)
		p.Why, p.WhyKey = why.String(), why.Key()
		p.UnderWay = resumeReason.IsZero()
	}
}

// standaloneResumeReason says how the change lets a held rollout continue, by unpausing the pool or its
// Cluster or by leaving the OnDelete strategy. It returns no reason if the change does none of that.
func (m *assessment) standaloneResumeReason(p *pool) wording.Reason {
	if endsPause(poolspec.OwnPause(p.old), poolspec.OwnPause(p.new)) {
		return unpausedReason(p.new)
	}
	if endsOnDelete(poolspec.OwnStrategy(p.old), poolspec.OwnStrategy(p.new)) {
		return onDeleteEndedReason
	}

	oldCluster := m.oldStore.find(ClusterKind, p.Namespace, p.Cluster)
	newCluster := m.newStore.find(ClusterKind, p.Namespace, p.Cluster)
	if newCluster != nil && endsPause(poolspec.ClusterPause(oldCluster), poolspec.ClusterPause(newCluster)) {
		return unpausedReason(newCluster)
	}
	return wording.Reason{}
}

// admitUpdate reports whether the change is an accepted update of an existing pool. Otherwise it fills
// in the verdict. A pool that the base lacks counts as new only if the base is known to be complete.
func (m *assessment) admitUpdate(p *pool, change *standaloneChange) bool {
	refused, err := change.admit()
	if err != nil {
		refused = []engine.Refusal{{Message: err.Error()}}
	}

	switch {
	case len(refused) > 0 || m.isObjectRefused(p.new):
		p.Rolls = Refused
		p.refusals = refused
	case p.old != nil:
		return true
	case m.Whole || m.baseHasAllOfKind(p.new, p.Cluster):
		p.Rolls = No
	default:
		p.markUnknown(model.NotEvaluated{ID: "rollout-base", Because: p.Kind + " " + p.Name + " is not in the base", How: m.adviceForMissingPool(p.new.GroupKind())})
	}
	return false
}

// adviceForMissingPool says how to learn whether a pool that the base lacks exists. It does not offer
// --base none, which would pass every change of the other pools too.
func (m *assessment) adviceForMissingPool(kind model.GroupKind) string {
	for _, refusal := range m.Base.Problems() {
		if refusal.Kind == kind {
			return refusal.How
		}
	}
	return "add the existing object to --base; if the pool is new, use --base live or --base-ref, which can show that"
}

// compareWithController fills in the verdict from Cluster API's own rollout logic, which gives a reason
// for a certain (Replace), a possible (Unsure) or a scheduled (Due) rollout.
func (p *pool) compareWithController(change *standaloneChange) {
	reasons, causes, err := change.reasonsAndCauses()
	switch {
	case err != nil && change.isUnchanged():
		p.Rolls = No // unreadable, but not edited
	case err != nil:
		p.markUnknown(model.NotEvaluated{ID: "rollout-base", Because: p.Kind + " " + p.Name + " cannot be compared: " + err.Error(), How: "correct the object in --base"})
	case reasons.Replace != "":
		p.Rolls = Yes
		p.How = rolloutStrategy(change.newData())
		p.Because = causes
		if reasons.Machines > 0 {
			p.Machines = &reasons.Machines
		}
	case reasons.Unsure != "":
		p.markUnknown(model.NotEvaluated{ID: "machines", Because: "it is unknown " + reasons.Unsure, How: "add the Machines and KubeadmConfigs of the control plane to --base"})
		p.Because = causes
	default:
		p.Rolls = No
	}

	p.Due = reasons.Due
	if !p.Due.IsZero() {
		p.How = rolloutStrategy(change.newData())
		p.Because = causes
	}
}

func (change *standaloneChange) isUnchanged() bool {
	return change.old.APIVersion == change.new.APIVersion && Same(change.old, change.new)
}

// markUnknown makes the verdict unknown and says what is missing.
func (p *pool) markUnknown(note model.NotEvaluated) {
	if note.Object == nil {
		note.Object = p.new.Ref()
	}
	p.Rolls = Unknown
	p.notes = append(p.notes, note)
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

// baseHasAllOfKind reports whether the base lists all objects of o's kind for a cluster. That is
// assumed if it has at least one.
func (m *assessment) baseHasAllOfKind(o *model.Object, cluster string) bool {
	if m.Base.Complete(o.GroupKind(), o.Namespace) {
		return true
	}
	return slices.ContainsFunc(m.Base.List(o.GroupKind(), o.Namespace), func(other *model.Object) bool { return m.clusterIndex.Of(other) == cluster })
}

// observedMachines returns the pool's existing MachineSets, or its Machines with the objects that they
// refer to.
func (m *assessment) observedMachines(o *model.Object) engine.Observed {
	owned := m.childrenByOwner[o.Reference()]
	if o.GroupKind() == MachineDeploymentKind {
		return engine.Observed{MachineSets: readableData(owned)}
	}

	var configs, infras []*model.Object
	for _, machine := range owned {
		configs = append(configs, m.oldStore.findReferenced(machine.Get("spec", "bootstrap", "configRef"), o.Namespace)...)
		infras = append(infras, m.oldStore.findReferenced(machine.Get("spec", "infrastructureRef"), o.Namespace)...)
	}
	return engine.Observed{Machines: readableData(owned), KubeadmConfigs: readableData(configs), InfraMachines: readableData(infras)}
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
