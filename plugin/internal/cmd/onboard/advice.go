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

const approveAdvice = "record an approval with `kubectl rollout-pin approve --base-ref BASE --reason TEXT`"

// remedyKey groups the blocked commits that need the same action.
type remedyKey struct {
	text string
	// declareRelease replaces text, which would differ by file, for the advice to declare a Helm
	// release.
	declareRelease bool
}

func (c Commit) remedyKey() remedyKey {
	if c.needsRelease {
		return remedyKey{declareRelease: true}
	}
	return remedyKey{text: c.Next}
}

// needsRelease reports whether the first failing finding is about a Helm values file that nothing uses.
func (a CheckOutcome) needsRelease() bool {
	if len(a.Failing) == 0 || a.result() != NotKnown {
		return false
	}
	return slices.Contains(a.UndeclaredValues, a.Failing[0].File)
}

// advice returns the location of the first finding that blocks a commit, and what to do about it.
func (a CheckOutcome) advice(findings []*model.Finding, parent string) (file, next string) {
	if fault, ok := errors.AsType[*manifest.Error](a.Err); ok {
		return fileAndLine(fault.Position), "correct the file, or leave it out with --ignore"
	}
	if len(findings) == 0 {
		return "", "check out the commit, and run `kubectl rollout-pin check --no-rollout --base-ref " + parent + "` for details"
	}
	first := findings[0]
	file = fileAndLine(first.Position)
	rule, _ := catalog.Lookup(first.Rule)
	next = rule.Fix
	if first.Fix != nil {
		next = cmp.Or(first.Fix.Description, next)
	}
	baseCannotRender := slices.ContainsFunc(a.Gaps, func(g evaluate.Gap) bool { return g.InBase && g.Causes(first) })
	switch {
	case a.result() == NeedsDownload:
		next = "run `kubectl rollout-pin init --fetch`"
	case a.Templates[first.File]:
		next = evaluate.IgnoreTemplate(first.File)
	case first.Rule == "rollout/not-allowed":
		next = "if that is intended, " + approveAdvice
	case first.Rule == notKnownRule && baseCannotRender:
		next = "review the change, and " + approveAdvice // A commit cannot repair its parent.
	case first.Rule == notKnownRule && first.Fix == nil:
		next = "review the change, and " + approveAdvice
	}
	return file, next
}

func fileAndLine(at model.Position) string {
	if at.File == "" || at.Line == 0 {
		return at.File
	}
	return at.File + ":" + strconv.Itoa(at.Line)
}

// firstChangedFile returns a file to show for a commit whose findings have no position.
func firstChangedFile(ctx context.Context, folder string, c Commit) string {
	names, _ := git.Run(ctx, folder, "diff-tree", "-r", "-z", "--name-only", c.Parent, c.ID, "--", ".") // After an error, no file is named.
	first, _, _ := strings.Cut(names, "\x00")
	return first
}
