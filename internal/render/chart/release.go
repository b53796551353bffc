package chart

import (
	"encoding/base64"
	"errors"
	"path"
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/tree"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render/helm"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render/partial"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// Release is a chart with the options with which one unit, such as a HelmRelease, renders it.
type Release struct {
	helm.Release
	Chart *Chart
	// Source is nil for a published chart.
	Source     *render.Source
	ReadValues func(*helm.Chart) (Values, error)
	// ReadOverrides is set if a source of values cannot be read. It returns the values that override
	// that source.
	ReadOverrides func(*helm.Chart) (Values, error)
	// ValuesRemedy, if set, says what the user can do about values that are missing or cannot be read.
	ValuesRemedy string
	// DefaultFiles replace the chart's values.yaml.
	DefaultFiles     []string
	OptionalDefaults bool
	// FollowsLock is true if a Chart.lock counts even when it is out of date, as it does under Flux.
	FollowsLock bool
	// CanLookUp is true if `lookup` reaches a cluster, as it does under Flux.
	CanLookUp bool
	// TemplateOnly is true under Argo CD, which takes the output of helm template and runs
	// hooks in its own way. SkipTests is the option of that command.
	TemplateOnly, SkipTests bool
	// Incomplete is true if some values are not known, so that a failure proves nothing.
	Incomplete bool
	// Substituted are secrets among the values that are masked as variables already.
	Substituted []string
	// PostRender, if set, edits the objects. PostRenderers are the texts that say how.
	PostRender    func([]*model.Object) ([]*model.Object, error)
	PostRenderers []string
	// VersionSuffix, if set, reports whether the controller changes the build metadata of the chart's
	// version, and returns the mark for the fields that depend on that.
	VersionSuffix func(*helm.Chart) (mark render.Opaque, changes bool)

	answers *lookupAnswers
	// afterRender, if set, can add to the output.
	afterRender func(*helm.Chart, *helm.Output, *render.Output)
}

// Plan adds to a unit's recipe the step that renders a release. If rendering fails, the step outputs a
// gap (a part that is not rendered) in place of the objects.
func Plan(r *render.Recipe, rel *Release) {
	r.UseChart(rel.Chart)
	if def := r.Definition(); def != nil {
		rel.Substituted = append(rel.Substituted, def.Secrets...)
	}
	rel.Sensitive = append(rel.Sensitive, rel.Substituted...)
	if rel.CanLookUp { // the results of `lookup` become inputs of the unit
		rel.answers = &lookupAnswers{recipe: r, found: map[partial.Call]partial.Answer{}}
		r.LookupResults = rel.answers.record
	}
	if rel.CanLookUp && rel.Chart.usesLookup { // any file may deliver what it looks up
		r.RecordPossibleInput(r.Graph.EveryManifest())
	}
	r.AddStep(func(out *render.Output) {
		if !shouldRenderChart(r.Graph, rel.Chart) {
			return
		}
		releaseOutput := new(render.Output)
		if err := renderRelease(r, rel, releaseOutput); err != nil {
			releaseOutput = &render.Output{Asked: releaseOutput.Asked, Gaps: []render.Gap{releaseGap(r, rel, err)}}
			narrowReleaseGap(r, rel, releaseOutput)
		}

		out.Unbounded = out.Unbounded || releaseOutput.Unbounded
		out.Chart, out.ChartVersion = releaseOutput.Chart, releaseOutput.ChartVersion
		if rel.CanLookUp {
			out.Asked = append(out.Asked, releaseOutput.Asked...)
			out.Answered = rel.answers.record(out.Asked)
			releaseOutput.DefaultNamespace(rel.Namespace)
		}
		concealValues(r, rel, releaseOutput)

		if rel.Source != nil {
			out.Merge(releaseOutput, rel.Source)
			return
		}
		// The user cannot open the files of a published chart, so positions name the Flux or Argo CD object.
		file := r.Definition().At(r.Definition().Value).File
		for _, o := range releaseOutput.Objects {
			o.Origin.File = file
		}
		out.Objects = append(out.Objects, releaseOutput.Objects...)
		out.Gaps = append(out.Gaps, releaseOutput.Gaps...)
	})
}

// concealValues masks the secrets that a chart copies out of Secrets, also where it
// encodes them or changes their case.
func concealValues(r *render.Recipe, rel *Release, out *render.Output) {
	for _, value := range rel.Sensitive {
		for _, form := range lists.Distinct([]string{value, strings.ToLower(value), strings.ToUpper(value), base64.StdEncoding.EncodeToString([]byte(value))}) {
			copied := slices.ContainsFunc(out.Objects, func(o *render.Object) bool { return o.Kind != manifest.Secret.Kind && o.Mentions(form) })
			if copied && !slices.Contains(rel.Substituted, form) {
				r.Graph.ConcealValue("SECRET", form)
			}
		}
	}
}

// releaseGap turns a render error into a gap. Its cause tells a broken chart from a chart that rejects
// its values, and from one that may only lack the values that cannot be read here.
func releaseGap(r *render.Recipe, rel *Release, err error) render.Gap {
	if _, remote := errors.AsType[*render.RemoteError](err); remote {
		return render.UnavailableGap(err)
	}
	gap := render.UnavailableGap(err)
	if failed, ok := helm.AsFault(err); ok {
		gap = render.NewGap(failed.Problem, "repair the chart or its values")
		gap.Position = failed.Position
		switch {
		case !errors.Is(failed, helm.ErrMissingValues):
			gap.Cause = render.Broken
		case rel.Incomplete:
			gap.Cause = render.LacksValues
		default:
			gap.Cause = render.RejectsValues
		}
		if errors.Is(failed, helm.ErrLimit) {
			gap.Err = tree.ErrLimit
		}
		if rel.Source == nil {
			gap.Position = model.Position{}
			gap.Reason = failed.Error()
		}
	} else if invalid, ok := errors.AsType[*manifest.Error](err); ok {
		gap = render.BrokenGap(invalid)
		if rel.Incomplete {
			gap.Cause = render.RejectsValues
		}
	}
	needsValues := gap.Cause == render.LacksValues || gap.Cause == render.RejectsValues
	if needsValues && r.Definition() == nil {
		gap.Advice.UnrelatedWording = render.OrMarkChartUnrelated
		gap.Advice.Remedy = giveValues
		gap.Advice.MayBeUnrelated = true
	}
	if needsValues && rel.ValuesRemedy != "" {
		gap.Advice.Remedy += "; " + rel.ValuesRemedy
	}
	return gap
}

// narrowReleaseGap limits the gap of a failed release, out.Gaps[0], to the objects that the text of its
// chart could produce. So a failing add-on does not count as a possible change of machines.
func narrowReleaseGap(r *render.Recipe, rel *Release, out *render.Output) {
	c, err := rel.loadChart()
	if err != nil {
		return
	}
	var options helm.Release
	if setValues(r, rel, c, &options) != nil {
		// A values file is missing or broken. r.Content already classifies the text of all values files.
		if hasOnlyConfigMapsAndSecrets := r.Content&^manifest.Values == 0; hasOnlyConfigMapsAndSecrets {
			out.Gaps[0].Bounds = GapBounds(r.Graph, c, rel.Incomplete)
		}
		return
	}
	out.Gaps[0].Bounds = boundsOf(r.Graph, c, visibleTexts(rel, options)).gapBounds(hiddenInputsOf(r, rel, options))
	out.Unbounded = out.Gaps[0].Extent != render.OnlyListed // hidden values may affect machines
}

func (rel *Release) loadChart() (*helm.Chart, error) {
	if rel.FollowsLock && rel.Chart.loadLocked != nil {
		return rel.Chart.loadLocked()
	}
	return rel.Chart.Load()
}

// renderRelease renders a release into out, and marks the fields that depend on unknown inputs.
func renderRelease(r *render.Recipe, rel *Release, out *render.Output) error {
	c, err := rel.loadChart()
	if err != nil {
		return err
	}
	if c.Library() {
		return errors.New("it is a library chart, and no chart in the repository uses it")
	}

	options := rel.Release
	options.Helm3 = r.UsesHelm3()
	if err := setValues(r, rel, c, &options); err != nil {
		return err
	}
	setCapabilities(r, rel, &options, surveyOf(r.Graph, c))
	if rel.CanLookUp {
		options.Lookup = rel.answers.lookupFunction(out)
	}

	result := renderShared(r.Graph, c, options)
	if result.err != nil {
		return result.err
	}
	rendered := result.rendered
	options.OtherAPIs = result.otherAPIs
	if rendered.MayDifferInHelm3 {
		r.StepState.NoteHelmDifference()
	}
	for _, value := range rendered.Credentials {
		r.Graph.ConcealValue("", value)
	}
	out.Chart, out.ChartVersion = c.Name(), c.Version()
	if rel.CanLookUp {
		rel.answers.record(out.Asked) // the tokens of unknown fields below include the unit's digest
	}

	objects, err := parseRelease(r, rel, rendered, func(m helm.Manifest) []byte { return m.Text })
	out.Add(objects)
	if err != nil {
		return err
	}
	markRandomFields(r, rel, rendered, out)
	if err := markVersion(r, rel, c, options, out); err != nil {
		return err
	}
	if rel.afterRender != nil {
		rel.afterRender(c, rendered, out)
	}
	markUnknown(r, rel, c, options, rendered, out)
	return nil
}

// dropUnparsed removes the documents that are invalid YAML with the placeholders for unknown values.
// Each later becomes a gap.
func dropUnparsed(g *render.Graph, rendered *helm.Output) {
	for i, m := range rendered.Manifests {
		if m.Documents == nil || parseOutput(g, m.Template, m.Text).Err == nil {
			continue
		}
		var text []byte
		for j, d := range m.Documents {
			if f := g.Parse(m.Template, []byte(d.Text), 0); f.Err != nil && !f.Unsafe && d.Uncertain() {
				m.Documents[j].Text = ""
			} else {
				text = append(append(text, "---\n"...), d.Text...)
			}
		}
		rendered.Manifests[i].Text = text
	}
}

func (rel *Release) readDefaults(c *helm.Chart) (Values, error) {
	var files []render.File
	for _, name := range rel.DefaultFiles {
		text, found := c.File(path.Clean(name))
		if rel.Source != nil {
			var err error
			text, err = rel.Source.Tree.ReadFile(name)
			found = err == nil
		}
		if found {
			files = append(files, render.File{Name: name, Text: text})
		} else if !rel.OptionalDefaults {
			return nil, manifest.Errorf(model.Position{}, "the values file %s does not exist", name)
		}
	}
	if files == nil {
		return nil, nil
	}
	return MergeFiles(files)
}

// parseRelease parses the rendered manifests and runs the post-renderers. text picks the version of
// each manifest to parse.
func parseRelease(r *render.Recipe, rel *Release, rendered *helm.Output, text func(helm.Manifest) []byte) ([]*model.Object, error) {
	var objects []*model.Object
	for _, m := range rendered.Manifests {
		f := parseOutput(r.Graph, m.Template, text(m))
		if f.Err != nil {
			fault := helm.NewFault(m.Template, "its output is "+f.Err.Problem)
			if rel.Incomplete && !f.Unsafe {
				fault.Err = helm.ErrMissingValues
			}
			return nil, fault
		}
		for _, o := range f.Objects {
			if !rel.isApplied(o) {
				continue
			}
			if len(o.Duplicates) > 0 {
				o = model.NewObject(manifest.LastKeyWins(o.Value).Node(), o.Origin)
			}
			copied := *o
			copied.Origin.Template = m.Template
			objects = append(objects, &copied)
		}
	}
	if rel.PostRender != nil {
		return rel.PostRender(objects)
	}
	return objects, nil
}
