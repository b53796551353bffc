package helm

import (
	"cmp"
	"context"
	"errors"
	"maps"
	"path"
	"slices"
	"strings"
	"text/template"

	"helm.sh/helm/v4/pkg/chart/common"
	chart "helm.sh/helm/v4/pkg/chart/v2"
	"helm.sh/helm/v4/pkg/engine"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/render/partial"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render/sandbox"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
)

// evaluateFunction replaces the text of every template, so that Helm's engine still decides
// their order and their context.
const evaluateFunction = "_rolloutpin_evaluate"

// evaluate renders a release whose inputs are partly unknown, such as encrypted values. Package partial
// runs the templates, and tracks which output depends on those inputs. s fixes the random values and APIs.
func (c *Chart) evaluate(ctx context.Context, release Release, s scenario) (*rendering, error) {
	r, err := c.evaluateRun(ctx, release, s, nil)
	if err != nil || !r.skippedSubcharts {
		return r, err
	}
	// Enabling a subchart changes the values of its parent, so that takes a run of its own.
	secondRun, err := c.evaluateRun(ctx, release, s, r)
	if err != nil {
		return nil, err
	}
	maps.Copy(r.templates, secondRun.templates)
	maps.Copy(r.texts, secondRun.texts)
	maps.Copy(r.documents, secondRun.documents)
	r.unanswered = secondRun.unanswered
	return r, nil
}

// evaluateRun evaluates the templates of the enabled charts. With the result of that as firstRun, it
// evaluates those of the subcharts that hidden (unreadable) values may enable.
func (c *Chart) evaluateRun(ctx context.Context, release Release, s scenario, firstRun *rendering) (*rendering, error) {
	r := c.newRendering()
	r.documents = map[string][]partial.Document{}
	if firstRun != nil {
		enableAll(r.chart)
	}

	err := sandbox.Run(ctx, func(b *sandbox.Budget) error {
		b.SetFile(c.files[rawFile(c.root, "Chart.yaml")].path)
		rootContext, err := buildRootContext(r.chart, release, s)
		if err != nil {
			return NewFault(b.File(), oneLine(redact(err.Error(), release.Sensitive)))
		}
		values := release.withUnknownValues(rootContext["Values"].(common.Values))
		e := r.newEvaluator(ctx, b, release, s, rootContext)
		rootContext["Values"] = common.Values(values)
		// Find under which condition each subchart is enabled. The condition may itself be unknown.
		enabledByChart := map[string]any{}
		findEnabled(e, c.root, cmp.Or(firstRun, r).chart, values, subchart{path: c.Name(), enabled: true}, enabledByChart)
		if firstRun != nil {
			e.Unanswered = firstRun.unanswered
		}

		var failure error
		// Helm's engine calls run once for each template, with that template's context.
		run := func(dot map[string]any) (string, error) {
			name := dot["Template"].(common.Values)["Name"].(string)
			owner := strings.TrimSuffix(dot["Template"].(common.Values)["BasePath"].(string), "/templates")
			if firstRun != nil && firstRun.templates[name] != nil {
				return "", nil
			}
			r.documents[name], failure = e.Execute(name, dot, enabledByChart[owner])
			return "", failure
		}

		if err := c.replaceTemplates(r, e); err != nil {
			return err
		}
		_, err = engine.Engine{CustomTemplateFuncs: template.FuncMap{evaluateFunction: run}}.RenderWithContext(ctx, r.chart, rootContext)
		if failed, ok := errors.AsType[*manifest.Error](failure); ok {
			return evaluationError(failed, r.templates, release.Sensitive)
		} else if err != nil {
			return NewFault(b.File(), "the templates cannot be evaluated")
		}
		r.unanswered = e.Unanswered
		r.skippedSubcharts = skipsSubcharts(r.chart, enabledByChart)
		r.joinDocuments(b)
		return nil
	})
	if err != nil {
		return nil, sandboxError(err)
	}
	return r, nil
}

func (r *rendering) joinDocuments(b *sandbox.Budget) {
	r.texts = map[string]string{}
	for _, name := range slices.Sorted(maps.Keys(r.documents)) {
		var text strings.Builder
		for _, d := range r.documents[name] {
			text.WriteString("---\n" + d.Text)
		}
		r.texts[name] = text.String()
		b.CheckOutput(r.templates[name].path, r.texts[name])
	}
}

// newEvaluator makes the evaluator, and marks the unknown capabilities in rootContext.
func (r *rendering) newEvaluator(ctx context.Context, b *sandbox.Budget, release Release, s scenario, rootContext common.Values) *partial.Evaluator {
	functions := template.FuncMap{}
	for name, function := range meteredFunctions() {
		functions[name] = b.Meter(name, function)
	}
	maps.Copy(functions, (&fixedRandom{budget: b, alternate: s.otherRandom, calls: r.randomCalls}).functions())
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

// callInEngine calls one of the functions that Helm does not export.
func callInEngine(ctx context.Context, b *sandbox.Budget, name string, args []any) (result any, err error) {
	const cost = 64 << 10 // of the engine's table of functions
	b.Allocate(cost)
	b.Encode(args)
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

// replaceTemplates hands the templates to the evaluator in the order in which Helm parses them.
func (c *Chart) replaceTemplates(r *rendering, e *partial.Evaluator) error {
	var replace func(ch *chart.Chart)
	replace = func(ch *chart.Chart) {
		var calls []*common.File
		for _, f := range ch.Templates {
			if ch.Metadata.Type != "library" || strings.HasPrefix(path.Base(f.Name), "_") {
				r.templates[path.Join(ch.ChartFullPath(), f.Name)] = c.files[f]
				calls = append(calls, &common.File{Name: f.Name, Data: []byte("{{ " + evaluateFunction + " . }}")})
			}
		}
		ch.Templates = calls
		for _, sub := range ch.Dependencies() {
			replace(sub)
		}
	}
	replace(r.chart)
	names := slices.SortedFunc(maps.Keys(r.templates), func(a, b string) int {
		return cmp.Or(cmp.Compare(strings.Count(b, "/"), strings.Count(a, "/")), cmp.Compare(b, a))
	})
	for _, name := range names {
		file := r.templates[name]
		parsed, err := file.parsed()
		if err != nil {
			return NewFault(file.path, "the template does not parse")
		}
		e.Add(name, parsed)
	}
	return nil
}

func evaluationError(failed *manifest.Error, templates map[string]*sourceFile, sensitive []string) *manifest.Error {
	message := failed.Problem
	if len(sensitive) > 0 {
		message = keepLiteralWords(redact(message, sensitive), templates)
	}
	e := &manifest.Error{Position: failed.Position, Problem: oneLine(message), Err: ErrChart}
	if errors.Is(failed, partial.ErrRequested) || nilValue.MatchString(failed.Problem) {
		e.Err = ErrMissingValues
	}
	return e
}

// withRandomMarked marks as random the fields that differ in others, the result of a run with other
// random values.
func withRandomMarked(documents, others []partial.Document) []partial.Document {
	for i, d := range documents {
		for j := range d.Fields {
			if i >= len(others) || j >= len(others[i].Fields) || others[i].Fields[j].Token != d.Fields[j].Token {
				d.Fields[j].Causes.Sources |= partial.Random
			}
		}
	}
	return documents
}
