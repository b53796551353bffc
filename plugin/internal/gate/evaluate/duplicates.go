package evaluate

import (
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout/upgrade"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline/target"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/evaluate/internal/scope"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/verdict"
)

// Two scopes (groups of targets that are evaluated together) can be one management cluster. This
// file drops the verdicts and findings that both give, so that a report prints and counts them once.

type scopeVerdicts struct {
	Verdicts
	targetScope *pipeline.Scope
}

// dropDuplicates removes from each scope what another scope also reports about the same object.
func dropDuplicates(scopes []scopeVerdicts) []scopeVerdicts {
	for i := range scopes {
		for k := range scopes {
			if i != k && mayBeSameCluster(scopes[i].targetScope, scopes[k].targetScope) {
				scopes[i] = withoutDuplicatesOf(scopes[i], scopes[k])
			}
		}
	}
	return scopes
}

// mayBeSameCluster reports whether one scope has no folder of its own, or s is a remote cluster, which
// may manage itself. This saves comparing every pair of a fleet's environments.
func mayBeSameCluster(s, other *pipeline.Scope) bool {
	if s.Folder == "" || other.Folder == "" {
		return true
	}
	return strings.Contains(s.Folder, kubeConfigPrefix)
}

// withoutDuplicatesOf drops the verdicts and findings of s that other has too. Each is compared by its
// object, and by an array of the values that a report prints.
func withoutDuplicatesOf(s, other scopeVerdicts) scopeVerdicts {
	s.setPools(withoutDuplicates(s.Pools(), other.Pools(), func(p verdict.Pool) (model.Reference, [6]string) {
		return verdict.DefinitionOf(p.Rollout), [...]string{p.Kind, p.Pool, string(p.Rolls), p.How, p.CauseKey(), p.Allowed}
	}, s.targetScope, other.targetScope))
	s.Clusters = withoutDuplicates(s.Clusters, other.Clusters, func(c upgrade.Judged) (model.Reference, bool) {
		return c.New.Reference(), c.Outcome.Refused
	}, s.targetScope, other.targetScope)
	s.Findings = withoutDuplicates(s.Findings, other.Findings, func(f model.Finding) (model.Reference, [4]string) {
		if f.Object == nil {
			return model.Reference{}, [4]string{}
		}
		return f.Object.Reference(), [...]string{f.Rule, string(f.Severity), f.Subject, f.Message}
	}, s.targetScope, other.targetScope)
	return s
}

// withoutDuplicates drops the items of own that the other scope reports too, about the same real
// object. The function describe returns an item's object and its comparable content.
func withoutDuplicates[T any, A comparable](own, others []T, describe func(T) (model.Reference, A), s, other *pipeline.Scope) []T {
	type statement struct {
		about   model.Reference
		content A
	}
	inOther := map[statement]bool{}
	for _, item := range others {
		about, answer := describe(item)
		inOther[statement{about, answer}] = true
	}
	return slices.DeleteFunc(own, func(item T) bool {
		about, answer := describe(item)
		return inOther[statement{about, answer}] && isSameObject(s, other, about)
	})
}

func isSameObject(s, other *pipeline.Scope, ref model.Reference) bool {
	own := s.Outcome(ref)
	theirs := other.Outcome(ref)
	switch {
	case own == nil, theirs == nil, scope.LastManifest(own) == nil, scope.LastManifest(theirs) == nil:
		return false
	case scope.LastManifest(own).Origin.File != scope.LastManifest(theirs).Origin.File:
		return false
	case managesItself(s, own.Target): // the other scope must be the local cluster of the same folder
		return theirs.Target == target.Key{Folder: own.Target.Folder}
	case own.Target.Folder != "", own.Target.Destination != theirs.Target.Destination:
		return false
	}
	// The object belongs to no environment, so it is the other's if both change in the same way.
	if own.Action != theirs.Action {
		return false
	}
	return slices.EqualFunc(own.Desired, theirs.Desired, manifest.Equal) && slices.EqualFunc(own.Old, theirs.Old, manifest.Equal)
}

// kubeConfigPrefix starts the destination of a Flux unit that applies to a remote cluster.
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
	return s.Outcome(model.Reference{GroupKind: manifest.Cluster, Namespace: namespace, Name: cluster}) != nil
}
