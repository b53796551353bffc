package hooks

import (
	"bytes"
	"path"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render/discover"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// Approvals parses the artifact's files below dir that contain the approval label.
func (r *Reconciliation) Approvals(dir string, parse manifest.Parser) ([]*model.Object, error) {
	var objects []*model.Object
	for _, name := range lists.Filter(r.Files.Files(dir), discover.IsManifest) {
		text, err := r.Files.ReadFile(name)
		if err != nil || !bytes.Contains(text, []byte(manifest.ApprovalLabel)) {
			continue
		}
		file := parse(name, text, 1)
		if file.Err != nil && strings.HasPrefix(path.Base(name), "approval-") {
			return nil, file.Err
		}
		objects = append(objects, file.Objects...)
	}
	return objects, nil
}
