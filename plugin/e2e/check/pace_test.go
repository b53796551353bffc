package check

import (
	"encoding/json"
	"fmt"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/rollout-pin/kubectl-rollout-pin/plugin/e2e/internal/program"
)

// pacedDeployment has one more line in its spec for each field.
func pacedDeployment(name, version string, fields ...string) string {
	return fmt.Sprintf(`apiVersion: cluster.x-k8s.io/v1beta2
kind: MachineDeployment
metadata:
  name: %[1]s
  namespace: dev
spec:
  clusterName: lab
  %[3]s
  selector: {}
  template:
    spec:
      clusterName: lab
      version: %[2]s
      bootstrap: {dataSecretName: lab}
      infrastructureRef: {apiGroup: infrastructure.cluster.x-k8s.io, kind: DockerMachineTemplate, name: %[1]s}
`, name, version, strings.Join(fields, "\n  "))
}

func pacedNodePool(release string, fields ...string) string {
	return fmt.Sprintf(`apiVersion: hypershift.openshift.io/v1beta1
kind: NodePool
metadata: {name: web, namespace: clusters}
spec:
  clusterName: lab
  %s
  platform: {type: AWS, aws: {instanceType: m6i.large, subnet: {id: subnet-0123456789abcdef0}}}
  release: {image: "quay.io/openshift-release-dev/ocp-release:%s-multi"}
`, strings.Join(fields, "\n  "), release)
}

// pacedTopology has one pool of six machines, whose entry and class end with the given fields.
func pacedTopology(image, inEntry, inClass string) string {
	return fmt.Sprintf(`apiVersion: cluster.x-k8s.io/v1beta2
kind: ClusterClass
metadata: {name: std, namespace: dev}
spec:
  infrastructure: {templateRef: {apiVersion: infrastructure.cluster.x-k8s.io/v1beta2, kind: DockerClusterTemplate, name: std}}
  controlPlane: {templateRef: {apiVersion: controlplane.cluster.x-k8s.io/v1beta2, kind: KubeadmControlPlaneTemplate, name: std}}
  workers:
    machineDeployments:
    - class: worker
      bootstrap: {templateRef: {apiVersion: bootstrap.cluster.x-k8s.io/v1beta2, kind: KubeadmConfigTemplate, name: std}}
      infrastructure: {templateRef: {apiVersion: infrastructure.cluster.x-k8s.io/v1beta2, kind: DockerMachineTemplate, name: %[1]s}}
      %[3]s
---
apiVersion: infrastructure.cluster.x-k8s.io/v1beta2
kind: DockerClusterTemplate
metadata: {name: std, namespace: dev}
spec: {template: {spec: {}}}
---
apiVersion: infrastructure.cluster.x-k8s.io/v1beta2
kind: DockerMachineTemplate
metadata: {name: %[1]s, namespace: dev}
spec: {template: {spec: {customImage: %[1]s}}}
---
apiVersion: controlplane.cluster.x-k8s.io/v1beta2
kind: KubeadmControlPlaneTemplate
metadata: {name: std, namespace: dev}
spec: {template: {spec: {kubeadmConfigSpec: {preKubeadmCommands: [date]}}}}
---
apiVersion: bootstrap.cluster.x-k8s.io/v1beta2
kind: KubeadmConfigTemplate
metadata: {name: std, namespace: dev}
spec: {template: {spec: {preKubeadmCommands: [date]}}}
---
apiVersion: cluster.x-k8s.io/v1beta2
kind: Cluster
metadata: {name: lab, namespace: dev}
spec:
  topology:
    classRef: {name: std}
    version: v1.33.2
    controlPlane: {replicas: 3}
    workers:
      machineDeployments:
      - class: worker
        name: web
        replicas: 6
        %[2]s
`, image, inEntry, inClass)
}

func rollingBy(fields string) string {
	return "rollout: {strategy: {type: RollingUpdate, rollingUpdate: {" + fields + "}}}"
}

func withAutoscaler(pool string) string {
	return strings.Replace(pool, "  namespace: dev\n", `  namespace: dev
  annotations:
    cluster.x-k8s.io/cluster-api-autoscaler-node-group-min-size: "1"
    cluster.x-k8s.io/cluster-api-autoscaler-node-group-max-size: "4"
`, 1)
}

// asStoredInCluster makes a pool look as if it came from a dump without managed fields.
func asStoredInCluster(pool string) string {
	return strings.Replace(pool, "  namespace: dev\n", "  namespace: dev\n  uid: 6f1c2f0e-0000-4000-8000-000000000001\n  resourceVersion: \"7\"\n", 1)
}

func TestPaceOfAPool(t *testing.T) {
	const (
		six        = "replicas: 6"
		autoscaled = "autoScaling: {min: 1, max: 9}"
	)
	all := rollingBy("maxUnavailable: 100%")
	upgraded := func(fields ...string) [2]string {
		return [2]string{pacedDeployment("web", "v1.33.1", fields...), pacedDeployment("web", "v1.33.2", fields...)}
	}
	upgradedNodePool := func(fields ...string) [2]string {
		return [2]string{pacedNodePool("4.19.5", fields...), pacedNodePool("4.19.6", fields...)}
	}
	autoscale := func(sides [2]string) [2]string { return [2]string{withAutoscaler(sides[0]), withAutoscaler(sides[1])} }

	for _, c := range []struct {
		name  string
		sides [2]string
		// wantPace is JSON, and empty if the field is absent.
		wantPace, wantPhrase, wantWarning string
	}{
		{name: "the default", sides: upgraded(six), wantPace: `{"atOnce":1,"unavailable":0}`},
		{
			name: "a number beyond the size", sides: upgraded(six, rollingBy("maxUnavailable: 20")),
			wantPace: `{"atOnce":6,"unavailable":6}`, wantPhrase: "all at once", wantWarning: "lets this rollout",
		},
		{name: "a pool without replicas may have any size", sides: upgraded(rollingBy("maxSurge: 3"))},
		{
			name: "a pool without replicas deletes first", sides: upgraded(rollingBy("maxSurge: 0, maxUnavailable: 1")),
			wantPace: `{"atOnce":1,"unavailable":1}`,
		},
		{name: "an unreadable value", sides: upgraded(six, rollingBy(`maxSurge: 2, maxUnavailable: "<path:kv/pool#unavailable>"`))},
		{
			name:     "a lower size",
			sides:    [2]string{pacedDeployment("web", "v1.33.1", six), pacedDeployment("web", "v1.33.2", "replicas: 4", rollingBy("maxUnavailable: 2"))},
			wantPace: `{"unavailable":2}`,
		},
		{
			name:     "a MachineDeployment loses its strategy",
			sides:    [2]string{pacedDeployment("web", "v1.33.1", six, all), pacedDeployment("web", "v1.33.2", six)},
			wantPace: `{"atOnce":1,"unavailable":0}`,
		},
		{
			name: "the cluster has a field that the manifest omits",
			sides: [2]string{
				asStoredInCluster(pacedDeployment("web", "v1.33.1", six, rollingBy("maxSurge: 1, maxUnavailable: 2"))),
				pacedDeployment("web", "v1.33.2", six, rollingBy("maxSurge: 3")),
			},
			wantPace: `{"atOnce":5,"unavailable":2}`, wantPhrase: "up to 5 at once",
		},
		{name: "an autoscaled pool with 100%", sides: autoscale(upgraded(all)), wantPhrase: "all at once", wantWarning: "lets this rollout"},
		{
			name: "an autoscaled pool whose maximum is reached", sides: autoscale(upgraded(rollingBy("maxUnavailable: 5"))),
			wantPace: `{"atOnce":4,"unavailable":4}`, wantPhrase: "all at once", wantWarning: "lets this rollout",
		},
		{
			name: "a lower size reaches maxUnavailable",
			sides: [2]string{
				pacedDeployment("web", "v1.33.1", "replicas: 3", rollingBy("maxUnavailable: 2")),
				pacedDeployment("web", "v1.33.1", "replicas: 2", rollingBy("maxUnavailable: 2")),
			},
			wantWarning: "lets the next rollout",
		},
		{
			name:  "a pool that was at zero grows",
			sides: [2]string{pacedDeployment("web", "v1.33.1", "replicas: 0", all), pacedDeployment("web", "v1.33.1", six, all)},
		},
		{
			name:     "a topology loses its strategy",
			sides:    [2]string{pacedTopology("old", all, ""), pacedTopology("new", "", "")},
			wantPace: `{"atOnce":6,"unavailable":6}`, wantPhrase: "all at once", wantWarning: "under the previous maxUnavailable",
		},
		{
			name:        "a class allows it for the next rollout",
			sides:       [2]string{pacedTopology("old", "", ""), pacedTopology("old", "", all)},
			wantWarning: "lets the next rollout",
		},
		{
			name:  "an entry overrides the class's new strategy",
			sides: [2]string{pacedTopology("old", rollingBy("maxSurge: 1"), ""), pacedTopology("old", rollingBy("maxSurge: 1"), all)},
		},
		{name: "a NodePool's default", sides: upgradedNodePool(six, "management: {upgradeType: Replace}"), wantPace: `{"atOnce":1,"unavailable":0}`},
		{
			name:     "a NodePool that replaces",
			sides:    upgradedNodePool(six, "management: {upgradeType: Replace, replace: {strategy: RollingUpdate, rollingUpdate: {maxSurge: 2, maxUnavailable: 1}}}"),
			wantPace: `{"atOnce":3,"unavailable":1}`, wantPhrase: "up to 3 at once",
		},
		{
			name: "a NodePool in place", sides: upgradedNodePool(six, "management: {upgradeType: InPlace, inPlace: {maxUnavailable: 50%}}"),
			wantPace: `{"atOnce":3,"unavailable":3}`, wantPhrase: "up to 3 at once",
		},
		{
			name: "an autoscaled NodePool in place", sides: upgradedNodePool(autoscaled, "management: {upgradeType: InPlace, inPlace: {maxUnavailable: 100%}}"),
			wantPace: `{"atOnce":1,"unavailable":1}`,
		},
	} {
		t.Run(c.name, func(t *testing.T) {
			t.Chdir(t.TempDir())
			edits{"base.yaml": c.sides[0], "new.yaml": c.sides[1]}.write(t)
			run := func(format string) string {
				got := program.Run(t, "check", "-f", "new.yaml", "--base", "base.yaml", "-o", format)
				require.Less(t, got.Code, 2, got.Stderr)
				return strings.Join(strings.Fields(got.Stdout), " ")
			}

			type pool struct {
				Name, Pool string
				Pace       json.RawMessage
			}
			var report struct {
				Rollouts, NodePools []pool
				Findings            []struct{ Rule, Message string }
			}
			require.NoError(t, json.Unmarshal([]byte(run("json")), &report))
			var paces, warnings []string
			for _, p := range append(report.Rollouts, report.NodePools...) {
				if p.Name == "web" || p.Pool == "web" {
					paces = append(paces, strings.ReplaceAll(string(p.Pace), " ", ""))
				}
			}
			assert.Equal(t, []string{c.wantPace}, paces)

			for _, f := range report.Findings {
				if f.Rule == "rollout/none-available" {
					warnings = append(warnings, f.Message)
				}
			}
			if c.wantWarning == "" {
				assert.Empty(t, warnings)
			} else if assert.Len(t, warnings, 1) {
				assert.Contains(t, warnings[0], c.wantWarning)
			}

			if c.wantPhrase == "" {
				assert.NotContains(t, run("wide"), "at once")
			} else {
				assert.Contains(t, run("wide"), ", "+c.wantPhrase)
			}
		})
	}
}

func poolsOfThreePaces(version, maxUnavailable string) edits {
	return edits{"clusters/lab.yaml": strings.Join([]string{
		pacedDeployment("batch", version, "replicas: 6", rollingBy("maxSurge: 3")),
		pacedDeployment("db", version, "replicas: 6"),
		pacedDeployment("web", version, "replicas: 6", rollingBy("maxUnavailable: "+maxUnavailable)),
	}, "---\n")}
}

func TestEveryFormatShowsThePace(t *testing.T) {
	enterHistory(t, poolsOfThreePaces("v1.33.1", "100%"))
	poolsOfThreePaces("v1.33.2", "100%").write(t)

	for format, want := range map[string]string{
		"wide":     "rolls 6 machines, all at once: web",
		"markdown": "18 machines in 3 pools, all at once in web",
		"html":     "rolls: 18 machines in 3 pools, all at once in web",
		"mermaid":  "roll web (6), all at once",
	} {
		assert.Contains(t, gateSince(t, "HEAD", 1, "-o", format), want, format)
	}
	for _, format := range []string{"json", "sarif", "junit", "github"} {
		assert.Contains(t, gateSince(t, "HEAD", 1, "-o", format), "rolls 6 machines, up to 3 at once, without a valid approval", format)
	}
	assert.Contains(t, approveWorkTree(t), "replace MachineDeployment/dev/web, all at once")
}

func TestAPoolWithTwoDefinitionsHasNoPace(t *testing.T) {
	definitions := func(version string) edits {
		return edits{
			"clusters/a.yaml": pacedDeployment("web", version, "replicas: 3", rollingBy("maxSurge: 2")),
			"clusters/b.yaml": pacedDeployment("web", version, "replicas: 9", rollingBy("maxUnavailable: 100%")),
		}
	}
	enterHistory(t, definitions("v1.33.1"))
	definitions("v1.33.2").write(t)

	report := gateSince(t, "HEAD", 1)
	assert.Contains(t, report, "rolls 9 machines: web")
	assert.Contains(t, report, "rollout/none-available")
	assert.NotContains(t, approveWorkTree(t), "at once")
}

func TestASlowerStrategyEndsTheWarningAndKeepsTheApproval(t *testing.T) {
	enterHistory(t, poolsOfThreePaces("v1.33.1", "100%"))
	poolsOfThreePaces("v1.33.2", "100%").write(t)
	approveWorkTree(t)
	assert.Contains(t, gateSince(t, "HEAD", 1, "--fail-on", "warning"), "set maxUnavailable below the pool's size")

	poolsOfThreePaces("v1.33.2", "5").write(t)
	assert.NotContains(t, gateSince(t, "HEAD", 0), "rollout/none-available")
}

func TestATopologyIsSlowedInAChangeOfItsOwn(t *testing.T) {
	all, slow := rollingBy("maxUnavailable: 100%"), rollingBy("maxUnavailable: 1")
	enterHistory(t, edits{"clusters/lab.yaml": pacedTopology("old", all, "")})
	edits{"clusters/lab.yaml": pacedTopology("new", slow, "")}.write(t)
	assert.Contains(t, gateSince(t, "HEAD", 1), "in a change of its own, and apply that first")

	commitEdits(t, edits{"clusters/lab.yaml": pacedTopology("old", slow, "")})
	assert.NotContains(t, gateSince(t, "HEAD~1", 0), "rollout/none-available")
	edits{"clusters/lab.yaml": pacedTopology("new", slow, "")}.write(t)
	assert.NotContains(t, gateSince(t, "HEAD", 1), "rollout/none-available")
}
