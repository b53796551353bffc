package pipeline

import (
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/render"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/git"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/revision"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// buildHistory searches the first-parent commits before a base, newest first, for the last commit at
// which a broken unit (a chart, Kustomization or the like) still built.
type buildHistory struct {
	base             *render.Graph
	commits          []string
	resultIfNotFound Search
	isPartialClone   bool
	trees            *revision.Commits
	graphs           map[string]*render.Graph
	// searched are the dependencies whose own last build was already searched for.
	searched []*render.Unit
}

// lastBuild is the result for one unit. The other fields are set only if search is Found.
type lastBuild struct {
	search Search
	commit string
	graph  *render.Graph
	inputs []string
}

func openBuildHistory(base *render.Graph, ref string) (*buildHistory, error) {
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

	return &buildHistory{
		base: base, commits: commits, resultIfNotFound: end, isPartialClone: repository.Partial(ctx),
		trees: revision.OpenCommits(ctx, base.GitDir), graphs: map[string]*render.Graph{},
	}, nil
}

// graphAt returns the units of commits[index], or nil where the history ends.
func (h *buildHistory) graphAt(index int) (*render.Graph, error) {
	if index >= len(h.commits) {
		return nil, nil
	}
	commit := h.commits[index]
	if g := h.graphs[commit]; g != nil {
		return g, nil
	}

	// A file that the clone lacks would look like one that does not build.
	repository := git.Repository{Dir: h.base.GitDir}
	if h.isPartialClone && !repository.HasFiles(h.base.Context(), commit) {
		h.commits = h.commits[:index]
		h.resultIfNotFound = CloneEnds
		return nil, nil
	}

	files, err := h.trees.Tree(commit)
	if err != nil {
		return nil, err
	}
	g, err := h.base.AtEarlierCommit(files, commit)
	if err != nil {
		return nil, err
	}
	h.graphs[commit] = g
	return g, nil
}

// restore replaces the output of each unit with that of its last build, searching from
// commits[startIndex]. It returns a result for each unit.
func (h *buildHistory) restore(g *render.Graph, units []*render.Unit, startIndex int) ([]lastBuild, error) {
	builds := map[*render.Unit]lastBuild{}
	failing := units
	for at := startIndex; len(failing) > 0; at++ {
		earlier, err := h.graphAt(at)
		if err != nil {
			return nil, err
		}
		if earlier == nil {
			break
		}

		if err := h.restoreDependencies(earlier, failing, at); err != nil {
			return nil, err
		}
		results, err := g.Restore(earlier, failing)
		if err != nil {
			return nil, err
		}

		var stillFailing []*render.Unit
		for i, result := range results {
			switch result.Build {
			case render.Failed:
				stillFailing = append(stillFailing, failing[i])
			case render.Absent:
				builds[failing[i]] = lastBuild{search: NeverBuilt}
			case render.Built:
				builds[failing[i]] = lastBuild{search: Found, commit: h.commits[at], graph: earlier, inputs: result.Inputs}
			}
		}
		failing = stillFailing

		if g == h.base {
			delete(h.graphs, h.commits[at]) // no search comes back to it
		}
	}

	for _, u := range failing {
		builds[u] = lastBuild{search: h.resultIfNotFound}
	}
	return lists.Map(units, func(u *render.Unit) lastBuild { return builds[u] }), nil
}

// restoreDependencies restores the parents of the units, and the units that supply their values, if
// those fail in the earlier commit too. The cluster had their last build, not that commit.
func (h *buildHistory) restoreDependencies(earlier *render.Graph, units []*render.Unit, at int) error {
	for {
		failing, err := earlier.FailingDependencies(units)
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

func (h *buildHistory) wasSearched(u *render.Unit) bool {
	return slices.ContainsFunc(h.searched, func(other *render.Unit) bool { return other.SameAs(u) })
}
