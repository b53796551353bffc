package cases

import (
	"encoding/json"
	"maps"
	"os/exec"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

// TestCausesAreInChangedFiles: whoever opens the place that a report names finds it in the diff.
func TestCausesAreInChangedFiles(t *testing.T) {
	compares := func(c sampleCase) bool { return c.Git && slices.Contains(c.args, "--base-ref") }
	for _, c := range sampleCases(t, compares) {
		t.Run(c.name, func(t *testing.T) {
			t.Parallel()
			dir := c.checkOut(t, c.dir)
			a, err := pool.run(request{dir, c.args, nil})
			require.NoError(t, err)
			if a.Code == 2 {
				t.Skip("the case is about bad input")
			}
			if strings.HasSuffix(c.name, "/helm-upgrade-a") {
				t.Skip("no input of the release changes, so the report points to the release itself")
			}
			type place struct{ Rule, Path, File string }
			var report struct {
				Rollouts []struct {
					Rolls   string
					Because []place
				}
				Findings []place
			}
			require.NoError(t, json.Unmarshal(a.Stdout, &report))
			places := slices.DeleteFunc(report.Findings, func(f place) bool { return f.Rule != "rollout/not-allowed" })
			for _, r := range report.Rollouts {
				if r.Rolls == "yes" {
					places = append(places, r.Because...)
				}
			}
			diff, err := exec.Command("git", "-C", dir, "diff", "--name-only", "--no-renames", "-z", "HEAD").Output()
			require.NoError(t, err)
			changed := strings.Split(strings.TrimSuffix(string(diff), "\x00"), "\x00")
			for _, p := range places {
				assert.Contains(t, changed, strings.TrimPrefix(p.File, "HEAD:"), "%+v", p)
			}
		})
	}
}

const editedPool = `apiVersion: cluster.x-k8s.io/v1beta2
kind: MachineDeployment
metadata: {name: web, namespace: prod}
spec:
  clusterName: shop
  replicas: 3
  selector: {}
  template:
    spec:
      clusterName: shop
      version: v1.33.4
      bootstrap: {dataSecretName: web}
      infrastructureRef: {apiGroup: infrastructure.cluster.x-k8s.io, kind: DockerMachineTemplate, name: web-1a2b3c}
---
apiVersion: infrastructure.cluster.x-k8s.io/v1beta2
kind: DockerMachineTemplate
metadata: {name: web-1a2b3c, namespace: prod}
spec:
  template:
    spec:
      customImage: node:1
---
apiVersion: cluster.x-k8s.io/v1beta2
kind: Cluster
metadata: {name: shop, namespace: prod}
spec: {paused: false}
`

const editedNodePool = `apiVersion: hypershift.openshift.io/v1beta1
kind: NodePool
metadata: {name: pears, namespace: prod}
spec:
  clusterName: orchard
  replicas: 2
  release: {image: "registry.example.com/ocp-release:4.19.10-multi"}
  management: {upgradeType: Replace}
  platform: {type: AWS, aws: {instanceType: m6i.large}}
`

func poolsDelivery(name, more string) string {
	return "apiVersion: kustomize.toolkit.fluxcd.io/v1\nkind: Kustomization\nmetadata: {name: " + name + ", namespace: prod}\n" +
		"spec:\n  path: ./pools\n  prune: true\n  sourceRef: {kind: GitRepository, name: flux-system, namespace: flux-system}\n" + more
}

func TestAPositionInATemplateIsInTheDocumentOfItsObject(t *testing.T) {
	const bootstrap = "apiVersion: bootstrap.cluster.x-k8s.io/v1beta2\nkind: KubeadmConfigTemplate\nmetadata: {name: web, namespace: prod}\nspec: {}\n---\n"
	chart := func(template string) map[string]string {
		return map[string]string{"chart/Chart.yaml": "{apiVersion: v2, name: pools, version: 1.0.0}\n", "chart/templates/pool.yaml": template}
	}
	template := bootstrap + editedPool
	dir := commitAndEdit(t, chart(template), chart(strings.Replace(template, "/v1beta2", "/v1beta9", 2)))

	a, err := pool.run(request{dir, []string{"check", "-f", ".", "--base-ref", "HEAD", "--no-rollout"}, nil})
	require.NoError(t, err)
	assert.Contains(t, string(a.Stdout), "pool.yaml:1:1\n  KubeadmConfigTemplate prod/web")
	assert.Contains(t, string(a.Stdout), "pool.yaml:6:1\n  MachineDeployment prod/web")
}

// TestReportPointsAtTheEdit replaces texts in all files of a small repository.
func TestReportPointsAtTheEdit(t *testing.T) {
	const resources = "resources:\n- web.yaml\n- pears.yaml\n"
	remote := func(cluster string) map[string]string {
		return map[string]string{"flux/remote.yaml": poolsDelivery("remote", "  kubeConfig: {secretRef: {name: "+cluster+"-kubeconfig}}\n")}
	}
	halfDone := strings.Replace(editedPool, "apiGroup: infrastructure.cluster.x-k8s.io", "apiVersion: infrastructure.cluster.x-k8s.io/v1beta1", 1)
	for name, test := range map[string]struct {
		files map[string]string
		edit  []string
		want  []string
	}{
		"the value behind a hashed name leads": {
			edit: []string{"1a2b3c", "4d5e6f", "node:1", "node:2"},
			want: []string{"DockerMachineTemplate spec.template.spec.customImage node:1 -> node:2 (pools/web.yaml:21:"},
		},
		"a kustomization sets a namespace": {
			edit: []string{resources, resources + "commonAnnotations: {a: b}\nnamespace: other\n"},
			want: []string{"prunes it (pools/kustomization.yaml:5:1)"},
		},
		"a patch rolls a NodePool": {
			edit: []string{resources, resources + "patches:\n- target: {kind: NodePool}\n  patch: |\n    - op: replace\n      path: /spec/release/image\n      value: registry.example.com/ocp-release:4.19.11-multi\n"},
			want: []string{"(pools/kustomization.yaml:9:14)\n  needs an approval"},
		},
		"an edit rolls a NodePool": {
			edit: []string{"4.19.10", "4.19.11"}, want: []string{"(pools/pears.yaml:7:20)\n  needs an approval"},
		},
		"a dropped entry deletes a NodePool": {
			edit: []string{"- pears.yaml\n", ""}, want: []string{"(pools/kustomization.yaml:2:1)\n  needs an approval"},
		},
		"a cluster that manages itself counts once": {
			files: remote("shop"), edit: []string{"v1.33.4", "v1.33.5"}, want: []string{"rolls 3 machines in 1 pool\n"},
		},
		"another management cluster counts too": {
			files: remote("hub"), edit: []string{"v1.33.4", "v1.33.5"}, want: []string{"rolls 6 machines in 2 pools"},
		},
		"old references are refused": {
			edit: []string{editedPool, halfDone}, want: []string{"admission/refused", "v1beta2 requires apiGroup"},
		},
		"their repair rolls nothing": {
			files: map[string]string{"pools/web.yaml": halfDone}, edit: []string{halfDone, editedPool}, want: []string{"Verdict: passes: nothing rolls"},
		},
		"an edit beside their repair rolls": {
			files: map[string]string{"pools/web.yaml": halfDone}, edit: []string{halfDone, strings.Replace(editedPool, "v1.33.4", "v1.33.5", 1)},
			want: []string{"rolls 3 machines", "v1.33.4 -> v1.33.5 (pools/web.yaml:11:"},
		},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			before := map[string]string{
				"flux/pools.yaml": poolsDelivery("pools", ""), "pools/kustomization.yaml": resources, "pools/web.yaml": editedPool, "pools/pears.yaml": editedNodePool,
			}
			maps.Copy(before, test.files)
			after := map[string]string{}
			for file, text := range before {
				after[file] = strings.NewReplacer(test.edit...).Replace(text)
			}
			require.NotEqual(t, before, after)
			a, err := pool.run(request{commitAndEdit(t, before, after), []string{"check", "-f", ".", "--base-ref", "HEAD", "--no-rollout"}, nil})
			require.NoError(t, err)
			for _, text := range test.want {
				assert.Contains(t, string(a.Stdout), text, "%s", a.Stderr)
			}
		})
	}
}
