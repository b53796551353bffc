package onboard

import (
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline/target"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render/discover"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// toolWarnings returns a warning for each tool that pools depend on and that the gate does not run.
func toolWarnings(side *pipeline.Side, mask func(string) string) []string {
	var apps, repos, templates []string
	isUnread := func(gap render.Gap) bool { return gap.Kind == render.ToolNotRun } // Nothing shows that it has pools.
	for _, u := range side.Selected() {
		switch {
		case !target.MayHidePools(u): // No pool depends on a part that was not rendered.
		case u.Kind == string(discover.Template):
			templates = append(templates, u.File)
		case u.Definition == nil: // This is a plain folder or chart.
		case u.Definition.GroupKind() == manifest.KappApp && !slices.ContainsFunc(u.Gaps, isUnread):
			apps = append(apps, u.String())
		case u.Definition.GroupKind() == manifest.GitRepo && hasBundles(u):
			repos = append(repos, u.String())
		}
	}

	var notes []string
	warn := func(tool string, places []string, consequence string) {
		if len(places) > 0 {
			notes = append(notes, mask("Warning: pools depend on "+tool+", which the gate does not run ("+lists.JoinAtMost(lists.SortedUnique(places), maxFiles)+"). "+
				consequence+" For exact verdicts, generate the manifests of both revisions, and run `check -f NEW --base OLD --prune`."))
		}
	}
	warn("ytt", side.YttMachineTemplates(), "A change of these templates or of the data values that they read needs an approval. Values from a script or the environment are not seen.")
	warn("kapp-controller", apps, "A change of such an App or of its values needs an approval.")
	warn("Rancher Fleet", repos, "A change of such a GitRepo or of the options of its bundles needs an approval.")
	warn("a template engine", templates, "A change of these templates needs an approval, but the gate may not notice a change of their inputs.")
	return notes
}

func hasBundles(u *render.Unit) bool { return len(u.Bundles) > 0 }
