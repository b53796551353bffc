package checkrun

import (
	"context"
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline/target"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render/discover"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/coverage"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/live"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/workdir"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/source"
)

// workTree has what is needed to render the proposed manifests, which -f or -k names.
type workTree struct {
	renderer renderer
	input    pipeline.Input
	// fileContents says of each named file whether it has Kubernetes objects, other data or nothing.
	// The pipeline fills it while it reads the files.
	fileContents coverage.Inputs
	approvals    Approvals
}

// openWorkTree reads what is needed to render the input. If cluster is not nil, Helm charts may query
// it.
func (r reader) openWorkTree(ctx context.Context, files source.Options, cluster *live.Connection) (*workTree, error) {
	w := new(workTree)
	files.Inputs = &w.fileContents

	var err error
	if w.approvals, err = ReadApprovals(ctx, r.Request); err != nil {
		return nil, err
	}
	if w.renderer, err = r.newRenderer(ctx, cluster); err != nil {
		return nil, err
	}
	if r.downloadFilter != nil {
		w.renderer.options.Remote = r.downloadFilter.wrap(*w.renderer.options.Remote)
	}
	w.input, err = r.inputAt(ctx, files, "")
	return w, err
}

// load renders the manifests, and records the rollout approvals that are among them.
func (w *workTree) load(ctx context.Context) (*pipeline.Side, error) {
	return w.loadChecked(ctx, func(*pipeline.Side) error { return nil })
}

// loadChecked is load with a check of the units before they are rendered.
func (w *workTree) loadChecked(ctx context.Context, check func(*pipeline.Side) error) (*pipeline.Side, error) {
	side, err := pipeline.LoadChecked(ctx, w.renderer.options, w.input, check)
	if err != nil {
		return nil, err
	}
	w.approvals.inHeadManifests = side.Approvals()
	return side, nil
}

// newComparison returns a change together with the signs that its input is incomplete. If
// `kustomize build > out.yaml` fails, out.yaml has no pool that could roll, and yet must not pass.
func (r reader) newComparison(w *workTree, change *pipeline.Change) *comparison {
	c := &comparison{change: change, approvals: w.approvals, downloads: w.renderer.downloads}
	c.missingInput = r.emptyInputProblems(w.fileContents, change)

	if expectsOnlyManifests(change) {
		problems, notes := r.judgeFilesWithoutObjects(w.fileContents)
		c.missingInput = append(c.missingInput, problems...)
		c.emptyInputNotes = notes
	}
	if slices.ContainsFunc(r.Input.Files.Filenames, workdir.IsPipe) {
		c.rereading = piped
	}
	return c
}

// expectsOnlyManifests reports whether every named file should hold Kubernetes objects. Beside a chart, a
// file may hold Helm values, and for a comparison of revisions, a git hook passes any changed file.
func expectsOnlyManifests(change *pipeline.Change) bool {
	needsRendering := func(u *target.Unit) bool { return u.Kind != string(discover.Manifests) }
	return !slices.ContainsFunc(change.Units.Head, needsRendering) && !change.ComparesRevisions()
}

// judgeFilesWithoutObjects decides about the files that have content, but no Kubernetes object. Problems
// fail the check, and notes do not. An error such as "message: not found" is valid YAML, so if rollouts are
// limited, other data passes only under a name that explains it, such as values.yaml.
func (r reader) judgeFilesWithoutObjects(files coverage.Inputs) (problems []model.Problem, notes []model.NotEvaluated) {
	limitsRollouts := r.Policy.IsGated() && !r.VerdictsOnly
	withOtherData := files.With(coverage.Foreign)
	for _, file := range withOtherData {
		if limitsRollouts && !coverage.IsNamedAsConfiguration(file) {
			problems = append(problems, problemOf(file))
		} else {
			notes = append(notes, file.Note())
		}
	}
	return append(problems, failedRenders(files)...), notes
}
