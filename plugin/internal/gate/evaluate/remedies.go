package evaluate

import (
	"cmp"
	"maps"
	"regexp"
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout/gate"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline/target"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/shell"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/evaluate/internal/delivered"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/evaluate/internal/gaps"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/verdict"
)

// The gate's findings have general advice, such as to approve the change. This file adds what only rendering
// shows: how to supply a missing value, or that a file is a template which should be ignored.

// ReportsUnknownEffect is true for the finding with which the gate blocks what it could not evaluate.
func ReportsUnknownEffect(f model.Finding) bool { return f.Rule == gate.NotKnownID }

// withRemedies adds to each finding about an unknown pool the advice that was recorded with its verdict.
func withRemedies(findings []model.Finding, remarks delivered.Remarks, pools []rollout.Rollout) []model.Finding {
	// The finding about a removed pool has no API version, so its remedy is also listed without the group.
	deletionRemedies := maps.Clone(remarks.DeletionRemedies)
	for ref, remedy := range remarks.DeletionRemedies {
		ref.Group = ""
		if remedy.Text > deletionRemedies[ref].Text { // The choice must not depend on the order of the map.
			deletionRemedies[ref] = remedy
		}
	}
	// If the Cluster of a removed pool stays, the finding is about that Cluster.
	for i := range pools {
		cluster := verdict.ClusterOf(&pools[i])
		if remedy, found := remarks.DeletionRemedies[verdict.DefinitionOf(&pools[i])]; found && deletionRemedies[cluster].Text == "" {
			deletionRemedies[cluster] = remedy
		}
	}

	for i := range findings {
		f := &findings[i]
		if f.Rule != gate.NotKnownID || f.Object == nil || f.Fix == nil {
			continue
		}
		// The finding already offers the approval that follows a review.
		if remedy := remarks.Remedies[f.Object.Reference()]; remedy != "" && remedy != model.ReviewAdvice {
			f.Fix = model.PrependRemedy(f.Fix, remedy)
		}
		if remedy := deletionRemedies[f.Object.Reference()]; remedy.Text != "" {
			f.Fix = model.SubstituteRemedy(f.Fix, model.RemedyKeepPool, remedy)
		}
	}
	return findings
}

// withTemplateRemedies suggests --ignore for the errors about a file that looks like a template. Its pools still
// count, because a script may fill in the variables and apply the result to a running cluster.
func withTemplateRemedies(findings []model.Finding, change *pipeline.Change, rules map[string]model.Meta) []model.Finding {
	clusterctlTemplates := ClusterctlTemplates(change)
	for i := range findings {
		f := &findings[i]
		file, isError := f.File, f.Severity == model.Error
		if change.HasBase() {
			file = change.WithoutRevision(file)
		}
		switch {
		case clusterctlTemplates[file] && (isError || gate.Approvable(f.Rule)):
			f.Fix = withFirstRemedy(f.Fix, rules[f.Rule], IgnoreTemplate(file))
		case isError && !gate.Enforces(f.Rule) && hasPlaceholderName(f.Object) && isOnlyInPlainUnits(change, f.File):
			f.Fix = withFirstRemedy(f.Fix, rules[f.Rule], gaps.IgnoreUndelivered(f.File))
		}
	}
	return findings
}

// withFirstRemedy offers a remedy before the finding's own advice, or else before that of its rule. It keeps the edits.
func withFirstRemedy(fix *model.Fix, rule model.Meta, remedy string) *model.Fix {
	fix = cmp.Or(fix, &model.Fix{Description: rule.Fix})
	if fix.Description == "" {
		return &model.Fix{Description: remedy, Edits: fix.Edits}
	}
	longer := model.PrependRemedy(fix, remedy)
	longer.Edits = fix.Edits
	return longer
}

var placeholderName = regexp.MustCompile(`[A-Z]{3,}|<.+>`)

// hasPlaceholderName reports whether a person or a script has yet to fill in a name, such as CLUSTER-NAME.
func hasPlaceholderName(o *model.ObjectRef) bool {
	return o != nil && placeholderName.MatchString(o.Name)
}

// isOnlyInPlainUnits reports whether a file is read, and only by units without a Flux or Argo CD object.
func isOnlyInPlainUnits(change *pipeline.Change, file string) bool {
	readers := lists.Filter(change.Units.Head, func(u *target.Unit) bool { return slices.Contains(u.InputFiles, file) })
	return len(readers) > 0 && !slices.ContainsFunc(readers, (*target.Unit).IsControllerManaged)
}

// IgnoreTemplate is the remedy for a template of clusterctl.
func IgnoreTemplate(file string) string {
	return "if you use this clusterctl template only to create new clusters, leave it out with " + shell.Command("--ignore %s", file)
}

// ClusterctlTemplates returns the files of both sides that are clusterctl templates.
func ClusterctlTemplates(change *pipeline.Change) map[string]bool {
	if !change.HasBase() {
		return nil // nothing exists yet, so the gate refuses none
	}

	files := map[string]bool{}
	for _, side := range [][]*target.Unit{change.Units.Head, change.Units.Base} {
		for _, u := range side {
			for _, file := range target.ClusterctlTemplates(u) {
				files[change.WithoutRevision(file)] = true
			}
		}
	}
	return files
}
