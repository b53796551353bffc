package install

import (
	"cmp"
	"fmt"
	"path"
	"strings"

	batchv1 "k8s.io/api/batch/v1"

	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/hooks/inspect"
)

// placeholder stands for the name of the Application in the Jobs of a hook that several share.
// Such a hook is a chart, which fills it in. A nameSuffix of kustomize would not do: a set
// without goTemplate cannot shorten a name to the 63 characters that a Job may have.
const placeholder = "__APPLICATION__"

// HookName returns what the files and objects of a hook are named after, for a name or a pattern.
func HookName(pattern string) string { return strings.ReplaceAll(pattern, "*", "all") }

// IsShared reports whether a Job is the manifest of a hook that several Applications share.
func IsShared(job batchv1.Job) bool { return strings.HasSuffix(job.Name, placeholder) }

// JobFor returns a shared Job as its chart renders it for an Application.
func JobFor(shared batchv1.Job, application string) batchv1.Job {
	job := *shared.DeepCopy()
	job.Name = shorten(strings.ReplaceAll(job.Name, placeholder, application))
	for _, container := range job.Spec.Template.Spec.Containers {
		for i, arg := range container.Args {
			container.Args[i] = strings.ReplaceAll(arg, placeholder, application)
		}
	}
	return job
}

func (h Hook) isShared() bool { return h.ArgoCD != nil && h.ArgoCD.Pattern != "" }

// gatedName is the name of the gated object, as the Jobs have it.
func (h Hook) gatedName() string {
	if h.isShared() {
		return placeholder
	}
	return h.Target.Name
}

// argoFiles are those that only a hook of Argo CD has.
func (h Hook) argoFiles() []File {
	files := []File{
		{Path: "policies/kustomization.yaml", template: "policies.yaml", Optional: true},
		{Path: "policies/validating.yaml", template: "validating.yaml", Optional: true},
		{Path: "policies/mutating.yaml", template: "mutating.yaml", Optional: true},
	}
	if !h.isShared() {
		return files
	}
	return append(files,
		File{Path: "hook/Chart.yaml", template: "chart.yaml", Optional: true},
		File{Path: "hook/templates/jobs.yaml", template: "chart-template.yaml", Optional: true})
}

// gatedCondition selects the gated Applications, in CEL. Those of a set are found by their
// owner, because the pattern of their names may match others too.
func (h Hook) gatedCondition() string {
	selects := fmt.Sprintf("object.metadata.name == '%s'", h.Target.Name)
	switch {
	case h.ArgoCD.Set:
		selects = fmt.Sprintf("object.metadata.?ownerReferences.orValue([]).exists(o, o.kind == 'ApplicationSet' && o.name == '%s')", h.Target.Name)
	case h.isShared():
		selects = fmt.Sprintf("object.metadata.name.matches('%s')", inspect.PatternRegexp(h.ArgoCD.Pattern))
	}
	return fmt.Sprintf("request.namespace == '%s' && %s", h.Target.Namespace, selects)
}

// roleObject names the gated Applications in a policy of their project.
func (h Hook) roleObject() string {
	object := cmp.Or(h.ArgoCD.Pattern, h.Target.Name)
	if h.Target.Namespace == h.ArgoCD.Namespace {
		return object
	}
	return path.Join(h.Target.Namespace, object)
}

// selection is the value of --application that names what the hook gates.
func (h Hook) selection() string {
	if h.isShared() && !h.ArgoCD.Set {
		return path.Join(h.Target.Namespace, h.ArgoCD.Pattern)
	}
	return h.Target.String()
}

// shellWord quotes a pattern. Valid names need no quotes.
func shellWord(name string) string {
	if inspect.IsPattern(name) {
		return "'" + name + "'"
	}
	return name
}
