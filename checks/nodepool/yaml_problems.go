package nodepool

import (
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/wellknown"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// explainUnreadable explains a NodePool with duplicate YAML keys. Its content is not used, so every
// state is possible.
func explainUnreadable(p *Pool) {
	p.setFixedState(Undetermined)
	p.Candidates = slices.Clone(statesByLikelihood(p))
	p.Decider = &Decider{Fact: "a NodePool without duplicate keys", How: "fix the file", Left: 1}
}

// yamlFindings reports duplicate keys in the pool's objects, and strings that Kubernetes reads as
// another type. Null values count as absent.
func yamlFindings(p *Pool) []model.Finding {
	out := model.DuplicateKeyFindings(p.Unread)
	if hasDuplicateKeys(p.Object) {
		return out
	}
	out = append(out, model.AmbiguousScalarFindings(p.Object, lists.Filter(poolStringFields(p.Object), model.Value.Exists)...)...)
	if p.Workload != nil {
		out = append(out, model.AmbiguousScalarFindings(p.Workload.Object, lists.Filter(workloadStringFields(p.Workload.Object), model.Value.Exists)...)...)
	}
	return out
}

// poolStringFields returns the string fields of a NodePool on which its state depends.
func poolStringFields(o *model.Object) []model.Value {
	out := annotationValues(o, AnnotationCompleted, AnnotationCompletedConfig, AnnotationBaseline, AnnotationInProgress)
	return append(out, o.Get("spec", "clusterName"), o.Get("spec", "release", "image"), o.Get("spec", "pausedUntil"), o.Get("status", "version"))
}

func workloadStringFields(o *model.Object) []model.Value {
	out := annotationValues(o, wellknown.NodePoolAnnotation, AnnotationTarget, AnnotationInPlaceTarget, AnnotationCompleted)
	spec := o.Get("spec", "template", "spec")
	return append(out, spec.Get("bootstrap", "dataSecretName"), spec.Get("version"))
}

func annotationValues(o *model.Object, keys ...string) []model.Value {
	return lists.Map(keys, func(key string) model.Value { return o.Get("metadata", "annotations", key) })
}
