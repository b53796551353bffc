package onboard

import (
	"cmp"
	"context"
	"errors"
	"slices"
	"strconv"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/git"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/catalog"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/evaluate"
)

const approveIt = "record an approval with `kubectl rollout-pin approve --base-ref BASE --reason TEXT`"

// remedy is the same for commits that need the same step.
type remedy struct {
	text string
	// declareRelease is one step, although its text names a file.
	declareRelease bool
}

func (c Commit) remedy() remedy {
	if c.needsRelease {
		return remedy{declareRelease: true}
	}
	return remedy{text: c.Next}
}

// needsRelease reports whether the first failing finding is about values that no unit reads.
func (a Answer) needsRelease() bool {
	if len(a.Failing) == 0 || a.result() != NotKnown {
		return false
	}
	return slices.Contains(a.UndeclaredValues, a.Failing[0].File)
}

// advice says where the first reason of a blocked commit is, if that is known, and what to
// do about it. The findings are in the order of the reasons.
func (a Answer) advice(findings []*model.Finding, parent string) (file, next string) {
	if fault, ok := errors.AsType[*manifest.Error](a.Err); ok {
		return place(fault.Position), "correct the file, or leave it out with --ignore"
	}
	if len(findings) == 0 {
		return "", "check out the commit, and run `kubectl rollout-pin check --no-rollout --base-ref " + parent + "` for details"
	}
	first := findings[0]
	file = place(first.Position)
	rule, _ := catalog.Named(first.Rule)
	next = rule.Fix
	if first.Fix != nil {
		next = cmp.Or(first.Fix.Description, next)
	}
	inBase := slices.ContainsFunc(a.Gaps, func(g evaluate.Gap) bool { return g.InBase && g.Causes(first) })
	switch {
	case a.result() == NeedsDownload:
		next = "run `kubectl rollout-pin init --fetch`"
	case a.Templates[first.File]:
		next = evaluate.IgnoreTemplate(first.File)
	case first.Rule == "rollout/not-allowed":
		next = "if that is intended, " + approveIt
	case first.Rule == notKnownRule && inBase:
		next = "review the change, and " + approveIt // no commit can repair its base
	case first.Rule == notKnownRule && first.Fix == nil:
		next = "review the change, and " + approveIt
	}
	return file, next
}

func place(at model.Position) string {
	if at.File == "" || at.Line == 0 {
		return at.File
	}
	return at.File + ":" + strconv.Itoa(at.Line)
}

// firstChangedFile stands in where no finding has a position.
func firstChangedFile(ctx context.Context, folder string, c Commit) string {
	names, _ := git.Run(ctx, folder, "diff-tree", "-r", "-z", "--name-only", c.Parent, c.ID, "--", ".") // without it, no file is named
	first, _, _ := strings.Cut(names, "\x00")
	return first
}
