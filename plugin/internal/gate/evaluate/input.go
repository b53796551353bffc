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

// input is one management cluster, ready for the rules.
type input struct {
	sides     scope.Sides
	admission rules.Admission
	lacks     lacks
}

// lacks is what the input of a management cluster does not say.
type lacks struct {
	// unseen are assumptions and objects that had to be left out. They fail a gate.
	unseen []model.Problem
	// doubts are the notes about those, and about the assumptions that a gate accepts.
	doubts []model.NotEvaluated
	// onlyInBase are the pools that are assumed to stay.
	onlyInBase []*model.Object
	model.Result
}

// prepare brings both sides into the form in which the controllers see them.
func prepare(change *pipeline.Change, of *pipeline.Scope, kapp *kapp, options Options) (input, error) {
	opened, err := snapshot.Open(of.Desired, of.Base)
	if err != nil {
		return input{}, err
	}
	sides := scope.Sides{
		Desired:  opened.Objects,
		Base:     opened.Base,
		Whole:    change.Whole() && len(refusedReads(of.Desired, of.Base, options.MachineKinds)) == 0,
		Delivery: of,
		Change:   change,
		Selects:  options.Selects,
		Affected: options.Affected,
	}
	lacking := lacks{unseen: opened.Unproven, Result: placeholders(sides)}

	// Two revisions have the same variables and all their pools. Other input may not match its base.
	if !change.ComparesRevisions() && sides.Base != nil {
		named, unnamed := withoutUnnamed(sides.Desired, sides.Base)
		sides.Desired = named
		lacking.unseen = append(lacking.unseen, unnamed.unseen...)
		lacking.doubts = unnamed.NotEvaluated
		lacking.onlyInBase = onlyInBase(sides)
	}
	if options.Limits.Active() {
		lacking.Merge(model.Result{Findings: lists.Map(lacking.onlyInBase, delivery.OnlyInBase)})
	}

	// A default that only one side spells out is no change, so both go through the API server.
	stored, err := options.Store(serverChange(sides, kapp))
	if err != nil {
		return input{}, err
	}
	sides.Written = sides.Desired
	sides.Desired = stored.Desired
	sides.Base = stored.Base
	assumed := sides.Reported(model.Result{NotEvaluated: opened.NotEvaluated}, sides.Desired)
	lacking.doubts = append(lacking.doubts, assumed.NotEvaluated...)

	admission := rules.Admission{Rejected: stored.Rejected, Warnings: stored.Result, CRDs: stored.Given, Unfounded: opened.Unfounded}
	return input{sides: sides, admission: admission, lacks: lacking}, nil
}

func serverChange(sides scope.Sides, kapp *kapp) apiserver.Change {
	return apiserver.Change{
		Desired: sides.Desired,
		Base:    sides.Base,
		Selects: sides.Reports,
		Renamed: func(o *model.Object) bool { return kapp.renamed(sides.Base, o) },
		ServerSide: func(o *model.Object) bool {
			outcome := sides.Delivery.Outcome(o.Reference())
			return outcome != nil && outcome.ServerSide()
		},
	}
}
