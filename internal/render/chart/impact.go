package chart

import (
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/kinds"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render/partial"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
)

// With unknown inputs, such as encrypted values, even the type of a chart's YAML document may be open.
// A partial.Document lists the apiVersion and kind of every template branch. One that comes from an
// unknown value is Computed, and its Text is only a guess. This file rates the worst case ("?" is computed):
//
//	apiVersion   kind
//	apps/v1      Deployment    noImpact
//	?            Ingress       noImpact
//	v1           ConfigMap     impactIfReferenced
//	?            ?             impactUnknownType
//	?            MachinePool   impactOnMachines

// impact says how much a document matters for machines. Higher values matter more.
type impact int

const (
	noImpact impact = iota
	// impactIfReferenced is for an object that matters only if a pool refers to it, the setting
	// machineKinds names it, or it is another node manager's.
	impactIfReferenced
	// impactUnknownType is for a document whose apiVersion or kind is unknown.
	impactUnknownType
	// impactIfEdited is for machine templates and for Flux and Argo CD objects: adding one replaces no
	// machines, but editing one may.
	impactIfEdited
	impactOnMachines
)

// typesOf gives the types of the objects in a document: its own, and those of a list's items.
func typesOf(d partial.Document) []partial.Types {
	isList := func(kind partial.Scalar) bool { return strings.HasSuffix(kind.Text, "List") }
	hasItems := len(d.Items.Kinds)+len(d.Items.APIVersions) > 0
	if hasItems && (slices.ContainsFunc(d.Kinds, isList) || slices.ContainsFunc(d.Kinds, isComputed)) {
		return []partial.Types{d.Types, d.Items}
	}
	return []partial.Types{d.Types}
}

func isComputed(s partial.Scalar) bool { return s.Computed }

func impactOf(d partial.Document) impact {
	highest := noImpact
	for _, types := range typesOf(d) {
		if len(types.Kinds) == 0 || len(types.APIVersions) == 0 {
			highest = max(highest, impactUnknownType)
		}
		for _, apiVersion := range types.APIVersions {
			for _, kind := range types.Kinds {
				highest = max(highest, impactOfType(apiVersion, kind))
			}
		}
	}
	return highest
}

// impactOfType returns the highest impact that the literal parts of a type allow.
func impactOfType(apiVersion, kind partial.Scalar) impact {
	ofGuessedType := impactOfKind(model.GroupKind{Group: model.GroupOf(apiVersion.Text), Kind: kind.Text})
	switch {
	case apiVersion.Computed && kind.Computed:
		return max(ofGuessedType, impactUnknownType)
	case kind.Computed && isUnrelatedAPI(apiVersion.Text):
		// The API has no pools, but in v1, for example, the kind may be ConfigMap.
		return max(ofGuessedType, impactIfReferenced)
	case kind.Computed:
		return impactOnMachines
	case apiVersion.Computed && isConfigKind(kind.Text):
		// Only the API group would tell a bootstrap configuration from that of some operator.
		return max(ofGuessedType, impactUnknownType)
	case apiVersion.Computed && mayBeRelatedKind(kind.Text):
		return impactOnMachines
	}
	return ofGuessedType
}

// isUnrelatedAPI reports whether an API has no kind of machines, Flux or Argo CD.
func isUnrelatedAPI(apiVersion string) bool {
	return !kinds.HasMachineKinds(model.GroupOf(apiVersion)) && !manifest.ContentMentionedIn(apiVersion).Has(fluxOrArgoObjects)
}

const fluxOrArgoObjects = manifest.Definitions

// isConfigKind reports whether a kind ends in "Config", as those of bootstrap providers and many
// operators do.
func isConfigKind(kind string) bool { return strings.HasSuffix(kind, "Config") }

// mayBeRelatedKind reports whether machines, Flux or Argo CD may have a kind of that name.
func mayBeRelatedKind(kind string) bool {
	return !render.BuiltInKind(kind) && (kinds.MayBeMachineKind(kind) || manifest.MayBeUnitKind(kind))
}

func impactOfKind(gk model.GroupKind) impact {
	role, content := kinds.RoleOf(gk), manifest.ContentOf(gk)
	switch {
	case role == kinds.Template, content == fluxOrArgoObjects: // an AWSMachineTemplate, a HelmRelease
		return impactIfEdited
	case role == kinds.Auxiliary: // a ClusterResourceSet
		return noImpact
	case kinds.IsMachineAPIGroup(gk.Group), role == kinds.Product: // a pool, or a vendor's kind that makes pools
		return impactOnMachines
	case role == kinds.NodeManager: // The gate decides, since these count only against some bases.
		return impactIfReferenced
	case content == manifest.ConfigMapsAndSecrets, gk == manifest.Namespace, render.IsUnknownCustomKind(gk):
		return impactIfReferenced
	}
	return noImpact
}

// typeCauses returns the unknown inputs, such as encrypted values, on which a document's type depends. d.Fields
// lists its unknown fields, and an empty path means the whole object.
func typeCauses(d partial.Document) (causes partial.Causes) {
	for _, field := range d.Fields {
		path := field.Path
		if len(path) > 0 && path[0] == "items" {
			path = path[min(2, len(path)):] // items[0].kind counts like kind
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
