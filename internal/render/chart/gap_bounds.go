package chart

import (
	"fmt"
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/kinds"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render/helm"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// GapBounds says which objects a chart that was not rendered can produce with the values in texts.
// For an add-on that is a list, such as "a Service, and the ConfigMap a", and the gate then only asks whether a
// pool refers to one of them. If machines, or Flux or Argo CD objects, are possible, it is render.AnyObjects.
func GapBounds(g *render.Graph, c *helm.Chart, hasHiddenValues bool, texts ...string) render.Bounds {
	hidden := hidesNothing
	if hasHiddenValues {
		hidden = hidesSingleValues
	}
	return boundsOf(g, c, texts).gapBounds(hidden)
}

// gapBounds adds the effect of unreadable values to what the text shows. They can inject any object if
// the chart prints values as documents, or computes both an apiVersion and its kind. Many add-ons do that
// and have a secret values file, so for them the result states the assumption that it holds no pool.
func (bounds outputBounds) gapBounds(hidden hiddenInputs) render.Bounds {
	mayInjectObjects := hidden != hidesNothing && (bounds.emitsValuesAsDocuments || bounds.computesType)
	isAddOnWithSecretValuesFile := bounds.hasWorkloads && hidden == hidesWholeSource
	switch {
	case bounds.mayMakeMachines:
		return render.Bounds{Extent: render.AnyObjects}
	case !mayInjectObjects:
		return render.Bounds{Extent: render.OnlyListed, Listed: bounds.possibleObjects()}
	case isAddOnWithSecretValuesFile:
		return render.Bounds{Extent: render.OnlyListed, Listed: bounds.possibleObjects(), Assumption: noPoolInValues}
	}
	return render.Bounds{Extent: render.AnyObjects}
}

// possibleObjects lists the kinds and names against which the gate matches the references of pools. An
// empty name matches every object of its kind.
func (bounds outputBounds) possibleObjects() []kinds.Link {
	listed := lists.Filter(bounds.objects, bounds.mayReachNodes)
	// A Secret with a computed name may still supply the values of another release. For that purpose it is
	// listed under ComputedName, which no pool refers to.
	if slices.Contains(bounds.objects, kinds.Link{Kind: manifest.Secret.Kind}) {
		listed = append(listed, kinds.Link{Kind: manifest.Secret.Kind, Name: render.ComputedName})
	}
	if bounds.computesType {
		listed = append(listed, render.AnyCustomKind) // matches the kinds in the user's setting machineKinds
	}
	if bounds.hasOtherManifests {
		listed = append(listed, render.OtherManagersLink)
	}
	slices.SortFunc(listed, func(a, b kinds.Link) int { return strings.Compare(a.Kind+"/"+a.Name, b.Kind+"/"+b.Name) })
	return listed
}

// noPoolInValues is assumed for an add-on (a chart with workloads) whose values cannot be read.
const noPoolInValues = "its encrypted or missing values add no pool through a list such as `extraObjects`"

// mayReachNodes is false for a Secret with a computed name, unless the chart has an SSH key. Such a
// link would match every Secret, but only an SSH key reaches nodes.
func (bounds *outputBounds) mayReachNodes(link kinds.Link) bool {
	isSecretWithComputedName := link.Kind == manifest.Secret.Kind && link.Name == ""
	return !isSecretWithComputedName || bounds.hasSSHKey
}

// hiddenInputs says which inputs of a release cannot be read.
type hiddenInputs int

const (
	hidesNothing hiddenInputs = iota
	// hidesWholeSource means that a values file is encrypted as a whole or is not in the repository.
	hidesWholeSource
	// hidesSingleValues means that the keys can be read, but some of their values cannot.
	hidesSingleValues
)

func hiddenInputsOf(r *render.Recipe, rel *Release, options helm.Release) hiddenInputs {
	hasHiddenValue := render.IsHidden(fmt.Sprint(options.Values, options.Defaults))
	hasGuessedValue := len(options.Assumed) > 0 // such as a ${variable} that was not substituted
	switch {
	case hasHiddenValue, hasGuessedValue:
		return hidesSingleValues
	case rel.hasUnreadableSource():
		return hidesWholeSource
	case r.Definition() != nil && rel.HasUnknownValues: // the HelmRelease or Application itself is not fully known
		return hidesSingleValues
	}
	return hidesNothing
}
