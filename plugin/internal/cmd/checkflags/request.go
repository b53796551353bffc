package checkflags

import (
	"context"
	"fmt"
	"io"
	"path/filepath"
	"slices"
	"strings"

	"github.com/spf13/pflag"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/shell"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/checkrun"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/cmd/cli"
)

// Request builds the request for a run that passes or fails a change. Call Complete, Validate and
// ResolveRef first, and pass the result of Options, with any limits that the command adds.
//
// The policy takes the settings file at --base-ref into account as well as the current one. Otherwise a
// pull request could pass by removing `noRollout: true` from that file.
func (f *Flags) Request(ctx context.Context, options checkrun.Options) (checkrun.Request, error) {
	f.Input.WarnOfUnusedSettings(append(slices.Clone(f.Input.Filenames), f.Input.Kustomize))
	f.warnOfChecksSetting()
	policy, err := checkrun.NewPolicy(ctx, options, f.Input.SettingsRevisions(), f.Base.Ref)
	req := f.newRequest(ctx, policy)
	if err == nil && len(f.workloads) > 0 {
		req.Workloads, err = req.Cluster.Workloads(f.workloads, f.unusedStdin())
	}
	return req, err
}

// UngatedRequest builds the request for a command that only needs to know which pools roll, and does
// not pass or fail the change.
func (f *Flags) UngatedRequest(ctx context.Context) (checkrun.Request, error) {
	policy, err := checkrun.NewUngatedPolicy(ctx, f.Options(), f.Input.SettingsRevisions(), f.Base.Ref)
	req := f.newRequest(ctx, policy)
	req.VerdictsOnly = true
	return req, err
}

func (f *Flags) newRequest(ctx context.Context, policy checkrun.Policy) checkrun.Request {
	for _, warning := range f.Options().Topology.Gates.Warnings() {
		fmt.Fprintln(f.Input.ErrOut, "warning: "+warning)
	}

	input := f.renderInput
	input.Files = f.Input.FileOptions()
	input.KeepsMissingPools = f.allFlags.Changed("prune") && !input.Prune
	input.Placeholders = f.Input.Placeholders
	input.Version = f.Input.Build.Version
	input.Commit = f.Input.Build.Commit

	return checkrun.Request{
		Policy:       policy,
		Source:       f.baseSource(ctx),
		Input:        input,
		Checks:       f.checkGroups,
		Schemas:      f.schemas,
		Selects:      f.isSelected,
		Selectors:    f.selectors(),
		Affected:     f.affected,
		Now:          f.Input.Clock,
		NowGiven:     f.Input.Now != "",
		Suppressions: f.Output.Suppressions(),
		ApproveArgs:  f.ComparisonArgs,
		Cluster:      f.Input.Connection(),
		Log:          f.Input.ErrOut,
	}
}

// baseSource returns where the previous state comes from. Hint adds advice if it cannot be read.
func (f *Flags) baseSource(ctx context.Context) checkrun.Source {
	switch f.Base.Kind() {
	case cli.BaseRef:
		return checkrun.Revisions{} // The policy has the revision.
	case cli.BaseFiles:
		return checkrun.Files{Base: f.Base.Bases, Hint: func(err error) error { return f.Base.SuggestRef(ctx, err) }}
	case cli.BaseLive:
		return checkrun.Cluster{Hint: func(err error) error { return f.Base.SuggestOffline(ctx, &f.Input, err) }}
	default:
		return checkrun.Files{} // With --base none, nothing exists yet.
	}
}

// Options returns the values of the flags, and in Given which of them the user set. After Complete and
// Validate, the values include those of the settings file.
func (f *Flags) Options() checkrun.Options {
	o := f.options
	o.Inputs = f.Input.Filenames
	if f.Input.Kustomize != "" {
		o.Inputs = []string{f.Input.Kustomize}
	}
	// PowerShell completes a folder as .\infra\pool\, and init stores these globs for CI on Linux.
	o.Unrelated = lists.FlatMap(lists.Map(o.Unrelated, filepath.ToSlash), splitGlobs)
	o.Ignore = lists.Map(f.Input.Ignore, filepath.ToSlash)
	o.FailOn = f.Output.FailOn
	o.RequireComplete = f.Output.RequireComplete

	o.Given = map[string]bool{}
	f.allFlags.VisitAll(func(flag *pflag.Flag) { o.Given[flag.Name] = flag.Changed })
	// 0 is a valid limit, so these stay unset without their flags.
	if o.Given["max-minor-skew"] {
		o.Topology.MaxMinorSkew = &f.maxMinorSkew
	}
	if o.Given["max-machines"] {
		o.Limits.MaxMachines = &f.maxMachines
	}
	return o
}

// splitGlobs splits text at commas, except for those that are escaped or inside {} or [].
func splitGlobs(text string) []string {
	var globs []string
	start := 0
	depth := 0
	for i := 0; i < len(text); i++ {
		switch text[i] {
		case '\\':
			i++
		case '{', '[':
			depth++
		case '}', ']':
			depth--
		case ',':
			if depth == 0 {
				globs = append(globs, text[start:i])
				start = i + 1
			}
		}
	}

	globs = lists.Map(append(globs, text[start:]), strings.TrimSpace)
	return lists.Filter(globs, func(glob string) bool { return glob != "" })
}

// unusedStdin returns standard input, or nil if the input or the base is read from it.
func (f *Flags) unusedStdin() io.Reader {
	if slices.Contains(slices.Concat(f.Input.Filenames, f.Base.Bases), "-") {
		return nil
	}
	return f.Input.In
}

// warnOfChecksSetting warns if the setting "checks" lists groups that --checks does not. Only `fn`
// reads that setting.
func (f *Flags) warnOfChecksSetting() {
	listed := f.Input.Loaded.Checks
	if flag := f.commandFlags.Lookup("checks"); flag == nil || flag.Hidden || len(listed) == 0 {
		return
	}
	if slices.ContainsFunc(listed, func(group string) bool { return !slices.Contains(f.checkGroups, group) }) {
		fmt.Fprintf(f.Input.ErrOut, "warning: the setting checks is for fn only, and has no effect here: pass %s\n", shell.Command("--checks %s", strings.Join(lists.Distinct(slices.Concat(f.checkGroups, listed)), ",")))
	}
}

// ResolveRef resolves a range in --base-ref to its merge base. Call it before Request.
func (f *Flags) ResolveRef(ctx context.Context) error { return f.Base.ResolveRef(ctx, &f.Input) }
