package check

import (
	"fmt"
	"os"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/e2e/sweep"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/e2e/internal/fixture"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/e2e/internal/program"
)

// addOnFleet is a NodePool in the Namespace shop-pools, with the ConfigMap shop-config. Flux applies it.
const addOnFleet = `-- sync/all.yaml --
apiVersion: kustomize.toolkit.fluxcd.io/v1
kind: Kustomization
metadata: {name: fleet, namespace: flux-system}
spec: {path: ./fleet, prune: true, sourceRef: {kind: GitRepository, name: fleet}}
---
apiVersion: kustomize.toolkit.fluxcd.io/v1
kind: Kustomization
metadata: {name: addons, namespace: flux-system}
spec:
  path: ./addons
  prune: true
  sourceRef: {kind: GitRepository, name: fleet}
  decryption: {provider: sops}
  postBuild: {substituteFrom: [{kind: Secret, name: site}]}
-- addons/charts.yaml --
apiVersion: source.toolkit.fluxcd.io/v1
kind: HelmRepository
metadata: {name: charts, namespace: addons}
spec: {url: "https://charts.example.com"}
-- fleet/pool.yaml --
apiVersion: hypershift.openshift.io/v1beta1
kind: NodePool
metadata: {name: workers, namespace: shop-pools}
spec:
  clusterName: shop
  replicas: 3
  config: [{name: shop-config}]
  management: {upgradeType: Replace}
  platform: {type: KubeVirt}
  release: {image: "registry.example.com/release:4.19.1"}
`

const (
	poolNamespaceInGit = "-- fleet/namespace.yaml --\napiVersion: v1\nkind: Namespace\nmetadata: {name: shop-pools}\n"
	poolConfigInGit    = `-- fleet/config.yaml --
apiVersion: v1
kind: ConfigMap
metadata: {name: shop-config, namespace: shop-pools}
data: {config: "{apiVersion: machineconfiguration.openshift.io/v1, kind: KubeletConfig, metadata: {name: pods}}"}
`
	addOnWorkload = "apiVersion: apps/v1\nkind: Deployment\nmetadata:\n  name: agent\n"
	valuesSecret  = "valuesFrom: [{kind: Secret, name: credentials}]"
)

func addOnChart(version, template string) string {
	const files = "-- %[1]s/Chart.yaml --\napiVersion: v2\nname: agent\nversion: %[2]s\n-- %[1]s/templates/agent.yaml --\n%[3]s-- %[1]s/templates/more.yaml --\n%[4]s\n"
	return fmt.Sprintf(files, ".copies/agent-"+version, version, addOnWorkload, template)
}

// addOnRelease is a HelmRelease with further fields in its spec.
func addOnRelease(fields ...string) string {
	return `-- addons/agent.yaml --
apiVersion: helm.toolkit.fluxcd.io/v2
kind: HelmRelease
metadata: {name: agent, namespace: addons}
spec:
  chart: {spec: {chart: agent, version: 1.0.0, sourceRef: {kind: HelmRepository, name: charts}}}
  ` + strings.Join(fields, "\n  ") + "\n"
}

// addOnSet installs the add-on in clusters that only Argo CD knows.
func addOnSet(values string) string {
	return fmt.Sprintf(`-- addons/agent.yaml --
apiVersion: argoproj.io/v1alpha1
kind: ApplicationSet
metadata: {name: agent, namespace: argocd}
spec:
  goTemplate: true
  generators: [{clusters: {}}]
  template:
    metadata: {name: "{{.name}}-agent"}
    spec:
      source: {repoURL: "https://charts.example.com", chart: agent, targetRevision: 1.0.0, helm: {releaseName: agent, values: %q}}
      destination: {server: "{{.server}}", namespace: addons}
      syncPolicy: {automated: {prune: true}}
`, values)
}

func withNextChart(release string) string { return strings.Replace(release, "1.0.0", "1.1.0", 1) }

// editAddOn enters a repository whose work tree replaces or removes the release of the add-on.
func editAddOn(t *testing.T, files, before, after string) {
	t.Helper()
	t.Chdir(t.TempDir())
	fixture.Unpack(t, ".", addOnFleet+files+before)
	fixture.CommitOnMain(t, ".")
	require.NoError(t, os.Remove("addons/agent.yaml"))
	fixture.Unpack(t, ".", after)
}

func gateAddOn(t *testing.T, flags ...string) program.Result {
	t.Helper()
	args := []string{"check", "-f", ".", "--base-ref", "main", "--require-approval", "--source", "https://charts.example.com=.copies"}
	return program.Run(t, append(args, flags...)...)
}

func TestUpgradeOfAnAddOnWithHiddenInputs(t *testing.T) {
	const (
		inGit     = poolNamespaceInGit + poolConfigInGit
		configMap = "{{- if .Values.dashboard }}\n---\napiVersion: v1\nkind: ConfigMap\nmetadata:\n  name: {{ .Values.dashboard }}\n{{- end }}\n"
		namespace = "{{- if .Values.create }}\n---\napiVersion: v1\nkind: Namespace\nmetadata:\n  name: {{ .Values.tenant }}\n{{- end }}\n"
		extra     = "{{- range .Values.extra }}\n---\n{{ toYaml . }}\n{{- end }}\n"
		failure   = `{{ fail "tracing cannot get past this" }}`
		role      = "kind: ClusterRole\napiVersion: rbac.authorization.k8s.io/v1\nmetadata: {name: agent}\nrules:\n- apiGroups:\n  - operators.coreos.com\n  verbs: [get]\n"
	)
	withSecret := addOnRelease(valuesSecret)
	withSecretAndVariable := addOnRelease(valuesSecret, "values: {site: '${SITE}'}")
	// Each upgrade drops the template.
	for name, tc := range map[string]struct {
		fleet, template, release string
		wantBlocked              bool
	}{
		"a computed ConfigMap":                {fleet: inGit, template: configMap, release: withSecret},
		"which may be the one that git lacks": {fleet: poolNamespaceInGit, template: configMap, release: withSecret, wantBlocked: true},
		"a computed Namespace":                {fleet: inGit, template: namespace, release: withSecret},
		"a Namespace that git lacks":          {fleet: poolConfigInGit, template: namespace, release: withSecret, wantBlocked: true},
		"a Namespace in the readable values":  {fleet: inGit, template: namespace, release: addOnRelease(valuesSecret, "values: {tenant: shop-pools}"), wantBlocked: true},
		"a Namespace that a parameter names":  {fleet: inGit, template: namespace, release: addOnSet("{create: true, tenant: '{{.name}}'}"), wantBlocked: true},
		"a Namespace that a variable names":   {fleet: inGit, template: namespace, release: addOnRelease("values: {create: true, tenant: '${TEAM}'}"), wantBlocked: true},
		"a required value":                    {fleet: inGit, template: `{{ $_ := required "set it" .Values.password }}` + configMap, release: withSecret},
		"a failure for lack of a value":       {fleet: inGit, template: `{{ if not .Values.password }}{{ fail "set it" }}{{ end }}` + configMap, release: withSecret},
		"an API group in a role":              {fleet: inGit, template: role + configMap, release: withSecret},
		"a test for an API":                   {fleet: inGit, template: `{{ $_ := .Capabilities.APIVersions.Has "argoproj.io/v1alpha1" }}` + configMap, release: withSecret},
		"optional node configuration":         {fleet: inGit, template: configMap, release: addOnRelease(valuesSecret, "values: {a: 'apiVersion: tuned.openshift.io/v1'}"), wantBlocked: true},
		"further objects in a Secret":         {fleet: inGit, template: failure + extra, release: withSecretAndVariable},
		"which may have what git lacks":       {fleet: poolNamespaceInGit, template: failure + extra, release: withSecretAndVariable, wantBlocked: true},
		"a parameter beside further objects":  {fleet: inGit, template: extra, release: addOnSet("site: '{{.name}}'")},
		"a parameter as a whole object":       {fleet: inGit, template: extra, release: addOnSet("extra: ['{{.metadata.annotations.a}}']"), wantBlocked: true},
		"a parameter as a kind":               {fleet: inGit, template: extra, release: addOnSet("extra: [{apiVersion: v1, kind: '{{.name}}'}]"), wantBlocked: true},
		"a parameter as the item of a List":   {fleet: inGit, template: extra, release: addOnSet("extra: [{apiVersion: v1, kind: List, items: ['{{.name}}']}]"), wantBlocked: true},
		"a variable as a whole object":        {fleet: inGit, template: extra, release: addOnRelease("values: {extra: ['${OBJECT}']}"), wantBlocked: true},
		"a lookup as a whole object":          {fleet: inGit, template: `{{ with lookup "v1" "ConfigMap" "a" "b" }}{{ .data.object }}{{ end }}`, release: withSecret, wantBlocked: true},
		"a pool that only some clusters get": {
			fleet: inGit, template: extra, wantBlocked: true,
			release: addOnSet("site: a\n{{- if .metadata.labels.gpu }}\nextra: [{apiVersion: cluster.x-k8s.io/v1beta2, kind: MachinePool}]\n{{- end }}"),
		},
	} {
		t.Run(name, func(t *testing.T) {
			sweep.SkipUnlessIncluded(t)
			editAddOn(t, tc.fleet+addOnChart("1.0.0", tc.template)+addOnChart("1.1.0", ""), tc.release, withNextChart(tc.release))
			traced := gateAddOn(t, "--require-complete", "-o", "json")
			require.Equal(t, 1, traced.Code, "without the assumptions about add-ons:\n%s%s", traced.Stdout, traced.Stderr)

			for _, mode := range []string{"--changed-only=false", "--changed-only"} {
				got := gateAddOn(t, mode)
				want := 0
				if tc.wantBlocked {
					want = 1
				}
				assert.Equal(t, want, got.Code, "%s:\n%s%s", mode, got.Stdout, got.Stderr)
			}
		})
	}
}

func TestAFluxPreflightTracesAnAddOnOnlyIfAPoolMayUseIt(t *testing.T) {
	const manifests = `apiVersion: v1
kind: Namespace
metadata: {name: prod}
---
apiVersion: helm.toolkit.fluxcd.io/v2
kind: HelmRelease
metadata: {name: agent, namespace: flux-system}
spec:
  chart: {spec: {chart: ./.copies/agent-1.0.0, sourceRef: {kind: GitRepository, name: fleet}}}
  values: {team: %s}
  ` + valuesSecret + "\n"
	chart := addOnChart("1.0.0", "{{ if .Values.create }}\napiVersion: v1\nkind: Namespace\nmetadata:\n  name: {{ .Values.tenant | default .Values.team }}\n{{ end }}")

	unused := newHookScene(t, hookPool, fmt.Sprintf(manifests, "blog")+chart).run(t, "flux", "pools")
	assert.Equal(t, 0, unused.Code, unused.Stdout+unused.Stderr)

	used := newHookScene(t, hookPool, fmt.Sprintf(manifests, "prod")+chart).run(t, "flux", "pools")
	assert.Equal(t, 1, used.Code, used.Stderr)
	assert.Contains(t, used.Stdout, "more.yaml may produce a Namespace")
}

func TestATracedAddOnMayHideAChangeOfWhatAPoolUses(t *testing.T) {
	const (
		namespace = "apiVersion: v1\nkind: Namespace\nmetadata:\n  name: {{ .Values.secret | trunc 4 }}-pools"
		optional  = "{{ if ne .Values.secret `off` }}\napiVersion: v1\nkind: Namespace\nmetadata:\n  name: shop-pools\n{{ end }}"
		configMap = "apiVersion: v1\nkind: ConfigMap\ndata:\n  config: {{ .Values.size }}\nmetadata:\n  name: {{ .Values.secret }}-config\n  namespace: "
	)
	release := addOnRelease("values: {size: small, secret: 'ENC[AES256_GCM,data:AAAA,iv:AAAA,tag:AAAA,type:str]'}")
	otherSecret, otherSize := strings.Replace(release, "AAAA", "BBBB", 1), strings.Replace(release, "small", "large", 1)
	for name, tc := range map[string]struct {
		template, after string
		wantCode        int
	}{
		"the name of a Namespace":          {template: namespace, after: otherSecret, wantCode: 1},
		"the removal of that Namespace":    {template: namespace, wantCode: 1},
		"the condition of a Namespace":     {template: optional, after: otherSecret, wantCode: 1},
		"a value that it does not read":    {template: optional, after: otherSize},
		"the data of a ConfigMap":          {template: configMap + "shop-pools", after: otherSize, wantCode: 1},
		"a ConfigMap in another namespace": {template: configMap + "addons", after: otherSize},
	} {
		t.Run(name, func(t *testing.T) {
			editAddOn(t, addOnChart("1.0.0", tc.template), release, tc.after)
			got := gateAddOn(t, "--changed-only")
			require.Equal(t, tc.wantCode, got.Code, got.Stdout+got.Stderr)
			if tc.wantCode != 0 {
				approved := program.Run(t, "approve", "-f", ".", "--base-ref", "main", "--source", "https://charts.example.com=.copies", "--reason", "reviewed")
				require.Zero(t, approved.Code, approved.Stderr)
				assert.Zero(t, gateAddOn(t).Code)
			}
		})
	}
}
