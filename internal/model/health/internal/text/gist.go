package text

import (
	"fmt"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/conditions"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/health/internal/cause"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/health/internal/steps"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/health/internal/tree"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/plural"
)

// Gist is a cause in plain words.
type Gist struct {
	// Sentence goes before the controller's words.
	Sentence string
	// Brief replaces them in a narrow table.
	Brief string
}

// GistOf says what is missing and, if the error is a known one, why. It is zero without an unmet step.
func GistOf(t *tree.Tree, d cause.Diagnosis) Gist {
	if d.Unmet == nil {
		return Gist{}
	}

	gist := gistOfSituation(t, d)
	if gist.Sentence == "" {
		gist.Sentence = whatIsMissing(t, stepOfCause(t, *d.Unmet, d.StepCause))
	}

	switch means := symptomOf(d).Means; {
	case d.Clue != nil:
		gist.Sentence += ", probably because " + means
	case d.Unmet.Step == steps.Drain && gist.Brief != "":
		// The sentence names the obstacle, which says more than the kind of error.
	case means != "":
		gist.Sentence += ": " + means
	case blamesOtherObject(t, d):
		gist.Sentence += ", and the cause lies in " + name(d.Outside)
	}

	if d.Unmet.Situation == steps.RemediationLoop {
		gist.Sentence = "replacements keep failing; " + gist.Sentence
	}
	return gist
}

func blamesOtherObject(t *tree.Tree, d cause.Diagnosis) bool {
	if d.Unmet.Situation == steps.AwaitsHostedCluster {
		return false // its sentence says so
	}
	return d.Outside != nil && d.Outside != t.Pool.Object
}

// gistOfSituation is zero where the step says all that we know.
func gistOfSituation(t *tree.Tree, d cause.Diagnosis) Gist {
	if d.Outside != nil {
		return Gist{}
	}

	u := stepOfCause(t, *d.Unmet, d.StepCause)
	if u.Remedy != "" {
		return Gist{} // the cause is the caller's, or another pool's
	}

	machine := "a machine"
	if u.Object.IsMachine() {
		machine = u.Object.Name
	}

	if steps.OfDeletion(u.Step) {
		return gistOfDeletion(u, machine)
	}
	return gistOfCreation(t, u, machine)
}

func gistOfDeletion(u steps.Unmet, machine string) Gist {
	switch {
	case u.Situation == steps.DrainOfDeadNode:
		return Gist{"the drain of " + machine + " does not finish, and its Node is unhealthy", "an unhealthy Node does not drain"}
	case u.Step == steps.Drain:
		return gistOfDrain(conditions.ReadDrain(u.Condition.Message), machine)
	case u.Step == steps.DetachVolumes:
		return Gist{"the deletion of " + machine + " waits for its volumes to detach", "volumes do not detach"}
	case u.Step == steps.DeletionHooks && len(u.Causes) == 0:
		return Gist{"a hook holds the deletion of " + machine, "a hook holds a deletion"}
	}
	return Gist{}
}

func gistOfCreation(t *tree.Tree, u steps.Unmet, machine string) Gist {
	switch {
	case lacksNetwork(u):
		return Gist{"the Node of " + machine + " has joined, but has no working network plugin", "a Node has no network plugin"}
	case lacksAgent(u):
		return Gist{"no free Agent matches " + machine, "no free Agent matches"}
	case instanceIsLost(t, u):
		return Gist{"the instance of " + machine + " was stopped or deleted at the provider", "an instance was stopped or deleted"}
	case u.Situation == steps.VersionSkew:
		return Gist{"no machine is created, because the pool's version does not fit the control plane's", "version skew with the control plane"}
	case u.Situation == steps.NodeLacksProviderID:
		return Gist{Brief: "a Node has no provider ID"}
	case u.Situation == steps.NodeHasOtherProviderID:
		return Gist{Brief: "a Node has the wrong provider ID"}
	case u.Step == steps.FetchIgnition:
		return Gist{Brief: "no machine reaches ignition"}
	case u.Situation == steps.InPlaceStall, u.Situation == steps.InPlaceDrain:
		return gistOfInPlaceStall(t.Counts)
	case u.Situation == steps.NodeNeverJoined && onlyAwaitsNode(u):
		return Gist{Brief: "no Node joins for an instance"}
	}
	return Gist{}
}

// onlyAwaitsNode is false if anything says more, such as that the workload cluster does not answer.
func onlyAwaitsNode(u steps.Unmet) bool { return len(u.Causes) == 0 && u.Condition.Generic() }

func gistOfInPlaceStall(c tree.Counts) Gist {
	sentence := "the in-place update does not advance"
	if tree.Exceeds(c.Total, c.UpToDate) {
		sentence = fmt.Sprintf("the in-place update has stopped after %d of %s", *c.UpToDate, plural.Count(*c.Total, "Node"))
	}
	return Gist{sentence, "an in-place update has stopped"}
}
