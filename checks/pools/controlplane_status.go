package pools

import (
	"slices"
	"strings"

	"k8s.io/utils/ptr"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout/engine"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/conditions"
)

// correctWithStatusCounters corrects the comparison of a control plane's Machines with its
// status.upToDateReplicas. The comparison comes from the Cluster API code built into this tool (the
// engine), which may lack input, or be of another release than the running controllers. For 3 Machines:
//
//	the engine finds           the status counts  the result
//	1 up to date, 2 undecided  3                  the 2 are up to date
//	1 up to date, 2 undecided  1                  the 2 are outdated
//	3 KubeadmConfigs differ    3                  all are up to date, as releases compare those differently
//	3 up to date               1                  the 2 oldest are outdated
//
// The last two rows do not apply if the controllers are known to be of the engine's release. The last
// one applies only to Machines that are too old to have an UpToDate condition.
func (p *Pool) correctWithStatusCounters(compared []comparedMachine) {
	if !isStatusCurrent(p.Object) {
		return
	}
	found := countComparisons(compared)
	withoutDifference := found.upToDate + found.undecided
	reported, hasCounter := p.upToDateInStatus(len(compared))
	switch {
	case hasCounter && reported == withoutDifference:
		decideUndecided(compared, nodepool.Yes)
	case hasCounter && reported == found.upToDate:
		decideUndecided(compared, nodepool.No)
	}
	if p.controllersMatchEngine() {
		return
	}

	counterIgnoresConfigs := hasCounter && reported >= withoutDifference+found.onlyConfigDiffers
	p.acceptIgnoredConfigDifferences(compared, counterIgnoresConfigs)
	if hasCounter && withoutDifference == len(compared) && reported < len(compared) {
		markOldestAsOutdated(compared, reported)
	}
}

// acceptIgnoredConfigDifferences marks as up to date the Machines that differ only in their KubeadmConfig,
// if the running controller does not mind. A Machine's own condition says so, or else the counter.
func (p *Pool) acceptIgnoredConfigDifferences(compared []comparedMachine, counterIgnoresConfigs bool) {
	for i := range compared {
		m := &compared[i]
		controllerAccepts := m.reportedUpToDate == nodepool.Yes || (m.reportedUpToDate == nodepool.Unknown && counterIgnoresConfigs)
		if controllerAccepts && onlyKubeadmConfigDiffers(m.differences) {
			p.markUpToDateDespiteEngine(m)
		}
	}
}

// upToDateInStatus returns status.upToDateReplicas, if the status is about the given number of Machines.
func (p *Pool) upToDateInStatus(machines int) (int, bool) {
	n := p.reportedUpToDateCount()
	if n == nil || *n < 0 || ptr.Deref(statusCounter(p.Object, "replicas"), 0) != machines {
		return 0, false
	}
	return *n, true
}

// comparisonCounts counts Machines by their result. onlyConfigDiffers is a part of outdated.
type comparisonCounts struct{ upToDate, undecided, outdated, onlyConfigDiffers int }

func countComparisons(compared []comparedMachine) comparisonCounts {
	var counts comparisonCounts
	for _, m := range compared {
		switch m.upToDate {
		case nodepool.Yes:
			counts.upToDate++
		case nodepool.No:
			counts.outdated++
			if onlyKubeadmConfigDiffers(m.differences) {
				counts.onlyConfigDiffers++
			}
		default:
			counts.undecided++
		}
	}
	return counts
}

func decideUndecided(compared []comparedMachine, upToDate nodepool.Answer) {
	for i := range compared {
		if compared[i].upToDate == nodepool.Unknown {
			compared[i].decideByStatus(upToDate)
		}
	}
}

// decideByStatus records the result that the counter implies. A counter cannot say which field differs.
func (m *comparedMachine) decideByStatus(upToDate nodepool.Answer) {
	m.upToDate = upToDate
	if upToDate == nodepool.No {
		m.differences = differenceFromCondition(conditions.Condition{})
	}
}

// markOldestAsOutdated leaves only the newest upToDate Machines up to date. It is for a controller that
// finds a difference where the engine finds none, and that is too old to say on which Machines.
func markOldestAsOutdated(compared []comparedMachine, upToDate int) {
	for _, m := range compared {
		supportsCondition := m.reportedUpToDate != nodepool.Unknown || m.object.Version() == "v1beta2"
		if supportsCondition || conditions.IsDeleting(m.object) {
			return
		}
	}

	slices.SortStableFunc(compared, func(a, b comparedMachine) int { return createdAt(b.object).Compare(createdAt(a.object)) })
	for i := range compared {
		compared[i].decideByStatus(nodepool.AnswerOf(i < upToDate))
	}
}

// markUpToDateDespiteEngine marks a Machine as up to date that only the engine would replace, and records
// the fields that differ.
func (p *Pool) markUpToDateDespiteEngine(m *comparedMachine) {
	p.comparison.machinesOutdatedOnlyForEngine++
	for _, d := range m.differences {
		p.comparison.fieldsOutdatedOnlyForEngine = append(p.comparison.fieldsOutdatedOnlyForEngine, d.Path)
	}
	m.upToDate = nodepool.Yes
	m.differences = nil
}

func onlyKubeadmConfigDiffers(list []engine.Difference) bool {
	for _, d := range list {
		if !strings.HasPrefix(d.Path, "spec.kubeadmConfigSpec") {
			return false
		}
	}
	return len(list) > 0
}
