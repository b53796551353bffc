package livetest

import (
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/e2e/phrase"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/e2e/realtest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/e2e/waittest"
)

// operator installs a preflight from an empty repository. No controller runs, so the
// objects carry the status that controllers would write.
type operator struct {
	*plane
	t *testing.T
	// target is the flag that names the gated object, with its value.
	target []string
}

func newOperator(t *testing.T, target ...string) operator {
	o := operator{plane: start(t), t: t, target: target}
	t.Chdir(t.TempDir())
	return o
}

// define installs CRDs without schemas, given as KIND.GROUP/VERSION.
func (o operator) define(labels string, kinds ...string) {
	var stream strings.Builder
	for _, name := range kinds {
		kind, api, _ := strings.Cut(name, ".")
		group, version, _ := strings.Cut(api, "/")
		plural := strings.Replace(strings.ToLower(kind)+"s", "rys", "ries", 1)
		fmt.Fprintf(&stream, `---
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata: {name: %s.%s, labels: {%s}}
spec:
  group: %[2]s
  scope: Namespaced
  names: {kind: %[4]s, plural: %[1]s}
  versions: [{name: %[5]s, served: true, storage: true, schema: {openAPIV3Schema: {type: object, x-kubernetes-preserve-unknown-fields: true}}}]
`, plural, group, labels, kind, version)
	}
	o.kubectl(stream.String(), "apply", "-f", "-")
	o.kubectl(stream.String(), "wait", "--for=condition=Established", "-f", "-")
}

func (o operator) kubectl(stdin string, args ...string) string {
	o.t.Helper()
	return o.shell(stdin, `kubectl "$@"`, args...)
}

func (o operator) shell(stdin, script string, args ...string) string {
	o.t.Helper()
	cmd := exec.Command("bash", append([]string{"-euo", "pipefail", "-c", script, "bash"}, args...)...)
	cmd.Env = append(os.Environ(), "KUBECONFIG="+o.admin, "HOME="+filepath.Dir(o.admin), "PATH="+realtest.Kube(o.t)+string(os.PathListSeparator)+os.Getenv("PATH"))
	cmd.Stdin = strings.NewReader(stdin)
	out, err := cmd.CombinedOutput()
	require.NoError(o.t, err, "%s %v\n%s", script, args, out)
	return string(out)
}

func (o operator) put(manifests string) {
	o.t.Helper()
	o.kubectl(manifests, "apply", "--server-side", "--force-conflicts", "-f", "-")
}

func (o operator) patch(namespace, object, patch string) {
	o.t.Helper()
	o.kubectl("", "patch", "-n", namespace, object, "--type=merge", "-p", patch)
}

// generate runs preflight init, and returns its notes and instructions.
func (o operator) generate(controller string, flags ...string) string {
	o.t.Helper()
	r := run(o.t, append(append([]string{"preflight", "init", controller, "--kubeconfig", o.admin, "--image", "rp:1", "--overwrite"}, o.target...), flags...)...)
	require.Equal(o.t, 0, r.code, r.errOut)
	return r.errOut + r.out
}

// install also applies the files.
func (o operator) install(controller string, flags ...string) string {
	o.t.Helper()
	printed := o.generate(controller, flags...)
	o.shell("", "kubectl apply -k rollout-pin/*")
	return printed
}

func (o operator) files() string {
	return o.shell("", "cat rollout-pin/*/install.yaml rollout-pin/*/hook/job.yaml")
}

// initWarnings returns the warnings in the output of preflight init that have all the names.
func initWarnings(printed string, names ...string) []string {
	return waittest.LinesWith(printed, append(names, phrase.InitWarning)...)
}

// server is a Service with a Deployment behind it.
func server(namespace, name, metadata, selector, ports, container string) string {
	return fmt.Sprintf(`---
apiVersion: v1
kind: Service
metadata: {namespace: %s, name: %s, %s}
spec: {selector: {%s}, ports: [%s]}
---
apiVersion: apps/v1
kind: Deployment
metadata: {namespace: %[1]s, name: %[2]s}
spec:
  selector: {matchLabels: {%[4]s}}
  template:
    metadata: {labels: {%[4]s}}
    spec: {containers: [{name: main, image: main, %[6]s}]}
`, namespace, name, metadata, selector, ports, container)
}

func namespaces(names ...string) (stream string) {
	for _, name := range names {
		stream += "---\napiVersion: v1\nkind: Namespace\nmetadata: {name: " + name + "}\n"
	}
	return stream
}

// ownNamespaceOnly is the policy by which Flux admits only its own pods.
func ownNamespaceOnly(namespace string) string {
	return `---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: {namespace: ` + namespace + `, name: allow-egress}
spec: {podSelector: {}, policyTypes: [Ingress, Egress], ingress: [{from: [{podSelector: {}}]}], egress: [{}]}
`
}
