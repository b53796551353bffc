package chart

import (
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/kinds"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render/partial"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// This file rates how a YAML document of a chart can affect machines if it depends on unknown inputs,
// such as encrypted values. A partial.Document lists every apiVersion and kind that its branches may give.

// impact says how much a document matters for machines. Higher values matter more.
type impact int

const (
	noImpact impact = iota
	// impactByName is for an object that matters only if a pool refers to it, or the setting
	// machineKinds names it.
	impactByName
	// impactByType is for a document whose apiVersion or kind is unknown.
	impactByType
	// impactIfEdited is for machine templates and for Flux and Argo CD objects: adding one replaces no
	// machines, but editing one may.
	impactIfEdited
	impactOnMachines
)

// typesOf gives the types of the objects in a document: its own, and those of a list's items.
func typesOf(d partial.Document) []partial.Types {
	isList := func(kind partial.Scalar) bool { return strings.HasSuffix(kind.Text, "List") }
	hasItems := len(d.Items.Kinds)+len(d.Items.APIVersions) > 0
	switch {
	case !hasItems:
		return []partial.Types{d.Types}
	case slices.ContainsFunc(d.Kinds, isList), slices.ContainsFunc(d.Kinds, isComputed):
		return []partial.Types{d.Types, d.Items}
	}
	return []partial.Types{d.Types}
}

func isComputed(s partial.Scalar) bool { return s.Computed }

func impactOf(d partial.Document) impact {
	highest := noImpact
	for _, types := range typesOf(d) {
		if len(types.Kinds) == 0 || len(types.APIVersions) == 0 {
			highest = max(highest, impactByType)
		}
		for _, apiVersion := range types.APIVersions {
			for _, kind := range types.Kinds {
				highest = max(highest, impactOfType(apiVersion, kind))
			}
		}
	}
	return highest
}

// impactOfType returns the highest impact that a type may have. A Computed apiVersion or kind depends
// on an unknown input, so its text is only probable, and the literal part limits what the type can be.
func impactOfType(apiVersion, kind partial.Scalar) impact {
	gk := model.GroupKind{Group: model.GroupOf(apiVersion.Text), Kind: kind.Text}
	probable := impactOfKind(gk)
	switch {
	case !apiVersion.Computed && !kind.Computed:
		return probable
	case !apiVersion.Computed && isUnrelatedAPI(apiVersion.Text):
		return max(probable, impactByName)
	case !apiVersion.Computed:
		return impactOnMachines
	case kind.Computed, isConfigKind(kind.Text):
		return max(probable, impactByType)
	case mayBeRelatedKind(kind.Text):
		return impactOnMachines
	}
	return probable
}

// isUnrelatedAPI reports whether an API has no kind of machines, Flux or Argo CD.
func isUnrelatedAPI(apiVersion string) bool {
	return !kinds.HasMachineKinds(model.GroupOf(apiVersion)) && !manifest.ContentMentionedIn(apiVersion).Has(manifest.Definitions)
}

// isConfigKind reports whether a kind ends in "Config", as those of bootstrap providers and many
// operators do.
func isConfigKind(kind string) bool { return strings.HasSuffix(kind, "Config") }

// mayBeRelatedKind reports whether machines, Flux or Argo CD may have a kind of that name.
func mayBeRelatedKind(kind string) bool {
	return !render.BuiltInKind(kind) && (kinds.MayBeMachineKind(kind) || manifest.MayBeUnitKind(kind))
}

func impactOfKind(gk model.GroupKind) impact {
	switch role := kinds.RoleOf(gk); {
	case role == kinds.Template, manifest.ContentOf(gk) == manifest.Definitions:
		return impactIfEdited
	case role == kinds.Auxiliary:
		return noImpact
	case kinds.IsMachineAPIGroup(gk.Group), role == kinds.Product:
		return impactOnMachines
	case manifest.ContentOf(gk) == manifest.Values, gk == manifest.Namespace, render.IsUnknownCustomKind(gk):
		return impactByName
	}
	return noImpact
}

// typeCauses are the unknown inputs that decide what a document is.
func typeCauses(d partial.Document) (causes partial.Causes) {
	for _, field := range d.Fields {
		path := field.Path
		if len(path) > 0 && path[0] == "items" {
			path = path[min(2, len(path)):]
		}
		if len(path) == 0 || path[0] == "apiVersion" || path[0] == "kind" {
			causes = causes.With(field.Causes)
		}
	}
	return causes
}

// kindsOf lists the kinds that the branches of a document give it.
func kindsOf(d partial.Document) (all []model.GroupKind) {
	for _, apiVersion := range d.APIVersions {
		for _, kind := range d.Kinds {
			all = append(all, model.GroupKind{Group: model.GroupOf(apiVersion.Text), Kind: kind.Text})
		}
	}
	return all
}

// linksOf lists the objects that a document may produce, by kind and, if it is known, by name.
func linksOf(d partial.Document) (links []kinds.Link) {
	for i, types := range typesOf(d) {
		name := ""
		if i == 0 && !d.Name.Computed {
			name = d.Name.Text
		}
		for _, apiVersion := range types.APIVersions {
			for _, kind := range types.Kinds {
				links = append(links, linksOfType(apiVersion, kind, name)...)
			}
		}
	}
	return lists.Distinct(links)
}

// linksOfType lists the objects that a type may stand for. An empty field of a link matches anything,
// and a computed kind of the core group is taken to be a ConfigMap or a Secret.
func linksOfType(apiVersion, kind partial.Scalar, name string) (links []kinds.Link) {
	gk := model.GroupKind{Group: model.GroupOf(apiVersion.Text), Kind: kind.Text}
	if kind.Computed && !apiVersion.Computed {
		if gk.Group == "" {
			links = append(links, kinds.Link{Kind: manifest.ConfigMap.Kind, Name: name}, kinds.Link{Kind: manifest.Secret.Kind, Name: name})
		} else {
			links = append(links, kinds.Link{Group: gk.Group, Name: name})
		}
	}
	switch {
	case gk.Kind == "":
		return links
	case manifest.MakesSecret(gk):
		return append(links, kinds.Link{Kind: manifest.Secret.Kind})
	case apiVersion.Computed && !render.BuiltInKind(gk.Kind):
		return append(links, kinds.Link{Group: gk.Group, Kind: gk.Kind, Name: name}, kinds.Link{Kind: gk.Kind, Name: name})
	}
	return append(links, kinds.Link{Group: gk.Group, Kind: gk.Kind, Name: name})
}
