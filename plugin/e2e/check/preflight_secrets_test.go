package check

import (
	"encoding/base64"
	"fmt"
	"net/http"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
)

// generatedVariables has a nested Kustomization, whose variables come from an encrypted env file and a
// literal. It ends where the manifests of that Kustomization begin.
const generatedVariables = `apiVersion: kustomize.toolkit.fluxcd.io/v1
kind: Kustomization
metadata: {name: nested, namespace: flux-system}
spec:
  path: ./nested
  sourceRef: {kind: GitRepository, name: fleet}
  postBuild: {substituteFrom: [{kind: Secret, name: variables}]}
-- pools/kustomization.yaml --
resources: [web.yaml]
generatorOptions: {disableNameSuffixHash: true}
secretGenerator:
- {name: variables, namespace: flux-system, envs: [secret.env], literals: [VERSION=v1.32.4]}
-- pools/secret.env --
BOOT_DATA=ENC[AES256_GCM,data:AAAA,iv:AAAA,tag:AAAA,type:str]
sops_mac=ENC[AES256_GCM,data:AAAA,iv:AAAA,tag:AAAA,type:str]
sops_version=3.9.0
-- nested/web.yaml --
`

func TestAFluxJobReadsTheDecryptedCopyOfAGeneratedSecret(t *testing.T) {
	encode := func(text string) string { return base64.StdEncoding.EncodeToString([]byte(text)) }
	decrypted := replying(http.StatusOK, fmt.Sprintf(
		`{"apiVersion": "v1", "kind": "Secret", "metadata": {"name": "variables", "namespace": "flux-system"}, "data": {"BOOT_DATA": %q, "VERSION": %q}}`,
		encode("web"), encode("v1.32.4")))
	files := generatedVariables + strings.NewReplacer("v1.32.4", "${VERSION}", "dataSecretName: web", "dataSecretName: ${BOOT_DATA}").Replace(hookPool)
	const usesLiveValues = "Warning: Secret flux-system/variables is encrypted"

	for _, test := range []struct {
		name, files string
		liveSecret  http.Handler
		wantCode    int
		// wantLiveValues is true if the log says that the Job used the values in the cluster.
		wantLiveValues bool
	}{
		{name: "nothing changes", files: files, liveSecret: decrypted, wantLiveValues: true},
		{name: "the literal beside the encrypted file changes", files: strings.Replace(files, "=v1.32.4", "=v1.32.9", 1), liveSecret: decrypted, wantCode: 1},
		{name: "the role cannot read the Secret", files: files, liveSecret: replying(http.StatusForbidden, ""), wantCode: 1},
		{name: "the role cannot read a Secret whose encrypted values no pool uses", files: generatedVariables + hookPool, liveSecret: replying(http.StatusForbidden, "")},
	} {
		t.Run(test.name, func(t *testing.T) {
			scene := newHookScene(t, test.files)
			scene.faults.Store("/api/v1/namespaces/flux-system/secrets/variables", test.liveSecret)

			got := scene.run(t, "flux", "pools")

			assert.Equal(t, test.wantCode, got.Code, got.Stdout+got.Stderr)
			assert.Equal(t, test.wantLiveValues, strings.Contains(got.Stdout, usesLiveValues), got.Stdout)
		})
	}
}
