package chart

import (
	"encoding/base64"
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render/helm"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// Release is a chart with the options with which one unit, such as a HelmRelease, renders it.
type Release struct {
	helm.Release
	Chart *Chart
	// Source is the git source that holds the chart. It is nil for a chart from a chart repository.
	Source *render.Source
	// ReadValues merges all values that can be read. A published chart is nil if it is not needed.
	ReadValues func(*helm.Chart) (Values, error)
	// ReadOverrides is set if a source of values cannot be read. It returns the values that override
	// that source.
	ReadOverrides func(*helm.Chart) (Values, error)
	// ValuesRemedy, if set, says what the user can do about values that are missing or cannot be read.
	ValuesRemedy string
	// HasValuesOutsideGit is true if a ConfigMap or Secret of values is not in the repository in any form.
	HasValuesOutsideGit bool
	// OrderRemedy, if set, says how to merge the readable values after the unreadable ones, which makes them certain.
	OrderRemedy string
	// DefaultFiles replace the chart's values.yaml. With OptionalDefaults, a missing one is skipped.
	DefaultFiles     []string
	OptionalDefaults bool
	// FollowsLock is true if a Chart.lock counts even when it is out of date, as it does under Flux.
	FollowsLock bool
	// CanLookUp is true if `lookup` reaches a cluster, as it does under Flux.
	CanLookUp bool
	// TemplateOnly is true under Argo CD, which takes the output of helm template and runs
	// hooks in its own way. SkipTests is the option of that command.
	TemplateOnly, SkipTests bool
	// HasUnknownValues is true if some values are not known, so that a failure proves nothing.
	HasUnknownValues bool
	// Substituted are the secrets that Flux put in place of a ${variable}. Reports hide them already.
	Substituted []string
	// PostRender, if set, edits the objects. PostRenderers are the texts that say how.
	PostRender    func([]*model.Object) ([]*model.Object, error)
	PostRenderers []string
	// VersionSuffix, if set, reports whether the controller appends something to the chart's version, as
	// in 1.0.0+0123456789ab. The fields that print the version are then unknown, and get mark.
	VersionSuffix func(*helm.Chart) (mark render.Opaque, changes bool)

	// answers has what the chart's calls of `lookup` find. Plan sets it if CanLookUp is true.
	answers *lookupAnswers
	// afterRender, if set, can add to the output.
	afterRender func(*helm.Chart, *helm.Output, *render.Output)
}

// hasUnreadableSource reports whether a whole source of values is encrypted, or not in the repository.
func (rel *Release) hasUnreadableSource() bool { return rel.ReadOverrides != nil }

// Plan adds the step that renders a release to the recipe r, which runs it only if the output is needed.
// If rendering fails, the output has a render.Gap, which says why, in place of the objects.
func Plan(r *render.Recipe, rel *Release) {
	r.UseChart(rel.Chart)
	if last := len(r.PublishedCharts) - 1; last >= 0 && rel.Source == nil && r.PublishedCharts[last].Value == nil {
		r.PublishedCharts[last].Value = rel.valueWithoutChart // The caller has just recorded this chart.
	}
	if def := r.Definition(); def != nil {
		rel.Substituted = append(rel.Substituted, def.Secrets...)
	}
	rel.Sensitive = append(rel.Sensitive, rel.Substituted...)

	if rel.CanLookUp { // another result of `lookup` is a change of the release
		rel.answers = newLookupAnswers(r)
		r.LookupResults = rel.answers.record
		if rel.Chart.facts.usesLookup { // any file may hold the object that it looks up
			r.RecordPossibleInput(r.Graph.EveryManifest())
		}
	}

	r.AddStep(func(out *render.Output) {
		if shouldRenderChart(r, rel.Chart) {
			addRelease(r, rel, out)
		}
	})
}

// addRelease renders a release and adds the result to out, which may already have that of other
// sources of the same Application.
func addRelease(r *render.Recipe, rel *Release, out *render.Output) {
	own := new(render.Output)
	if err := renderRelease(r, rel, own); err != nil {
		// Keep the calls of `lookup`, since the chart may render once they find something else.
		lookups := own.Asked
		own = failedOutput(r, rel, err)
		own.Asked = lookups
	}

	// Unreadable values in any one source may make the whole output contain machines.
	out.Unbounded = out.Unbounded || own.Unbounded
	out.Chart, out.ChartVersion = own.Chart, own.ChartVersion
	if rel.CanLookUp {
		lookups := slices.Concat(out.Asked, own.Asked)
		digestOfResults := rel.answers.record(lookups)
		out.Asked, out.Answered = lookups, digestOfResults
		own.DefaultNamespace(rel.Namespace) // as Helm does when it installs into a cluster
	}
	concealValues(r, rel, own)

	if rel.Source != nil {
		out.Merge(own, rel.Source)
		return
	}
	// The user cannot open the files of a published chart, so positions name the Flux or Argo CD object.
	file := r.Definition().At(r.Definition().Value).File
	for _, o := range own.Objects {
		o.Origin.File = file
	}
	out.Objects = append(out.Objects, own.Objects...)
	out.Gaps = append(out.Gaps, own.Gaps...)
}

// concealValues masks the secrets that a chart copies out of Secrets, also where it
// encodes them or changes their case.
func concealValues(r *render.Recipe, rel *Release, out *render.Output) {
	for _, value := range rel.Sensitive {
		forms := []string{value, strings.ToLower(value), strings.ToUpper(value), base64.StdEncoding.EncodeToString([]byte(value))}
		for _, form := range lists.Distinct(forms) {
			if slices.Contains(rel.Substituted, form) { // It is already masked.
				continue
			}
			exposesIt := func(o *render.Object) bool { return o.Kind != manifest.Secret.Kind && o.Mentions(form) }
			if slices.ContainsFunc(out.Objects, exposesIt) {
				r.Graph.ConcealValue("SECRET", form)
			}
		}
	}
}
