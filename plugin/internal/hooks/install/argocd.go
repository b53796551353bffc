package install

import (
	"cmp"
	"fmt"
	"path"
	"strings"

	batchv1 "k8s.io/api/batch/v1"

	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/hooks"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/hooks/inspect"
)

// appNamePlaceholder stands for the Application's name in the Jobs of a shared hook, a preflight hook
// that several Applications use. A shared hook is a Helm chart, which fills in the name. kustomize's
// nameSuffix would not work, because an ApplicationSet without goTemplate cannot shorten a name to a
// Job's 63 characters.
const appNamePlaceholder = "__APPLICATION__"

// tokenScript is the generated script that stores the token and the certificate in the Job's Secret.
const tokenScript = "token.sh"

// HookName turns an Application's name or a pattern into the base name of the hook's files and objects.
func HookName(pattern string) string { return strings.ReplaceAll(pattern, "*", "all") }

// IsShared reports whether a Job is the manifest of a hook that several Applications share.
func IsShared(job batchv1.Job) bool { return strings.HasSuffix(job.Name, appNamePlaceholder) }

// JobFor returns a shared Job as its chart renders it for an Application.
func JobFor(shared batchv1.Job, application string) batchv1.Job {
	job := *shared.DeepCopy()
	job.Name = shorten(strings.ReplaceAll(job.Name, appNamePlaceholder, application))
	for _, container := range job.Spec.Template.Spec.Containers {
		for i, arg := range container.Args {
			container.Args[i] = strings.ReplaceAll(arg, appNamePlaceholder, application)
		}
	}
	return job
}

func (h Hook) isShared() bool { return h.ArgoCD != nil && h.ArgoCD.Pattern != "" }

// gatedName returns the name of the Application that the hook checks, as it is written in the Jobs.
func (h Hook) gatedName() string {
	if h.isShared() {
		return appNamePlaceholder
	}
	return h.Target.Name
}

func (h Hook) argoFiles() []File {
	files := []File{
		{Path: tokenScript, template: tokenScript, Optional: true},
		{Path: "policies/kustomization.yaml", template: "policies.yaml", Optional: true},
		{Path: "policies/validating.yaml", template: "validating.yaml", Optional: true},
		{Path: "policies/mutating.yaml", template: "mutating.yaml", Optional: true},
	}
	if !h.isShared() {
		return files
	}

	return append(files,
		File{Path: "hook/Chart.yaml", template: "chart.yaml", Optional: true},
		File{Path: "hook/templates/jobs.yaml", template: "chart-template.yaml", Optional: true},
		File{Path: "hook/" + hooks.SharedApprovalsTemplate, template: "chart-approvals.yaml", Optional: true})
}

// SharedApprovalsDir returns the folder in which each Application of a shared hook has its approvals.
func (h Hook) SharedApprovalsDir() string { return path.Join(h.Dir, "hook", hooks.SharedApprovalsDir) }

// gatedCondition returns a CEL expression that selects the gated Applications. Those of an
// ApplicationSet are selected by their owner, because their name pattern may match others too.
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

// roleObject returns the object of an Argo CD project policy that matches the gated Applications.
func (h Hook) roleObject() string {
	object := cmp.Or(h.ArgoCD.Pattern, h.Target.Name)
	if h.Target.Namespace == h.ArgoCD.Namespace {
		return object
	}
	return path.Join(h.Target.Namespace, object)
}

// RolePolicy returns the policy line that lets a role of an Argo CD project get the Applications that
// object matches. It is the line that token.sh adds with `argocd proj role add-policy`.
func RolePolicy(project, role, object string) string {
	return fmt.Sprintf("p, proj:%[1]s:%[2]s, applications, get, %[1]s/%[3]s, allow", project, role, object)
}

// applicationFlagValue returns the value of --application that selects the gated Applications.
func (h Hook) applicationFlagValue() string {
	if h.isShared() && !h.ArgoCD.Set {
		return path.Join(h.Target.Namespace, h.ArgoCD.Pattern)
	}
	return h.Target.String()
}
