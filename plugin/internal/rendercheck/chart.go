package rendercheck

import (
	"context"
	"errors"
	"fmt"
	"io/fs"
	"path/filepath"
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/render"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render/fetch"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render/helm"
)

// chartCases renders the Helm chart that a RenderPin file in dir names, once for each of its cases:
//
//	spec:
//	  chart: {path: chart}
//	  cases:
//	  - {name: worker, values: [worker.yaml]}
//
// It also finds the templates that are empty in every case, since a change of those would go unnoticed.
func (r Reader) chartCases(ctx context.Context, dir string, spec render.PinSpec) (rendered, error) {
	ctx, cancel := context.WithCancel(ctx)
	defer cancel() // stops the git process

	tree, err := r.chartTree(ctx, dir)
	if err != nil {
		return rendered{}, err
	}
	chart, err := tree.load(ctx, spec.Chart.Path, r.fetchDependency)
	if err != nil {
		return rendered{}, tree.withDisplayPath(err)
	}

	var cases []render.Case
	var unused []string
	for i, c := range spec.Cases {
		release := helm.Release{KubeVersion: spec.Chart.KubeVersion, APIVersions: spec.Chart.APIVersions, IncludeCRDs: true}
		release.Values, err = r.chartValues(ctx, dir, spec.Chart, c.Values)
		if err != nil {
			return rendered{}, fmt.Errorf("case %s: %w", c.Name, err)
		}
		out, err := chart.Render(ctx, release)
		if err != nil {
			return rendered{}, fmt.Errorf("case %s: %w", c.Name, tree.withDisplayPath(err))
		}
		renders, err := tree.rendersWithTwoRandomSeeds(out)
		if err != nil {
			return rendered{}, fmt.Errorf("case %s: in the output of %w", c.Name, err)
		}

		cases = append(cases, render.Case{Name: c.Name, Renders: renders, SameOrder: true})
		if i == 0 {
			unused = slices.Clone(out.Empty)
		}
		unused = slices.DeleteFunc(unused, func(name string) bool { return !slices.Contains(out.Empty, name) })
	}

	for i, name := range unused {
		unused[i] = tree.displayPath(name)
	}
	chartDir := filepath.Join(tree.prefix, spec.Chart.Path)
	texts := chartFileTexts(chart, chartDir)
	sources := make(map[string]render.SourceFile, len(texts))
	for name, text := range texts {
		sources[name] = render.SourceFile{Path: tree.displayPath(filepath.Join(chartDir, name)), Text: text}
	}
	return rendered{cases: cases, unusedTemplates: unused, chartFiles: chartFileDigests(texts), chartSources: sources}, nil
}

// missingDependencyError is the failure to get a remote chart.
type missingDependencyError struct{ error }

func (missingDependencyError) Is(target error) bool { return target == helm.ErrNotVendored }

// fetchDependency returns the archive of a dependency that is not in charts/. Without a resolver, it looks
// only in the download cache.
func (r Reader) fetchDependency(ctx context.Context, d helm.Dependency) ([]byte, error) {
	if r.Dependencies != nil {
		archive, err := r.Dependencies(ctx, d)
		if err != nil {
			return nil, missingDependencyError{err}
		}
		return archive, nil
	}

	archive, err := fetch.New(fetch.Options{}).Chart(ctx, d.Repository, d.Name, d.Version)
	if err != nil {
		return nil, helm.ErrNotVendored // the original error suggests flags that only check has
	}
	return archive, nil
}

// readValues reads a values file of a case, normally from the same revision as the chart. There are two
// exceptions. To render a new case with the old chart, the file comes from after the change. To check a deleted
// RenderPin against the new chart, a file that was deleted with it comes from before the change.
func (r Reader) readValues(ctx context.Context, dir string, chart *render.PinChart, file string) ([]byte, error) {
	// The chart's defaults are a part of the renderer, even if a case names them.
	isCaseInput := filepath.Clean(file) != filepath.Join(chart.Path, "values.yaml")
	if r.pinWithNewCases != nil && isCaseInput {
		return r.pinWithNewCases.readBeside(ctx, file)
	}

	data, err := r.readFile(ctx, filepath.Join(dir, file))
	if errors.Is(err, fs.ErrNotExist) && r.removedPin != nil {
		return r.removedPin.readBeside(ctx, file)
	}
	return data, err
}

func (r Reader) chartValues(ctx context.Context, dir string, chart *render.PinChart, files []string) (map[string]any, error) {
	var merged map[string]any
	for _, file := range files {
		name := filepath.Join(dir, file)
		data, err := r.readValues(ctx, dir, chart, file)
		if err != nil {
			return nil, err
		}
		values, err := helm.ParseValues(data)
		if err != nil {
			return nil, fmt.Errorf("%s: %w", name, err)
		}
		merged = helm.MergeValues(merged, values)
	}
	return merged, nil
}

// rendersWithTwoRandomSeeds returns a release's documents twice. The two differ only where a template calls a
// function such as randAlphaNum, which is how generated secrets are recognized and left out of the comparison.
func (t chartTree) rendersWithTwoRandomSeeds(out *helm.Output) ([]render.Render, error) {
	var first, second render.Render
	for _, m := range out.Manifests {
		documents, err := render.ParseChartRender(t.displayPath(m.Template), m.Text)
		if err != nil {
			return nil, err
		}
		first = append(first, documents...)
		if m.RandomVariant != nil {
			if documents, err = render.ParseChartRender(t.displayPath(m.Template), m.RandomVariant); err != nil {
				return nil, err
			}
		}
		second = append(second, documents...)
	}
	return []render.Render{first, second}, nil
}
