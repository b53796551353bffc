package compare

import (
	"slices"
	"strings"
	"time"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout/engine"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/poolspec"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/shortcut"
)

// topology is a Cluster with spec.topology on both sides of a change.
type topology struct {
	*assessment
	// new is what the input asks for, or the persisted Cluster where only its class
	// changes. old is nil when there was no topology.
	new, old *model.Object
	// base is the persisted Cluster, with or without a topology.
	base *model.Object
	// leader is judged for this one, nil for one that is judged itself.
	leader *topology
	// before and after are what the controller makes of the two sides.
	before, after view
	// runs are the versions of the pools before the change; those that it releases
	// from a deferral may run an older one, which nobody has observed.
	runs     map[madeKey]string
	released map[madeKey]bool
	// waits tells of deferred pools whether they are left alone until their upgrade.
	waits map[madeKey]Answer
	pools []*pool
	// refusals are what admission says about the Cluster, order whether it depends
	// on its class being there first.
	refusals []engine.Refusal
	order    *Order
	tries    []trial
	tried    bool
	// unknown caches the unknown fields of the Cluster on both sides.
	unknown map[*model.Object]unknownValues
}

// view is one side of a topology.
type view struct {
	*world
	cluster *model.Object
	// blueprint is nil when the side does not have the class.
	blueprint *blueprint
	// versions are those of pools that do not follow the topology's.
	versions map[string]string
	// twins are the entries that are made like another one.
	twins map[madeKey]madeKey
	// unpatched is true when patches could not be applied for want of templates.
	unpatched bool

	desired *engine.Desired
	refused []engine.Refusal
	err     error
}

// managed reports whether a Cluster has a topology.
func managed(o *model.Object) bool { return o != nil && o.Get("spec", "topology").Exists() }

func (m *assessment) newTopology(c, old *model.Object) *topology {
	t := &topology{assessment: m, new: c, base: old}
	t.after = view{world: m.after, cluster: c, blueprint: m.after.blueprint(classOf(c)), versions: map[string]string{}}
	if managed(old) {
		t.old = old
		t.before = view{world: m.before, cluster: old, blueprint: m.before.blueprint(classOf(old)), versions: map[string]string{}}
	}
	return t
}

// judge decides about the control plane and each entry.
func (t *topology) judge() {
	if t.base == nil {
		t.hold()
	}
	if n, blank := t.blank(); blank {
		t.leave(n)
		return
	}
	if t.movesToMissingClass() {
		class := classOf(t.new)
		t.leave(model.NotEvaluated{
			ID: "class-missing", Because: "ClusterClass " + class.namespace + "/" + class.name + ", to which the Cluster moves, is in neither the input nor the base",
			How: "correct its name, or add the class with its templates, or use --base live",
		})
		return
	}

	if n, unsupported := t.unsupported(); unsupported {
		t.compareInputs(n)
		return
	}

	t.pairUp()
	t.generate()
	if t.old != nil && t.needsTemplates() {
		t.before.unpatched = true
		t.after.unpatched = true
		t.generate()
	}

	if t.new != t.old {
		t.refusals, t.order = t.admitCluster(t.new, t.base)
		t.refusals = lists.Distinct(append(t.refusals, t.after.refused...)) // both ask about variables
	}

	t.list()
	decided := map[madeKey]*pool{}
	for _, p := range t.pools {
		if key, twin := t.after.twins[p.key]; twin && t.speaksForTwins(decided[key]) {
			p.copyVerdict(decided[key])
			continue
		}
		t.decide(p)
		decided[p.key] = p
	}

	t.readNewMachines()
	t.remove()

	// These are large, and done with.
	t.before.desired = nil
	t.after.desired = nil
	t.tries = nil
	t.before.twins = nil
	t.after.twins = nil
	t.unknown = nil
	t.runs = nil
}

// movesToMissingClass reports whether the Cluster leaves a known class for one that neither side has.
func (t *topology) movesToMissingClass() bool {
	if t.old == nil || t.before.blueprint == nil {
		return false
	}
	return t.after.blueprint == nil && classOf(t.old) != classOf(t.new)
}

// needsTemplates reports whether either side does.
func (t *topology) needsTemplates() bool {
	return t.before.needsTemplates() || t.after.needsTemplates()
}

func (t *topology) generate() {
	defaulted := t.after.generate()
	switch {
	case t.old == nil:
	case !shortcut.Allowed():
		t.before.generate()
	case t.before.sameSources(&t.after):
		t.before.desired = t.after.desired
		t.before.refused = t.after.refused
		t.before.err = t.after.err
	case defaulted != nil && t.before.sameVariables(&t.after):
		t.before.generateFrom(t.before.blueprint, defaulted)
	default:
		t.before.generate()
	}
}

// needsTemplates reports whether a side failed although only templates are missing.
func (v *view) needsTemplates() bool {
	if v.err == nil || v.blueprint == nil {
		return false
	}
	return v.blueprint.err == nil && len(v.blueprint.Missing) > 0
}

// blank finds what keeps the two sides from being compared, a placeholder or an object
// that stands there twice: the Cluster, its class or one of the templates.
func (t *topology) blank() (model.NotEvaluated, bool) {
	if n, blank := model.Incomparable(withOpaqueVersions(t.old, t.new)); blank {
		return n, true
	}
	if n, split := t.ambiguous(t.new); split {
		return n, true
	}

	for _, v := range []*view{&t.before, &t.after} {
		if v.blueprint == nil {
			continue
		}
		if n, split := t.ambiguous(v.blueprint.uses...); split {
			return n, true
		}

		for _, o := range v.blueprint.uses {
			old := t.assessment.before.find(o.GroupKind(), o.Namespace, o.Name)
			changed := t.assessment.after.find(o.GroupKind(), o.Namespace, o.Name)
			if n, blank := model.Incomparable(withOpaqueVersions(old, changed)); blank {
				return n, true
			}
		}
	}
	return model.NotEvaluated{}, false
}

// leave gives no verdict, except that what is not there yet cannot roll.
func (t *topology) leave(n model.NotEvaluated) {
	t.list()
	for _, p := range t.pools {
		if p.Rolls = No; t.old != nil {
			p.lack(n)
		}
	}
}

// generate asks what the controller makes of the side. It returns the Cluster with its
// defaults, if it got that far.
func (v *view) generate() *engine.Defaulted {
	cluster, err := v.content(v.cluster)
	if v.err = err; cluster == nil {
		return nil
	}

	b := v.blueprint
	cluster = v.reduced(cluster)
	if b == nil {
		bare, class, err := engine.Bare(cluster)
		if v.err = err; err != nil {
			return nil
		}
		b = &blueprint{}
		b.Blueprint, b.err = engine.NewBlueprint(class, engine.Nothing)
		cluster = bare
	}

	if v.err = b.err; v.err != nil {
		return nil
	}

	defaulted, refused, err := b.Default(cluster)
	if defaulted == nil {
		v.desired = nil
		v.refused = refused
		v.err = err
		return nil
	}

	v.generateFrom(b, defaulted)
	return defaulted
}

func (v *view) generateFrom(b *blueprint, cluster *engine.Defaulted) {
	class := b.Blueprint
	if v.unpatched {
		class = class.Unpatched()
	}
	v.refused = nil
	v.desired, v.err = class.Generate(cluster, v.versions)
}

// entries are the pools of a Cluster, by kind and name.
func entries(c *model.Object) map[madeKey]model.Value {
	out := map[madeKey]model.Value{}
	for _, lane := range lanes {
		for _, e := range c.Get("spec", "topology", "workers", lane.list).Items() {
			out[madeKey{lane.kind.Kind, e.Get("name").Text()}] = e
		}
	}
	return out
}

// madeKey names an entry of a topology.
type madeKey struct{ kind, pool string }

// lanes are the lists of a topology, with what is made of their entries.
var lanes = []struct {
	kind        model.GroupKind
	list, label string
}{
	{DeploymentKind, "machineDeployments", "topology.cluster.x-k8s.io/deployment-name"},
	{MachinePoolKind, "machinePools", "topology.cluster.x-k8s.io/pool-name"},
}

// made is what a side makes of an entry; the key without a pool is the control
// plane.
func (v *view) made(key madeKey) (engine.Made, bool) {
	if v.desired == nil {
		return engine.Made{}, false
	}
	if key.pool == "" {
		return v.desired.ControlPlane, true
	}
	if twin, ok := v.twins[key]; ok {
		key = twin
	}

	lane := v.desired.MachinePools
	if key.kind == DeploymentKind.Kind {
		lane = v.desired.MachineDeployments
	}

	made, ok := lane[key.pool]
	return made, ok
}

// list makes the pools of the new side: the control plane first.
func (t *topology) list() {
	spec := t.new.Get("spec", "topology")
	plane := t.pool(madeKey{}, spec.Get("controlPlane"), t.plane())
	plane.Kind = KubeadmPlaneKind.Kind
	if made, ok := t.after.made(madeKey{}); ok && t.after.blueprint != nil {
		plane.Kind, _ = made.Object["kind"].(string)
		if !plane.provider(made).HasMachines() {
			plane.Machines = new(int)
			plane.Hosted = true
		}
	} else if plane.seen != nil {
		plane.Kind = plane.seen.Kind
		plane.Hosted = !hasMachines(plane.seen)
	}

	for _, lane := range lanes {
		for _, e := range spec.Get("workers", lane.list).Items() {
			key := madeKey{lane.kind.Kind, e.Get("name").Text()}
			t.pool(key, e, t.madeObjects[ownedKey{t.new.Namespace, t.new.Name, key}])
		}
	}
}

func (t *topology) pool(key madeKey, entry model.Value, seen *model.Object) *pool {
	p := &pool{new: t.new, old: t.old, topology: t, key: key, entry: entry, seen: seen, Rollout: Rollout{
		Kind: key.kind, Namespace: t.new.Namespace, Cluster: t.new.Name, Pool: key.pool, Because: []Cause{},
	}}
	if seen != nil {
		p.Name = seen.Name
	}
	p.Machines = wanted(entry, seen)
	p.Most = poolspec.SizeIn(entry).Most()
	p.order = len(t.pools)
	t.pools = append(t.pools, p)
	return p
}

// wanted is how many machines an entry asks for, or how many there are where
// it leaves that to an autoscaler.
func wanted(entry model.Value, seen *model.Object) *int {
	if n := poolspec.SizeIn(entry).Replicas.Count(); n != nil || seen == nil {
		return n
	}
	return poolspec.SizeOf(seen).Replicas.Count()
}

// plane is the observed control plane.
func (t *topology) plane() *model.Object {
	for _, c := range []*model.Object{t.old, t.new} {
		if c == nil {
			continue
		}
		ref := c.Get("spec", "controlPlaneRef")
		if o, ok := t.Base.Get(model.RefKind(ref), c.Namespace, ref.Get("name").Text()); ok {
			return o
		}
	}
	return nil
}

// decide fills the verdict about one pool in.
func (t *topology) decide(p *pool) {
	before, existed := t.before.made(p.key)
	if running := p.runningPlane(); running != "" && existed {
		before.Object = runtime.DeepCopyJSON(before.Object)
		_ = unstructured.SetNestedField(before.Object, running, "spec", "version")
	}

	after, made := t.after.made(p.key)
	if made && !t.stopped() {
		p.admit(before, after)
	}

	switch {
	case t.stopped(), len(p.refused) > 0, t.withheld(after):
		p.Rolls = Refused
	case t.old == nil:
		p.Rolls = No
	case t.after.err != nil, t.before.err != nil, len(t.before.refused) > 0:
		p.lack(t.broken())
	case !existed:
		p.Rolls = No // a new entry: its machines are made, none is replaced
	case t.waits[p.key] == Yes:
		p.Rolls = No
	default:
		t.compare(p, before, after)
		t.raiseDoubts(p, before, after)
	}
}

// raiseDoubts makes a verdict unknown where something that the comparison does not see could overturn it.
func (t *topology) raiseDoubts(p *pool, before, after engine.Made) {
	if p.Rolls == No {
		if n, edited := t.unknownEdit(p, before, after); edited {
			p.lack(n)
		}
	}

	keepsMachines := p.Rolls == No && !p.Hosted
	if why := generatedRemediation(before, after); why != "" && keepsMachines {
		p.lack(remediated(p.title(), why))
	}

	i := slices.IndexFunc(t.doubtful, func(o *model.Object) bool { return t.from(after, o) })
	rollsByDoubtfulEdit := i >= 0 && p.Replaces()
	if rollsByDoubtfulEdit && !versionsDiffer(before.Object, after.Object) {
		o := t.doubtful[i]
		p.lack(model.NotEvaluated{ID: "provider", Because: "the content of " + o.Kind + " " + o.Name + " is edited in place: " + RefusalRisk(o.GroupKind()), How: "create a template with a new name; if you did not edit it, use --base live or a dump made with --show-managed-fields so that defaults are recognized"})
	}

	if t.waits[p.key] == Unknown && p.Replaces() {
		p.Due = time.Time{}
		p.lack(model.NotEvaluated{ID: "machines", Because: "the upgrade of " + p.title() + " is deferred, which blocks all changes to it while it is behind; the base does not show which version it runs", How: "add the " + p.Kind + " to --base, or use --base live"})
	}
}

// stopped reports whether the change is refused as a whole.
func (t *topology) stopped() bool {
	if len(t.refusals)+len(t.after.refused) > 0 || t.refusedClass(classOf(t.new)) {
		return true
	}
	return t.Refused != nil && t.Refused(t.new)
}

// compare is certain about what stands in the object itself. Where the content
// of templates decides, everything that makes it has to be known.
func (t *topology) compare(p *pool, before, after engine.Made) {
	reasons, err := p.replaces(before, after)
	if err != nil {
		p.lack(model.NotEvaluated{ID: "topology", Because: "the objects generated for " + p.title() + " cannot be compared: " + err.Error(), How: "correct the template"})
		return
	}

	gap, missing := t.gap()
	k := p.provider(after)
	image := k.FixedImage(infrastructureOf(before), infrastructureOf(after))
	switch {
	case !k.HasMachines():
		p.Rolls = No
		return
	case p.Pool != "" && k.Described():
		raised := versionsDiffer(before.Object, after.Object)
		if missing {
			needsImage := raised && k.Image != ""
			lacksImage := needsImage && len(specOf(infrastructureOf(after))) == 0
			missing = !t.proven(p) || lacksImage
		}
		p.ByImage = missing || image != ""
		if raised {
			p.image = image
		}
	case missing && reasons.Replace != "":
		missing = !t.rollsWhateverTemplates(p, before, after)
	case missing:
		unsureOfWorkers := p.Pool != "" && reasons.Unsure != ""
		missing = unsureOfWorkers || !t.proven(p)
	}

	switch {
	case missing:
		p.lack(gap)
	case reasons.manual != "":
		p.lack(manualRollout(p.title(), reasons.manual))
	case reasons.Replace != "":
		p.Rolls = Yes
		p.How = reasons.how
	case reasons.Unsure != "":
		p.lack(unknownEffect(p.title(), "these settings"))
	case t.released[p.key] && image == "":
		p.lack(model.NotEvaluated{ID: "machines", Because: "the base defers upgrades of " + p.title() + " and does not show which version it runs", How: "add the " + p.Kind + " to --base, or use --base live"})
	default:
		p.Rolls = No
		if why := t.resumed(p); why != "" {
			p.lack(waiting(why))
		}
		if reasons.Due.IsZero() {
			return
		}
	}

	p.Due = reasons.Due
	if !p.Due.IsZero() {
		p.How = reasons.how
	}
	p.Because = t.causes(p)
	if p.Rolls == Yes {
		p.TemplateChanges = t.templateChanges(before, after)
		p.reordered = p.generatedOrderRemedy(before, after)
	}
}

// rollsWhateverTemplates reports whether the generated object itself replaces the machines, so
// that the content of its templates does not matter.
func (t *topology) rollsWhateverTemplates(p *pool, before, after engine.Made) bool {
	own, err := p.replaces(before, engine.Made{Object: after.Object, Templates: before.Templates})
	if err != nil || own.Replace == "" {
		return false
	}
	return !t.oneSided() || versionsDiffer(before.Object, after.Object)
}

func (p *pool) title() string {
	if p.topology == nil {
		return p.Kind + " " + p.Name
	}
	if p.Pool == "" {
		return "the control plane"
	}
	return p.Kind + "/" + p.Pool
}

// broken says why a side gives nothing to compare.
func (t *topology) broken() model.NotEvaluated {
	n := model.NotEvaluated{ID: "topology", How: "correct the error, or add the ClusterClass and all its templates to both the input and the base", Object: t.new.Ref()}
	switch {
	case t.after.err != nil:
		n.Because = "the topology cannot be computed: " + t.after.err.Error()
	case t.before.err != nil:
		n.Because = "the topology of the base cannot be computed: " + t.before.err.Error()
	default:
		out := lists.Map(t.before.refused, func(r engine.Refusal) string { return r.Field + ": " + r.Message })
		n.Because = "the Cluster in the base is not valid for its ClusterClass: " + strings.Join(out, "; ")
	}
	return n
}
