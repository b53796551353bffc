package topology

import (
	"fmt"
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// The ids of missing evidence.
const (
	noControlPlane  = "control-plane-version"
	noWorkers       = "running-worker-version"
	noStability     = "cluster-stability"
	noKubelets      = "machine-pool-kubelets"
	noClass         = "class-kubernetes-versions"
	noPlanAnswer    = "upgrade-plan-extension"
	noGate          = "feature-gate-state"
	noSchema        = "crd-serves-pin"
	noBootstrap     = "bootstrap-kind"
	notObservedBase = "persisted-is-live"
)

// harmless evidence cannot change a plan.
var harmless = map[string]bool{noBootstrap: true}

func (c *Change) lacks(id, how, because string, args ...any) model.NotEvaluated {
	text := fmt.Sprintf(because, args...)
	if denied := c.inventory.denied(id); denied != "" {
		text += " (" + denied + ")"
	}
	return model.NotEvaluated{ID: id, Because: text, How: how, Object: c.New.Ref()}
}

// denied says which lists that this evidence comes from a cluster refused.
func (inv *inventory) denied(id string) string {
	if inv.base == nil {
		return ""
	}
	return enumerate(lists.Pick(inv.base.Problems(), func(p model.Problem) (string, bool) { return p.Message, p.Kind.Kind != "" && comesFrom(id, p.Kind) }))
}

// comesFrom tells of which kinds evidence is made.
func comesFrom(id string, gk model.GroupKind) bool {
	worker := gk == laneKinds[MachineDeployment] || gk == laneKinds[MachinePool]
	switch id {
	case noControlPlane:
		return controlPlaneKind(gk)
	case noWorkers:
		return worker
	case noStability:
		return worker || gk == machineKind || controlPlaneKind(gk)
	case noClass:
		return gk == classKind
	case noSchema:
		return gk == crdKind
	}
	return false
}

func (c *Change) lacksControlPlane() model.NotEvaluated {
	return c.lacks(noControlPlane, "add the control plane object to --base, or use --base live",
		"the control plane object is not in the base, so it is assumed to run the current topology version; if it does not, version and pin changes are refused")
}

func (c *Change) lacksClass() model.NotEvaluated {
	return c.lacks(noClass, "add the ClusterClass to --filename or --base, or use --base live",
		"ClusterClass %s was not found: if it lists kubernetesVersions, any other version is refused", c.New.class)
}

func (c *Change) lacksPlanAnswer() model.NotEvaluated {
	return c.lacks(noPlanAnswer, "ask the extension for its upgrade plan",
		"ClusterClass %s leaves the upgrade plan to a runtime extension, whose answer is unknown", c.New.class)
}

func (c *Change) lacksGate() model.NotEvaluated {
	return model.NotEvaluated{
		ID: noGate, How: "pass --feature-gates " + PinningGate + "=true or false to match the controllers",
		Because: "it is unknown whether the feature gate " + PinningGate + " is on in the controllers and webhooks; while it is off, a changed pin is refused",
	}
}

// skipVersions reports persisted versions that are none: then there is nothing
// to compare with. What waits for a variable is told with its name elsewhere.
func (c *Change) skipVersions(out *model.Sink) {
	unread := lists.Map(c.named(func(p *Pool) bool { return p.Old != nil && p.Old.pin.malformed() }),
		func(pool string) string { return "the pin of " + pool })
	if c.Old != nil && !c.Old.version.valid() && !c.Old.version.blank {
		unread = append([]string{"spec.topology.version"}, unread...)
	}
	if len(unread) > 0 {
		note := c.lacks(notObservedBase, "correct the base, or use --base live",
			"%s in the base is not a valid version, so it cannot be compared", names(unread))
		note.InvalidBase = true
		out.Skip(note)
	}
}

func (c *Change) lacksBase() model.NotEvaluated {
	return c.lacks(notObservedBase, "use --base live, or a dump of the cluster",
		"the base is a manifest without status, so the cluster is assumed to match it")
}

// skipRunningOf reports missing running versions when they concern a pool that
// the rule looks at.
func (c *Change) skipRunningOf(out *model.Sink, concerns func(*Pool) bool) {
	if slices.ContainsFunc(c.Pools, func(p *Pool) bool { return concerns(p) && c.lacksRunningOf(p) }) {
		c.skipRunning(out)
	}
}

// lacksRunningOf reports whether the object of one pool may exist unseen.
func (c *Change) lacksRunningOf(p *Pool) bool { return p.Old != nil && !c.holdsAll(laneKinds[p.Lane]) }

// list names all items, in list order, on one line.
func list(items []string) string { return strings.Join(items, ", ") }

// skipRunning names the pools whose objects the base may just not hold, to a rule that
// needs their versions.
func (c *Change) skipRunning(out *model.Sink) {
	if pools := c.named(c.lacksRunningOf); len(pools) > 0 {
		out.Skip(c.lacks(noWorkers, "add the MachineDeployments and MachinePools of the cluster to --base, or use --base live",
			"the running version of these pools is unknown: %s", names(pools)))
	}
}

// skipControlPlane reports an unknown control plane to a rule that needs it.
func (c *Change) skipControlPlane(out *model.Sink) {
	if !c.creates() && !c.controlPlane.judged() {
		out.Skip(c.lacksControlPlane())
	}
}

// skipClass reports an unknown class to a rule that needs its versions.
func (c *Change) skipClass(out *model.Sink) {
	known := c.class != nil || (c.classMissing() && !c.creates()) // an update is refused, whatever the versions
	if !known && c.Kind != Unchanged {
		out.Skip(c.lacksClass())
	}
}

// conditional reports whether the missing evidence could change the plan.
func (c *Change) conditional(missing []model.NotEvaluated) bool {
	return (len(c.plan.Steps) > 0 || c.undecided() != "") && slices.ContainsFunc(missing, func(n model.NotEvaluated) bool { return !harmless[n.ID] })
}

// skipStability reports evidence that the settle test lacks.
func (c *Change) skipStability(out *model.Sink) {
	if missing := strings.Join(c.stability.missing, ", "); missing != "" {
		out.Skip(c.lacks(noStability, "add "+missing+" to --base, or use --base live",
			"an upgrade in progress cannot be ruled out without %s; during one, version and pin changes are refused", missing))
	}
}

// skipKubelets reports MachinePools whose Nodes are not known.
func (c *Change) skipKubelets(out *model.Sink) {
	if len(c.stability.unread) > 0 {
		out.Skip(c.lacks(noKubelets, "add the Nodes of the workload cluster to --base; this program never connects to it",
			"the kubelet versions of these pools are unknown, and a version change is refused while any of them lags: %s", names(c.stability.unread)))
	}
}
