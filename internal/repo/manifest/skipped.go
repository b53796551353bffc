package manifest

import (
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/wellknown"
)

// Skipped is an object of a kind that no rule reads. It is recorded because it can still break the
// build that delivers a pool.
type Skipped struct {
	model.Reference
	RepeatsKey bool
	// WithVariables is the whole object if it may have a ${NAME}. Other objects are dropped to save
	// memory.
	WithVariables *model.Object
}

// Skip records an object that a parser leaves out of a file.
func Skip(f *File, o *model.Object) {
	skipped := Skipped{Reference: o.Reference(), RepeatsKey: o.Repeated()}
	if o.Mentions("${") {
		skipped.WithVariables = o
	}
	f.skipped = append(f.skipped, skipped)
}

// SkippedIn lists the objects that were left out of a file.
func SkippedIn(f *File) []Skipped { return f.skipped }

// addOnGroups, with their subgroups, are common in the charts of add-ons, and belong to no provider of machines.
var addOnGroups = []string{"k8s.io", "cert-manager.io", "cilium.io", wellknown.ExternalSecretsGroup, "fluxcd.io", "istio.io", "kyverno.io", "metallb.io", "monitoring.coreos.com", "traefik.io"}

// MayBePartOfPool reports whether a skipped kind is a custom resource that a pool or Cluster could refer to.
func MayBePartOfPool(gk model.GroupKind) bool {
	isAddOn := slices.ContainsFunc(addOnGroups, func(group string) bool { return strings.HasSuffix("."+gk.Group, "."+group) })
	return strings.Contains(gk.Group, ".") && !isAddOn
}
