package rendercheck

import (
	"context"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/render"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render/fetch"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render/helm"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/git"
	repofs "github.com/rollout-pin/kubectl-rollout-pin/internal/repo/revision"
)

// chartCases renders the Helm chart of the pin in dir once for each case.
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
	return rendered{cases: cases, unusedTemplates: unused, chartFiles: chartFileDigests(chart, filepath.Join(tree.prefix, spec.Chart.Path))}, nil
}

// missingDependencyError is the failure to get a remote chart.
type missingDependencyError struct{ error }

func (missingDependencyError) Is(target error) bool { return target == helm.ErrNotVendored }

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

// readValues reads a values file. For a case that the change adds or removes, the file comes from the
// side that has the case.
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

// chartTree is the file system from which a pin's chart is loaded: the pin's repository, or the disk if
// there is none.
type chartTree struct {
	files fs.FS
	// dir is the pin's folder as the user wrote it, and prefix its path in files.
	dir, prefix string
}

func (r Reader) chartTree(ctx context.Context, dir string) (chartTree, error) {
	if r.Artifact != nil {
		return chartTree{files: r.Artifact, dir: dir, prefix: dir}, nil
	}

	tree := chartTree{dir: dir}
	top, err := git.Run(ctx, dir, "rev-parse", "--show-toplevel")
	// Outside a git repository, read from the disk.
	if err != nil && r.Revision == "" {
		absolute, err := filepath.Abs(dir)
		if err != nil {
			return tree, err
		}
		root := filepath.VolumeName(absolute) + string(filepath.Separator)
		tree.files = os.DirFS(root)
		tree.prefix, err = filepath.Rel(root, absolute)
		return tree, err
	}

	tree.prefix, err = git.Run(ctx, dir, "rev-parse", "--show-prefix")
	if err != nil {
		return tree, err
	}

	// The working tree includes ignored files, because `helm dependency build` writes some.
	tree.files = repofs.Directory(top)
	if r.Revision != "" {
		tree.files, err = repofs.Commit(ctx, top, r.Revision)
	}
	return tree, err
}

func (t chartTree) load(ctx context.Context, chartPath string, remote helm.Resolver) (*helm.Chart, error) {
	name := filepath.ToSlash(filepath.Join(t.prefix, chartPath))
	if !fs.ValidPath(name) {
		return nil, fmt.Errorf("the chart %s is outside the pin's repository; keep the pin with the chart", chartPath)
	}
	return helm.Load(ctx, t.files, name, remote)
}

func (t chartTree) displayPath(name string) string {
	relative, err := filepath.Rel(t.prefix, name)
	if err != nil {
		return name
	}
	return filepath.Join(t.dir, relative)
}

// withDisplayPath makes the file of an error relative to the working directory.
func (t chartTree) withDisplayPath(err error) error {
	if e, ok := helm.AsFault(err); ok && e.File != "" {
		e.File = t.displayPath(e.File)
	}
	return err
}

// rendersWithTwoRandomSeeds returns a release's documents under two sets of random values, so that
// generated secrets can be recognized.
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
