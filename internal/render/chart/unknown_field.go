package chart

import (
	"cmp"
	"strconv"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/kinds"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render/partial"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/unicode17"
)

// fieldClass says how to treat a field of a chart's output that depends on an unknown input. Take this
// line of a MachineDeployment, whose value SOPS has encrypted:
//
//	version: {{ .Values.kubernetesVersion }}
//
// The chart was rendered with a stand-in for the value. The field gets a mark, whose token is compared
// between revisions instead. It needs a mask, and new ciphertext may roll the pool.
type fieldClass struct {
	// mark lacks the reason and the remedy, which depend on the release.
	mark render.Opaque
	// needsMask is true if rules would otherwise take the stand-in for the real value.
	needsMask bool
	// mayRoll is true if the field has no probable value, and a change of it can replace machines.
	mayRoll bool
}

// objectFacts are what classifyField needs to know about the object that has the field.
type objectFacts struct {
	kind  model.GroupKind
	value model.Value
	// changeDigest is that of the release. As a token, it makes any edit of the release change the field.
	changeDigest string
	// mayReplaceMachines may search the other objects of the release, so it is called only if needed.
	mayReplaceMachines func() bool
}

// classifyField returns false for a field that needs no mark.
func classifyField(field partial.Field, object objectFacts) (class fieldClass, isUnknown bool) {
	// causes.Sources has a bit for each kind of unknown input, so == tests for that kind alone.
	causes, name := field.Causes, fieldName(field.Path)
	switch {
	case causes.Sources == 0:
		return fieldClass{}, false
	case causes.Sources == partial.Random:
		return fieldClass{}, false // markRandomFields has marked it
	case causes.Sources == partial.Assumed && name == "spec.paused":
		return fieldClass{}, false // pausing replaces no machine, so a hidden values file may override it
	}

	// Names and kinds are not masked: if they differ between revisions, a known input made them differ.
	value := manifest.ValueAt(object.value, field.Path)
	isSingleValue := value.Present() && !value.IsMap() && !value.IsList()
	isMasked := field.StandIn && isSingleValue && !isIdentifyingField(field.Path)
	mayRoll := causes.Has(unpredictable|partial.Encrypted) && render.AffectsMachines(field.Path) && object.mayReplaceMachines()

	mark := render.Opaque{
		Field:       name,
		Computed:    true,
		Masked:      isMasked,
		Assumed:     hasProbableValue(causes) && !isMasked,
		Unanswered:  causes.Has(partial.Lookup),
		Conditional: causes.Has(partial.EncryptedBranch),
	}
	mark.Token, mark.Layout = comparedDigests(field, object, mayRoll)
	return fieldClass{mark: mark, needsMask: isMasked && kinds.DescribesMachines(object.kind), mayRoll: mayRoll}, true
}

// hasProbableValue reports whether the rendered value is likely the real one. That is so if it could only
// be overridden by an unreadable values file (Assumed), or differ with the cluster's capabilities.
func hasProbableValue(causes partial.Causes) bool {
	const anyOtherCause = ^(partial.Assumed | partial.Capability)
	return !causes.Has(anyOtherCause)
}

// comparedDigests returns the two digests by which a field is compared. The field counts as changed if either
// differs, but only token enters users' approvals. Normally token stands for the value, and layout for the
// template text around it.
//
// That is not enough for an unpredictable field of machines: one that depends on a `lookup`, or on a branch on an
// encrypted value. Any edit makes Helm upgrade the release, and so compute that field again.
func comparedDigests(field partial.Field, object objectFacts, mayRoll bool) (token, layout string) {
	if !field.Causes.Has(unpredictable) {
		return field.Token, field.Layout
	}

	// The setting machineKinds may declare that a custom kind makes machines.
	mayBeCustomMachineField := render.AffectsMachines(field.Path) && render.IsUnknownCustomKind(object.kind)
	if !mayRoll {
		if mayBeCustomMachineField {
			return object.changeDigest, field.Layout
		}
		return field.Token, field.Layout
	}

	isConfigMapOrSecret := manifest.ContentOf(object.kind) == manifest.ConfigMapsAndSecrets
	if field.Causes.Has(partial.Lookup) || isConfigMapOrSecret {
		return object.changeDigest, field.Layout
	}

	// What remains is a branch on an encrypted value. Existing approvals were made without the token of such
	// a field. As a part of the layout, it detects changes and leaves those approvals valid.
	layout = field.Token + field.Layout
	if mayBeCustomMachineField {
		return object.changeDigest, layout
	}
	return "", layout
}

// fieldName writes a path as in spec.files[0].content. The whole document counts as its spec, and "-"
// is the index of an item that only other values add.
func fieldName(keys []string) string {
	var name strings.Builder
	for _, key := range keys {
		_, err := strconv.Atoi(key)
		switch {
		case err == nil, key == "-":
			name.WriteString("[" + key + "]")
		case key == "" || strings.ContainsAny(key, `.[]"`):
			name.WriteString("[" + unicode17.Quote(key) + "]")
		default:
			name.WriteString("." + key)
		}
	}
	return cmp.Or(strings.TrimPrefix(name.String(), "."), "spec")
}
