package input

import (
	"bytes"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/install"
	machine "github.com/rollout-pin/kubectl-rollout-pin/internal/model/kinds"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/wellknown"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
)

// DesiredLabel marks ConfigMaps whose data are manifests.
const DesiredLabel = "rollout-pin.dev/desired"

// DropFunc reports whether an object need not be parsed. text is the whole object.
type DropFunc func(apiVersion, kind string, text []byte) bool

// Unwanted returns a DropFunc that drops the kinds outside a selection. It keeps objects that may
// contain wanted ones: lists, ConfigMaps with DesiredLabel, and wrappers.
func Unwanted(kinds func(model.GroupKind) bool) DropFunc {
	if kinds == nil {
		return nil
	}
	wrappers := ReadsWrappers(kinds)
	return func(apiVersion, kind string, text []byte) bool {
		if kind == "Status" {
			return false // the error of an API server must not count as an object
		}
		group, _, found := strings.Cut(apiVersion, "/")
		if !found {
			group = ""
		}
		if strings.HasSuffix(kind, "List") || kinds(model.GroupKind{Group: group, Kind: kind}) {
			return false
		}
		if bytes.Contains(text, []byte(DesiredLabel)) || wrappers && (machine.MayEmbed(text) || machine.MayMutate(model.GroupKind{Group: group, Kind: kind})) {
			return false
		}
		if len(text) > 0 && manifest.MayBeMistyped(apiVersion, kind) {
			return false
		}
		mayInstall := kind == model.DeploymentKind.Kind || kind == install.JobKind.Kind
		return !mayInstall || !install.MentionsController(text) // see isWantedController in package source
	}
}

// UnwantedUnlessWrapping is Unwanted, but a reader of wrappers also keeps those of other node managers' objects.
func UnwantedUnlessWrapping(kinds func(model.GroupKind) bool, set machine.Set) DropFunc {
	drop := Unwanted(kinds)
	if kinds == nil || !ReadsWrappers(kinds) {
		return drop
	}
	return func(apiVersion, kind string, text []byte) bool {
		return drop(apiVersion, kind, text) && !set.MayEmbedOther(text)
	}
}

// ReadsWrappers reports whether a selection includes wrappers: kinds such as ManifestWork that embed
// pools. It then also gets objects of any other kind that embed one, and the policies that mutate one.
func ReadsWrappers(kinds func(model.GroupKind) bool) bool {
	return kinds(model.GroupKind{Group: wellknown.OCMWorkGroup, Kind: "ManifestWork"})
}
