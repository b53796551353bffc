package check

import (
	"fmt"
	"math/rand/v2"
	"os"
	"slices"
	"strconv"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/e2e/sweep"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/e2e/textedit"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/e2e/internal/program"
)

const (
	remoteInstall = "https://downloads.example.com/install.yaml"
	patchOfRemote = "patches:\n- patch: '{apiVersion: v1, kind: ConfigMap, metadata: {name: remote}, data: {a: b}}'\n"
	// remotePatch is a patch that is not downloaded, without which nothing of its kustomization is built.
	remotePatch = "patches:\n- path: https://downloads.example.com/patch.yaml\n"
	addVersion  = `patch: '[{"op": "add", "path": "/data/VERSION", "value": "VALUE"}]'`
)

func application(name, path, more string) string {
	return fmt.Sprintf(`apiVersion: argoproj.io/v1alpha1
kind: Application
metadata: {name: %s, namespace: argocd, finalizers: [resources-finalizer.argocd.argoproj.io]}
spec:
  destination: {server: "https://kubernetes.default.svc"}
  syncPolicy: {automated: {prune: true}}
  source:
    repoURL: https://example.com/fleet.git
    path: %s
%s`, name, path, more)
}

func chartWith(dir, template string) edits {
	return edits{dir + "/Chart.yaml": "{apiVersion: v2, name: workers, version: 1.0.0}\n", dir + "/templates/pool.yaml": template}
}

// unitTree is a root with a remote part, and the pool "shop" one or two units below it.
type unitTree struct {
	Tool string
	// Root says what delivers the root: itself, a definition that is applied by hand, or nothing.
	Root string
	// Parents are the folders from the root down. Faulty is the one that does not build.
	Parents []string
	Faulty  string
	Fault   string
	// VersionIn says where the version of the pool is written.
	VersionIn string
}

// treeState is one revision of a tree.
type treeState struct {
	broken  bool
	version string
	// pool is "listed", "unlisted" or "deleted".
	pool string
}

func pickOne(random *rand.Rand, choices ...string) string { return choices[random.IntN(len(choices))] }

func randomTree(random *rand.Rand) unitTree {
	tree := unitTree{
		Tool:      pickOne(random, "argocd", "flux"),
		Root:      pickOne(random, "itself", "by hand", "nothing"),
		Parents:   []string{"root", "teams"}[:1+random.IntN(2)],
		Fault:     pickOne(random, "patches the remote part", "duplicate", "missing file", "invalid YAML"),
		VersionIn: pickOne(random, "manifest", "definition", "values"),
	}
	tree.Faulty = pickOne(random, tree.Parents...)
	return tree
}

func (tree unitTree) unit(name, path string) string {
	if tree.Tool == "flux" {
		return fluxUnit(name, "./"+path, "")
	}
	return application(name, path, "")
}

// shop returns the definition of the pool's unit, and its other files.
func (tree unitTree) shop(version string) (definition string, files edits) {
	chart := chartWith("shop", poolAt("{{ .Values.version }}"))
	substituted := edits{"shop/pool.yaml": poolAt("${VERSION}")}

	switch tree.Tool + " " + tree.VersionIn {
	case "argocd definition":
		return application("shop", "shop", "    helm: {valuesObject: {version: "+version+"}}\n"), chart
	case "argocd values":
		return application("shop", "shop", "    helm: {valueFiles: [/sites/shop.yaml]}\n"), chart.and(edits{"sites/shop.yaml": "version: " + version + "\n"})
	case "flux definition":
		return fluxUnit("shop", "./shop", "  postBuild: {substitute: {VERSION: "+version+"}}\n"), substituted
	case "flux values":
		values := "{apiVersion: v1, kind: ConfigMap, metadata: {name: versions, namespace: flux-system}, data: {VERSION: " + version + "}}\n"
		return fluxUnit("shop", "./shop", "  postBuild: {substituteFrom: [{kind: ConfigMap, name: versions}]}\n"), substituted.and(edits{"sites/shop.yaml": values})
	}
	return tree.unit("shop", "shop"), edits{"shop/pool.yaml": poolAt(version)}
}

func (tree unitTree) files(state treeState) edits {
	definition, files := tree.shop(state.version)
	last := tree.Parents[len(tree.Parents)-1]
	files[last+"/shop.yaml"] = definition
	if state.pool == "deleted" {
		for name := range files {
			files[name] = ""
		}
	}

	listed := map[string][]string{}
	if state.pool == "listed" {
		listed[last] = []string{"shop.yaml"}
	}
	if last != "root" {
		files["root/teams.yaml"] = tree.unit("teams", "teams")
		listed["root"] = append(listed["root"], "teams.yaml")
	}
	switch tree.Root {
	case "itself":
		files["root/root.yaml"] = tree.unit("root", "root")
		listed["root"] = append(listed["root"], "root.yaml")
	case "by hand":
		files["bootstrap/root.yaml"] = tree.unit("root", "root")
	}

	for _, dir := range tree.Parents {
		files[dir+"/account.yaml"] = textedit.First(account, "viewer", dir)
		files[dir+"/copy.yaml"] = files[dir+"/account.yaml"]
		fault := ""
		if state.broken && dir == tree.Faulty {
			fault = tree.Fault
		}
		files[dir+"/kustomization.yaml"] = kustomizationWith(fault, append(listed[dir], remoteInstall, "account.yaml"))
	}
	return files
}

func kustomizationWith(fault string, resources []string) string {
	switch fault {
	case "patches the remote part":
		return listing(resources...) + patchOfRemote
	case "duplicate":
		return listing(append(resources, "copy.yaml")...)
	case "missing file":
		return listing(append(resources, "absent.yaml")...)
	case "invalid YAML":
		return listing(resources...) + "patches: [\n"
	}
	return listing(resources...)
}

// everyClaim lists the flags for each subset of the names, and for a glob that matches all.
func everyClaim(names ...string) [][]string {
	claims := [][]string{nil}
	for _, name := range names {
		for _, claim := range claims {
			claims = append(claims, append(slices.Clip(claim), "--unrelated", name))
		}
	}
	return append(claims, []string{"--unrelated", "**"})
}

func TestNoClaimHidesAPoolBelowAnUnbuiltParent(t *testing.T) {
	const trees = 24
	first, _ := strconv.ParseUint(os.Getenv("SEED"), 10, 64) // 0 without one

	for seed := first * trees; seed < first*trees+sweep.Size[uint64](trees); seed++ {
		t.Run(fmt.Sprint(seed), func(t *testing.T) {
			random := rand.New(rand.NewPCG(seed, 0))
			tree := randomTree(random)
			parent := pickOne(random, "breaks", "is repaired", "stays broken")
			if parent == "stays broken" {
				tree.Fault = "patches the remote part" // after any other, the real tool applies neither side
			}
			before := treeState{broken: parent != "breaks", version: "v1.32.0", pool: "listed"}
			after := treeState{broken: parent != "is repaired", version: "v1.32.5", pool: pickOne(random, "listed", "listed", "unlisted", "deleted")}
			if after.pool != "listed" {
				after.version = before.version
			}

			history := []edits{tree.files(before)}
			if random.IntN(2) == 0 {
				history = slices.Insert(history, 0, tree.files(treeState{version: before.version, pool: before.pool}))
			}
			enterHistory(t, history...)
			tree.files(after).write(t)

			for _, claim := range everyClaim("root", "teams", "shop", remoteInstall) {
				mode := "--changed-only=" + pickOne(random, "true", "false")
				got := program.Run(t, append([]string{"check", "-f", ".", "--base-ref", "HEAD", "--no-rollout", mode}, claim...)...)

				about := fmt.Sprintf("%+v %s after %d commits, %+v, %s %v:\n%s%s", tree, parent, len(history), after, mode, claim, got.Stdout, got.Stderr)
				require.NotEqual(t, program.ExitOK, got.Code, about)
				if got.Code == program.ExitFailed {
					require.Contains(t, got.Stderr, "does not build", about)
				}
				if after.pool == "listed" {
					require.NotContains(t, got.Stdout+got.Stderr, "deletes", about)
					require.NotContains(t, got.Stdout, "creates", about)
				}
			}
		})
	}
}

var patchingRoot = edits{
	"root/kustomization.yaml": listing(remoteInstall, "root.yaml", "child.yaml") + patchOfRemote,
	"root/root.yaml":          application("root", "root", ""),
	"root/child.yaml":         application("child", "child", ""),
	"child/account.yaml":      account,
	"pools/pool.yaml":         poolAt("v1.32.0"),
}

var unbuiltRoot = patchingRoot.and(edits{"root/kustomization.yaml": listing("root.yaml", "child.yaml") + remotePatch})

func TestAParentOfAddOnsCanBeUnrelated(t *testing.T) {
	enterHistory(t, patchingRoot)
	assert.Contains(t, program.Run(t, "init", "--history", "0", "-o", "json").Stdout, `"glob": "Application/argocd/root"`)

	edits{"root/kustomization.yaml": listing(remoteInstall, "root.yaml") + patchOfRemote}.write(t)
	gateBothWays(t, program.ExitOK, nothingRolls)

	edits{"root/kustomization.yaml": listing(remoteInstall+"?v=2", "root.yaml") + patchOfRemote}.write(t)
	assert.Contains(t, gateBothWays(t, program.ExitFindings, notEvaluated), "--unrelated")
	gateBothWays(t, program.ExitOK, nothingRolls, "--unrelated", "root")
}

func TestUnrelatedIsNotOfferedForAParentOfPools(t *testing.T) {
	for name, more := range map[string]string{"without a patch": "", "with a patch": patchOfRemote} {
		t.Run(name, func(t *testing.T) {
			enterHistory(t, patchingRoot.and(edits{
				"root/kustomization.yaml": listing(remoteInstall, "root.yaml", "child.yaml") + more,
				"root/child.yaml":         application("child", "pools", ""),
			}))
			assert.NotContains(t, program.Run(t, "init", "--history", "0").Stdout, "--unrelated")

			edits{"root/kustomization.yaml": listing(remoteInstall+"?v=2", "root.yaml", "child.yaml") + more}.write(t)
			assert.NotContains(t, gateBothWays(t, program.ExitFindings, notEvaluated), "--unrelated")
		})
	}
}

func TestUnrelatedHidesNoChildOfAChartOrSecondSource(t *testing.T) {
	shop := func(version string) string {
		return application("shop", "shop", "    helm: {valuesObject: {version: "+version+"}}\n")
	}
	twoSources := `apiVersion: argoproj.io/v1alpha1
kind: Application
metadata: {name: root, namespace: argocd}
spec:
  destination: {server: "https://kubernetes.default.svc"}
  sources:
  - {repoURL: "https://charts.example.com", chart: argo-cd, targetRevision: 1.0.0}
  - {repoURL: "https://example.com/fleet.git", path: root/templates}
`
	for name, root := range map[string]edits{
		"a missing dependency": {"root/Chart.yaml": "{apiVersion: v2, name: root, version: 1.0.0, dependencies: [{name: argo-cd, version: 1.0.0, repository: 'https://charts.example.com'}]}\n"},
		"a published chart":    {"root.yaml": twoSources},
	} {
		t.Run(name, func(t *testing.T) {
			enterHistory(t, root.and(chartWith("shop", poolAt("{{ .Values.version }}"))).and(edits{"root/templates/shop.yaml": shop("v1.32.0")}))
			edits{"root/templates/shop.yaml": shop("v1.32.5")}.write(t)

			for _, claim := range everyClaim("root", "argo-cd") {
				gateBothWays(t, program.ExitFindings, "an approval: ", claim...)
			}
		})
	}
}

// Neither side of the second commit is applied, so the gate answers when the root builds again.
func TestARepairShowsWhatWasDroppedWhileARootWasBroken(t *testing.T) {
	for tool, verdict := range map[string]string{"argocd": "may delete 3 machines", "flux": poolGoes} {
		t.Run(tool, func(t *testing.T) {
			tree := unitTree{Tool: tool, Root: "itself", Parents: []string{"root"}, Faulty: "root", Fault: "invalid YAML", VersionIn: "manifest"}
			enterHistory(t,
				tree.files(treeState{version: "v1.32.0", pool: "listed"}),
				tree.files(treeState{broken: true, version: "v1.32.0", pool: "listed"}),
				tree.files(treeState{broken: true, version: "v1.32.0", pool: "unlisted"}),
			)
			tree.files(treeState{version: "v1.32.0", pool: "unlisted"}).write(t)
			gateBothWays(t, program.ExitFindings, verdict, "--unrelated", "**")
		})
	}
}

func TestAnUnbuiltRootAnswersForTheFilesOfAnApplicationSet(t *testing.T) {
	const set = `apiVersion: argoproj.io/v1alpha1
kind: ApplicationSet
metadata: {name: shops, namespace: argocd}
spec:
  generators: [{git: {repoURL: "https://example.com/fleet.git", revision: HEAD, files: [{path: "sites/*.json"}]}}]
  template:
    metadata: {name: "{{name}}"}
    spec:
      destination: {server: "https://kubernetes.default.svc"}
      source: {repoURL: "https://example.com/fleet.git", path: shop, helm: {parameters: [{name: version, value: "{{version}}"}]}}
`
	for name, site := range map[string]string{"edited": `{"name": "a", "version": "v1.32.5"}`, "deleted": ""} {
		t.Run(name, func(t *testing.T) {
			enterHistory(t, unbuiltRoot.and(chartWith("shop", poolAt("{{ .Values.version }}"))).and(edits{
				"root/child.yaml": set,
				"sites/a.json":    `{"name": "a", "version": "v1.32.0"}`,
				"sites/b.json":    `{"name": "b", "version": "v1.32.0"}`,
			}))
			edits{"sites/a.json": site}.write(t)
			gateBothWays(t, program.ExitFindings, notEvaluated, "--unrelated", "**")
		})
	}
}

func TestAPathWithAVariableMayLeadToPools(t *testing.T) {
	root := func(site string) edits {
		return edits{"root/root.yaml": fluxUnit("root", "./root", "  postBuild: {substitute: {SITE: "+site+"}}\n")}
	}
	enterHistory(t, unbuiltRoot.and(root("pools")).and(edits{
		"root/child.yaml": fluxUnit("child", "./${SITE}", ""),
		"newer/pool.yaml": poolAt("v1.32.5"),
	}))
	root("newer").write(t)
	gateBothWays(t, program.ExitFindings, notEvaluated, "--unrelated", "**")
}

func inNamespaceShop(pool string) string {
	return textedit.First(pool, "namespace: default", "namespace: shop")
}

func TestUnrelatedHidesNoEditThatPoolsDependOn(t *testing.T) {
	values := func(name, version string) edits {
		text := "{apiVersion: v1, kind: ConfigMap, metadata: {name: " + name + ", namespace: flux-system}, data: {VERSION: " + version + "}}\n"
		return edits{"common/" + name + ".yaml": text}
	}
	const namespace = "{apiVersion: v1, kind: Namespace, metadata: {name: shop%s}}\n"
	fleet := fluxFleet.and(values("versions", "v1.32.0")).and(values("other", "v1.32.0")).and(edits{
		"hub/kustomization.yaml":    listing("flux-system", "pools.yaml", "common.yaml"),
		"hub/common.yaml":           fluxUnit("common", "./common", ""),
		"hub/pools.yaml":            fluxUnit("pools", "./pools", "  postBuild: {substituteFrom: [{kind: ConfigMap, name: versions}]}\n"),
		"pools/pool.yaml":           inNamespaceShop(poolAt("${VERSION}")),
		"common/kustomization.yaml": listing(remoteInstall, "versions.yaml", "other.yaml", "namespace.yaml") + patchOfRemote,
		"common/namespace.yaml":     fmt.Sprintf(namespace, ""),
	})

	for name, c := range map[string]struct {
		change edits
		// fails is a part of the report, or empty if the change passes.
		fails string
	}{
		"the values of a pool":    {values("versions", "v1.32.5"), poolRolls},
		"other values":            {values("other", "v1.32.5"), ""},
		"its Namespace is pruned": {edits{"common/kustomization.yaml": listing(remoteInstall, "versions.yaml", "other.yaml") + patchOfRemote}, poolGoes},
		"a label of that":         {edits{"common/namespace.yaml": fmt.Sprintf(namespace, ", labels: {a: b}")}, ""},
	} {
		t.Run(name, func(t *testing.T) {
			enterHistory(t, fleet)
			c.change.write(t)

			if c.fails == "" {
				gateBothWays(t, program.ExitOK, nothingRolls, "--unrelated", "common")
				return
			}
			gateBothWays(t, program.ExitFindings, c.fails, "--unrelated", "common")

			// The advice for an edited ConfigMap may name its possible reader, which must not hide the pool either.
			const forReader = "--unrelated downloads.example.com/install.yaml"
			report := gateBothWays(t, program.ExitFindings, c.fails)
			assert.NotContains(t, strings.ReplaceAll(report, forReader, ""), "--unrelated")
			gateBothWays(t, program.ExitFindings, c.fails, strings.Fields(forReader)...)
		})
	}
}

func TestUnrelatedHidesNoValuesThatAKustomizationMakes(t *testing.T) {
	const configMap = "{apiVersion: v1, kind: ConfigMap, metadata: {name: NAME, namespace: flux-system}, data: {VERSION: VALUE}}"
	const replacement = "{source: {name: source, fieldPath: data.V}, targets: [{select: {kind: ConfigMap, name: NAME}, fieldPaths: [data.VERSION]}]}"
	unbuilt := func(more string, resources ...string) edits {
		return edits{"common/kustomization.yaml": listing(append(resources, remoteInstall)...) + patchOfRemote + more}
	}
	generator := "namespace: flux-system\ngeneratorOptions: {disableNameSuffixHash: true}\nconfigMapGenerator: [{name: NAME, %s}]\n"
	fleet := fluxFleet.and(edits{
		"hub/kustomization.yaml": listing("flux-system", "pools.yaml", "common.yaml"),
		"hub/common.yaml":        fluxUnit("common", "./common", ""),
		"hub/pools.yaml":         fluxUnit("pools", "./pools", "  postBuild: {substituteFrom: [{kind: ConfigMap, name: versions-a}]}\n"),
		"pools/pool.yaml":        poolAt("${VERSION}"),
	})

	for name, files := range map[string]edits{
		"a literal":             unbuilt(fmt.Sprintf(generator, "literals: [VERSION=VALUE]")),
		"an env file":           unbuilt(fmt.Sprintf(generator, "envs: [a.env]")).and(edits{"common/a.env": "VERSION=VALUE\n"}),
		"an inline patch":       unbuilt("- patch: '" + configMap + "'\n"),
		"a patch file":          unbuilt("- path: patch.yaml\n").and(edits{"common/patch.yaml": configMap}),
		"a JSON patch":          unbuilt("- {target: {kind: ConfigMap, name: NAME}, " + addVersion + "}\n"),
		"a suffix":              unbuilt("nameSuffix: -a\n", "values.yaml").and(edits{"common/values.yaml": strings.Replace(configMap, "NAME", "STEM", 1)}),
		"a patch by name alone": unbuilt("- {target: {name: NAME}, " + addVersion + "}\n"),
		"a merge into a renamed base": unbuilt("configMapGenerator: [{name: STEM, namespace: flux-system, behavior: merge, literals: [VERSION=VALUE]}]\n", "base").and(edits{
			"common/base/kustomization.yaml": listing("values.yaml") + "nameSuffix: -a\n",
			"common/base/values.yaml":        strings.NewReplacer("NAME", "STEM", "VALUE", "v1.31.0").Replace(configMap),
		}),
		"a merge into the remote part":         unbuilt("configMapGenerator: [{name: NAME, behavior: merge, literals: [VERSION=VALUE]}]\n"),
		"a merge into the renamed remote part": unbuilt("nameSuffix: -a\nconfigMapGenerator: [{name: STEM, behavior: merge, literals: [VERSION=VALUE]}]\n"),
		"a component": unbuilt("components: [more]\n").and(edits{
			"common/more/kustomization.yaml": "kind: Component\npatches: [{patch: '" + configMap + "'}]\n",
		}),
		"a replacement":           unbuilt("configMapGenerator: [{name: source, literals: [V=VALUE]}]\nreplacements: [" + replacement + "]\n"),
		"a replacement in a file": unbuilt("configMapGenerator: [{name: source, literals: [V=VALUE]}]\nreplacements: [{path: copy.yaml}]\n").and(edits{"common/copy.yaml": "- " + replacement}),
		"a patch of the definition": unbuilt("").and(edits{
			"hub/common.yaml": fluxUnit("common", "./common", "  patches: [{patch: '"+configMap+"'}]\n"),
		}),
		"a variable of the definition": unbuilt("", "values.yaml").and(edits{
			"common/values.yaml": strings.Replace(configMap, "VALUE", "'${V}'", 1),
			"hub/common.yaml":    fluxUnit("common", "./common", "  postBuild: {substitute: {V: VALUE}}\n"),
		}),
	} {
		with := func(stem, value string) edits {
			filled := edits{}
			for file, text := range files {
				filled[file] = strings.NewReplacer("NAME", stem+"-a", "STEM", stem, "VALUE", value).Replace(text)
			}
			return filled
		}

		t.Run(name+" for a pool", func(t *testing.T) {
			enterHistory(t, fleet.and(with("versions", "v1.32.0")))
			with("versions", "v1.32.5").write(t)
			report := gateBothWays(t, program.ExitFindings, "an approval: ", "--unrelated", "common")
			assert.Regexp(t, poolRolls+"|it may change the ConfigMap versions-a", report)
		})
		t.Run(name+" for something else", func(t *testing.T) {
			enterHistory(t, fleet.and(with("other", "v1.32.0")))
			with("other", "v1.32.5").write(t)
			gateBothWays(t, program.ExitOK, nothingRolls, "--unrelated", "common")
		})
	}
}

func TestUnrelatedHoldsForEditsBesideTheValuesOfPools(t *testing.T) {
	const (
		values     = "{apiVersion: v1, kind: ConfigMap, metadata: {name: versions, namespace: flux-system}, data: {VERSION: v1.32.0}}\n"
		deployment = "{apiVersion: apps/v1, kind: Deployment, metadata: {name: web, labels: {a: VALUE}}}"
	)
	unbuilt := func(more string) edits {
		return edits{"common/kustomization.yaml": listing("values.yaml", "namespace.yaml", remoteInstall) + patchOfRemote + more}
	}
	defined := func(more string) edits { return edits{"hub/common.yaml": fluxUnit("common", "./common", more)} }
	fleet := fluxFleet.and(unbuilt("")).and(defined("")).and(edits{
		"hub/kustomization.yaml": listing("flux-system", "pools.yaml", "common.yaml"),
		"hub/pools.yaml":         fluxUnit("pools", "./pools", "  postBuild: {substituteFrom: [{kind: ConfigMap, name: versions}]}\n"),
		"pools/pool.yaml":        inNamespaceShop(poolAt("${VERSION}")),
		"common/values.yaml":     values,
		"common/namespace.yaml":  "{apiVersion: v1, kind: Namespace, metadata: {name: shop}}\n",
	})
	with := func(files edits, value string) edits {
		filled := edits{}
		for file, text := range files {
			filled[file] = strings.ReplaceAll(text, "VALUE", value)
		}
		return filled
	}

	for name, files := range map[string]edits{
		"an image":                   unbuilt("images: [{name: web, newTag: VALUE}]\n"),
		"an inline patch":            unbuilt("- patch: '" + deployment + "'\n"),
		"a patch file":               unbuilt("- path: web.yaml\n").and(edits{"common/web.yaml": deployment}),
		"a patch of other kinds":     unbuilt("- {target: {kind: (Deployment|Job)}, " + addVersion + "}\n"),
		"a patch of another name":    unbuilt("- {target: {kind: ConfigMap, name: other}, " + addVersion + "}\n"),
		"a label of the Namespace":   unbuilt("- patch: '{apiVersion: v1, kind: Namespace, metadata: {name: shop, labels: {a: VALUE}}}'\n"),
		"an image of the definition": defined("  images: [{name: web, newTag: VALUE}]\n"),
		"an unused variable":         defined("  postBuild: {substitute: {V: VALUE}}\n"),
	} {
		t.Run(name, func(t *testing.T) {
			enterHistory(t, fleet.and(with(files, "old")))
			with(files, "new").write(t)
			gateBothWays(t, program.ExitOK, nothingRolls, "--unrelated", "common")
		})
	}

	for name, files := range map[string]edits{
		"a patch by labels":    unbuilt("- {target: {kind: ConfigMap, labelSelector: a!=b}, " + addVersion + "}\n"),
		"a patch by a pattern": unbuilt("- {target: {kind: Config.*, name: vers.*}, " + addVersion + "}\n"),
		"a transformer":        unbuilt("transformers: [t.yaml]\n").and(edits{"common/t.yaml": "{apiVersion: builtin, kind: PatchTransformer, metadata: {name: t}, target: {name: versions}, " + addVersion + "}\n"}),
		"a variable in a name": edits{"common/values.yaml": strings.NewReplacer("versions", "'${NAME}'", "v1.32.0", "VALUE").Replace(values)}.and(defined("  postBuild: {substitute: {NAME: versions}}\n")),
		"a patch that renames": unbuilt("- {target: {name: draft}, patch: '[{\"op\": \"replace\", \"path\": \"/metadata/name\", \"value\": \"versions\"}]'}\n").and(edits{
			"common/values.yaml": strings.NewReplacer("versions", "draft", "v1.32.0", "VALUE").Replace(values),
		}),
	} {
		t.Run(name, func(t *testing.T) {
			enterHistory(t, fleet.and(with(files, "v1.32.1")))
			with(files, "v1.32.5").write(t)
			gateBothWays(t, program.ExitFindings, poolRolls, "--unrelated", "common")
		})
	}

	for name, files := range map[string]edits{
		"values in another namespace": {"common/values.yaml": strings.Replace(values, "flux-system", "other", 1)},
		"a deleted Namespace":         unbuilt("- patch: '{$patch: delete, apiVersion: v1, kind: Namespace, metadata: {name: shop}}'\n"),
		"a renamed Namespace":         unbuilt("namespace: flux-system\n"),
	} {
		t.Run(name, func(t *testing.T) {
			enterHistory(t, fleet)
			files.write(t)
			gateBothWays(t, program.ExitFindings, "an approval: ", "--unrelated", "common")
		})
	}
}

func TestTheCRDOfArgoCDMayMoveToARemotePart(t *testing.T) {
	const crd = "{apiVersion: apiextensions.k8s.io/v1, kind: CustomResourceDefinition, metadata: {name: applications.argoproj.io%s}, spec: {group: argoproj.io, names: {kind: Application}}}\n"
	for labels, code := range map[string]int{"": program.ExitOK, ", labels: {app.kubernetes.io/instance: argo}": program.ExitFindings} {
		t.Run(labels, func(t *testing.T) {
			enterHistory(t, edits{
				"root/root.yaml":          application("root", "root", ""),
				"root/shop.yaml":          application("shop", "shop", ""),
				"root/argo.yaml":          application("argo", "argo", ""),
				"shop/pool.yaml":          poolAt("v1.32.0"),
				"argo/crd.yaml":           fmt.Sprintf(crd, labels),
				"argo/account.yaml":       account,
				"argo/kustomization.yaml": listing("crd.yaml", "account.yaml"),
			})
			edits{"argo/crd.yaml": "", "argo/kustomization.yaml": listing(remoteInstall, "account.yaml")}.write(t)
			gateBothWays(t, code, "Verdict", "--unrelated", "argo")
		})
	}
}

func TestOnlyAnOldApprovalOfARootCoversAPoolThatMayBeNew(t *testing.T) {
	tree := unitTree{Tool: "argocd", Root: "itself", Parents: []string{"root"}, Faulty: "root", Fault: "duplicate", VersionIn: "definition"}
	enterHistory(t, tree.files(treeState{broken: true, version: "v1.32.0", pool: "listed"}))
	tree.files(treeState{version: "v1.32.5", pool: "listed"}).write(t)

	approved := program.Run(t, "approve", "-f", ".", "--base-ref", "HEAD", "--reason", "reviewed", "Application/root")
	require.Equal(t, program.ExitOK, approved.Code, approved.Stderr)
	gateSince(t, "HEAD", 1, "-f", ".")

	removeFromApprovals(t, markerLines)
	got := program.Run(t, "check", "-f", ".", "--base-ref", "HEAD", "--require-approval")
	assert.Equal(t, program.ExitOK, got.Code, got.Stdout)
}

func TestABrokenAddOnHidesNoDeletion(t *testing.T) {
	enterHistory(t, fluxFleet.and(edits{
		"hub/kustomization.yaml":    listing("flux-system", "pools.yaml", "add-on.yaml"),
		"hub/add-on.yaml":           fluxUnit("add-on", "./add-on", ""),
		"add-on/kustomization.yaml": listing("account.yaml"),
		"add-on/account.yaml":       account,
	}))
	edits{"add-on/account.yaml": "", "hub/kustomization.yaml": listing("flux-system", "add-on.yaml")}.write(t)

	for _, mode := range []string{"--changed-only=true", "--changed-only=false"} {
		got := program.Run(t, "check", "-f", ".", "--base-ref", "HEAD", "--no-rollout", mode)
		assert.Equal(t, program.ExitFailed, got.Code)
		assert.Regexp(t, `account.yaml.*does not build; correct the path, or add the file; apart from that, the change deletes \S+\n`, got.Stderr)
	}
}

func TestABuildErrorDoesNotAdviseAddingAnIgnoredFile(t *testing.T) {
	enterHistory(t, fluxFleet.and(edits{
		".gitignore":                "secret.yaml\n",
		"hub/kustomization.yaml":    listing("flux-system", "pools.yaml", "add-on.yaml"),
		"hub/add-on.yaml":           fluxUnit("add-on", "./add-on", ""),
		"add-on/kustomization.yaml": listing("account.yaml"),
		"add-on/account.yaml":       account,
	}))
	edits{"add-on/kustomization.yaml": listing("account.yaml", "secret.yaml")}.write(t)

	got := program.Run(t, "check", "-f", ".", "--base-ref", "HEAD", "--no-rollout")

	assert.Contains(t, got.Stdout+got.Stderr, "git ignores that file")
	assert.NotContains(t, got.Stdout+got.Stderr, "add the file")
}

func TestAMissingDependencyOfAnAddOnPasses(t *testing.T) {
	release := `apiVersion: helm.toolkit.fluxcd.io/v2
kind: HelmRelease
metadata: {name: metrics, namespace: flux-system}
spec:
  chart: {spec: {chart: metrics, version: 1.0.0, sourceRef: {kind: HelmRepository, name: charts}}}
`
	waits := "  dependsOn: [{name: absent}]\n"
	enterHistory(t, fluxFleet.and(edits{
		"hub/kustomization.yaml": listing("flux-system", "pools.yaml", "add-on.yaml"),
		"hub/add-on.yaml":        fluxUnit("add-on", "./add-on", ""),
		"add-on/release.yaml":    release,
	}))

	edits{"hub/add-on.yaml": fluxUnit("add-on", "./add-on", waits), "add-on/release.yaml": release + waits}.write(t)
	gateBothWays(t, program.ExitOK, nothingRolls)

	edits{"hub/pools.yaml": fluxUnit("pools", "./pools", "  dependsOn: [{name: add-on}]\n")}.write(t)
	gateBothWays(t, program.ExitFindings, notEvaluated)
}

func TestATemplateOfClusterctlIsToldFromAPool(t *testing.T) {
	template := func(version string) edits {
		text := `apiVersion: cluster.x-k8s.io/v1beta1
kind: MachineDeployment
metadata: {name: "${CLUSTER_NAME}-md-0"}
spec: {clusterName: "${CLUSTER_NAME}", replicas: 3, template: {spec: {version: ` + version + `}}}
`
		return edits{"templates/cluster-template.yaml": text}
	}
	const advice = "--ignore templates/cluster-template.yaml"
	enterHistory(t, plainFleet.and(template("v1.32.0")), template("v1.32.1"))

	survey := strings.Join(strings.Fields(program.Run(t, "init").Stdout), " ")
	assert.Contains(t, survey, "Found 1 pool")
	assert.Contains(t, survey, advice)

	template("v1.32.2").write(t)
	assert.Contains(t, gateBothWays(t, program.ExitFindings, poolRolls), advice)
	assert.Equal(t, program.ExitOK, program.RunPiped(t, "", "check -f . --base-ref HEAD --no-rollout "+advice).Code)
}
