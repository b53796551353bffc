package check

import (
	"fmt"
	"testing"

	"github.com/stretchr/testify/assert"

	"github.com/rollout-pin/kubectl-rollout-pin/plugin/e2e/internal/program"
)

const hashedPool = `apiVersion: cluster.x-k8s.io/v1beta2
kind: MachineDeployment
metadata: {name: web, namespace: default}
spec:
  clusterName: shop
  replicas: {{ .Values.replicas | default 3 }}
  template:
    spec:
      clusterName: shop
      version: {{ .Values.version | default "v1.33.1" }}
      bootstrap: {dataSecretName: join-{{ toYaml .Values.machine | sha256sum | trunc 8 }}}
      deletion: {{ toJson .Values.deletion }}
`

func installed(name, image string) edits {
	text := "apiVersion: apps/v1\nkind: Deployment\nmetadata: {name: " + name + "}\nspec: {template: {spec: {containers: [{name: main, image: " + image + "}]}}}\n"
	return edits{"install/" + name + ".yaml": text}
}

func TestAChangeThatDependsOnTheVersionOfHelm(t *testing.T) {
	const (
		plain    = "machine: {size: large}\ndeletion: {}\n"
		withNull = "machine: {size: large, disk: null}\ndeletion: {}\n"
		split    = "deletion: {}\n---\nmachine: {size: large}\n"
		differs  = "would change spec.template.spec.bootstrap.dataSecretName of MachineDeployment web"
	)
	argoCD := edits{"shop.yaml": application("shop", "shop", "")}
	flux := edits{"shop.yaml": `apiVersion: helm.toolkit.fluxcd.io/v2
kind: HelmRelease
metadata: {name: shop, namespace: default}
spec:
  chart: {spec: {chart: ./shop, sourceRef: {kind: GitRepository, name: fleet}}}
`}
	inflated := edits{"kustomization.yaml": "helmGlobals: {chartHome: .}\nhelmCharts: [{name: shop, releaseName: shop}]\n"}
	argoCDAt := func(tag string) edits {
		return argoCD.and(installed("argocd-repo-server", "quay.io/argoproj/argocd:"+tag))
	}
	fluxAt := func(tag string) edits {
		return flux.and(installed("helm-controller", "ghcr.io/fluxcd/helm-controller:"+tag))
	}

	for name, c := range map[string]struct {
		delivery      edits
		before, after string
		verdict       string
	}{
		"Argo CD":                       {argoCD, plain, withNull, notEvaluated},
		"Argo CD 3.4":                   {argoCDAt("v3.4.7"), plain, withNull, poolRolls},
		"Argo CD 3.5":                   {argoCDAt("v3.5.0"), plain, withNull, nothingRolls},
		"Flux":                          {flux, withNull, plain, notEvaluated},
		"Flux 2.7":                      {fluxAt("v1.4.5"), withNull, plain, poolRolls},
		"Flux with an early Helm 4":     {fluxAt("v1.5.1"), withNull, plain, notEvaluated},
		"Flux 2.9":                      {fluxAt("v1.6.0"), withNull, plain, nothingRolls},
		"a script":                      {edits{}, plain, withNull, notEvaluated},
		"kustomize":                     {inflated, plain, split, notEvaluated},
		"a null that stays":             {argoCD, withNull, withNull + "replicas: 4\n", nothingRolls},
		"a null that nothing reads":     {argoCD, plain, plain + "other: null\n", nothingRolls},
		"a null that the server drops":  {argoCD, plain, "machine: {size: large}\ndeletion: {nodeDrainTimeoutSeconds: null}\n", nothingRolls},
		"a rollout under both":          {argoCD, withNull, withNull + "version: v1.33.2\n", poolRolls},
		"a value in a second document":  {argoCD, plain, split, notEvaluated},
		"a rollout under Helm 4 alone":  {argoCD, plain, plain + "---\nmachine: {size: small}\n", notEvaluated},
		"that with Argo CD 3.5":         {argoCDAt("v3.5.0"), plain, plain + "---\nmachine: {size: small}\n", poolRolls},
		"a document that Helm 3 leaves": {argoCDAt("v3.4.7"), plain, plain + "---\nversion: v1.33.2\n", nothingRolls},
	} {
		t.Run(name, func(t *testing.T) {
			enterHistory(t, c.delivery.and(chartWith("shop", hashedPool)).and(edits{"shop/values.yaml": c.before}))
			edits{"shop/values.yaml": c.after}.write(t)

			code := program.ExitFindings
			if c.verdict == nothingRolls {
				code = program.ExitOK
			}
			report := gateBothWays(t, code, c.verdict)
			if c.verdict == notEvaluated {
				assert.Contains(t, report, differs)
			} else {
				assert.NotContains(t, report, "Helm 3")
			}
		})
	}
}

func TestAnUpgradeOfFluxInAFileThatDoesNotNameItsImage(t *testing.T) {
	const (
		release = `apiVersion: helm.toolkit.fluxcd.io/v2
kind: HelmRelease
metadata: {name: shop, namespace: default}
spec:
  chart: {spec: {chart: ./shop, sourceRef: {kind: GitRepository, name: fleet}}}
`
		replacement = `replacements:
- source: {kind: ConfigMap, name: versions, fieldPath: data.tag}
  targets:
  - select: {kind: Deployment}
    fieldPaths: [spec.template.spec.containers.0.image]
    options: {delimiter: ":", index: 1}
`
		image = "ghcr.io/fluxcd/helm-controller:"
	)
	installer := listing("helm-controller.yaml")

	for name, c := range map[string]struct{ kustomization, file, textBeforeTag string }{
		"an env file": {
			installer + replacement + "configMapGenerator: [{name: versions, envs: [versions.env]}]\n",
			"install/versions.env", "tag=",
		},
		"a ConfigMap": {
			listing("helm-controller.yaml", "versions.yaml") + replacement,
			"install/versions.yaml", "apiVersion: v1\nkind: ConfigMap\nmetadata: {name: versions}\ndata:\n  tag: ",
		},
		"a JSON patch": {
			installer + "patches: [{path: image.txt, target: {kind: Deployment}}]\n",
			"install/image.txt", "- op: replace\n  path: /spec/template/spec/containers/0/image\n  value: " + image,
		},
	} {
		t.Run(name, func(t *testing.T) {
			enterHistory(t, chartWith("shop", hashedPool).and(installed("helm-controller", image+"latest")).and(edits{
				"shop.yaml":                  release,
				"shop/values.yaml":           "machine: {size: large, disk: null}\ndeletion: {}\n",
				"install/kustomization.yaml": c.kustomization,
				c.file:                       c.textBeforeTag + "v1.4.5\n",
			}))
			edits{c.file: c.textBeforeTag + "v1.6.0\n"}.write(t)

			assert.Contains(t, gateBothWays(t, program.ExitFindings, poolRolls), "switches between Helm 3 and Helm 4")
		})
	}
}

func TestAnUpgradeOfFluxThatAHelmReleaseInstalls(t *testing.T) {
	release := func(name, chart, rest string) string {
		return fmt.Sprintf(`apiVersion: helm.toolkit.fluxcd.io/v2
kind: HelmRelease
metadata: {name: %s, namespace: default}
spec:
  serviceAccountName: helm-controller
  chart: {spec: {chart: ./%s, sourceRef: {kind: GitRepository, name: fleet}}}
  %s
`, name, chart, rest)
	}
	const instance = `apiVersion: fluxcd.controlplane.io/v1
kind: FluxInstance
metadata: {name: flux}
spec: {distribution: {version: "{{ .Values.version }}"}}
`
	deployment := installed("helm-controller", `"ghcr.io/fluxcd/helm-controller:{{ .Values.version }}"`)["install/helm-controller.yaml"]

	for kind, flux := range map[string]struct{ template, withHelm3, withHelm4 string }{
		"Deployment":   {deployment, "{version: v1.4.5}", "{version: v1.6.0}"},
		"FluxInstance": {instance, "{version: 2.7.x}", "{version: 2.9.x}"},
	} {
		older := release("flux", "flux", "values: "+flux.withHelm3)
		newer := release("flux", "flux", "values: "+flux.withHelm4)

		for name, c := range map[string]struct{ base, change edits }{
			"other values": {edits{"install/flux.yaml": older}, edits{"install/flux.yaml": newer}},
			"another release": {
				edits{"install/flux.yaml": older},
				edits{"install/flux.yaml": "", "install/next.yaml": release("next", "flux", "values: "+flux.withHelm4)},
			},
			"a deleted patch": {
				edits{"install/flux.yaml": newer, "install/hold.yaml": older, "install/kustomization.yaml": listing("flux.yaml") + "patches: [{path: hold.yaml}]\n"},
				edits{"install/hold.yaml": "", "install/kustomization.yaml": listing("flux.yaml")},
			},
		} {
			t.Run(kind+"/"+name, func(t *testing.T) {
				enterHistory(t, c.base.and(chartWith("flux", flux.template)).and(chartWith("shop", hashedPool)).and(edits{
					"shop.yaml":        release("shop", "shop", ""),
					"shop/values.yaml": "machine: {size: large, disk: null}\ndeletion: {}\n",
				}))
				c.change.write(t)

				assert.Contains(t, gateBothWays(t, program.ExitFindings, poolRolls), "switches between Helm 3 and Helm 4")
			})
		}
	}
}
