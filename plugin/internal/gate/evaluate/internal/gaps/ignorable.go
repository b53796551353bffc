package gaps

import (
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline/target"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/shell"
)

// ignorableFolder returns the folder to leave out, if a gap blocks only because of a template that nothing installs.
func ignorableFolder(g Gap) (render.IgnorableFolder, bool) {
	if !g.Blocks() || !g.Changed {
		return render.IgnorableFolder{}, false
	}
	return ignorableInBothRevisions(g.Unit, g.Gap)
}

// ignorableInBothRevisions returns the folder to leave out, if both revisions allow that. A report must not
// propose to hide a change that takes the pools out of a folder.
func ignorableInBothRevisions(u *target.Unit, gap render.Gap) (render.IgnorableFolder, bool) {
	folder, found := render.FindIgnorableFolder(u.Unit, gap)
	if found && u.InBothRevisions() {
		_, found = render.FindIgnorableFolder(u.OtherSide.Unit, gap)
	}
	return folder, found
}

// IgnoreUndelivered is the remedy for a file or folder that is probably a template.
func IgnoreUndelivered(name string) string {
	return "if " + name + " is only a template that is never applied, leave it out with " + shell.Command("--ignore %s", name)
}
