package pools

import (
	"cmp"
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/checks"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/health"
)

// Health is the analysis that Cluster API pools share with NodePools. Explain fills it.
func (p *Pool) Health() *health.Report {
	if p.health == nil {
		return health.Unassessed()
	}
	return p.health
}

// healthFacts are what the comparison adds to the status.
func (p *Pool) healthFacts() health.Facts {
	facts := health.Facts{
		Machineless: p.list() == "" && p.isManaged(),
		Converged:   p.managed != "" && !p.behind,
		Rolls:       p.changes(),
		Holds:       p.holds(),
		Failures:    append(p.topologyFailures(), p.endlessRollout()...),
		Edits:       lists.Map(p.Why, Cause.String),
		Attributed:  slices.ContainsFunc(p.Why, p.isEdit),
	}
	if p.is(WillRoll) && p.old() == 0 {
		facts.NextStep = "the topology controller has not written the new version to the pool"
	}
	if !facts.Machineless {
		facts.Counts = p.counts()
	}
	return facts
}

// counts come from the comparison, or else from the pool's own status.
func (p *Pool) counts() health.Counts {
	c := health.Counts{
		Total:     counter(p.Object, "replicas"),
		UpToDate:  cmp.Or(p.Rollout.UpToDate, counter(p.Object, "upToDateReplicas")),
		Available: cmp.Or(p.Rollout.Available, counter(p.Object, "availableReplicas")),
	}
	if p.counted {
		c.Total = &p.total
	}
	c.Desired = cmp.Or(p.Rollout.Desired, c.Total)
	return c
}

// isEdit is false for a difference that a new controller may see in an unchanged spec: one
// in a field that is older than every outdated machine, or in the bootstrap configuration.
func (p *Pool) isEdit(c Cause) bool {
	if c.By == nil {
		return !strings.Contains(c.Path, "ConfigSpec")
	}
	return len(p.machines) == 0 || slices.ContainsFunc(p.machines, func(m *checks.Object) bool {
		return !p.needed[m] && made(m).Before(parseTime(c.By.At))
	})
}

func (p *Pool) holds() []health.Hold {
	var out []health.Hold
	if by, paused := p.paused(); paused {
		c, _ := conditions(p.Object).Get("Paused")
		pause := health.Condition{Reason: "Paused", Message: "it is paused (" + by.value.Path() + ")"}
		if c.True() {
			pause.Changed = c.Changed
		}
		out = append(out, health.Hold{
			Object: by.object, Condition: pause, Until: "the pause of " + by.object.Kind + "/" + by.object.Name + " to end",
			Advice: "to continue, remove " + by.value.Path() + " from " + by.object.Kind + " " + by.object.Name,
		})
	}
	waitingFor := p.WaitingFor
	if len(waitingFor) == 0 && p.Rollout.How == ForDeletion && p.changes() {
		waitingFor = []string{ForDeletion} // only the counters show the outdated machines
	}
	if p.busy() {
		return out
	}
	for _, reason := range waitingFor {
		out = append(out, p.hold(reason))
	}
	return out
}

// busy reports whether machines come or go although something else waits.
func (p *Pool) busy() bool {
	if p.Rollout.How != ForDeletion && p.old() > 0 {
		return true
	}
	return p.leaving > 0 || p.counted && p.managed == "" && p.total < deref(p.Rollout.Desired)
}

func (p *Pool) hold(reason string) health.Hold {
	h := health.Hold{Object: p.Object, Advice: p.awaited(reason)}
	h.Condition.Reason = "UpgradePending"
	switch reason {
	case ForDeletion:
		h.Until = "the outdated machines to be deleted"
		h.Condition = health.Condition{Reason: "OnDelete", Message: "with the strategy OnDelete, a machine is replaced only when you delete it"}
		return h
	case ForHold, ForDefer:
		annotation := holdAnnotation
		if reason == ForDefer {
			annotation = deferAnnotation
		}
		h.Condition.Reason, h.Until = "UpgradeDeferred", "annotation "+annotation+" to be removed"
	case ForConcurrency:
		h.Others = p.upgrading()
		h.Until = "the upgrade of " + lists.Few(lists.Map(h.Others, func(o *checks.Object) string { return o.Name }), 3)
	case ForControlPlane:
		h.Others, h.Until = []*checks.Object{p.plane()}, "the upgrade of the control plane"
	case ForChain:
		h.Others, h.Until = p.upgrading(), "the other pools to finish this step of the upgrade"
	default:
		h.Object, h.Until = p.owner, "the topology controller to continue the upgrade"
		h.Condition, _ = p.topologyCondition()
		h.Others = p.namedIn(h.Condition.Message)
		return h
	}
	h.Condition.Message = "its upgrade to " + p.pending.To + " waits for " + h.Until
	if p.pending.By != nil {
		h.Condition.Changed = parseTime(p.pending.By.At)
	}
	return h
}

// namedIn finds the other workers that a message names.
func (p *Pool) namedIn(message string) []*checks.Object {
	words := strings.FieldsFunc(message, func(r rune) bool { return strings.ContainsRune(" ,\n", r) })
	return lists.Filter(p.workers(), func(o *checks.Object) bool { return o != p.Object && slices.Contains(words, o.Name) })
}

// topologyFailures finds a topology controller that has failed for long. The pool then
// looks up to date although edits do not reach it.
func (p *Pool) topologyFailures() []health.Blocker {
	c, status := p.topologyCondition()
	if status != topologyFails || !p.lasting(c) || p.changes() {
		return nil
	}
	return []health.Blocker{health.Failure(p.owner, c, ByTopology, "")}
}

// endlessRollout is a blocker, because such a pool advances all the time and never arrives.
func (p *Pool) endlessRollout() []health.Blocker {
	for _, f := range p.Findings {
		if f.Rule == endless.ID {
			return []health.Blocker{health.Failure(p.Object, health.Condition{Reason: "EndlessRollout", Message: f.Message}, ByUpdate, endless.Fix)}
		}
	}
	return nil
}
