package evaluate

import (
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/kinds"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// Deleting a Namespace deletes its pools. Package apply follows that for a Namespace that is
// pruned under a known name. This file handles one whose name is computed, or that is embedded in another object.

// namespaceHazard says how a change may delete the Namespace of a pool, or returns "".
func namespaceHazard(c *objectChange, poolNamespaces func() []string) string {
	gk := c.object().GroupKind()
	switch {
	case c.action == kept: // It leaves the manifests, but is not pruned.
		return ""
	case manifest.IsWrapper(gk):
		return wrapperHazard(c, poolNamespaces)
	case manifest.IsNamespace(gk) && c.action != created && hasComputedName(c.old):
		return computedNamespaceHazard(c, poolNamespaces)
	}
	return ""
}

// computedNamespaceHazard is namespaceHazard for a Namespace such as ${TEAM}, which may be that of any pool.
func computedNamespaceHazard(c *objectChange, poolNamespaces func() []string) string {
	switch {
	case len(poolNamespaces()) == 0:
		return ""
	case c.action == deleted:
		return "the change deletes a Namespace whose name cannot be computed, and that Namespace may contain a pool"
	case c.hiddenChange != "": // An unreadable input changes, such as an encrypted value, and may rename it.
		return "this Namespace may contain a pool, and " + c.hiddenChange
	}
	return ""
}

// findPoolNamespaces lists the deletable namespaces that have pools, or objects from which a product such as Rancher
// makes pools, in any management cluster.
func findPoolNamespaces(mgmtResults []mgmtResult) []string {
	var names []string
	for _, o := range existingObjects(mgmtResults) {
		if kinds.OwnsMachines(o.GroupKind()) || kinds.RoleOf(o.GroupKind()) == kinds.Product {
			names = append(names, o.Namespace)
		}
	}
	return lists.Filter(lists.SortedUnique(names), manifest.CanDeleteNamespace)
}

func hasComputedName(o *model.Object) bool {
	return manifest.IsComputed(o.Name) || slices.ContainsFunc(o.Placeholders, func(p model.Placeholder) bool {
		return p.Field == "metadata.name" && render.LacksValue(p)
	})
}

// wrapperHazard is namespaceHazard for an object that embeds manifests, such as a ManifestWork.
func wrapperHazard(c *objectChange, poolNamespaces func() []string) string {
	for _, name := range manifest.DeletedNamespaces(c.old, c.new) {
		switch {
		case manifest.IsComputed(name) && len(poolNamespaces()) > 0:
			return "the change deletes an embedded Namespace whose name is unknown, and that Namespace may contain a pool or cluster"
		case slices.Contains(poolNamespaces(), name):
			return `this object manages the Namespace "` + name + `", and the change deletes that Namespace. A pool or cluster is in a Namespace of that name, and may be deleted too`
		}
	}
	return ""
}
