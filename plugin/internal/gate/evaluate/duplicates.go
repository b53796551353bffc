package evaluate

import (
	"slices"
	"strconv"
	"strings"
	"sync"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout/upgrade"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline/apply"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline/target"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/evaluate/internal/syncplan"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/verdict"
)

// Each cluster folder and each remote destination is evaluated as a separate management cluster (a
// pipeline.Scope), but two can be the same real one:
//
//   - A folder with the Cluster shop is applied locally, and also through the Secret shop-kubeconfig.
//     That cluster manages itself.
//   - A Kustomization outside of clusters/east and clusters/west applies the same pools as they do. It is
//     not known where it runs, but it is no evidence of a third management cluster.
//
// This file drops the verdicts and findings that both give, so that a report prints and counts them once.

// mgmtVerdicts are the verdicts of one scope. The field scope says what the sync does to each of its objects.
type mgmtVerdicts struct {
	Verdicts
	scope *pipeline.Scope
}

// dropDuplicates removes from each scope what another scope also reports about the same object.
func dropDuplicates(scopes []mgmtVerdicts) []mgmtVerdicts {
	for i := range scopes {
		for k := range scopes {
			if i != k && mayBeSameCluster(scopes[i].scope, scopes[k].scope) {
				scopes[i] = withoutDuplicatesOf(scopes[i], scopes[k])
			}
		}
	}
	return scopes
}

// repeatFinder is dropDuplicates for the rows of the plan that have no verdict.
type repeatFinder struct {
	// copies has the outcomes of each name. One scope may have those of several targets.
	copies  func() map[model.Reference][]scopedOutcome
	repeats map[*apply.Outcome]bool
}

type scopedOutcome struct {
	*apply.Outcome
	scope *pipeline.Scope
}

func newRepeatFinder(mgmtResults []mgmtResult) repeatFinder {
	return repeatFinder{repeats: map[*apply.Outcome]bool{}, copies: sync.OnceValue(func() map[model.Reference][]scopedOutcome {
		copies := map[model.Reference][]scopedOutcome{}
		for _, evaluated := range mgmtResults {
			scope := evaluated.mgmt.Scope
			for _, o := range slices.Concat(scope.Outcomes(), scope.Further()) {
				copies[o.Reference] = append(copies[o.Reference], scopedOutcome{o, scope})
			}
		}
		return copies
	})}
}

// isRepeat reports whether another outcome is for the same real object. Of two such outcomes, one is no repeat.
func (f repeatFinder) isRepeat(o *apply.Outcome) bool {
	if o == nil {
		return false
	}
	copies := f.copies()[o.Reference]
	own, found := lists.Find(copies, func(c scopedOutcome) bool { return c.Outcome == o })
	f.repeats[o] = found && slices.ContainsFunc(copies, func(other scopedOutcome) bool {
		return other.Target != o.Target && !f.repeats[other.Outcome] && isSameOutcome(own.scope, o, other.Outcome)
	})
	return f.repeats[o]
}

// mayBeSameCluster reports whether one scope has no folder of its own, or s is a remote cluster, which
// may manage itself. This saves comparing every pair of a fleet's environments.
func mayBeSameCluster(s, other *pipeline.Scope) bool {
	if s.Folder == "" || other.Folder == "" {
		return true
	}
	return strings.Contains(s.Folder, kubeConfigPrefix)
}

// withoutDuplicatesOf drops the verdicts and findings of s that other has too.
func withoutDuplicatesOf(s, other mgmtVerdicts) mgmtVerdicts {
	isShared := func(ref model.Reference) bool { return isSameObject(s.scope, other.scope, ref) }
	deleted := s.deletedObjects()
	s.setPools(withoutDuplicates(s.Pools(), other.Pools(), deleted.poolStatement, isShared))
	s.Clusters = withoutDuplicates(s.Clusters, other.Clusters, clusterStatement, isShared)
	s.Findings = withoutDuplicates(s.Findings, other.Findings, deleted.findingStatement, isShared)
	return s
}

// statement is what a report says about an object, in a form that can be a map key.
type statement struct {
	about model.Reference
	// printed has the texts that the report shows, and is only compared. A pool has the most, six.
	printed [6]string
}

func (d deletedObjects) poolStatement(p verdict.Pool) statement {
	about := verdict.DefinitionOf(p.Rollout)
	return statement{about: about, printed: [6]string{p.Kind, p.Pool, string(p.Rolls), p.How, d.unlessDeleted(about, p.CauseKey()), p.Allowed}}
}

// deletedObjects are those that a sync prunes, and the pools that go with them.
type deletedObjects struct {
	scope *pipeline.Scope
	pools map[model.Reference]bool
}

func (s mgmtVerdicts) deletedObjects() deletedObjects {
	return deletedObjects{scope: s.scope, pools: lists.Set(lists.FilterMap(s.Pools(), func(p verdict.Pool) (model.Reference, bool) {
		return verdict.DefinitionOf(p.Rollout), isRemoved(p.Rollout) && !isWrittenInCluster(p.Rollout)
	}))}
}

// unlessDeleted leaves out the cause of a deletion. That names the Kustomization which prunes the object, and so
// differs between two scopes that delete the same one.
func (d deletedObjects) unlessDeleted(ref model.Reference, cause string) string {
	if d.pools[ref] || d.scope.Outcome(ref).MayBeDeleted() {
		return ""
	}
	return cause
}

func clusterStatement(c upgrade.Judged) statement {
	return statement{about: c.New.Reference(), printed: [6]string{strconv.FormatBool(c.Outcome.Refused)}}
}

func (d deletedObjects) findingStatement(f model.Finding) statement {
	if f.Object == nil {
		return statement{}
	}
	about := f.Object.Reference()
	return statement{about: about, printed: [6]string{f.Rule, string(f.Severity), f.Subject, d.unlessDeleted(about, f.Message)}}
}

// withoutDuplicates drops the items of own that repeat a statement of others about a shared object. It returns
// a copy, because the plan still reads each scope's own verdicts.
func withoutDuplicates[T any](own, others []T, statementOf func(T) statement, isShared func(model.Reference) bool) []T {
	inOther := map[statement]bool{}
	for _, item := range others {
		inOther[statementOf(item)] = true
	}
	return lists.Filter(own, func(item T) bool {
		s := statementOf(item)
		return !inOther[s] || !isShared(s.about)
	})
}

// isSameObject reports whether an object of s is the same real object as that of other, in one of the two
// situations above. s must be the scope that uses the kubeconfig, or the one without a folder.
func isSameObject(s, other *pipeline.Scope, ref model.Reference) bool {
	return isSameOutcome(s, s.Outcome(ref), other.Outcome(ref))
}

// isSameOutcome is isSameObject for an outcome of s and another one. Either may be nil.
func isSameOutcome(s *pipeline.Scope, own, theirs *apply.Outcome) bool {
	if own == nil || theirs == nil {
		return false
	}
	ownManifest, theirManifest := syncplan.LastManifest(own), syncplan.LastManifest(theirs)
	isFromSameFile := ownManifest != nil && theirManifest != nil && ownManifest.Origin.File == theirManifest.Origin.File
	if !isFromSameFile {
		return false
	}

	// The first situation: the cluster manages itself.
	if managesItself(s, own.Target) {
		localClusterOfFolder := target.Key{Folder: own.Target.Folder}
		return theirs.Target == localClusterOfFolder
	}

	// The second: the object belongs to no cluster folder, so it is the other's if both change in the same way.
	isKnownToBeElsewhere := own.Target.Folder != "" || own.Target.Destination != theirs.Target.Destination
	if isKnownToBeElsewhere || own.Action != theirs.Action {
		return false
	}
	return slices.EqualFunc(own.Desired, theirs.Desired, manifest.Equal) && slices.EqualFunc(own.Old, theirs.Old, manifest.Equal)
}

// kubeConfigPrefix starts the destination of a Flux unit that applies to a remote cluster, as in
// "kubeConfig default/shop-kubeconfig". The Folder of that cluster's scope contains the destination.
const kubeConfigPrefix = "kubeConfig "

// managesItself reports whether a target is a Cluster that gets its own manifests, as after
// the pivot from a bootstrap cluster.
func managesItself(s *pipeline.Scope, key target.Key) bool {
	secret, remote := strings.CutPrefix(key.Destination, kubeConfigPrefix)
	namespace, name, _ := strings.Cut(secret, "/")
	cluster, conventional := strings.CutSuffix(name, "-kubeconfig")
	if !remote || !conventional {
		return false
	}
	return s.Outcome(model.Reference{GroupKind: model.ClusterKind, Namespace: namespace, Name: cluster}) != nil
}
