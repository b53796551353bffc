package cli

import (
	"maps"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/rollout-pin/kubectl-rollout-pin/plugin/e2e/internal/fixture"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/e2e/internal/program"
)

// keyTrace is short, so that it also shows a token that a report has cut off.
const keyTrace = "q7zk2v"

var tokenKeys = map[string]string{
	"GitHub":         "ghp_" + strings.Repeat(keyTrace, 6),
	"Vault":          "hvs." + strings.Repeat(keyTrace, 4),
	"bootstrap":      "abcdef." + keyTrace + "0123" + keyTrace,
	"JSON web token": "eyJhbGciOiJub25lIn0.eyJzdWIiOiJhIn0." + strings.Repeat(keyTrace, 7),
}

const keyedPool = fixture.ZonedPool + "a\n"

const keyedTemplate = `---
apiVersion: infrastructure.cluster.x-k8s.io/v1beta2
kind: DockerMachineTemplate
metadata: {name: shop, namespace: default, labels: {KEY: a}}
spec: {template: {spec: {tags: {KEY: {size: small, password: hunter2}}}}}
`

// inKeyedFiles writes manifests that use a key in known and unknown fields.
func inKeyedFiles(t *testing.T, key string) {
	t.Helper()
	t.Chdir(t.TempDir())
	resized := strings.NewReplacer("small", "large", "Template, name: shop", "Template, name: next", "{name: shop,", "{name: next,")
	for name, text := range map[string]string{
		"old.yaml":       keyedPool + keyedTemplate,
		"resized.yaml":   resized.Replace(keyedPool + keyedTemplate),
		"unknown.yaml":   keyedPool + "      KEY: a\n  KEY: b\n  colour: red\n" + strings.ReplaceAll(keyedTemplate, "small", "large"),
		"duplicate.yaml": keyedPool + "  KEY: a\n  KEY: b\n",
		"settings.yaml":  "KEY: a\n",
	} {
		writeKeyed(t, name, text, key)
	}
}

func TestNoFormatShowsATokenThatIsAKey(t *testing.T) {
	for name, token := range tokenKeys {
		t.Run(name, func(t *testing.T) {
			inKeyedFiles(t, token)
			for _, line := range []string{
				"check -f unknown.yaml --base old.yaml",
				"check -f resized.yaml --base old.yaml --require-approval",
				"check -f duplicate.yaml --base old.yaml",
				"explain -f old.yaml --config settings.yaml",
				"render-version diff old.yaml unknown.yaml",
				"render-version diff old.yaml duplicate.yaml",
			} {
				var all strings.Builder
				for _, format := range program.FormatNames(strings.Fields(line)[0]) {
					got := program.RunPiped(t, "", line+" -o "+format)
					assert.NotContains(t, got.Stdout+got.Stderr, keyTrace, "%s -o %s", line, format)
					all.WriteString(got.Stdout + got.Stderr)
				}
				assert.Contains(t, all.String(), "REDACTED", "%s must mention the key", line)
			}
		})
	}
}

func TestBaselineMatchesWithoutTheSecretKey(t *testing.T) {
	for name, key := range map[string]string{"a token": tokenKeys["GitHub"], "an assignment": "password=" + keyTrace} {
		t.Run(name, func(t *testing.T) {
			inKeyedFiles(t, key)
			const check = "check -f unknown.yaml --base old.yaml --fail-on warning -o json"
			failed := program.RunPiped(t, "", check)
			require.Equal(t, program.ExitFindings, failed.Code)
			assert.NotContains(t, failed.Stdout, keyTrace)

			program.RunPiped(t, "", check+" --write-baseline baseline.yaml")
			baseline, err := os.ReadFile("baseline.yaml")
			require.NoError(t, err)
			assert.NotContains(t, string(baseline), keyTrace)
			assert.Contains(t, string(baseline), "spec.colour")
			assert.Equal(t, program.ExitOK, program.RunPiped(t, "", check+" --baseline baseline.yaml").Code)
		})
	}
}

func TestBaselineOfOneSecretKeyDoesNotCoverAnother(t *testing.T) {
	for name, key := range map[string]string{"a token": tokenKeys["GitHub"], "an assignment": "password=" + keyTrace} {
		t.Run(name, func(t *testing.T) {
			inKeyedFiles(t, key)
			const check = "check -f - --base old.yaml --fail-on warning -o json"
			oneKey := keyedPool + "  " + key + ": a\n"
			program.RunPiped(t, oneKey, check+" --write-baseline baseline.yaml")
			require.Equal(t, program.ExitOK, program.RunPiped(t, oneKey, check+" --baseline baseline.yaml").Code)

			got := program.RunPiped(t, oneKey+"  "+key+"2: a\n", check+" --baseline baseline.yaml")
			assert.Equal(t, program.ExitFindings, got.Code)

			require.NoError(t, os.WriteFile("report.json", []byte(got.Stdout), 0o600))
			merged := program.RunPiped(t, "", "report merge report.json --fail-on warning")
			assert.Equal(t, program.ExitFindings, merged.Code, merged.Stderr)
		})
	}
}

func TestSnapshotComparesTokenKeysWithoutStoringThem(t *testing.T) {
	for name, token := range tokenKeys {
		t.Run(name, func(t *testing.T) {
			inKeyedFiles(t, token)
			snapshot := program.RunPiped(t, "", "snapshot -f old.yaml").Stdout
			assert.NotContains(t, snapshot, keyTrace)
			const check = "check -f - --base old.yaml --fail-on warning"
			same := program.RunPiped(t, snapshot, check)
			assert.Equal(t, program.ExitOK, same.Code)
			assert.Contains(t, same.Stdout, "Nothing rolls in 1 Cluster as far as is known")

			inKeyedFiles(t, strings.ReplaceAll(token, keyTrace, "other1"))
			assert.Equal(t, program.ExitFindings, program.RunPiped(t, snapshot, check).Code, "another token is an edit of the template")
		})
	}
}

// copiedKey is secret only because keyedControlPlane also has it as a password.
const copiedKey = "Zq41" + keyTrace + "Xk7"

const keyedControlPlane = `---
apiVersion: controlplane.cluster.x-k8s.io/v1beta1
kind: KubeadmControlPlane
metadata: {name: shop, namespace: default}
spec:
  version: v1.32.0
  machineTemplate: {infrastructureRef: {apiVersion: infrastructure.cluster.x-k8s.io/v1beta2, kind: DockerMachineTemplate, name: shop}}
  kubeadmConfigSpec:
    users: [{name: core, passwd: ` + copiedKey + `}]
    joinConfiguration: {nodeRegistration: {kubeletExtraArgs: {KEY: a}}}
`

func TestNoFormatShowsASecretKeyAsAFlag(t *testing.T) {
	for name, key := range map[string]string{"GitHub": tokenKeys["GitHub"], "bootstrap": tokenKeys["bootstrap"], "a copy": copiedKey} {
		t.Run(name, func(t *testing.T) {
			t.Chdir(t.TempDir())
			writeKeyed(t, "old.yaml", keyedControlPlane, "node-labels")
			writeKeyed(t, "new.yaml", keyedControlPlane, key)
			const check = "check -f new.yaml --base old.yaml"
			require.Contains(t, program.RunPiped(t, "", check).Stdout, "rollout/unknown-argument")
			for _, format := range program.FormatNames("check") {
				assert.NotContains(t, program.RunPiped(t, "", check+" -o "+format).Stdout, keyTrace, format)
			}

			program.RunPiped(t, "", check+" --write-baseline baseline.yaml")
			baseline, err := os.ReadFile("baseline.yaml")
			require.NoError(t, err)
			assert.NotContains(t, string(baseline), keyTrace)
			assert.Equal(t, program.ExitOK, program.RunPiped(t, "", check+" --baseline baseline.yaml").Code)
		})
	}
}

func TestRenderVersionHidesAPasswordThatIsAlsoAKey(t *testing.T) {
	t.Chdir(t.TempDir())
	writeKeyed(t, "old.yaml", keyedControlPlane, "node-labels")
	writeKeyed(t, "new.yaml", keyedControlPlane, copiedKey)
	for _, format := range program.FormatNames("render-version") {
		got := program.RunPiped(t, "", "render-version diff old.yaml new.yaml -o "+format)
		assert.NotContains(t, got.Stdout, keyTrace, format)
	}
}

func writeKeyed(t *testing.T, file, text, key string) {
	t.Helper()
	require.NoError(t, os.WriteFile(file, []byte(strings.ReplaceAll(text, "KEY", key)), 0o600))
}

// weakKeys are secret although they have no known format.
var weakKeys = map[string]string{
	"an assignment": "password=" + keyTrace,
	"an address":    "https://robot:" + keyTrace + "@example.com",
}

func TestSnapshotComparesSecretKeysWithoutStoringThem(t *testing.T) {
	manifests := keyedPool + keyedTemplate
	for name, key := range weakKeys {
		t.Run(name, func(t *testing.T) {
			t.Chdir(t.TempDir())
			writeKeyed(t, "old.yaml", manifests, key)
			writeKeyed(t, "other.yaml", manifests, strings.ReplaceAll(key, keyTrace, "other1"))
			for _, format := range []string{"configmap", "json"} {
				snapshot := program.RunPiped(t, "", "snapshot -f old.yaml -o "+format).Stdout
				assert.NotContains(t, snapshot, keyTrace)

				for _, check := range []string{"check -f - --base old.yaml", "check -f old.yaml --base -"} {
					same := program.RunPiped(t, snapshot, check+" --no-rollout")
					assert.Equal(t, program.ExitOK, same.Code, same.Stdout)
					assert.Contains(t, same.Stdout, "Nothing rolls in 1 Cluster as far as is known")
				}
				other := program.RunPiped(t, snapshot, "check -f - --base other.yaml --fail-on warning")
				assert.Equal(t, program.ExitFindings, other.Code, "another key is an edit of the template")
			}
		})
	}
}

// inFluxRepository writes a Kustomization that substitutes a Secret's value in the keys of its manifests.
func inFluxRepository(t *testing.T, manifests string) {
	t.Helper()
	t.Chdir(t.TempDir())
	require.NoError(t, os.Mkdir("pools", 0o700))
	writeKeyed(t, "pools/shop.yaml", manifests, `"${TENANT}"`)
	writeKeyed(t, "flux.yaml", `
apiVersion: v1
kind: Secret
metadata: {name: variables, namespace: flux-system}
stringData: {TENANT: KEY}
---
apiVersion: kustomize.toolkit.fluxcd.io/v1
kind: Kustomization
metadata: {name: pools, namespace: flux-system}
spec:
  path: ./pools
  sourceRef: {kind: GitRepository, name: flux-system}
  postBuild: {substituteFrom: [{kind: Secret, name: variables}]}
`, copiedKey)
}

func TestSnapshotStoresNoSecretVariableOfAKey(t *testing.T) {
	inFluxRepository(t, keyedPool+keyedTemplate)
	got := program.RunPiped(t, "", "snapshot -f . -R -o json")
	assert.Contains(t, got.Stdout, "${TENANT}", got.Stderr)
	assert.NotContains(t, got.Stdout, keyTrace)
}

func TestSnapshotKeepsOrdinaryKeys(t *testing.T) {
	for _, key := range []string{"auth:oauth2", "api-key:rotation-90d", "dedicated=gpu", "kubernetes.io/cluster/prod-eu1"} {
		t.Run(key, func(t *testing.T) {
			t.Chdir(t.TempDir())
			writeKeyed(t, "old.yaml", keyedPool+keyedTemplate, key)
			assert.Contains(t, program.RunPiped(t, "", "snapshot -f old.yaml -o json").Stdout, `"`+key+`"`)
		})
	}
}

// nextTemplate gives keyedPool a new template, which has KEY above an encrypted value.
var nextTemplate = strings.NewReplacer(
	"Template, name: shop", "Template, name: next",
	"{name: shop, namespace: default, labels: {KEY: a}}", "{name: next, namespace: default}",
	"password: hunter2", "owner: 'ENC[AES256_GCM,data:a,iv:b,tag:c,type:str]'",
).Replace(keyedPool + keyedTemplate)

// approve approves a change against old.yaml, and returns the content of the one file in the folder approvals.
func approve(t *testing.T, input string) string {
	t.Helper()
	got := program.RunPiped(t, "", "approve "+input+" --base old.yaml --reason kernel --dir approvals")
	files, err := filepath.Glob("approvals/*")
	require.NoError(t, err)
	require.Len(t, files, 1, got.Stderr)
	text, err := os.ReadFile(files[0])
	require.NoError(t, err)
	return string(text)
}

func TestApprovalStoresNoSecretKey(t *testing.T) {
	controlPlane := strings.ReplaceAll(keyedControlPlane, "KEY", "node-labels")
	keys := maps.Clone(weakKeys)
	keys["a copy"] = copiedKey
	for name, key := range keys {
		t.Run(name, func(t *testing.T) {
			t.Chdir(t.TempDir())
			writeKeyed(t, "old.yaml", keyedPool+keyedTemplate+controlPlane, "team")
			writeKeyed(t, "new.yaml", nextTemplate+controlPlane, key)
			assert.NotContains(t, approve(t, "-f new.yaml"), keyTrace)
			got := program.RunPiped(t, "", "check -f new.yaml -f approvals --base old.yaml --require-approval")
			assert.Equal(t, program.ExitOK, got.Code, got.Stdout)
		})
	}
	t.Run("a variable", func(t *testing.T) {
		inFluxRepository(t, nextTemplate)
		writeKeyed(t, "old.yaml", keyedPool+keyedTemplate, "team")
		approval := approve(t, "-f . -R --ignore old.yaml")
		assert.Contains(t, approval, "spec.template.spec.tags.")
		assert.NotContains(t, approval, keyTrace)
	})
}

func TestApprovalMatchesASnapshotThatAddsATokenKey(t *testing.T) {
	for name, token := range tokenKeys {
		t.Run(name, func(t *testing.T) {
			t.Chdir(t.TempDir())
			writeKeyed(t, "old.yaml", keyedPool+keyedTemplate, "team")
			writeKeyed(t, "new.yaml", nextTemplate, token)
			writeKeyed(t, "other-key.yaml", nextTemplate, strings.ReplaceAll(token, keyTrace, "other1"))
			writeKeyed(t, "other-value.yaml", strings.ReplaceAll(nextTemplate, "small", "large"), token)
			assert.NotContains(t, approve(t, "-f new.yaml"), keyTrace)

			for file, want := range map[string]int{"new.yaml": program.ExitOK, "other-key.yaml": program.ExitFindings, "other-value.yaml": program.ExitFindings} {
				snapshot := program.RunPiped(t, "", "snapshot -f "+file).Stdout
				got := program.RunPiped(t, snapshot, "check -f - -f approvals --base old.yaml --require-approval")
				assert.Equal(t, want, got.Code, "%s: %s", file, got.Stdout)
			}
		})
	}
}
