package check

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/e2e/sourcetest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/e2e/sweep"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/e2e/internal/program"
)

// The cache is filled while the source has only a Deployment and the row's cached manifest. The source may
// since have gained a reader of the edited ConfigMap.
func TestCachedSourceThatPredatesAReader(t *testing.T) {
	const configMaps = `-- flux/settings.yaml --
apiVersion: v1
kind: ConfigMap
metadata: {name: variables, namespace: fleet}
data: {WORKER_MACHINE_COUNT: "5", OWNER: shop}
---
apiVersion: v1
kind: ConfigMap
metadata: {name: kubelet, namespace: farm}
data: {config: "{apiVersion: machineconfiguration.openshift.io/v1, kind: KubeletConfig, spec: {kubeletConfig: {maxPods: 100}}}"}
`
	var (
		editOfNodes   = fileEdit{"flux/settings.yaml", "100", "200"}
		chart         = releaseInRange("platform", httpRepository, "interval: 1h")
		artifact      = fluxFile("platform", "OCIRepository", `url: "oci://HOST/platform", ref: {semver: 1.x}`, "Kustomization", appliesDeploy)
		remoteBase    = "-- flux/kustomization.yaml --\nresources: [web.yaml, 'http://HOST/git/platform.git//deploy?ref=main']"
		withVariables = strings.Replace(platformInGit, "prune: true", "postBuild: {substituteFrom: [{kind: ConfigMap, name: variables}]}", 1)

		withInlineVariables = strings.Replace(platformInGit, "prune: true", "postBuild: {substitute: {INSTANCE_TYPE: small, OWNER: shop}}", 1)
	)
	for _, tc := range []struct {
		name, source, cached string
		edit                 fileEdit
		wantUnknown          bool
	}{
		{name: "a branch", source: platformInGit, edit: upgradeOfWeb, wantUnknown: true},
		{name: "an artifact", source: artifact, edit: upgradeOfWeb, wantUnknown: true},
		{name: "a remote base", source: remoteBase, edit: upgradeOfWeb, wantUnknown: true},
		{name: "a chart with another HelmRelease", source: chart, cached: sourceRelease("api", "charts/local", "values: {}"), edit: upgradeOfWeb, wantUnknown: true},
		{name: "a variable for machines", source: withVariables, edit: fileEdit{"flux/settings.yaml", "5", "0"}, wantUnknown: true},
		{name: "node configuration and a branch", source: platformInGit, edit: editOfNodes, wantUnknown: true},
		{name: "node configuration and a chart with a NodePool", source: chart, cached: orchardPool, edit: editOfNodes, wantUnknown: true},
		{name: "an ordinary variable", source: withVariables, edit: fileEdit{"flux/settings.yaml", "shop", "sales"}},
		{name: "an inline variable for machines", source: withInlineVariables, edit: fileEdit{"flux/platform.yaml", "small", "large"}, wantUnknown: true},
		{name: "an ordinary inline variable", source: withInlineVariables, edit: fileEdit{"flux/platform.yaml", "shop", "sales"}},
		{name: "a value beside one for machines", source: platformInGit, edit: fileEdit{"flux/web.yaml", "shop", "sales"}, wantUnknown: true},
		{name: "the chart of an add-on", source: chart, edit: upgradeOfWeb},
	} {
		t.Run(tc.name, func(t *testing.T) {
			sweep.SkipUnlessIncluded(t)
			files := map[string]string{"deploy/kustomization.yaml": "resources: [blog.yaml]", "deploy/blog.yaml": sourceDeployment}
			if tc.source == chart {
				files = map[string]string{
					"platform/Chart.yaml":          "{apiVersion: v2, name: platform, version: 1.0.0}",
					"platform/templates/blog.yaml": sourceDeployment,
					"platform/templates/more.yaml": tc.cached,
				}
			}
			earlier := serverFault{handler: sourcetest.Handler(t, map[string]map[string]string{"platform": files}).ServeHTTP}
			host := newFaultyHost(t)
			host.enterRepository(t, configMaps+tc.source)
			got := host.check(t, earlier, tc.edit)
			wantWithoutOutage := program.ExitOK
			if tc.edit == editOfNodes {
				// Node configuration whose pool is not found is unknown even without an outage.
				wantWithoutOutage = program.ExitFindings
			}
			require.Equal(t, wantWithoutOutage, got.Code, got)

			got = host.check(t, answers503, tc.edit)

			assert.Equal(t, tc.wantUnknown, got.Code != program.ExitOK, got)
			assert.Equal(t, tc.wantUnknown, strings.Contains(got.Stdout, "rollout/not-known"), got)
			assert.Equal(t, !tc.wantUnknown, strings.Contains(got.Stdout, "cached from an earlier run"), got)
			assert.Regexp(t, answers503.wantError, got.Stdout)
		})
	}
}

func TestRefusedConnectionNeverHidesARollout(t *testing.T) {
	for _, source := range remoteSourcesOfPool {
		t.Run(source.name, func(t *testing.T) {
			sweep.SkipUnlessIncluded(t)
			host := newFaultyHost(t)
			host.enterRepository(t, source.files)
			require.Equal(t, program.ExitFindings, host.check(t, noFault, upgradeOfWeb).Code)
			host.stop()

			got := host.check(t, noFault, upgradeOfWeb)

			assert.Equal(t, program.ExitFindings, got.Code, got)
			assert.NotContains(t, got.Stdout, "cached from an earlier run")
		})
	}
}

// The cached chart shows that the ConfigMap's reader is an add-on.
func TestAddOnWithMachineKeysDuringAnOutage(t *testing.T) {
	edit := fileEdit{"flux/mesh.yaml", "info", "debug"}
	host := newFaultyHost(t)
	host.enterRepository(t, releaseInRange("agent", httpRepository, "valuesFrom: [{kind: ConfigMap, name: mesh}]")+`-- flux/mesh.yaml --
apiVersion: v1
kind: ConfigMap
metadata: {name: mesh, namespace: fleet}
data: {values.yaml: "controlPlane: {logLevel: info}"}
`)
	require.Equal(t, program.ExitOK, host.check(t, noFault, edit).Code)

	got := host.check(t, answers503, edit)

	assert.Equal(t, program.ExitOK, got.Code, got)
	assert.Contains(t, got.Stdout, "cached from an earlier run")
}
