package evaluate

import (
	"path"
	"regexp"
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline/apply"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline/target"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render/appset"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// takenNameChange returns the addition of an Application that may overwrite a generated one, or nil. Suppose that
// a set's template has the name {{name}}-pools, and the change adds the Application edge-pools. Argo CD may then
// sync the new source, and prune the pools of the cluster edge, before the set's controller restores its own.
func takenNameChange(o *apply.Outcome, sets []poolSet) *objectChange {
	if o.GroupKind != manifest.Application || slices.ContainsFunc(o.RenderedInBase, isWritten) {
		return nil
	}
	// The controller of a set overwrites no Application that another set owns.
	written := slices.IndexFunc(o.RenderedInHead, isWritten)
	if written < 0 {
		return nil
	}
	app := o.RenderedInHead[written].Object.Object
	for _, set := range sets {
		if mayBeSameNamespace(set.unit.Namespace, app.Namespace) && mayGenerateWithPools(set.unit, app.Name) {
			hazard := set.title() + " may generate an Application of this name, which the change would overwrite, and whose pools Argo CD may then prune"
			return &objectChange{action: created, new: app, hazard: hazard}
		}
	}
	return nil
}

// isWritten reports whether an object comes from a manifest or chart, unlike an Application that a set generates.
func isWritten(o target.DeliveredObject) bool { return o.Unit.Kind != manifest.ApplicationSet.Kind }

// mayGenerateWithPools reports whether a set may generate an Application of this name that delivers pools. It is false
// for one that the change takes out of the set, whose pools get verdicts.
func mayGenerateWithPools(set *target.Unit, name string) bool {
	isGenerated := func(app *target.Unit) bool {
		isStillGenerated := slices.ContainsFunc(set.HeadVersion().Objects, func(o *render.Object) bool { return o.Name == name })
		return app.Name == name && isStillGenerated && target.MayDeliverPools(app, target.OwnsMachines)
	}
	isInGap := func(gap render.Gap) bool { return target.GapMayHavePools(set.Unit, gap) && mayGenerate(set, gap, name) }
	return slices.ContainsFunc(set.Children, isGenerated) || slices.ContainsFunc(set.Gaps, isInGap)
}

// mayGenerate reports whether an Application in the gap of a set may have a name. A bare {{name}} would match
// every new Application, so it stands only for the names of the folders that the set may apply.
func mayGenerate(set *target.Unit, gap render.Gap, name string) bool {
	namesFolder := slices.ContainsFunc(gap.Items, func(item render.GapItem) bool { return path.Base(item.Folder) == name })
	templates := lists.Map(render.PossibleSources(gap), func(source render.PossibleSource) string { return source.Application.Name })
	if len(templates) == 0 { // The sources cannot be listed, as when the generator supplies targetRevision.
		written := set.Definition.Find("spec", "template", "metadata", "name").Text()
		templates = []string{templateAction.ReplaceAllString(written, appset.UnknownText)}
	}
	return slices.ContainsFunc(templates, func(template string) bool {
		return render.GlobsOverlap(appset.NameGlob(template), name) && (appset.HasFixedText(template) || namesFolder)
	})
}

// templateAction matches an action, or a block with its text, which may be left out.
var templateAction = regexp.MustCompile(`\{\{-? *(?:if|with|range) .*\}\}|\{\{.*?\}\}`)
