package check

import (
	"fmt"
	"maps"
	"math/rand/v2"
	"os"
	"path"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/e2e/sweep"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/e2e/internal/program"
)

// These tests cover kustomizations that edit a remote add-on which is not downloaded.

const (
	// addOnManifests are the content of remoteInstall.
	addOnManifests = `{apiVersion: v1, kind: ConfigMap, metadata: {name: remote}, data: {a: a}}
---
{apiVersion: apps/v1, kind: Deployment, metadata: {name: gateway}, spec: {replicas: 1}}
`
	scaleGateway = "{apiVersion: apps/v1, kind: Deployment, metadata: {name: gateway}, spec: {replicas: 2}}"
	poolCRD      = "{apiVersion: apiextensions.k8s.io/v1, kind: CustomResourceDefinition, metadata: {name: machinedeployments.cluster.x-k8s.io}, spec: {group: cluster.x-k8s.io, names: {kind: MachineDeployment}}}\n"
	poolValues   = "{apiVersion: v1, kind: ConfigMap, metadata: {name: versions, namespace: flux-system}, data: {VERSION: v1.32.0}}\n"
	poolSource   = "{apiVersion: source.toolkit.fluxcd.io/v1, kind: GitRepository, metadata: {name: flux-system, namespace: flux-system}, spec: {url: 'https://example.com/fleet.git', interval: 1m}}\n"
	shopSpace    = "{apiVersion: v1, kind: Namespace, metadata: {name: shop, labels: {team: one}}}\n"
	hubSecret    = "{apiVersion: v1, kind: Secret, metadata: {name: hub, namespace: argocd, labels: {argocd.argoproj.io/secret-type: cluster, role: management}}, stringData: {name: hub, server: 'https://kubernetes.default.svc'}}\n"
	poolSet      = `apiVersion: argoproj.io/v1alpha1
kind: ApplicationSet
metadata: {name: pools, namespace: argocd}
spec:
  generators: [{clusters: {selector: {matchLabels: {role: management}}}}]
  template:
    metadata: {name: "pools-{{name}}"}
    spec:
      destination: {server: "{{server}}"}
      syncPolicy: {automated: {prune: true}}
      source: {repoURL: "https://example.com/fleet.git", path: pools}
`
)

// addOnEdits are the ways to edit the add-on, none of which builds without it.
var addOnEdits = []string{
	patchOfRemote,
	"patches: [{path: gateway.yaml}]\n",
	"patchesStrategicMerge: [gateway.yaml]\n",
	"configMapGenerator: [{name: remote, behavior: merge, literals: [b=c]}]\n",
	"replicas: [{name: gateway, count: 3}]\n",
	"replacements: [{source: {kind: ConfigMap, name: remote, fieldPath: data.a}, targets: [{select: {kind: Deployment}, fieldPaths: [metadata.labels.a], options: {create: true}}]}]\n",
	"components: [scale]\n",
	"transformers: [transformer.yaml]\n",
}

// randomFleet spreads a pool and all that it depends on over folders, of which root or common has the add-on.
func randomFleet(random *rand.Rand) edits {
	files := edits{
		"pools/pool.yaml":     inNamespaceShop(poolAt("v1.32.0")),
		"root/root.yaml":      application("root", "root", ""),
		"root/common.yaml":    application("common", "common", ""),
		"common/account.yaml": account,
	}
	movable := edits{"namespace.yaml": shopSpace, "secret.yaml": hubSecret, "pools.yaml": poolSet}
	if random.IntN(2) == 0 {
		files["pools/pool.yaml"] = inNamespaceShop(poolAt("${VERSION}"))
		files["root/root.yaml"] = fluxUnit("root", "./root", "")
		files["root/common.yaml"] = fluxUnit("common", "./common", "")
		movable = edits{
			"namespace.yaml": shopSpace,
			"crd.yaml":       poolCRD,
			"values.yaml":    poolValues,
			"source.yaml":    poolSource,
			"pools.yaml":     fluxUnit("pools", "./pools", "  postBuild: {substituteFrom: [{kind: ConfigMap, name: versions}]}\n"),
		}
	}

	listed := map[string][]string{"root": {"root.yaml", "common.yaml", "more"}, "common": {"account.yaml"}, "root/more": {"account.yaml"}}
	files["root/more/account.yaml"] = strings.Replace(account, "viewer", "editor", 1)
	for _, name := range slices.Sorted(maps.Keys(movable)) {
		dir := pickOne(random, "root", "root/more", "common")
		files[dir+"/"+name] = movable[name]
		listed[dir] = append(listed[dir], name)
	}
	for dir, resources := range listed {
		files[dir+"/kustomization.yaml"] = listing(resources...)
	}

	dir := pickOne(random, "root", "root/more", "common")
	files[dir+"/kustomization.yaml"] = listing(append(listed[dir], remoteInstall)...)
	edit := pickOne(random, addOnEdits...)
	files[dir+"/kustomization.yaml"] += edit
	switch {
	case strings.Contains(edit, "gateway.yaml"):
		files[dir+"/gateway.yaml"] = scaleGateway
	case strings.Contains(edit, "scale"):
		files[dir+"/scale/kustomization.yaml"] = "kind: Component\npatches: [{patch: '" + scaleGateway + "'}]\n"
	case strings.Contains(edit, "transformer.yaml"):
		files[dir+"/transformer.yaml"] = "{apiVersion: builtin, kind: PatchTransformer, metadata: {name: scale}, patch: '" + scaleGateway + "'}\n"
	}
	return files
}

// localChanges lists, by description, the removal, the unlisting and the edits of each file.
func localChanges(files edits) map[string]edits {
	replacements := [][2]string{
		{"v1.32.0", "v1.32.5"},
		{"replicas: 3", "replicas: 4"},
		{"replicas: 2", "replicas: 5"},
		{"role: management", "role: hub"},
		{"interval: 1m", "interval: 5m"},
		{"interval: 1m", "ignore: pools/pool.yaml"},
		{"team: one", "team: two"},
		{"name: viewer", "name: reader"},
		{"b=c", "b=d"},
		{", more", ""},
		{remoteInstall, remoteInstall + "?v=2"},
	}

	changes := map[string]edits{}
	for name, text := range files {
		changes["remove "+name] = edits{name: ""}
		list := path.Dir(name) + "/kustomization.yaml"
		if unlisted := strings.Replace(files[list], ", "+path.Base(name), "", 1); unlisted != files[list] {
			changes["unlist "+name] = edits{list: unlisted}
			changes["unlist and remove "+name] = edits{list: unlisted, name: ""}
		}
		for _, pair := range replacements {
			if strings.Contains(text, pair[0]) {
				changes[fmt.Sprintf("%q in %s", pair, name)] = edits{name: strings.Replace(text, pair[0], pair[1], 1)}
			}
		}
	}
	return changes
}

func TestUnrelatedAgreesWithTheSuppliedAddOn(t *testing.T) {
	const (
		fleets          = 12
		changesPerFleet = 10
	)
	first, _ := strconv.ParseUint(os.Getenv("SEED"), 10, 64) // 0 without one
	addOn := filepath.Join(t.TempDir(), "install.yaml")
	require.NoError(t, os.WriteFile(addOn, []byte(addOnManifests), 0o600))

	outcomes := map[bool]int{}
	for seed := first * fleets; seed < first*fleets+sweep.Size[uint64](fleets); seed++ {
		t.Run(fmt.Sprint(seed), func(t *testing.T) {
			random := rand.New(rand.NewPCG(seed, 0))
			files := randomFleet(random)
			enterHistory(t, files)
			changes := localChanges(files)
			names := slices.Sorted(maps.Keys(changes))

			for _, i := range random.Perm(len(names))[:changesPerFleet] {
				changes[names[i]].write(t)
				gate := []string{"check", "-f", ".", "--base-ref", "HEAD", "--no-rollout", "--changed-only=" + pickOne(random, "true", "false")}
				supplied := program.Run(t, slices.Concat(gate, []string{"--source", remoteInstall + "=" + addOn})...)
				missing := program.Run(t, slices.Concat(gate, []string{"--unrelated", "**"})...)
				files.write(t)

				passes := supplied.Code == program.ExitOK
				outcomes[passes]++
				assert.Equal(t, passes, missing.Code == program.ExitOK, "%s with %v\nsupplied:\n%s%s\nmissing:\n%s%s",
					names[i], gate, supplied.Stdout, supplied.Stderr, missing.Stdout, missing.Stderr)
			}
		})
	}
	assert.Positive(t, outcomes[true], "no change passes")
	assert.Positive(t, outcomes[false], "no change is blocked")
}

// fleetWithCommon has a pool that takes its version from poolValues, and a Kustomization "common".
var fleetWithCommon = fluxFleet.and(edits{
	"hub/kustomization.yaml": listing("flux-system", "pools.yaml", "common.yaml"),
	"hub/common.yaml":        fluxUnit("common", "./common", ""),
	"hub/pools.yaml":         fluxUnit("pools", "./pools", "  postBuild: {substituteFrom: [{kind: ConfigMap, name: versions}]}\n"),
	"pools/pool.yaml":        poolAt("${VERSION}"),
	"common/values.yaml":     poolValues,
	"common/account.yaml":    account,
})

func clusterRelease(values string) string {
	return `apiVersion: helm.toolkit.fluxcd.io/v2
kind: HelmRelease
metadata: {name: shop, namespace: flux-system}
spec:
  chart: {spec: {chart: site, version: 1.0.0, sourceRef: {kind: HelmRepository, name: charts}}}
  ` + values + "\n"
}

func TestWhatUnrelatedExcusesInAKustomization(t *testing.T) {
	const (
		core      = "'https://github.com/kubernetes-sigs/cluster-api/releases/download/v1.10.2/core-components.yaml'"
		component = "components: ['https://git.example.com/shared//part?ref=v1.10.2']\n"
		poolPatch = "{apiVersion: cluster.x-k8s.io/v1beta2, kind: MachineDeployment, metadata: {name: remote}, spec: {template: {spec: {version: v1.10.2}}}}"
		scaleWeb  = "{apiVersion: apps/v1, kind: Deployment, metadata: {name: web}, spec: {replicas: 2}}"
	)
	withAddOn := listing("values.yaml", remoteInstall)
	inline := func(patch string) string { return "patches: [{patch: '" + patch + "'}]\n" }
	selecting := func(target, field string) string {
		return "patches: [{target: " + target + `, patch: '[{"op": "add", "path": "` + field + `", "value": "v1.10.2"}]'}]` + "\n"
	}
	deleting := func(target string) [2]string {
		return [2]string{"# more\n", "patches: [{target: " + target + ", patch: '{$patch: delete, apiVersion: v1, kind: Any, metadata: {name: any}}'}]\n"}
	}
	newAddOn := [2]string{"install.yaml", "install-v2.yaml"}
	newVersion := [2]string{"v1.10.2", "v1.11.0"}

	tests := []struct {
		name          string
		kustomization string
		files         edits
		// replace is the change, in all files of common.
		replace [2]string
		// blocked is a part of the report, or empty if the change passes.
		blocked string
	}{
		{name: "a patch of a remote pool", kustomization: withAddOn + inline(poolPatch), replace: newVersion, blocked: "the files show that pools are involved"},
		{
			name:          "a patch that deletes a remote pool",
			kustomization: withAddOn + "# more\n",
			replace:       [2]string{"# more\n", inline("{$patch: delete, apiVersion: cluster.x-k8s.io/v1beta2, kind: MachineDeployment, metadata: {name: remote}}")},
			blocked:       "the files show that pools are involved",
		},
		{
			name:          "a transformer that selects remote pools",
			kustomization: withAddOn + "transformers: [t.yaml]\n",
			files:         edits{"common/t.yaml": "{apiVersion: builtin, kind: PatchTransformer, metadata: {name: t}, target: {kind: MachineDeployment}, " + strings.Replace(addVersion, "VALUE", "v1.10.2", 1) + "}\n"},
			replace:       newVersion,
			blocked:       "the files show that pools are involved",
		},
		{
			name:          "a patch of the node groups of a remote release",
			kustomization: withAddOn + inline("{apiVersion: helm.toolkit.fluxcd.io/v2, kind: HelmRelease, metadata: {name: remote}, spec: {values: {nodeGroups: [v1.10.2]}}}"),
			replace:       newVersion,
			blocked:       "the files show that pools are involved",
		},
		{
			name:          "a patch of other values of a remote release",
			kustomization: withAddOn + inline("{apiVersion: helm.toolkit.fluxcd.io/v2, kind: HelmRelease, metadata: {name: remote}, spec: {values: {tag: v1.10.2}}}"),
			replace:       newVersion,
		},
		{
			name:          "a patch of a remote Kustomization",
			kustomization: withAddOn + inline("{apiVersion: kustomize.toolkit.fluxcd.io/v1, kind: Kustomization, metadata: {name: remote}, spec: {postBuild: {substitute: {V: v1.10.2}}}}"),
			replace:       newVersion,
			blocked:       "has no effect",
		},
		{
			name:          "a patch of the remote source of pools",
			kustomization: withAddOn + inline("{apiVersion: source.toolkit.fluxcd.io/v1, kind: GitRepository, metadata: {name: flux-system}, spec: {ref: {tag: v1.10.2}}}"),
			replace:       newVersion,
			blocked:       "it may change the GitRepository flux-system",
		},
		{
			name:          "the local half of a patch file",
			kustomization: withAddOn + "patches: [{path: both.yaml}]\n",
			files:         edits{"common/both.yaml": scaleGateway + "\n---\n" + strings.Replace(poolValues, "v1.32.0", "v1.32.1", 1)},
			replace:       [2]string{"v1.32.1", "v1.32.5"},
			blocked:       poolRolls,
		},
		{
			name:          "the local half of a file of replacements",
			kustomization: withAddOn + "configMapGenerator: [{name: input, literals: [V=v1.32.1]}]\nreplacements: [{path: both.yaml}]\n",
			files: edits{"common/both.yaml": `- {source: {name: remote}, targets: [{select: {kind: Deployment}, fieldPaths: [metadata.name]}]}
- {source: {name: input, fieldPath: data.V}, targets: [{select: {name: versions}, fieldPaths: [data.VERSION]}]}
`},
			replace: [2]string{"v1.32.1", "v1.32.5"},
			blocked: poolRolls,
		},
		{
			name:          "a remote value that is copied to the values of pools",
			kustomization: listing("values.yaml", "'https://downloads.example.com/v1.10.2.yaml'") + "replacements: [{source: {name: remote, fieldPath: data.a}, targets: [{select: {name: versions}, fieldPaths: [data.VERSION]}]}]\n",
			replace:       newVersion,
			blocked:       "it may change the ConfigMap versions",
		},
		{
			name:          "a patch that loses its local target",
			kustomization: listing("values.yaml", "web.yaml", remoteInstall) + inline(scaleWeb),
			files:         edits{"common/web.yaml": scaleWeb},
			replace:       [2]string{", web.yaml", ""},
			blocked:       "the change removes the target of a patch",
		},
		{
			name:          "a kustomization that still does not build",
			kustomization: listing("values.yaml", "account.yaml", "copy.yaml", remoteInstall) + "# v1.10.2\n",
			files:         edits{"common/copy.yaml": account},
			replace:       newVersion,
			blocked:       "two resources are the same object",
		},
		{name: "a Component above an add-on", kustomization: listing("account.yaml") + component, replace: newVersion},
		{name: "a Component above the values of pools", kustomization: listing("values.yaml") + component, replace: newVersion, blocked: "it may change the ConfigMap versions"},
		{
			name:          "a Component above pools",
			kustomization: listing("pool.yaml") + component,
			files:         edits{"common/pool.yaml": inNamespaceShop(poolAt("v1.32.0"))},
			replace:       newVersion,
			blocked:       "the files show that pools are involved",
		},
		{
			name:          "a Component above the Kustomization of pools",
			kustomization: listing("child.yaml") + component,
			files:         edits{"common/child.yaml": fluxUnit("child", "./child", ""), "child/pool.yaml": inNamespaceShop(poolAt("v1.32.0"))},
			replace:       newVersion,
			blocked:       "the missing part may edit objects that define pools",
		},
		{name: "a new version of Cluster API", kustomization: listing("values.yaml", core), replace: newVersion},
		{name: "the removal of Cluster API", kustomization: listing("values.yaml", core), replace: [2]string{", " + core, ""}, blocked: "it installs a controller that manages machines"},
		{name: "another part of Cluster API in its place", kustomization: listing("values.yaml", core), replace: [2]string{"core-", "bootstrap-"}, blocked: "it installs a controller that manages machines"},
		{
			name:          "a patch that drops the CRDs of Cluster API",
			kustomization: listing("values.yaml", core) + "# more\n",
			replace:       deleting("{kind: CustomResourceDefinition}"),
			blocked:       "it may change a CustomResourceDefinition",
		},
		{
			name:          "a patch that drops all objects with the label of Cluster API",
			kustomization: listing("values.yaml", core) + "# more\n",
			replace:       deleting("{labelSelector: cluster.x-k8s.io/provider}"),
			blocked:       "it may change a CustomResourceDefinition",
		},
		{name: "a patch that drops other kinds of Cluster API", kustomization: listing("values.yaml", core) + "# more\n", replace: deleting("{kind: (Job|Service)}")},
		{
			name:          "a patch that drops all Namespaces",
			kustomization: withAddOn + "# more\n",
			files:         edits{"pools/pool.yaml": inNamespaceShop(poolAt("${VERSION}"))},
			replace:       deleting("{kind: Namespace}"),
			blocked:       "it may change a Namespace",
		},
		{name: "the same patch, with all pools in the Namespace default", kustomization: withAddOn + "# more\n", replace: deleting("{kind: Namespace}")},
		{name: "a label for all Namespaces", kustomization: withAddOn + selecting("{kind: Namespace}", "/metadata/labels/a"), replace: newAddOn},
		{name: "a selector of ConfigMaps beside local values", kustomization: withAddOn + selecting("{kind: ConfigMap}", "/data/a"), replace: newAddOn},
		{
			name:          "a selector of ConfigMaps without local values",
			kustomization: listing(remoteInstall) + selecting("{kind: ConfigMap}", "/data/VERSION"),
			replace:       newVersion,
			blocked:       "it may change a ConfigMap",
		},
		{name: "a JSON patch of the version of all releases", kustomization: withAddOn + selecting("{kind: HelmRelease}", "/spec/values/kubernetesVersion"), replace: newVersion, blocked: "the files show that pools are involved"},
		{name: "a JSON patch of the interval of all releases", kustomization: withAddOn + selecting("{kind: HelmRelease}", "/spec/interval"), replace: newVersion},
		{name: "a JSON patch of a topology by labels", kustomization: withAddOn + selecting("{labelSelector: a=b}", "/spec/topology/version"), replace: newVersion, blocked: "the files show that pools are involved"},
		{name: "a JSON patch of a pool by its name", kustomization: withAddOn + selecting("{name: remote}", "/spec/template/spec/version"), replace: newVersion, blocked: "the files show that pools are involved"},
		{name: "a JSON patch of Talos templates", kustomization: withAddOn + selecting("{kind: TalosConfigTemplate}", "/spec/template/spec/talosVersion"), replace: newVersion, blocked: "the files show that pools are involved"},
		{
			name: "a remote value that reaches the values of pools in two steps",
			kustomization: withAddOn + `configMapGenerator: [{name: input, literals: [V=v1.32.0]}]
replacements:
- {source: {name: remote, fieldPath: data.a}, targets: [{select: {name: input}, fieldPaths: [data.V]}]}
- {source: {name: input, fieldPath: data.V}, targets: [{select: {name: versions}, fieldPaths: [data.VERSION]}]}
`,
			replace: newAddOn,
			blocked: "it may change the ConfigMap versions",
		},
		{
			name:          "the removal of the chart of a controller",
			kustomization: listing("values.yaml", "release.yaml"),
			files:         edits{"common/release.yaml": strings.Replace(clusterRelease(""), "chart: site", "chart: cluster-api-operator", 1)},
			replace:       [2]string{", release.yaml", ""},
			blocked:       "it installs a controller that manages machines",
		},
		{
			name:          "a child that is an add-on",
			kustomization: listing("release.yaml"),
			files:         edits{"common/release.yaml": clusterRelease("values: {tag: v1.10.2}")},
			replace:       newVersion,
		},
		{
			name:          "a child whose ConfigMap has node groups",
			kustomization: listing("release.yaml", "site.yaml"),
			files: edits{
				"common/release.yaml": clusterRelease("valuesFrom: [{kind: ConfigMap, name: site}]"),
				"common/site.yaml":    "{apiVersion: v1, kind: ConfigMap, metadata: {name: site, namespace: flux-system}, data: {values.yaml: 'nodeGroups: [v1.10.2]'}}\n",
			},
			replace: newVersion,
			blocked: "HelmRelease flux-system/shop",
		},
	}
	for _, tt := range tests {
		t.Run(tt.name, func(t *testing.T) {
			sweep.SkipUnlessIncluded(t)
			common := edits{"common/kustomization.yaml": tt.kustomization}.and(tt.files)
			enterHistory(t, fleetWithCommon.and(common))
			for name, text := range common {
				common[name] = strings.ReplaceAll(text, tt.replace[0], tt.replace[1])
			}
			common.write(t)

			if tt.blocked == "" {
				gateBothWays(t, program.ExitOK, "excluded", "--unrelated", "common")
				return
			}
			gateBothWays(t, program.ExitFindings, tt.blocked, "--unrelated", "common")
		})
	}
}

func TestUnrelatedHidesNoValuesThatAUnitDeliversToItself(t *testing.T) {
	common := func(version string) edits {
		merge := "configMapGenerator: [{name: versions, namespace: flux-system, behavior: merge, literals: [VERSION=" + version + "]}]\n"
		return edits{"common/kustomization.yaml": listing("pools.yaml", remoteInstall) + merge}
	}
	enterHistory(t, fleetWithCommon.and(common("v1.32.0")).and(edits{
		"hub/kustomization.yaml": listing("flux-system", "common.yaml"),
		"hub/common.yaml":        fluxUnit("common", "./common", "  postBuild: {substituteFrom: [{kind: ConfigMap, name: versions}]}\n"),
		"hub/pools.yaml":         "",
		"common/values.yaml":     "",
		"common/pools.yaml":      fluxUnit("pools", "./pools", "  postBuild: {substitute: {VERSION: '${VERSION}'}}\n"),
	}))
	common("v1.32.5").write(t)

	gateBothWays(t, program.ExitFindings, "it may change the ConfigMap versions", "--unrelated", "common")
}

func TestUnrelatedHidesNoPatchOfARemoteClusterSecret(t *testing.T) {
	common := func(secret string) edits {
		return edits{"common/kustomization.yaml": listing(remoteInstall) + "patches: [{path: secret.yaml}]\n", "common/secret.yaml": secret}
	}
	enterHistory(t, common(hubSecret).and(edits{
		"root/root.yaml":   application("root", "root", ""),
		"root/common.yaml": application("common", "common", ""),
		"root/pools.yaml":  poolSet,
		"pools/pool.yaml":  poolAt("v1.32.0"),
	}))
	common(strings.Replace(hubSecret, "role: management", "role: hub", 1)).write(t)

	gateBothWays(t, program.ExitFindings, "it may change a cluster Secret", "--unrelated", "common")
}

func TestUnrelatedDoesNotExcuseARootThatBuildsOnlyInTheHead(t *testing.T) {
	enterHistory(t, edits{
		"root/kustomization.yaml": listing("root.yaml", "crd.yaml") + remotePatch,
		"root/root.yaml":          fluxUnit("root", "./root", ""),
		"root/crd.yaml":           poolCRD,
		"pools/pool.yaml":         poolAt("v1.32.0"),
	})
	edits{"root/kustomization.yaml": listing("root.yaml")}.write(t)

	gateBothWays(t, program.ExitFindings, notEvaluated, "--unrelated", "root")
}

func TestAChartOfMachinesIsExcusedByItsOwnName(t *testing.T) {
	release := func(version string) edits {
		return edits{"common/release.yaml": clusterRelease("values: {kubernetesVersion: " + version + "}")}
	}
	enterHistory(t, fleetWithCommon.and(release("1.32.0")))
	release("1.33.0").write(t)

	assert.NotContains(t, gateBothWays(t, program.ExitFindings, notEvaluated), "--unrelated")
	gateBothWays(t, program.ExitFindings, notEvaluated, "--unrelated", "common")
	gateBothWays(t, program.ExitOK, nothingRolls, "--unrelated", "shop")
}

func TestTheAdviceNamesAStepThatHelps(t *testing.T) {
	template := strings.Replace(poolAt("v1.32.0"), "shop-md-0", "CLUSTER-NAME-md-0", 1)
	brokenTemplates := edits{"templates/kustomization.yaml": listing("pool.yaml") + patchOfRemote, "templates/pool.yaml": template}
	source := func(url string) edits {
		return edits{"hub/flux-system/sync.yaml": fluxUnit("flux-system", "./hub", "") + "---\n" + strings.Replace(poolSource, "example.com", url, 1)}
	}

	tests := []struct {
		name         string
		base, change edits
		code         int
		want         string
	}{
		{
			name:   "a variable without a value",
			change: edits{"pools/pool.yaml": poolAt("${VERSION}") + "  paused: ${PAUSED}\n"},
			code:   program.ExitFindings,
			want:   "define the variable PAUSED",
		},
		{name: "a fork", base: source("example.com"), change: source("fork.example.com"), code: program.ExitFindings, want: "give --source URL=. for each"},
		{
			name:   "vendored CRDs are replaced by their URL",
			base:   edits{"common/crd.yaml": poolCRD, "common/kustomization.yaml": listing("values.yaml", "crd.yaml")},
			change: edits{"common/crd.yaml": "", "common/kustomization.yaml": listing("values.yaml", remoteInstall)},
			code:   program.ExitFindings,
			want:   "Download the remote part of Kustomization flux-system/common with --fetch",
		},
		{name: "a template with a placeholder", change: edits{"templates/pool.yaml": template}, code: program.ExitFindings, want: "--ignore templates/pool.yaml"},
		{name: "templates that do not build", change: brokenTemplates, code: program.ExitFailed, want: "kustomize cannot render it"},
		{
			name: "such templates lose the Kustomization above them",
			base: edits{
				"hub/kustomization.yaml":            listing("flux-system", "pools.yaml", "common.yaml", "site.yaml"),
				"hub/site.yaml":                     fluxUnit("site", "./site", ""),
				"site/kustomization.yaml":           listing("account.yaml"),
				"site/account.yaml":                 strings.Replace(account, "viewer", "editor", 1),
				"site/templates/kustomization.yaml": brokenTemplates["templates/kustomization.yaml"],
				"site/templates/pool.yaml":          template,
			},
			change: edits{"hub/kustomization.yaml": fleetWithCommon["hub/kustomization.yaml"], "hub/site.yaml": "", "site/kustomization.yaml": "", "site/account.yaml": ""},
			code:   program.ExitOK,
			want:   nothingRolls,
		},
	}
	for _, tt := range tests {
		t.Run(tt.name, func(t *testing.T) {
			enterHistory(t, fleetWithCommon.and(tt.base))
			tt.change.write(t)
			gateBothWays(t, tt.code, tt.want)
		})
	}
}
