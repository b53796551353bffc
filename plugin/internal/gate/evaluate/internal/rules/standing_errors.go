package rules

import (
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout/gate"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/topology"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/verdict"
)

// A sync is blocked as a whole, so an old fault of one pool would stop the changes of all other clusters.
// This file runs the rules once more without the change, to find the errors that the change does not cause.

// errorKey identifies an error in both runs. Messages quote the offending values, so a fault that gets
// worse has another key. The field is left out, because the index of a list item may shift.
type errorKey struct {
	object                 model.Reference
	rule, subject, message string
}

func keyOf(f model.Finding) errorKey {
	return errorKey{f.Object.Reference(), f.Rule, f.Subject, f.Message}
}

// downgradeStanding lowers to warnings the errors that the unchanged manifests get too. It keeps those
// that make the sync fail anyway, and those that a rollout of this change runs into.
func downgradeStanding(in Input, groups groupResults, findings []model.Finding) []model.Finding {
	mayBeStanding := func(f model.Finding) bool {
		return isErrorOfObject(f) && !failsSync(f) && in.Mgmt.FindInBase(f.Object.Reference()) != nil
	}
	if !slices.ContainsFunc(findings, mayBeStanding) {
		return findings
	}

	standing := map[errorKey]int{}
	for _, f := range lists.Filter(runGroups(withoutChange(in)).Findings, isErrorOfObject) {
		standing[keyOf(f)]++
	}
	rolled := rolledDefinitions(groups)
	for i, f := range findings {
		if !mayBeStanding(f) || standing[keyOf(f)] == 0 {
			continue
		}
		standing[keyOf(f)]--
		if runsIntoError := breaksRollout(f.Rule) && rolled[f.Object.Reference()]; !runsIntoError {
			findings[i].Severity = model.Warning
		}
	}
	return findings
}

func isErrorOfObject(f model.Finding) bool { return f.Severity == model.Error && f.Object != nil }

// withoutChange returns the input of a sync that applies each existing object as it already is.
func withoutChange(in Input) Input {
	unchanged := model.NewBuilder()
	for _, o := range in.Mgmt.Desired.All() {
		if old := in.Mgmt.FindInBase(o.Reference()); old != nil {
			reapplied := *old // The rules take an object that both sides share as absent from the input.
			unchanged.Add(&reapplied)
		}
	}
	in.Mgmt.Desired = unchanged.Snapshot()
	in.Mgmt.Written = in.Mgmt.Desired
	in.Admission = Admission{CRDs: in.Admission.CRDs}
	in.Deleted = nil
	return in
}

// enforcedOutsideAdmission are the rules that refuse a Cluster although the API server stores it.
var enforcedOutsideAdmission = []string{"admission/generated-refused", "topology/version-unplannable"}

// schemaValidations are the other rules that repeat a check of a schema or webhook.
var schemaValidations = []string{
	"machinepool/drift-interval", "machinepool/failure-domains", "machinepool/membership-refresh", "machinepool/provider-id", "machinepool/taints",
	"pin/field-not-served",
}

// failsSync reports whether an error means that the object cannot be applied. A webhook validates an
// unchanged object too. The team's own limit pin/max-minor-skew refuses a Cluster as a webhook would.
func failsSync(f model.Finding) bool {
	if slices.ContainsFunc(f.Related, func(r model.Related) bool { return reportsInvalidObject(r.Rule) }) {
		return true
	}
	if slices.Contains(schemaValidations, f.Rule) {
		return true
	}
	if slices.Contains(enforcedOutsideAdmission, f.Rule) {
		return false
	}
	isCluster := f.Object.Reference().GroupKind == manifest.Cluster
	return reportsInvalidObject(f.Rule) || isCluster && topology.Refused([]model.Finding{f})
}

// breaksRollout reports whether a rule's error keeps new machines from replacing the old ones.
func breaksRollout(rule string) bool {
	return strings.HasPrefix(rule, "rollout/") || rule == "pin/nodepool-rolling-update"
}

// rolledDefinitions returns the objects that define a pool which the change may roll.
func rolledDefinitions(groups groupResults) map[model.Reference]bool {
	out := map[model.Reference]bool{}
	for _, p := range verdict.Join(groups.rollouts, groups.nodePools) {
		if gate.NeedsApproval(*p.Rollout) {
			out[verdict.DefinitionOf(p.Rollout)] = true
		}
	}
	return out
}
