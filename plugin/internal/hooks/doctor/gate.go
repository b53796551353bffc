package doctor

import (
	"cmp"
	"path"
	"strconv"
	"strings"

	batchv1 "k8s.io/api/batch/v1"
	"k8s.io/apimachinery/pkg/types"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/hooks"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/hooks/inspect"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/hooks/install"
)

// preflightJob is a preflight Job, and the Kustomization or Application that it checks.
type preflightJob struct {
	Target model.Reference
	Job    batchv1.Job
	pod    inspect.Pod
}

// IsPreflight reports whether a Job is one that preflight init generates.
func IsPreflight(job batchv1.Job) bool {
	_, found := asPreflight(job)
	return found
}

// asPreflight reads the target from a Job's arguments. It returns false for a Job that is not a preflight.
func asPreflight(job batchv1.Job) (preflightJob, bool) {
	p := preflightJob{Job: job, pod: inspect.PodOf(job.Namespace, job.Spec.Template)}
	kustomization, application := p.pod.Flag("--kustomization"), p.pod.Flag("--application")
	switch {
	case p.pod.Labels[install.JobLabel] == "":
		return p, false
	case kustomization != "":
		p.Target = hooks.KustomizationRef(splitName(kustomization, install.FluxNamespace))
	case application != "":
		p.Target.GroupKind = manifest.Application
		p.Target.Namespace, p.Target.Name = splitName(application, "")
	}
	return p, p.Target.Name != ""
}

// checks reports whether ref is the Job's target. An empty namespace on either side matches any.
func (p preflightJob) checks(ref model.Reference) bool {
	if p.Target.Namespace == "" || ref.Namespace == "" {
		ref.Namespace = p.Target.Namespace
	}
	return ref == p.Target
}

func (p preflightJob) account() types.NamespacedName {
	return types.NamespacedName{Namespace: p.Job.Namespace, Name: cmp.Or(p.pod.Spec.ServiceAccountName, "default")}
}

func (p preflightJob) boolFlag(flag string, defaultValue bool) bool {
	value, err := strconv.ParseBool(p.pod.Flag(flag))
	if err != nil {
		return defaultValue
	}
	return value
}

func splitName(value, defaultNamespace string) (namespace, name string) {
	if namespace, name, found := strings.Cut(value, "/"); found {
		return namespace, name
	}
	return defaultNamespace, value
}

func nameOf(ref model.Reference) string { return path.Join(ref.Namespace, ref.Name) }

func describe(ref model.Reference) string { return ref.Kind + " " + nameOf(ref) }
