package cli

import (
	"context"
	"errors"
	"fmt"
	"io/fs"
	"slices"

	"github.com/spf13/pflag"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/git"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/live"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/source"
)

// baseKind says what stands on the other side of a comparison.
type baseKind int

const (
	// BaseNone means that nothing exists yet, said explicitly with --base none.
	BaseNone baseKind = iota
	// BaseFiles is what --base names, declared to be the persisted state.
	BaseFiles
	// BaseRef is the input's own paths at a git revision.
	BaseRef
	// BaseLive is the cluster of the current context.
	BaseLive
)

// Base is the other side of a comparison.
type Base struct {
	Kind baseKind
	// Snapshot is nil for BaseNone.
	Snapshot *model.Snapshot
}

// BaseOptions are the flags that say what the other side is.
type BaseOptions struct {
	Bases []string
	Ref   string
	Flags *pflag.FlagSet
}

// AddFlags adds --base and --base-ref.
func (o *BaseOptions) AddFlags(fs *pflag.FlagSet) {
	o.Flags = fs
	fs.StringArrayVar(&o.Bases, "base", nil, "what to compare with: file, directory, glob or archive to read, live (the cluster) or none (nothing exists yet); repeatable")
	fs.StringVar(&o.Ref, "base-ref", "", "git revision to compare with; main...HEAD is the merge base")
}

// Kind tells what the flags ask for; without a flag it is the live cluster.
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

// Validate checks that the flags fit together and to the input.
func (o *BaseOptions) Validate(in *InputOptions) error {
	word := slices.Contains(o.Bases, "live") || slices.Contains(o.Bases, "none")
	switch {
	case o.Ref == "" && o.Flags != nil && o.Flags.Changed("base-ref"):
		return errors.New("--base-ref is empty: name a revision, such as origin/main")
	case o.Ref != "" && len(o.Bases) > 0:
		return errors.New("--base and --base-ref cannot be used together")
	case word && len(o.Bases) > 1:
		return errors.New("--base live and --base none cannot be combined with another --base")
	case o.Ref != "" && !in.FromFiles():
		return errors.New("--base-ref needs paths to compare: name them with --filename or --kustomize")
	case o.Ref != "" && slices.Contains(in.Filenames, "-"):
		return errors.New("--base-ref cannot be used with standard input, which has no revisions")
	case slices.Contains(o.Bases, "-") && slices.Contains(in.Filenames, "-"):
		return errors.New("standard input cannot be both sides: give --filename or --base a file")
	}
	return nil
}

// Load reads the other side of the desired objects. The options are those of the
// input; what they name is replaced.
func (o *BaseOptions) Load(ctx context.Context, in *InputOptions, opts source.Options, desired *model.Snapshot) (Base, error) {
	b := Base{Kind: o.Kind()}
	var err error
	switch b.Kind {
	case BaseFiles:
		opts.Filenames, opts.Kustomize, opts.Follow = o.Bases, "", false
		b.Snapshot, err = source.Load(ctx, opts)
		err = o.SuggestRef(ctx, err)
	case BaseRef:
		if err = o.FindRevision(ctx, in); err != nil {
			return b, err
		}
		// A change that repairs a file must be able to pass.
		opts.Revision, opts.Tolerant = o.Ref, true
		if opts.Variables, err = in.Placeholders.ValuesAt(ctx, in.SettingsRevisions(), o.Ref, in.Variables); err == nil {
			b.Snapshot, err = source.Load(ctx, opts)
		}
	case BaseLive:
		b.Snapshot, err = in.Connection().Base(ctx, desired, nil)
		err = o.SuggestOffline(ctx, in, err)
	}
	return b, err
}

// SuggestRef adds a hint to the error about a --base that is no file but a revision.
func (o *BaseOptions) SuggestRef(ctx context.Context, err error) error {
	if len(o.Bases) == 1 && errors.Is(err, fs.ErrNotExist) && (git.Repository{}).Commit(ctx, o.Bases[0]) != "" {
		return fmt.Errorf("%w, but it is a git revision: did you mean --base-ref %s?", err, o.Bases[0])
	}
	return err
}

// FindRevision resolves where a branch began. A revision that went on since is told: what
// others changed there would look as if this change took it back.
func (o *BaseOptions) FindRevision(ctx context.Context, in *InputOptions) (err error) {
	if o.Ref == "" {
		return nil
	}
	near := append(slices.Clone(in.Filenames), in.Kustomize)[0]
	if o.Ref, err = source.MergeBase(ctx, near, o.Ref); err != nil {
		return fmt.Errorf("--base-ref: %w", err)
	}
	if source.Ahead(ctx, near, o.Ref) {
		fmt.Fprintf(in.ErrOut, "%[1]s has commits that are not in HEAD, which appear as reverted; --base-ref %[1]s...HEAD compares with the merge base.\n", o.Ref)
	}
	return nil
}

// SuggestOffline adds the alternatives to an error about the live base, if no flag asked for that base.
func (o *BaseOptions) SuggestOffline(ctx context.Context, in *InputOptions, err error) error {
	if err == nil || len(o.Bases) > 0 {
		return err
	}
	ways := "--base FILE, or --base none if nothing exists yet"
	if ref := usualBase(ctx, in); ref != "" {
		ways = "--base-ref " + ref + ", " + ways
	}
	if errors.Is(err, live.ErrNoCluster) {
		return fmt.Errorf("there is no cluster to compare with: use %s", ways)
	}
	return fmt.Errorf("%w\nto compare without a cluster, use %s", err, ways)
}

// usualBase names the revision that the input is usually compared with, "" if it has none.
func usualBase(ctx context.Context, in *InputOptions) string {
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
