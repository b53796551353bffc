package cli

import (
	"flag"
	"fmt"
	"math/rand/v2"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/e2e/sweep"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/e2e/internal/fixture"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/e2e/internal/program"
)

var secretSeed = flag.Uint64("secret-seed", 1, "seed of TestPlantedCredentials")

// In the shapes, SIDE differs between old and new, NAME is the name of a credential, and
// VALUE is the credential.
const plantedPool = `apiVersion: cluster.x-k8s.io/v1beta2
kind: MachineDeployment
metadata: {name: web, namespace: default}
spec:
  clusterName: shop
  replicas: 3
  selector: {}
  template:
    spec:
      clusterName: shop
      version: v1.32.1
      failureDomain: zone-SIDE
      bootstrap: {configRef: {apiGroup: bootstrap.cluster.x-k8s.io, kind: %[1]s, name: web-SIDE}}
      infrastructureRef: {apiGroup: infrastructure.cluster.x-k8s.io, kind: %[3]s, name: web-SIDE}
---
apiVersion: bootstrap.cluster.x-k8s.io/v1beta2
kind: %[1]s
metadata: {name: web-SIDE, namespace: default}
spec: {template: {spec: %[2]s }}
---
apiVersion: infrastructure.cluster.x-k8s.io/v1beta1
kind: %[3]s
metadata: {name: web-SIDE, namespace: default}
spec: {template: {spec: %[4]s }}
`

func poolWith(bootstrapKind, bootstrap, machineKind, machine string) string {
	return fmt.Sprintf(plantedPool, bootstrapKind, bootstrap, machineKind, machine)
}

func machineWith(kind, spec string) string {
	return poolWith("KubeadmConfigTemplate", "{}", kind, spec)
}

// clusterWith passes the credential as a variable to a command.
func clusterWith(t *testing.T, variable string) string {
	text, err := os.ReadFile("../../../testdata/cases/check-topology/secret-registry-auth-variable/new.yaml")
	require.NoError(t, err)
	return strings.NewReplacer("registryAuth", variable, "Zebra2Quilt", `"VALUE"`, "name: md-0", "name: md-0\n        failureDomain: zone-SIDE").Replace(string(text))
}

type credentialShape struct {
	name string
	// manifests are the input, or the template of a chart with these values.
	manifests, values string
}

func credentialShapes(t *testing.T) []credentialShape {
	return []credentialShape{
		{name: "OpenStack metadata", manifests: machineWith("OpenStackMachineTemplate", `{serverMetadata: [{key: NAME, value: "VALUE"}]}`)},
		{name: "GCP metadata", manifests: machineWith("GCPMachineTemplate", `{additionalMetadata: [{key: NAME, value: "VALUE"}, {key: startup-script, value: "VALUE"}]}`)},
		{name: "Azure extension", manifests: machineWith("AzureMachineTemplate", `{vmExtensions: [{name: a, protectedSettings: {workspace: "VALUE"}}]}`)},
		{name: "copy in a tag", manifests: machineWith("AWSMachineTemplate", `{additionalTags: {NAME: "VALUE", agent: "id-VALUE"}}`)},
		{name: "copy of a command", manifests: poolWith("KubeadmConfigTemplate", `{preKubeadmCommands: ["login --password VALUE"]}`, "AWSMachineTemplate", `{additionalTags: {agent: "VALUE"}}`)},
		{name: "Talos patch", manifests: poolWith("TalosConfigTemplate", `{configPatches: [{op: add, path: /machine/registries/config/a/auth/NAME, value: "VALUE"}]}`, "AWSMachineTemplate", "{}")},
		{name: "script and key", manifests: machineWith("HetznerBareMetalMachineTemplate", `{installImage: {postInstallScript: "echo VALUE"}, hostKey: "VALUE"}`)},
		{name: "named variable", manifests: clusterWith(t, "registryAuth")},
		{name: "variable in a command", manifests: clusterWith(t, "login")},
		{name: "Helm value", manifests: machineWith("AWSMachineTemplate", `{additionalTags: {agent: "{{ .Values.agent.NAME }}"} }`), values: `agent: {NAME: "VALUE"}`},
	}
}

// randomCredential is one word, since a report shows no longer text anyway.
func randomCredential(random *rand.Rand) string {
	const lower, upper, digits = "abcdefghijklmnopqrstuvwxyz", "ABCDEFGHIJKLMNOPQRSTUVWXYZ", "0123456789"
	alphabets := []string{lower + upper + digits, "abcdef" + digits, lower + digits + "_~+%/"}
	alphabet := alphabets[random.IntN(len(alphabets))]
	word := []byte{'q', digits[random.IntN(len(digits))]}
	for range 16 + random.IntN(24) {
		word = append(word, alphabet[random.IntN(len(alphabet))])
	}
	return string(word)
}

// TestPlantedCredentials searches every output of every command that reads manifests.
func TestPlantedCredentials(t *testing.T) {
	random := rand.New(rand.NewPCG(*secretSeed, 0))
	names := []string{"password", "apiToken", "DB_PASS", "registryAuth", "client_secret", "licenseKey"}
	for _, shape := range sweep.Sample(t, credentialShapes(t), func(s credentialShape) string { return s.name }) {
		t.Run(shape.name, func(t *testing.T) {
			t.Chdir(t.TempDir())
			var p plant
			name := names[random.IntN(len(names))]
			for _, side := range []string{"old", "new"} {
				value := randomCredential(random)
				p.values = append(p.values, value)
				files := "-- SIDE/all.yaml --\n" + shape.manifests
				if shape.values != "" {
					files = "-- SIDE/Chart.yaml --\n{apiVersion: v2, name: a, version: 1.0.0}\n-- SIDE/values.yaml --\n" + shape.values + "\n-- SIDE/templates/all.yaml --\n" + shape.manifests
				}
				fixture.Unpack(t, ".", strings.NewReplacer("SIDE", side, "NAME", name, "VALUE", value).Replace(files))
			}
			search := func(stdin, line string) string {
				got := program.RunPiped(t, stdin, line)
				assert.NotEqual(t, program.ExitFailed, got.Code, "%s\n%s", line, got.Stderr)
				// Markdown and HTML escape some characters of a value.
				p.absentFrom(t, strings.NewReplacer(`\`, "", "&#43;", "+", "%25", "%").Replace(got.Stdout+got.Stderr), line)
				p.absentFrom(t, got.Stdout+got.Stderr, line)
				return got.Stdout
			}
			everyFormat := func(line string) {
				command, _, _ := strings.Cut(line, " ")
				for _, format := range program.FormatNames(command) {
					if !strings.Contains(line, "--since") || format != "html" && format != "mermaid" {
						search("", line+" -o "+format)
					}
				}
			}
			assert.Contains(t, search("", "check -f new --base old -o json"), `"to": "zone-new"`, "other values stay visible")
			everyFormat("check -f new --base old --require-approval")
			search("", "snapshot -f new")
			search("", "approve -f new --base old --reason planned")
			approvals, err := filepath.Glob("rollout-approvals/*")
			require.NoError(t, err)
			require.NotEmpty(t, approvals)
			for _, file := range approvals {
				text, err := os.ReadFile(file)
				require.NoError(t, err)
				p.absentFrom(t, string(text), file)
			}
			require.NoError(t, os.RemoveAll("rollout-approvals"))
			if shape.values != "" { // the other commands take rendered manifests
				return
			}
			everyFormat("explain -f new")
			everyFormat("explain -f new --since old")
			search(resourceListOf(t, "new/all.yaml"), "fn")
			search("", "lint -f new")
			// Renders are compared object by object, so both sides need the same names.
			old, err := os.ReadFile("old/all.yaml")
			require.NoError(t, err)
			require.NoError(t, os.WriteFile("old/all.yaml", []byte(strings.ReplaceAll(string(old), "web-old", "web-new")), 0o600))
			everyFormat("render-version diff old new --base-version 1 --head-version 1")
		})
	}
}

// resourceListOf gates the manifests of a file against the folder old, and returns no items.
func resourceListOf(t *testing.T, file string) string {
	text, err := os.ReadFile(file)
	require.NoError(t, err)
	list := "apiVersion: config.kubernetes.io/v1\nkind: ResourceList\n" +
		"functionConfig: {apiVersion: v1, kind: ConfigMap, metadata: {name: gate}, data: {noRollout: 'true', base: old, emit: none}}\nitems:\n"
	for document := range strings.SplitSeq(string(text), "---\n") {
		list += "- " + strings.ReplaceAll(strings.TrimSpace(document), "\n", "\n  ") + "\n"
	}
	return list
}
