package chart

import (
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/install"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/kinds"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render/helm"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
)

// This file decides whether a release with hidden inputs is an add-on, such as cert-manager with a values
// Secret. Secrets, ciphertext, variables and the parameters of a generator count alike:
//
//  1. Neither the chart nor the readable values name anything that affects machines (add_on_text.go).
//  2. One ordinary render gives no such object, and no stand-in decides a type (add_on_documents.go).
//  3. The objects that a pool could use are listed (add_on_objects.go).
//
// The gate then checks that no pool uses any of them. If one does, or if a step fails, the hidden inputs are
// traced as for any other chart. So this decision can let a change pass, but never blocks one.

// addOn is a release that has passed those steps. Its objects have unmarked stand-ins.
type addOn struct {
	rendered helm.UntracedOutput
	objects  []*model.Object
	bounds   render.Bounds
}

// findAddOn reports whether a release is an add-on. otherValues are texts that may supply values too.
func findAddOn(r *render.Recipe, rel *Release, c *helm.Chart, options helm.Release, otherValues []string) (addOn, bool) {
	texts := append(visibleTexts(rel, options), otherValues...)
	text := scanAddOn(r.Graph, c, texts)
	if !text.hasWorkloads || text.mayAffectMachines() {
		return addOn{}, false
	}

	rendered, ok := render.ChartCache(r.Graph).RenderUntraced(r.Graph.Context(), c, options)
	hidden := standIns{assumed: helm.AssumedTexts(options)}
	if !ok || text.mayPrintLookup(rendered) || !hidden.leaveTypesKnown(rendered.Manifests) {
		return addOn{}, false
	}
	objects, err := parseRelease(r, rel, &rendered.Output, func(m helm.Manifest) []byte { return m.Text })
	if err != nil || slices.ContainsFunc(objects, mattersWithoutReference) {
		return addOn{}, false
	}

	listed := objectsOfAddOn(text, objects, hidden, rel.PostRenderers)
	if slices.Contains(listed, computedNamespace) {
		listed = append(listed, readableNamespaces(c, options, otherValues)...)
	}
	if hasOtherManifests(r.Graph, c, texts) {
		listed = append(listed, render.OtherManagersLink)
	}
	assumption := ""
	if rel.hasUnreadableSource() && (text.emitsValuesAsDocuments || text.computesType) {
		assumption = noPoolInValues
		// The hidden values may also have a NodePool's ConfigMap that git lacks.
		listed = append(listed, kinds.Link{Kind: manifest.ConfigMap.Kind, Name: render.ComputedName})
	}
	return addOn{rendered: rendered, objects: objects, bounds: render.UntracedAddOnBounds(sortedLinks(listed), assumption)}, true
}

// mattersWithoutReference reports whether an object may affect machines although nothing names it.
func mattersWithoutReference(o *model.Object) bool {
	gk := o.GroupKind()
	switch {
	case gk == model.CRDKind:
		return kinds.IsMachineAPIGroup(o.Find("spec", "group").Text())
	case kinds.RoleOf(gk) != kinds.Unrelated, kinds.IsHost(gk), manifest.ContentOf(gk).Has(fluxOrArgoObjects):
		return true
	}
	return manifest.IsApproval(o) || kinds.MachineRelated(o) || kinds.IsNodeConfig(o) || install.InstallsController(o) || render.IsClusterSecret(o)
}

// renderAsAddOn fills in out, and reports true, if a release has hidden inputs and is an add-on.
func renderAsAddOn(r *render.Recipe, rel *Release, c *helm.Chart, options helm.Release, out *render.Output) bool {
	if !rel.HasUnknownValues || !r.UnitInfo.MaySkipTracing() || r.Definition().GroupKind() == manifest.ClusterDeployment {
		return false
	}
	if mentionsTextToTrace(r, rel, c, options) {
		return false
	}
	// The calls of `lookup` enter the digests of the release, so a discarded render must leave none behind.
	trial := new(render.Output)
	if rel.CanLookUp {
		options.Lookup = newLookupAnswers(r).lookupFunction(trial)
	}
	found, ok := findAddOn(r, rel, c, options, nil)
	if !ok {
		return false
	}

	out.Asked = trial.Asked
	noteRendered(r, c, &found.rendered.Output, out)
	out.Add(found.objects)
	gap := render.ReviewGap("it is an add-on with Helm values that are encrypted or not in the repository")
	gap.Bounds = found.bounds
	out.Gaps = append(out.Gaps, gap)
	return true
}

func mentionsTextToTrace(r *render.Recipe, rel *Release, c *helm.Chart, options helm.Release) bool {
	texts := r.Graph.TextsToTrace()
	if len(texts) == 0 {
		return false
	}
	ofRelease := strings.Join(append(visibleTexts(rel, options), manifest.Canonical(r.Definition().Find("spec"))), "\n")
	return slices.ContainsFunc(texts, func(text string) bool { return strings.Contains(ofRelease, text) || c.Mentions(text) })
}

// AddOnBounds returns the bounds of a release that an ApplicationSet may generate, which always has a hidden
// input: its cluster. They allow any objects unless the release is an add-on.
// otherValues are texts from which some clusters may get values.
func AddOnBounds(r *render.Recipe, rel *Release, otherValues []string) render.Bounds {
	c, err := rel.loadChart()
	if err != nil {
		return render.Bounds{Extent: render.AnyObjects}
	}
	options, err := renderOptions(r, rel, c)
	if err != nil {
		return render.Bounds{Extent: render.AnyObjects}
	}
	found, ok := findAddOn(r, rel, c, options, otherValues)
	if !ok {
		return render.Bounds{Extent: render.AnyObjects}
	}
	return found.bounds
}
