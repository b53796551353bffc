package checkrun

import (
	"io"
	"path"
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/module"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/coverage"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/modulelint"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/workdir"
)

// checkLint lints the Terraform pool modules in folders and in ConfigMaps.
func (r reader) checkLint(all *contents) (groupResult, error) {
	inFolders, err := r.lintFolders(all.folders)
	if err != nil {
		return groupResult{}, err
	}
	inConfigMaps, _, err := r.linter().ConfigMaps(all.manifests())
	if err != nil {
		return groupResult{}, err
	}

	modules := slices.Concat(inFolders, inConfigMaps)
	out := groupResult{Result: modulelint.Report(modules).Result}
	out.lintedDirs = lists.Map(inFolders, func(m *modulelint.Module) string { return workdir.RelativePath(m.Name()) })
	// Lint withholds a finding that is only the symptom of another. It is shown if that other one is suppressed.
	out.headSuppressions.Symptoms = modulelint.Symptoms(modules)

	// A change must not suppress its own findings, so collect the suppression comments from both before
	// and after it.
	out.headSuppressions.Comments = modulelint.Comments(modules)
	for _, m := range modules {
		textBeforeChange := func(file string) string { return all.baseText(m, file) }
		out.baseSuppressions.Comments = append(out.baseSuppressions.Comments, m.CommentsIn(textBeforeChange)...)
	}

	// A part of the input that could not be read may hide a whole module, so the report must name it.
	var missed []model.NotEvaluated
	for _, part := range all.unreadParts {
		missed = append(missed, model.NotEvaluated{ID: "lint-check", Because: "Terraform modules are not linted in " + part.what, How: part.how})
	}
	out.coverage = coverage.Result{Examined: len(modules), Gaps: coverage.NewGaps(coverage.Subject, missed...)}
	return out, nil
}

func (r reader) linter() modulelint.Linter {
	return modulelint.Linter{Runtime: module.Terraform, Ignore: r.Policy.options.Ignore, Log: io.Discard}
}

// baseText returns a file of a Terraform module as it was before the change, or "" if the file is new. It is
// only searched for the suppression comments that existed already, so it may join several candidates.
func (c *contents) baseText(m *modulelint.Module, file string) string {
	if m.ConfigMap != nil {
		i := slices.IndexFunc(c.objects, func(o objectChange) bool { return o.head.Object == m.ConfigMap })
		return c.objects[i].baseConfigMapText(file)
	}
	for _, f := range c.folders {
		if inside, ok := workdir.PathWithin(f.head.root, m.Tree.DisplayPath(file)); ok && f.base.tree != nil {
			return f.baseFileText(inside)
		}
	}
	return ""
}

// baseConfigMapText returns the previous text of a ConfigMap's file. If the ConfigMap is renamed, it joins that
// file from all removed ones.
func (o objectChange) baseConfigMapText(file string) string {
	if o.base != nil {
		return string(modulelint.FilesOf(o.base.Object)[file])
	}
	var text []byte
	for _, removed := range o.renameCandidates {
		text = append(text, modulelint.FilesOf(removed.Object)[file]...)
	}
	return string(text)
}

// baseFileText returns the previous text of a file. If the file is new, it joins the removed files of the
// same name, since the module may have moved.
func (f folder) baseFileText(name string) string {
	if text, err := f.base.tree.ReadFile(name); err == nil {
		return string(text)
	}
	var text []byte
	for _, other := range f.base.tree.Files(".") {
		if path.Base(other) == path.Base(name) && !f.head.tree.Exists(other) {
			removed, _ := f.base.tree.ReadFile(other) // an unreadable file contributes no suppressions
			text = append(text, removed...)
		}
	}
	return string(text)
}
