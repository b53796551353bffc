package checkrun

import (
	"cmp"
	"context"
	"fmt"
	"os"
	"path/filepath"
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline/target"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render/discover"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/coverage"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/evaluate"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/live"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/report"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/source"
)

// This file has the Sources that take the proposed state from the paths of the Input. They differ in
// the base (the state before the change).

// Revisions compares the input with the same paths in the base revision of the policy.
type Revisions struct{ pathSource }

// Files compares the input with files that hold the current state.
type Files struct {
	pathSource
	// Base names these files. Without any, nothing exists yet.
	Base []string
	// Hint adds advice to the error about a base that cannot be read.
	Hint func(error) error

	// chartCluster is the cluster that Helm charts may query, or nil.
	chartCluster *live.Connection
}

// Cluster compares the input with the live cluster.
type Cluster struct {
	pathSource
	// Hint adds advice to the error about a cluster that cannot be read.
	Hint func(error) error
}

// pathSource implements finish, the step after the report is built, for these sources.
type pathSource struct{}

func (pathSource) finish(req *Request, doc *report.Check, _ *comparison, evaluation *evaluate.Result) {
	// If the rollout check saw no pool (its Subject), log why: some output formats would be empty.
	for _, n := range coverage.Of(doc).Gaps(coverage.Rollouts, coverage.Subject) {
		if len(doc.Result.Findings) == 0 {
			fmt.Fprintln(req.Log, "Nothing to check: "+req.Mask(n.Because)+".")
		}
	}

	if len(evaluation.OnlyInBase) > 0 && !req.Policy.IsGated() {
		names := lists.Map(evaluation.OnlyInBase, func(o *model.Object) string { return o.Kind + " " + o.Namespace + "/" + o.Name })
		fmt.Fprintln(req.Log, "Only in the base: "+lists.JoinAtMost(names, 1)+". Use --prune to treat such pools as deleted.")
	}
}

// workTree is the proposed side of a change, ready to be loaded.
type workTree struct {
	renderer
	input pipeline.Input
	// namedInputs says what sort of content each named file has. Loading fills it.
	namedInputs coverage.Inputs
	approvals   Approvals
}

// openWorkTree reads what is needed to render the input. If cluster is not nil, Helm charts may query
// it.
func (r reader) openWorkTree(ctx context.Context, files source.Options, cluster *live.Connection) (*workTree, error) {
	w := new(workTree)
	files.Inputs = &w.namedInputs

	var err error
	if w.approvals, err = ReadApprovals(ctx, r.Request); err != nil {
		return nil, err
	}
	if w.renderer, err = r.newRenderer(ctx, cluster); err != nil {
		return nil, err
	}
	w.input, err = r.inputAt(ctx, files, "")
	return w, err
}

// load renders the work tree alone, and records its approvals.
func (w *workTree) load(ctx context.Context) (*pipeline.Side, error) {
	side, err := pipeline.Load(ctx, w.options, w.input)
	if err != nil {
		return nil, err
	}
	w.approvals.desired = side.Approvals()
	return side, nil
}

// newComparison wraps a change, and records the inputs that were empty or unusable.
func (r reader) newComparison(w *workTree, change *pipeline.Change) *comparison {
	c := &comparison{change: change, approvals: w.approvals, downloads: w.downloads}
	c.missingInput = r.emptyInputProblems(w.namedInputs, change)

	// Report named files without a Kubernetes object (Foreign), but only if the input is plain
	// manifests. Otherwise they may be Helm values, or anything that a git hook passes.
	rendered := slices.ContainsFunc(change.Units.Head, func(u *target.Unit) bool { return u.Kind != string(discover.Manifests) })
	if !rendered && !change.ComparesRevisions() {
		isGate := r.Policy.IsGated() && !r.VerdictsOnly
		for _, in := range w.namedInputs.With(coverage.Foreign) {
			if isGate && !coverage.IsNamedAsConfiguration(in) {
				// Many programs print their errors as a mapping, which must not pass where an empty file fails.
				c.missingInput = append(c.missingInput, problemOf(in))
			} else {
				c.emptyInputNotes = append(c.emptyInputNotes, in.Note())
			}
		}
		c.missingInput = append(c.missingInput, failedRenders(w.namedInputs)...)
	}

	if slices.ContainsFunc(r.Input.Files.Filenames, isPipe) {
		c.rereading = piped
	}
	return c
}

func isPipe(name string) bool {
	info, err := os.Stat(name)
	return name == "-" || err == nil && info.Mode()&os.ModeNamedPipe != 0
}

func (Revisions) compare(ctx context.Context, r reader) (*comparison, error) {
	w, err := r.openWorkTree(ctx, r.sourceOptions(), nil)
	if err != nil {
		return nil, err
	}
	if w.namedInputs, err = probeFiles(ctx, r.Input.Files.Filenames); err != nil {
		return nil, err
	}
	base, err := r.revisionInput(ctx, r.Policy.baseRef)
	if err != nil {
		return nil, err
	}

	mode := r.mode()
	if mode.ChangedOnly && !r.readsEveryKind { // cached summaries cover only the kinds that affect machines
		w.options.Summaries = r.summaryCache(w.downloads)
	}
	revisions, err := pipeline.LoadRevisions(ctx, w.options, w.input, base, r.Policy.baseRef)
	if err != nil {
		return nil, err
	}
	if err := r.Policy.checkApprovalFiles(revisions.Head); err != nil {
		return nil, err
	}

	w.approvals.desired = revisions.Head.Approvals()
	w.approvals.base = revisions.Base.Approvals()

	change, err := revisions.Compare(mode)
	if err != nil {
		return nil, err
	}
	return r.newComparison(w, change), nil
}

func (s Files) compare(ctx context.Context, r reader) (*comparison, error) {
	w, err := r.openWorkTree(ctx, r.sourceOptions(), s.chartCluster)
	if err != nil {
		return nil, err
	}
	var namedBases coverage.Inputs
	baseInput, err := s.baseInput(ctx, r, &namedBases)
	if err != nil {
		return nil, err
	}

	// Load the base first: its URLs decide which hosts the input may contact.
	base, baseErr := s.loadBase(ctx, w.options, baseInput)
	head, err := w.load(ctx)
	if err := cmp.Or(err, baseErr); err != nil {
		return nil, err
	}

	if base != nil && r.requiresNonEmptyBase(head) {
		if err := RequireBase(s.Base, base.Snapshot()); err != nil {
			return nil, err
		}
	}

	if head, base, err = pipeline.RenderEditedExports(head, base); err != nil {
		return nil, err
	}
	change, err := pipeline.Compare(head, base, r.mode())
	if err != nil {
		return nil, err
	}
	if base != nil && r.Policy.IsGated() {
		if err := change.AddSkippedFiles(ctx, w.options, w.input, baseInput); err != nil {
			return nil, err
		}
	}

	c := r.newComparison(w, change)
	// Also report the files of a plain base that are empty or hold no Kubernetes object.
	if base != nil && base.Plain != nil {
		c.emptyInputNotes = append(c.emptyInputNotes, namedBases.With(coverage.Blank, coverage.Foreign).Notes()...)
		c.missingInput = append(c.missingInput, failedRenders(namedBases)...) // the pools of such a file would look new
	}
	if slices.ContainsFunc(s.Base, isPipe) {
		c.rereading = piped
	}
	return c, nil
}

func (s Files) baseInput(ctx context.Context, r reader, named *coverage.Inputs) (pipeline.Input, error) {
	files := r.sourceOptions()
	files.Inputs = named
	// Do not follow Flux and Argo CD objects from a base in the same repository, since they already
	// contain the change.
	files.Follow = !pipeline.SameRepository(slices.Concat(s.Base, files.Filenames)...)
	files.Filenames = s.Base
	files.Kustomize = ""

	in, err := r.inputAt(ctx, files, "")
	if err != nil {
		return in, err
	}
	in.NoteURL = r.trustURL
	in.Releases, err = releasesIn(r.Policy.revisions, s.Base)
	return in, err
}

// loadBase returns nil if there is no base.
func (s Files) loadBase(ctx context.Context, options pipeline.Options, in pipeline.Input) (*pipeline.Side, error) {
	if len(s.Base) == 0 {
		return nil, nil
	}
	side, err := pipeline.Load(ctx, options, in)
	if err != nil {
		return nil, s.Hint(err)
	}
	return side, nil
}

// requiresNonEmptyBase reports whether an empty base is an error. It is not if head is empty too and
// --checks render will read both again, since they may hold only kinds that this first read skipped.
func (r reader) requiresNonEmptyBase(head *pipeline.Side) bool {
	readsAgain := r.runsGroup(RenderGroup) && !r.readsEveryKind
	return !readsAgain || !isEmpty(head.Snapshot())
}

func (s Cluster) compare(ctx context.Context, r reader) (*comparison, error) {
	w, err := r.openWorkTree(ctx, r.sourceOptions(), r.Cluster)
	if err != nil {
		return nil, err
	}
	head, err := w.load(ctx)
	if err != nil {
		return nil, err
	}
	stored, err := r.Cluster.Counterparts(ctx, pipeline.UnrenderedExports(head))
	if err != nil {
		return nil, s.Hint(err)
	}
	if head, _, err = pipeline.RenderEditedExports(head, &pipeline.Side{Plain: stored}); err != nil {
		return nil, err
	}
	return s.compareHead(ctx, r, w, head)
}

// compareHead reads the live counterparts of a rendered head, and compares the two.
func (s Cluster) compareHead(ctx context.Context, r reader, w *workTree, head *pipeline.Side) (*comparison, error) {
	state, err := r.Cluster.State(ctx, head.Snapshot(), head.UnitsForCluster, r.machineKinds())
	if err != nil {
		return nil, s.Hint(err)
	}

	mode := r.mode()
	mode.Live = true
	change, err := pipeline.Compare(head, &pipeline.Side{Plain: state.Snapshot}, mode)
	if err != nil {
		return nil, err
	}

	c := r.newComparison(w, change)
	c.compareWithCluster = func(other *pipeline.Side) (*comparison, error) { return s.compareHead(ctx, r, w, other) }
	c.absentAPIs = state.AbsentAPIs
	c.missingInput = slices.Concat(state.Missing, c.missingInput, r.poolsInWrongNamespace(ctx, head.Snapshot(), state.Snapshot))
	return c, nil
}

// BaseFileArgument prefixes "./" to a file name that would have a special meaning as a value of --base.
func BaseFileArgument(path string) string {
	if path == "live" || path == "none" || path == "-" {
		return "." + string(filepath.Separator) + path
	}
	return path
}
