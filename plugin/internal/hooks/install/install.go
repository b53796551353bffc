// Package install generates the manifests that set up a preflight hook: a Job that Flux or Argo CD runs
// to check a revision before it applies it.
package install

import (
	"crypto/sha256"
	"fmt"
	"net/url"
	"strings"

	"k8s.io/apimachinery/pkg/types"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
)

const (
	// JobLabel is on the pods of a hook. Its value is the Job's name.
	JobLabel = "rollout-pin.dev/preflight"
	// JobFile is the manifest of the Job in the folder of a hook.
	JobFile = "job.yaml"
	// globalPrefix starts the names of objects outside the Job's namespace.
	globalPrefix = "rollout-pin."
	// barrierPrefix starts the names of barrier Jobs. It cannot collide with a name from JobName.
	barrierPrefix = "barrier-rollout-pin-"
	// maxNameLength is the limit for a label value.
	maxNameLength = 63
)

// Hook describes a preflight hook, and is the data of the templates. Exactly one of Flux and ArgoCD is
// set.
type Hook struct {
	// Target is the Kustomization or Application whose syncs the Job checks.
	Target types.NamespacedName
	// Namespace is where the Job runs.
	Namespace   string
	Image       string
	PullSecrets []string
	// Dir is the folder of the generated files, relative to the repository's root.
	Dir string
	// Command generates the files again. It is one line, which a comment in kustomization.yaml records.
	Command string
	// Args are added to the Job's command line.
	Args []string
	// Providers lists, by API group, further resources that the Job may get.
	Providers map[string][]string
	// MachineKinds are the custom resources of the setting machineKinds, which the Job may get too.
	MachineKinds []model.GroupKind
	// Ports are further TCP ports that the Job may connect to, on any host.
	Ports   []int
	Servers []Server
	Flux    *Flux
	ArgoCD  *ArgoCD
}

// Server is a group of pods that the Job connects to.
type Server struct {
	Namespace, Name string
	Labels          map[string]string
	Port            int32
	Ingress         Ingress
}

// Ingress says whether a server's current NetworkPolicies admit the Job. A policy is added only if they
// deny it, because the first policy that selects a pod cuts off all other clients.
type Ingress int

// The states of Ingress.
const (
	IngressAllowed Ingress = iota
	IngressDenied
	IngressUnknown
)

// Flux holds the settings of a Flux preflight.
type Flux struct {
	Source model.Reference
	// Namespace is where source-controller runs.
	Namespace string
	// Labels assign the Kustomization that runs the Job to a shard.
	Labels map[string]string
	// ServiceAccount is the account that Flux impersonates to apply the Job, if any.
	ServiceAccount string
	// Secrets lists, by namespace, the Secrets that hold variables or Helm values.
	Secrets map[string][]string
	// Fetch is true if the Job downloads charts. ChartCredentials may name a Secret with the logins.
	Fetch            bool
	ChartCredentials string
	// ApprovalsDir must be in the artifact. IgnoreFile is the content of the repository's .sourceignore.
	ApprovalsDir, IgnoreFile string
	// KeepsObjectsOnRemoval is true if removing the target is known to leave its clusters running.
	KeepsObjectsOnRemoval bool
	// Descendants are the Kustomizations below the target that must wait for the preflight too.
	Descendants []types.NamespacedName
}

// ArgoCD holds the settings of an Argo CD preflight.
type ArgoCD struct {
	Server *url.URL
	// ServerName is the name in the certificate, if it is not the host of Server.
	ServerName string
	Project    string
	// Namespace and Service locate argocd-server.
	Namespace, Service string
	// Account is the application controller's ServiceAccount, if it needs a Role to create the Job.
	Account string
	CA      CA
	// CASecret and CAKey say where in Namespace a SecretCA is copied from.
	CASecret, CAKey string
	// Pattern matches the names of the Applications that share the hook. It is "" for a single one.
	Pattern string
	// Set is true if the hook's target is an ApplicationSet.
	Set bool
	// MutatingVersion is the API version of the cluster's MutatingAdmissionPolicies, if known.
	MutatingVersion string
	// ReportOnly keeps the admission policies from refusing or changing anything.
	ReportOnly bool
	// ApprovalsElsewhere is the setting approvalsDir, if that keeps approvals out of a single Application's hook.
	ApprovalsElsewhere string
	// Sources are those of the gated Applications. HookSource is the one to add for the hook, as far as it is known.
	Sources    []GitSource
	HookSource GitSource
}

// GitSource has the repoURL and the targetRevision of an Application's source.
type GitSource struct{ URL, Revision string }

// CA is what the Job verifies Argo CD's certificate with.
type CA string

// The kinds of CA.
const (
	// SecretCA is ca.crt in the Job's Secret.
	SecretCA CA = "secret"
	// ServiceCA is OpenShift's service CA, which it publishes and rotates in every namespace.
	ServiceCA CA = "service"
	// SystemCA means the public certificate authorities.
	SystemCA CA = "system"
)

// JobName returns the name of the Job, and of its ServiceAccount, for a Kustomization or Application.
func JobName(target string) string { return shorten("rollout-pin-" + target) }

// BarrierNames returns the names of the Jobs that keep Argo CD from reading a stale result.
// templates/barrier.yaml.tmpl says how.
func BarrierNames(target string) []string {
	return []string{shorten(barrierPrefix + target), shorten("second-" + barrierPrefix + target)}
}

// IsBarrier reports whether name is that of a barrier Job, possibly with a kustomize prefix or suffix.
func IsBarrier(name string) bool { return strings.Contains(name, barrierPrefix) }

// globalName returns a name for objects outside the Job's namespace that cannot collide with another
// hook's.
func (h Hook) globalName() string { return globalPrefix + h.Namespace + "." + shorten(h.Target.Name) }

// shorten makes a name valid for a Job, a label value and an Argo CD role. A name that is too long or
// has dots gets a hash, so that it stays unique.
func shorten(name string) string {
	if len(name) <= maxNameLength && !strings.Contains(name, ".") {
		return name
	}
	sum := sha256.Sum256([]byte(name))
	return fmt.Sprintf("%s-%x", strings.ReplaceAll(name[:min(len(name), maxNameLength-9)], ".", "-"), sum[:4])
}
