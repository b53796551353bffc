package plugin

import (
	"context"
	"errors"
	"fmt"
	"io/fs"
	"slices"

	"github.com/spf13/pflag"

	"github.com/rollout-pin/kubectl-rollout-pin/checks"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/git"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/source"
)

// baseKind says what stands on the other side of a comparison.
type baseKind int

const (
	// baseNone: nothing exists yet, said explicitly with --base none.
	baseNone baseKind = iota
	// baseFiles: what --base names, declared to be the persisted state.
	baseFiles
	// baseRef: the input's own paths at a git revision.
	baseRef
	// baseLive: the cluster of the current context.
	baseLive
)

// base is the other side of a comparison.
type base struct {
	kind baseKind
	// snapshot is nil for baseNone.
	snapshot *checks.Snapshot
}

// baseOptions are the flags that say what the other side is.
type baseOptions struct {
	bases []string
	ref   string
	flags *pflag.FlagSet
}

func (o *baseOptions) addFlags(fs *pflag.FlagSet) {
	o.flags = fs
	fs.StringArrayVar(&o.bases, "base", nil, "what to compare with: file, directory, glob or archive to read, live (the cluster) or none (nothing exists yet); repeatable")
	fs.StringVar(&o.ref, "base-ref", "", "git revision to compare with; main...HEAD is the merge base")
}

// kind tells what the flags ask for; without a flag it is the live cluster.
func (o *baseOptions) kind() baseKind {
	switch {
	case o.ref != "":
		return baseRef
	case len(o.bases) == 0 || slices.Contains(o.bases, "live"):
		return baseLive
	case slices.Contains(o.bases, "none"):
		return baseNone
	}
	return baseFiles
}

// validate checks that the flags fit together and to the input.
func (o *baseOptions) validate(in *inputOptions) error {
	word := slices.Contains(o.bases, "live") || slices.Contains(o.bases, "none")
	switch {
	case o.ref == "" && o.flags != nil && o.flags.Changed("base-ref"):
		return errors.New("--base-ref is empty: name a revision, such as origin/main")
	case o.ref != "" && len(o.bases) > 0:
		return errors.New("--base and --base-ref cannot be used together")
	case word && len(o.bases) > 1:
		return errors.New("--base live and --base none cannot be combined with another --base")
	case o.ref != "" && !in.fromFiles():
		return errors.New("--base-ref needs paths to compare: name them with --filename or --kustomize")
	case o.ref != "" && slices.Contains(in.filenames, "-"):
		return errors.New("--base-ref cannot be used with standard input, which has no revisions")
	case slices.Contains(o.bases, "-") && slices.Contains(in.filenames, "-"):
		return errors.New("standard input cannot be both sides: give --filename or --base a file")
	}
	return nil
}

// load reads the other side of the desired objects. The options are those of the
// input; what they name is replaced.
func (o *baseOptions) load(ctx context.Context, in *inputOptions, opts source.Options, desired *checks.Snapshot) (base, error) {
	b := base{kind: o.kind()}
	var err error
	switch b.kind {
	case baseFiles:
		opts.Filenames, opts.Kustomize, opts.Follow = o.bases, "", false
		b.snapshot, err = source.Load(ctx, opts)
		err = o.suggestRef(ctx, err)
	case baseRef:
		if err = o.findRevision(ctx, in); err != nil {
			return b, err
		}
		// A change that repairs a file must be able to pass.
		opts.Revision, opts.Tolerant = o.ref, true
		if opts.Variables, err = in.variablesAt(ctx, o.ref); err == nil {
			b.snapshot, err = source.Load(ctx, opts)
		}
	case baseLive:
		b.snapshot, err = o.loadLive(ctx, in, desired)
	}
	return b, err
}

// suggestRef adds a hint to the error about a --base that is no file but a revision.
func (o *baseOptions) suggestRef(ctx context.Context, err error) error {
	if len(o.bases) == 1 && errors.Is(err, fs.ErrNotExist) && (git.Repository{}).Commit(ctx, o.bases[0]) != "" {
		return fmt.Errorf("%w, but it is a git revision: did you mean --base-ref %s?", err, o.bases[0])
	}
	return err
}

// findRevision resolves where a branch began. A revision that went on since is told: what
// others changed there would look as if this change took it back.
func (o *baseOptions) findRevision(ctx context.Context, in *inputOptions) (err error) {
	if o.ref == "" {
		return nil
	}
	near := append(slices.Clone(in.filenames), in.kustomize)[0]
	if o.ref, err = source.MergeBase(ctx, near, o.ref); err != nil {
		return fmt.Errorf("--base-ref: %w", err)
	}
	if source.Ahead(ctx, near, o.ref) {
		fmt.Fprintf(in.ErrOut, "%[1]s has commits that are not in HEAD, which appear as reverted; --base-ref %[1]s...HEAD compares with the merge base.\n", o.ref)
	}
	return nil
}

func (o *baseOptions) loadLive(ctx context.Context, in *inputOptions, desired *checks.Snapshot) (*checks.Snapshot, error) {
	s, err := in.liveBase(ctx, desired)
	if err == nil || len(o.bases) > 0 {
		return s, err
	}
	ways := "--base FILE, or --base none if nothing exists yet"
	if ref := usualBase(ctx, in); ref != "" {
		ways = "--base-ref " + ref + ", " + ways
	}
	if errors.Is(err, errNoCluster) {
		return nil, fmt.Errorf("there is no cluster to compare with: use %s", ways)
	}
	return nil, fmt.Errorf("%w\nto compare without a cluster, use %s", err, ways)
}

// usualBase names the revision that the input is usually compared with, "" if it has none.
func usualBase(ctx context.Context, in *inputOptions) string {
	if slices.Contains(in.filenames, "-") {
		return ""
	}
	dir, err := source.Repository(ctx, append(slices.Clone(in.filenames), in.kustomize)[0])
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
