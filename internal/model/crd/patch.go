package crd

import (
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// omissionsOfPatch returns the violations for the required fields that a manifest lacks, if it seems to be only
// a part of its object. Such a manifest is a patch, or leaves the other fields to another field manager:
//
//	kind: NodePool
//	spec: {replicas: 5}
//
// Nothing marks a patch, but it lacks a required field directly below spec. For a complete object, the result is nil.
func (s *Schema) omissionsOfPatch(o, old *model.Object) []Violation {
	hasEarlierManifest := old != nil && old.Provenance() == model.Manifest
	changesAPIVersion := old != nil && old.APIVersion != o.APIVersion
	// A CRD decides, unless an earlier manifest shows a patch. A provider's manifest cannot show that, because
	// its webhook may fill in the field that is missing.
	mayBePatch := s.IsBuiltIn() || changesAPIVersion || hasEarlierManifest && isInTable(o)
	if !mayBePatch {
		return nil
	}

	missing := lists.Filter(s.validate(o, nil), func(v Violation) bool { return !o.Follow(v.Field).Exists() })
	// Complete manifests often leave a field to the webhook, such as the selector of a MachineDeployment.
	unfilled := lists.Filter(missing, func(v Violation) bool { return !isDefaultedByWebhook(o, v.Field) })
	belowSpec := lists.Filter(unfilled, func(v Violation) bool { return strings.Count(v.Field, ".") == 1 })

	var isPatch bool
	if old == nil || changesAPIVersion && !hasEarlierManifest {
		// No earlier manifest can be compared. A single missing field is more likely a mistake.
		isPatch = len(belowSpec) > 0 && len(unfilled) > 1
	} else {
		isPatch = slices.ContainsFunc(belowSpec, func(v Violation) bool { return !old.Follow(v.Field).Exists() })
	}
	if !isPatch {
		return nil
	}
	return missing
}
