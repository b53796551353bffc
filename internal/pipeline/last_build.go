package pipeline

import (
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/render"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/git"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/revision"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// history is the first-parent commits before a base, newest first.
type history struct {
	base    *render.Graph
	commits []string
	// end is the result for a unit that builds in none of the commits.
	end     Search
	partial bool
	trees   *revision.Commits
	graphs  map[string]*render.Graph
	// searched are the units of those graphs whose own last build was looked for.
	searched []*render.Unit
}

// lastBuild is the result for one unit. Only search is set unless that is Found.
type lastBuild struct {
	search Search
	commit string
	graph  *render.Graph
	inputs []string
}

func openHistory(base *render.Graph, ref string) (*history, error) {
	ctx := base.Context()
	repository := git.Repository{Dir: base.GitDir}
	commits, err := repository.FirstParents(ctx, ref, SearchLimit)
	if err != nil {
		return nil, err
	}

	end := NeverBuilt
	if len(commits) == SearchLimit {
		end = LimitReached
	} else if repository.Shallow(ctx) {
		end = CloneEnds
	}

	return &history{
		base: base, commits: commits, end: end, partial: repository.Partial(ctx),
		trees: revision.OpenCommits(ctx, base.GitDir), graphs: map[string]*render.Graph{},
	}, nil
}

// graph returns the units of the commit at an index, nil where the history ends.
func (h *history) graph(at int) (*render.Graph, error) {
	if at >= len(h.commits) {
		return nil, nil
	}
	commit := h.commits[at]
	if g := h.graphs[commit]; g != nil {
		return g, nil
	}

	// A file that the clone lacks would look like one that does not build.
	repository := git.Repository{Dir: h.base.GitDir}
	if h.partial && !repository.HasFiles(h.base.Context(), commit) {
		h.commits = h.commits[:at]
		h.end = CloneEnds
		return nil, nil
	}

	files, err := h.trees.Tree(commit)
	if err != nil {
		return nil, err
	}
	g, err := render.Earlier(h.base, files, commit)
	if err != nil {
		return nil, err
	}
	h.graphs[commit] = g
	return g, nil
}

// restore gives units of a graph the output of their last build, going back from the commit at an
// index. It returns a result for each unit.
func (h *history) restore(g *render.Graph, units []*render.Unit, from int) ([]lastBuild, error) {
	ended := map[*render.Unit]lastBuild{}
	failing := units
	for at := from; len(failing) > 0; at++ {
		earlier, err := h.graph(at)
		if err != nil {
			return nil, err
		}
		if earlier == nil {
			break
		}

		if err := h.restoreDependencies(earlier, failing, at); err != nil {
			return nil, err
		}
		results, err := render.Restore(g, earlier, failing)
		if err != nil {
			return nil, err
		}

		var still []*render.Unit
		for i, result := range results {
			switch result.Build {
			case render.Failed:
				still = append(still, failing[i])
			case render.Absent:
				ended[failing[i]] = lastBuild{search: NeverBuilt}
			case render.Built:
				ended[failing[i]] = lastBuild{search: Found, commit: h.commits[at], graph: earlier, inputs: result.Inputs}
			}
		}
		failing = still

		if g == h.base {
			delete(h.graphs, h.commits[at]) // no search comes back to it
		}
	}

	for _, u := range failing {
		ended[u] = lastBuild{search: h.end}
	}
	return lists.Map(units, func(u *render.Unit) lastBuild { return ended[u] }), nil
}

// restoreDependencies restores the parents and suppliers of units that fail in an earlier commit too.
// The units had the definitions and values from the last build of those, not from that commit.
func (h *history) restoreDependencies(earlier *render.Graph, units []*render.Unit, at int) error {
	for {
		failing, err := render.FailingDependencies(earlier, units)
		if err != nil {
			return err
		}
		failing = slices.DeleteFunc(failing, h.wasSearched)
		if len(failing) == 0 {
			return nil
		}

		// A restored parent may define further units that fail.
		h.searched = append(h.searched, failing...)
		if _, err := h.restore(earlier, failing, at+1); err != nil {
			return err
		}
	}
}

func (h *history) wasSearched(u *render.Unit) bool {
	return slices.ContainsFunc(h.searched, func(other *render.Unit) bool { return render.SameUnit(other, u) })
}
