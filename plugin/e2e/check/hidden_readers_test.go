package check

import (
	"cmp"
	"os"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/rollout-pin/kubectl-rollout-pin/plugin/e2e/internal/fixture"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/e2e/internal/program"
)

func TestValuesForASourceThatWasNotDownloaded(t *testing.T) {
	const (
		configMap = "apiVersion: v1\nkind: ConfigMap\nmetadata: {name: site, namespace: fleet}\ndata: "
		secret    = "apiVersion: v1\nkind: Secret\nmetadata: {name: site, namespace: fleet}\nstringData: "
		variable  = configMap + "{KUBERNETES_VERSION: OLD}"
		panel     = `{"type": "table", "options": {"renameByName": {"instance_type": "Type"}}}`
		workload  = `
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: blog, namespace: fleet}
spec: {template: {spec: {containers: [{name: blog, envFrom: [{configMapRef: {name: site}}]}]}}}`
		application = `apiVersion: argoproj.io/v1alpha1
kind: Application
metadata: {name: platform, namespace: argocd}
spec:
  destination: {server: "https://kubernetes.default.svc", namespace: fleet}
  source: {repoURL: "https://git.example.com/platform", targetRevision: 1.0.0, path: deploy}
`
	)
	// The change replaces OLD in the object. By default, application is what cannot be rendered.
	for _, tc := range []struct {
		name, object, unrendered, flags string
		wantUnknown                     bool
	}{
		{name: "a variable", object: variable, wantUnknown: true},
		{name: "a variable with a prefix", object: configMap + "{worker-instance-type: OLD}", wantUnknown: true},
		{name: "a Secret", object: secret + "{values.yaml: 'nodePools: [{image: OLD}]'}", wantUnknown: true},
		{name: "a renamed pool", object: configMap + "{values.yaml: 'global: {machine_pools: {OLD: {}}}'}", wantUnknown: true},
		{name: "JSON", object: configMap + `{values.json: '{"controlPlane": {"image": "OLD"}}'}`, wantUnknown: true},
		{name: "values with a kind", object: configMap + "{values.yaml: '{kind: aws, instanceType: OLD}'}", wantUnknown: true},
		{name: "an anchor", object: configMap + "{values.yaml: '{size: &size OLD, instanceType: *size}'}", wantUnknown: true},
		{name: "a renamed ConfigMap", object: strings.Replace(configMap, "site", "site-OLD", 1) + "{INSTANCE_TYPE: large}", wantUnknown: true},
		{name: "the size of a control plane", object: configMap + "{CONTROL_PLANE_MACHINE_COUNT: OLD}", wantUnknown: true},
		{name: "the flavor of a control plane", object: configMap + "{OPENSTACK_CONTROLPLANE_FLAVOR: OLD}", wantUnknown: true},
		{name: "the URL of a control plane's image", object: configMap + "{CONTROL_PLANE_IMAGE_URL: OLD}", wantUnknown: true},
		{name: "the address of kube-vip", object: configMap + "{CONTROL_PLANE_ENDPOINT_IP: OLD}", wantUnknown: true},
		{name: "a site whose name ends like a mesh", object: configMap + "{HONG_KONG_CONTROL_PLANE_FLAVOR: OLD}", wantUnknown: true},
		{name: "the machines of a mesh", object: configMap + "{ISTIO_CONTROL_PLANE_INSTANCE_TYPE: OLD}", wantUnknown: true},
		{name: "the URL of a control plane", object: configMap + "{CONTROL_PLANE_URL: OLD}"},
		{name: "the login of an agent", object: secret + "{values.yaml: 'agent: {controlPlaneApiKey: OLD}'}"},
		{name: "the control plane of Cilium", object: configMap + "{values.yaml: 'bgpControlPlane: {mode: OLD}'}"},
		{name: "a label of a controller", object: configMap + "{values.yaml: 'podLabels: {control-plane: OLD}'}"},
		{name: "another variable", object: configMap + "{KUBERNETES_VERSION: v1.33.1, OWNER: OLD}"},
		{name: "another value", object: configMap + "{values.yaml: '{instanceType: large, workers: OLD}'}", wantUnknown: true},
		{name: "a second document", object: configMap + `{values.yaml: "workers: OLD\n---\ninstanceType: large"}`, wantUnknown: true},
		{name: "another entry", object: configMap + "{values.yaml: 'instanceType: large', blog.yaml: 'owner: OLD'}"},
		{name: "a comment", object: configMap + "{values.yaml: 'instanceType: large # OLD'}"},
		{name: "a node label", object: configMap + "{values.yaml: 'nodeSelector: {node.kubernetes.io/instance-type: OLD}'}"},
		{name: "a dashboard", object: configMap + `{control-plane.json: '{"title": "OLD"}'}`},
		{name: "the column of a dashboard", object: configMap + `{a.json: '{"title": "OLD", "panels": [` + panel + `]}'}`},
		{name: "a dashboard with rows", object: configMap + `{a.json: '{"title": "OLD", "rows": [{"panels": [` + panel + `]}]}'}`},
		{name: "a dashboard for Grafana's API", object: configMap + `{a: '{"dashboard": {"title": "OLD", "panels": [` + panel + `]}}'}`},
		{name: "a dashboard that is named after machines", object: configMap + `{node-pools: '{"title": "OLD", "panels": [` + panel + `]}'}`},
		{name: "values beside panels", object: configMap + `{a.json: '{"global": {"instanceType": "OLD"}, "panels": [` + panel + `]}'}`, wantUnknown: true},
		{name: "values with rows of racks", object: configMap + `{a.json: '{"title": "prod", "rows": [{"type": "rack", "instanceType": "OLD"}]}'}`, wantUnknown: true},
		{name: "the manifest of an add-on", object: configMap + "{a.yaml: '{apiVersion: v1, kind: Service, metadata: {name: a, labels: {control-plane: OLD}}}'}"},
		{name: "a Deployment reads it", object: variable + workload},
		{name: "the source is unrelated", object: variable, flags: " --unrelated platform"},
		{name: "the chart of an add-on", object: variable, unrendered: strings.Replace(application, "path:", "chart:", 1), wantUnknown: true},
		{name: "another variable beside that chart", object: configMap + "{OWNER: OLD}", unrendered: strings.Replace(application, "path:", "chart:", 1)},
	} {
		t.Run(tc.name, func(t *testing.T) {
			t.Chdir(t.TempDir())
			t.Setenv("ROLLOUT_PIN_CACHE", t.TempDir())
			fixture.Unpack(t, ".", "-- pool.yaml --\n"+sourcePool("web", "v1.33.1")+"-- platform.yaml --\n"+cmp.Or(tc.unrendered, application)+
				"-- site.yaml --\n"+strings.ReplaceAll(tc.object, "OLD", "first"))
			fixture.CommitOnMain(t, ".")
			require.NoError(t, os.WriteFile("site.yaml", []byte(strings.ReplaceAll(tc.object, "OLD", "second")), 0o600))
			check := "check -f . --base-ref main --changed-only --require-approval -o json" + tc.flags

			got := program.RunPiped(t, "", check)
			if tc.wantUnknown {
				require.Equal(t, program.ExitFindings, got.Code, got)
				assert.Contains(t, got.Stdout, "its reader may be in Application argocd/platform")
				approved := program.RunPiped(t, "", "approve -f . --base-ref main --changed-only --reason reviewed")
				require.Equal(t, program.ExitOK, approved.Code, approved)
				got = program.RunPiped(t, "", check)
			}
			assert.Equal(t, program.ExitOK, got.Code, got)
		})
	}
}
