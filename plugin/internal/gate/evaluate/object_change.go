package evaluate

import (
	"cmp"
	"slices"
	"time"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/kinds"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline/apply"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render"
)

// objectChange is a changed object, with the facts that decide whether it passes the gate. compareObjects
// sets what changed, and objectExaminer adds how the object relates to machines.
type objectChange struct {
	action action
	// old is nil if the object is created, and new if it is deleted.
	old, new *model.Object
	fields   []field
	// written is new without the defaults of its CRD. It may be nil.
	written *model.Object
	// outcome is what the sync does to this definition of the object. It is nil for input that needed no rendering.
	outcome *apply.Outcome
	// isFurther is true if the verdicts are for another definition, or for none; see alternatives.go.
	isFurther bool
	// harmIfApplied, if set, says what the rules found when they read this definition.
	harmIfApplied string
	// hiddenChange, if set, says why the object may change although its manifests do not show it,
	// as when it gets another encrypted value.
	hiddenChange string
	// hazard, if set, says how the change may delete or replace machines that do not refer to the object,
	// as by deleting their Namespace.
	hazard string
	// hazardousLabels are the keys of the edited labels that cause the hazard.
	hazardousLabels []string

	// role is what the object is to Cluster API. If it has none, relation says how it still affects
	// machines, and whyRelated says that in words.
	role       kinds.Role
	relation   relation
	whyRelated string
	// missingSources may read an object whose relation is possibleInput.
	missingSources []render.MissingSource
	// isUnknownPart is true if a pool or Cluster refers to the object, but no rule reads the fields of its kind.
	isUnknownPart bool
	// renderedBy is a rendered HelmRelease or the like that takes its values or its source from the object.
	renderedBy string
	// excluded is true outside the user's selection, and refused if admission refuses the update.
	excluded, refused bool
	comparesTwoDumps  bool

	// mayBeSelectedByLabels is true if a Placement, or a unit that is not rendered, may find the object by its labels.
	mayBeSelectedByLabels bool
	usedByClass           bool
	// kappVersioned is true for an edited template that Carvel's kapp creates under a new name.
	kappVersioned bool
	// hasMachineAutoscaler is true for an edited MachineSet of OpenShift that another object may scale.
	hasMachineAutoscaler bool

	// isInSecret is true for a manifest in a Secret's data, whose deeper keys a report must not show.
	isInSecret bool

	// isGated is true if rollouts are limited.
	isGated bool
	// now is the time that the controllers are assumed to see.
	now time.Time
	// contents says what the change does to the manifests that the object embeds.
	contents wrapperContents

	coverage  verdictCoverage
	referrers referrerState
	// stillUsedBy has the current referrers of a deleted object, sorted by kind and name.
	stillUsedBy []*model.Object
	base        baseKind
}

func (c *objectChange) object() *model.Object { return cmp.Or(c.new, c.old) }

// isUnrelated reports whether neither its kind nor its use ties an object to machines.
func (c *objectChange) isUnrelated() bool {
	return c.role == kinds.Unrelated && c.relation == noRelation
}

// gatesUnknownEffect reports whether the objects of other node managers and the unreviewed upgrades of controllers
// need an approval. Otherwise they only get a warning, and the wait command skips them.
func (c *objectChange) gatesUnknownEffect() bool {
	return c.isGated && !c.mayEqualStored()
}

// mayEqualStored is true for an object that seems to change at every sync, because it is not read from the cluster, or
// its variables have no value.
func (c *objectChange) mayEqualStored() bool {
	return c.base == clusterBase && (c.action == created || c.action == updated && slices.ContainsFunc(c.new.Placeholders, render.LacksValue))
}

// mayBeMissingFromBase is true for an object that may only look new, because the base may be a dump without its kind.
func (c *objectChange) mayBeMissingFromBase(baseIsPlain bool) bool {
	return baseIsPlain && c.action == created
}

func (c *objectChange) isAcceptedUpdate() bool { return c.action == updated && !c.refused }

func (c *objectChange) editsOnlyIgnoredMetadata() bool {
	if c.action != updated || c.hiddenChange != "" {
		return false
	}
	return !slices.ContainsFunc(c.fields, c.mayHaveEffect) && !slices.ContainsFunc(c.fields, c.isProviderAnnotation)
}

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

// verdictCoverage says how the verdicts account for an object.
type verdictCoverage int

const (
	noVerdict verdictCoverage = iota
	// verdictInput is an object from which the verdict of a pool was computed.
	verdictInput
	// ownVerdict is a pool, a Cluster with a topology, or an object whose deletion a verdict reports.
	ownVerdict
)

// referrerState says what is known of the pools and clusters that refer to an object.
type referrerState int

const (
	noVisibleReferrers referrerState = iota
	// formerReferrers are deleted by the change, or no longer refer to the object.
	formerReferrers
	// excludedReferrers are outside the user's selection.
	excludedReferrers
	// currentReferrers refer to the object after the change.
	currentReferrers
)

// baseKind says how complete the base is.
type baseKind int

const (
	// partialBase is files that may lack objects which exist.
	partialBase baseKind = iota
	// completeBase has every manifest of the input, though others may exist elsewhere.
	completeBase
	// clusterBase is the live cluster or a dump, and so shows all referrers.
	clusterBase
)
