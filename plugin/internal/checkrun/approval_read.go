package checkrun

import (
	"context"
	"errors"
	"io/fs"
	"os"
	"path/filepath"
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/approval"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/workdir"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/source"
)

// ReadApprovals reads the approval files in the approvals folder, which is rollout-approvals/ unless the
// setting approvalsDir names another. It reads none unless rollouts are limited or need approval.
//
// Approvals may normally lie among the manifests too. With approvalsDir, only those of that folder count,
// which the result records as OnlyLedger. The setting of the base revision wins, so that a pull request
// cannot choose where its approvals are.
func ReadApprovals(ctx context.Context, req *Request) (Approvals, error) {
	p := req.Policy
	hasExclusiveFolder := p.OnlyApprovalsDir() != ""
	a := Approvals{Ledger: approval.NewLedger(), OnlyLedger: hasExclusiveFolder}
	needsApprovals := p.IsGated() && !req.VerdictsOnly
	if !needsApprovals {
		return a, nil
	}

	files := req.Input.Files
	err := p.fillLedger(ctx, a.Ledger, append(slices.Clone(files.Filenames), files.Kustomize))
	if err != nil && p.changesApprovalsDir() && !p.isApproveCommand {
		// The base's setting may name the wrong folder, and this change may repair it. An error would block
		// the repair, so the check runs without any approvals.
		p.revisions.WarnOfSkipped("the approvals folder", err)
		return Approvals{Ledger: approval.NewLedger(), OnlyLedger: true}, nil
	}
	if err != nil {
		return a, err
	}

	// `approve` counts only the folder of the input's own repository.
	if hasExclusiveFolder || p.isApproveCommand {
		return a, nil
	}

	return a, p.addFoldersOfOtherRepository(ctx, a.Ledger)
}

// addFoldersOfOtherRepository handles an input outside the repository of the working directory, as in
// `check -f ../fleet`.
func (p Policy) addFoldersOfOtherRepository(ctx context.Context, ledger *approval.Ledger) error {
	// The input's repository may have its own approvals folder.
	if p.otherRepositoryApprovalsDir != "" {
		if err := p.addFolder(ctx, ledger, p.otherRepositoryApprovalsDir); err != nil {
			return err
		}
	}

	// Earlier versions of this program wrote approvals to the repository of the working directory,
	// wherever the input was, so read those too.
	workingRepository, _ := workdir.RepositoryRoot()
	if workingRepository == p.Repository() {
		return nil
	}
	return p.addFolder(ctx, ledger, filepath.Join(workingRepository, DefaultApprovalsDir))
}

// fillLedger adds the approvals folder to the ledger, the set of known approvals. Approval files below
// inputs, the paths of -f and -k, are only validated: they join the ledger when the manifests are rendered.
func (p Policy) fillLedger(ctx context.Context, ledger *approval.Ledger, inputs []string) error {
	dir := p.ApprovalsDir()
	ledger.History = p.ApprovalHistory(ctx, ledger, dir)
	if p.baseRef != "" {
		inputs = nil // With --base-ref, checkApprovalFiles validates them instead, from git's file list.
	}
	if err := checkApprovalsOnDisk(p.ApprovalFiles(inputs...)); err != nil {
		return err
	}
	return p.addFolder(ctx, ledger, dir)
}

// addFolder adds the approvals that a folder has in the work tree and in the base revision.
func (p Policy) addFolder(ctx context.Context, ledger *approval.Ledger, dir string) error {
	opts := source.Options{Filenames: []string{dir}, Recursive: true, Kinds: func(gk model.GroupKind) bool { return gk == approval.Kind }}
	if _, err := os.Stat(dir); errors.Is(err, fs.ErrNotExist) {
		return nil
	}
	current, err := source.Load(ctx, opts)
	if err != nil {
		return err
	}
	if _, inRepository := workdir.RepositoryOf(dir); p.baseRef != "" && inRepository {
		opts.Revision = p.baseRef
		opts.Tolerant = true // Unreadable files in the base are skipped, since the change may repair them.
		before, err := source.Load(ctx, opts)
		if err != nil {
			return err
		}
		ledger.AddBase(lists.Map(before.Every(approval.Kind), (*model.Object).AsManifest))
	}
	return ledger.Add(current.Every(approval.Kind))
}
