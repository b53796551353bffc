package flux_test

import (
	"encoding/json"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/e2e/pipelinetest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
)

func TestWhatAFluxInstanceGenerates(t *testing.T) {
	const sync = "sync: {url: location, ref: revision, path: pools"
	const git, kustomization = "GitRepository default {interval:1m0s,ref:{name:revision},url:location}", "Kustomization default {interval:10m0s,path:pools,prune:true,sourceRef:{kind:GitRepository,name:default}}"
	patched := func(patch string) string { return sync + "}, kustomize: {patches: [" + patch + "]}" }
	unpruned := []string{git, strings.Replace(kustomization, "true", "false", 1)}
	for name, tc := range map[string]struct {
		spec string
		want []string
	}{
		"nothing without a sync":          {"", nil},
		"a source and its Kustomization":  {sync + "}", []string{git, kustomization}},
		"both under the name of the sync": {sync + ", name: own}", []string{strings.ReplaceAll(git, "default", "own"), strings.ReplaceAll(kustomization, "default", "own")}},
		"an OCIRepository with a tag": {
			sync + ", kind: OCIRepository}", []string{"OCIRepository default {interval:1m0s,ref:{tag:revision},url:location}", strings.Replace(kustomization, "Git", "OCI", 1)},
		},
		"a Bucket with an endpoint": {
			sync + ", kind: Bucket}", []string{"Bucket default {bucketName:revision,endpoint:location,interval:1m0s}", strings.Replace(kustomization, "GitRepository", "Bucket", 1)},
		},
		"after a patch with a target": {patched(`{target: {kind: Kustomization}, patch: '[{"op": "replace", "path": "/spec/prune", "value": false}]'}`), unpruned},
		"after one that names its object": {
			patched(`{patch: '{apiVersion: kustomize.toolkit.fluxcd.io/v1, kind: Kustomization, metadata: {name: default, namespace: default}, spec: {prune: false}}'}`), unpruned,
		},
		"without the patch of a controller": {patched(`{patch: '{apiVersion: apps/v1, kind: Deployment, metadata: {name: helm-controller}}'}`), []string{git, kustomization}},
		"a gap for a patch that fails":      {patched(`{target: {kind: Kustomization}, patch: '[{"op": "remove", "path": "/spec/a/b"}]'}`), []string{"gap"}},
	} {
		t.Run(name, func(t *testing.T) {
			u := unitOf(t, file("flux.yaml", pipelinetest.Object(manifest.FluxInstance, "name: u", tc.spec)))
			var got []string
			for _, o := range u.Objects {
				var spec map[string]any
				require.NoError(t, manifest.Decode(o.Find("spec"), &spec))
				sorted, err := json.Marshal(spec)
				require.NoError(t, err)
				got = append(got, o.Kind+" "+o.Name+" "+strings.ReplaceAll(string(sorted), `"`, ""))
			}
			for range u.Gaps {
				got = append(got, "gap")
			}
			assert.ElementsMatch(t, tc.want, got)
		})
	}
}

func TestTheFolderOfItsSyncIsTheHomeOfAnInstance(t *testing.T) {
	instance := file("flux/a.yaml", pipelinetest.Object(manifest.FluxInstance, "name: u", "sync: {"+fleetURL+", path: prod}"))
	assert.Equal(t, "prod", unitOf(t, instance+file("prod/a.yaml", workers)).ManagementClusterPath)
	assert.Equal(t, "flux", unitOf(t, instance).ManagementClusterPath, "the folder is in another repository")
}
