package cases

import (
	"maps"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

// changeOfFiles is a pull request with the gate's answer.
type changeOfFiles struct {
	name          string
	before, after fileSet
	isBlocked     bool
}

// testChanges also approves each block, as its report advises.
func testChanges(t *testing.T, changes []changeOfFiles) {
	t.Helper()
	for _, c := range changes {
		t.Run(c.name, func(t *testing.T) {
			t.Parallel()
			dir := commitAndEdit(t, c.before, c.after)
			for _, flags := range [][]string{nil, {"--changed-only"}} {
				report := runGate(t, dir, flags...)
				require.Equal(t, c.isBlocked, report.code == 1, "%v: exit code %d, %v", flags, report.code, report.errors())
				require.NotEqual(t, 2, report.code)
			}
			if c.isBlocked {
				approved, err := pool.run(request{dir, []string{"approve", "-f", ".", "--base-ref", "HEAD", "--reason", "reviewed"}, nil})
				require.NoError(t, err)
				assert.Empty(t, runGate(t, dir, "--require-approval").errors(), "%s%s", approved.Stdout, approved.Stderr)
			}
		})
	}
}

func joinedFiles(parts ...fileSet) fileSet {
	all := fileSet{}
	for _, part := range parts {
		maps.Copy(all, part)
	}
	return all
}

// overlayWith lists each resource, and writes the manifest into those that are files.
func overlayWith(folder, manifest string, resources ...string) fileSet {
	files := fileSet{
		folder + "/kustomization.yaml": "resources: [" + strings.Join(append(resources, "web.yaml"), ", ") + "]\n",
		folder + "/web.yaml":           workload,
	}
	for _, name := range resources {
		if strings.HasSuffix(name, ".yaml") {
			files[folder+"/"+name] = manifest
		}
	}
	return files
}

func applicationOf(name, folder string) fileSet {
	return fileSet{"apps/" + name + ".yaml": "apiVersion: argoproj.io/v1alpha1\nkind: Application\nmetadata: {name: " + name + ", namespace: argocd}\n" +
		"spec:\n  project: default\n  destination: {server: 'https://kubernetes.default.svc'}\n  syncPolicy: {automated: {prune: true}}\n" +
		"  source: {repoURL: 'https://git.example.com/team/fleet', path: " + folder + "}\n"}
}

func TestANodeConfigurationIsNewWhereItWasMissing(t *testing.T) {
	for kind, config := range map[string]string{
		"MachineConfig":          machineConfig.manifest,
		"ControlPlaneMachineSet": "apiVersion: machine.openshift.io/v1\nkind: ControlPlaneMachineSet\nmetadata: {name: cluster}\nspec: {state: Active}\n",
		"in a Policy":            inPolicy(machineConfig.manifest),
		"PerformanceProfile":     "apiVersion: performance.openshift.io/v2\nkind: PerformanceProfile\nmetadata: {name: fast}\nspec: {cpu: {isolated: 2-7}}\n",
	} {
		has := func(folder string) fileSet { return overlayWith(folder, config, "config.yaml") }
		lacks := func(folder string) fileSet { return overlayWith(folder, "") }
		lists := func(folder string) fileSet { return overlayWith(folder, "", "../../shared") }
		shared := fileSet{"shared/kustomization.yaml": "resources: [config.yaml]\n", "shared/config.yaml": config}
		plain := fileSet{"dev/namespace.yaml": edit(workload, "web", "dev"), "prod/pool.yaml": karpenterPool.manifest, "dev/pool.yaml": karpenterPool.manifest}
		apps := joinedFiles(applicationOf("dev", "sites/dev"), applicationOf("prod", "sites/prod"))
		root := fileSet{"root.yaml": applicationOf("root", "apps")["apps/root.yaml"]}

		t.Run(kind, func(t *testing.T) {
			testChanges(t, []changeOfFiles{
				{name: "it is copied", before: joinedFiles(has("sites/dev"), lacks("sites/prod")), after: joinedFiles(has("sites/dev"), has("sites/prod")), isBlocked: true},
				{name: "a copy is removed", before: joinedFiles(has("sites/dev"), has("sites/prod")), after: joinedFiles(has("sites/dev"), lacks("sites/prod")), isBlocked: true},
				{name: "it moves to another overlay", before: joinedFiles(has("sites/dev"), lacks("sites/prod")), after: joinedFiles(lacks("sites/dev"), has("sites/prod")), isBlocked: true},
				{
					name:      "one copy becomes two",
					before:    joinedFiles(has("sites/dev"), lacks("sites/prod")),
					after:     joinedFiles(overlayWith("sites/dev", config, "nodes/a.yaml"), has("sites/prod")),
					isBlocked: true,
				},
				{name: "an overlay lists a spare base", before: joinedFiles(shared, lacks("sites/prod")), after: joinedFiles(shared, lists("sites/prod")), isBlocked: true},
				{
					name:      "a second overlay lists the base",
					before:    joinedFiles(shared, lists("sites/dev"), lacks("sites/prod")),
					after:     joinedFiles(shared, lists("sites/dev"), lists("sites/prod")),
					isBlocked: true,
				},
				{name: "a new Application applies it", before: shared, after: joinedFiles(shared, applicationOf("nodes", "shared")), isBlocked: true},
				{
					name:      "it moves to another Application",
					before:    joinedFiles(apps, has("sites/dev"), lacks("sites/prod")),
					after:     joinedFiles(apps, lacks("sites/dev"), has("sites/prod")),
					isBlocked: true,
				},
				{name: "its plain file moves to another site", before: withFile(plain, "dev/a.yaml", config), after: withFile(plain, "prod/a.yaml", config), isBlocked: true},
				{name: "its folder moves to another site", before: withFile(plain, "dev/nodes/a.yaml", config), after: withFile(plain, "prod/nodes/a.yaml", config), isBlocked: true},
				{name: "its overlay drops it into a subfolder", before: has("sites/prod"), after: withFile(lacks("sites/prod"), "sites/prod/old/config.yaml", config), isBlocked: true},
				{
					name:      "its Application is listed",
					before:    joinedFiles(apps, has("sites/dev"), lacks("sites/prod"), root, fileSet{"apps/kustomization.yaml": "resources: [prod.yaml]\n"}),
					after:     joinedFiles(apps, has("sites/dev"), lacks("sites/prod"), root, fileSet{"apps/kustomization.yaml": "resources: [prod.yaml, dev.yaml]\n"}),
					isBlocked: true,
				},

				{name: "its file moves within the overlay", before: has("sites/prod"), after: overlayWith("sites/prod", config, "nodes/a.yaml")},
				{name: "its plain file moves into a subfolder", before: withFile(plain, "prod/a.yaml", config), after: withFile(plain, "prod/nodes/a.yaml", config)},
				{name: "its overlay is renamed", before: joinedFiles(has("sites/dev"), has("sites/prd")), after: joinedFiles(has("sites/dev"), has("sites/prod"))},
				{name: "two copies become a base", before: joinedFiles(has("sites/dev"), has("sites/prod")), after: joinedFiles(shared, lists("sites/dev"), lists("sites/prod"))},
				{
					name:   "its Application's folder is renamed",
					before: joinedFiles(applicationOf("prod", "sites/prd"), has("sites/prd")),
					after:  joinedFiles(applicationOf("prod", "sites/prod"), has("sites/prod")),
				},
			})
		})
	}
}

func TestTheApprovalOfANodeConfigurationCoversNoFurtherCluster(t *testing.T) {
	const version = "apiVersion: config.openshift.io/v1\nkind: ClusterVersion\nmetadata: {name: version}\nspec: {desiredUpdate: {version: 4.21.8}}\n"
	for name, c := range map[string]struct{ before, after func(folder string) fileSet }{
		"a new MachineConfig": {
			before: func(folder string) fileSet { return overlayWith(folder, "") },
			after:  func(folder string) fileSet { return overlayWith(folder, machineConfig.manifest, "a.yaml") },
		},
		"an upgrade": {
			before: func(folder string) fileSet { return overlayWith(folder, version, "a.yaml") },
			after:  func(folder string) fileSet { return overlayWith(folder, edit(version, "21.8", "21.9"), "a.yaml") },
		},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			dir := commitAndEdit(t, joinedFiles(c.before("stage"), c.before("prod")), joinedFiles(c.after("stage"), c.before("prod")))
			approved, err := pool.run(request{dir, []string{"approve", "-f", ".", "--base-ref", "HEAD", "--reason", "reviewed"}, nil})
			require.NoError(t, err)
			require.Empty(t, runGate(t, dir, "--require-approval").errors(), "%s%s", approved.Stdout, approved.Stderr)

			overwrite(t, dir, c.after("prod"))
			assert.NotEmpty(t, runGate(t, dir, "--require-approval").errors())
		})
	}
}

func TestAnAutoscalerWithAComputedTarget(t *testing.T) {
	set := func(replicas string) string {
		return "apiVersion: machine.openshift.io/v1beta1\nkind: MachineSet\nmetadata: {name: hub-infra, namespace: fleet}\nspec: {replicas: " + replicas + "}\n"
	}
	const autoscaler = "apiVersion: autoscaling.openshift.io/v1beta1\nkind: MachineAutoscaler\nmetadata: {name: nodes, namespace: fleet}\nspec:\n  scaleTargetRef:\n"
	patched := func(target string) fileSet {
		return fileSet{
			"scaling/a.yaml": autoscaler + "    name: placeholder\n",
			"scaling/kustomization.yaml": "resources: [a.yaml]\npatches:\n- target: {kind: MachineAutoscaler}\n" +
				"  patch: |\n    - {op: replace, path: /spec/scaleTargetRef/name, value: " + target + "}\n",
		}
	}
	inChart := func(target string) fileSet {
		return fileSet{
			"chart/Chart.yaml":       "apiVersion: v2\nname: scaling\nversion: 1.0.0\n",
			"chart/values.yaml":      "target: {name: " + target + "}\n",
			"chart/templates/a.yaml": autoscaler + "{{ toYaml .Values.target | indent 4 }}\n",
			"live/release.yaml":      localRelease,
		}
	}
	raised := func(name string, files fileSet, isBlocked bool) changeOfFiles {
		return changeOfFiles{name: name, before: withFile(files, "sets/a.yaml", set("2")), after: withFile(files, "sets/a.yaml", set("3")), isBlocked: isBlocked}
	}
	testChanges(t, []changeOfFiles{
		raised("a patch in another folder", patched("hub-infra"), true),
		raised("that patch names another set", patched("hub-batch"), false),
		raised("toYaml in another release", inChart("hub-infra"), true),
		raised("that release names another set", inChart("hub-batch"), false),
		{name: "the autoscaler is edited", before: withFile(patched("hub-infra"), "sets/a.yaml", set("2")), after: withFile(patched("hub-batch"), "sets/a.yaml", set("2"))},
	})
}

func TestUnreadValuesBesideAnotherManager(t *testing.T) {
	edited := func(name, values string, isBlocked bool) changeOfFiles {
		files := fileSet{"nodes/pool.yaml": edit(karpenterPool.manifest, "IMAGE", "default"), "envs/prod.yaml": values}
		return changeOfFiles{name: name, before: filledIn(files), after: filledIn(files, "IMAGE", "second"), isBlocked: isBlocked}
	}
	chartOfNodes := chartWith(karpenterPool.manifest)
	chartOfNodes["chart/templates/nodes.yaml"] = edit(chartOfNodes["chart/templates/nodes.yaml"], "workers.bootImage", "flair", "name: general", "name: other")
	withChart := joinedFiles(chartOfNodes, fileSet{"nodes/pool.yaml": karpenterPool.manifest, "live/release.yaml": localRelease})

	testChanges(t, []changeOfFiles{
		edited("an AMI", "class: {ami: IMAGE}\n", true),
		edited("an AMI in camel case", "customAmiId: IMAGE\n", true),
		edited("workers in a list", "sites: [{workers: IMAGE}]\n", true),
		edited("nested node groups", "eks: {eks_managed_node_groups: {a: IMAGE}}\n", true),
		edited("a release", "releaseImage: IMAGE\n", true),
		edited("texts of a site", "title: IMAGE\ndynamic: true\nhosts: [a]\n", false),
		{
			name:      "a value of the chart, whatever its name",
			before:    withFile(withChart, "envs/prod.yaml", "a: 1\nb: 2\n"),
			after:     withFile(withChart, "envs/prod.yaml", "a: 1\nb: 2\nflair: new\n"),
			isBlocked: true,
		},
	})
}

func TestAReportShowsNoKeyOfAManifestInASecret(t *testing.T) {
	for _, c := range []kindClass{machineConfig, declaredKind} {
		files := func(value string) fileSet {
			return besidePool(fileSet{"a.yaml": inSecret(c.manifest + "  users: {hunter2: " + value + "}\n")})
		}
		dir := commitAndEdit(t, files("first"), files("second"))
		for _, format := range []string{"table", "json"} {
			got, err := pool.run(request{dir, []string{"check", "-f", ".", "--base-ref", "HEAD", "--no-rollout", "-o", format}, nil})
			require.NoError(t, err)
			assert.Equal(t, 1, got.Code, "%s", got.Stderr)
			assert.NotContains(t, string(got.Stdout)+string(got.Stderr), "hunter2")
		}
	}
}
