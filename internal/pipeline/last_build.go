package pipeline

import (
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/render"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/git"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/revision"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// buildHistory searches the first-parent commits before a base, newest first, for the last commit at
// which a broken unit (a chart, Kustomization or the like) still built:
//
//	Monday   The Kustomization builds, and Flux applies it.
//	Tuesday  A commit edits a machine template, and also lists a file that does not exist.
//	         Flux applies nothing. This commit is the base.
//	Today    The change that is being checked adds the file. Flux applies Tuesday's edit too.
//
// The cluster still has Monday's objects, so the change must be compared with those.
type buildHistory struct {
	base    *render.Graph
	commits []string
	// resultIfNotFound says why commits ends, for a unit that fails in all of them.
	resultIfNotFound Search
	isPartialClone   bool
	trees            *revision.Commits
	// graphs caches the units of each commit that a search may still visit.
	graphs map[string]*render.Graph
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
		base:             base,
		commits:          commits,
		resultIfNotFound: end,
		isPartialClone:   repository.Partial(ctx),
		trees:            revision.OpenCommits(ctx, base.GitDir),
		graphs:           map[string]*render.Graph{},
	}, nil
}

// canRead reports whether commits[index] exists, and the clone has its files. In a partial clone, a file
// that was not downloaded would look like one that is missing, so the history is cut at such a commit.
func (h *buildHistory) canRead(index int) bool {
	if index >= len(h.commits) {
		return false
	}
	commit := h.commits[index]
	repository := git.Repository{Dir: h.base.GitDir}
	if !h.isPartialClone || h.graphs[commit] != nil || repository.HasFiles(h.base.Context(), commit) {
		return true
	}

	h.commits = h.commits[:index]
	h.resultIfNotFound = CloneEnds
	return false
}

// graphAt returns the units of a commit.
func (h *buildHistory) graphAt(commit string) (*render.Graph, error) {
	if g := h.graphs[commit]; g != nil {
		return g, nil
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

// restore replaces the output of each unit of g with that of its last build, searching from
// commits[startIndex]. It returns a result for each unit.
func (h *buildHistory) restore(g *render.Graph, units []*render.Unit, startIndex int) ([]lastBuild, error) {
	builds := map[*render.Unit]lastBuild{}
	failing := units
	for at := startIndex; len(failing) > 0 && h.canRead(at); at++ {
		commit := h.commits[at]
		earlier, err := h.graphAt(commit)
		if err != nil {
			return nil, err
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
				builds[failing[i]] = lastBuild{search: Found, commit: commit, graph: earlier, inputs: result.Inputs}
			}
		}
		failing = stillFailing

		// The searches for dependencies run ahead of the search for the base, which visits a commit last.
		if g == h.base { // This is the search for the base.
			delete(h.graphs, commit)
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
