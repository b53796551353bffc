package render

import (
	"bytes"
	"cmp"
	"errors"

	"sigs.k8s.io/kustomize/api/konfig"
	"sigs.k8s.io/kustomize/kyaml/kio"
	"sigs.k8s.io/kustomize/kyaml/yaml"
	"sigs.k8s.io/kustomize/kyaml/yaml/merge2"

	"github.com/rollout-pin/kubectl-rollout-pin/checks"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render/fetch"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render/helm"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render/kustomize"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/revision"
)

// supplier gives a plan a part that kustomize may not read itself.
type supplier func(*kustomize.Plan) error

// supplierOf plans a chart in helmCharts, or a remote resource or component. It returns nil for other parts.
func (r *recipe) supplierOf(s *origin, o kustomize.Omission) supplier {
	g := r.graph
	switch {
	case o.Chart != nil && r.node.id.Kind != manifest.Kustomization.Kind: // Flux does not enable Helm
		return r.inflation(s, o)
	case o.Base != nil:
		g.NoteURL(o.Base.URL)
		r.willDownload(o.Name, func() { _, _ = g.downloadCommit(o.Base.URL, o.Base.Ref) })
	case o.URL != "":
		g.NoteURL(o.URL)
		r.willDownload(o.Name, func() { _, _, _ = g.downloadFile(o.URL) })
	default:
		return nil
	}
	return func(plan *kustomize.Plan) error { return g.supplyRemote(plan, o, 0) }
}

func (r *recipe) willDownload(name string, download func()) {
	if !r.graph.unrelated(name) {
		r.downloads = append(r.downloads, download)
	}
}

// remotePatches plans the patches that a kustomization names by their URLs.
func (r *recipe) remotePatches(plan *kustomize.Plan) {
	g := r.graph
	for _, patch := range plan.RemotePatches {
		g.NoteURL(patch.URL)
		r.willDownload(patch.URL, func() { _, _, _ = g.downloadFile(patch.URL) })
	}
	r.step(func(*output) { plan.SupplyPatches(g.remotePatch) })
}

func (g *Graph) remotePatch(url string) ([]byte, error) {
	text, _, err := g.downloadFile(url)
	if err != nil {
		return nil, &remoteError{kustomize.NotFetched(url), url, err}
	}
	return text, nil
}

// remoteGeneratorFiles plans the files of ConfigMaps that a kustomization names by their URLs.
// One that is not available keeps its stand-in, which makes the users of its key unknown.
func (r *recipe) remoteGeneratorFiles(s *origin, plan *kustomize.Plan) {
	g := r.graph
	for _, f := range plan.GeneratorFiles {
		if g.NoteURL(f.URL); g.unrelated(f.URL) {
			continue
		}
		r.willDownload(f.URL, func() { _, _ = g.downloadText(f.URL) })
		r.step(func(out *output) {
			if err := g.supplyGeneratorFile(plan, f); err != nil && !errors.Is(err, fetch.ErrDisabled) {
				gap := unavailable(&remoteError{kustomize.NotFetched(f.URL), f.URL, err})
				gap.Position, gap.Digest, gap.Latent, gap.Bounded = f.Position, manifest.Hash(f.URL), true, true
				out.merge(&output{gaps: []Gap{gap}}, s)
			}
		})
	}
}

func (g *Graph) supplyGeneratorFile(plan *kustomize.Plan, f kustomize.GeneratorFile) error {
	text, err := g.downloadText(f.URL)
	if err == nil {
		plan.SupplyGeneratorFile(f, text)
	}
	return err
}

// maxRemoteDepth bounds remote bases that name further ones.
const maxRemoteDepth = 4

// supplyRemote gives a plan an entry of its resources or components.
func (g *Graph) supplyRemote(plan *kustomize.Plan, o kustomize.Omission, depth int) error {
	if !o.Component {
		text, err := g.remoteResource(o, depth)
		if err == nil {
			plan.Supply(o, text)
		}
		return err
	}
	t, err := g.downloadCommit(o.Base.URL, o.Base.Ref)
	if err != nil {
		return remoteBaseError(o, err)
	}
	component, err := g.remotePlan(t, o, depth)
	if err == nil {
		plan.Mount(o, component)
	}
	return err
}

// remoteResource gets an entry of resources that is a git folder or a file. Some URLs may be either.
func (g *Graph) remoteResource(o kustomize.Omission, depth int) ([]byte, error) {
	if o.Base == nil {
		return g.remoteFile(o)
	}
	t, err := g.downloadCommit(o.Base.URL, o.Base.Ref)
	if err == nil {
		return g.remoteBase(t, o, depth)
	}
	if o.URL != "" && o.Base.Ref == "" {
		if text, notAFile := g.remoteFile(o); notAFile == nil {
			return text, nil
		}
	}
	return nil, remoteBaseError(o, err)
}

func (g *Graph) remoteFile(o kustomize.Omission) ([]byte, error) {
	text, f, err := g.downloadFile(o.URL)
	if err == nil && f.Stats.Documents == 0 {
		err = errors.New("it holds no Kubernetes objects")
	}
	if err != nil {
		return nil, &remoteError{o.Reason, o.Name, err}
	}
	return text, nil
}

func remoteBaseError(o kustomize.Omission, cause error) error {
	url, what := fetch.NormalizeURL(o.Base.URL), "base"
	if o.Component {
		what = "component"
	}
	return &remoteError{"its " + what + " " + url + " is remote", url, cause}
}

func (g *Graph) remoteBase(t *revision.Tree, base kustomize.Omission, depth int) ([]byte, error) {
	plan, err := g.remotePlan(t, base, depth)
	if err != nil {
		return nil, err
	}
	text, fault := plan.YAML()
	if fault != nil {
		return nil, remoteBaseError(base, fault)
	}
	return text, nil
}

// remotePlan plans a folder of another repository, with all that is remote to that.
func (g *Graph) remotePlan(t *revision.Tree, base kustomize.Omission, depth int) (*kustomize.Plan, error) {
	plan := kustomize.Load(t, g.store, (&origin{root: "."}).path(base.Base.Dir), checks.Value{})
	plan.SupplyPatches(g.remotePatch)
	for _, f := range plan.GeneratorFiles {
		_ = g.supplyGeneratorFile(plan, f) // it keeps its stand-in
	}
	var failed error
	for _, o := range plan.Omitted {
		isRemote := o.Base != nil || o.URL != ""
		if !isRemote || depth == maxRemoteDepth {
			return nil, remoteBaseError(base, errors.New(o.Reason))
		}
		// The others are tried too, so that one run names every refused host.
		failed = cmp.Or(failed, g.supplyRemote(plan, o, depth+1))
	}
	if failed == nil && plan.Err != nil {
		failed = remoteBaseError(base, plan.Err)
	}
	return plan, failed
}

// inflation plans a chart as `kustomize build --enable-helm` renders it.
func (r *recipe) inflation(s *origin, o kustomize.Omission) supplier {
	entry := o.Chart
	spec, names, remote := entry.Spec, r.names, r.remote
	var c *chart
	if entry.Dir != "" {
		c = r.localChart(s, entry.Dir)
	} else {
		content := r.content
		c = r.remoteChart(spec.Find("repo").Text(), spec.Find("name").Text(), cmp.Or(spec.Find("version").Text(), "*"))
		r.content = content
		r.willDownload(o.Name, func() { _, _ = c.load() })
	}
	// The chart is only a part of the unit: the rest is rendered even if it is unrelated.
	r.names, r.remote = names, remote
	options := helm.Release{
		Name: spec.Find("releaseName").Text(), Namespace: entry.Namespace, KubeVersion: spec.Find("kubeVersion").Text(),
		APIVersions: manifest.Texts(spec.Find("apiVersions")), IncludeCRDs: manifest.True(spec.Find("includeCRDs")),
	}
	return func(plan *kustomize.Plan) error {
		loaded, err := c.load()
		if err != nil {
			return err
		}
		if options.Values, err = inflationValues(s.tree, entry, loaded); err != nil {
			return err
		}
		if len(options.APIVersions) == 0 {
			options.APIVersions = r.graph.survey(loaded).apiVersions
		}
		rendered, err := loaded.Render(r.graph.ctx, options)
		if err != nil {
			return err
		}
		text, err := r.inflated(rendered, manifest.True(spec.Find("skipHooks")))
		if err == nil {
			plan.Supply(o, text)
		}
		return err
	}
}

func inflationValues(t *revision.Tree, entry *kustomize.Chart, c *helm.Chart) (values, error) {
	files := lists.Map(append([]string{entry.ValuesFile}, entry.AdditionalValues...), func(name string) File {
		text, _ := t.ReadFile(name) // the plan found it
		if name == "" {
			text, _ = c.File("values.yaml")
		}
		return File{name, text}
	})
	merged, err := valuesFiles(files)
	inline := entry.Spec.Find("valuesInline")
	if err != nil || inline.Blank() {
		return merged, err
	}
	top, below := yaml.NewRNode(inline.Node()), yaml.NewMapRNode(nil)
	if parsed, invalid := yaml.Parse(string(files[0].Text)); invalid == nil {
		below = parsed
	}
	switch entry.Spec.Find("valuesMerge").Text() {
	case "replace":
	case "merge":
		top, err = merge2.Merge(below, top, yaml.MergeOptions{})
	default:
		top, err = merge2.Merge(top, below, yaml.MergeOptions{})
	}
	if err == nil {
		files[0].Text, err = top.MarshalJSON()
	}
	if err != nil {
		return nil, errors.New("valuesInline cannot be merged with the values file")
	}
	return valuesFiles(files)
}

// inflated joins a chart's output, marked so that kustomize leaves its namespaces alone.
func (r *recipe) inflated(rendered *helm.Output, skipHooks bool) ([]byte, error) {
	var out bytes.Buffer
	encoder := yaml.NewEncoder(&out)
	for _, m := range rendered.Manifests {
		f := r.graph.Parse(m.Template, m.Text, 0)
		if f.Err != nil {
			return nil, helm.NewFault(m.Template, "its output is "+f.Err.Problem)
		}
		if m.RandomVariant != nil && f.Content&^manifest.Values != 0 {
			return nil, helm.NewFault(m.Template, "its output depends on a random value or the clock")
		}
		documents, err := (&kio.ByteReader{Reader: bytes.NewReader(m.Text), OmitReaderAnnotations: true}).Read()
		for _, d := range documents {
			if !skipHooks || d.GetAnnotations()["helm.sh/hook"] == "" {
				err = cmp.Or(err, d.PipeE(yaml.SetAnnotation(konfig.HelmGeneratedAnnotation, "true")), encoder.Encode(d.YNode()))
			}
		}
		if err != nil {
			return nil, helm.NewFault(m.Template, "its output is not a list of Kubernetes objects")
		}
	}
	return out.Bytes(), nil
}
