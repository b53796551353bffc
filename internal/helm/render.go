package helm

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"maps"
	"path"
	"slices"
	"sort"
	"strings"
	"sync"
	"text/template"

	"github.com/Masterminds/sprig/v3"
	"helm.sh/helm/v4/pkg/chart/common"
	commonutil "helm.sh/helm/v4/pkg/chart/common/util"
	chart "helm.sh/helm/v4/pkg/chart/v2"
	chartutil "helm.sh/helm/v4/pkg/chart/v2/util"
	"helm.sh/helm/v4/pkg/engine"
	releaseutil "helm.sh/helm/v4/pkg/release/v1/util"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/mask"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/sandbox"
)

// Release is what a chart is rendered with. Render does not modify it.
type Release struct {
	// Name and Namespace default to those of `helm template`.
	Name, Namespace string
	Values          map[string]any
	// Defaults replaces the chart's values.yaml unless it is nil.
	Defaults map[string]any
	// Version overrides the chart's version.
	Version string
	// KubeVersion is checked against the chart's constraint only if it is given.
	KubeVersion string
	// APIVersions adds to Helm's built-in list.
	APIVersions []string

	IncludeCRDs, SkipSchema bool
	// Upgrade sets .Release.IsUpgrade and makes .Release.Revision unknown.
	Upgrade bool
	// Sensitive lists values that no error may contain.
	Sensitive []string
}

// Output is a rendered release.
type Output struct {
	// Manifests are in a fixed order. They include hooks, but not NOTES.txt.
	Manifests []Manifest
	// Empty lists the templates, other than partials, that have no output. Those of
	// disabled subcharts are among them.
	Empty []string
	// Credentials are the values whose names say that they are secret.
	Credentials []string
}

// Manifest is the output of one template: any number of YAML documents.
type Manifest struct {
	// Template is the file's path in the file system. An archive's files have the paths
	// that they would have if it were unpacked.
	Template string
	// Text is deterministic. It is empty if only Variant has output.
	Text []byte
	// Variant is the text with other random values, another time and revision, and a
	// `lookup` that finds objects. It is nil if that changes nothing, and empty but not
	// nil if that removes the output. Fields that differ from Text are unknown.
	Variant []byte
	// RandomVariant is like Variant, but `lookup` still finds nothing, as in Argo CD.
	RandomVariant []byte
	// Lookup is set if the template called `lookup`. Its random values may then be kept
	// from one upgrade to the next.
	Lookup bool
	// Uncertain is set if the variants cannot show which fields are unknown: one did not
	// render, or the simulated result of `lookup` had no effect.
	Uncertain bool
}

// scenario selects the results of the functions that depend on the environment.
type scenario struct{ otherRandom, liveCluster bool }

// rendering is the result of one run of the engine.
type rendering struct {
	chart *chart.Chart
	// By Helm's name for the template.
	templates map[string]*sourceFile
	texts     map[string]string
	// By the template's path.
	randomCalls, lookupCalls map[string]int
}

// Render renders a release. Its error is an *Error or that of ctx.
func (c *Chart) Render(ctx context.Context, release Release) (*Output, error) {
	first, err := c.render(ctx, release, scenario{})
	if e, ok := errors.AsType[*Error](err); ok && !e.Limit {
		e.Message = redact(e.Message, mask.SecretTexts([]any{release.Values, release.Defaults, c.root.Values}))
	}
	if err != nil {
		return nil, err
	}
	// A variant that fails is no fault of the chart; its manifests become uncertain.
	release.SkipSchema = true
	random := first
	if len(first.randomCalls) > 0 {
		random, _ = c.render(ctx, release, scenario{otherRandom: true})
	}
	live := random
	if len(first.lookupCalls) > 0 || release.Upgrade && first.usesRevision() {
		live, _ = c.render(ctx, release, scenario{otherRandom: true, liveCluster: true})
	}
	if err := ctx.Err(); err != nil {
		return nil, err
	}

	out := &Output{Credentials: mask.Credentials([]any{release.Values, release.Defaults, c.root.Values})}
	if release.IncludeCRDs {
		for _, crd := range first.chart.CRDObjects() {
			out.Manifests = append(out.Manifests, Manifest{Template: c.files[crd.File].path, Text: crd.File.Data})
		}
	}
	for _, name := range slices.Sorted(maps.Keys(first.texts)) {
		if m := first.manifest(name, random, live); isManifest(name) && (len(m.Text) > 0 || m.Variant != nil || m.Uncertain) {
			out.Manifests = append(out.Manifests, m)
		}
	}
	out.Empty = c.emptyTemplates(out.Manifests)
	return out, nil
}

// manifest compares a template's output with that of the variants, which are nil if they failed.
func (r *rendering) manifest(name string, random, live *rendering) Manifest {
	variant := func(other *rendering) []byte {
		if other == nil || other.texts[name] == r.texts[name] {
			return nil
		}
		return documents(other.texts[name])
	}
	file := r.templates[name].path
	m := Manifest{
		Template: file, Text: documents(r.texts[name]),
		Variant: variant(live), RandomVariant: variant(random), Lookup: r.lookupCalls[file] > 0,
	}
	m.Uncertain = m.Lookup && m.Variant == nil || r.randomCalls[file] > 0 && random == nil
	if live == nil && len(m.Text) > 0 && r.sharesLookups() {
		m.Lookup, m.Uncertain = true, true
	}
	if m.Variant == nil {
		m.Variant = m.RandomVariant
	}
	return m
}

// sharesLookups reports whether a template may pass what it looks up to the others, through their context.
func (r *rendering) sharesLookups() bool {
	for _, file := range r.templates {
		if p := file.program; p != nil && p.Functions["lookup"] && p.Functions["set"] {
			return len(r.lookupCalls) > 0
		}
	}
	return false
}

func (r *rendering) usesRevision() bool {
	for _, file := range r.templates {
		if file.program != nil && strings.Contains(file.program.Source, "Revision") {
			return true
		}
	}
	return false
}

func (c *Chart) emptyTemplates(manifests []Manifest) []string {
	empty := map[string]bool{}
	c.walkTemplates(c.root, func(name string, file *sourceFile) {
		if isManifest(name) {
			empty[file.path] = true
		}
	})
	for _, m := range manifests {
		if len(m.Text) > 0 {
			delete(empty, m.Template)
		}
	}
	return slices.Sorted(maps.Keys(empty))
}

func (c *Chart) walkTemplates(ch *chart.Chart, visit func(name string, file *sourceFile)) {
	for _, sub := range ch.Dependencies() {
		c.walkTemplates(sub, visit)
	}
	for _, f := range ch.Templates {
		visit(path.Join(ch.ChartFullPath(), f.Name), c.files[f])
	}
}

func isManifest(name string) bool {
	return !strings.HasPrefix(path.Base(name), "_") && !strings.HasSuffix(name, "NOTES.txt")
}

// documents splits and joins a template's output as Helm does, which is not quite as
// YAML does, and drops the documents that hold only comments.
func documents(text string) []byte {
	split := releaseutil.SplitManifests(text)
	keys := slices.Collect(maps.Keys(split))
	sort.Sort(releaseutil.BySplitManifestsOrder(keys))
	out := []byte{}
	for _, key := range keys {
		if !hasContent(split[key]) {
			continue
		}
		if len(out) > 0 {
			out = append(out, "---\n"...)
		}
		out = append(append(out, split[key]...), '\n')
	}
	return out
}

func hasContent(document string) bool {
	for line := range strings.Lines(document) {
		if line = strings.TrimSpace(line); line != "" && line != "---" && line[0] != '#' {
			return true
		}
	}
	return false
}

func (c *Chart) render(ctx context.Context, release Release, s scenario) (*rendering, error) {
	r := &rendering{
		chart: cloneChart(c.root), templates: map[string]*sourceFile{},
		randomCalls: map[string]int{}, lookupCalls: map[string]int{},
	}
	err := sandbox.Run(ctx, func(b *sandbox.Budget) error {
		b.SetFile(c.files[rawFile(c.root, "Chart.yaml")].path)
		values, err := renderValues(r.chart, release, s)
		if err != nil {
			return &Error{File: b.File(), Message: oneLine(redact(err.Error(), release.Sensitive))}
		}
		if !release.SkipSchema {
			if err := c.validateValues(r.chart, values["Values"].(common.Values), b); err != nil {
				err.Message = oneLine(redact(err.Message, release.Sensitive))
				return err
			}
		}
		c.walkTemplates(r.chart, func(name string, file *sourceFile) { r.templates[name] = file })
		r.texts, err = engine.Engine{CustomTemplateFuncs: r.functions(b, s)}.RenderWithContext(ctx, r.chart, values)
		if err != nil {
			return inFile(b.File(), engineError(err, r.templates, release.Sensitive))
		}
		// Parsed YAML takes a hundred times the memory of its text, and every caller parses it.
		for _, name := range slices.Sorted(maps.Keys(r.texts)) {
			b.CheckOutput(r.templates[name].path, r.texts[name])
		}
		return nil
	})
	if err != nil {
		return nil, sandboxError(err)
	}
	return r, nil
}

var sprigFunctions = sync.OnceValue(sprig.TxtFuncMap)

// meteredFunctions are those that Helm takes unchanged from Sprig and text/template.
var meteredFunctions = sync.OnceValue(func() template.FuncMap {
	functions := sandbox.Builtins()
	maps.Copy(functions, sprigFunctions())
	for _, name := range []string{"env", "expandenv", "getHostByName", "fail", "toJson", "mustToJson", "fromJson"} {
		delete(functions, name)
	}
	return functions
})

// DefaultKubeVersion is the Kubernetes version of a Release that gives none.
func DefaultKubeVersion() string { return common.DefaultCapabilities.KubeVersion.Version }

func (r *rendering) functions(b *sandbox.Budget, s scenario) template.FuncMap {
	used := map[string]bool{}
	for _, file := range r.templates {
		if file.program != nil {
			maps.Copy(used, file.program.Functions)
		}
	}
	functions := b.Probes()
	for name, function := range meteredFunctions() {
		if used[name] || used["tpl"] {
			functions[name] = b.Meter(name, function)
		}
	}
	random := &fixedRandom{budget: b, alternate: s.otherRandom, calls: r.randomCalls}
	cluster := &simulatedCluster{budget: b, populated: s.liveCluster, templates: r.templates, callers: r.lookupCalls}
	maps.Copy(functions, random.functions())
	maps.Copy(functions, cluster.functions())
	return functions
}

// renderValues applies a release to ch and returns the root context of its templates.
func renderValues(ch *chart.Chart, release Release, s scenario) (common.Values, error) {
	if ch.Metadata.Type == "library" {
		return nil, fmt.Errorf("%s is a library chart and cannot be installed", ch.Name())
	}
	ch.Metadata.Version = cmp.Or(release.Version, ch.Metadata.Version)
	if release.Defaults != nil {
		ch.Values = release.Defaults
	}
	capabilities := common.DefaultCapabilities.Copy()
	capabilities.APIVersions = slices.Concat(capabilities.APIVersions, release.APIVersions)
	if release.KubeVersion != "" {
		version, err := common.ParseKubeVersion(release.KubeVersion)
		if err != nil {
			return nil, fmt.Errorf("invalid Kubernetes version: %w", err)
		}
		if want := ch.Metadata.KubeVersion; want != "" && !chartutil.IsCompatibleRange(want, version.String()) {
			return nil, fmt.Errorf("the chart requires Kubernetes %s, not %s", want, version)
		}
		capabilities.KubeVersion = *version
	}
	options := common.ReleaseOptions{
		Name: cmp.Or(release.Name, "release-name"), Namespace: cmp.Or(release.Namespace, "default"),
		Revision: 1, IsInstall: !release.Upgrade, IsUpgrade: release.Upgrade,
	}
	if release.Upgrade && s.liveCluster {
		options.Revision++
	}
	if err := chartutil.ProcessDependencies(ch, release.Values); err != nil {
		return nil, err
	}
	return commonutil.ToRenderValuesWithSchemaValidation(ch, release.Values, options, capabilities, true)
}
