package install

import (
	"bytes"
	"embed"
	"encoding/json"
	"fmt"
	"io"
	"path"
	"slices"
	"strconv"
	"strings"
	"text/template"

	"sigs.k8s.io/yaml"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/embedded"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/shell"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/hooks"
)

//go:embed templates
var templates embed.FS

// Generate returns the manifests of a preflight Job, with its RBAC and NetworkPolicies, and the
// instructions for installing them.
func (h Hook) Generate() (files []File, instructions string, err error) {
	t, err := h.parseTemplates()
	if err != nil {
		return nil, "", err
	}

	files = h.files()
	for i, file := range files {
		var out bytes.Buffer
		if err := t.ExecuteTemplate(&out, file.template+".tmpl", h); err != nil {
			return nil, "", err
		}
		files[i].Path = path.Join(h.Dir, file.Path)
		files[i].Content = embedded.Text(out.Bytes())
	}

	var out strings.Builder
	err = t.ExecuteTemplate(&out, "instructions.tmpl", h)
	return files, embedded.Text(out.String()), err
}

// files lists the files to generate, without their content. An Optional file is one that the user does
// not apply with the others, such as a Job that is the input of a Helm chart.
func (h Hook) files() []File {
	files := []File{
		{Path: "kustomization.yaml", template: "kustomization.yaml"},
		{Path: "install.yaml", template: "install.yaml"},
		{Path: "hook/" + JobFile, template: jobTemplate, Optional: h.isShared()},
	}
	if h.ArgoCD != nil {
		files = append(files, h.argoFiles()...)
	}
	if len(h.serverPolicies(IngressUnknown)) > 0 {
		files = append(files, File{Path: "source-access.yaml", template: "source-access.yaml", Optional: true})
	}
	return files
}

func (h Hook) parseTemplates() (*template.Template, error) {
	rules, err := h.Rules()
	if err != nil {
		return nil, err
	}
	rulesText, err := yaml.Marshal(rules)
	if err != nil {
		return nil, err
	}

	return template.New("").Funcs(template.FuncMap{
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
		"shell":                  shell.Quote,
		"sharedRelease":          func() string { return hooks.SharedHookRelease },
		"approvalsDir":           h.SharedApprovalsDir,
		"approvalsDirAnnotation": func() string { return hooks.ApprovalsDirAnnotation },
		"globalName":             h.globalName,
		"preflightName":          func() string { return hooks.RunnerName(h.Target.Name) },
		"ports":                  h.egressPorts,
		"policies":               func() []serverPolicy { return h.serverPolicies(IngressDenied) },
		"optionalPolicies":       func() []serverPolicy { return h.serverPolicies(IngressUnknown) },
		"jsonpathKey":            func(key string) string { return strings.ReplaceAll(key, ".", `\.`) },
	}).ParseFS(templates, "templates/*")
}

// serverPolicy is a NetworkPolicy that admits the Job to a server.
type serverPolicy struct {
	Server
	PolicyName, JobNamespace string
}

// serverPolicies returns a NetworkPolicy that admits the Job for each server, such as source-controller,
// in the given state. Those for IngressDenied are needed. For IngressUnknown, the user decides.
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
