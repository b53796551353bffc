package wait

import (
	"context"
	"os"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/git"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/realpath"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/synced"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/waitrun/arrival"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/source"
)

// maxNearbyCommits limits the commits that are searched before and after the change.
const maxNearbyCommits = 15

// maxPaths keeps the command line of git short.
const maxPaths = 200

// history lists the commits around the awaited change:
//
//	... older commits ... base ... commits of the change ... HEAD ... merged since ...
//	\___________________ Earlier __________________________/          \___ Later ___/
//
// If a live field has the value of neither base nor HEAD, wait renders these commits to find that value.
// An earlier commit means that the cluster is behind, and a later one that it is past the change.
//
// usedFiles are the files that the manifests of --filename refer to.
func (o *changeOptions) history(ctx context.Context, base string, usedFiles []string) arrival.History {
	inputPaths := slices.Clone(o.Input.Filenames)
	if o.Input.Kustomize != "" || len(inputPaths) == 0 {
		inputPaths = append(inputPaths, o.Input.Kustomize)
	}
	dir, err := source.Repository(ctx, inputPaths[0])
	if err != nil {
		return arrival.History{}
	}

	return readHistory(ctx, git.Repository{Dir: dir}, base, relevantPaths(dir, inputPaths, usedFiles))
}

// relevantPaths returns git pathspecs for the named paths and the files that they use, without
// Markdown. In any doubt, as with a glob, it selects the whole repository.
func relevantPaths(dir string, named, usedFiles []string) []string {
	const noMarkdown = ":(exclude)*.md"
	everything := []string{".", noMarkdown}
	top, err := realpath.Canonical(dir)
	if err != nil {
		return everything
	}

	var paths []string
	for _, name := range slices.Concat(named, usedFiles) {
		absolute, err := realpath.Canonical(name)
		if err != nil {
			return everything
		}
		relative, err := filepath.Rel(top, absolute)
		if err != nil || relative == "." {
			return everything
		}
		relative = filepath.ToSlash(relative)
		covered := slices.ContainsFunc(paths, func(p string) bool { return strings.HasPrefix(relative+"/", p+"/") })
		if !covered {
			paths = append(paths, relative)
		}
		if len(paths) > maxPaths {
			return everything
		}
	}

	specs := []string{noMarkdown}
	for _, p := range paths {
		info, err := os.Lstat(filepath.Join(top, p))
		if err != nil || info.Mode()&os.ModeSymlink != 0 || !filepath.IsLocal(p) {
			return everything
		}
		specs = append(specs, ":(literal)"+p)
	}
	return specs
}

// readHistory lists the commits that touch the paths: all since the base, and the nearest others.
func readHistory(ctx context.Context, clone git.Repository, base string, paths []string) arrival.History {
	newest := firstParentCommits(ctx, clone, nil, "--max-count=1", "HEAD")
	if len(newest) == 0 {
		return arrival.History{Shallow: true}
	}
	head := newest[0]

	base = clone.Commit(ctx, base)
	// If the base is HEAD itself, the change can only be in the work tree.
	changeIsUncommitted := base == head.ID || source.Differs(ctx, "HEAD", clone.Dir)
	h := arrival.History{Head: head, Dirty: changeIsUncommitted}
	// The clone may get more commits while wait runs, so this search can be repeated.
	h.FindLater = func(ctx context.Context) []arrival.Commit { return laterCommits(ctx, clone, head.ID, paths) }
	h.Later = h.FindLater(ctx)
	h.Precedes = func(ctx context.Context, commit string) bool {
		if commit == base {
			return true // A shallow clone may not connect the base with HEAD.
		}
		headContainsCommit := relateCommits(ctx, clone, commit, head.ID) == synced.Contains
		return headContainsCommit
	}

	sinceBase := len(firstParentCommits(ctx, clone, paths, base+"..HEAD"))
	limit := sinceBase + maxNearbyCommits
	// One commit more than the limit shows whether the list is truncated.
	commits := firstParentCommits(ctx, clone, paths, "--max-count="+strconv.Itoa(limit+1), "HEAD")
	// A partial clone may lack the trees that git needs to filter by path.
	h.Shallow = len(commits) == 0 || clone.Shallow(ctx)
	h.Truncated = len(commits) > limit
	for i, commit := range commits[:min(len(commits), limit)] {
		commit.IsPartOfChange = i < sinceBase
		// HEAD itself is earlier only than an uncommitted change.
		if commit.ID != head.ID || changeIsUncommitted {
			h.Earlier = append(h.Earlier, commit)
		}
	}
	if !h.Shallow && !h.Truncated {
		// All commits of the paths are listed, so the parent of the oldest is from before they existed.
		h.BeforeInput.ID = clone.Commit(ctx, commits[len(commits)-1].ID+"^")
	}
	h.SameFiles = commitsOfChangedFiles(ctx, clone, base, paths)
	return h
}

// commitsOfChangedFiles returns the last commits up to base that touch a file of the change. In a busy
// repository, the nearest commits may all be about other files.
func commitsOfChangedFiles(ctx context.Context, clone git.Repository, base string, paths []string) []arrival.Commit {
	out, err := git.Run(ctx, clone.Dir, slices.Concat([]string{"diff", "--name-only", "--no-renames", "-z", base, "--"}, paths)...)
	if err != nil {
		return nil
	}

	var changed []string
	for name := range strings.SplitSeq(out, "\x00") {
		if name != "" {
			changed = append(changed, ":(literal)"+name)
		}
	}
	if len(changed) == 0 || len(changed) > maxPaths {
		changed = paths
	}
	return firstParentCommits(ctx, clone, changed, "--max-count="+strconv.Itoa(maxNearbyCommits), base)
}

// laterCommits returns the commits after head on the upstream or default branch. Other branches are not
// trusted, because their settings decide which hosts a render may contact.
func laterCommits(ctx context.Context, clone git.Repository, head string, paths []string) []arrival.Commit {
	for _, branch := range []string{"@{upstream}", clone.DefaultBranch(ctx)} {
		tip := clone.Commit(ctx, branch)
		if tip == "" {
			continue
		}
		if commits := firstParentCommits(ctx, clone, paths, "--ancestry-path", "--reverse", head+".."+tip); len(commits) > 0 {
			return commits[:min(len(commits), maxNearbyCommits)]
		}
	}
	return nil
}

func firstParentCommits(ctx context.Context, clone git.Repository, paths []string, args ...string) []arrival.Commit {
	out, err := git.Run(ctx, clone.Dir, slices.Concat([]string{"rev-list", "--first-parent", "--timestamp"}, args, []string{"--"}, paths)...)
	if err != nil {
		return nil
	}

	var commits []arrival.Commit
	for line := range strings.Lines(out) {
		date, id, _ := strings.Cut(strings.TrimSpace(line), " ")
		if seconds, err := strconv.ParseInt(date, 10, 64); err == nil {
			commits = append(commits, arrival.Commit{ID: id, Time: time.Unix(seconds, 0)})
		}
	}
	return commits
}
