package checkrun

import (
	"fmt"
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/display"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/hypershift/hosted"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/kinds"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/wording"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline/apply"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline/inventory"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/advisory"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/evaluate"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/live"
)

// Selector is a flag that limits a run to some objects, such as --namespace.
type Selector struct {
	Flag, Value string
	Matches     func(*model.Object) bool
	// Choices returns the values of the flag that would match an object.
	Choices func(*model.Object) []string
}

// checkSelectors catches a typo in a selector. Suppose that a pool in the namespace team-a changes:
//
//	--namespace team-b   matches other objects. It is trusted, since the job of that team must pass.
//	--namespace taem-a   matches nothing, and would let the rollout pass unseen.
//
// A typo gets a note. It is an error if it hides a change from the gate, or from a command that acts on the
// verdicts instead of printing a report (VerdictsOnly).
func (req *Request) checkSelectors(input *wholeInput, evaluation *evaluate.Result) ([]model.NotEvaluated, error) {
	excluded := lists.Filter(evaluation.Changes, func(c evaluate.Change) bool {
		return c.Type == evaluate.Object && c.Disposition == evaluate.Excluded
	})
	// A new version of a controller may roll pools whose manifests do not change.
	changedControllers := advisory.Changed(evaluation.Findings)
	resized := withHiddenSizeEdit(input.reported.change)
	if len(excluded)+len(changedControllers)+len(resized) == 0 {
		return nil, nil // The selectors hide nothing.
	}

	var notes []model.NotEvaluated
	isGenerated := generatedByHyperShift(objectsOf(input.reported.change))
	for _, s := range req.Selectors {
		// The search includes the unchanged objects that the check itself skipped.
		found, allObjects, err := input.search(func(o *model.Object) bool { return s.Matches(o) && !isGenerated(o) })
		if err != nil {
			return nil, err
		}
		if found {
			continue
		}

		problem := fmt.Sprintf("%s %q matches no object", s.Flag, s.Value)
		if slices.ContainsFunc(allObjects, s.Matches) {
			problem += " except those that HyperShift generates"
		}
		choices := lists.FlatMap(slices.DeleteFunc(slices.Clone(allObjects), isGenerated), s.Choices)
		how := unknownNameAdvice(s.Value, choices)
		hiddenChanges := slices.Concat(lists.Map(withoutAuxiliaryKinds(excluded, allObjects), evaluate.Change.Title), changedControllers, resized)
		switch {
		case len(hiddenChanges) == 0: // Only objects such as health checks change, so the note is enough.
		case req.VerdictsOnly:
			return nil, fmt.Errorf("%s, and hides the change of %s: %s", problem, display.Clean(hiddenChanges[0]), how)
		case req.Policy.IsGated():
			return nil, fmt.Errorf("%s, and hides the change of %s from the gate: %s", problem, display.Clean(hiddenChanges[0]), how)
		}
		notes = append(notes, model.NotEvaluated{ID: "input", Because: problem, How: how})
	}
	return notes, nil
}

// withHiddenSizeEdit names the objects with new ciphertext in replicas. They look unchanged, so no evaluate.Change lists them.
func withHiddenSizeEdit(change *pipeline.Change) []string {
	outcomes := lists.FlatMap(change.Scopes, (*pipeline.Scope).Outcomes)
	edited := lists.Filter(outcomes, func(o *apply.Outcome) bool { return len(o.HiddenReplicaFields) > 0 })
	return lists.Map(edited, func(o *apply.Outcome) string { return wording.Object(o.Kind, o.Namespace, o.Name) })
}

// generatedByHyperShift returns a test for the objects that HyperShift makes from NodePools and
// HostedClusters. Nobody edits those, so a selector that matches nothing else selects no team's changes.
// Not all have an annotation, so the namespaces of the known hosted control planes count too.
func generatedByHyperShift(known []*model.Object) func(*model.Object) bool {
	isControlPlaneNamespace := map[string]bool{}
	for _, o := range known {
		switch o.GroupKind() {
		case manifest.HostedCluster:
			isControlPlaneNamespace[hosted.ControlPlaneNamespace(o.Namespace, o.Name)] = true
		case model.NodePoolKind:
			isControlPlaneNamespace[live.ControlPlaneNamespace(o)] = true
		}
	}

	return func(o *model.Object) bool {
		switch gk := o.GroupKind(); {
		case gk == manifest.HostedCluster, gk == model.NodePoolKind:
			return false
		case manifest.IsNamespace(gk):
			return isControlPlaneNamespace[o.Name]
		}
		return isControlPlaneNamespace[o.Namespace] || inventory.HasHyperShiftOwner(o)
	}
}

// withoutAuxiliaryKinds drops the changes of health checks, identities and similar kinds.
func withoutAuxiliaryKinds(changes []evaluate.Change, objects []*model.Object) []evaluate.Change {
	auxiliary := map[string]bool{}
	for _, o := range objects {
		if kinds.RoleOf(o.GroupKind()) == kinds.Auxiliary {
			auxiliary[o.Kind] = true
		}
	}
	return lists.Filter(changes, func(c evaluate.Change) bool { return !auxiliary[c.Kind] })
}
