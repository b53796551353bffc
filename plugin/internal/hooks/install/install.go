// Package install generates the manifests that set up a preflight hook.
package install

import (
	"bytes"
	"crypto/sha256"
	"embed"
	"encoding/json"
	"fmt"
	"io"
	"maps"
	"net/url"
	"path"
	"slices"
	"strconv"
	"strings"
	"text/template"

	rbacv1 "k8s.io/api/rbac/v1"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/yaml"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline/inventory"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/hooks"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/source"
)

//go:embed templates
var templates embed.FS

const (
	// JobLabel is on the pods of a hook. Its value is the Job's name.
	JobLabel = "rollout-pin.dev/preflight"
	// globalPrefix starts the names of objects outside the Job's namespace.
	globalPrefix = "rollout-pin."
	// barrierPrefix starts no name that JobName gives.
	barrierPrefix = "barrier-rollout-pin-"
	// maxName is the length of a label value.
	maxName = 63
)

// Hook describes a preflight hook. Exactly one of Flux and ArgoCD is set.
type Hook struct {
	// Target is the Kustomization or Application to gate.
	Target types.NamespacedName
	// Namespace is where the Job runs.
	Namespace   string
	Image       string
	PullSecrets []string
	// Dir is the folder of the generated files, relative to the repository's root.
	Dir string
	// Args are added to the Job's command line.
	Args []string
	// Providers lists, by API group, further resources that the Job may get.
	Providers map[string][]string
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

// Ingress is what a server's present network policies do with the Job's connections. The
// first policy that selects a pod cuts off all other clients, so one is added only if they are denied.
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
	// Fetch is true if the Job downloads charts, with the logins in the Secret ChartCredentials, if any.
	Fetch            bool
	ChartCredentials string
	// ApprovalsDir must be in the artifact. IgnoreFile is the content of the repository's .sourceignore.
	ApprovalsDir, IgnoreFile string
}

// ArgoCD holds the settings of an Argo CD preflight.
type ArgoCD struct {
	Server *url.URL
	// ServerName is the name in the certificate, if it is not the host of Server.
	ServerName string
	Project    string
	// Namespace and Service are those of argocd-server.
	Namespace, Service string
	// Account is the application controller's, if it needs a Role to create the Job.
	Account string
	CA      CA
	// CASecret and CAKey say where in Namespace a SecretCA is copied from.
	CASecret, CAKey string
	// Pattern matches the names of the Applications that share the hook. It is "" for a single one.
	Pattern string
	// Set is true if the hook's target is an ApplicationSet.
	Set bool
	// MutatingVersion is the one in which the cluster serves MutatingAdmissionPolicies, if that is known.
	MutatingVersion string
	// ReportOnly keeps the admission policies from refusing or changing anything.
	ReportOnly bool
}

// CA is what the Job verifies Argo CD's certificate with.
type CA string

// The kinds of CA.
const (
	// SecretCA is ca.crt in the Job's Secret.
	SecretCA CA = "secret"
	// ServiceCA is OpenShift's, which it publishes and rotates in every namespace.
	ServiceCA CA = "service"
	// SystemCA are the public authorities.
	SystemCA CA = "system"
)

// File is a generated file. Its path is relative to the repository's root.
type File struct {
	Path    string
	Content []byte
	// Optional is true if the instructions say when to apply it.
	Optional bool
	template string
}

// JobName returns the name of the Job, and of its ServiceAccount, for a gated object.
func JobName(target string) string { return shorten("rollout-pin-" + target) }

// BarrierNames returns the names of the Jobs that keep Argo CD from reading a stale result.
// templates/barrier.yaml.tmpl says how.
func BarrierNames(target string) []string {
	return []string{shorten(barrierPrefix + target), shorten("second-" + barrierPrefix + target)}
}

// IsBarrier reports whether a Job has the name of a barrier, to which kustomize may have added.
func IsBarrier(name string) bool { return strings.Contains(name, barrierPrefix) }

// serverPolicy is a NetworkPolicy that admits the Job to a server.
type serverPolicy struct {
	Server
	PolicyName, JobNamespace string
}

// Generate returns the hook's files and the setup instructions.
func (h Hook) Generate() (files []File, instructions string, err error) {
	rules, err := h.Rules()
	if err != nil {
		return nil, "", err
	}
	rulesText, err := yaml.Marshal(rules)
	if err != nil {
		return nil, "", err
	}
	optional := h.serverPolicies(IngressUnknown)
	t, err := template.New("").Funcs(template.FuncMap{
		"yaml":             scalar,
		"rules":            func() string { return strings.TrimSpace(string(rulesText)) },
		"name":             func() string { return JobName(h.Target.Name) },
		"barrierNames":     func() []string { return BarrierNames(h.gatedName()) },
		"jobName":          func() string { return JobName(h.gatedName()) },
		"gatedName":        h.gatedName,
		"gatedCondition":   h.gatedCondition,
		"policyName":       func() string { return globalPrefix + h.Target.Namespace + "." + shorten(h.Target.Name) },
		"roleObject":       h.roleObject,
		"selection":        h.selection,
		"shell":            shellWord,
		"sharedRelease":    func() string { return hooks.SharedHookRelease },
		"globalName":       h.globalName,
		"preflightName":    func() string { return hooks.RunnerName(h.Target.Name) },
		"ports":            h.egressPorts,
		"policies":         func() []serverPolicy { return h.serverPolicies(IngressDenied) },
		"optionalPolicies": func() []serverPolicy { return optional },
		"jsonpathKey":      func(key string) string { return strings.ReplaceAll(key, ".", `\.`) },
	}).ParseFS(templates, "templates/*")
	if err != nil {
		return nil, "", err
	}
	files = []File{
		{Path: "kustomization.yaml", template: "kustomization.yaml"},
		{Path: "install.yaml", template: "install.yaml"},
		{Path: "hook/job.yaml", template: "job.yaml", Optional: h.isShared()},
	}
	if h.ArgoCD != nil {
		files = append(files, h.argoFiles()...)
	}
	if len(optional) > 0 {
		files = append(files, File{Path: "source-access.yaml", template: "source-access.yaml", Optional: true})
	}
	for i, file := range files {
		var out bytes.Buffer
		if err := t.ExecuteTemplate(&out, file.template+".tmpl", h); err != nil {
			return nil, "", err
		}
		files[i].Path, files[i].Content = path.Join(h.Dir, file.Path), out.Bytes()
	}
	var out strings.Builder
	err = t.ExecuteTemplate(&out, "instructions.tmpl", h)
	return files, out.String(), err
}

// globalName keeps objects outside the Job's namespace from colliding with another hook's.
func (h Hook) globalName() string { return globalPrefix + h.Namespace + "." + shorten(h.Target.Name) }

func (h Hook) serverPolicies(ingress Ingress) (policies []serverPolicy) {
	for _, server := range h.Servers {
		if server.Ingress != ingress {
			continue
		}
		name := h.globalName()
		if len(policies) > 0 {
			name += "." + server.Name
		}
		policies = append(policies, serverPolicy{Server: server, PolicyName: name, JobNamespace: h.Namespace})
	}
	return policies
}

// Rules returns the read permissions of check, and those that the hook needs besides.
func (h Hook) Rules() ([]rbacv1.PolicyRule, error) {
	roles, err := source.Roles()
	if err != nil {
		return nil, err
	}
	var role rbacv1.ClusterRole
	if err := yaml.Unmarshal(roles["check.yaml"], &role); err != nil {
		return nil, err
	}
	// A preflight gets its own units by name, and needs no list of all.
	role.Rules = slices.DeleteFunc(role.Rules, func(rule rbacv1.PolicyRule) bool {
		return slices.ContainsFunc(inventory.Kinds, func(gk model.GroupKind) bool { return gk.Group == rule.APIGroups[0] })
	})
	// It forecasts no drains either.
	for i, rule := range role.Rules {
		role.Rules[i].Resources = slices.DeleteFunc(rule.Resources, func(name string) bool { return name == "machinedrainrules" })
	}
	get := map[string][]string{"argoproj.io": {"applications", "applicationsets"}}
	if h.Flux != nil {
		// These are not limited by name, or each new HelmRelease would need an RBAC change.
		get = map[string][]string{
			"":                            {"configmaps"},
			"kustomize.toolkit.fluxcd.io": {"kustomizations"},
			"helm.toolkit.fluxcd.io":      {"helmreleases"},
			"source.toolkit.fluxcd.io":    {"gitrepositories", "ocirepositories", "buckets", "externalartifacts", "helmrepositories", "helmcharts"},
		}
	}
	for group, resources := range h.Providers {
		if !slices.ContainsFunc(role.Rules, func(rule rbacv1.PolicyRule) bool { return getsAll(rule, group) }) {
			get[group] = append(get[group], resources...)
		}
	}
	for _, group := range slices.Sorted(maps.Keys(get)) {
		role.Rules = append(role.Rules, rbacv1.PolicyRule{APIGroups: []string{group}, Resources: get[group], Verbs: []string{"get"}})
	}
	return role.Rules, nil
}

func getsAll(rule rbacv1.PolicyRule, group string) bool {
	return slices.Contains(rule.APIGroups, group) && slices.Contains(rule.Resources, "*") && slices.Contains(rule.Verbs, "get")
}

// egressPorts are the usual ports of the Kubernetes API, and that of Argo CD's address.
func (h Hook) egressPorts() []int {
	ports := append([]int{443, 6443, 8443}, h.Ports...)
	if h.ArgoCD != nil {
		if port, err := strconv.Atoi(h.ArgoCD.Server.Port()); err == nil {
			ports = append(ports, port)
		}
	}
	slices.Sort(ports)
	return slices.Compact(ports)
}

// shorten makes a name that is valid for a Job, a label value and an Argo CD role.
func shorten(name string) string {
	if len(name) <= maxName && !strings.Contains(name, ".") {
		return name
	}
	sum := sha256.Sum256([]byte(name))
	return fmt.Sprintf("%s-%x", strings.ReplaceAll(name[:min(len(name), maxName-9)], ".", "-"), sum[:4])
}

// scalar writes text as a one-line YAML string, quoted where necessary.
func scalar(text string) (string, error) {
	out, err := yaml.Marshal(text)
	if bytes.Count(out, []byte("\n")) > 1 {
		out, err = json.Marshal(text)
	}
	return strings.TrimSpace(string(out)), err
}

// Print writes the manifests that are safe to apply as one YAML stream, with the instructions as a comment.
func Print(w io.Writer, files []File, instructions string) error {
	var out bytes.Buffer
	for line := range strings.Lines("Run this command with --write to create the files. Then:\n\n" + instructions) {
		fmt.Fprintln(&out, strings.TrimSpace("# "+line))
	}
	for _, file := range files {
		if path.Base(file.Path) != "kustomization.yaml" && !file.Optional {
			fmt.Fprintf(&out, "---\n# File: %s\n%s", file.Path, file.Content)
		}
	}
	_, err := out.WriteTo(w)
	return err
}
