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

const evaluateFunction = "_rolloutpin_evaluate"

// evaluate renders a release whose inputs are partly unknown, such as encrypted values. The evaluator of
// package partial runs the templates with made-up stand-ins, and tracks which output depends on them.
//
// An unknown value may also be the `condition` of a subchart that Helm has disabled. Enabling that
// changes the values of its parent, so its templates are evaluated in a second run.
func (c *Chart) evaluate(ctx context.Context, release Release, options runOptions) (*rendering, error) {
	r := c.newRendering()
	first := evaluation{chart: c, release: release, options: options, result: r, enabledCharts: r.chart}
	if err := first.run(ctx); err != nil {
		return nil, err
	}
	if !r.mayEnableMoreSubcharts {
		return r, nil
	}

	second := first
	second.result = c.newRendering()
	second.doneTemplates, second.earlierLookups = r.templates, r.unanswered
	enableAll(second.result.chart)
	if err := second.run(ctx); err != nil {
		return nil, err
	}
	maps.Copy(r.templates, second.result.templates)
	maps.Copy(r.texts, second.result.texts)
	maps.Copy(r.documents, second.result.documents)
	r.unanswered = second.result.unanswered
	return r, nil
}

// evaluation is one run of the evaluator.
type evaluation struct {
	chart   *Chart
	release Release
	options runOptions
	// result has the clone of the chart to run, and gets the output.
	result *rendering
	// enabledCharts is the clone of the first run, from which Helm removes the disabled subcharts.
	enabledCharts *chart.Chart

	// The second run skips the templates of the first, and continues its list of the calls of Helm's
	// `lookup` that got no answer.
	doneTemplates  map[string]*sourceFile
	earlierLookups []partial.Call
}

// run fills in ev.result. The sandbox limits the time and memory that the templates may use.
func (ev evaluation) run(ctx context.Context) error {
	ev.result.documents = map[string][]partial.Document{}
	return runError(sandbox.Run(ctx, func(budget *sandbox.Budget) error { return ev.runWithin(ctx, budget) }))
}

func (ev evaluation) runWithin(ctx context.Context, budget *sandbox.Budget) error {
	result := ev.result
	chartFile := ev.chart.files[rawFile(ev.chart.root, "Chart.yaml")]
	budget.SetFile(chartFile.path) // errors outside of any template point there

	// rootContext has Helm's built-in objects: .Values, .Release, .Capabilities and so on.
	rootContext, err := buildRootContext(result.chart, ev.release, ev.options)
	if err != nil {
		return NewFault(budget.File(), oneLine(redact(err.Error(), ev.release.Sensitive)))
	}
	values := ev.release.withUnknownValues(rootContext["Values"].(common.Values))
	rootContext["Values"] = common.Values(values)

	evaluator := result.newEvaluator(ctx, budget, ev.release, ev.options, rootContext)
	conditions := findSubchartConditions(evaluator, values, ev.chart.root, ev.enabledCharts)
	evaluator.Unanswered = ev.earlierLookups
	if err := ev.executeTemplates(ctx, budget, evaluator, rootContext, conditions); err != nil {
		return err
	}

	result.unanswered = evaluator.Unanswered
	result.mayEnableMoreSubcharts = conditions.mayEnableMoreThan(result.chart)
	result.joinDocuments(budget)
	return nil
}

// executeTemplates lets Helm's engine decide the order of the templates and the dot of each. For that,
// the text of every template is replaced by a call of evaluateFunction, which runs the real text in e.
func (ev evaluation) executeTemplates(ctx context.Context, b *sandbox.Budget, e *partial.Evaluator, rootContext common.Values, conditions subchartConditions) error {
	r := ev.result
	ev.chart.replaceTemplates(r.chart, r.templates)
	if err := addTemplates(e, r.templates); err != nil {
		return err
	}

	var evaluatorErr error // kept here, because the engine flattens errors to text
	execute := func(dot map[string]any) (string, error) {
		current := dot["Template"].(common.Values)
		name := current["Name"].(string)
		chartPath := strings.TrimSuffix(current["BasePath"].(string), "/templates")
		if ev.doneTemplates[name] != nil {
			return "", nil
		}
		r.documents[name], evaluatorErr = e.Execute(name, dot, conditions[chartPath])
		return "", evaluatorErr
	}

	_, engineErr := engine.Engine{CustomTemplateFuncs: template.FuncMap{evaluateFunction: execute}}.RenderWithContext(ctx, r.chart, rootContext)
	if failed, ok := errors.AsType[*manifest.Error](evaluatorErr); ok {
		return evaluationError(failed, r.templates, ev.release.Sensitive)
	}
	if engineErr != nil {
		return NewFault(b.File(), "the templates cannot be evaluated")
	}
	return nil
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

// replaceTemplates turns each template of a clone into a call of evaluateFunction, and adds the real
// one to originals. Like Helm, it takes only the partials of a library chart.
func (c *Chart) replaceTemplates(clone *chart.Chart, originals map[string]*sourceFile) {
	var calls []*common.File
	for _, f := range clone.Templates {
		if clone.Metadata.Type != "library" || strings.HasPrefix(path.Base(f.Name), "_") {
			originals[path.Join(clone.ChartFullPath(), f.Name)] = c.files[f]
			calls = append(calls, &common.File{Name: f.Name, Data: []byte("{{ " + evaluateFunction + " . }}")})
		}
	}
	clone.Templates = calls
	for _, sub := range clone.Dependencies() {
		c.replaceTemplates(sub, originals)
	}
}

// addTemplates uses the order in which Helm parses them, deepest first, so that the same `define` wins.
func addTemplates(e *partial.Evaluator, templates map[string]*sourceFile) error {
	names := slices.SortedFunc(maps.Keys(templates), func(a, b string) int {
		return cmp.Or(cmp.Compare(strings.Count(b, "/"), strings.Count(a, "/")), cmp.Compare(b, a))
	})
	for _, name := range names {
		file := templates[name]
		parsed, err := file.parsed()
		if err != nil {
			return NewFault(file.path, "the template does not parse")
		}
		e.Add(name, parsed)
	}
	return nil
}
