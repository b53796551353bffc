package checkrun

import (
	"context"
	"errors"
	"slices"
	"sync"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/kinds"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render/fetch"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/approval"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/evaluate"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/report/check"
)

// History renders the past commits of a folder, so that each can be checked as if it were a pull request
// under today's settings. The caller opens it once, and calls Run with a Commit for each. Downloads and
// unchanged output are reused between commits.
type History struct {
	// ctx ends the git processes, which outlive the run of one commit.
	ctx      context.Context
	reader   reader
	renderer renderer
	commits  *pipeline.History
}

// OpenHistory opens the history of the one folder that the input names, until ctx ends.
func OpenHistory(ctx context.Context, req Request) (*History, error) {
	h := &History{ctx: ctx, reader: newReader(&req).withUntracedAddOns()}

	var err error
	if h.renderer, err = h.reader.newRenderer(ctx, nil); err != nil {
		return nil, err
	}
	return h, h.openForKinds(nil)
}

// openForKinds prepares the rendering of commits. By default, the parser drops the kinds that no rule needs.
// If a pool turns out to refer to such a kind, the commit is compared again with it in referencedKinds.
// Cached output lacks that kind, so the history is opened anew.
func (h *History) openForKinds(referencedKinds []kinds.Link) error {
	if h.commits != nil && slices.Equal(referencedKinds, h.reader.referencedKinds) {
		return nil
	}
	h.reader.referencedKinds = referencedKinds
	files := h.reader.sourceOptions()
	withKinds, _ := files.Pipeline()
	h.renderer.options.Parse = withKinds.Parse // The other options stay.

	var err error
	h.commits, err = pipeline.OpenHistory(h.ctx, h.renderer.options, files.Filenames[0])
	return err
}

// WorkTree renders the work tree.
func (h *History) WorkTree(ctx context.Context) (*pipeline.Side, error) {
	if err := h.openForKinds(nil); err != nil {
		return nil, err
	}
	var ignoredURLs sync.Map
	in, err := h.input(ctx, workTreeRef, &ignoredURLs)
	if err != nil {
		return nil, err
	}
	side, err := h.commits.WorkTree(ctx, in)
	return side, h.reader.MaskError(err)
}

// RefusedHosts returns the hosts from which a download was not allowed.
func (h *History) RefusedHosts() []string { return h.renderer.downloads.Refused() }

// input returns what to render for a revision, with the variables and Helm `lookup` data of that revision.
// A pull request may not download from a new host, but a merged revision may. Its URLs are added to urls
// during rendering.
func (h *History) input(ctx context.Context, ref string, urls *sync.Map) (in pipeline.Input, err error) {
	r := h.reader
	currentSettings := r.Policy.revisions.Current

	files := r.sourceOptions()
	hasVariableFiles := len(currentSettings.SetFrom) > 0
	if hasVariableFiles && ref != workTreeRef { // files.Variables has the values of the work tree.
		if files.Variables, err = r.variablesAt(ctx, ref); err != nil {
			return in, err
		}
	}

	_, in = files.Pipeline()
	in.NoteURL = func(url string) {
		r.trustURL(url)
		urls.Store(url, true)
	}
	in.Releases = releasesOf(currentSettings)
	in.Lookup, err = r.lookupAt(ctx, ref)
	return in, err
}

// Commit is a Source that compares a commit with its parent, as --changed-only does.
type Commit struct {
	History    *History
	ID, Parent string

	// These are the sets of URLs that the commit and its parent name as sources.
	commitURLs, parentURLs sync.Map
	// graphs are those of the commit. They know which URLs mean this repository.
	graphs []*render.Graph
}

// NewHosts lists, after a run, the hosts that the commit added and the policy does not allow. As a pull
// request, it could not have downloaded from them. The repository itself needs no download.
func (s *Commit) NewHosts() []string {
	known := lists.SortedUnique(lists.Map(urlsIn(&s.parentURLs), fetch.Host))
	return lists.SortedUnique(lists.FilterMap(urlsIn(&s.commitURLs), func(url string) (string, bool) {
		host := fetch.Host(url)
		isOwn := slices.ContainsFunc(s.graphs, func(g *render.Graph) bool { return g.IsOwnURL(url) })
		return host, host != "" && !isOwn && !slices.Contains(known, host) && !s.History.reader.Policy.allowsHost(host)
	}))
}

func urlsIn(set *sync.Map) []string {
	var urls []string
	for key := range set.Range {
		url, _ := key.(string)
		urls = append(urls, url)
	}
	return urls
}

func (s *Commit) compare(ctx context.Context, r reader) (*comparison, error) {
	h := s.History
	if err := h.openForKinds(r.referencedKinds); err != nil {
		return nil, err
	}
	head, headErr := h.input(ctx, s.ID, &s.commitURLs)
	base, baseErr := h.input(ctx, s.Parent, &s.parentURLs)
	if err := errors.Join(headErr, baseErr); err != nil {
		return nil, err
	}

	revisions, err := h.commits.Revisions(h.ctx, head, base, s.ID, s.Parent)
	if err != nil {
		return nil, err
	}
	s.graphs = revisions.Head.Graphs
	approvals := Approvals{Ledger: approval.NewLedger(), inHeadManifests: revisions.Head.Approvals(), inBaseManifests: revisions.Base.Approvals()}
	approvals.Ledger.History = r.Policy.Against(s.Parent).ApprovalHistory(ctx, approvals.Ledger)

	change, err := revisions.Compare(pipeline.Mode{ChangedOnly: true})
	if err != nil {
		return nil, err
	}
	return &comparison{change: change, approvals: approvals, downloads: h.renderer.downloads}, nil
}

// finish implements Source. A commit has nothing to add to the report.
func (*Commit) finish(*Request, *check.Check, *comparison, *evaluate.Result) {}
