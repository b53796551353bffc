package evaluate

import (
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool/predict"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout/upgrade"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline/target"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/evaluate/internal/scope"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/verdict"
)

// Two targets can be one management cluster. Each is judged and gated by itself; this file
// then keeps one copy of what both say, so that a report prints and counts it once.

// scopeVerdicts are the verdicts of one management cluster.
type scopeVerdicts struct {
	Verdicts
	of *pipeline.Scope
}

// dropRepeats removes from each scope what another one still says about the same object.
func dropRepeats(parts []scopeVerdicts) []scopeVerdicts {
	for i := range parts {
		for k := range parts {
			if i != k && mayRepeat(parts[i].of, parts[k].of) {
				parts[i] = withoutRepeatsOf(parts[i], parts[k])
			}
		}
	}
	return parts
}

// mayRepeat saves comparing every pair of a fleet's environments.
func mayRepeat(s, other *pipeline.Scope) bool {
	if s.Folder == "" || other.Folder == "" {
		return true
	}
	return strings.Contains(s.Folder, kubeConfigPrefix)
}

func withoutRepeatsOf(s, other scopeVerdicts) scopeVerdicts {
	s.Rollouts = withoutRepeats(s.Rollouts, other.Rollouts, func(r rollout.Rollout) (model.Reference, [6]string) {
		return verdict.DefinitionOf(&r), [...]string{r.Kind, r.Pool, string(r.Rolls), r.How, r.Cause(), r.Allowed}
	}, s.of, other.of)
	s.NodePools = withoutRepeats(s.NodePools, other.NodePools, func(n predict.Change) (model.Reference, [4]string) {
		return verdict.NodePoolOf(n), [...]string{string(n.Rolls), n.How, n.Cause, n.Allowed}
	}, s.of, other.of)
	s.Clusters = withoutRepeats(s.Clusters, other.Clusters, func(c upgrade.Judged) (model.Reference, bool) {
		return c.New.Reference(), c.Outcome.Refused
	}, s.of, other.of)
	s.Findings = withoutRepeats(s.Findings, other.Findings, func(f model.Finding) (model.Reference, [4]string) {
		if f.Object == nil {
			return model.Reference{}, [4]string{}
		}
		return f.Object.Reference(), [...]string{f.Rule, string(f.Severity), f.Subject, f.Message}
	}, s.of, other.of)
	return s
}

// withoutRepeats drops the answers that the other scope gives too, about the same real object.
func withoutRepeats[T any, A comparable](own, others []T, describe func(T) (model.Reference, A), s, other *pipeline.Scope) []T {
	type statement struct {
		about  model.Reference
		answer A
	}
	said := map[statement]bool{}
	for _, item := range others {
		about, answer := describe(item)
		said[statement{about, answer}] = true
	}
	return slices.DeleteFunc(own, func(item T) bool {
		about, answer := describe(item)
		return said[statement{about, answer}] && repeats(s, other, about)
	})
}

// repeats reports whether an object is the one that the other scope has under its name.
func repeats(s, other *pipeline.Scope, ref model.Reference) bool {
	own := s.Outcome(ref)
	theirs := other.Outcome(ref)
	switch {
	case own == nil, theirs == nil, scope.LastManifest(own) == nil, scope.LastManifest(theirs) == nil:
		return false
	case scope.LastManifest(own).Origin.File != scope.LastManifest(theirs).Origin.File:
		return false
	case managesItself(s, own.Target):
		return theirs.Target == target.Key{Folder: own.Target.Folder}
	case own.Target.Folder != "", own.Target.Destination != theirs.Target.Destination:
		return false
	}
	// Nothing ties it to an environment, and a unit that names one makes the same change.
	if own.Action != theirs.Action {
		return false
	}
	return slices.EqualFunc(own.Desired, theirs.Desired, manifest.Equal) && slices.EqualFunc(own.Old, theirs.Old, manifest.Equal)
}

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
