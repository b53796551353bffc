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

// Gate is a preflight Job, and the Kustomization or Application that it checks.
type Gate struct {
	Target model.Reference
	Job    batchv1.Job
	pod    inspect.Pod
}

// IsPreflight reports whether a Job is one that preflight init generates.
func IsPreflight(job batchv1.Job) bool {
	_, found := gateOf(job)
	return found
}

// gateOf reads the target from a Job's arguments. It returns false for a Job that is not a preflight.
func gateOf(job batchv1.Job) (Gate, bool) {
	g := Gate{Job: job, pod: inspect.PodOf(job.Namespace, job.Spec.Template)}
	kustomization, application := g.pod.Flag("--kustomization"), g.pod.Flag("--application")
	switch {
	case g.pod.Labels[install.JobLabel] == "":
		return g, false
	case kustomization != "":
		g.Target = hooks.KustomizationRef(splitName(kustomization, install.FluxNamespace))
	case application != "":
		g.Target.GroupKind = manifest.Application
		g.Target.Namespace, g.Target.Name = splitName(application, "")
	}
	return g, g.Target.Name != ""
}

// guards reports whether ref is the gate's target. An empty namespace on either side matches any.
func (g Gate) guards(ref model.Reference) bool {
	if g.Target.Namespace == "" || ref.Namespace == "" {
		ref.Namespace = g.Target.Namespace
	}
	return ref == g.Target
}

func (g Gate) account() types.NamespacedName {
	return types.NamespacedName{Namespace: g.Job.Namespace, Name: cmp.Or(g.pod.Spec.ServiceAccountName, "default")}
}

func (g Gate) boolFlag(flag string, defaultValue bool) bool {
	value, err := strconv.ParseBool(g.pod.Flag(flag))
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
