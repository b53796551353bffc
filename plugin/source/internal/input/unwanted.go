package input

import (
	"bytes"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/install"
	machine "github.com/rollout-pin/kubectl-rollout-pin/internal/model/kinds"
)

// DesiredLabel marks ConfigMaps whose data are manifests.
const DesiredLabel = "rollout-pin.dev/desired"

// DropFunc reports whether an object of an identity need not be parsed; text is
// all of it.
type DropFunc func(apiVersion, kind string, text []byte) bool

// Unwanted is the DropFunc of a selection of kinds. What lists hold, and what a
// packed desired state carries, is another matter: they are never dropped.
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
		return !strings.HasSuffix(kind, "List") && !kinds(model.GroupKind{Group: group, Kind: kind}) &&
			!bytes.Contains(text, []byte(DesiredLabel)) &&
			(!wrappers || !machine.MayEmbed(text)) &&
			(kind != "Deployment" || !install.Mentioned(text)) // see wantedManager in package source
	}
}

// ReadsWrappers reports whether a selection has the known kinds that embed pools. Then it
// also gets an object of any other kind that does.
func ReadsWrappers(kinds func(model.GroupKind) bool) bool {
	return kinds(model.GroupKind{Group: "work.open-cluster-management.io", Kind: "ManifestWork"})
}
