package helm

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"maps"
	"path"
	"slices"
	"strings"
	"sync"
	"text/template"
	"unicode"

	"github.com/Masterminds/sprig/v3"
	"helm.sh/helm/v4/pkg/chart/common"
	commonutil "helm.sh/helm/v4/pkg/chart/common/util"
	chart "helm.sh/helm/v4/pkg/chart/v2"
	chartutil "helm.sh/helm/v4/pkg/chart/v2/util"
	"helm.sh/helm/v4/pkg/engine"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/mask"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render/partial"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render/sandbox"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/shortcut"
)

// Release is what a chart is rendered with. Render does not modify it.
type Release struct {
	// Name and Namespace default to those of `helm template`.
	Name, Namespace string
	Values          map[string]any
	// Decrypted is true if the real chart gets the plain text of SOPS ciphertext and of each
	// HiddenValue in Values.
	Decrypted bool
	// Overrides is not nil if a layer of values cannot be read. It holds the values that take
	// precedence over that layer; all others are only assumed.
	Overrides map[string]any
	// HiddenKeys, unless nil, are the paths of the only values that such a layer holds.
	HiddenKeys [][]string
	// Assumed are the paths of further values that are only probable.
	Assumed [][]string
	// Defaults replaces the chart's values.yaml unless it is nil.
	Defaults map[string]any
	// Version overrides the chart's version.
	Version string
	// KubeVersion is checked against the chart's constraint only if it is given.
	KubeVersion string
	// UnknownKubeVersion is true if the cluster may have another version.
	UnknownKubeVersion bool
	// APIVersions adds to Helm's built-in list.
	APIVersions []string
	// OnlyListedAPIs is true if APIVersions replaces that list, as it does when Helm asks a cluster.
	OnlyListedAPIs bool
	// OtherAPIs says whether the cluster serves the remaining APIs. Those that Serves accepts are served.
	OtherAPIs Availability
	Serves    func(apiVersion string) bool
	// Lookup answers `lookup`. Without it every call finds nothing, as in Argo CD.
	Lookup func(partial.Call) partial.Answer

	IncludeCRDs, SkipSchema bool
	// Helm3 gives the output of Helm 3; see helm3.go.
	Helm3 bool
	// Upgrade sets .Release.IsUpgrade and makes .Release.Revision unknown.
	Upgrade bool
	// Sensitive lists values that no error may contain.
	Sensitive []string
}

// Availability says whether a cluster serves an API.
type Availability int

// The degrees of availability.
const (
	NotServed Availability = iota
	ProbablyNotServed
	ProbablyServed
)

// Output is a rendered release.
type Output struct {
	// Manifests are in a fixed order. They include hooks, but not NOTES.txt.
	Manifests []Manifest
	// Empty lists the templates, other than partials, that have no output. Those of
	// disabled subcharts are among them.
	Empty []string
	// Credentials are the values whose names say that they are secret.
	Credentials []string
	// Unanswered are the calls of `lookup` that the causes in Documents refer to.
	Unanswered []partial.Call
	// Undetermined, if set, says why it is not known what depends on the unknown inputs.
	Undetermined string
	// MayDifferInHelm3 is false if Release.Helm3 is certain to change no object.
	MayDifferInHelm3 bool
}

// Manifest is the output of one template: any number of YAML documents.
type Manifest struct {
	// Template is the file's path in the file system. An archive's files have the paths
	// that they would have if it were unpacked.
	Template string
	// Text is deterministic. It is empty if only other inputs give output.
	Text []byte
	// RandomVariant is the text with other random values, another time and another revision.
	// It is nil if that changes nothing, and empty but not nil if that removes the output.
	// Fields that differ from Text are unknown.
	RandomVariant []byte
	// Uncertain is set if the template uses such values, and the variant did not render.
	Uncertain bool
	// Documents is nil unless the output depends on hidden values, on a `lookup` without an answer or
	// on unknown capabilities. Text then has stand-ins: concrete values in place of the unknown ones.
	Documents []partial.Document
}

// scenario selects how one run renders. otherRandom picks the second set of random values.
type scenario struct {
	otherRandom bool
	// maySkipEngine ends a run after the validation of the values, if the evaluator can replace it.
	maySkipEngine bool
}

// rendering is the result of one run of the engine.
type rendering struct {
	chart *chart.Chart
	// These maps are keyed by Helm's name for the template.
	templates map[string]*sourceFile
	texts     map[string]string
	documents map[string][]partial.Document
	// randomCalls is by the template's path.
	randomCalls map[string]int
	// failedToExecute is true if the templates parse, and one of them fails.
	failedToExecute bool
	// skippedEngine is true if the values are valid, and no template has been run.
	skippedEngine bool
	// lacksAnswer is true if the engine met a `lookup` without a complete answer.
	lacksAnswer bool
	unanswered  []partial.Call
	// skippedSubcharts is true if hidden values may enable further charts.
	skippedSubcharts bool
}

func (c *Chart) newRendering() *rendering {
	return &rendering{chart: cloneChart(c.root), templates: map[string]*sourceFile{}, randomCalls: map[string]int{}}
}

// Render renders a release. Its error is a fault (see AsFault) or that of ctx.
//
// Helm's engine gives the result unless an input is unknown, such as an encrypted value. The evaluator
// of package partial then runs the templates with stand-ins (made-up values), to find what depends on it.
func (c *Chart) Render(ctx context.Context, release Release) (*Output, error) {
	// Run the engine. It skips the templates if the evaluator can replace it, and runs again if that fails.
	out := &Output{}
	renderVariant := c.render
	evaluate := sync.OnceValues(func() (*rendering, error) { return c.evaluate(ctx, release, scenario{}) })
	result, err := c.render(ctx, release, scenario{maySkipEngine: shortcut.Allowed()})
	if result.skippedEngine {
		if _, failure := evaluate(); failure != nil {
			result, err = c.render(ctx, release, scenario{})
		}
	}

	if result.needsEvaluation(release, err) {
		evaluated, failure := evaluate()
		failed, isFault := AsFault(failure)
		switch {
		case failure == nil:
			result, err = evaluated, nil
			renderVariant = c.evaluate
		case !isFault: // the context has ended
			err = failure
		case err == nil: // only the engine succeeded, so its output is used
			out.Undetermined = c.withoutSecrets(failed, release).Error()
		case !errors.Is(failed, ErrLimit) && !hasSamePosition(failed, err):
			err = failed // a stand-in caused the engine's error
		}
	}
	if failed, ok := AsFault(err); ok {
		return nil, c.withoutSecrets(failed, release)
	} else if err != nil {
		return nil, err
	}

	// Render again with other random values. If that fails, the manifests become uncertain.
	release.SkipSchema = true
	variant := result
	if len(result.randomCalls) > 0 || release.Upgrade && result.mentions(".Revision") {
		if variant, err = renderVariant(ctx, release, scenario{otherRandom: true}); err != nil {
			variant = nil
		}
	}
	if err := ctx.Err(); err != nil {
		return nil, err
	}

	out.Credentials = mask.Credentials([]any{release.Values, release.Defaults, c.root.Values})
	if release.IncludeCRDs {
		for _, crd := range result.chart.CRDObjects() {
			out.Manifests = append(out.Manifests, Manifest{Template: c.files[crd.File].path, Text: crd.File.Data})
		}
	}
	for _, name := range slices.Sorted(maps.Keys(result.texts)) {
		m := result.manifest(name, variant)
		if release.Helm3 {
			m.Text = trimDocuments(m.Text)
			m.RandomVariant = trimDocuments(m.RandomVariant)
		}
		if isManifest(name) && (len(m.Text) > 0 || m.RandomVariant != nil || m.Uncertain || m.Documents != nil) {
			out.Manifests = append(out.Manifests, m)
		}
	}
	out.Empty, out.Unanswered = c.emptyTemplates(out.Manifests), result.unanswered
	out.MayDifferInHelm3 = c.mayDifferInHelm3(release, result)
	return out, nil
}

func (c *Chart) withoutSecrets(e *manifest.Error, release Release) *manifest.Error {
	if !errors.Is(e, ErrLimit) {
		secrets := mask.SecretTexts([]any{release.Values, release.Defaults, c.root.Values})
		e.Problem = redactActions(redact(e.Problem, secrets), slices.Concat(secrets, release.Sensitive))
	}
	return e
}

func hasSamePosition(a *manifest.Error, other error) bool {
	b, ok := AsFault(other)
	return ok && a.File == b.File && a.Line == b.Line
}

// needsEvaluation reports whether unknown inputs may change the engine's result or avert its error.
func (r *rendering) needsEvaluation(release Release, err error) bool {
	if err != nil && !r.failedToExecute {
		return false
	}
	if r.lacksAnswer || release.hidesValues() {
		return true
	}
	// A value can hold a template.
	usesCapabilities := r.mentions("Capabilities") || r.mentions("tpl") && strings.Contains(fmt.Sprint(release.Values, r.chart.Values), ".Capabilities")
	return usesCapabilities && (release.UnknownKubeVersion || release.OtherAPIs != NotServed)
}

// evaluatorReplacesEngine reports whether a successful evaluation makes a run of the engine needless.
// The engine is still needed to record `lookup` calls, and to reject an undefined function in a branch
// that is not taken.
func (r *rendering) evaluatorReplacesEngine(release Release) bool {
	if release.Lookup != nil || !r.needsEvaluation(release, nil) {
		return false
	}
	for _, file := range r.templates {
		if parsed, err := file.parsed(); err != nil || parsed.CallsUnknownFunction() {
			return false
		}
	}
	return true
}

// manifest returns a template's output. variant is the run with other random values, or nil if it failed.
func (r *rendering) manifest(name string, variant *rendering) Manifest {
	file := r.templates[name].path
	m := Manifest{Template: file, Text: normalizeDocuments(r.texts[name]), Uncertain: r.randomCalls[file] > 0 && variant == nil}
	if variant != nil && variant.texts[name] != r.texts[name] {
		m.RandomVariant = normalizeDocuments(variant.texts[name])
	}
	if slices.ContainsFunc(r.documents[name], partial.Document.Uncertain) {
		m.Documents = r.documents[name]
		if variant != nil {
			m.Documents = withRandomMarked(m.Documents, variant.documents[name])
		}
	}
	return m
}

func (r *rendering) mentions(text string) bool {
	for _, file := range r.templates {
		if strings.Contains(file.text, text) {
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

// normalizeDocuments splits and joins a template's output as Helm does, which is not quite as
// YAML does, and drops the documents that hold only comments.
func normalizeDocuments(text string) []byte {
	out := make([]byte, 0, len(text)+1)
	for _, document := range SplitDocuments(strings.TrimLeftFunc(text, unicode.IsSpace)) {
		document = strings.TrimLeftFunc(document, unicode.IsSpace)
		if !hasContent(document) {
			continue
		}
		if len(out) > 0 {
			out = append(out, "---\n"...)
		}
		out = append(append(out, document...), '\n')
	}
	return out
}

// SplitDocuments cuts a text at each line that begins with "---", as Helm does. Helm's own regular
// expression takes longer on a chart's CRDs than the render.
func SplitDocuments(text string) (parts []string) {
	const separator = "---"
	if rest, found := strings.CutPrefix(text, separator); found {
		parts, text = []string{""}, rest
	}
	for {
		before, rest, found := strings.Cut(text, "\n"+separator)
		if !found {
			return append(parts, text)
		}
		parts, text = append(parts, text[:len(before)+1]), rest
	}
}

func hasContent(document string) bool {
	for line := range strings.Lines(document) {
		if line = strings.TrimSpace(line); line != "" && line != "---" && line[0] != '#' {
			return true
		}
	}
	return false
}

// render runs Helm's engine, with stand-ins for hidden values. After an error, the rendering
// says how far it came.
func (c *Chart) render(ctx context.Context, release Release, s scenario) (*rendering, error) {
	r := c.newRendering()
	err := sandbox.Run(ctx, func(b *sandbox.Budget) error {
		b.SetFile(c.files[rawFile(c.root, "Chart.yaml")].path)
		values, err := buildRootContext(r.chart, release, s)
		if err != nil {
			return NewFault(b.File(), oneLine(redact(err.Error(), release.Sensitive)))
		}
		given := values["Values"].(common.Values)
		hidden := func([]string) bool { return false }
		if release.hidesValues() {
			values["Values"] = common.Values(withStandIns(given))
			hidden = func(path []string) bool { return release.dependsOnHidden(given, path) }
		}
		if !release.SkipSchema {
			if err := c.validateValues(r.chart, values["Values"].(common.Values), b, hidden); err != nil {
				err.Problem = oneLine(redact(err.Problem, release.Sensitive))
				return err
			}
		}
		c.walkTemplates(r.chart, func(name string, file *sourceFile) { r.templates[name] = file })
		if s.maySkipEngine && r.evaluatorReplacesEngine(release) {
			r.skippedEngine = true
			return nil
		}
		c.instrument(r.chart)
		r.texts, err = engine.Engine{CustomTemplateFuncs: r.functions(b, release, s)}.RenderWithContext(ctx, r.chart, values)
		if err != nil {
			r.failedToExecute = !strings.HasPrefix(err.Error(), "parse error")
			return inFile(b.File(), engineError(err, r.templates, release.Sensitive))
		}
		// Parsed YAML takes a hundred times the memory of its text, and every caller parses it.
		for _, name := range slices.Sorted(maps.Keys(r.texts)) {
			b.CheckOutput(r.templates[name].path, r.texts[name])
		}
		return nil
	})
	return r, sandboxError(err)
}

// instrument gives a cloned chart its templates, with the sandbox's resource checks inserted. A
// template that does not parse stays as it is, for Helm to report.
func (c *Chart) instrument(ch *chart.Chart) {
	for _, sub := range ch.Dependencies() {
		c.instrument(sub)
	}
	ch.Templates = lists.Map(ch.Templates, func(f *common.File) *common.File {
		text := c.files[f].text
		if p := c.files[f].program(); p != nil {
			text = p.Text
		}
		return &common.File{Name: f.Name, Data: []byte(text)}
	})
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

func (r *rendering) functions(b *sandbox.Budget, release Release, s scenario) template.FuncMap {
	used := map[string]bool{}
	for _, file := range r.templates {
		if p := file.program(); p != nil {
			maps.Copy(used, p.Functions)
		}
	}
	functions := b.Probes()
	for name, function := range meteredFunctions() {
		if used[name] || used["tpl"] {
			functions[name] = b.Meter(name, function)
		}
	}
	random := &fixedRandom{budget: b, alternate: s.otherRandom, calls: r.randomCalls}
	maps.Copy(functions, random.functions())
	functions["lookup"] = r.lookupFunc(b, release.Lookup)
	return functions
}

// buildRootContext applies a release to ch and returns the root context of its templates.
func buildRootContext(ch *chart.Chart, release Release, s scenario) (common.Values, error) {
	if ch.Metadata.Type == "library" {
		return nil, fmt.Errorf("%s is a library chart and cannot be installed", ch.Name())
	}
	ch.Metadata.Version = cmp.Or(release.Version, ch.Metadata.Version)
	capabilities := common.DefaultCapabilities.Copy()
	if release.Helm3 {
		capabilities.HelmVersion.Version = helm3Version
		if err := keepFirstDefaults(ch); err != nil {
			return nil, err
		}
	}
	if release.Defaults != nil {
		ch.Values = release.Defaults
	}
	if release.OnlyListedAPIs {
		capabilities.APIVersions = nil
	}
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
	if release.Upgrade && s.otherRandom {
		options.Revision++
	}
	values := release.Values
	if release.hidesValues() {
		values = withStandIns(values)
	}
	if err := chartutil.ProcessDependencies(ch, values); err != nil {
		return nil, err
	}
	top, err := commonutil.ToRenderValuesWithSchemaValidation(ch, release.Values, options, capabilities, true)
	if err == nil && release.Helm3 {
		top["Values"] = common.Values(valuesOfHelm3(ch, release.Values))
	}
	return top, err
}
