package checkrun

import (
	"context"
	"path"
	"path/filepath"
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/git"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/approval"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/workdir"
)

// ApprovalHistory returns a function for Ledger.History, which finds the approvals that were removed before
// the base revision. Otherwise `git revert` could bring one back, and use it a second time. It searches dirs
// and the folders that hold approvals now. A shallow clone has fewer commits, which is not an error.
func (p Policy) ApprovalHistory(ctx context.Context, ledger *approval.Ledger, dirs ...string) func() []*model.Object {
	if p.baseRef == "" {
		return nil
	}
	return func() []*model.Object {
		// List the commits that modify or delete an approval file. With the whole file as context, each
		// patch contains its previous version. The other options override the user's git configuration.
		args := []string{
			"-c", "log.follow=false", "-c", "diff.suppressBlankEmpty=false", "log", "--format=", "--patch", "--unified=1000000", "--diff-filter=DM", "-Gsubject: ",
			"--no-renames", "--no-color", "--no-ext-diff", "--no-textconv", "--no-show-signature", "--no-relative", "--end-of-options", p.baseRef, "--",
		}
		searched := slices.Concat(lists.Map(ledger.Files(), filepath.Dir), dirs, []string{p.ApprovalsDir()})
		root, _ := workdir.RepositoryOf(p.ApprovalsDir())
		for _, folder := range lists.SortedUnique(lists.Map(searched, workdir.RelativePath)) {
			if inside, ok := workdir.PathWithin(root, folder); ok {
				args = append(args, path.Join(inside, "approval-*.yaml"))
			}
		}
		patches, _ := git.Run(ctx, root, args...)
		var manifests []*model.Object
		for _, text := range oldHunkTexts(patches) {
			manifests = append(manifests, approvalParser()("approval.yaml", text, 0).Objects...)
		}
		return manifests
	}
}

// oldHunkTexts returns the text that each hunk of a unified diff replaces.
func oldHunkTexts(patches string) [][]byte {
	var texts [][]byte
	inHunk := false
	for line := range strings.Lines(patches) {
		switch {
		case strings.HasPrefix(line, "@@"):
			texts, inHunk = append(texts, nil), true
		case strings.HasPrefix(line, "diff "):
			inHunk = false
		case inHunk && strings.ContainsAny(line[:1], " -"):
			texts[len(texts)-1] = append(texts[len(texts)-1], line[1:]...)
		}
	}
	return texts
}
