package settings

import (
	"cmp"
	"context"
	"path/filepath"
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/plugin/config"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/workdir"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/source"
)

// ApprovalsDirOf returns the folder for the approvals of rollouts: the approvalsDir of the settings file
// nearest to the manifests, or "" if no file sets it. root is the manifests' repository. A value at the
// base revision ref wins over the work tree, because that is where `check` will look for approvals.
func ApprovalsDirOf(ctx context.Context, root string, manifestPaths []string, ref string) string {
	for _, dir := range settingsDirsAbove(root, manifestPaths) {
		if found := cmp.Or(approvalsDirIn(ctx, dir, ref), approvalsDirIn(ctx, dir, "")); found != "" {
			return found
		}
	}
	return ""
}

// settingsDirsAbove returns the folders that have a settings file and contain all manifests, nearest
// first. It always ends with root, because a change may have deleted the file there.
func settingsDirsAbove(root string, manifestPaths []string) []string {
	var folders []string
	relative, _ := workdir.PathWithin(root, manifestPaths[0])
	for ; relative != "."; relative = filepath.Dir(relative) {
		dir := filepath.Join(root, relative)
		isOutside := func(manifestPath string) bool {
			_, inside := workdir.PathWithin(dir, manifestPath)
			return !inside
		}
		if FileIn(dir) != "" && !slices.ContainsFunc(manifestPaths, isOutside) {
			folders = append(folders, dir)
		}
	}
	return append(folders, root)
}

// approvalsDirIn reads approvalsDir from the settings file in dir, at ref or, for "", in the work tree.
// It tolerates errors in the other settings.
func approvalsDirIn(ctx context.Context, dir, ref string) string {
	for _, base := range FileNames {
		name := filepath.Join(dir, base)
		data, err := source.ReadFile(ctx, ref, name)
		if err != nil {
			continue
		}

		loaded, err := config.Parse(data, name)
		if err != nil {
			loaded, _ = salvageSettings(data, name)
		}
		return loaded.Path(loaded.ApprovalsDir)
	}
	return ""
}
