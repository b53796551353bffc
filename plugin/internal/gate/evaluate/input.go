package evaluate

import (
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline/apiserver"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/delivery"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/evaluate/internal/rules"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/evaluate/internal/scope"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/snapshot"
)

// scopeInput is one management cluster before and after the change, ready for the rules.
type scopeInput struct {
	sides     scope.Sides
	admission rules.Admission
	missing   missingInput
	// mixed are the pools, of any management cluster, that suffer if a chart and its values arrive separately.
	mixed []mixedVerdict
}

// missingInput is what the input of a management cluster does not show.
type missingInput struct {
	// blocking are the assumptions and omitted objects that fail a gate.
	blocking []model.Problem
	// notes describe those, and the assumptions that a gate accepts.
	notes []model.NotEvaluated
	// onlyInBase are the pools that are assumed to stay.
	onlyInBase []*model.Object
	model.Result
}

// prepare brings both sides into the form in which the controllers see them.
func prepare(change *pipeline.Change, targetScope *pipeline.Scope, kapp *kapp, options Options) (scopeInput, error) {
	opened, err := snapshot.Open(targetScope.Desired, targetScope.Base)
	if err != nil {
		return scopeInput{}, err
	}
	sides := scope.Sides{
		Desired:         opened.Objects,
		Base:            opened.Base,
		BaseIsComplete:  change.BaseIsComplete() && len(forbiddenReads(targetScope.Desired, targetScope.Base, options.MachineKinds)) == 0,
		Delivery:        targetScope,
		Change:          change,
		Selects:         options.Selects,
		IncludeAffected: options.IncludeAffectedClusters,
	}

	missing := missingInput{blocking: opened.Unproven, Result: reportPlaceholders(sides)}

	// Two revisions have the same variables and all their pools. Other input may not match its base in either.
	if !change.ComparesRevisions() && sides.Base != nil {
		named, unnamed := withoutUnresolvedNames(sides.Desired, sides.Base)
		sides.Desired = named
		missing.blocking = append(missing.blocking, unnamed.blocking...)
		missing.notes = unnamed.NotEvaluated
		missing.onlyInBase = onlyInBase(sides)
	}
	if options.Limits.Active() {
		missing.Merge(model.Result{Findings: lists.Map(missing.onlyInBase, delivery.OnlyInBase)})
	}

	// A default that only one side spells out is no change, so both sides get the API server's defaults.
	stored, err := options.Store(apiServerChange(sides, kapp))
	if err != nil {
		return scopeInput{}, err
	}
	sides.Written = sides.Desired
	sides.Desired = stored.Desired
	sides.Base = stored.Base
	assumed := sides.OnlyReported(model.Result{NotEvaluated: opened.NotEvaluated}, sides.Desired)
	missing.notes = append(missing.notes, assumed.NotEvaluated...)

	admission := rules.Admission{Rejected: stored.Rejected, Warnings: stored.Result, CRDs: stored.GivenCRDs, IsFalseRefusal: opened.IsFalseRefusal}
	return scopeInput{sides: sides, admission: admission, missing: missing}, nil
}

func apiServerChange(sides scope.Sides, kapp *kapp) apiserver.Change {
	return apiserver.Change{
		Desired:        sides.Desired,
		Base:           sides.Base,
		ShouldValidate: sides.Reports,
		IsRenamed:      func(o *model.Object) bool { return kapp.isRenamed(sides.Base, o) },
		UsesServerSideApply: func(o *model.Object) bool {
			outcome := sides.Delivery.Outcome(o.Reference())
			return outcome != nil && outcome.UsesServerSideApply()
		},
	}
}
