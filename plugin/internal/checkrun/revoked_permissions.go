package checkrun

import (
	"reflect"
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout/gate"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/suppress"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/config"
)

// permissionsLeftInJobs fails a change that revokes a standing permission, while a preflight Job in the repository
// keeps its copy. That Job would go on letting such changes sync.
func (p Policy) permissionsLeftInJobs(change *pipeline.Change) (findings []model.Finding) {
	if p.baseTrust == nil {
		return nil
	}
	current := p.editedSettings().Permissions()
	for _, old := range p.base.Permissions() {
		if slices.ContainsFunc(current, func(e suppress.Ignore) bool { return grantsAllOf(e, old) }) {
			continue
		}
		argument := config.FormatPermission(old)
		for _, at := range change.FindInHead(argument, strings.ReplaceAll(argument, "'", "''")) { // The second is in YAML's quotes.
			f := gate.Weakened().Finding("the change revokes or narrows the permission " + old.Path + ", but this preflight Job still has it")
			f.Severity, f.Subject, f.Position = model.Error, "ignore", at
			f.Fix = model.NewFix(model.Remedy{Text: "repeat your preflight init command with --overwrite, and commit the result"})
			findings = append(findings, *f)
		}
	}
	return findings
}

func grantsAllOf(e, old suppress.Ignore) bool {
	lacksAction := slices.ContainsFunc(old.Actions, func(action model.Action) bool { return !slices.Contains(e.Actions, action) })
	lastsAsLong := e.Until == "" || old.Until != "" && e.Until >= old.Until
	return !lacksAction && lastsAsLong && e.Rule == old.Rule && e.Subject == old.Subject && e.File == old.File && reflect.DeepEqual(e.Object, old.Object)
}
