package check

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"

	"github.com/rollout-pin/kubectl-rollout-pin/plugin/e2e/internal/program"
)

// shopOnFlux is a release whose pool depends on the version of Helm if machine has a null.
func shopOnFlux(machine string) edits {
	return chartWith("shop", hashedPool).and(edits{
		"shop/values.yaml": "machine: " + machine + "\ndeletion: {}\n",
		"shop.yaml": `apiVersion: helm.toolkit.fluxcd.io/v2
kind: HelmRelease
metadata: {name: shop, namespace: default}
spec:
  chart: {spec: {chart: ./shop, sourceRef: {kind: GitRepository, name: fleet}}}
`,
	})
}

func helmControllerAt(name, tag string) edits {
	return installed(name, "ghcr.io/fluxcd/helm-controller:"+tag)
}

func TestAnUpgradeOfFluxFromItsRemoteChart(t *testing.T) {
	const image = `ghcr.io/fluxcd/helm-controller:{{ index (list "v1.4.2" "v1.4.5" "v1.6.0") (semver .Chart.Version).Minor }}`
	host := newChartHost(t, map[string]string{"flux2": installed("helm-controller", image)["install/helm-controller.yaml"]})
	fluxAt := func(version string) edits {
		return edits{"flux.yaml": strings.Replace(host.release("flux2"), "version: 1.0.0", "version: "+version, 1)}
	}
	enterHistory(t, shopOnFlux("{disk: null}").and(fluxAt("1.0.0")))

	fluxAt("1.1.0").write(t)
	gateBothWays(t, program.ExitOK, nothingRolls, "--fetch")

	fluxAt("1.2.0").write(t)
	assert.Contains(t, gateBothWays(t, program.ExitFindings, poolRolls, "--fetch"), "switches between Helm 3 and Helm 4")

	t.Run("in a workload cluster", func(t *testing.T) {
		const remote = "  kubeConfig: {secretRef: {name: shop-kubeconfig}}\n"
		enterHistory(t, shopOnFlux("{disk: null}").and(edits{"flux.yaml": fluxAt("1.0.0")["flux.yaml"] + remote}))
		edits{"flux.yaml": fluxAt("1.2.0")["flux.yaml"] + remote}.write(t)
		gateBothWays(t, program.ExitOK, nothingRolls, "--fetch")
	})
}

func TestAnUpgradeOfFluxIsApprovedForOneInstallation(t *testing.T) {
	old := helmControllerAt("dev", "v1.4.5").and(helmControllerAt("prod", "v1.4.5"))
	enterHistory(t, shopOnFlux("{disk: null}").and(old))
	helmControllerAt("dev", "v1.6.0").write(t)
	report := gateSince(t, "HEAD", program.ExitFindings, "-o", "json")
	assert.Contains(t, report, "Deployment dev in install/dev.yaml")
	runPrintedApprove(t, report)
	gateSince(t, "HEAD", program.ExitOK)

	old.and(helmControllerAt("prod", "v1.6.0")).write(t)
	gateSince(t, "HEAD", program.ExitFindings)
}

func TestAnUpgradeOfFluxThatMaySwitchHelm(t *testing.T) {
	controller := helmControllerAt
	apply := func(folder string) edits { return edits{"flux/kustomization.yaml": listing("../" + folder)} }
	folders := edits{
		"old/kustomization.yaml": listing("flux.yaml"), "old/flux.yaml": controller("prod", "v1.4.5")["install/prod.yaml"],
		"new/kustomization.yaml": listing("flux.yaml"), "new/flux.yaml": controller("prod", "v1.6.0")["install/prod.yaml"],
	}
	instance := func(version string) edits {
		return edits{"flux.yaml": "apiVersion: fluxcd.controlplane.io/v1\nkind: FluxInstance\nmetadata: {name: flux}\nspec: {distribution: {version: " + version + "}}\n"}
	}
	mixed := controller("dev", "v1.6.0").and(controller("prod", "v1.4.2"))

	for name, c := range map[string]struct {
		base, change edits
		switches     bool
	}{
		"to an early Helm 4":               {controller("prod", "v1.4.5"), controller("prod", "v1.5.1"), true},
		"from an early Helm 4":             {controller("prod", "v1.5.1"), controller("prod", "v1.6.0"), true},
		"to Flux 2.8":                      {instance("2.7.x"), instance("2.8.x"), true},
		"to Flux 2.8.8":                    {instance("2.8.7"), instance("2.8.8"), true},
		"to any Flux":                      {instance("~2.7"), instance("2.x"), true},
		"from an upper limit":              {instance(`"<2.8.0"`), instance("2.x"), true},
		"from an early Helm 4 to any Flux": {instance("2.8.3"), instance("2.x"), true},
		"to any patch of Flux 2.8":         {instance("2.8.3"), instance("2.8.x"), true},
		"with capital wildcards":           {instance("2.7.X"), instance("2.9.X"), true},
		"between ranges of Helm 3":         {instance(`"<2.7.0"`), instance(`"<2.8.0"`), false},
		"between ranges of Helm 4":         {instance("2.9.x"), instance(`">=2.9.0 <2.12.0"`), false},
		"another spelling of the manifest": {instance("2.x"), instance(`"2.x"`), false},
		"to another folder":                {folders.and(apply("old")), apply("new"), true},
		"within Flux 2.8":                  {instance("2.8.1"), instance("2.8.7"), false},
		"the first of two":                 {controller("dev", "v1.4.5").and(controller("prod", "v1.4.2")), mixed, true},
		"the last of two":                  {mixed, controller("prod", "v1.6.0"), true},
		"within an early Helm 4":           {controller("prod", "v1.5.1"), controller("prod", "v1.5.3"), false},
		"a patch of one of two":            {mixed, controller("prod", "v1.4.5"), false},
		"another installation":             {controller("prod", "v1.4.2"), mixed, false},
		"the first installation":           {edits{}, controller("prod", "v1.6.0"), false},
	} {
		t.Run(name+"/a pool that depends on Helm", func(t *testing.T) {
			enterHistory(t, shopOnFlux("{disk: null}").and(c.base))
			c.change.write(t)
			if !c.switches {
				gateBothWays(t, program.ExitOK, nothingRolls)
				return
			}

			report := gateBothWays(t, program.ExitFindings, notEvaluated)
			assert.Contains(t, report, "another version of Helm, which may change spec.template.spec.bootstrap.dataSecretName")
			assert.NotContains(t, report, "Supply the missing input")
			runPrintedApprove(t, gateSince(t, "HEAD", program.ExitFindings, "-o", "json"))
			gateSince(t, "HEAD", program.ExitOK)
			gateSince(t, "HEAD", program.ExitOK, "--changed-only")
		})
		t.Run(name+"/another pool", func(t *testing.T) {
			enterHistory(t, shopOnFlux("{disk: 20}").and(c.base))
			c.change.write(t)
			gateBothWays(t, program.ExitOK, nothingRolls)
		})
	}
}
