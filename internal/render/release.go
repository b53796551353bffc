package render

import (
	"cmp"
	"encoding/base64"
	"errors"
	"fmt"
	"maps"
	"path"
	"slices"
	"strings"

	"go.yaml.in/yaml/v3"
	sigsyaml "sigs.k8s.io/yaml"

	"github.com/rollout-pin/kubectl-rollout-pin/checks"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/tree"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render/helm"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render/kustomize"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/revision"
)

// release is a chart with what one unit renders it with.
type release struct {
	helm.Release
	chart *chart
	// origin is nil for a published chart.
	origin *origin
	values func(*helm.Chart) (values, error)
	// overrides is set if a source of values cannot be read. It returns those that take
	// precedence over that source.
	overrides func(*helm.Chart) (values, error)
	// defaults are files that replace the chart's values.yaml.
	defaults         []string
	optionalDefaults bool
	postRenderers    []checks.Value
	// lookups is true if `lookup` reaches a cluster, as it does under Flux.
	lookups bool
	// templateOnly is true under Argo CD, which takes the output of helm template and runs
	// hooks in its own way. skipTests is the option of that command.
	templateOnly, skipTests bool
	// helmChartSpec is a digest of the spec of a HelmChart with valuesFiles. Any edit of that
	// raises its generation, which is a part of the chart's version.
	helmChartSpec string
	// perRevision is true if every commit gives the chart another version.
	perRevision bool
	// incomplete is true if some values are not known, so that a failure proves nothing.
	incomplete bool
	// substituted are secrets among the values that are masked as variables already.
	substituted []string
	// rendered, if set, is given the chart and its output.
	rendered func(*helm.Chart, *helm.Output, *output)
}

// release adds the step that renders a release.
func (r *recipe) release(rel *release) {
	r.chart = rel.chart
	if def := r.node.def; def != nil {
		rel.substituted = append(rel.substituted, def.secrets...)
	}
	rel.Sensitive = append(rel.Sensitive, rel.substituted...)
	r.step(func(out *output) {
		if !r.graph.wantsChart(rel.chart) {
			return
		}
		part := new(output)
		if err := r.renderRelease(rel, part); err != nil {
			part = &output{chartFacts: chartFacts{asked: part.asked}, gaps: []Gap{r.releaseGap(rel, err)}}
			r.boundRelease(rel, part)
		}
		out.asked, out.unbounded = append(out.asked, part.asked...), out.unbounded || part.unbounded
		out.answered = r.dependOnAnswers(out.asked)
		if out.chart, out.chartVersion = part.chart, part.chartVersion; rel.lookups {
			part.defaultNamespace(rel.Namespace)
		}
		r.concealValues(rel, part)
		if rel.origin != nil {
			out.merge(part, rel.origin)
			return
		}
		// The files of a published chart are not at hand, so positions name the definition.
		file := r.node.def.At(r.node.def.Value).File
		for _, o := range part.objects {
			o.Origin.File = file
		}
		out.objects, out.gaps = append(out.objects, part.objects...), append(out.gaps, part.gaps...)
	})
}

// concealValues masks the secrets that a chart copies out of Secrets, also where it
// encodes them or changes their case.
func (r *recipe) concealValues(rel *release, out *output) {
	for _, value := range rel.Sensitive {
		for _, form := range lists.Distinct([]string{value, strings.ToLower(value), strings.ToUpper(value), base64.StdEncoding.EncodeToString([]byte(value))}) {
			copied := slices.ContainsFunc(out.objects, func(o *Object) bool { return o.Kind != manifest.Secret.Kind && o.Mentions(form) })
			if copied && !slices.Contains(rel.substituted, form) {
				r.graph.conceal("SECRET", form)
			}
		}
	}
}

func (r *recipe) releaseGap(rel *release, err error) Gap {
	if _, remote := errors.AsType[*remoteError](err); remote {
		return unavailable(err)
	}
	gap := unavailable(err)
	if failed, ok := helm.AsFault(err); ok {
		gap = Gap{Position: failed.Position, Reason: failed.Problem, How: "repair the chart or its values"}
		gap.Values = errors.Is(failed, helm.ErrMissingValues)
		gap.Broken = !gap.Values || !rel.incomplete
		if errors.Is(failed, helm.ErrLimit) {
			gap.Err = tree.ErrLimit
		}
		if rel.origin == nil {
			gap.Position, gap.Reason = checks.Position{}, failed.Error()
		}
	} else if invalid, ok := errors.AsType[*manifest.Error](err); ok {
		gap = broken(invalid)
		gap.Values = rel.incomplete
	}
	if gap.Values && r.node.def == nil {
		gap.How = giveValues
	}
	return gap
}

// boundRelease says what a release that does not render could hold, if its chart is at hand.
func (r *recipe) boundRelease(rel *release, out *output) {
	c, err := r.loadChart(rel)
	if err != nil {
		return
	}
	var options helm.Release
	if r.setValues(rel, c, &options) != nil {
		// A values file is missing or broken. The content of the unit covers the text of all of them.
		if r.content&^manifest.Values == 0 {
			out.gaps[0] = r.bound(out.gaps[0], c, rel.incomplete)
		}
		return
	}
	text, err := sigsyaml.Marshal([]values{options.Values, options.Defaults})
	if err != nil {
		return
	}
	texts := append(lists.Map(rel.postRenderers, func(v checks.Value) string { return manifest.Canonical(v) }), string(text))
	hidden := r.node.def != nil && rel.incomplete || whyHidden(string(text)) != ""
	out.gaps[0] = r.bound(out.gaps[0], c, hidden, texts...)
	out.unbounded = !out.gaps[0].Bounded
}

func (r *recipe) loadChart(rel *release) (*helm.Chart, error) {
	if def := r.node.def; def != nil && def.GroupKind() == manifest.HelmRelease && rel.chart.loadLocked != nil {
		return rel.chart.loadLocked()
	}
	return rel.chart.load()
}

func (r *recipe) renderRelease(rel *release, out *output) error {
	c, err := r.loadChart(rel)
	if err != nil {
		return err
	}
	if c.Library() {
		return errors.New("it is a library chart, and no chart in the repository uses it")
	}
	options := rel.Release
	if err := r.setValues(rel, c, &options); err != nil {
		return err
	}
	if r.setCapabilities(&options, r.graph.survey(c)); rel.lookups {
		options.Lookup = r.lookupFunction(out)
	}
	rendered, err := r.renderBothWays(c, &options)
	if err != nil {
		return err
	}
	for _, value := range rendered.Credentials {
		r.graph.conceal("", value)
	}
	out.chart, out.chartVersion = c.Name(), c.Version()
	r.dependOnAnswers(out.asked) // the tokens below hold the digest
	r.dropUnparsed(rendered)
	objects, err := r.parseRelease(rel, rendered, func(m helm.Manifest) []byte { return m.Text })
	if out.add(objects); err != nil {
		return err
	}
	r.markUnstable(rel, rendered, out)
	if err := r.markVersion(rel, c, options, out); err != nil {
		return err
	}
	if rel.rendered != nil {
		rel.rendered(c, rendered, out)
	}
	r.markUnknown(rel, options.Values, rendered, out)
	if rendered.Undetermined != "" {
		gap := Gap{Reason: "it is not known what depends on its hidden inputs: " + rendered.Undetermined, How: reviewIt, Latent: true, HidesObjects: true}
		gap = r.bound(gap, c, true, fmt.Sprint(options.Values))
		out.gaps, out.unbounded = append(out.gaps, gap), out.unbounded || !gap.Bounded
	}
	return nil
}

// dropUnparsed leaves out the documents that are no YAML with their stand-ins. Each becomes a
// gap of its template.
func (r *recipe) dropUnparsed(rendered *helm.Output) {
	for i, m := range rendered.Manifests {
		if m.Documents == nil || r.graph.Parse(m.Template, m.Text, 0).Err == nil {
			continue
		}
		var text []byte
		for j, d := range m.Documents {
			if f := r.graph.Parse(m.Template, []byte(d.Text), 0); f.Err != nil && !f.Unsafe && d.Uncertain() {
				m.Documents[j].Text = ""
			} else {
				text = append(append(text, "---\n"...), d.Text...)
			}
		}
		rendered.Manifests[i].Text = text
	}
}

func (rel *release) readDefaults(c *helm.Chart) (values, error) {
	var files []File
	for _, name := range rel.defaults {
		text, found := c.File(path.Clean(name))
		if rel.origin != nil {
			var err error
			text, err = rel.origin.tree.ReadFile(name)
			found = err == nil
		}
		if found {
			files = append(files, File{name, text})
		} else if !rel.optionalDefaults {
			return nil, manifest.Errorf(checks.Position{}, "the values file %s does not exist", name)
		}
	}
	if files == nil {
		return nil, nil
	}
	return valuesFiles(files)
}

// parseRelease reads one text of every template and runs the post-renderers.
func (r *recipe) parseRelease(rel *release, rendered *helm.Output, text func(helm.Manifest) []byte) ([]*checks.Object, error) {
	var objects []*checks.Object
	for _, m := range rendered.Manifests {
		f := r.graph.Parse(m.Template, text(m), 0)
		if f.Err != nil {
			fault := helm.NewFault(m.Template, "its output is "+f.Err.Problem)
			if rel.incomplete && !f.Unsafe {
				fault.Err = helm.ErrMissingValues
			}
			return nil, fault
		}
		for _, o := range f.Objects {
			if !rel.keeps(o) {
				continue
			}
			if len(o.Duplicates) > 0 {
				o = checks.NewObject(manifest.LastKeyWins(o.Value).Node(), o.Origin)
			}
			o.Origin.Template = m.Template
			objects = append(objects, o)
		}
	}
	for _, renderer := range rel.postRenderers {
		var err *manifest.Error
		if objects, err = r.postRender(objects, renderer.Find("kustomize")); err != nil {
			err.Position = r.node.def.At(renderer)
			return nil, err
		}
	}
	return objects, nil
}

// templateKey carries an object's template through a post-renderer.
var templateKey = []string{"metadata", "annotations", "rollout-pin.dev/template"}

func (r *recipe) postRender(objects []*checks.Object, spec checks.Value) ([]*checks.Object, *manifest.Error) {
	if len(objects) == 0 {
		return nil, nil
	}
	var text []byte
	for _, o := range objects {
		marked := manifest.Edited(o, func(root *yaml.Node) { manifest.Set(root, templateKey, manifest.String(o.Origin.Template)) })
		document, err := yaml.Marshal(marked.Node())
		if err != nil {
			return nil, &manifest.Error{Problem: "the chart's output cannot be written as YAML", Err: err}
		}
		text = append(append(text, "---\n"...), document...)
	}
	// Only the objects that matter are here, so a patch for another kind would not match.
	matters := func(patch checks.Value) bool {
		text, _ := manifest.JSON(patch) // a patch that cannot be read matches nothing
		return patch.Find("target").Exists() || len(r.graph.Parse("patch.yaml", []byte(cmp.Or(patch.Find("patch").Text(), string(text))), 0).Objects) > 0
	}
	kept := overlay{base: spec}
	for _, field := range []string{"patches", "patchesStrategicMerge"} {
		kept.set(sequence(nodes(lists.Filter(spec.Find(field).Items(), matters))), field)
	}
	t := revision.FromFiles(map[string][]byte{"chart.yaml": text})
	var k overlay
	k.extend("resources", []*yaml.Node{manifest.String("chart.yaml")})
	k.flux(kept.value(), t, ".")
	built, err := kustomize.Load(t, &manifest.Store{Parse: r.graph.Parse}, ".", k.value()).YAML()
	return lists.Map(r.graph.Parse("", built, 0).Objects, func(o *checks.Object) *checks.Object {
		template, mark := cmp.Or(o.Find(templateKey...).Text(), objects[0].Origin.Template), templateKey
		if len(maps.Collect(o.Find(mark[:2]...).Fields())) == 1 && o.Find(mark...).Exists() {
			mark = mark[:2]
		}
		o.Origin = checks.Origin{File: template, Template: template}
		return manifest.Edited(o, func(root *yaml.Node) { manifest.Set(root, mark, nil) })
	}), err
}
