package preflight

import (
	"fmt"
	"path"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/revision"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/hooks"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/workdir"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/report"
)

// chooseChart decides whether the hook that several Applications share delivers their approvals. The hook
// of a single Application always does, unless the setting approvalsDir keeps them elsewhere.
//
// A new shared hook does. One that was generated without that template changes only with --overwrite, and only
// if the setting approvalsDir accepts its folders. Otherwise its Job would print an approve command
// that is refused.
func (o *preflightInitOptions) chooseChart() {
	argo := o.hook.ArgoCD
	if argo == nil {
		return
	}
	if argo.Pattern == "" {
		if setting := o.Loaded.ApprovalsDir; setting != "" && !revision.Within(path.Join(o.hook.Dir, "hook"), path.Clean(setting)) {
			argo.ApprovalsElsewhere = report.Clean(setting)
		}
		return
	}

	approvalsDir := o.hook.SharedApprovalsDir()
	chart := path.Dir(approvalsDir)
	isInstalled := workdir.IsRegularFile(path.Join(chart, "Chart.yaml"))
	isOlderChart := isInstalled && !workdir.IsRegularFile(path.Join(chart, hooks.SharedApprovalsTemplate))

	setting := o.Loaded.ApprovalsDir
	isAccepted := setting == "" || revision.Within(approvalsDir, path.Clean(setting))

	var note string
	switch {
	case isOlderChart && !isAccepted:
		note = fmt.Sprintf("The hook's chart still has no folders for approvals, because the setting approvalsDir accepts approvals only in %s. To give each Application such a folder, set approvalsDir to %s and pass --overwrite.", setting, approvalsDir)
	case isOlderChart && !o.overwrite:
		note = "The hook's chart still has no folders for approvals. To give each Application such a folder, pass --overwrite."
	case !isAccepted:
		argo.DeliversApprovals = true
		note = fmt.Sprintf("Warning: the setting approvalsDir accepts approvals only in %s, but the hook's chart does not read that folder. Set approvalsDir to %s.", setting, approvalsDir)
	default:
		argo.DeliversApprovals = true
		return
	}
	fmt.Fprintln(o.ErrOut, report.Clean(note))
}
