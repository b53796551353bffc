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

// This file has the sources whose new side is the paths of the Input.

// Revisions compares the input with the same paths in the base revision of the policy.
type Revisions struct{ paths }

// Files compares the input with files that hold the persisted state.
type Files struct {
	paths
	// Base names them. Without any, nothing exists yet.
	Base []string
	// Hint adds advice to the error about a base that cannot be read.
	Hint func(error) error

	// charts is the cluster that charts may ask, if there is one.
	charts *live.Connection
}

// Cluster compares the input with the live cluster.
type Cluster struct {
	paths
	// Hint adds advice to the error about a cluster that cannot be read.
	Hint func(error) error
}

// paths is what these sources share.
type paths struct{}

func (paths) finish(req *Request, doc *report.Check, _ *comparison, evaluation *evaluate.Result) {
	// Some formats have no verdict, and would be empty.
	for _, n := range coverage.Of(doc).Gaps(coverage.Rollouts, coverage.Subject) {
		if len(doc.Result.Findings) == 0 {
			fmt.Fprintln(req.Log, "Nothing to check: "+req.Mask(n.Because)+".")
		}
	}

	if len(evaluation.OnlyInBase) > 0 && !req.Policy.Gates() {
		names := lists.Map(evaluation.OnlyInBase, func(o *model.Object) string { return o.Kind + " " + o.Namespace + "/" + o.Name })
		fmt.Fprintln(req.Log, "Only in the base: "+lists.Few(names, 1)+". Use --prune to treat such pools as deleted.")
	}
}

// workTree is the new side of a change, ready to be loaded.
type workTree struct {
	renderer
	input pipeline.Input
	// named is filled when the input is streamed.
	named     coverage.Inputs
	approvals Approvals
}

// openWorkTree reads what the rendering of the input needs. Charts may ask cluster, unless that is nil.
func (r reader) openWorkTree(ctx context.Context, files source.Options, cluster *live.Connection) (*workTree, error) {
	w := new(workTree)
	files.Inputs = &w.named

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

// load renders the work tree by itself, and notes its approvals.
func (w *workTree) load(ctx context.Context) (*pipeline.Side, error) {
	side, err := pipeline.Load(ctx, w.options, w.input)
	if err != nil {
		return nil, err
	}
	w.approvals.desired = side.Approvals()
	return side, nil
}

// compared completes the comparison of a work tree.
func (r reader) compared(w *workTree, change *pipeline.Change) *comparison {
	c := &comparison{change: change, approvals: w.approvals, downloads: w.downloads}
	c.missing = r.emptyInputs(w.named, change)

	// A named file may also be the values of a chart, or any changed file that a git hook passes.
	rendered := slices.ContainsFunc(change.Units.Head, func(u *target.Unit) bool { return u.Kind != string(discover.Manifests) })
	if !rendered && !change.ComparesRevisions() {
		c.lost = w.named.With(coverage.Foreign).Notes()
		c.missing = append(c.missing, failedRenders(w.named)...)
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
	w, err := r.openWorkTree(ctx, r.files(), nil)
	if err != nil {
		return nil, err
	}
	if w.named, err = probeFiles(ctx, r.Input.Files.Filenames); err != nil {
		return nil, err
	}
	base, err := r.revisionInput(ctx, r.Policy.baseRef)
	if err != nil {
		return nil, err
	}

	mode := r.mode()
	if mode.ChangedOnly && !r.everyKind { // a summary knows only the machine-related kinds
		w.options.Summaries = r.summaries(w.downloads)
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
	return r.compared(w, change), nil
}

func (s Files) compare(ctx context.Context, r reader) (*comparison, error) {
	w, err := r.openWorkTree(ctx, r.files(), s.charts)
	if err != nil {
		return nil, err
	}
	var namedBases coverage.Inputs
	base, err := s.input(ctx, r, &namedBases)
	if err != nil {
		return nil, err
	}

	// Files of the base come first: their URLs decide which hosts the input may contact.
	before, baseErr := s.load(ctx, w.options, base)
	head, err := w.load(ctx)
	if err := cmp.Or(err, baseErr); err != nil {
		return nil, err
	}

	if before != nil && r.needsBase(head) {
		if err := RequireBase(s.Base, before.Snapshot()); err != nil {
			return nil, err
		}
	}

	change, err := pipeline.Compare(head, before, r.mode())
	if err != nil {
		return nil, err
	}
	if before != nil && r.Policy.Gates() {
		if err := change.CompareSkipped(ctx, w.options, w.input, base); err != nil {
			return nil, err
		}
	}

	c := r.compared(w, change)
	if before != nil && before.Plain != nil {
		c.lost = append(c.lost, namedBases.With(coverage.Blank, coverage.Foreign).Notes()...)
		c.missing = append(c.missing, failedRenders(namedBases)...) // the pools of such a file would look new
	}
	if slices.ContainsFunc(s.Base, isPipe) {
		c.rereading = piped
	}
	return c, nil
}

func (s Files) input(ctx context.Context, r reader, named *coverage.Inputs) (pipeline.Input, error) {
	files := r.files()
	files.Inputs = named
	// The units around a base in the same repository are those of the input, with the change in them.
	files.Follow = !pipeline.SameRepository(slices.Concat(s.Base, files.Filenames)...)
	files.Filenames = s.Base
	files.Kustomize = ""

	in, err := r.inputAt(ctx, files, "")
	if err != nil {
		return in, err
	}
	in.NoteURL = r.trustURL
	in.Releases, err = releasesIn(s.Base)
	return in, err
}

// load returns nil without a base.
func (s Files) load(ctx context.Context, options pipeline.Options, in pipeline.Input) (*pipeline.Side, error) {
	if len(s.Base) == 0 {
		return nil, nil
	}
	side, err := pipeline.Load(ctx, options, in)
	if err != nil {
		return nil, s.Hint(err)
	}
	return side, nil
}

// needsBase leaves two empty sides to the second reading of the render check, since any kind may have a render version.
func (r reader) needsBase(head *pipeline.Side) bool {
	readsAgain := r.runs(RenderGroup) && !r.everyKind
	return !readsAgain || !isEmpty(head.Snapshot())
}

func (s Cluster) compare(ctx context.Context, r reader) (*comparison, error) {
	w, err := r.openWorkTree(ctx, r.files(), r.Cluster)
	if err != nil {
		return nil, err
	}
	head, err := w.load(ctx)
	if err != nil {
		return nil, err
	}
	state, err := r.Cluster.State(ctx, head.Snapshot(), head.Against, r.machineKinds())
	if err != nil {
		return nil, s.Hint(err)
	}

	mode := r.mode()
	mode.Live = true
	change, err := pipeline.Compare(head, &pipeline.Side{Plain: state.Snapshot}, mode)
	if err != nil {
		return nil, err
	}

	c := r.compared(w, change)
	c.missing = slices.Concat(state.Missing, c.missing, r.misplacedPools(ctx, head.Snapshot(), state.Snapshot))
	return c, nil
}

// NamedFile keeps a file of the settings a file: as a value of --base the words
// live and none mean something else.
func NamedFile(path string) string {
	if path == "live" || path == "none" || path == "-" {
		return "." + string(filepath.Separator) + path
	}
	return path
}
