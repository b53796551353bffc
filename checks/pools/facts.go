package pools

import (
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/conditions"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/health"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// facts are what a state is decided from.
type facts struct {
	// counted tells that every machine is known as up to date or old.
	counted bool
	// total are all machines, leaving those that are being deleted, updated those that
	// become what is wanted in place.
	total, leaving, updated int
	// started tells that something has what is wanted now, or that an old machine
	// is being replaced.
	started bool
	// seen tells that every machine itself was observed, so that nothing that holds
	// one was overlooked.
	seen bool
	// managed is the version that a provider runs without Machines, "" for others;
	// behind tells that a provider has an update to finish, and no Machines count it.
	managed string
	behind  bool
	// needed are the Machines and the MachineSet that have what is wanted now: the rollout waits for
	// them, but not for old ones.
	needed map[*model.Object]bool
	// pending is the cause for which the topology will change the pool, nil when it
	// has what the Cluster asks for.
	pending *Cause
	// unasked are the fields for which this version of Cluster API, but not the one
	// that runs, would replace machines, and how many.
	unasked []string
	spared  int
	// outdatedNewest is the controller's latest MachineSet or Machine if even that does
	// not match the spec, else nil.
	outdatedNewest *model.Object
}

// counterNames are those of a counter in both API versions, the newer first.
var counterNames = map[string][]string{
	"replicas":          {"replicas"},
	"upToDateReplicas":  {"upToDateReplicas", "updatedReplicas"},
	"availableReplicas": {"availableReplicas", "readyReplicas"},
}

// counter reads a counter of the status, nil when it is not there.
func counter(o *model.Object, name string) *int {
	n := reportedCounter(o, name)
	if n == nil || name != "availableReplicas" {
		return n
	}
	if o.GroupKind() == MachinePoolKind {
		return new(limitedToNodes(o, *n))
	}
	return n
}

// reportedCounter is a counter as it is written. The newer ones stand in another place in the older API version.
func reportedCounter(o *model.Object, name string) *int {
	unreadable := false
	for _, path := range conditions.StatusPaths {
		for _, field := range counterNames[name] {
			v := o.Get(path...).Get(field)
			if n, ok := v.Int(); ok {
				return &n
			}
			unreadable = unreadable || v.Exists()
		}
	}

	if !unreadable && omitsZero(o, name) {
		return new(int)
	}
	return nil
}

// countsUpdated are the kinds that have status.updatedReplicas before v1beta2.
var countsUpdated = []string{"MachineDeployment", "KubeadmControlPlane", "RKE2ControlPlane", "KThreesControlPlane"}

// omitsZero reports whether an absent counter means 0. Before v1beta2 the counters are
// plain integers written by merge patch, so one that never left 0 is not stored.
func omitsZero(o *model.Object, name string) bool {
	if o.Version() != "v1beta1" && !strings.HasPrefix(o.Version(), "v1alpha") {
		return false
	}

	has := func(field string) bool { return o.Get("status", field).Exists() }
	if name == "upToDateReplicas" {
		hasStatus := has("readyReplicas") || has("unavailableReplicas")
		return hasStatus && slices.Contains(countsUpdated, o.Kind)
	}
	if has("replicas") || has("unavailableReplicas") {
		return true
	}
	return o.Group() == clusterGroup && has("observedGeneration")
}

// availableOf counts the available ones among an owner's n machines, from its status
// or else from the Machines. It is nil when neither says.
func availableOf(owner *model.Object, machines []*model.Object, n int) *int {
	if count := counter(owner, "availableReplicas"); count != nil || len(machines) < n {
		return count
	}

	count := 0
	for _, m := range machines {
		c := conditions.Of(m).Get("Available", "NodeHealthy")
		if c.Type == "" {
			return nil
		}
		if c.True() {
			count++
		}
	}
	return &count
}

func hasNode(m *model.Object) bool { return m.Get("status", "nodeRef", "name").Exists() }

// lasting reports whether a condition has had its status for longer than a normal
// step of a rollout takes.
func (p *Pool) lasting(c health.Condition) bool {
	return p.now.Reached(c.Changed.Add(p.fleet.Clock.Limit(health.TopologyLimit)))
}

// referenced is the object that a reference names, nil when the input lacks it.
func (p *Pool) referenced(ref model.Value) *model.Object {
	o, _ := p.fleet.Get(model.RefKind(ref), p.Namespace, ref.Get("name").Text())
	return o
}

// current reports whether the controller has seen the object as it is.
func current(o *model.Object) bool {
	seen, ok := o.Get("status", "observedGeneration").Int()
	generation, _ := o.Get("metadata", "generation").Int()
	return ok && seen >= generation
}

func dying(o *model.Object) bool { return conditions.Deleting(o) }

// updating reports whether a Machine is being updated in place, by an extension of
// Cluster API.
func updating(m *model.Object) bool {
	c := conditions.Of(m).Get("UpToDate")
	inPlace := c.False() && c.Reason == "Updating"
	return inPlace && !dying(m)
}

func howMany[E any](list []E, which func(E) bool) int { return len(lists.Filter(list, which)) }

func deref(n *int) int {
	if n == nil {
		return 0
	}
	return *n
}

func (p *Pool) need(machines ...*model.Object) {
	if p.needed == nil {
		p.needed = map[*model.Object]bool{}
	}
	for _, m := range machines {
		p.needed[m] = true
	}
}

// lack notes missing evidence.
func (p *Pool) lack(id, because, how string) {
	p.NotEvaluated = append(p.NotEvaluated, model.NotEvaluated{ID: id, Because: because, How: how, Object: p.Object.Ref()})
}

func (p *Pool) lackMachines(because string) {
	p.lack("pool-machines", because, "add the Machines of namespace "+p.Namespace+" to the input: kubectl get machines -n "+p.Namespace+" -o yaml")
}

// latest is the object that was created last, nil when there is none.
func latest(objects []*model.Object) *model.Object {
	if len(objects) == 0 {
		return nil
	}
	return slices.MaxFunc(objects, func(a, b *model.Object) int { return made(a).Compare(made(b)) })
}
