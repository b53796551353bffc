package install

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"go.yaml.in/yaml/v3"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/wellknown"
)

func snapshot(t *testing.T, manifests ...string) *model.Snapshot {
	t.Helper()
	b := model.NewBuilder()
	for _, manifest := range manifests {
		var node yaml.Node
		require.NoError(t, yaml.Unmarshal([]byte(manifest), &node))
		b.Add(model.NewObject(&node, model.Origin{}))
	}
	return b.Snapshot()
}

func deployment(name, image string) string {
	return model.ExampleObject("apps/v1", "Deployment", name, "spec: {template: {spec: {containers: [{name: manager, image: '"+image+"'}]}}}\n")
}

func coreProvider(body string) string {
	return model.ExampleObject("operator.cluster.x-k8s.io/v1alpha2", "CoreProvider", "core", body+"\n")
}

func TestCoreRelease(t *testing.T) {
	schema := "{}"
	for _, key := range []string{"unhealthyExpressions", "checks", "healthCheck", "controlPlane", "topology", "spec"} {
		schema = "{properties: {" + key + ": " + schema + "}}"
	}
	crd := func(schema string) string {
		return model.ExampleObject("apiextensions.k8s.io/v1", model.CRDKind.Kind, wellknown.ClusterCRD, "spec: {versions: [{schema: {openAPIV3Schema: "+schema+"}}]}\n")
	}
	for _, v := range []struct {
		manifest, want     string
		noField, holdsNone bool
	}{
		{deployment("capi-controller-manager", "capi:v1.15.0-rc.0"), "v1.15.0-rc.0", false, true},
		{deployment("renamed", "example.com/cluster-api-controller:v1.15.0-beta.1@sha256:a"), "v1.15.0-beta.1", false, true},
		{deployment("capi-controller-manager", "capi@sha256:a"), "", false, false},
		{deployment("capv-controller-manager", "capv:v1.14.0"), "", false, false},
		{model.ExampleObject("clusterctl.cluster.x-k8s.io/v1alpha3", "Provider", "cluster-api", "version: v1.14.2\n"), "v1.14.2", true, true},
		{model.ExampleObject("turtles-capi.cattle.io/v1alpha1", "CAPIProvider", "capi", "spec: {type: core, version: v1.9.5}\n"), "v1.9.5", true, true},
		{coreProvider("spec: {version: v1.15.0-rc.1}"), "v1.15.0-rc.1", false, true},
		{coreProvider("status: {installedVersion: v1.14.4}"), "v1.14.4", true, true},
		{crd(schema), "v1.15.0", false, true},
		{crd("{}"), "", false, false},
	} {
		got, _ := CoreReleases(snapshot(t, v.manifest))
		assert.Equal(t, v.want, got.Version.String(), v.manifest)
		assert.Equal(t, v.noField, got.LacksPinField(), v.manifest)
		assert.Equal(t, v.holdsNone, got.IgnoresPins(), v.manifest)
	}
}

func TestCoreReleasesOfBothSides(t *testing.T) {
	running := snapshot(t, coreProvider("spec: {version: v1.13.0}"), deployment("capi-controller-manager", "capi:v1.14.4"))
	oldest, newest := CoreReleases(running, nil, snapshot(t, coreProvider("spec: {version: v1.16.0}")))
	assert.Equal(t, "Cluster API v1.14.4 (according to Deployment capi-controller-manager)", oldest.String())
	assert.Equal(t, "v1.16.0", newest.Version.String())
}
