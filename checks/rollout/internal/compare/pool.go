package compare

import (
	"cmp"
	"slices"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout/engine"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/poolspec"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/provider"
)

// pool is one object that owns machines, on both sides, with the verdict.
type pool struct {
	Rollout
	// new and old are the object as written, or the Cluster that asks for it; old is
	// nil when it does not exist yet.
	new, old *model.Object
	refused  []engine.Refusal
	missing  []model.NotEvaluated
	// image is the field by which the infrastructure names the image of the instances
	// although the version changes.
	image string
	// renamed counts the causes that are nothing but another name of a template.
	renamed int
	// reordered is set if only the order of kubeadm's arguments replaces the machines.
	reordered OrderRemedy
	machines  newMachines

	// For what a topology makes: the entry, and the observed object.
	topology *topology
	key      madeKey
	entry    model.Value
	seen     *model.Object
	order    int
}

// poolOf is an object of the new state without a verdict.
func (m *assessment) poolOf(o *model.Object) *pool {
	p := &pool{new: o, Rollout: Rollout{
		Group: o.Group(), Kind: o.Kind, Namespace: o.Namespace, Name: o.Name, Cluster: m.clusters.Of(o), Because: []Cause{},
	}}
	if old, ok := m.Base.Get(o.GroupKind(), o.Namespace, o.Name); ok && len(old.Duplicates) == 0 {
		p.old = old
	}
	p.Machines = WantedMachines(o, p.old)
	p.Most = poolspec.SizeOf(o).Most()
	return p
}

// judge decides about one object of the new state.
func (m *assessment) judge(o *model.Object) *pool {
	p := m.poolOf(o)
	if n, split := m.ambiguous(o); split {
		p.lack(n)
		return p
	}

	old := p.old
	p.old, p.new = withOpaqueVersions(old, o)
	m.decide(p)
	// The rules must not see a substitute version.
	p.old = old
	p.new = o
	return p
}

// decide fills in the verdict about a plain object.
func (m *assessment) decide(p *pool) {
	o := p.new
	if n, blank := model.Incomparable(p.old, o); blank {
		p.lack(n)
		return
	}
	if legacy(p.old, o) {
		p.Rolls = No
		keepsTemplate := p.old != nil && onlyScaled(p.old, o)
		if !keepsTemplate || m.resumed(p) != "" {
			p.lack(unconvertible(o))
		}
		return
	}

	judge, builtin := judgeOf(o.Kind)
	q := question{judge: judge, new: o, old: p.old, seen: m.observed(o), now: m.Now}
	switch {
	case !m.admitUpdate(p, &q):
		return
	case builtin:
		p.compare(&q)
		p.reordered = q.orderRemedy(p)
	case o.GroupKind() == MachinePoolKind:
		m.compareMachinePool(p)
	default:
		m.compareControlPlane(p)
	}

	m.lookInside(p)
	if p.Rolls == No {
		if n, edited := m.unknownEdit(p); edited {
			p.lack(n)
		}
	}

	if n, gone := m.withoutTemplate(o); gone && p.Rolls == No {
		p.lack(n)
	}
	if why := m.remediation(p); why != "" && p.Rolls == No {
		p.lack(remediated(p.title(), why))
	}

	why := m.resumed(p)
	resumes := p.Rolls == No && why != ""
	machinesUnseen := hasMachines(o) && len(q.seen.MachineSets)+len(q.seen.Machines) == 0
	switch {
	case resumes && machinesUnseen:
		p.lack(waiting(why))
	case p.Rolls == Yes && len(p.Because) == 0:
		p.Why = cmp.Or(why, underWay)
		p.UnderWay = why == ""
	}
}

// resumed says what in an object or its Cluster kept earlier changes from machines and
// does no longer.
func (m *assessment) resumed(p *pool) string {
	if ends(poolspec.OwnPause(p.old), poolspec.OwnPause(p.new)) {
		return unpaused(p.new)
	}
	if endsOnDelete(poolspec.OwnStrategy(p.old), poolspec.OwnStrategy(p.new)) {
		return leftOnDelete
	}

	was := m.before.find(ClusterKind, p.Namespace, p.Cluster)
	is := m.after.find(ClusterKind, p.Namespace, p.Cluster)
	if is != nil && ends(poolspec.ClusterPause(was), poolspec.ClusterPause(is)) {
		return unpaused(is)
	}
	return ""
}

// admitUpdate reports whether the change is an accepted update. Otherwise it fills in the
// verdict. An object that the base lacks is new only if the base is known to be whole.
func (m *assessment) admitUpdate(p *pool, q *question) bool {
	refused, err := q.admit()
	if err != nil {
		refused = []engine.Refusal{{Message: err.Error()}}
	}

	switch {
	case len(refused) > 0 || m.refuses(p.new):
		p.Rolls = Refused
		p.refused = refused
	case p.old != nil:
		return true
	case m.Whole || m.holdsKind(p.new, p.Cluster):
		p.Rolls = No
	default:
		p.lack(model.NotEvaluated{ID: "rollout-base", Because: p.Kind + " " + p.Name + " is not in the base", How: "add it to --base, or use --base none if nothing exists yet"})
	}
	return false
}

// compare asks Cluster API's own controller.
func (p *pool) compare(q *question) {
	reasons, causes, err := q.answer()
	switch {
	case err != nil && q.unedited():
		p.Rolls = No // unreadable, but not edited
	case err != nil:
		p.lack(model.NotEvaluated{ID: "rollout-base", Because: p.Kind + " " + p.Name + " cannot be compared: " + err.Error(), How: "correct the object in --base"})
	case reasons.Replace != "":
		p.Rolls = Yes
		p.How = strategy(q.changed())
		p.Because = causes
		if reasons.Machines > 0 {
			p.Machines = &reasons.Machines
		}
	case reasons.Unsure != "":
		p.lack(model.NotEvaluated{ID: "machines", Because: "it is unknown " + reasons.Unsure, How: "add the Machines and KubeadmConfigs of the control plane to --base"})
		p.Because = causes
	default:
		p.Rolls = No
	}

	p.Due = reasons.Due
	if !p.Due.IsZero() {
		p.How = strategy(q.changed())
		p.Because = causes
	}
}

// unedited reports whether both sides are written alike, in the same API version.
func (q *question) unedited() bool { return q.old.APIVersion == q.new.APIVersion && Same(q.old, q.new) }

// lack makes the verdict unknown and says what is missing.
func (p *pool) lack(n model.NotEvaluated) {
	if n.Object == nil {
		n.Object = p.new.Ref()
	}
	p.Rolls = Unknown
	p.missing = append(p.missing, n)
}

// generated reports whether a topology makes the object, so that an edit of it does not
// last. Anybody can write the label into a manifest, so it proves nothing by itself.
func (m *assessment) generated(o *model.Object) bool {
	old, exists := m.Base.Get(o.GroupKind(), o.Namespace, o.Name)
	if !exists {
		old = o
	}

	_, owned := old.Label(OwnedLabel)
	for _, s := range []*model.Snapshot{m.New, m.Base} {
		if c, ok := s.Get(ClusterKind, o.Namespace, m.clusters.Of(o)); ok {
			// People may add pools of their own to any Cluster, but no control plane.
			ofTopology := owned || m.controls(o.GroupKind())
			return ofTopology && c.Get("spec", "topology").Exists()
		}
	}
	return false
}

// holdsKind reports whether the base has another object of the kind for the same
// cluster: then it is taken to have them all.
func (m *assessment) holdsKind(o *model.Object, cluster string) bool {
	if m.Base.Complete(o.GroupKind(), o.Namespace) {
		return true
	}
	return slices.ContainsFunc(m.Base.List(o.GroupKind(), o.Namespace), func(other *model.Object) bool { return m.clusters.Of(other) == cluster })
}

// observed collects the machines that exist for an object.
func (m *assessment) observed(o *model.Object) engine.Observed {
	owned := m.children[o.Reference()]
	if o.GroupKind() == DeploymentKind {
		return engine.Observed{MachineSets: data(owned)}
	}

	var configs, infras []*model.Object
	for _, machine := range owned {
		configs = append(configs, m.before.referred(machine.Get("spec", "bootstrap", "configRef"), o.Namespace)...)
		infras = append(infras, m.before.referred(machine.Get("spec", "infrastructureRef"), o.Namespace)...)
	}
	return engine.Observed{Machines: data(owned), KubeadmConfigs: data(configs), InfraMachines: data(infras)}
}

// children are the MachineSets and Machines of a snapshot by their owners.
func children(s *model.Snapshot) map[model.Reference][]*model.Object {
	out := map[model.Reference][]*model.Object{}
	for _, o := range slices.Concat(s.List(machineSetKind, ""), s.List(machineKind, "")) {
		for _, ref := range o.Get("metadata", "ownerReferences").Items() {
			owner := model.Reference{GroupKind: model.RefKind(ref), Namespace: o.Namespace, Name: ref.Get("name").Text()}
			out[owner] = append(out[owner], o)
		}
	}
	return out
}

// hasMachines is false for hosted and managed control planes.
func hasMachines(o *model.Object) bool {
	return o.Group() == ClusterGroup || provider.ControlPlane(o.Group(), o.Kind).HasMachines()
}

// WantedMachines is how many an object asks for; where an autoscaler decides, or the
// manifest leaves it open, as many as there are.
func WantedMachines(o, old *model.Object) *int {
	if !hasMachines(o) {
		return new(int)
	}

	size := poolspec.SizeOf(o)
	if size.Encrypted() {
		return nil
	}

	n, asked := size.Replicas.Int()
	scaled := size.Min.Present()
	leftOpen := scaled || !asked
	if old != nil && leftOpen {
		if observed, ok := poolspec.SizeOf(old).Replicas.Int(); ok {
			return &observed
		}
	}

	switch {
	case asked:
		return &n
	case scaled, slices.ContainsFunc(o.Placeholders, func(p model.Placeholder) bool { return p.Use == model.Dropped }):
		return nil
	}

	one := 1
	return &one
}

// strategy is how machines are replaced.
func strategy(o engine.Object) string {
	read := func(path ...string) any {
		field, _, _ := unstructured.NestedFieldNoCopy(o, path...)
		return field
	}
	if _, kind := provider.GroupKind(o); poolspec.DecodedStrategy(kind, read).OnDelete() {
		return OnDelete
	}
	return Replace
}
