package text

import (
	"fmt"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/health/internal/cause"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/health/internal/steps"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/health/internal/tree"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/conditions"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/plural"
)

// CauseSummary describes the cause of a pool's problem in plain words.
type CauseSummary struct {
	// Sentence is printed before the controller's own message.
	Sentence string
	// Brief replaces that message in a narrow table.
	Brief string
}

// SummarizeCause says what the blamed step lacks and, if its error is a known one, what that means:
//
//	Machine m has no ready instance: a quota is used up
//
// The result is zero if the diagnosis blames no step.
func SummarizeCause(t *tree.Tree, diagnosis cause.Diagnosis) CauseSummary {
	if diagnosis.Blamed == nil {
		return CauseSummary{}
	}

	summary := summarizeSpecialCase(t, diagnosis)
	if summary.Sentence == "" {
		summary.Sentence = whatIsMissing(t, refineStepByCause(t, *diagnosis.Blamed, diagnosis.StepCause))
	}

	switch meaning := knownErrorOf(diagnosis).Meaning; {
	case diagnosis.LikelyReason != nil:
		summary.Sentence += ", probably because " + meaning
	case diagnosis.Blamed.Step == steps.Drain && summary.Brief != "":
		// The sentence names the obstacle, which says more than the kind of error.
	case meaning != "":
		summary.Sentence += ": " + meaning
	case blamesOtherObject(t, diagnosis) && reportsControlPlane(diagnosis.Chain[0]):
		summary.Sentence += ", and the cause lies in " + controlPlaneName(t)
	case blamesOtherObject(t, diagnosis):
		summary.Sentence += ", and the cause lies in " + kindAndName(diagnosis.ExternalCause)
	}

	if diagnosis.Blamed.ReportAs == steps.Looping {
		summary.Sentence = "replacements keep failing; " + summary.Sentence
	}
	return summary
}

func blamesOtherObject(t *tree.Tree, diagnosis cause.Diagnosis) bool {
	if diagnosis.Blamed.SpecialCase == steps.AwaitsHostedCluster {
		return false // the sentence for this special case already names the HostedCluster
	}
	return diagnosis.ExternalCause != nil && diagnosis.ExternalCause != t.Pool.Object
}

// summarizeSpecialCase returns the summary of a special case, or zero if there is none. Some cases have
// only a Brief, and keep the step's default Sentence.
func summarizeSpecialCase(t *tree.Tree, diagnosis cause.Diagnosis) CauseSummary {
	if diagnosis.ExternalCause != nil || diagnosis.Blamed.SpecialCase == steps.InPlaceReboot {
		return CauseSummary{}
	}

	unmet := refineStepByCause(t, *diagnosis.Blamed, diagnosis.StepCause)
	if unmet.Remedy != "" {
		return CauseSummary{} // a dedicated rule or another pool's diagnosis has explained the step
	}

	machine := "a machine"
	if unmet.Object.IsMachine() {
		machine = unmet.Object.Name
	}

	if steps.IsDeletion(unmet.Step) {
		return summarizeDeletion(unmet, machine)
	}
	return summarizeCreation(t, unmet, machine)
}

func summarizeDeletion(unmet steps.Unmet, machine string) CauseSummary {
	switch {
	case unmet.SpecialCase == steps.DrainOfDeadNode:
		return CauseSummary{Sentence: "the drain of " + machine + " does not finish, and its Node is unhealthy", Brief: "an unhealthy Node does not drain"}
	case unmet.Step == steps.Drain:
		return summarizeDrain(conditions.ParseDrainMessage(unmet.Condition.Message), machine)
	case unmet.Step == steps.DetachVolumes:
		return CauseSummary{Sentence: "the deletion of " + machine + " waits for its volumes to detach", Brief: "volumes do not detach"}
	case unmet.Step == steps.DeletionHooks && len(unmet.Causes) == 0:
		return CauseSummary{Sentence: "a hook blocks the deletion of " + machine, Brief: "a hook holds a deletion"}
	}
	return CauseSummary{}
}

func summarizeCreation(t *tree.Tree, unmet steps.Unmet, machine string) CauseSummary {
	switch {
	case lacksNetwork(unmet):
		return CauseSummary{Sentence: "the Node of " + machine + " has joined, but has no working network plugin", Brief: "a Node has no network plugin"}
	case lacksAgent(unmet):
		return CauseSummary{Sentence: "no free Agent matches " + machine, Brief: "no free Agent matches"}
	case instanceIsLost(t, unmet):
		return CauseSummary{Sentence: "the instance of " + machine + " was stopped or deleted at the provider", Brief: "an instance was stopped or deleted"}
	case unmet.SpecialCase == steps.VersionSkew:
		return CauseSummary{Sentence: "no machine is created, because the pool's version does not fit the control plane's", Brief: "version skew with the control plane"}
	case unmet.SpecialCase == steps.NodeLacksProviderID:
		return CauseSummary{Brief: "a Node has no provider ID"}
	case unmet.SpecialCase == steps.NodeHasOtherProviderID:
		return CauseSummary{Brief: "a Node has the wrong provider ID"}
	case unmet.Step == steps.FetchIgnition:
		return CauseSummary{Brief: "no machine reaches ignition"}
	case unmet.SpecialCase == steps.InPlaceDrain && unmet.Object.IsMachine():
		return CauseSummary{Sentence: "the Node of " + machine + " is being drained for its update in place"}
	case unmet.SpecialCase == steps.InPlaceStall, unmet.SpecialCase == steps.InPlaceDrain:
		return summarizeInPlaceStall(t.Counts)
	case unmet.SpecialCase == steps.NodeNeverJoined && onlyAwaitsNode(unmet):
		return CauseSummary{Brief: "no Node joins for an instance"}
	}
	return CauseSummary{}
}

func onlyAwaitsNode(unmet steps.Unmet) bool {
	return len(unmet.Causes) == 0 && conditions.HasGenericReason(unmet.Condition)
}

func summarizeInPlaceStall(c tree.Counts) CauseSummary {
	sentence := "the in-place update shows no progress"
	if tree.KnownGreater(c.Total, c.UpToDate) {
		sentence = fmt.Sprintf("the in-place update has stopped after %d of %s", *c.UpToDate, plural.Count(*c.Total, "Node"))
	}
	return CauseSummary{Sentence: sentence, Brief: "an in-place update has stopped"}
}
