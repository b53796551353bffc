package evaluate

import (
	"cmp"
	"slices"
	"time"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/kinds"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// This file decides the disposition of a changed object. objects.go finds the facts.

// action is what happens to an object.
type action int

const (
	updated action = iota
	created
	// deleted includes what may be deleted, and what is deleted and created again.
	deleted
	// kept objects are no longer delivered, and stay in the cluster.
	kept
)

// coverage says what the verdicts make of an object.
type coverage int

const (
	// noVerdict mentions the object.
	noVerdict coverage = iota
	// verdictInput is read by the verdict about a pool.
	verdictInput
	// ownVerdict is a pool or a Cluster with a topology, or is deleted in a verdict.
	ownVerdict
)

// users says what is known of the pools and clusters that refer to an object.
type users int

const (
	// noUsers are visible, which does not mean that there are none.
	noUsers users = iota
	// formerUsers are deleted by the change, or no longer refer to the object.
	formerUsers
	// excludedUsers are outside the user's selection.
	excludedUsers
	// currentUsers refer to the object after the change.
	currentUsers
)

// baseKind says how much the base knows.
type baseKind int

const (
	// partialBase is files that may lack objects which exist.
	partialBase baseKind = iota
	// wholeBase has every manifest of the input, though others may exist elsewhere.
	wholeBase
	// clusterBase is the live cluster or a dump, and so shows all users.
	clusterBase
)

// objectChange is everything that the disposition of an object depends on.
type objectChange struct {
	action action
	// old is nil if the object is created, and new if it is deleted.
	old, new *model.Object
	// fields are the differences of an update.
	fields []field
	// doubt, if set, says why the object may change in a way that cannot be seen.
	doubt string
	// hazard, if set, says how the change may delete or replace machines that do not refer to the object.
	hazard string

	role     kinds.Role
	relation relation
	// whyRelated is the relation in words.
	whyRelated string
	// renderedBy is a rendered unit that takes its values or its source from the object.
	renderedBy string
	// excluded is true outside the user's selection, and refused if admission refuses the update.
	excluded, refused bool
	// recorded is true if two dumps are compared.
	recorded bool

	// selectable is true if a unit that is not rendered may find the object by its labels.
	selectable bool
	// ofClass is true for a template that a ClusterClass refers to.
	ofClass bool
	// versioned is true for an edited template that kapp gives a new name.
	versioned bool

	// now is the time of the controllers.
	now time.Time
	// contents says what the change does to the manifests that a wrapper embeds.
	contents contents

	coverage coverage
	users    users
	base     baseKind
}

func (c *objectChange) object() *model.Object { return cmp.Or(c.new, c.old) }

// isUnrelated reports whether neither its kind nor its use ties an object to machines.
func (c *objectChange) isUnrelated() bool {
	return c.role == kinds.Unrelated && c.relation == noRelation
}

func (c *objectChange) isAcceptedUpdate() bool { return c.action == updated && !c.refused }

func (c *objectChange) editsOnlyInertMetadata() bool {
	if c.action != updated || c.doubt != "" {
		return false
	}
	return !slices.ContainsFunc(c.fields, c.mayAct)
}

// disposition is that of firstRule, except that a change does not pass in silence if it also
// reaches nodes without a verdict.
func (c *objectChange) disposition() (Disposition, string) {
	disposition, reason := c.firstRule()
	if disposition != Evaluated && disposition != NoEffect {
		return disposition, reason
	}
	if effect := c.autoNodeEffect(); effect != "" {
		return NotCovered, effect
	}
	return disposition, reason
}

// firstRule applies the first rule that fits.
func (c *objectChange) firstRule() (Disposition, string) {
	switch {
	case c.hazard != "" && !c.excluded:
		return Unaccounted, c.hazard
	case c.isUnrelated() && c.renderedBy != "":
		return Evaluated, "it is an input of " + c.renderedBy
	case c.isUnrelated():
		return Outside, "it is not machine-related"
	case c.excluded:
		return Excluded, "it is outside the selection"
	case c.action == kept:
		return NoEffect, "it is no longer delivered, and stays in the cluster"
	case c.role == kinds.Auxiliary:
		return NoEffect, "it is " + kinds.Purpose(c.object().GroupKind()) + ", which replaces no machines"
	case c.relation == definesParts:
		return NoEffect, "it defines a kind that pools or Clusters refer to, and takes away nothing that they need"
	case c.versioned:
		return Unaccounted, "kapp creates a new version of it under another name, which may roll the pools that use it"
	case c.coverage == ownVerdict:
		return c.withVerdict()
	case c.editsOnlyInertMetadata():
		return NoEffect, "only metadata changes that no controller acts on"
	case c.role == kinds.NodeManager:
		return NotCovered, kinds.Manager(c.object().GroupKind()) + " may replace or restart nodes for it"
	case c.contents == poolTemplates:
		return NoEffect, "it embeds only templates that no ClusterClass uses, and pools compare only their names"
	case c.contents == unaffectedPools:
		return NoEffect, "only the pools that it embeds change, and they keep their machines"
	case c.action == created:
		return c.creation()
	case c.action == deleted:
		return c.deletion()
	}
	return c.update()
}

// withVerdict is for pools, which the rules compare field by field.
func (c *objectChange) withVerdict() (Disposition, string) {
	if c.action == updated && c.gainsOwner() {
		return Unaccounted, "it gets the label " + ownedLabel + ", so a topology may take it over or delete it"
	}
	if paths := c.clusterChange().Unclassified; len(paths) > 0 {
		return Unaccounted, unknownEffect(paths)
	}
	return Evaluated, "it has a verdict"
}

func (c *objectChange) creation() (Disposition, string) {
	switch {
	case c.coverage == verdictInput:
		return Evaluated, "it is evaluated with the pools that reference it"
	case c.doubt != "" && !slices.Contains([]kinds.Role{kinds.Unrelated, kinds.Template}, c.role):
		return Unaccounted, c.doubt
	case kinds.HasVerdict(c.object().GroupKind()) && c.role != kinds.Cluster:
		return Unaccounted, "no rule gave it a verdict"
	case c.role == kinds.Product && c.base == partialBase:
		return Unaccounted, c.whyRelated + ", and it is unknown whether it exists"
	case c.relation == hostsMachines:
		return NoEffect, "it is a new host, on which no machine runs yet"
	case c.role == kinds.Unrelated && c.relation != configuresNodes:
		return Unaccounted, c.whyRelated + ", and it is new" // what it embeds or feeds may exist
	}
	return NoEffect, "it is new, and no existing pool refers to it"
}

// deletion does not ask whether a verdict read the object: that does not cover its deletion.
func (c *objectChange) deletion() (Disposition, string) {
	switch {
	case c.role == kinds.Template && c.coverage == verdictInput:
		return Evaluated, "it is evaluated with the pools that reference it"
	case c.users == formerUsers:
		return Evaluated, "the pools that used it are deleted, or no longer use it"
	case c.users == excludedUsers:
		return Excluded, "the pools that reference it are outside the selection"
	case c.role == kinds.Template:
		return NoEffect, "deleting a template replaces no machines"
	case c.role == kinds.Class:
		return NoEffect, "a ClusterClass cannot be deleted while a Cluster uses it"
	case c.role == kinds.BootstrapConfig && c.users == noUsers:
		return NoEffect, "no pool uses it"
	case c.users == currentUsers:
		return Unaccounted, "it is deleted while a pool or cluster refers to it"
	}
	return Unaccounted, joinReasons(c.whyRelated, "it is deleted, which may delete machines")
}

func (c *objectChange) update() (Disposition, string) {
	feedsPools := c.rollsUsers() || c.relation != noRelation
	switch {
	case c.refused:
		return Evaluated, "admission refuses the update"
	case c.recorded && !feedsPools:
		return NoEffect, "both sides show what a controller recorded, and neither is a manifest"
	case c.role == kinds.InfrastructureCluster:
		return c.infrastructureUpdate()
	case c.object().GroupKind() == manifest.Cluster:
		return c.plainClusterUpdate()
	case c.role == kinds.InfrastructurePool && slices.ContainsFunc(c.fields, field.resumes):
		return Unaccounted, "its pause ends, which applies the edits that were made during it"
	case c.coverage == verdictInput:
		return Evaluated, "it is evaluated with the pools that reference it"
	case c.doubt == "" && c.harmless():
		return NoEffect, "none of the changed fields replaces machines"
	case c.users == excludedUsers:
		return Excluded, "the pools that reference it are outside the selection"
	case c.role == kinds.BootstrapConfig:
		return NoEffect, "existing machines keep the data that they booted with"
	case c.role == kinds.Template && !c.ofClass:
		return NoEffect, "no ClusterClass uses it, and pools roll only when its name changes"
	case c.rollsUsers():
		return c.withoutUsers()
	case c.doubt != "":
		return Unaccounted, c.doubt
	}
	return Unaccounted, joinReasons(c.whyRelated, unknownEffect(paths(c.fields)))
}

// rollsUsers reports whether the rules answer for the object through the pools that use it.
func (c *objectChange) rollsUsers() bool {
	roles := []kinds.Role{kinds.Class, kinds.Template, kinds.Cluster, kinds.InfrastructurePool}
	return slices.Contains(roles, c.role) || c.relation == configuresNodes
}

// withoutUsers is for an edit that could roll pools, of which none has a verdict.
func (c *objectChange) withoutUsers() (Disposition, string) {
	switch {
	case c.base == clusterBase && c.users != currentUsers:
		return NoEffect, "the cluster has no pool that uses it"
	case c.role == kinds.Class:
		return Unaccounted, "the ClusterClass changes, but no Cluster that uses it was found, so its effect is unknown"
	}
	return Unaccounted, "it changes, but no pool that uses it was found, so its effect is unknown"
}

// plainClusterUpdate is for a Cluster without a topology, which has no verdict of its own.
func (c *objectChange) plainClusterUpdate() (Disposition, string) {
	var open []field
	for _, f := range c.fields {
		switch {
		case !c.mayAct(f), f.within(harmlessInCluster):
		case f.isPauseAnnotation(): // it holds none of the pools
		case f.isSpecPaused() && !f.resumes():
		case f.isSpecPaused() && c.coverage == verdictInput: // the pools' verdicts say what was held back
		default:
			open = append(open, f)
		}
	}
	if len(open) > 0 {
		return Unaccounted, unknownEffect(paths(open))
	}
	return NoEffect, "none of the changed fields replaces machines"
}

func (c *objectChange) infrastructureUpdate() (Disposition, string) {
	switch change := c.clusterChange(); {
	case len(change.Unclassified) > 0:
		return Unaccounted, unknownEffect(change.Unclassified)
	case c.coverage != noVerdict:
		return Evaluated, "the verdicts of its pools rest on it"
	case c.base != clusterBase && len(change.ReachesPools) > 0:
		return c.withoutUsers()
	}
	return NoEffect, "none of the changed fields replaces machines"
}

func unknownEffect(paths []string) string {
	return "it is unknown whether changing " + lists.Few(paths, 3) + " replaces machines"
}

func joinReasons(relation, reason string) string {
	if relation == "" {
		return reason
	}
	return relation + ", and " + reason
}
