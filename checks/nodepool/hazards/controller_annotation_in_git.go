package hazards

import (
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
)

// operatorOwnedAnnotations are the annotations of a NodePool that only the operator may write.
var operatorOwnedAnnotations = []string{
	nodepool.AnnotationCompleted, nodepool.AnnotationCompletedConfig, nodepool.AnnotationBaseline, nodepool.AnnotationInProgress, nodepool.AnnotationTemplate,
}

var controllerAnnotationInGit = model.Rule[*nodepool.Pool]{Meta: model.Meta{
	ID: "nodepool/controller-annotation-in-git", Severity: model.Warning,
	Title: "A manifest has an annotation that only the HyperShift operator may write",
	Why: "The HyperShift operator records the progress of a NodePool's rollouts in annotations such as nodePoolCurrentConfigVersion. " +
		"If your manifest contains one of these annotations, every apply overwrites the operator's record with an old value. " +
		"The operator may then miss an edit, or delete Secrets that machines still boot from.",
	Fix:    "Remove the annotation from the manifest.",
	Source: "NodePool Rollout State Machine, Annotations",
	CEL:    celHandEdit,
	Fails:  example("", renderedPool, "  namespace: clusters\n", "  namespace: clusters\n  annotations:\n    hypershift.openshift.io/nodePoolCurrentConfigVersion: c3481e6f\n"),
	Passes: example("", renderedPool),
}, Check: func(p *nodepool.Pool, out *model.Sink) {
	reportOperatorAnnotations(p, out, p.Object, "", operatorOwnedAnnotations...)
	if p.Workload != nil {
		reportOperatorAnnotations(p, out, p.Workload.Object, p.WorkloadName(),
			nodepool.AnnotationTarget,
			nodepool.AnnotationInPlaceTarget, nodepool.AnnotationCompleted, nodepool.AnnotationInPlaceProgress, nodepool.AnnotationInPlaceFailed)
	}
}}

const renderedPool = `apiVersion: hypershift.openshift.io/v1beta1
kind: NodePool
metadata:
  name: workers
  namespace: clusters
spec:
  clusterName: demo
  platform: {type: Azure}
  release: {image: registry.example.com/ocp-release:4.18.5-x86_64}
`

// reportOperatorAnnotations reports one finding for the given annotations, if o is a rendered manifest
// that has any.
func reportOperatorAnnotations(p *nodepool.Pool, out *model.Sink, o *model.Object, subject string, keys ...string) {
	if !o.Rendered() {
		return
	}

	var found []string
	var relatedValues []model.Related
	first := model.Value{}
	for _, key := range keys {
		v := o.Get("metadata", "annotations", key)
		if !v.Present() {
			continue
		}
		if len(found) == 0 {
			first = v
		}
		found = append(found, key)
		relatedValues = append(relatedValues, relatedAt(o, v, key, "remove it"))
	}

	if len(found) == 0 {
		return
	}

	f := newFinding(p, o, first, "the manifest has "+strings.Join(found, ", ")+", where the HyperShift operator records the progress of rollouts. "+
		"Applying the manifest would overwrite that record, so the operator could miss an edit or delete Secrets that are in use")
	f.Subject = subject
	f.Related = relatedValues
	f.Fix = &model.Fix{Description: "remove the annotation from the manifest"}
	out.Report(f)
}
