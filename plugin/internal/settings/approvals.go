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

// ApprovalsDirOf finds the setting approvalsDir that is nearest to the inputs, which are in the
// repository at root. It is "" if there is none. As in that repository's gate, the revision ref
// wins over the work tree.
func ApprovalsDirOf(ctx context.Context, root string, inputs []string, ref string) string {
	for _, dir := range foldersAbove(root, inputs) {
		if found := cmp.Or(approvalsDirIn(ctx, dir, ref), approvalsDirIn(ctx, dir, "")); found != "" {
			return found
		}
	}
	return ""
}

// foldersAbove lists the folders that have settings and hold all inputs, the nearest first. The
// root is always the last, since a change may have deleted its settings.
func foldersAbove(root string, inputs []string) []string {
	var folders []string
	rest, _ := workdir.Below(root, inputs[0])
	for ; rest != "."; rest = filepath.Dir(rest) {
		dir := filepath.Join(root, rest)
		isOutside := func(input string) bool {
			_, inside := workdir.Below(dir, input)
			return !inside
		}
		if FileIn(dir) != "" && !slices.ContainsFunc(inputs, isOutside) {
			folders = append(folders, dir)
		}
	}
	return append(folders, root)
}

// approvalsDirIn tolerates mistakes in the other settings, which are not in use.
func approvalsDirIn(ctx context.Context, dir, ref string) string {
	for _, base := range FileNames {
		name := filepath.Join(dir, base)
		data, err := source.ReadFile(ctx, ref, name)
		if err != nil {
			continue
		}

		loaded, err := config.Parse(data, name)
		if err != nil {
			loaded = validSettings(data, name)
		}
		return loaded.Path(loaded.ApprovalsDir)
	}
	return ""
}
