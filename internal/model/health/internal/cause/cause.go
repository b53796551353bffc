package cause

import (
	"slices"
	"strings"
	"time"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/health/internal/chain"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/health/internal/steps"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/health/internal/tree"
)

// Input is a pool with what package steps has found.
type Input struct {
	*steps.Pool
	steps.Result

	// Holds are all waits by design: the caller's, and those among the steps.
	Holds []steps.Hold
	// Edits and Attributed are those of health.Input.
	Edits      []string
	Attributed bool
	// Recognizes reports whether a link's words name a known kind of error. That only ranks evidence.
	Recognizes func(chain.Link, steps.Step) bool
}

// Diagnosis is a health with its cause.
type Diagnosis struct {
	Health Health
	// Since is when the pool got its health, zero when that is not recorded.
	Since time.Time
	// Chain begins with the cause and leads back to the pool.
	Chain []chain.Link
	// Also are failures beside the cause.
	Also []chain.Link
	// Clue is the first of Also if it names a known error while the cause only waits, or nil.
	Clue *chain.Link
	// Evidence is what else has long been abnormal in the pool and its cluster.
	Evidence []chain.Link

	// Unmet is the step at which the pool fails or waits for a timeout, or nil.
	Unmet *steps.Unmet
	// StepCause is the cause that this step shows by itself.
	StepCause chain.Link
	// Outside is an object outside the machines whose failure explains the step, or nil.
	Outside *model.Object
	// FailingPool is another pool that fails while this one waits for it, or nil.
	FailingPool *model.Object

	// Controllers are the Deployments that were looked up for the cause.
	Controllers []model.Reference
}

// Find gives a pool its health, and explains it.
func Find(in Input) Diagnosis {
	health := decide(in)

	var evidence []chain.Link
	if len(in.Reported) > 0 {
		evidence = collectEvidence(in)
	}

	d := explain(in, health, evidence)
	d.Health = health
	d.Evidence = evidence
	d = withClues(in, d)
	d.Chain = withoutRepeats(d.Chain)
	if in.Deleting() {
		d.Since = in.DeletionStart()
	}
	return d
}

func explain(in Input, health Health, evidence []chain.Link) Diagnosis {
	switch health {
	case Stuck:
		return explainFailure(in, in.Stopping, evidence)
	case Degraded:
		return explainFailure(in, degrading(in), evidence)
	case Suspended:
		return explainHold(in)
	case Progressing:
		return withLongWait(in, explainProgress(in))
	case Deleting:
		return withLongWait(in, Diagnosis{})
	case Healthy:
		return Diagnosis{Since: healthySince(in.Tree.Pool)}
	case Unknown:
		// A controller may write no status while it waits for the cluster.
		if len(in.Stopping) > 0 {
			return explainFailure(in, in.Stopping, evidence)
		}
		return explainUnknown(in)
	default:
		return Diagnosis{}
	}
}

// withoutRepeats drops the links between the cause and the pool that only mirror the cause,
// and the mirrored words of the last one.
func withoutRepeats(links []chain.Link) []chain.Link {
	var kept []chain.Link
	for i, link := range links {
		if !slices.ContainsFunc(kept, func(cause chain.Link) bool { return mirrors(link, cause) }) {
			kept = append(kept, link)
			continue
		}

		if i == len(links)-1 && link.Type != "" {
			link.Reason = ""
			link.Message = ""
			kept = append(kept, link)
		}
	}
	return kept
}

func mirrors(link, cause chain.Link) bool {
	if link.Repeats(cause) {
		return true
	}
	return cause.Message != "" && strings.HasSuffix(link.Message, cause.Message)
}

func linkOf(o *tree.Object, c tree.Condition) chain.Link { return chain.LinkOf(o.Object, c) }

// MayLieInStorageDriver reports whether a pod of the workload cluster's CSI driver can be the cause.
func (d Diagnosis) MayLieInStorageDriver() bool {
	if d.Unmet == nil || d.Outside != nil {
		return false
	}
	return d.Unmet.Step == steps.DetachVolumes
}

// MayLieInWorkload reports whether the cause can lie in the workload cluster.
func (d Diagnosis) MayLieInWorkload() bool {
	if d.Unmet == nil || d.Outside != nil {
		return false
	}

	switch d.Unmet.Situation {
	case steps.InPlaceStall, steps.InPlaceDrain:
		return true
	case steps.FirstControlPlaneMachine:
		return false // it has no API server yet
	case steps.RemediationLoop:
		return d.StepCause.Weight < chain.Failed
	default:
	}
	return d.Unmet.Step == steps.Drain || d.Unmet.Step == steps.JoinNode
}
