package argocd

import (
	"errors"
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/kinds"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render/appset"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render/chart"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render/fetch"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// candidateOutput is what one possible source of an ApplicationSet may apply. For example, a set has the
// path clusters/{{name}}, and only Argo CD knows the names. Each folder in clusters is then a candidate.
//
// A folder with a MachineDeployment may make machines, so its bounds allow any objects. For a folder
// with a Deployment and a ConfigMap, the bounds list only the ConfigMap, which a pool may refer to.
type candidateOutput struct {
	bounds render.Bounds
	// digest changes if the objects that matter to pools may change.
	digest string
	// gaps say why the candidate could not be rendered, if that was tried and failed.
	gaps []render.Gap
}

func (o candidateOutput) mayMakeMachines() bool { return o.bounds.Extent != render.OnlyListed }

// output examines the candidate. It starts from the worst case: any objects, which change with any input.
// Then it narrows that by the text of the chart, if there is one, and by the rendered objects.
func (c candidate) output() candidateOutput {
	digests := c.job.Digests()
	digestOfAllInputs := digests.Change + digests.PossibleInputs
	result := candidateOutput{bounds: render.Bounds{Extent: render.AnyObjects}, digest: digestOfAllInputs}

	isChart := c.helmChart() != nil
	if isChart {
		if bounds, isAddOn := c.boundsAsAddOn(digestOfAllInputs); isAddOn {
			result.bounds = bounds
			return result
		}
		result.bounds = c.boundsOfChartText()
		if textRulesOutMachines := !result.mayMakeMachines(); textRulesOutMachines {
			return result
		}
		if !c.oneRenderCanRuleOutMachines() {
			return result
		}
	}

	rendered := c.job.Render()
	if len(rendered.Gaps) > 0 {
		result.gaps = rendered.Gaps
		return result
	}

	relevant := lists.Filter(rendered.Objects, func(o *render.Object) bool { return objectMayMakeMachines(o) || mayBeUsedByPool(o) })
	if !slices.ContainsFunc(relevant, objectMayMakeMachines) {
		result.bounds = render.Bounds{Extent: render.OnlyListed, Listed: lists.Map(relevant, linkTo)}
	}
	if !isChart { // the objects are exact, so an edit of an unrelated one need not count
		result.digest = manifest.Hash(lists.Map(relevant, func(o *render.Object) string { return manifest.Canonical(o.Value) })...)
	}
	return result
}

// helmChart is nil if the candidate is not a chart.
func (c candidate) helmChart() *chart.Chart { return c.build.lastChart }

// oneRenderCanRuleOutMachines reports whether our render of a chart stands for the real release, which has
// another name, and perhaps other values. It does if all Helm options are known, and the chart mentions no kind
// of machines, Flux or Argo CD that other values could switch on.
func (c candidate) oneRenderCanRuleOutMachines() bool {
	otherRelevantKinds := c.job.Content &^ manifest.ConfigMapsAndSecrets
	return otherRelevantKinds == 0 && !c.hasUnknownOption
}

// boundsOfChartText returns what the text of the candidate's chart and values can produce.
func (c candidate) boundsOfChartText() render.Bounds {
	build := c.build
	loaded, err := c.helmChart().Load()
	if err != nil {
		return render.Bounds{Extent: render.AnyObjects}
	}

	values := append([]string{build.helmOptions}, build.valuesFiles...)
	bounds := chart.GapBounds(build.Graph, loaded, build.hasHiddenValues, values...)
	if build.hasHiddenValues {
		return bounds
	}
	// With all values readable, "any Namespace" can be replaced by the actual names.
	return chart.NarrowNamespaces(bounds, loaded, build.helmOptions, build.valuesFiles)
}

// objectMayMakeMachines is true for machine-related objects, their CRDs, and Flux and Argo CD objects.
func objectMayMakeMachines(o *render.Object) bool {
	if kinds.MachineRelated(o.Object) || manifest.ContentOf(o.GroupKind()) == manifest.Definitions {
		return true
	}
	return o.GroupKind() == manifest.CRD && kinds.IsMachineAPIGroup(o.Find("spec", "group").Text())
}

// mayBeUsedByPool is true for ConfigMaps, Secrets, hosts and Namespaces.
func mayBeUsedByPool(o *render.Object) bool {
	gk := o.GroupKind()
	return manifest.ContentOf(gk) == manifest.ConfigMapsAndSecrets || kinds.IsHost(gk) || manifest.IsNamespace(gk)
}

// linkTo names an object as a pool would refer to it. A name with a placeholder matches any name.
func linkTo(o *render.Object) kinds.Link {
	link := o.Link()
	if manifest.IsNamespace(o.GroupKind()) {
		link.Kind = manifest.Namespace.Kind
	}
	if appset.IsOpaque(link.Name) {
		link.Name = ""
	}
	return link
}

// missingDownload returns the gap of a chart or source of the candidate that --fetch would download.
func (c candidate) missingDownload(output candidateOutput) (render.Gap, bool) {
	gaps := slices.Clip(output.gaps)
	if c.helmChart() != nil {
		if _, err := c.helmChart().Load(); err != nil {
			gaps = append(gaps, render.UnavailableGap(err))
		}
	}
	for _, gap := range gaps {
		if errors.Is(gap.Err, fetch.ErrDisabled) {
			return gap, true
		}
	}
	return render.Gap{}, false
}
