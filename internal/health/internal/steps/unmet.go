package steps

import (
	"cmp"
	"slices"
	"time"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/health/internal/chain"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/health/internal/tree"
)

// Unmet is a step of a rollout that is not done, such as a drain or the creation of an instance.
//
// Four fields classify it, and each answers another question. For example, a Machine's Node died, and
// its drain has not advanced for an hour:
//
//	State        Has it taken too long?            Overdue
//	ReportAs     Which finding reports it?         Blocking
//	PoolEffect   What does it mean for the pool?   BlocksWork
//	SpecialCase  Does it need special advice?      DrainOfDeadNode
//
// These are the combinations that occur:
//
//	ReportAs          State unless Overdue                PoolEffect besides BlocksWork
//	Blocking          WithinLimit or BlockingWithinLimit  any
//	Stalled           WithinLimit or StartUnknown         BlocksNothing, ProvesPendingWork
//	Unhealthy         WithinLimit                         BlocksNothing, ProvesPendingWork
//	Invalid           WithinLimit                         BlocksNothing
//	DedicatedFinding  WithinLimit                         BlocksNothing, ProvesPendingWork, PausesWork
//	Looping           none: it is Overdue once found      none
type Unmet struct {
	Step Step
	// Object reports the step: a Machine, the pool, or one of its parts.
	Object *tree.Object
	// Condition is what Object reports. It has no type if this plugin wrote the message.
	Condition tree.Condition
	// Causes is what the objects responsible for the step report, the deepest first.
	Causes []chain.Link
	// Since is when the step began or last made progress, or zero if unknown.
	Since time.Time
	// TimeoutAt is when Cluster API gives up the step. It is set only if that timeout keeps it from being overdue.
	TimeoutAt time.Time

	// State is set by applyLimit alone.
	State      State
	ReportAs   FindingKind
	PoolEffect Effect
	// IsTerminalFailure is true if no controller tries again.
	IsTerminalFailure bool

	// SpecialCase selects more specific advice than the step's, and Remedy replaces both.
	SpecialCase SpecialCase
	Remedy      string
	// ThirdPartyHooks are the annotations that block a deletion, and that are known not to be a provider's.
	ThirdPartyHooks []string
	// blockedBy is the reason in the output field blockedBy, if neither Step nor SpecialCase implies it.
	blockedBy string

	// explainsPoolStatus is true if the pool's own conditions and counters only repeat this step.
	explainsPoolStatus bool
}

// State says whether an unmet step is within its time limit.
type State int

// The states. Only BlockingWithinLimit and Overdue are reported.
const (
	WithinLimit State = iota
	// StartUnknown may be a moment or a month old, so no limit applies.
	StartUnknown
	// BlockingWithinLimit is a failure, pause or routine wait within its limit. It changes no health.
	BlockingWithinLimit
	Overdue
)

// FindingKind decides which finding reports an unmet step.
type FindingKind int

// The kinds.
const (
	// Blocking is a step whose object reports that it blocks the pool.
	Blocking FindingKind = iota
	// Looping is a machine that is replaced again and again.
	Looping
	// Stalled is a step that shows no progress and no reason.
	Stalled
	// Unhealthy is any other condition that has been abnormal for too long.
	Unhealthy
	// Invalid is a setting that is wrong. No other step explains it.
	Invalid
	// DedicatedFinding is a step that a rule outside this package reports, such as a failed topology.
	DedicatedFinding
)

// Effect is what an unmet step means for the pool's work.
type Effect int

// The effects.
const (
	// BlocksWork makes a pool Stuck if it has work, and else Degraded.
	BlocksWork Effect = iota
	// ProvesPendingWork shows that the pool has pending work, whatever its counters say.
	ProvesPendingWork
	// BlocksNothing is harmless, like the dead Node of a machine that is replaced anyway.
	BlocksNothing
	// PausesIdleObject is a pause of an object that has nothing to do.
	PausesIdleObject
	// PausesWork is a pause that makes the pool Suspended.
	PausesWork
	// LetsOthersGoFirst is an intended wait for the control plane, which also makes the pool Suspended.
	LetsOthersGoFirst
)

// IsOverdue reports whether the limit has passed.
func (u Unmet) IsOverdue() bool { return u.State == Overdue }

// IsNewMachine reports whether a Machine awaits its first status, and is within the limit for that.
func (u Unmet) IsNewMachine() bool {
	return u.Step == CreateMachine && u.Object.IsMachine() && !u.Object.HasStatus() && !u.IsOverdue()
}

// HasRealCondition reports whether a controller wrote Condition, and not this plugin.
func (u Unmet) HasRealCondition() bool { return u.Condition.Type != "" }

// AwaitsTimeout reports whether the step is unusually slow, but its Machine's timeout allows that.
func (u Unmet) AwaitsTimeout() bool { return !u.TimeoutAt.IsZero() }

// IsOverdueOrBlocking reports whether findings and blockedBy may show the step.
func (u Unmet) IsOverdueOrBlocking() bool {
	return u.State == BlockingWithinLimit || u.State == Overdue
}

// IsRoutine reports whether a blocker is a wait that normal rollouts have, and is within its limit.
func (u Unmet) IsRoutine() bool {
	if u.State != BlockingWithinLimit || u.AwaitsTimeout() {
		return false
	}

	switch u.Step {
	case Drain:
		return u.Condition.EvictionRefused()
	case CreateMachine:
		return u.BlockedBy() == ByPreflight
	case DeletionHooks, Remediate:
		return true
	default:
		return false
	}
}

// WaitsByDesign reports whether the step waits by design, however long it takes.
func (u Unmet) WaitsByDesign() bool { return u.PoolEffect == PausesIdleObject || u.Hold() != NoHold }

// Hold returns why the whole pool waits by design for this step, or NoHold.
func (u Unmet) Hold() HoldKind {
	switch u.PoolEffect {
	case PausesWork:
		return HoldPaused
	case LetsOthersGoFirst:
		return HoldOthersFirst
	default:
		return NoHold
	}
}

// MakesPoolDegraded reports whether the step makes a pool without pending work Degraded.
func (u Unmet) MakesPoolDegraded() bool { return u.IsOverdue() && !u.WaitsByDesign() }

// BlockedBy is the reason under which the step is listed.
func (u Unmet) BlockedBy() string {
	return cmp.Or(u.blockedBy, blockedByInSpecialCase[u.SpecialCase], stepInfo[u.Step].blockedBy)
}

// IsSimilar reports whether objects of one kind are at the same step for the same reason.
func (u Unmet) IsSimilar(other Unmet) bool {
	if u.Step != other.Step || u.Object.Kind != other.Object.Kind {
		return false
	}
	return u.Condition.Type == other.Condition.Type && u.Condition.Reason == other.Condition.Reason
}

// Chain returns the cause chain, from the root cause to the step's own object.
func (u Unmet) Chain() []chain.Link {
	links := slices.Clone(u.Causes)
	stepLink := u.stepLink()
	if len(links) > 0 && links[len(links)-1].SameCondition(stepLink) {
		return links // the last cause is the same condition, with its Event added
	}
	return append(links, stepLink)
}

// RootCause is the first link of Chain.
func (u Unmet) RootCause() chain.Link {
	if len(u.Causes) > 0 {
		return u.Causes[0]
	}
	return u.stepLink()
}

func (u Unmet) stepLink() chain.Link {
	link := chain.ConditionLink(u.Object.Object, u.Condition)
	link.Since = u.Since
	return link
}

// UnmetList is a list of unmet steps.
type UnmetList []Unmet

// AnyOverdueOrBlocking reports whether a step that is overdue or listed as a blocker matches.
func (l UnmetList) AnyOverdueOrBlocking(match func(Unmet) bool) bool {
	for i := range l {
		if l[i].IsOverdueOrBlocking() && match(l[i]) {
			return true
		}
	}
	return false
}

// anyExplainsPoolStatus reports whether any step explains the pool's own abnormal conditions and counters.
func (l UnmetList) anyExplainsPoolStatus() bool {
	for i := range l {
		if l[i].explainsPoolStatus {
			return true
		}
	}
	return false
}
