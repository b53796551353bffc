package render

import (
	"cmp"
	"context"
	"crypto/sha256"
	"encoding/hex"
	"errors"
	"fmt"
	"path"
	"slices"
	"strings"

	"github.com/fluxcd/pkg/apis/meta"
	"github.com/fluxcd/pkg/chartutil"
	"github.com/go-logr/logr"
	corev1 "k8s.io/api/core/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/rollout-pin/kubectl-rollout-pin/checks"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render/discover"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render/helm"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render/sandbox"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/revision"
)

// ReleaseName returns the name and namespace of the Helm release that a HelmRelease makes.
func ReleaseName(o *checks.Object) (name, namespace string) {
	namespace = o.Find("spec", "targetNamespace").Text()
	name = cmp.Or(o.Find("spec", "releaseName").Text(), strings.TrimPrefix(namespace+"-", "-")+o.Name)
	if len(name) > 53 {
		sum := sha256.Sum256([]byte(name))
		name = name[:40] + "-" + hex.EncodeToString(sum[:6])
	}
	return name, cmp.Or(namespace, o.Namespace)
}

// helmRelease plans a HelmRelease of Flux.
func (r *recipe) helmRelease() {
	def := r.node.def
	spec := def.Find("spec")
	r.dependOn(spec, append([]string{"chart", "chartRef"}, scheduling...)...)
	r.noteUnmodeled(def, spec, helmReleaseFields)
	rel := &release{postRenderers: spec.Find("postRenderers").Items(), lookups: true}
	rel.Name, rel.Namespace = ReleaseName(def.Object)
	rel.Upgrade, rel.IncludeCRDs = true, true
	rel.SkipSchema = manifest.True(spec.Find("upgrade", "disableSchemaValidation"))
	rel.incomplete = len(def.Opaque) > 0 || slices.ContainsFunc(def.Placeholders, func(p checks.Placeholder) bool { return p.Use >= checks.Open })
	r.exact = append(r.exact, fmt.Sprint(rel.SkipSchema))
	hidden := r.fluxValues(rel, spec)
	if err := r.fluxChart(rel, spec); err != nil {
		r.gap(unavailable(err))
		return
	}
	if rel.chart != nil {
		r.release(rel)
		r.preserveValues(rel)
		r.commonMetadata(spec.Find("commonMetadata"))
	}
	if hidden != "" {
		r.hiddenInput("it takes values that are encrypted or not in the repository", hidden)
	}
}

// fluxChart finds the chart of a HelmRelease.
func (r *recipe) fluxChart(rel *release, spec checks.Value) error {
	owner, chartSpec := r.node.def, spec.Find("chart", "spec")
	ref := sourceRef(owner, cmp.Or(spec.Find("chartRef"), chartSpec.Find("sourceRef")))
	direct := r.lookUp(ref).object
	repository := direct
	if ref.Kind == "HelmChart" && direct != nil {
		chartSpec = direct.Find("spec")
		r.noteUnmodeled(direct, chartSpec, helmChartFields)
		ref = sourceRef(direct, chartSpec.Find("sourceRef"))
		repository = r.lookUp(ref).object
	}
	name, version := chartSpec.Find("chart").Text(), cmp.Or(chartSpec.Find("version").Text(), "*")
	rel.defaults, rel.optionalDefaults = manifest.Texts(chartSpec.Find("valuesFiles")), manifest.True(chartSpec.Find("ignoreMissingValuesFiles"))
	if file := chartSpec.Find("valuesFile").Text(); file != "" {
		rel.defaults = append([]string{file}, rel.defaults...)
	}
	r.depend(rel.defaults...)
	if len(rel.defaults) > 0 {
		// A HelmChart that a release makes inherits its interval.
		interval := cmp.Or(chartSpec.Find("interval").Text(), spec.Find("interval").Text())
		rel.helmChartSpec = manifest.Hash(manifest.Canonical(chartSpec, "interval"), interval)
		r.dependSecretly(rel.helmChartSpec)
	}
	r.names = append(r.names, path.Base(cmp.Or(name, ref.Name)))
	if ref.Kind == "GitRepository" || ref.Kind == "Bucket" {
		rel.perRevision = chartSpec.Find("reconcileStrategy").Text() == "Revision"
		r.depend(fmt.Sprint(rel.perRevision))
		s, err := r.artifact(ref, path.Join(name, chartProbe(name)))
		if err != nil {
			return err
		}
		if dir, ok := r.folder(s, name); ok {
			rel.chart, rel.origin = r.localChart(s, dir), s
			rel.defaults = lists.Map(rel.defaults, func(file string) string { return s.path(file) })
			r.read(s, rel.defaults...)
		}
		return nil
	}
	url := ""
	if repository != nil {
		url = repository.Find("spec", "url").Text()
		r.noteUnmodeled(repository, repository.Find("spec"), chartSourceFields)
		if r.dependSecretly(repository.tokens()); ref.Kind == "OCIRepository" {
			version, _ = revisionOf(repository.Find("spec"))
			version = cmp.Or(strings.TrimPrefix(version, "semver:"), "latest")
		}
	}
	r.depend(ref.Kind, ref.Name)
	r.dependOnCopies(r.artifactCopies(ref))
	for _, source := range r.graph.find(r.node, ref) { // not a live one, which CI cannot see
		r.depend(source.public(source.Find("spec", "url")))
	}
	rel.chart = r.remoteChart(url, name, version)
	if ref.Kind == "OCIRepository" && repository != nil {
		rel.chart = r.artifactChart(repository.Find("spec"))
	}
	if live := r.graph.Live; live != nil {
		held, err := live.Chart(owner.Object, cmp.Or(direct, new(Object)).Object)
		if err != nil {
			return err
		}
		if held != nil {
			rel.chart = &chart{load: func() (*helm.Chart, error) { return helm.LoadArchive(held.Archive) }}
			rel.Version = held.Version
			return nil
		}
	}
	if url == "" {
		return &remoteError{"its chart is remote, and " + ref.Kind + " " + ref.Name + " is not in the repository", name, errNoSource}
	}
	return nil
}

var errNoSource = errors.New("add that object to the input, so that --fetch knows the URL")

// chartProbe is what shows that a path of a source is a chart.
func chartProbe(name string) string {
	if revision.IsArchive(name) {
		return ""
	}
	return discover.ChartFile
}

// fluxValues plans the values of a HelmRelease. It returns a token for those that are hidden.
func (r *recipe) fluxValues(rel *release, spec checks.Value) (hidden string) {
	def := r.node.def
	var all, refs []meta.ValuesReference
	invalid := manifest.Decode(spec.Find("valuesFrom"), &all)
	objects := valuesClient{data: map[string]map[string]string{}}
	// The references from this one on take precedence over all that cannot be read.
	overridesFrom := -1
	for _, from := range all {
		found := r.lookUp(checks.Reference{GroupKind: checks.GroupKind{Kind: from.Kind}, Namespace: def.Namespace, Name: from.Name}, from.GetValuesKey())
		var data map[string]string
		if found.object != nil {
			data = manifest.Data(found.object.Object)
		}
		text := data[from.GetValuesKey()]
		var token string
		switch {
		case found.absent && from.Optional:
			continue
		case found.object == nil:
			token = found.token
		case whyHidden(text) != "" && (from.TargetPath != "" || !readableValues(text)):
			token = text
		}
		if token != "" {
			if hidden += token + fmt.Sprint(from); from.TargetPath == "" {
				overridesFrom = len(refs)
				continue
			}
			from.Name = fmt.Sprint("hidden/", len(refs)) // its other keys may be readable
			objects.data[from.Kind+"/"+from.Name], refs = map[string]string{from.GetValuesKey(): hiddenValue(token)}, append(refs, from)
			continue
		}
		objects.data[from.Kind+"/"+from.Name], refs = data, append(refs, from)
		if whyHidden(text) != "" { // only single values are encrypted
			rel.incomplete = true
		} else if hidden += found.object.tokens(); found.object.hasStandIns(from.GetValuesKey()) {
			overridesFrom = len(refs)
		}
		r.content |= manifest.Mentioned(text)
		rel.substituted = append(rel.substituted, found.object.secrets...)
		if from.Kind == manifest.Secret.Kind {
			rel.Sensitive = append(rel.Sensitive, strings.TrimSpace(text))
			manifest.Leaves(r.graph.Parse("values.yaml", []byte(text), 0).Document(), func(v checks.Value) {
				if whyHidden(v.Text()) == "" && !isSOPSField(v.Path()) {
					rel.Sensitive = append(rel.Sensitive, v.Text())
				}
			})
		}
	}
	rel.incomplete = rel.incomplete || hidden != ""
	r.content |= mentioned(spec.Find("values"))
	merge := func(refs []meta.ValuesReference) (values, error) {
		var inline values
		if invalid != nil || manifest.Decode(spec.Find("values"), &inline) != nil {
			return nil, manifest.Errorf(def.At(spec), "spec.values must be a map, and spec.valuesFrom a list of references")
		}
		for _, from := range refs {
			if err := sandbox.CheckYAML(objects.data[from.Kind+"/"+from.Name][from.GetValuesKey()]); err != nil && from.TargetPath == "" {
				return nil, manifest.Errorf(def.At(spec.Find("valuesFrom")), "key %s of %s %s: %v", from.GetValuesKey(), from.Kind, from.Name, err)
			}
		}
		merged, err := chartutil.ChartValuesFromReferences(r.graph.ctx, logr.Discard(), objects, def.Namespace, inline, refs...)
		if bad, ok := errors.AsType[*chartutil.ErrValuesReference](err); ok {
			// The library's own message may quote a secret.
			if fault := r.invalidValuesFile(objects.data[bad.Kind+"/"+bad.Name.Name][bad.Key]); fault != nil {
				return nil, fault
			}
			return nil, manifest.Errorf(def.At(spec.Find("valuesFrom")), "key %s of %s %s: %v", bad.Key, bad.Kind, bad.Name.Name, bad.Reason)
		}
		return merged, err
	}
	rel.values = func(*helm.Chart) (values, error) { return merge(refs) }
	if overridesFrom >= 0 {
		rel.overrides = func(*helm.Chart) (values, error) { return merge(refs[overridesFrom:]) }
	}
	return hidden
}

// invalidValuesFile reports the file from which a generator took values that do not parse.
func (r *recipe) invalidValuesFile(text string) *manifest.Error {
	g := r.graph
	for _, p := range lists.Concat(r.lookups, func(l lookup) []provided { return l.found }) {
		for _, name := range p.by.inputs {
			if content, _ := g.Tree.ReadFile(name); text != "" && string(content) == text {
				return cmp.Or(g.store.File(g.Tree, name).Err, manifest.Errorf(checks.Position{File: name, Line: 1}, "not a map of values"))
			}
		}
	}
	return nil
}

// valuesClient serves ConfigMaps and Secrets to Flux's library, which only calls Get.
type valuesClient struct {
	client.Client
	data map[string]map[string]string
}

func (c valuesClient) Get(_ context.Context, key client.ObjectKey, into client.Object, _ ...client.GetOption) error {
	switch o := into.(type) {
	case *corev1.ConfigMap:
		o.Data = c.data["ConfigMap/"+key.Name]
	case *corev1.Secret:
		o.Data = map[string][]byte{}
		for name, value := range c.data["Secret/"+key.Name] {
			o.Data[name] = []byte(value)
		}
	}
	return nil
}
