package evaluate

import (
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/kinds"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/wellknown"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline/target"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// This file decides whether a changed object passes the gate. An edited ClusterClass, for example, is:
//
//	Evaluated    if the pools of a Cluster that uses it have verdicts, which then decide
//	NoEffect     otherwise, if only harmless fields change, or no Cluster in the live cluster uses it
//	Unaccounted  if the files have no such Cluster, since one may exist elsewhere; this needs an approval
//
// The switches below are decision tables. The first case that matches decides, and its text is the reason
// that the report prints.

// disposition returns the result of firstMatchingRule, unless the change would pass although it affects
// Karpenter's nodes, which have no verdict.
func (c *objectChange) disposition() (Disposition, string) {
	disposition, reason := c.firstMatchingRule()
	if disposition != Evaluated && disposition != NoEffect {
		return disposition, reason
	}
	if effect := c.autoNodeEffect(); effect != "" {
		if c.gatesUnknownEffect() {
			return Unaccounted, effect + "; it is unknown how many nodes that affects"
		}
		return NotCovered, effect
	}
	if c.mayHideRefusal() {
		return Unaccounted, "the base has it as " + c.old.Version() + " and its manifest is " + c.new.Version() + ", so it is unknown whether the change edits an immutable field"
	}
	return disposition, reason
}

func (c *objectChange) firstMatchingRule() (Disposition, string) {
	switch {
	case c.hazard != "" && !c.excluded: // such as the deletion of a pool's Namespace
		return Unaccounted, c.hazard
	case c.harmIfApplied != "" && !c.excluded && !c.editsOnlyIgnoredMetadata():
		return Unaccounted, c.whyDefinitionNeedsApproval()
	case c.outcome != nil && c.outcome.Role == target.SpareCopy && !c.isUnrelated():
		return NoEffect, "several manifests define it, and no existing pool gets the one that is added or removed"
	case c.isUnrelated() && c.renderedBy != "":
		return Evaluated, "it is an input of " + c.renderedBy
	case c.isUnrelated():
		return Outside, "it is not machine-related"
	case c.excluded:
		return Excluded, "your filters do not select it"
	case c.action == kept:
		return NoEffect, "its manifest is no longer applied, but the object stays in the cluster"
	case c.role == kinds.Auxiliary:
		return NoEffect, "it is " + kinds.Purpose(c.object().GroupKind()) + ", which replaces no machines"
	case c.relation == definesParts:
		return NoEffect, "it defines a kind that pools or Clusters refer to, and the change removes nothing that they need"
	case c.kappVersioned:
		return Unaccounted, "kapp applies the edited template under a new name, which may roll the pools that use the template"
	case c.coverage == ownVerdict: // a rule says whether this very object rolls
		return c.dispositionWithVerdict()
	case c.editsOnlyIgnoredMetadata():
		return NoEffect, "the change edits only metadata that no controller acts on"
	case c.role == kinds.NodeManager:
		return c.dispositionOfOtherManager()
	case c.contents == poolTemplates:
		return NoEffect, "it embeds only templates that no ClusterClass uses, and a pool rolls only when the name of its template changes"
	case c.contents == unaffectedPools:
		return NoEffect, "the change edits only embedded pools, and replaces none of their machines"
	case c.action == created:
		return c.dispositionOfCreation()
	case c.action == deleted:
		return c.dispositionOfDeletion()
	}
	return c.dispositionOfUpdate()
}

func (c *objectChange) whyDefinitionNeedsApproval() string {
	if c.action == deleted {
		return "the change deletes this object from one of several manifests that define it; " + c.harmIfApplied
	}
	return "several manifests define it, and " + c.harmIfApplied
}

// dispositionWithVerdict handles pools and Clusters, which the rules compare field by field.
func (c *objectChange) dispositionWithVerdict() (Disposition, string) {
	if c.action == updated && c.gainsTopologyOwnedLabel() {
		return Unaccounted, "the object gets the label " + wellknown.TopologyOwnedLabel + ", so Cluster API's topology controller may take the object over or delete it"
	}
	if paths := c.providerClusterChange().Unclassified; len(paths) > 0 {
		return Unaccounted, unknownEffect(paths)
	}
	return Evaluated, "the rules checked whether the change replaces its machines"
}

// mayChangeInvisibly reports whether the object may change although its manifests do not show it, as when
// it gets another encrypted value. hiddenChange then has the reason.
func (c *objectChange) mayChangeInvisibly() bool { return c.hiddenChange != "" }

func (c *objectChange) dispositionOfCreation() (Disposition, string) {
	actsByItself := c.role != kinds.Unrelated && c.role != kinds.Template
	switch {
	case c.coverage == verdictInput:
		return Evaluated, "it is evaluated with the pools that reference it"
	case c.mayChangeInvisibly() && actsByItself:
		return Unaccounted, c.hiddenChange
	case kinds.HasVerdict(c.object().GroupKind()) && c.role != kinds.Cluster: // a pool that should have got a verdict
		return Unaccounted, "no rule could tell whether this object's machines are replaced"
	case c.role == kinds.Product && c.base == partialBase: // a vendor's kind that makes pools, such as Rancher's Cluster
		return Unaccounted, c.whyRelated + ", and the base does not show whether the object already exists"
	case c.relation == hostsMachines:
		return NoEffect, "it is a new host, on which no machine runs yet"
	case c.role == kinds.Unrelated && c.relation != configuresNodes:
		// Its kind is unrelated, but it embeds or supplies pools, which may already exist.
		return Unaccounted, c.whyRelated + ", and the object is new, so its effect on existing machines is unknown"
	}
	return NoEffect, "it is new, and no existing pool refers to it"
}

// dispositionOfDeletion handles a deleted object. Except for a template, being the input of a verdict
// does not cover its deletion.
func (c *objectChange) dispositionOfDeletion() (Disposition, string) {
	switch {
	case c.role == kinds.Template && c.coverage == verdictInput:
		return Evaluated, "it is evaluated with the pools that reference it"
	case c.referrers == formerReferrers:
		return Evaluated, "the pools that used it are deleted, or no longer use it"
	case c.referrers == excludedReferrers:
		return Excluded, "your filters do not select the pools that reference it"
	case c.role == kinds.Template:
		return NoEffect, "deleting a template replaces no machines"
	case c.role == kinds.Class:
		return NoEffect, "a ClusterClass cannot be deleted while a Cluster uses it"
	case c.role == kinds.BootstrapConfig && c.referrers == noVisibleReferrers:
		return NoEffect, "no pool uses it"
	case c.referrers == currentReferrers:
		return Unaccounted, "the change deletes this object, although it is still used by " + c.remainingUsersText()
	}
	return Unaccounted, joinReasons(c.whyRelated, "the change deletes the object, which may delete machines")
}

func (c *objectChange) dispositionOfUpdate() (Disposition, string) {
	feedsPools := c.mayRollReferrers() || c.relation != noRelation
	isSelectedUnknownPart := c.isUnknownPart && c.referrers != excludedReferrers
	switch {
	case c.refused:
		return Evaluated, "the API server would refuse the update"
	case c.comparesTwoDumps && !feedsPools:
		return NoEffect, "both the old and the new version were saved from a cluster, so the difference is not an edit of a manifest"
	case c.role == kinds.InfrastructureCluster:
		return c.infrastructureUpdate()
	case c.object().GroupKind() == model.ClusterKind:
		return c.plainClusterUpdate()
	case c.role == kinds.InfrastructurePool && slices.ContainsFunc(c.fields, field.mayEndPause):
		return Unaccounted, "the change unpauses this object, so any edits that were made during the pause now take effect"
	case isSelectedUnknownPart && c.mayChangeInvisibly():
		return Unaccounted, c.hiddenChange
	case isSelectedUnknownPart && !c.isHarmless():
		return Unaccounted, joinReasons(c.whyRelated, unknownEffect(c.shownPaths(c.fields)))
	case c.coverage == verdictInput:
		return Evaluated, "it is evaluated with the pools that reference it"
	case !c.mayChangeInvisibly() && c.isHarmless():
		return NoEffect, "none of the changed fields replaces machines"
	case c.referrers == excludedReferrers:
		return Excluded, "your filters do not select the pools that reference it"
	case c.role == kinds.BootstrapConfig:
		return NoEffect, "existing machines keep the data that they booted with"
	case c.role == kinds.Template && !c.usedByClass:
		return NoEffect, "no ClusterClass uses this template, and a pool rolls only when the name of its template changes"
	case c.mayRollReferrers():
		return c.dispositionWithoutReferrers()
	case c.mayChangeInvisibly():
		return Unaccounted, c.hiddenChange
	}
	return Unaccounted, joinReasons(c.whyRelated, unknownEffect(c.shownPaths(c.fields)))
}

// mayRollReferrers reports whether the rules evaluate the object through the pools that use it.
func (c *objectChange) mayRollReferrers() bool {
	roles := []kinds.Role{kinds.Class, kinds.Template, kinds.Cluster, kinds.InfrastructurePool}
	return slices.Contains(roles, c.role) && !c.isUnknownPart || c.relation == configuresNodes
}

// baseShowsAllPools is true if the old state is the live cluster, or a dump of it.
func (c *objectChange) baseShowsAllPools() bool { return c.base == clusterBase }

// dispositionWithoutReferrers handles an edit that could roll pools, when no such pool has a verdict.
func (c *objectChange) dispositionWithoutReferrers() (Disposition, string) {
	switch {
	case c.baseShowsAllPools() && c.referrers != currentReferrers:
		return NoEffect, "the cluster has no pool that uses it"
	case c.role == kinds.Class:
		return Unaccounted, "the ClusterClass changes, but no Cluster that uses it was found, so its effect is unknown"
	}
	return Unaccounted, "this object changes, but no pool that uses it was found, so its effect is unknown"
}

// plainClusterUpdate handles a Cluster without a topology, which has no verdict of its own.
func (c *objectChange) plainClusterUpdate() (Disposition, string) {
	var unexplained []field
	for _, f := range c.fields {
		switch {
		case !c.mayHaveEffect(f), f.within(harmlessInCluster): // known to be harmless
		case f.isPauseAnnotation(): // on a Cluster, the annotation pauses none of the pools
		case f.isSpecPaused() && !f.mayEndPause(): // pausing applies nothing
		case f.isSpecPaused() && c.coverage == verdictInput: // the pools' verdicts say what was held back
		default:
			unexplained = append(unexplained, f)
		}
	}
	if len(unexplained) > 0 {
		return Unaccounted, unknownEffect(paths(unexplained))
	}
	return NoEffect, "none of the changed fields replaces machines"
}

func (c *objectChange) infrastructureUpdate() (Disposition, string) {
	switch change := c.providerClusterChange(); {
	case len(change.Unclassified) > 0:
		return Unaccounted, unknownEffect(change.Unclassified)
	case c.coverage != noVerdict:
		return Evaluated, "it is evaluated with the pools of its cluster"
	case !c.baseShowsAllPools() && len(change.ReachesPools) > 0:
		return c.dispositionWithoutReferrers()
	}
	return NoEffect, "none of the changed fields replaces machines"
}

func unknownEffect(paths []string) string {
	return "it is unknown whether changing " + lists.JoinAtMost(paths, 3) + " replaces machines"
}

func joinReasons(relation, reason string) string {
	if relation == "" {
		return reason
	}
	return relation + ", and " + reason
}
