package preflight

import (
	"fmt"
	"path"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/display"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/revision"
)

// checkApprovalsDir compares the setting approvalsDir with the folder whose approvals the hook delivers. If they
// differ, the Job would print an approve command that is refused.
func (o *preflightInitOptions) checkApprovalsDir() {
	argo, setting := o.hook.ArgoCD, o.Loaded.ApprovalsDir
	if argo == nil || setting == "" {
		return
	}
	if argo.Pattern == "" {
		if !revision.Within(path.Join(o.hook.Dir, "hook"), path.Clean(setting)) {
			argo.ApprovalsElsewhere = display.Clean(setting)
		}
		return
	}

	if dir := o.hook.SharedApprovalsDir(); !revision.Within(dir, path.Clean(setting)) {
		note := fmt.Sprintf("Warning: the setting approvalsDir accepts approvals only in %s, but the hook's chart does not read that folder. Set approvalsDir to %s.", setting, dir)
		fmt.Fprintln(o.ErrOut, display.Clean(note))
	}
}
