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
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/arrival"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/synced"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/source"
)

// nearCommits is how many relevant commits up to the base and after the change are searched for
// a value. Each may have to be rendered.
const nearCommits = 15

// maxPaths keeps the command line of git short.
const maxPaths = 200

// history lists the commits around the change. They are rendered only if the cluster has
// neither side of it.
func (o *changeOptions) history(ctx context.Context, base string, inputs []string) arrival.History {
	if base == "" {
		return arrival.History{}
	}
	named := slices.Clone(o.Input.Filenames)
	if o.Input.Kustomize != "" || len(named) == 0 {
		named = append(named, o.Input.Kustomize)
	}
	dir, err := source.Repository(ctx, named[0])
	if err != nil {
		return arrival.History{}
	}

	return readHistory(ctx, git.Repository{Dir: dir}, base, relevantPaths(dir, named, inputs))
}

// relevantPaths are the pathspecs of what the user named, and of the inputs outside of that. In
// any doubt, as with a glob, the whole repository is relevant. Markdown never is.
func relevantPaths(dir string, named, inputs []string) []string {
	const noMarkdown = ":(exclude)*.md"
	everything := []string{".", noMarkdown}
	top, err := filepath.Abs(dir)
	if err != nil {
		return everything
	}

	var paths []string
	for _, name := range slices.Concat(named, inputs) {
		absolute, err := filepath.Abs(name)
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
	head := mainline(ctx, clone, nil, "--max-count=1", "HEAD")
	if len(head) == 0 {
		return arrival.History{Shallow: true}
	}

	base = clone.Commit(ctx, base)
	h := arrival.History{
		Head:  head[0],
		Dirty: base == head[0].ID || source.Differs(ctx, "HEAD", clone.Dir),
	}
	h.FindLater = func(ctx context.Context) []arrival.Commit { return laterCommits(ctx, clone, head[0].ID, paths) }
	h.Later = h.FindLater(ctx)
	h.Precedes = func(ctx context.Context, commit string) bool {
		// A shallow clone may not connect the base with HEAD.
		return commit == base || relate(ctx, clone, commit, head[0].ID) == synced.Contains
	}

	pushed := len(mainline(ctx, clone, paths, base+"..HEAD"))
	limit := pushed + nearCommits
	commits := mainline(ctx, clone, paths, "--max-count="+strconv.Itoa(limit+1), "HEAD")
	// A partial clone may lack the trees that git needs to filter by path.
	h.Shallow = len(commits) == 0 || clone.Shallow(ctx)
	h.Truncated = len(commits) > limit
	for i, commit := range commits[:min(len(commits), limit)] {
		commit.AfterBase = i < pushed
		if h.Dirty || commit.ID != head[0].ID {
			h.Earlier = append(h.Earlier, commit)
		}
	}
	if !h.Shallow && !h.Truncated {
		h.Empty.ID = clone.Commit(ctx, commits[len(commits)-1].ID+"^")
	}
	h.SameFiles = commitsOfChangedFiles(ctx, clone, base, paths)
	return h
}

// commitsOfChangedFiles go back from the base, and touch a file that differs from it. In a busy
// repository the nearest commits are all about something else.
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
	return mainline(ctx, clone, changed, "--max-count="+strconv.Itoa(nearCommits), base)
}

// laterCommits are those of the branch that is delivered. Other branches are not trusted: their
// settings would say which hosts a render may contact.
func laterCommits(ctx context.Context, clone git.Repository, head string, paths []string) []arrival.Commit {
	for _, branch := range []string{"@{upstream}", clone.DefaultBranch(ctx)} {
		tip := clone.Commit(ctx, branch)
		if tip == "" {
			continue
		}
		if commits := mainline(ctx, clone, paths, "--ancestry-path", "--reverse", head+".."+tip); len(commits) > 0 {
			return commits[:min(len(commits), nearCommits)]
		}
	}
	return nil
}

// mainline lists the commits that a branch has pointed to, and not those that were merged into it.
func mainline(ctx context.Context, clone git.Repository, paths []string, args ...string) []arrival.Commit {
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
