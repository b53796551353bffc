package nodepool

import (
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/checks"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/hypershift/hosted"
)

// explainUnread answers for a NodePool in which keys stand twice: nothing it
// says is used, so every state is possible.
func explainUnread(p *Pool) {
	p.settle(Undetermined)
	p.Candidates = slices.Clone(likelihood(p))
	p.Decider = &Decider{Fact: "a NodePool without duplicate keys", How: "fix the file", Left: 1}
}

// textFindings are about how the pool's objects are written: keys that stand
// twice, and strings that Kubernetes reads as another type. Null stands for absent.
func textFindings(p *Pool) []checks.Finding {
	out := checks.DuplicateKeys(p.Unread)
	if unread(p.Object) {
		return out
	}
	out = append(out, checks.AmbiguousScalars(p.Object, lists.Filter(poolTexts(p.Object), checks.Value.Exists)...)...)
	if p.Workload != nil {
		out = append(out, checks.AmbiguousScalars(p.Workload.Object, lists.Filter(workloadTexts(p.Workload.Object), checks.Value.Exists)...)...)
	}
	return out
}

// poolTexts are the strings of a NodePool that the decision reads.
func poolTexts(o *checks.Object) []checks.Value {
	keys := hosted.RolloutKeysOf(o)
	out := annotationTexts(o, AnnotationCompleted, AnnotationCompletedConfig, keys.Baseline, keys.InProgress)
	return append(out, o.Get("spec", "clusterName"), o.Get("spec", "release", "image"), o.Get("spec", "pausedUntil"), o.Get("status", "version"))
}

func workloadTexts(o *checks.Object) []checks.Value {
	out := annotationTexts(o, AnnotationNodePool, hosted.RolloutKeysOf(o).Target, AnnotationInPlaceTarget, AnnotationCompleted)
	spec := o.Get("spec", "template", "spec")
	return append(out, spec.Get("bootstrap", "dataSecretName"), spec.Get("version"))
}

func annotationTexts(o *checks.Object, keys ...string) []checks.Value {
	return lists.Map(keys, func(key string) checks.Value { return o.Get("metadata", "annotations", key) })
}
