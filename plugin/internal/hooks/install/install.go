// Package install generates the manifests that set up a preflight hook: a Job that Flux or Argo CD runs
// to check a revision before it applies it.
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
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/wellknown"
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
	// barrierPrefix starts the names of barrier Jobs. It cannot collide with a name from JobName.
	barrierPrefix = "barrier-rollout-pin-"
	// maxNameLength is the limit for a label value.
	maxNameLength = 63
)

// Hook describes a preflight hook, and is the data of the templates. Exactly one of Flux and ArgoCD is
// set.
type Hook struct {
	// Target is the Kustomization or Application to gate.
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
	// DeliversApprovals makes the chart of a shared hook deliver each Application's approvals. Without
	// it, the chart is that of v0.10.0.
	DeliversApprovals bool
}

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

// JobName returns the name of the Job, and of its ServiceAccount, for a gated object.
func JobName(target string) string { return shorten("rollout-pin-" + target) }

// BarrierNames returns the names of the Jobs that keep Argo CD from reading a stale result.
// templates/barrier.yaml.tmpl says how.
func BarrierNames(target string) []string {
	return []string{shorten(barrierPrefix + target), shorten("second-" + barrierPrefix + target)}
}

// IsBarrier reports whether name is that of a barrier Job, possibly with a kustomize prefix or suffix.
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
		"yaml":                   yamlScalar,
		"rules":                  func() string { return strings.TrimSpace(string(rulesText)) },
		"name":                   func() string { return JobName(h.Target.Name) },
		"barrierNames":           func() []string { return BarrierNames(h.gatedName()) },
		"jobName":                func() string { return JobName(h.gatedName()) },
		"gatedName":              h.gatedName,
		"gatedCondition":         h.gatedCondition,
		"policyName":             func() string { return globalPrefix + h.Target.Namespace + "." + shorten(h.Target.Name) },
		"roleObject":             h.roleObject,
		"rolePolicy":             func() string { return RolePolicy(h.ArgoCD.Project, JobName(h.Target.Name), h.roleObject()) },
		"selection":              h.applicationFlagValue,
		"shell":                  quotePattern,
		"sharedRelease":          func() string { return hooks.SharedHookRelease },
		"approvalsDir":           h.SharedApprovalsDir,
		"approvalsDirAnnotation": func() string { return hooks.ApprovalsDirAnnotation },
		"globalName":             h.globalName,
		"preflightName":          func() string { return hooks.RunnerName(h.Target.Name) },
		"ports":                  h.egressPorts,
		"policies":               func() []serverPolicy { return h.serverPolicies(IngressDenied) },
		"optionalPolicies":       func() []serverPolicy { return optional },
		"jsonpathKey":            func(key string) string { return strings.ReplaceAll(key, ".", `\.`) },
	}).ParseFS(templates, "templates/*")
	if err != nil {
		return nil, "", err
	}

	files = []File{
		{Path: "kustomization.yaml", template: "kustomization.yaml"},
		{Path: "install.yaml", template: "install.yaml"},
		{Path: "hook/job.yaml", template: jobTemplate, Optional: h.isShared()},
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
		files[i].Path = path.Join(h.Dir, file.Path)
		files[i].Content = out.Bytes()
	}

	var out strings.Builder
	err = t.ExecuteTemplate(&out, "instructions.tmpl", h)
	return files, out.String(), err
}

// globalName returns a name for objects outside the Job's namespace that cannot collide with another
// hook's.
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

// Rules returns the RBAC rules of the Job: the read permissions of `check`, adjusted for a hook.
func (h Hook) Rules() ([]rbacv1.PolicyRule, error) {
	roles, err := source.Roles()
	if err != nil {
		return nil, err
	}
	var role rbacv1.ClusterRole
	if err := yaml.Unmarshal(roles["check.yaml"], &role); err != nil {
		return nil, err
	}

	// A preflight gets its Kustomizations or Applications by name, so it need not list them.
	role.Rules = slices.DeleteFunc(role.Rules, func(rule rbacv1.PolicyRule) bool {
		return slices.ContainsFunc(inventory.Kinds, func(gk model.GroupKind) bool { return gk.Group == rule.APIGroups[0] })
	})
	// It does not forecast drains.
	for i, rule := range role.Rules {
		role.Rules[i].Resources = slices.DeleteFunc(rule.Resources, func(name string) bool { return name == "machinedrainrules" })
	}

	get := map[string][]string{wellknown.ArgoGroup: {"applications", "applicationsets"}}
	if h.Flux != nil {
		// These are not limited by name, or each new HelmRelease would need an RBAC change.
		get = map[string][]string{
			"":                           {"configmaps"},
			wellknown.FluxKustomizeGroup: {"kustomizations"},
			wellknown.FluxHelmGroup:      {"helmreleases"},
			wellknown.FluxSourceGroup:    {"gitrepositories", "ocirepositories", "buckets", "externalartifacts", "helmrepositories", "helmcharts"},
		}
	}
	for group, resources := range h.Providers {
		if !slices.ContainsFunc(role.Rules, func(rule rbacv1.PolicyRule) bool { return allowsGetOnGroup(rule, group) }) {
			get[group] = append(get[group], resources...)
		}
	}
	for _, group := range slices.Sorted(maps.Keys(get)) {
		role.Rules = append(role.Rules, rbacv1.PolicyRule{APIGroups: []string{group}, Resources: get[group], Verbs: []string{"get"}})
	}
	return role.Rules, nil
}

func allowsGetOnGroup(rule rbacv1.PolicyRule, group string) bool {
	return slices.Contains(rule.APIGroups, group) && slices.Contains(rule.Resources, "*") && slices.Contains(rule.Verbs, "get")
}

// egressPorts returns the usual ports of the Kubernetes API, the extra ports, and the port of Argo CD's
// address.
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

// shorten makes a name valid for a Job, a label value and an Argo CD role. A name that is too long or
// has dots gets a hash, so that it stays unique.
func shorten(name string) string {
	if len(name) <= maxNameLength && !strings.Contains(name, ".") {
		return name
	}
	sum := sha256.Sum256([]byte(name))
	return fmt.Sprintf("%s-%x", strings.ReplaceAll(name[:min(len(name), maxNameLength-9)], ".", "-"), sum[:4])
}

// yamlScalar writes text as a one-line YAML string, quoted where necessary.
func yamlScalar(text string) (string, error) {
	out, err := yaml.Marshal(text)
	if bytes.Count(out, []byte("\n")) > 1 {
		out, err = json.Marshal(text)
	}
	return strings.TrimSpace(string(out)), err
}

// Print writes the manifests that are not optional as one YAML stream, with the instructions and the
// script as comments.
func Print(w io.Writer, files []File, instructions string) error {
	var out bytes.Buffer
	writeComment(&out, "Run this command with --write to create the files.\n"+instructions)
	for _, file := range files {
		if path.Base(file.Path) == tokenScript {
			writeComment(&out, fmt.Sprintf("\nFile: %s\n%s", file.Path, file.Content))
		}
	}
	for _, file := range files {
		if path.Base(file.Path) != "kustomization.yaml" && !file.Optional {
			fmt.Fprintf(&out, "---\n# File: %s\n%s", file.Path, file.Content)
		}
	}
	_, err := out.WriteTo(w)
	return err
}

func writeComment(out *bytes.Buffer, text string) {
	for line := range strings.Lines(text) {
		fmt.Fprintln(out, strings.TrimSpace("# "+line))
	}
}
