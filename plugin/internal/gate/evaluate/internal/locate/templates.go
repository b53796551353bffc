package locate

import (
	"cmp"
	"path"
	"regexp"
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline/apply"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline/target"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// Trace returns the changed fields that cause a pool's rollout, and points those in templated output at the
// line that the user edited. If a chart renders `name: {{ .Values.image }}` and the name becomes image-8,
// that is the line `image: image-8` in a values file. Helm does not record where a value came from, so Trace
// looks for the value among the edited lines.
//
// If the chart's version changes, Trace also adds that to the explanation (Via) of the cause.
func (l *Locator) Trace(r *rollout.Rollout) []rollout.Cause {
	outcomes := l.mgmt.Scope.Outcomes()
	if len(outcomes) == 0 || len(r.Because) == 0 {
		return r.Because
	}

	pool := l.mgmt.OutcomeOfPool(r)
	causes := slices.Clone(r.Because) // equal Clusters share this slice
	for i, cause := range causes {
		release := cmp.Or(templatingUnit(cause, pool, outcomes), l.substitutingUnit(r, pool, cause))
		if release == nil {
			continue
		}

		causes[i].Position = l.editInUnit(release, r, cause)
		detailsPreviousCause := cause.Inside // a field inside the new template that the previous cause names
		if detailsPreviousCause || r.How == rollout.Deleted {
			continue
		}
		if bump := describeChartUpgrade(release); bump != "" {
			causes[i].Via = append([]string{bump}, cause.Via...)
		}
	}
	return causes
}

// FormerFile returns the file at which v0.16.0 reported the rollout of a pool, or "". An entry of the setting
// ignore may name that file. It must be called before Trace has moved the causes.
func (l *Locator) FormerFile(r *rollout.Rollout) string {
	former, traced := *l, *r
	former.isFormer = true
	traced.Because = former.Trace(r)
	return traced.FindingPosition(model.Position{}).File
}

// editInUnit finds the likeliest edit among the source files of a release, which here is any unit that
// renders objects: a HelmRelease, Kustomization or Application. A cause that already has a line
// moves only to an edit that shows its value, and only if that line is not edited itself.
func (l *Locator) editInUnit(release *target.Unit, r *rollout.Rollout, cause rollout.Cause) model.Position {
	best := release.Position()
	bestScore := cannotBeCause
	if cause.Line > 0 && !inPinnedRevision(release, cause) {
		if !l.isFormer && l.diffs.isEdited(cause.Position) {
			return cause.Position
		}
		best = cause.Position
		bestScore = showsOtherValue - 1 // only a line that contains the value scores higher
	}

	clues := valueClues(cause.Path, l.changedInputs(r))
	for _, file := range sourcesOf(release.Unit) {
		edits := l.diffs.editsOf(file)
		if len(edits) > 0 && !l.isFormer && l.seemsUnused(file, release) {
			edits = lists.Filter(edits, clues.isLineOfValue) // A template may still include it, as a script.
		}
		for _, e := range edits {
			if score := e.score(cause, r, clues); score > bestScore {
				best = e.Position
				bestScore = score
			}
		}
	}

	best = l.inOwnDocument(best, r, cause, clues)
	best.Template = cause.Template
	if best.Template == "" && inPinnedRevision(release, cause) {
		best.Template = cause.File
	}
	return best
}

// seemsUnused reports whether a changed file of a release's chart gives that release nothing that is known.
// Examples are sample values, and the template of another provider.
func (l *Locator) seemsUnused(name string, release *target.Unit) bool {
	file := l.diffs.files[name]
	if !file.IsChartTemplate() {
		return file.IsUnusedValuesIn(release.Unit) && !slices.Contains(chartSelectors, path.Base(name))
	}
	_, text := file.Texts()
	mayComeFromFile := func(o *render.Object) bool { return o.Origin.Template == "" || o.Origin.Template == name }
	return !namedTemplate.Match(text) && !slices.ContainsFunc(release.Objects, mayComeFromFile)
}

// chartSelectors are no values, but choose the dependencies and files that a chart is rendered from.
var chartSelectors = []string{"Chart.lock", "requirements.lock", ".helmignore"}

// namedTemplate finds a definition, which the chart's other templates can include.
var namedTemplate = regexp.MustCompile(`\{\{-?\s*define\s`)

// substitutingUnit returns the Kustomization that substitutes a variable at the position of a cause, in the pool
// or in an object that it uses, or nil.
func (l *Locator) substitutingUnit(r *rollout.Rollout, pool *apply.Outcome, cause rollout.Cause) *target.Unit {
	isCause := func(p model.Placeholder) bool { return p.Position == cause.Position }
	for _, o := range l.changedInputs(r) {
		if l.isFormer && o != pool {
			continue
		}
		for _, delivered := range o.RenderedInHead {
			if delivered.Unit.Definition != nil && slices.ContainsFunc(delivered.Placeholders, isCause) {
				return delivered.Unit
			}
		}
	}
	return nil
}

// describeChartUpgrade returns "" unless a release gets another version of its chart.
func describeChartUpgrade(release *target.Unit) string {
	old := release.OtherSide // the same release before the change
	hadVersion := old != nil && old.ChartVersion != ""
	if !hadVersion || old.ChartVersion == release.ChartVersion {
		return ""
	}
	return "chart " + release.Chart + " " + old.ChartVersion + " -> " + release.ChartVersion
}

// templatingUnit finds the unit whose chart, pinned source or ApplicationSet produced a cause, or nil.
func templatingUnit(cause rollout.Cause, pool *apply.Outcome, outcomes []*apply.Outcome) *target.Unit {
	isDelivered := pool != nil && len(pool.RenderedInHead) > 0
	if isDelivered && producedByUnitOf(pool.RenderedInHead[0], cause) {
		return pool.RenderedInHead[0].Unit
	}
	if !isFromChart(cause) {
		return nil
	}

	// The cause is in another object, such as a machine template that a different chart renders.
	for _, o := range outcomes {
		if !o.Changes() || len(o.RenderedInHead) == 0 {
			continue
		}
		if o.RenderedInHead[0].Origin.Template == cause.Template {
			return o.RenderedInHead[0].Unit
		}
	}
	return nil
}

// isFromChart recognizes the position of Helm output, which names a template but no line.
func isFromChart(cause rollout.Cause) bool { return cause.Template != "" && cause.Line == 0 }

// producedByUnitOf reports whether a cause comes from the unit that delivers the pool: from its chart,
// the ApplicationSet that generates it, or a pinned revision.
func producedByUnitOf(pool target.DeliveredObject, cause rollout.Cause) bool {
	release := pool.Unit
	if isFromChart(cause) {
		return release.Chart != "" && release.Changed()
	}
	isGeneratedBySet := release.ParentUnit != nil && release.ParentUnit.Kind == manifest.ApplicationSet.Kind
	isGeneratedByEditedUnit := cause.Line == 0 && release.Changed() // no file has a line for it
	return isGeneratedBySet || isGeneratedByEditedUnit || inPinnedRevision(release, cause)
}

// inPinnedRevision reports whether a cause lies in a pinned git revision, which is not part of the diff.
// Such a file is named "REF:path".
func inPinnedRevision(release *target.Unit, cause rollout.Cause) bool {
	return slices.ContainsFunc(release.Revisions, func(r render.Revision) bool {
		wasReadFromGit := r.Exact // otherwise the work tree was read in its place
		return wasReadFromGit && strings.Contains(cause.File, r.Ref+":")
	})
}

// sourcesOf lists the files that may contain a unit's values, the likeliest first.
func sourcesOf(release *render.Unit) []string {
	files := slices.Clone(release.InputFiles)
	slices.Reverse(files) // values files are read after the chart
	for _, supplier := range release.Providers {
		files = append(files, supplier.InputFiles...)
	}
	if release.Definition != nil {
		files = append(release.Definition.Files(), files...)
		if len(release.Definition.Placeholders) > 0 || release.Definition.Origin.Template != "" {
			// The HelmRelease itself is templated, so its values may come from whatever renders it.
			files = append(files, sourcesOf(cmp.Or(release.Parent, new(render.Unit)))...)
		}
	}
	return files
}
