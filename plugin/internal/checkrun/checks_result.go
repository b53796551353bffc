package checkrun

import (
	"cmp"
	"path"
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/module"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/coverage"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/report/check"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/suppression"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/workdir"
)

// groupResult is what one group of `--checks render,lint,explain` found, and what it examined.
type groupResult struct {
	model.Result
	coverage coverage.Result
	// These are the annotations and comments that may suppress the findings, after and before the change.
	// Both are needed to notice a change that suppresses its own finding.
	headSuppressions, baseSuppressions suppression.RunInputs
	// lintedDirs are the folders of the Terraform modules that the group lint has read.
	lintedDirs []string
}

// extraChecks joins the results of the groups of --checks.
type extraChecks struct {
	model.Result
	// coverage is keyed by the name of the group.
	coverage                           map[string]coverage.Result
	headSuppressions, baseSuppressions suppression.RunInputs
	lintedDirs                         []string
}

func (o *extraChecks) add(group string, more groupResult) {
	o.coverage[group] = more.coverage
	o.Merge(more.Result)
	o.headSuppressions = o.headSuppressions.With(more.headSuppressions)
	o.baseSuppressions = o.baseSuppressions.With(more.baseSuppressions)
	o.lintedDirs = append(o.lintedDirs, more.lintedDirs...)
}

// addTo adds the findings that the report does not have yet. Duplicates arise because explain shares
// rules with check.
func (o *extraChecks) addTo(doc *check.Check) {
	type identity struct {
		rule, message string
		object        model.ObjectRef
		at            model.Position
	}
	identify := func(f *model.Finding) identity {
		return identity{f.Rule, f.Message, *cmp.Or(f.Object, &model.ObjectRef{}), f.Position}
	}

	reported := map[identity]bool{}
	for _, f := range doc.Findings() {
		reported[identify(f)] = true
	}
	added := model.Result{NotEvaluated: o.NotEvaluated}
	for _, f := range o.Findings {
		if !reported[identify(&f)] {
			added.Findings = append(added.Findings, f)
		}
	}
	doc.Merge(added)

	// A changed file that nothing renders is reported as unread (PassesUnread). Clear that mark for the
	// files of linted modules, since lint has read them.
	for i, c := range doc.Changes {
		if c.PassesUnread && o.hasLinted(c.Name) {
			doc.Changes[i].PassesUnread = false
		}
	}
}

func (o *extraChecks) hasLinted(file string) bool {
	isCode := module.IsModuleFile(path.Base(file)) || path.Ext(file) == ".tftpl"
	return isCode && slices.Contains(o.lintedDirs, workdir.RelativePath(path.Dir(file)))
}
