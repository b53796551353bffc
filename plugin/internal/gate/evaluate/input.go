package evaluate

import (
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline/apiserver"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/delivery"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/evaluate/internal/management"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/evaluate/internal/rules"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/snapshot"
)

// mgmtInput is one management cluster before and after the change, ready for the rules.
type mgmtInput struct {
	mgmt      management.Cluster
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
func prepare(change *pipeline.Change, plan *pipeline.Scope, kapp *kapp, options Options) (mgmtInput, error) {
	opened, err := snapshot.Open(plan.Desired, plan.Base)
	if err != nil {
		return mgmtInput{}, err
	}
	mgmt := management.Cluster{
		Desired:         opened.Objects,
		Base:            opened.Base,
		BaseIsComplete:  change.BaseIsComplete() && len(forbiddenReads(plan.Desired, plan.Base, options.MachineKinds)) == 0,
		SyncPlan:        plan,
		Change:          change,
		Selects:         options.Selects,
		IncludeAffected: options.IncludeAffectedClusters,
	}

	missing := missingInput{blocking: opened.Unproven, Result: reportPlaceholders(mgmt)}

	// Two revisions have the same variables and all their pools. Other input may not match its base in either.
	if !change.ComparesRevisions() && mgmt.Base != nil {
		named, unnamed := withoutUnresolvedNames(mgmt.Desired, mgmt.Base)
		mgmt.Desired = named
		missing.blocking = append(missing.blocking, unnamed.blocking...)
		missing.notes = unnamed.NotEvaluated
		missing.onlyInBase = onlyInBase(mgmt)
	}
	if options.Limits.Active() {
		missing.Merge(model.Result{Findings: lists.Map(missing.onlyInBase, delivery.OnlyInBase)})
	}

	// A default that only one side spells out is no change, so both sides get the API server's defaults.
	stored, err := options.Store(apiServerChange(mgmt, kapp))
	if err != nil {
		return mgmtInput{}, err
	}
	mgmt.Written = mgmt.Desired
	mgmt.Desired = stored.Desired
	mgmt.Base = stored.Base
	assumed := mgmt.OnlyReported(model.Result{NotEvaluated: opened.NotEvaluated}, mgmt.Desired)
	missing.notes = append(missing.notes, assumed.NotEvaluated...)

	admission := rules.Admission{Rejected: stored.Rejected, Warnings: stored.Result, CRDs: stored.GivenCRDs, IsFalseRefusal: opened.IsFalseRefusal}
	return mgmtInput{mgmt: mgmt, admission: admission, missing: missing}, nil
}

func apiServerChange(mgmt management.Cluster, kapp *kapp) apiserver.Change {
	return apiserver.Change{
		Desired:        mgmt.Desired,
		Base:           mgmt.Base,
		ShouldValidate: mgmt.ShouldReport,
		IsRenamed:      func(o *model.Object) bool { return kapp.isRenamed(mgmt.Base, o) },
		UsesServerSideApply: func(o *model.Object) bool {
			outcome := mgmt.SyncPlan.Outcome(o.Reference())
			return outcome != nil && outcome.UsesServerSideApply()
		},
	}
}
