package helm

import (
	"cmp"
	"context"
	"fmt"
	"maps"
	"slices"
	"strings"
	"sync"
	"text/template"

	"github.com/Masterminds/sprig/v3"
	"helm.sh/helm/v4/pkg/chart/common"
	commonutil "helm.sh/helm/v4/pkg/chart/common/util"
	chart "helm.sh/helm/v4/pkg/chart/v2"
	chartutil "helm.sh/helm/v4/pkg/chart/v2/util"
	"helm.sh/helm/v4/pkg/engine"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/render/sandbox"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// runEngine runs Helm's engine within the sandbox's limits on time and memory. Encrypted values are
// replaced by made-up stand-ins. The rendering is returned even with an error, and says how far the run came.
func (c *Chart) runEngine(ctx context.Context, release Release, options runOptions) (*rendering, error) {
	r := c.newRendering()
	err := sandbox.Run(ctx, func(b *sandbox.Budget) error {
		b.SetFile(c.files[rawFile(c.root, "Chart.yaml")].path) // errors point here until a template runs
		rootContext, err := buildRootContext(r.chart, release, options)
		if err != nil {
			return NewFault(b.File(), oneLine(redact(err.Error(), release.Sensitive)))
		}
		rootContext["Values"], err = c.validatedValues(r.chart, release, rootContext["Values"].(common.Values), b)
		if err != nil {
			return err
		}

		c.walkTemplates(r.chart, func(name string, file *sourceFile) { r.templates[name] = file })
		// A release with unknown values also goes through package partial's evaluator, whose output may suffice.
		if options.maySkipEngine && r.evaluatorReplacesEngine(release) {
			r.skippedEngine = true
			return nil
		}

		c.instrument(r.chart)
		r.texts, err = engine.Engine{CustomTemplateFuncs: r.functions(b, release, options)}.RenderWithContext(ctx, r.chart, rootContext)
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
	return r, runError(err)
}

// validatedValues puts in the stand-ins, and checks the result against values.schema.json. It ignores
// a violation that the real values may not have.
func (c *Chart) validatedValues(ch *chart.Chart, release Release, given common.Values, b *sandbox.Budget) (common.Values, error) {
	values := given
	isHidden := func([]string) bool { return false }
	if release.hidesValues() {
		values = withStandIns(given)
		isHidden = func(path []string) bool { return release.dependsOnHidden(given, path) }
	}
	if release.SkipSchema {
		return values, nil
	}

	if fault := c.validateValues(ch, values, b, isHidden); fault != nil {
		fault.Problem = oneLine(redact(fault.Problem, release.Sensitive))
		return nil, fault
	}
	return values, nil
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
	functions["deepCopy"], functions["mustDeepCopy"] = deepCopy, mustDeepCopy
	return functions
})

// functions overrides Helm's template functions with ones that charge the budget and are deterministic.
// Wrapping is costly, so only those that the templates use are wrapped. A text for `tpl` may use any.
func (r *rendering) functions(b *sandbox.Budget, release Release, options runOptions) template.FuncMap {
	used := map[string]bool{}
	for _, file := range r.templates {
		if p := file.program(); p != nil {
			maps.Copy(used, p.Functions)
		}
	}
	functions := b.Probes() // the checks that instrument inserts
	for name, function := range meteredFunctions() {
		if used[name] || used["tpl"] {
			functions[name] = b.Meter(name, function)
		}
	}
	random := &fixedRandom{budget: b, alternate: options.otherRandom, calls: r.randomCalls}
	maps.Copy(functions, random.functions())
	functions["lookup"] = r.lookupFunc(b, release.Lookup)
	if options.skipsValueChecks {
		maps.Copy(functions, skippedValueChecks)
	}
	return functions
}

// buildRootContext returns the dot of the templates: .Values, .Release, .Capabilities and so on. It
// modifies ch, a clone: it sets the version and the defaults, and removes the disabled subcharts.
func buildRootContext(ch *chart.Chart, release Release, options runOptions) (common.Values, error) {
	if ch.Metadata.Type == "library" {
		return nil, fmt.Errorf("%s is a library chart and cannot be installed", ch.Name())
	}
	ch.Metadata.Version = cmp.Or(release.Version, ch.Metadata.Version)
	capabilities := common.DefaultCapabilities.Copy()
	if release.Helm3 {
		capabilities.HelmVersion.Version = helm3Version
		// Helm 3 reads only the first YAML document of values.yaml.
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
	releaseOptions := common.ReleaseOptions{
		Name: cmp.Or(release.Name, "release-name"), Namespace: cmp.Or(release.Namespace, "default"),
		Revision: 1, IsInstall: !release.Upgrade, IsUpgrade: release.Upgrade,
	}
	if release.Upgrade && options.otherRandom {
		// A second run with other random values reveals the fields that change at every upgrade, as the revision does.
		releaseOptions.Revision++
	}

	// The conditions of subcharts need real booleans. .Values keeps the ciphertext, for the caller to replace.
	values := release.Values
	if release.hidesValues() {
		values = withStandIns(values)
	}
	if err := chartutil.ProcessDependencies(ch, values); err != nil {
		return nil, err
	}
	const skipSchemaValidation = true // validatedValues does that
	top, err := commonutil.ToRenderValuesWithSchemaValidation(ch, release.Values, releaseOptions, capabilities, skipSchemaValidation)
	if err == nil && release.Helm3 {
		top["Values"] = common.Values(valuesOfHelm3(ch, release.Values))
	}
	return top, err
}
