package checkrun

import (
	"cmp"
	"context"
	"path/filepath"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/settings"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/workdir"
)

// ApprovalsDir returns the folder that is always searched for rollout approvals: that of the setting
// approvalsDir, or else rollout-approvals/ at the root of the repository.
func (p Policy) ApprovalsDir() string {
	return cmp.Or(p.OnlyApprovalsDir(), filepath.Join(p.Repository(), DefaultApprovalsDir))
}

// OnlyApprovalsDir returns the setting approvalsDir. If it is set, approvals in other folders do not count.
// The value of the base revision wins, so that a pull request cannot choose where its approvals are.
func (p Policy) OnlyApprovalsDir() string {
	if p.isApproveCommand && p.otherRepositoryApprovalsDir != "" {
		return p.otherRepositoryApprovalsDir
	}
	return cmp.Or(p.base.Path(p.base.ApprovalsDir), p.currentApprovalsDir())
}

// ForApproving returns the policy for the approve command. `approve -f ../fleet` writes to the approvalsDir
// of that repository, where its CI will look, unless chosenDir, the value of --dir, names another folder.
func (p Policy) ForApproving(chosenDir string) Policy {
	p.isApproveCommand = true
	if chosenDir != "" {
		p.otherRepositoryApprovalsDir = ""
	}
	return p
}

// findOtherRepositoryApprovalsDir handles `check -f ../fleet`, where the input is in another repository than
// the working directory. It returns the setting approvalsDir of that repository, unless the user has chosen
// the settings with --config, or has an approvalsDir of their own.
func (p Policy) findOtherRepositoryApprovalsDir(ctx context.Context) string {
	workingRepository, _ := workdir.RepositoryRoot()
	root := p.Repository()
	switch {
	case !p.IsGated(), root == workingRepository:
		return ""
	case p.revisions.FromConfigFlag, p.OnlyApprovalsDir() != "":
		return ""
	}
	return settings.ApprovalsDirOf(ctx, root, p.options.Inputs, p.baseRef)
}

// Repository returns the root of the git repository that has all inputs. If there is none, as for a
// pipe, it returns that of the working directory.
func (p Policy) Repository() string {
	workingRepository, _ := workdir.RepositoryRoot()

	var roots []string
	for _, name := range p.options.Inputs {
		root, found := workdir.RepositoryOf(name)
		if !found {
			return workingRepository
		}
		roots = append(roots, root)
	}
	if len(lists.SortedUnique(roots)) != 1 {
		return workingRepository
	}
	return roots[0]
}
