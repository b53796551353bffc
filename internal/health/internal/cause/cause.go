package cause

import (
	"slices"
	"strings"
	"time"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/health/internal/chain"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/health/internal/steps"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/health/internal/tree"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
)

// Analysis is a pool with its unmet steps: work that its controllers have not finished.
type Analysis struct {
	// Tree has the pool's objects.
	Tree *tree.Tree
	// Input adds the clock and the known faults to that tree.
	Input *steps.Input
	// Steps are the unmet steps that were found in Input.
	Steps steps.Result

	// Holds are all waits by design, such as a pause.
	Holds []steps.Hold
	// Edits are the changes for which the pool rolls. HasKnownEdit is true if one is known to be
	// somebody's edit.
	Edits        []string
	HasKnownEdit bool
	// IsKnownError reports whether a link's message names a known kind of error. It only ranks evidence.
	IsKnownError func(chain.Link, steps.Step) bool
}

// Diagnosis is a health with its cause. A chain.Link quotes what one object reports. For a Machine whose
// instance fails, Health is Stuck, Blamed is the step CreateInstance, and Chain quotes first the
// provider's object with its error, and then the Machine that waits for it.
type Diagnosis struct {
	Health Health
	// Since is when the pool got its health, zero when that is not recorded.
	Since time.Time
	// Chain begins with the cause and leads back to the pool.
	Chain         []chain.Link
	OtherFailures []chain.Link
	// LikelyReason is the first of OtherFailures if it is a known error and the cause is vague, or nil.
	LikelyReason *chain.Link
	// Evidence is what else has long been abnormal in the pool and its cluster.
	Evidence []chain.Link

	// Blamed is the step at which the pool fails or waits for a timeout, or nil.
	Blamed *steps.Unmet
	// StepCause is the cause that Blamed itself shows, ignoring ExternalCause.
	StepCause chain.Link
	// ExternalCause is an object outside the machines whose failure explains the step, or nil.
	ExternalCause *model.Object
	// FailingPool is another pool that fails while this one waits for it, or nil.
	FailingPool *model.Object

	// Controllers are the Deployments that were looked up for the cause.
	Controllers []model.Reference
}

// Diagnose decides a pool's health, and finds its cause.
func Diagnose(analysis Analysis) Diagnosis {
	health := decideHealth(analysis)

	var evidence []chain.Link
	if len(analysis.Steps.OverdueOrBlocking) > 0 {
		evidence = collectEvidence(analysis)
	}

	diagnosis := explain(analysis, health, evidence)
	diagnosis.Health = health
	diagnosis.Evidence = evidence
	diagnosis = withClues(analysis, diagnosis)
	diagnosis.Chain = withoutRepeats(diagnosis.Chain)
	if analysis.Tree.Deleting() {
		diagnosis.Since = analysis.Tree.DeletionStart()
	}
	return diagnosis
}

func explain(analysis Analysis, health Health, evidence []chain.Link) Diagnosis {
	switch health {
	case Stuck:
		return explainFailure(analysis, analysis.Steps.StuckSteps, evidence)
	case Degraded:
		return explainFailure(analysis, degradingSteps(analysis), evidence)
	case Suspended:
		return explainHold(analysis)
	case Progressing:
		return withStepAwaitingTimeout(analysis, explainProgress(analysis))
	case Deleting:
		return withStepAwaitingTimeout(analysis, Diagnosis{})
	case Healthy:
		return Diagnosis{Since: healthySince(analysis.Tree.Pool)}
	case Unknown:
		// A controller may write no status while it waits for the cluster.
		if len(analysis.Steps.StuckSteps) > 0 {
			return explainFailure(analysis, analysis.Steps.StuckSteps, evidence)
		}
		return explainUnknown(analysis)
	default:
		return Diagnosis{}
	}
}

// withoutRepeats drops the links that only repeat an earlier one. The last link stays without its
// reason and message, so that the chain still leads to the step's object.
func withoutRepeats(links []chain.Link) []chain.Link {
	var kept []chain.Link
	for i, link := range links {
		if !slices.ContainsFunc(kept, func(cause chain.Link) bool { return repeatsCause(link, cause) }) {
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

func repeatsCause(link, cause chain.Link) bool {
	if link.Repeats(cause) {
		return true
	}
	return cause.Message != "" && strings.HasSuffix(link.Message, cause.Message)
}

func conditionLink(o *tree.Object, c tree.Condition) chain.Link {
	return chain.ConditionLink(o.Object, c)
}

// MayBeCausedByStorageDriver reports whether a pod of the workload cluster's CSI driver can be the cause.
func (d Diagnosis) MayBeCausedByStorageDriver() bool {
	if d.Blamed == nil || d.ExternalCause != nil {
		return false
	}
	return d.Blamed.Step == steps.DetachVolumes
}

// MayBeCausedInWorkloadCluster reports whether the pods or Nodes there can explain the step.
func (d Diagnosis) MayBeCausedInWorkloadCluster() bool {
	if d.Blamed == nil || d.ExternalCause != nil {
		return false
	}

	switch d.Blamed.SpecialCase {
	case steps.InPlaceStall, steps.InPlaceDrain:
		return true
	case steps.FirstControlPlaneMachine:
		return false // it has no API server yet
	case steps.RemediationLoop:
		return d.StepCause.Significance < chain.ReportsError // unless the provider already reports the error
	default:
	}
	return d.Blamed.Step == steps.Drain || d.Blamed.Step == steps.JoinNode
}
