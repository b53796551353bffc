package git

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"strings"
	"unicode"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/shell"
)

// Repository answers questions about the revisions of the repository around a folder.
type Repository struct{ Dir string }

func (r Repository) outputOrEmpty(ctx context.Context, args ...string) string {
	out, _ := Run(ctx, r.Dir, args...)
	return out
}

// Commit returns the id of the commit that ref names, "" if there is none.
func (r Repository) Commit(ctx context.Context, ref string) string {
	if ref == "" || strings.HasPrefix(ref, "-") {
		return ""
	}
	return r.outputOrEmpty(ctx, "rev-parse", "--verify", "--quiet", ref+"^{commit}")
}

func (r Repository) hasCommit(ctx context.Context, ref string) bool { return r.Commit(ctx, ref) != "" }

// HeadHasText reports whether a file of the commit HEAD, in or below Dir, contains a text of one line. The text may
// be secret, so git gets it on standard input, which no list of processes shows.
func (r Repository) HeadHasText(ctx context.Context, text string) bool {
	if strings.ContainsFunc(text, unicode.IsControl) { // git takes each line for an alternative.
		return false
	}
	grep := func(args ...string) (string, error) {
		cmd := Command(ctx, r.Dir, append([]string{"--literal-pathspecs", "grep", "--fixed-strings", "--no-recurse-submodules", "-f", "-"}, args...)...)
		cmd.Stdin = strings.NewReader(text)
		return output(ctx, cmd)
	}
	isInHead := func(paths []string) bool {
		_, err := grep(append([]string{"--quiet", "HEAD", "--"}, paths...)...)
		return err == nil
	}
	if !r.Partial(ctx) {
		return isInHead(nil)
	}

	// git gives up at the first file that a partial clone lacks, so search only those that are checked out.
	const pathsPerCommand = 50
	checkedOut, _ := grep("--files-with-matches", "--null", "--no-color") // It fails if there are none.
	paths := strings.FieldsFunc(checkedOut, func(r rune) bool { return r == 0 })
	return slices.ContainsFunc(slices.Collect(slices.Chunk(paths, pathsPerCommand)), isInHead)
}

// Shallow reports whether the clone lacks older commits.
func (r Repository) Shallow(ctx context.Context) bool {
	return r.outputOrEmpty(ctx, "rev-parse", "--is-shallow-repository") == "true"
}

// Partial reports whether the clone was made with --filter, and so may lack files.
func (r Repository) Partial(ctx context.Context) bool {
	return r.outputOrEmpty(ctx, "config", "--get-regexp", `^(remote\..*\.partialclonefilter|extensions\.partialclone)$`) != ""
}

// Remotes lists the names of the remotes, origin first.
func (r Repository) Remotes(ctx context.Context) []string {
	names := strings.Fields(r.outputOrEmpty(ctx, "remote"))
	if i := slices.Index(names, "origin"); i > 0 {
		names[0], names[i] = names[i], names[0]
	}
	return names
}

// DefaultBranch returns the branch that changes are usually compared with, preferring a remote's to a
// local one. It returns "" if there is none.
func (r Repository) DefaultBranch(ctx context.Context) string {
	usual := []string{"main", "master", "trunk", "develop"}
	var candidates []string
	// Some CI systems fetch into origin's branches without configuring that remote.
	for _, remote := range slices.Compact(append([]string{"origin"}, r.Remotes(ctx)...)) {
		candidates = append(candidates, r.outputOrEmpty(ctx, "symbolic-ref", "--quiet", "--short", "refs/remotes/"+remote+"/HEAD"))
		for _, name := range usual {
			candidates = append(candidates, remote+"/"+name)
		}
	}
	candidates = append(candidates, r.outputOrEmpty(ctx, "config", "init.defaultBranch"))
	branches := strings.Fields(r.outputOrEmpty(ctx, "for-each-ref", "--format=%(refname:lstrip=2)", "refs/heads", "refs/remotes"))
	for _, name := range append(candidates, usual...) {
		if slices.Contains(branches, name) {
			return name
		}
	}
	if len(branches) == 1 {
		return branches[0]
	}
	return ""
}

// MergeBase returns the merge base of the range "from...to". An empty side means HEAD.
func (r Repository) MergeBase(ctx context.Context, from, to string) (string, error) {
	from, to = cmp.Or(from, "HEAD"), cmp.Or(to, "HEAD")
	commit, err := Run(ctx, r.Dir, "merge-base", "--end-of-options", from, to)
	if err != nil {
		return "", r.noMergeBaseError(ctx, from, to)
	}
	// The merge base is always compared with the work tree, so that must contain the commits of to.
	if to != "HEAD" && r.outputOrEmpty(ctx, "rev-list", "--count", "--end-of-options", to, "^HEAD") != "0" {
		return "", fmt.Errorf("%[1]s is not checked out, and only the work tree is compared with the base: check out %[1]s, or use %[2]s...HEAD", to, otherThanHead(from, to))
	}
	return commit, nil
}

func otherThanHead(from, to string) string {
	if from == "HEAD" {
		return to
	}
	return from
}

func (r Repository) noMergeBaseError(ctx context.Context, from, to string) error {
	for _, ref := range []string{from, to} {
		if !r.hasCommit(ctx, ref) {
			return r.UnreadableError(ctx, ref)
		}
	}
	if r.Shallow(ctx) {
		return fmt.Errorf("this shallow clone lacks the merge base of %s and %s: %s", from, to, unshallowAdvice)
	}
	return fmt.Errorf("%s and %s have no commit in common: use %s to compare with its last commit", from, to, shell.Command("--base-ref %s", from))
}

const unshallowAdvice = "run `git fetch --unshallow`, or clone with full history (fetch-depth: 0, GIT_DEPTH: 0)"

// UnreadableError says why the files of a revision cannot be listed, and what to do.
func (r Repository) UnreadableError(ctx context.Context, ref string) error {
	if _, err := Run(ctx, r.Dir, "rev-parse", "--git-dir"); err != nil {
		return err
	}
	if r.hasCommit(ctx, ref) {
		return fmt.Errorf("this clone lacks the files of %s: in a partial clone, run `%s` to download them, or clone without --filter", ref, shell.Command("git diff --stat %s", ref))
	}
	return fmt.Errorf("the repository has no revision %q%s", ref, r.whyMissing(ctx, ref))
}

// whyMissing returns a hint to append to the error about an unknown revision, or "".
func (r Repository) whyMissing(ctx context.Context, ref string) string {
	if from, to, isRange := strings.Cut(ref, ".."); isRange {
		return fmt.Sprintf(": that is a range; use %s...%s, with three dots, for the merge base", cmp.Or(from, "HEAD"), cmp.Or(strings.TrimPrefix(to, "."), "HEAD"))
	}
	if r.outputOrEmpty(ctx, "rev-list", "--max-count=1", "--all") == "" {
		return ": it has no commits yet; use --base none"
	}
	name := ref
	if i := strings.IndexAny(ref, "~^"); i > 0 {
		name = ref[:i]
	}
	if name != ref && r.hasCommit(ctx, name) {
		return r.whyNoAncestor(ctx, name)
	}

	remotes := r.Remotes(ctx)
	remote, branch, _ := strings.Cut(name, "/")
	if !slices.Contains(remotes, remote) {
		if remote == "origin" || remote == "upstream" {
			return ": it has no remote " + remote + r.suggestDefault(ctx)
		}
		remote = ""
		branch = name
	}
	for _, similar := range similarNames(remote, branch, remotes) {
		if r.hasCommit(ctx, similar) {
			return ": did you mean " + similar + ref[len(name):] + "?"
		}
	}
	switch {
	case remote != "":
		return shell.Command(": if the branch exists, run `git fetch %s %s:refs/remotes/%s/%s`", remote, branch, remote, branch) + r.suggestDefault(ctx)
	case r.Shallow(ctx):
		return ": a shallow clone has to fetch it first"
	case len(remotes) > 0 && looksLikeCommitID(name):
		return ": if it is a recent commit, run `git fetch --all` first"
	}
	return r.suggestDefault(ctx)
}

func (r Repository) whyNoAncestor(ctx context.Context, name string) string {
	switch {
	case r.Shallow(ctx):
		return ": this shallow clone ends before it; " + unshallowAdvice
	case !r.hasCommit(ctx, name+"^"):
		return ": " + name + " is the first commit; use --base none"
	}
	return ": " + name + " has no such ancestor"
}

// similarNames returns the branches that the user may have meant. remote is "" for a local branch.
func similarNames(remote, branch string, remotes []string) []string {
	branches := []string{branch}
	switch branch {
	case "main":
		branches = append(branches, "master")
	case "master":
		branches = append(branches, "main")
	}
	var names []string
	for _, name := range branches {
		if remote != "" {
			names = append(names, remote+"/"+name)
			continue
		}
		names = append(names, name)
		for _, other := range remotes {
			names = append(names, other+"/"+name)
		}
	}
	return names
}

func (r Repository) suggestDefault(ctx context.Context) string {
	if name := r.DefaultBranch(ctx); name != "" {
		return "; the default branch is " + name
	}
	return ""
}

func looksLikeCommitID(name string) bool {
	const shortest = 7
	return len(name) >= shortest && strings.Trim(name, "0123456789abcdef") == ""
}
