package evaluate

import (
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/kinds"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
)

// Deleting a Namespace deletes its pools. Package apply follows that for a Namespace that is
// pruned under a known name. This file handles one whose name is computed, or that is embedded in another object.
// Package gaps handles those in parts that were not rendered.

// namespaceHazard says how a change may delete the Namespace of a pool, or returns "".
func namespaceHazard(c *objectChange, poolNamespaces func() pipeline.PoolNamespaces) string {
	gk := c.object().GroupKind()
	switch {
	case c.action == kept: // It leaves the manifests, but is not pruned.
		return ""
	case manifest.IsWrapper(gk), gk == manifest.ArtifactGenerator:
		return wrapperHazard(c, poolNamespaces)
	case manifest.IsNamespace(gk) && c.action != created && hasComputedName(c.old):
		return computedNamespaceHazard(c, poolNamespaces)
	}
	return ""
}

// computedNamespaceHazard is namespaceHazard for a Namespace such as ${TEAM}, which may be that of any pool.
func computedNamespaceHazard(c *objectChange, poolNamespaces func() pipeline.PoolNamespaces) string {
	switch {
	case !poolNamespaces().Has(kinds.AnyName):
		return ""
	case c.action == deleted:
		return "the change deletes a Namespace whose name cannot be computed, and that Namespace may contain a pool"
	case c.hiddenChange != "": // An unreadable input changes, such as an encrypted value, and may rename it.
		return "this Namespace may contain a pool, and " + c.hiddenChange
	}
	return ""
}

func hasComputedName(o *model.Object) bool {
	return manifest.IsComputed(o.Name) || slices.ContainsFunc(o.Placeholders, func(p model.Placeholder) bool {
		return p.Field == "metadata.name" && render.LacksValue(p)
	})
}

// wrapperHazard is namespaceHazard for an object that embeds manifests, such as a ManifestWork, and for an
// ArtifactGenerator.
func wrapperHazard(c *objectChange, poolNamespaces func() pipeline.PoolNamespaces) string {
	for _, name := range manifest.DeletedNamespaces(c.old, c.new) {
		switch {
		case manifest.IsComputed(name) && poolNamespaces().Has(kinds.AnyName):
			return "the change deletes an embedded Namespace whose name is unknown, and that Namespace may contain a pool or cluster"
		case poolNamespaces().MayInclude(name):
			return `this object manages the Namespace "` + name + `", and the change deletes that Namespace. A pool or cluster is in a Namespace of that name, and may be deleted too`
		}
	}
	return ""
}
