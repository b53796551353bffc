package document

import (
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/display"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/identity"
)

// Folder names the management cluster of a finding's object, if several have an object of that name.
// It is empty for a finding that may stand for all of them.
func Folder(f *model.Finding) string {
	if f.Folder == "" || f.Object == nil || identity.CountsOnce(f) {
		return ""
	}
	return display.Clean(f.Folder)
}

// folderSuffix returns a text such as " (in clusters/prod)", unless the finding's file shows the folder.
// For example, an edit of base/pool.yaml gives findings at the same line for clusters/dev and clusters/prod.
func folderSuffix(f *model.Finding) string {
	folder := Folder(f)
	if folder == "" || strings.Contains("/"+f.File+"/", "/"+folder+"/") {
		return ""
	}
	return " (in " + folder + ")"
}
