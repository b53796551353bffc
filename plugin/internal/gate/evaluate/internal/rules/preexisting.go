package rules

import (
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/wellknown"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline/apply"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/evaluate/internal/management"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/evaluate/internal/syncplan"
)

// downgradePreexisting lowers errors to warnings if the base revision already had the fault: a
// duplicate, or an invalid object that the change does not affect. It also returns the objects for
// Output.Ambiguous.
func downgradePreexisting(mgmt management.Cluster, findings []model.Finding) ([]model.Finding, []*apply.Outcome) {
	if !mgmt.Change.ComparesRevisions() {
		return findings, nil
	}

	var ambiguous []*apply.Outcome
	for i := range findings {
		f := &findings[i]
		if f.Severity != model.Error || f.Object == nil {
			continue
		}

		switch o := mgmt.SyncPlan.Outcome(f.Object.Reference()); {
		case o == nil:
		case f.Rule == "rollout/defined-twice" && len(o.Old) >= len(o.Desired):
			f.Severity = model.Warning
		case !reportsInvalidObject(f.Rule):
		case mgmt.IsUnaffected(o.Reference):
			f.Severity = model.Warning
		case hasAmbiguousBase(o):
			f.Severity = model.Warning
			ambiguous = append(ambiguous, o)
		}
	}
	return findings, ambiguous
}

func reportsInvalidObject(rule string) bool {
	return strings.HasPrefix(rule, "admission/") || strings.HasPrefix(rule, "config/")
}

// hasAmbiguousBase reports whether the base defines a HyperShift object in several ways. The rules of
// Cluster API detect that themselves.
func hasAmbiguousBase(o *apply.Outcome) bool {
	if o.Group != wellknown.HyperShiftGroup || len(o.RenderedInHead) == 0 {
		return false
	}
	return syncplan.DefinedDifferently(o.Old)
}
