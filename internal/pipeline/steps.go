package pipeline

import (
	"maps"
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/kinds"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline/apply"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline/target"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// Package apply lists the steps in which a commit can reach a unit, such as "the new values, but not yet the
// new tag of the OCIRepository". This file renders them, and keeps those that are neither base nor head.

// StepOrder singles out the steps of a chart in git, which have advice of their own.
type StepOrder int

const (
	// OldChartStays is the old chart with the new values. Flux always applies that if the chart's
	// version is not raised.
	OldChartStays StepOrder = iota
	// NewChartFirst is the new chart with the old values, which Flux or Argo CD may apply for a moment.
	NewChartFirst
	// NewChartFirstIfBumped is a step that would occur if the chart's version were raised. It does
	// not reach the cluster, but shows whether raising the version is safe advice.
	NewChartFirstIfBumped
	// OtherOrder is any other step.
	OtherOrder
)

// StepClass is what the steps in one MixedState have in common.
type StepClass struct {
	Order StepOrder
	// Indirect is true if the step also changes a unit that the output defines, such as a HelmRelease.
	Indirect bool
}

// RenderedStep is a step of a unit, with its output.
type RenderedStep struct {
	// Step is empty for OldChartStays.
	apply.Step
	// Unit is the unit in the head.
	Unit *target.Unit

	class   StepClass
	outputs mixedOutputs
}

// UnrenderedStep says why a step that the unit's controller may be able to render was not rendered here.
type UnrenderedStep struct {
	Unit *target.Unit
	Gap  render.Gap
}

// renderSteps renders the steps of a unit of the head.
func renderSteps(order apply.SyncOrder, head *target.Unit) (steps []RenderedStep, unrendered []UnrenderedStep) {
	if !hasMixableRevisions(head) || !head.Changed() || apply.SyncsOnlyOnRequest(head.OtherSide) {
		return nil, nil
	}
	base := head.OtherSide
	if onlyFilesChange := len(order.Inputs(base)) == 1; onlyFilesChange || !mayDeliverMachines(base) && !mayDeliverMachines(head) {
		return nil, nil
	}

	candidates, complete := renderCandidates(order, head)
	if !complete {
		unrendered = append(unrendered, UnrenderedStep{head, render.Gap{Reason: "its edited inputs can arrive in too many orders"}})
	}
	for _, c := range candidates {
		var gaps []render.Gap
		switch {
		case c.output == nil, c.output == base.Unit:
		case c.output.Rendered(), !base.Rendered() && wouldBuild(c.output):
			distinct, gapsBelow := c.distinctSteps(head)
			steps, gaps = append(steps, distinct...), gapsBelow
		default:
			gaps = c.output.Gaps
		}
		for _, gap := range gaps {
			// If Helm or kustomize itself fails, the controller applies nothing.
			if failsOnlyHere(gap) && c.order != NewChartFirstIfBumped {
				unrendered = append(unrendered, UnrenderedStep{head, gap})
			}
		}
	}
	return steps, unrendered
}

func failsOnlyHere(gap render.Gap) bool {
	return gap.Cause == render.LacksValues || gap.Cause == render.Unavailable && gap.Err != nil
}

func hasMixableRevisions(head *target.Unit) bool {
	isMixable := func(u *target.Unit) bool { return u != nil && render.IsMixable(u.Unit) && wouldBuild(u.Unit) }
	return isMixable(head) && isMixable(head.OtherSide)
}

// mayDeliverMachines is false for an add-on. A team's own chart also counts if it has something that the
// pools of another unit may need.
func mayDeliverMachines(u *target.Unit) bool {
	mayBeNeeded := func(o *model.Object) bool {
		gk := o.GroupKind()
		return manifest.IsNamespace(gk) || gk == manifest.CRD || manifest.ContentOf(gk).Has(manifest.ConfigMapsAndSecrets)
	}
	return u.LeadsToPools() || target.HoldsPools(u.Unit, kinds.IsNodeConfig) || u.IsReleaseOfGitChart() && target.HoldsPools(u.Unit, mayBeNeeded)
}

// candidate is a step whose output may have failed, or may equal the base or the head.
type candidate struct {
	step   apply.Step
	order  StepOrder
	output *render.Unit
}

// renderCandidates renders each step with the chart that Flux would have packaged by then.
func renderCandidates(order apply.SyncOrder, head *target.Unit) (candidates []candidate, complete bool) {
	base := head.OtherSide
	withOldChart := func(inputs []apply.Input) *render.Unit {
		values := lists.Filter(inputs, func(in apply.Input) bool { return in.Kind == apply.Values || in.Kind == apply.Definition })
		return render.Mixed(base.Unit, head.Unit, apply.MixOf(values))
	}
	oldChartStays := render.KeepsPackagedChart(base.Unit, head.Unit)
	if oldChartStays {
		candidates = append(candidates, candidate{order: OldChartStays, output: withOldChart(order.Inputs(base))})
	}

	steps, complete := order.Steps(base)
	for _, step := range steps {
		output := render.Mixed(base.Unit, head.Unit, apply.MixOf(step.Arrived))
		hasOnlyNewChart := len(step.Arrived) == 1 && base.IsReleaseOfGitChart() && head.IsReleaseOfGitChart()
		switch {
		case output == base.Unit:
		case oldChartStays, output != nil && render.KeepsPackagedChart(base.Unit, output):
			candidates = append(candidates, candidate{step, NewChartFirstIfBumped, output}, candidate{step, OtherOrder, withOldChart(step.Arrived)})
		case !hasOnlyNewChart:
			candidates = append(candidates, candidate{step, OtherOrder, output})
		case output != nil && !ignoresChartEdits(base, output): // A new name alone starts no upgrade.
			candidates = append(candidates, candidate{step, NewChartFirst, output})
		}
	}
	return candidates, complete
}

// distinctSteps returns nothing if the comparison of base and head already shows what the candidate does.
func (c candidate) distinctSteps(head *target.Unit) (_ []RenderedStep, gapsBelow []render.Gap) {
	base := head.OtherSide
	convertObjects(c.output, model.AsManifest) // drops any status, as was done for base and head
	direct := RenderedStep{Step: c.step, Unit: head, class: StepClass{Order: c.order}, outputs: mixedOutputs{head.Unit: c.output}}

	if isLikeBase := sameObjects(c.output, base.Unit); isLikeBase || sameObjects(c.output, head.Unit) {
		// The objects are known, but the old spec may lack a protection, such as an ignore rule.
		changesSomething := !isLikeBase || c.output.Chart != base.Chart
		if !changesSomething || c.order == NewChartFirstIfBumped || appliesAlike(c.output, head.Unit) {
			return nil, nil
		}
		direct.class.Order = OtherOrder
		return []RenderedStep{direct}, nil
	}

	indirect := direct
	indirect.class.Indirect = true
	indirect.outputs, gapsBelow = withDescendants(head, c.output)
	if len(indirect.outputs) == 1 {
		return []RenderedStep{direct}, gapsBelow
	}
	return []RenderedStep{direct, indirect}, gapsBelow
}

// withDescendants returns the output of a unit, and that of the units below it which it defines differently.
// The gaps are of those units that render in the base, but not with that definition.
func withDescendants(head *target.Unit, output *render.Unit) (outputs mixedOutputs, gaps []render.Gap) {
	outputs = mixedOutputs{head.Unit: output}
	for _, child := range head.Children {
		if !hasMixableRevisions(child) || apply.SyncsOnlyOnRequest(child) || apply.IsSuspended(child) || !mayDeliverMachines(child) {
			continue
		}
		switch mixed := render.MixedChild(output, child.OtherSide.Unit, child.Unit); {
		case mixed == nil:
		case mixed.Rendered():
			convertObjects(mixed, model.AsManifest)
			below, gapsBelow := withDescendants(child, mixed)
			maps.Copy(outputs, below)
			gaps = append(gaps, gapsBelow...)
		case child.OtherSide.Rendered() && child.Rendered():
			gaps = append(gaps, mixed.Gaps...)
		}
	}
	return outputs, gaps
}

func sameObjects(a, b *render.Unit) bool {
	return slices.EqualFunc(a.Objects, b.Objects, func(x, y *render.Object) bool { return manifest.Equal(x.Object, y.Object) })
}

// appliesAlike reports whether two definitions differ only in fields that select or shape the output.
func appliesAlike(a, b *render.Unit) bool {
	except := []string{"values", "valuesFrom", "chart", "chartRef", "path", "postBuild", "patches", "source", "sources"}
	return manifest.Canonical(a.Definition.Find("spec"), except...) == manifest.Canonical(b.Definition.Find("spec"), except...)
}
