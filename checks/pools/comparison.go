package pools

import (
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/conditions"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/health"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/wellknown"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// comparison is the result of comparing a pool's machines with its spec. The pool's state is derived
// from it.
type comparison struct {
	// comparedAllMachines is true if every machine is known to be up to date or outdated.
	comparedAllMachines                              bool
	totalMachines, deletingMachines, updatingInPlace int
	// rolloutStarted is true if a Machine or MachineSet has the desired spec, or an outdated machine is
	// being replaced.
	rolloutStarted bool
	// hasAllMachines is true if the input has every Machine, so that no blocker was overlooked.
	hasAllMachines bool
	// managedPlaneVersion is the running version of a control plane without Machines, or "".
	managedPlaneVersion string
	// providerIsUpdating is true if the provider has an unfinished update that no Machines show.
	providerIsUpdating bool
	// upToDate has the Machines and the MachineSet that have the desired spec. The rollout waits
	// only for these.
	upToDate map[*model.Object]bool
	// pendingVersion is the version change that the Cluster's topology has yet to write to the pool, or
	// nil.
	pendingVersion *Cause
	// fieldsOutdatedOnlyForEngine are the fields for which the engine (the Cluster API code built into
	// this tool) would replace machines, although the running controllers do not. The next field counts
	// those machines.
	fieldsOutdatedOnlyForEngine   []string
	machinesOutdatedOnlyForEngine int
	// outdatedNewestObject is the newest MachineSet or Machine if even that is outdated, or else nil.
	outdatedNewestObject *model.Object
}

// counterNames has the field names of each counter in both API versions, the newer first.
var counterNames = map[string][]string{
	"replicas":          {"replicas"},
	"upToDateReplicas":  {"upToDateReplicas", "updatedReplicas"},
	"availableReplicas": {"availableReplicas", "readyReplicas"},
}

// statusCounter returns a counter of the status, or nil if it is not reported.
func statusCounter(o *model.Object, name string) *int {
	n := reportedCounter(o, name)
	if n == nil || name != "availableReplicas" {
		return n
	}
	if o.GroupKind() == MachinePoolKind {
		return new(capAtReadyNodes(o, *n))
	}
	return n
}

// reportedCounter returns a counter without corrections. It also looks below status.v1beta2.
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

// kindsWithUpdatedReplicas are the kinds that have status.updatedReplicas before v1beta2.
var kindsWithUpdatedReplicas = []string{"MachineDeployment", "KubeadmControlPlane", "RKE2ControlPlane", "KThreesControlPlane"}

// omitsZero reports whether an absent counter means 0. Before v1beta2, a counter that was never above 0
// is not stored. Other status fields must show that the controller has written the status.
func omitsZero(o *model.Object, name string) bool {
	if o.Version() != "v1beta1" && !strings.HasPrefix(o.Version(), "v1alpha") {
		return false
	}

	has := func(field string) bool { return o.Get("status", field).Exists() }
	if name == "upToDateReplicas" {
		hasStatus := has("readyReplicas") || has("unavailableReplicas")
		return hasStatus && slices.Contains(kindsWithUpdatedReplicas, o.Kind)
	}
	if has("replicas") || has("unavailableReplicas") {
		return true
	}
	return o.Group() == wellknown.ClusterAPIGroup && has("observedGeneration")
}

// availableCount returns how many of an owner's n machines are available, from its status or else from
// the Machines. It returns nil if neither says.
func availableCount(owner *model.Object, machines []*model.Object, n int) *int {
	if count := statusCounter(owner, "availableReplicas"); count != nil || len(machines) < n {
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

// isOlderThanTopologyLimit reports whether a condition has had its status for longer than a normal
// step of a rollout takes.
func (p *Pool) isOlderThanTopologyLimit(c health.Condition) bool {
	return p.timer.Reached(c.Changed.Add(p.fleet.Clock.Limit(health.TopologyLimit)))
}

// resolveRef returns the referenced object, or nil if the input lacks it.
func (p *Pool) resolveRef(ref model.Value) *model.Object {
	o, _ := p.fleet.Get(model.RefKind(ref), p.Namespace, ref.Get("name").Text())
	return o
}

// isStatusCurrent reports whether the controller has seen the object's latest generation.
func isStatusCurrent(o *model.Object) bool {
	seen, ok := o.Get("status", "observedGeneration").Int()
	generation, _ := o.Get("metadata", "generation").Int()
	return ok && seen >= generation
}

func isDeleting(o *model.Object) bool { return conditions.IsDeleting(o) }

func isUpdatingInPlace(m *model.Object) bool {
	c := conditions.Of(m).Get("UpToDate")
	inPlace := c.False() && c.Reason == "Updating"
	return inPlace && !isDeleting(m)
}

func countWhere[E any](list []E, matches func(E) bool) int { return len(lists.Filter(list, matches)) }

func valueOrZero(n *int) int {
	if n == nil {
		return 0
	}
	return *n
}

func (p *Pool) markUpToDate(machines ...*model.Object) {
	if p.upToDate == nil {
		p.upToDate = map[*model.Object]bool{}
	}
	for _, m := range machines {
		p.upToDate[m] = true
	}
}

// noteMissing adds a not-evaluated note.
func (p *Pool) noteMissing(id, because, how string) {
	p.NotEvaluated = append(p.NotEvaluated, model.NotEvaluated{ID: id, Because: because, How: how, Object: p.Object.Ref()})
}

func (p *Pool) noteMissingMachines(because string) {
	p.noteMissing("pool-machines", because, "add the Machines of namespace "+p.Namespace+" to the input: kubectl get machines -n "+p.Namespace+" -o yaml")
}

// newestObject is the object that was created last, nil when there is none.
func newestObject(objects []*model.Object) *model.Object {
	if len(objects) == 0 {
		return nil
	}
	return slices.MaxFunc(objects, func(a, b *model.Object) int { return createdAt(a).Compare(createdAt(b)) })
}
