package check

import (
	"fmt"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/rollout-pin/kubectl-rollout-pin/plugin/e2e/internal/fixture"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/e2e/internal/program"
)

// addOnWithEncryptedFile is a HelmRelease, and a Secret whose whole values file is encrypted.
func addOnWithEncryptedFile(ciphertext string) string {
	return addOnRelease(valuesSecret) + fmt.Sprintf(`---
apiVersion: v1
kind: Secret
metadata: {name: credentials, namespace: addons}
stringData: {values.yaml: "ENC[AES256_GCM,data:%s,iv:AAAA,tag:AAAA,type:str]"}
sops: {version: 3.9.0}
`, ciphertext)
}

func TestEditOfAnAddOnsEncryptedValuesFile(t *testing.T) {
	const (
		namespace = "\napiVersion: v1\nkind: Namespace\nmetadata:\n  name: "
		configMap = "\napiVersion: v1\nkind: ConfigMap\nmetadata:\n  namespace: shop-pools\n  name: "
		skippable = "{{ if not .Values.skip }}" + namespace + "shop-pools\n{{ end }}"
	)
	encrypted := addOnWithEncryptedFile("AAAA")
	for name, tc := range map[string]struct {
		template, before string
		wantCode         int
	}{
		"a Namespace that is on by default":  {template: skippable, before: encrypted, wantCode: 1},
		"the file is new":                    {template: skippable, before: addOnRelease(), wantCode: 1},
		"a Namespace that is off by default": {template: "{{ if .Values.create }}" + namespace + "shop-pools\n{{ end }}", before: encrypted, wantCode: 1},
		"a Namespace with a default name":    {template: namespace + "{{ .Values.team | default `shop-pools` }}", before: encrypted, wantCode: 1},
		"a ConfigMap that is off by default": {template: "{{ if .Values.create }}" + configMap + "shop-config\n{{ end }}", before: encrypted, wantCode: 1},
		"a Namespace that no value affects":  {template: namespace + "shop-pools", before: encrypted},
		"a Namespace without pools":          {template: "{{ if not .Values.skip }}" + namespace + "agent\n{{ end }}", before: encrypted},
	} {
		t.Run(name, func(t *testing.T) {
			editAddOn(t, addOnChart("1.0.0", tc.template), tc.before, addOnWithEncryptedFile("BBBB"))
			for _, mode := range []string{"--changed-only=false", "--changed-only"} {
				got := gateAddOn(t, mode)
				require.Equal(t, tc.wantCode, got.Code, "%s:\n%s%s", mode, got.Stdout, got.Stderr)
			}
			if tc.wantCode == 0 {
				return
			}

			approved := program.Run(t, "approve", "-f", ".", "--base-ref", "main", "--source", "https://charts.example.com=.copies", "--reason", "reviewed")
			require.Zero(t, approved.Code, approved.Stderr)
			assert.Zero(t, gateAddOn(t).Code)

			fixture.Unpack(t, ".", addOnWithEncryptedFile("CCCC"))
			assert.Equal(t, 1, gateAddOn(t).Code, "the approval covers only one ciphertext")
		})
	}
}

// No Secret and no rendered object changes here, so nothing else makes --changed-only render the pool.
func TestChangedOnlyFindsThePoolsInAnOptionalNamespace(t *testing.T) {
	const application = `-- addons/agent.yaml --
apiVersion: argoproj.io/v1alpha1
kind: Application
metadata: {name: agent, namespace: argocd}
spec:
  source: {repoURL: "https://git.example.com/fleet", path: .copies/agent-1.0.0, helm: {valueFiles: ["secrets://secret.yaml"]}}
  destination: {server: "https://kubernetes.default.svc", namespace: addons}
  syncPolicy: {automated: {prune: true}}
-- .copies/agent-1.0.0/secret.yaml --
data: ENC[AES256_GCM,data:%s,iv:AAAA,tag:AAAA,type:str]
sops: {version: 3.9.0}
`
	chart := addOnChart("1.0.0", "{{ if not .Values.skip }}\napiVersion: v1\nkind: Namespace\nmetadata:\n  name: shop-pools\n{{ end }}")
	for name, tc := range map[string]struct{ before, after string }{
		"another values Secret": {before: addOnRelease(valuesSecret), after: addOnRelease("valuesFrom: [{kind: Secret, name: other}]")},
		"an encrypted file":     {before: fmt.Sprintf(application, "AAAA"), after: fmt.Sprintf(application, "BBBB")},
	} {
		t.Run(name, func(t *testing.T) {
			editAddOn(t, chart, tc.before, tc.after)
			for _, mode := range []string{"--changed-only=false", "--changed-only"} {
				got := gateAddOn(t, mode)
				assert.Equal(t, 1, got.Code, mode)
				assert.Regexp(t, `existence\s+of\s+a\s+Namespace`, got.Stdout, mode)
			}
		})
	}
}
