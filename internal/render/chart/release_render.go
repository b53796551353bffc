package chart

import (
	"errors"
	"sync"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render/helm"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
)

// renderRelease does what `helm template` does, and puts the objects into out. It then marks the fields
// whose real values may differ: those that depend on random functions, on a suffix of the chart's
// version, or on inputs that cannot be read. After an error, only the `lookup` calls in out.Asked are valid.
func renderRelease(r *render.Recipe, rel *Release, out *render.Output) error {
	c, err := rel.loadChart()
	if err != nil {
		return err
	}
	if c.Library() {
		return errors.New("it is a library chart, and no chart in the repository uses it")
	}

	options, err := renderOptions(r, rel, c)
	if err != nil {
		return err
	}
	if renderAsAddOn(r, rel, c, options, out) {
		return nil
	}
	if rel.CanLookUp {
		options.Lookup = rel.answers.lookupFunction(out)
	}

	result := renderShared(r.Graph, c, options)
	if result.err != nil {
		return result.err
	}
	rendered := new(*result.rendered) // Releases may share the result, but each has its own Failures.
	// Rendering had to assume whether the cluster serves the APIs that it is not known to serve. markVersion
	// renders again, and must assume the same.
	options.OtherAPIs = result.otherAPIs
	noteRendered(r, c, rendered, out)
	if rel.CanLookUp {
		// The marks below use the digest of the release's inputs, so the answers must be in it by now.
		rel.answers.record(out.Asked)
	}

	objects, err := parseRelease(r, rel, rendered, func(m helm.Manifest) []byte { return m.Text })
	out.Add(objects)
	if err != nil {
		return err
	}
	markRandomFields(r, rel, rendered, out)
	if rendered.Failures.WithVersionSuffix, err = markVersion(r, rel, c, options, out); err != nil {
		return err
	}
	if rel.afterRender != nil {
		rel.afterRender(c, rendered, out)
	}
	markUnknown(r, rel, c, options, rendered, out)
	return nil
}

// renderOptions returns the options of a release with its values, and with the capabilities of its cluster.
func renderOptions(r *render.Recipe, rel *Release, c *helm.Chart) (helm.Release, error) {
	options, err := withValues(r, rel, c, rel.Release)
	if err != nil {
		return helm.Release{}, err
	}
	options.Helm3 = r.UsesHelm3()
	setCapabilities(r, rel, &options, surveyOf(r.Graph, c))
	return options, nil
}

// noteRendered records what a render has shown besides its objects.
func noteRendered(r *render.Recipe, c *helm.Chart, rendered *helm.Output, out *render.Output) {
	if rendered.MayDifferInHelm3 {
		r.StepState.NoteHelmDifference()
	}
	for _, value := range rendered.Credentials { // keep passwords and the like out of reports
		r.Graph.ConcealValue("", value)
	}
	out.Chart, out.ChartVersion = c.Name(), c.Version()
}

func (rel *Release) loadChart() (*helm.Chart, error) {
	if rel.FollowsLock && rel.Chart.loadLocked != nil {
		return rel.Chart.loadLocked()
	}
	return rel.Chart.Load()
}

// parseRelease parses the rendered manifests and runs the post-renderers. text picks the version of
// each manifest to parse.
func parseRelease(r *render.Recipe, rel *Release, rendered *helm.Output, text func(helm.Manifest) []byte) ([]*model.Object, error) {
	var objects []*model.Object
	for _, m := range rendered.Manifests {
		output := text(m)
		f := parseOutput(r.Graph, m.Template, output)
		shared := sync.OnceValue(func() []byte { return sharedText(r.Graph, output) })
		if f.Err != nil {
			fault := helm.NewFault(m.Template, "its output is "+f.Err.Problem)
			if rel.HasUnknownValues && hasPlainSyntaxError(f) { // the real values may give valid YAML
				fault.Err = helm.ErrMissingValues
			}
			return nil, fault
		}
		r.StepState.NoteSkipped(manifest.SkippedIn(f))
		for _, o := range f.Objects {
			if !rel.isApplied(o) {
				continue
			}
			if o.GroupKind() == model.CRDKind {
				r.StepState.NoteCRDText(o.Name, shared())
			}
			if len(o.Duplicates) > 0 {
				o = model.WithDisputes(model.NewObject(manifest.LastKeyWins(o.Value).Node(), o.Origin), model.Disputes(o))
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

// hasPlainSyntaxError reports whether a text is invalid YAML, rather than beyond the parser's limits.
func hasPlainSyntaxError(f *manifest.File) bool { return f.Err != nil && !f.Unsafe }

// dropUnparsed empties the documents that a stand-in for an unknown value may have made invalid YAML.
// They are then reported as not rendered, instead of failing the whole release.
func dropUnparsed(g *render.Graph, rendered *helm.Output) {
	for i, m := range rendered.Manifests {
		hasStandIns := m.Documents != nil
		if !hasStandIns || parseOutput(g, m.Template, m.Text).Err == nil {
			continue
		}
		var text []byte
		for j, d := range m.Documents {
			parsed := g.Parse(m.Template, []byte(d.Text), manifest.WithoutPositions)
			if hasPlainSyntaxError(parsed) && d.Uncertain() {
				m.Documents[j].Text = ""
			} else {
				text = append(append(text, "---\n"...), d.Text...)
			}
		}
		rendered.Manifests[i].Text = text
	}
}
