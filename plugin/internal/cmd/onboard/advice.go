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

// remedyKey groups the replayed commits that the gate blocks by the advice that they get.
type remedyKey struct {
	text string
	// declareRelease stands for the advice to declare a Helm release, whose text differs by file.
	declareRelease bool
}

func (c Commit) remedyKey() remedyKey {
	if c.needsRelease {
		return remedyKey{declareRelease: true}
	}
	return remedyKey{text: c.Next}
}

// needsRelease reports whether the first failure is about a Helm values file that no release uses.
func (a CheckOutcome) needsRelease() bool {
	if len(a.Failing) == 0 || a.result() != NotKnown {
		return false
	}
	return slices.Contains(a.UnusedValuesFiles, a.Failing[0].File)
}

// advice returns the location of the first finding that blocks a commit, and what to do about it.
func (a CheckOutcome) advice(findings []*model.Finding, parent string) (file, remedy string) {
	if manifestErr, ok := errors.AsType[*manifest.Error](a.Err); ok {
		return fileAndLine(manifestErr.Position), "correct the file, or leave it out with --ignore if it affects no machines"
	}
	if len(findings) == 0 {
		return "", "check out the commit, and run `kubectl rollout-pin check --no-rollout --base-ref " + parent + "` for details"
	}
	first := findings[0]
	file = fileAndLine(first.Position)
	rule, _ := catalog.Lookup(first.Rule)
	remedy = rule.Fix
	if first.Fix != nil {
		remedy = cmp.Or(first.Fix.Description, remedy)
	}
	// A gap is a part of a revision that could not be rendered.
	parentCannotRender := slices.ContainsFunc(a.Gaps, func(g evaluate.Gap) bool { return g.InBase && g.Causes(first) })
	effectIsUnknown := first.Rule == notKnownRule
	switch {
	case a.result() == NeedsDownload:
		remedy = "run `kubectl rollout-pin init --fetch`"
	case a.ClusterctlTemplates[first.File]:
		remedy = evaluate.IgnoreTemplate(first.File)
	case first.Rule == "rollout/not-allowed":
		remedy = "if you want to replace or delete these machines, " + approveAdvice
	case effectIsUnknown && (parentCannotRender || first.Fix == nil):
		remedy = "review the change, and " + approveAdvice // No known edit of the commit would help.
	}
	return file, remedy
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
