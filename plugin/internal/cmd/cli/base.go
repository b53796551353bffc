package cli

import (
	"context"
	"errors"
	"fmt"
	"io/fs"
	"slices"
	"strings"

	"github.com/spf13/pflag"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/git"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/shell"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/live"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/source"
)

// baseKind is the source of the base, the state that a change is compared with.
type baseKind int

const (
	// BaseNone means that nothing exists yet (--base none).
	BaseNone baseKind = iota
	// BaseFiles means the files that --base names.
	BaseFiles
	// BaseRef means the input paths at the git revision of --base-ref.
	BaseRef
	// BaseLive means the cluster of the current context.
	BaseLive
)

// Base is the state that a change is compared with.
type Base struct {
	Kind baseKind
	// Snapshot is nil for BaseNone.
	Snapshot *model.Snapshot
}

// BaseOptions holds --base and --base-ref.
type BaseOptions struct {
	Bases []string
	Ref   string
	Flags *pflag.FlagSet
	// PrintedRef is the value of --base-ref for the commands that a report suggests. ResolveRef sets it.
	PrintedRef string
}

// AddFlags adds --base and --base-ref.
func (o *BaseOptions) AddFlags(fs *pflag.FlagSet) {
	o.Flags = fs
	fs.StringArrayVar(&o.Bases, "base", nil, "the state before the change: a path, live or none\n"+
		"A path is a file, directory, glob or archive. Use live to read the cluster, and none if nothing exists yet.")
	fs.StringVar(&o.Ref, "base-ref", "", "git revision to compare with, such as origin/main\n"+
		"Write main...HEAD to compare with the commit at which your branch forked from main.")
}

// Kind returns the kind of base that the flags ask for. The default is the live cluster.
func (o *BaseOptions) Kind() baseKind {
	switch {
	case o.Ref != "":
		return BaseRef
	case len(o.Bases) == 0 || slices.Contains(o.Bases, "live"):
		return BaseLive
	case slices.Contains(o.Bases, "none"):
		return BaseNone
	}
	return BaseFiles
}

// Validate checks the flags against each other and against the input.
func (o *BaseOptions) Validate(in *InputOptions) error {
	hasKeyword := slices.Contains(o.Bases, "live") || slices.Contains(o.Bases, "none")
	switch {
	case o.Ref == "" && o.Flags != nil && o.Flags.Changed("base-ref"):
		return errors.New("--base-ref is empty: name a revision, such as origin/main")
	case o.Ref != "" && slices.Contains(o.Bases, "live"):
		return errors.New("--base and --base-ref cannot be used together: to compare with the cluster, replace --base-ref with -f PATH --base live")
	case o.Ref != "" && len(o.Bases) > 0:
		return errors.New("--base and --base-ref cannot be used together: to compare with files, replace --base-ref with -f NEW --base OLD --prune")
	case hasKeyword && len(o.Bases) > 1:
		return errors.New("--base live and --base none cannot be combined with another --base: replace the other --base instead of adding one")
	case o.Ref != "" && !in.FromFiles():
		return errors.New("--base-ref needs paths to compare: name them with --filename or --kustomize")
	case o.Ref != "" && slices.Contains(in.Filenames, "-"):
		return errors.New("--base-ref cannot be used with standard input, which has no revisions: render the old revision to a file, and replace --base-ref with --base FILE --prune")
	case slices.Contains(o.Bases, "-") && slices.Contains(in.Filenames, "-"):
		return errors.New("--filename and --base cannot both read standard input: give one of them a file")
	}
	return nil
}

// Load reads the base. opts are the options that the input was read with, and Load points them at the
// base. desired decides which objects are read from a live cluster.
func (o *BaseOptions) Load(ctx context.Context, in *InputOptions, opts source.Options, desired *model.Snapshot) (Base, error) {
	b := Base{Kind: o.Kind()}
	var err error
	switch b.Kind {
	case BaseFiles:
		opts.Filenames = o.Bases
		opts.Kustomize = ""
		opts.Follow = false
		b.Snapshot, err = source.Load(ctx, opts)
		err = o.SuggestRef(ctx, err)
	case BaseRef:
		if err = o.ResolveRef(ctx, in); err != nil {
			return b, err
		}
		opts.Revision = o.Ref
		// Tolerate broken files in the base, so that a change that repairs them can pass.
		opts.Tolerant = true
		if opts.Variables, err = in.Placeholders.ValuesAt(ctx, in.SettingsRevisions(), o.Ref, in.Variables); err == nil {
			b.Snapshot, err = source.Load(ctx, opts)
		}
	case BaseLive:
		var state live.State
		state, err = in.Connection().Base(ctx, desired, nil)
		b.Snapshot = state.Snapshot
		err = o.SuggestOffline(ctx, in, err)
	}
	return b, err
}

// SuggestRef adds a hint to err if the value of --base is a git revision instead of a file.
func (o *BaseOptions) SuggestRef(ctx context.Context, err error) error {
	if len(o.Bases) == 1 && errors.Is(err, fs.ErrNotExist) && (git.Repository{}).Commit(ctx, o.Bases[0]) != "" {
		return fmt.Errorf("%w, but it is a git revision: did you mean %s?", err, shell.Command("--base-ref %s", o.Bases[0]))
	}
	return err
}

// ResolveRef replaces a range A...B in o.Ref with its merge base. It warns if the revision has commits
// that HEAD lacks, because the change would appear to revert them.
func (o *BaseOptions) ResolveRef(ctx context.Context, in *InputOptions) (err error) {
	if o.Ref == "" {
		return nil
	}
	firstInput := append(slices.Clone(in.Filenames), in.Kustomize)[0]
	written := o.Ref
	if o.Ref, err = source.MergeBase(ctx, firstInput, o.Ref); err != nil {
		return fmt.Errorf("--base-ref: %w", err)
	}
	if source.Ahead(ctx, firstInput, o.Ref) {
		fmt.Fprintf(in.ErrOut, "%s has commits that are not in HEAD, so your change appears to revert them. To compare with the merge base instead, pass %s.\n", o.Ref, shell.Command("--base-ref %s...HEAD", o.Ref))
		return nil
	}
	if dir, err := source.Repository(ctx, firstInput); err == nil && o.PrintedRef == "" {
		o.PrintedRef = refForOtherClones(ctx, git.Repository{Dir: dir}, written, o.Ref)
	}
	return nil
}

// refForOtherClones returns a --base-ref that selects the same change in the clone of its author.
//
// CI checks a commit that merges the pull request into main, so its base is the tip of main. The author's
// branch may be behind. Compared with that tip, it would appear to undo what colleagues have merged.
func refForOtherClones(ctx context.Context, repository git.Repository, written, resolved string) string {
	target, _, isRange := strings.Cut(written, "...")
	if !isRange && repository.Commit(ctx, "HEAD^2") == "" {
		return written // This is no merge commit, so the author has the same history.
	}
	// The author may not have fetched the latest commit of a remote branch, but needs only the fork point.
	// Other names, such as main or HEAD^, can mean something else there.
	if strings.HasPrefix(target, "origin/") && !strings.ContainsAny(target, "~^@") { // It is a remote branch.
		return target + "...HEAD"
	}
	if commit := repository.Commit(ctx, resolved); commit != "" {
		return fmt.Sprintf("%.12s...HEAD", commit)
	}
	return written
}

// SuggestOffline adds the ways to compare without a cluster to an error from reading the live base. It
// does so only if the live base was used by default.
func (o *BaseOptions) SuggestOffline(ctx context.Context, in *InputOptions, err error) error {
	if err == nil || len(o.Bases) > 0 {
		return err
	}
	alternatives := "--base FILE"
	if ref := defaultBaseRef(ctx, in); ref != "" {
		alternatives = shell.Command("--base-ref %s", ref) + " or " + alternatives
	}
	if errors.Is(err, live.ErrNoCluster) {
		return fmt.Errorf("there is no cluster to compare with: use %s, or --base none if nothing exists yet", alternatives)
	}
	// A cluster that is down or refuses the user still has machines, and --base none would pass any change to them.
	return fmt.Errorf("%w\nto compare without a cluster, use %s", err, alternatives)
}

// defaultBaseRef returns the default branch of the input's repository, or else HEAD. It returns "" if
// the input has no revisions.
func defaultBaseRef(ctx context.Context, in *InputOptions) string {
	if slices.Contains(in.Filenames, "-") {
		return ""
	}
	dir, err := source.Repository(ctx, append(slices.Clone(in.Filenames), in.Kustomize)[0])
	if err != nil {
		return ""
	}
	repository := git.Repository{Dir: dir}
	if branch := repository.DefaultBranch(ctx); branch != "" {
		return branch
	}
	if repository.Commit(ctx, "HEAD") != "" {
		return "HEAD"
	}
	return ""
}
