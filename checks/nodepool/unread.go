package nodepool

import (
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/hypershift/hosted"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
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
func textFindings(p *Pool) []model.Finding {
	out := model.DuplicateKeys(p.Unread)
	if unread(p.Object) {
		return out
	}
	out = append(out, model.AmbiguousScalars(p.Object, lists.Filter(poolTexts(p.Object), model.Value.Exists)...)...)
	if p.Workload != nil {
		out = append(out, model.AmbiguousScalars(p.Workload.Object, lists.Filter(workloadTexts(p.Workload.Object), model.Value.Exists)...)...)
	}
	return out
}

// poolTexts are the strings of a NodePool that the decision reads.
func poolTexts(o *model.Object) []model.Value {
	keys := hosted.RolloutKeysOf(o)
	out := annotationTexts(o, AnnotationCompleted, AnnotationCompletedConfig, keys.Baseline, keys.InProgress)
	return append(out, o.Get("spec", "clusterName"), o.Get("spec", "release", "image"), o.Get("spec", "pausedUntil"), o.Get("status", "version"))
}

func workloadTexts(o *model.Object) []model.Value {
	out := annotationTexts(o, AnnotationNodePool, hosted.RolloutKeysOf(o).Target, AnnotationInPlaceTarget, AnnotationCompleted)
	spec := o.Get("spec", "template", "spec")
	return append(out, spec.Get("bootstrap", "dataSecretName"), spec.Get("version"))
}

func annotationTexts(o *model.Object, keys ...string) []model.Value {
	return lists.Map(keys, func(key string) model.Value { return o.Get("metadata", "annotations", key) })
}
