package helm

import (
	"context"
	"errors"
	"maps"
	"strings"
	"text/template"

	"helm.sh/helm/v4/pkg/chart/common"
	chart "helm.sh/helm/v4/pkg/chart/v2"
	"helm.sh/helm/v4/pkg/engine"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/render/partial"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render/sandbox"
)

// newEvaluator sets up package partial, which runs templates and tracks what depends on unknown inputs.
// It gets the same functions as Helm's engine. In rootContext, .Capabilities is replaced by a map in which
// partial.Assume tags the version and the APIs that are only guessed.
func (r *rendering) newEvaluator(ctx context.Context, b *sandbox.Budget, release Release, options runOptions, rootContext common.Values) *partial.Evaluator {
	functions := template.FuncMap{}
	for name, function := range meteredFunctions() {
		functions[name] = b.Meter(name, function)
	}
	maps.Copy(functions, (&fixedRandom{budget: b, alternate: options.otherRandom, calls: r.randomCalls}).functions())
	e := partial.New(b, functions)
	e.Lookup = release.Lookup
	e.CallOther = func(name string, args []any) (any, error) { return callInEngine(ctx, b, name, args) }

	capabilities := rootContext["Capabilities"].(*common.Capabilities)
	given := map[string]any{"KubeVersion": &capabilities.KubeVersion, "APIVersions": capabilities.APIVersions, "HelmVersion": capabilities.HelmVersion}
	if release.UnknownKubeVersion {
		given["KubeVersion"] = partial.Assume("KubeVersion", &capabilities.KubeVersion, partial.Capability)
	}
	if release.OtherAPIs != NotServed {
		given["APIVersions"] = partial.Assume("APIVersions", capabilities.APIVersions, partial.Capability)
	}
	e.Served = func(api string) bool {
		return capabilities.APIVersions.Has(api) || release.Serves != nil && release.Serves(api)
	}
	e.AssumeServed = release.OtherAPIs == ProbablyServed
	rootContext["Capabilities"] = given
	return e
}

// callInEngine calls a template function that Helm does not export, such as toYaml. The only way to reach
// it is to render a chart with the template `{{ toYaml argument | result }}`.
func callInEngine(ctx context.Context, b *sandbox.Budget, name string, args []any) (result any, err error) {
	const cost = 64 << 10 // of the engine's table of functions
	b.Allocate(cost)
	b.Encode(args) // this and Decode only charge the budget
	if strings.HasPrefix(name, "from") && len(args) == 1 {
		text, _ := args[0].(string)
		b.Decode(text)
	}
	next := 0
	functions := template.FuncMap{
		"argument": func() any { next++; return args[next-1] },
		"result":   func(v any) string { result = v; return "" },
	}
	text := "{{ " + name + strings.Repeat(" argument", len(args)) + " | result }}"
	c := &chart.Chart{Metadata: &chart.Metadata{Name: "call"}, Templates: []*common.File{{Name: "templates/call", Data: []byte(text)}}}
	if _, err := (engine.Engine{CustomTemplateFuncs: functions}).RenderWithContext(ctx, c, common.Values{}); err != nil {
		return nil, errors.New("the function is not defined, or fails with these arguments")
	}
	return result, nil
}
