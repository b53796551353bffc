package kustomization

import (
	"bytes"
	"cmp"
	"errors"

	"sigs.k8s.io/kustomize/api/konfig"
	"sigs.k8s.io/kustomize/kyaml/kio"
	"sigs.k8s.io/kustomize/kyaml/yaml"
	"sigs.k8s.io/kustomize/kyaml/yaml/merge2"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/wellknown"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render/chart"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render/helm"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render/kustomize"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/revision"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// planHelmChart records an entry of helmCharts as an input of the unit. It returns the function that
// renders the chart as `kustomize build --enable-helm` would, and supplies the output to the build.
func planHelmChart(r *render.Recipe, s *render.Source, o kustomize.Omission) supplier {
	entry := o.Chart
	spec := entry.Spec
	names, remote := r.Names, r.Remote
	var c *chart.Chart
	if entry.Dir != "" {
		c = chart.Local(r, s, entry.Dir)
		r.Content |= chart.ContentNamedInFiles(s, append([]string{entry.ValuesFile}, entry.AdditionalValues...))
	} else {
		content := r.Content
		c = chart.Remote(r, spec.Find("repo").Text(), spec.Find("name").Text(), cmp.Or(spec.Find("version").Text(), "*"))
		r.Content = content
		r.WillDownload(o.Name, c.Prefetch)
	}
	// Recording the chart added its name to the unit, and may have marked the unit as remote. Undo
	// that, so that --unrelated with the chart's name leaves out only the chart and not the whole
	// kustomization.
	r.Names, r.Remote = names, remote
	r.UseResourceChart(o.Name, c)
	if hasMachineValues(s.Tree, entry) {
		r.NoteMachineValues()
	}
	options := helm.Release{
		Name: spec.Find("releaseName").Text(), Namespace: entry.Namespace, KubeVersion: spec.Find("kubeVersion").Text(),
		APIVersions: manifest.StringItems(spec.Find("apiVersions")), IncludeCRDs: manifest.IsTrue(spec.Find("includeCRDs")),
	}
	isSkipped := r.SkipsDownload(o.Name)
	return func(plan *kustomize.Plan) error {
		if isSkipped && !c.HasPoolsOffline() {
			return errUnrelated
		}

		loaded, err := c.Load()
		if err != nil {
			return err
		}
		options.Values, err = helmChartValues(r, s.Tree, entry, loaded)
		if err != nil {
			return err
		}
		if len(options.APIVersions) == 0 {
			options.APIVersions = chart.MachineAPIs(r.Graph, loaded)
		}
		options.Helm3 = r.UsesHelm3()
		rendered, err := loaded.Render(r.Graph.Context(), options)
		if err != nil {
			return err
		}
		if rendered.MayDifferInHelm3 {
			r.StepState.NoteHelmDifference()
		}
		text, err := joinChartOutput(r, rendered, manifest.IsTrue(spec.Find("skipHooks")))
		if err == nil {
			plan.Supply(o, text)
		}
		return err
	}
}

func hasMachineValues(t *revision.Tree, entry *kustomize.Chart) bool {
	for _, name := range append([]string{entry.ValuesFile}, entry.AdditionalValues...) {
		text, _ := t.ReadFile(name) // the name is empty for the chart's own values
		if render.HasMachineValues(string(text)) {
			return true
		}
	}
	return render.HasMachineValues(manifest.Canonical(entry.Spec.Find("valuesInline")))
}

func helmChartValues(r *render.Recipe, t *revision.Tree, entry *kustomize.Chart, c *helm.Chart) (chart.Values, error) {
	files := lists.Map(append([]string{entry.ValuesFile}, entry.AdditionalValues...), func(name string) render.File {
		text, _ := t.ReadFile(name) // the plan found it
		if name == "" {
			text, _ = c.File("values.yaml")
		}
		return render.File{Name: name, Text: text}
	})
	files = chart.TrimForHelmVersion(r, files...)
	merged, err := chart.MergeFiles(files)
	inline := entry.Spec.Find("valuesInline")
	if err != nil || inline.Blank() {
		return merged, err
	}
	inlineValues, fileValues := yaml.NewRNode(inline.Node()), yaml.NewMapRNode(nil)
	if parsed, invalid := yaml.Parse(string(files[0].Text)); invalid == nil {
		fileValues = parsed
	}
	switch entry.Spec.Find("valuesMerge").Text() {
	case "replace": // the inline values are used alone
	case "merge":
		inlineValues, err = merge2.Merge(fileValues, inlineValues, yaml.MergeOptions{})
	default:
		inlineValues, err = merge2.Merge(inlineValues, fileValues, yaml.MergeOptions{})
	}
	if err == nil {
		files[0].Text, err = inlineValues.MarshalJSON()
	}
	if err != nil {
		return nil, errors.New("valuesInline cannot be merged with the values file")
	}
	return chart.MergeFiles(files)
}

// joinChartOutput joins a chart's output, marked so that kustomize leaves its namespaces alone.
func joinChartOutput(r *render.Recipe, rendered *helm.Output, skipHooks bool) ([]byte, error) {
	var out bytes.Buffer
	encoder := yaml.NewEncoder(&out)
	for _, m := range rendered.Manifests {
		f := r.Graph.Parse(m.Template, m.Text, 0)
		if f.Err != nil {
			return nil, helm.NewFault(m.Template, "its output is "+f.Err.Problem)
		}
		if m.RandomVariant != nil && f.Content&^manifest.Values != 0 {
			return nil, helm.NewFault(m.Template, "its output depends on a random value or the clock")
		}
		documents, err := (&kio.ByteReader{Reader: bytes.NewReader(m.Text), OmitReaderAnnotations: true}).Read()
		for _, d := range documents {
			if !skipHooks || d.GetAnnotations()[wellknown.HelmHookAnnotation] == "" {
				err = cmp.Or(err, d.PipeE(yaml.SetAnnotation(konfig.HelmGeneratedAnnotation, "true")), encoder.Encode(d.YNode()))
			}
		}
		if err != nil {
			return nil, helm.NewFault(m.Template, "its output is not a list of Kubernetes objects")
		}
	}
	return out.Bytes(), nil
}

// errUnrelated leaves a part out of the build.
var errUnrelated = errors.New("--unrelated names the part")
