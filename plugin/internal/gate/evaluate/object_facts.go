package evaluate

import (
	"cmp"
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/kinds"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/ownership"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline/apply"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/evaluate/internal/management"
)

// objectExaminer finds the facts about changed objects. It knows all management clusters, because a class
// that one gets may be used in another.
type objectExaminer struct {
	options     Options
	mgmtResults []mgmtResult
	relations   *relations
	kapp        *kapp
	autoscalers autoscalerFinder
	// coverage says for each object how far the verdicts of pools (rolls or not) account for its change.
	coverage map[objectKey]verdictCoverage
	// reviews say what the rules found when they read further definitions.
	reviews map[*apply.Outcome]definitionReview
	// dependencies caches the dependencies of each management cluster, by its index in mgmtResults.
	dependencies manifest.Memo[int, dependencies]
	// variableReaders caches the objects that name ConfigMaps and Secrets in variablesFrom.
	variableReaders manifest.Memo[*pipeline.Scope, variableReaders]
}

// fillInFacts adds what ties a changed object to machines. For an edited machine template, these are its role,
// whether the verdict of a pool was computed from it, and whether pools or a ClusterClass refer to it.
func (f *objectExaminer) fillInFacts(c *objectChange, evaluated mgmtResult) {
	mgmt := evaluated.mgmt
	key := objectKeyOf(mgmt, c.object().Reference())
	c.excluded = !mgmt.Selects(c.object())
	c.coverage, c.harmIfApplied = f.reviews[c.outcome].coverage, f.reviews[c.outcome].describeHarm(c.outcome, mgmt.Change.Units.Entries)
	// A verdict does not vouch for another definition, unless both are deleted.
	if !c.isFurther || c.action == deleted && mgmt.Scope.Outcome(key.Reference).MayBeDeleted() {
		c.coverage = max(c.coverage, f.coverage[key])
	}
	if !c.isFurther {
		c.written = mgmt.Written.Find(key.Reference)
	}
	c.base = baseKindOf(mgmt, c)
	c.now = f.options.Now
	c.hasMachineAutoscaler = f.autoscalers.mayScale(c)
	c.isGated = f.options.Limits.Active()
	if c.action == updated && !mgmt.Change.ComparesRevisions() {
		c.comparesTwoDumps = management.CameFromAPIServer(c.old) && management.CameFromAPIServer(c.new)
	}

	f.relations.classify(c) // sets the role and the relation

	c.mayBeSelectedByLabels = c.mayBeSelectedByLabels || c.object().GroupKind() == kinds.ManagedCluster

	// A hazard is a way to harm machines that do not refer to the object, as by deleting their Namespace.
	c.hazard = cmp.Or(
		c.hazard,
		namespaceHazard(c, f.relations.poolNamespaces),
		adoptionHazard(mgmt, c),
		embeddedReleaseHazard(mgmt, c),
		prunedCRDHazard(mgmt, c),
		placementHazard(c, f.relations.nodePolicies),
		clusterSecretHazard(c, mgmt.Change.Units.Head, f.options.MachineKinds),
	)
	if c.hazard == "" {
		c.hazard, c.hazardousLabels = releaseLabelHazard(c)
	}
	if c.hazard == "" {
		c.hazard, c.hazardousLabels = clusterSelectionHazard(c, f.relations.poolSets), editedSelectionLabels(c)
	}
	f.accountForVariables(c, mgmt)

	// The other facts are costly, and no rule reads them for these objects.
	hasOwnVerdict := c.coverage == ownVerdict // as a pool has
	if hasOwnVerdict || c.role == kinds.Auxiliary || c.isUnrelated() {
		return
	}

	c.referrers, c.usedByClass = f.referrersInAllClusters(c, key)
	if c.action == deleted && c.referrers == currentReferrers {
		c.stillUsedBy = f.remainingReferrers(key)
	}
	if c.relation == embedsManifests {
		c.contents = classifyContents(c, evaluated, f.mgmtResults, f.options)
	}
	if c.role == kinds.Template && c.action == updated {
		c.kappVersioned = f.kapp.isVersioned(c.old, c.new)
	}
}

// referrersInAllClusters says which pools refer to the object in any management cluster, and whether a
// ClusterClass does.
func (f *objectExaminer) referrersInAllClusters(c *objectChange, key objectKey) (found referrerState, usedByClass bool) {
	for i := range f.mgmtResults {
		mgmt := f.mgmtResults[i].mgmt
		if objectKeyOf(mgmt, key.Reference) != key {
			continue // That cluster does not get this object, though it may have one of the same name.
		}

		refs := f.dependencies.Get(i, func() dependencies { return findDependencies(mgmt) })
		here, usedByClassHere := referrersOf(c, mgmt, refs)
		// A pool that refers to it now outranks one that the user excluded, and that outranks a former referrer.
		found = max(found, here)
		usedByClass = usedByClass || usedByClassHere
	}
	return found, usedByClass
}

// remainingReferrers returns the pools and clusters that depend on an object after the change.
func (f *objectExaminer) remainingReferrers(key objectKey) []*model.Object {
	var referrers []*model.Object
	for i := range f.mgmtResults {
		mgmt := f.mgmtResults[i].mgmt
		if objectKeyOf(mgmt, key.Reference) != key {
			continue
		}
		refs := f.dependencies.Get(i, func() dependencies { return findDependencies(mgmt) })
		for ref := range refs.after.Users(key.Reference) {
			if o := mgmt.Latest(ref); o != nil && ref != key.Reference && kinds.OwnsMachines(ref.GroupKind) && mgmt.NeedsVerdict(o) {
				referrers = append(referrers, o)
			}
		}
	}
	slices.SortStableFunc(referrers, func(a, b *model.Object) int {
		return cmp.Or(cmp.Compare(a.Kind, b.Kind), cmp.Compare(a.Namespace, b.Namespace), cmp.Compare(a.Name, b.Name))
	})
	return referrers
}

// baseKindOf says how much of the old state is known: all that the cluster has (clusterBase), all of the
// user's manifests (completeBase), or perhaps only some (partialBase). Files that have one object of a kind
// are taken to have all of that kind.
func baseKindOf(mgmt management.Cluster, c *objectChange) baseKind {
	switch {
	case mgmt.Change.ComparesRevisions():
		return completeBase
	case mgmt.Change.Live, ownership.IsFromCluster(c.old):
		return clusterBase
	case mgmt.BaseIsComplete, len(mgmt.Base.List(c.object().GroupKind(), "")) > 0:
		return completeBase
	}
	return partialBase
}
