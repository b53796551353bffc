package evaluate

import (
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout/gate"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/verdict"
)

// Suppose that a change restores an old manifest of a Cluster, which has a lower version and lacks a pool. The
// downgrade is refused, so nothing rolls. But `approve topology/version-downgrade` accepts that error, and
// also approves the deletion of the pool. This file finds such effects for the report that offers the command.

// OffersToAcceptRefusal reports whether a finding is a refusal whose advice ends with the command that accepts it.
func OffersToAcceptRefusal(f model.Finding) bool {
	isCommand := func(r model.Remedy) bool { return r.Kind == model.RemedyCommand }
	return f.Fix != nil && slices.ContainsFunc(f.Fix.Remedies, isCommand) && refusesObject(&f)
}

// previewAcceptance judges the change as approve does if it is given the name of every rule. That includes
// the refusals which come to light only then, because approve offers those without a new report.
func previewAcceptance(change *pipeline.Change, current []mgmtResult, objects []Change, gaps []Gap, options Options) (*Result, error) {
	isApproveCommand := options.Acceptance.Approves != nil
	if isApproveCommand || !slices.ContainsFunc(current, mgmtResult.hasAcceptableRefusal) {
		return nil, nil
	}
	options.Acceptance.Approves = func(string) bool { return true }

	kapp := newKapp(change)
	withoutOutput, incompleteRevisions := findUnitsWithoutOutput(gaps), revisionsWithUnknownOutput(gaps)
	intermediateVerdicts, err := evaluateIntermediateStates(change, incompleteRevisions, options)
	if err != nil {
		return nil, err
	}

	accepted := slices.Clone(current)
	var parts []mgmtVerdicts
	for i, before := range current {
		if !before.hasAcceptableRefusal() && len(intermediateVerdicts) == 0 {
			continue
		}
		in := before.input
		in.intermediateVerdicts = intermediateVerdicts
		in.accepted = in.accepted.with(newAcceptor(in, options).newlyAdmitted(before, in.accepted), before)
		accepted[i] = evaluateManagementCluster(in, withoutOutput, incompleteRevisions, kapp, options)
		accepted[i].alternatives = before.alternatives

		part := mgmtVerdicts{scope: in.mgmt.Scope}
		part.setPools(furtherHarms(before, accepted[i]))
		parts = append(parts, part)
	}

	preview := &Result{Changes: furtherUnevaluated(objects, accountForObjects(change, accepted, gaps, &unitDigests{change: change}, kapp, options))}
	for _, part := range dropDuplicates(parts) {
		preview.add(&part.Verdicts, part.scope.Folder, part.scope.Ambiguous)
	}
	preview.sort()
	if len(preview.Rollouts)+len(preview.NodePools)+len(preview.Changes) == 0 {
		return nil, nil
	}
	return preview, nil
}

func (r mgmtResult) hasAcceptableRefusal() bool {
	return slices.ContainsFunc(r.Findings, func(f model.Finding) bool { return OffersToAcceptRefusal(f) && !r.admitted[f.Object.Reference()] })
}

// poolEffect is what a report says about the machines of a pool.
type poolEffect struct {
	rolls      rollout.Answer
	how, cause string
	shrinks    bool
}

func effectOn(p verdict.Pool) poolEffect {
	return poolEffect{rolls: p.Rolls, how: p.How, cause: p.CauseKey(), shrinks: p.GatedScaleDown != nil || p.ScaledDown > 0}
}

// furtherHarms returns the pools that may lose machines in a way that the current verdicts do not show.
func furtherHarms(current, accepted mgmtResult) []verdict.Pool {
	shown := indexPools(current.Pools(current.mgmt.Desired, current.mgmt.Base))
	return lists.Filter(accepted.Pools(current.mgmt.Desired, current.mgmt.Base), func(p verdict.Pool) bool {
		before, hasVerdict := shown[verdict.KeyOf(p.Rollout)]
		effect := effectOn(p)
		isShown := hasVerdict && effectOn(before) == effect
		return !isShown && (gate.NeedsApproval(*p.Rollout) || effect.shrinks)
	})
}

// furtherUnevaluated returns the changed objects that need an approval only once they are admitted.
func furtherUnevaluated(current, accepted []Change) []Change {
	type objectInTarget struct{ title, target string }
	shown := map[objectInTarget]bool{}
	for _, c := range lists.Filter(current, Change.NeedsApproval) {
		shown[objectInTarget{c.Title(), c.Target}] = true
	}
	return sortChanges(lists.Filter(accepted, func(c Change) bool { return c.NeedsApproval() && !shown[objectInTarget{c.Title(), c.Target}] }))
}
