package gitops

import (
	"encoding/json"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
)

const (
	ignoredReplicas = `{"spec": {"ignoreDifferences": [{"group": "cluster.x-k8s.io", "kind": "MachineDeployment", "jsonPointers": ["/spec/replicas"]}]}}`
	ignoredTopology = `{"spec": {"ignoreDifferences": [{"group": "cluster.x-k8s.io", "kind": "Cluster",
		"jqPathExpressions": [".spec.topology.workers.machineDeployments[].replicas"]}]}}`

	respectOption = "RespectIgnoreDifferences=true"
	// autoscalerRange makes Cluster API keep the size of a pool whose replicas are removed. The test
	// "handover" in test/controllers shows that with the real controllers.
	autoscalerRange = `cluster.x-k8s.io/cluster-api-autoscaler-node-group-min-size: "1", cluster.x-k8s.io/cluster-api-autoscaler-node-group-max-size: "20"`
)

// TestArgoCDDoctor shows that each risk that doctor reports for self-heal is real, and that its advice
// removes the risk.
func TestArgoCDDoctor(t *testing.T) {
	p, login := startArgoCD(t, "--app-resync=86400")
	env, _, _ := strings.Cut(login, "\n")
	p.declareSizes(t)
	p.run(t, "", p.kubectl, "apply", "-f", "testdata/class.yaml")

	hooks := newRepo(t, p)
	hooks.followInstructions(t, login, "'"+validating+"-*'")
	hooks.followInstructions(t, login, "'"+both+"-*'")
	hooks.shell(t, "kubectl delete -f rollout-pin/validating-all/policies/mutating.yaml")

	// This changes the settings of all Applications, so it ends before the parallel tests begin.
	t.Run("excluded-job", func(t *testing.T) {
		s := &doctorTrial{
			trial:   trial{argoCD: argoCD{newRepo(t, p), both + "-excluded-job"}, env: env, policies: both},
			hookDir: filepath.Join(hooks.dir, "rollout-pin", both+"-all", "hook"),
		}
		s.start(t, s.hookDir, 2, "")
		s.testExcludedJob(t)
	})

	for _, c := range []struct {
		name     string
		policies string
		patch    string
		run      func(*doctorTrial, *testing.T)
	}{
		{name: "size", policies: both, patch: ignoredReplicas, run: (*doctorTrial).testIgnoredSize},
		{name: "out-of-sync-only", policies: both, patch: ignoredReplicas, run: (*doctorTrial).testOutOfSyncOnly},
		{name: "topology", policies: both, patch: ignoredTopology, run: (*doctorTrial).testAutoscaledTopology},
		{name: "frozen-list", policies: both, patch: ignoredTopology, run: (*doctorTrial).testFrozenList},
		{name: "stopped", policies: both, run: (*doctorTrial).testStoppedSelfHeal},
		{name: "null", policies: validating, run: (*doctorTrial).testNullInValuesObject},
	} {
		t.Run(c.name, func(t *testing.T) {
			t.Parallel()
			s := &doctorTrial{
				trial:   trial{argoCD: argoCD{newRepo(t, p), c.policies + "-" + c.name}, env: env, policies: c.policies},
				hookDir: filepath.Join(hooks.dir, "rollout-pin", c.policies+"-all", "hook"),
			}
			s.start(t, s.hookDir, 2, c.patch)
			c.run(s, t)
		})
	}
}

// declareSizes adds the paths to a pool's size to the CRDs, as Cluster API's own CRDs have them. Since
// 3.6, Argo CD fails a sync with respectOption if no schema describes the path to an ignored field.
func (p *plane) declareSizes(t *testing.T) {
	const anything = "{type: object, x-kubernetes-preserve-unknown-fields: true}"
	object := func(properties string) string { return "{type: object, properties: {" + properties + "}}" }

	workers := object("machineDeployments: {type: array, items: " + anything + "}")
	topology := object("version: {type: string}, classRef: " + anything + ", controlPlane: " + anything + ", workers: " + workers)
	for resource, spec := range map[string]string{
		"clusters":           object("topology: " + topology),
		"machinedeployments": object("clusterName: {type: string}, replicas: {type: integer}, selector: " + anything + ", template: " + anything),
	} {
		patch := "- op: replace\n  path: /spec/versions/0/schema/openAPIV3Schema\n  value: " + object("spec: "+spec+", status: "+anything)
		p.run(t, "", p.kubectl, "patch", "crd", resource+".cluster.x-k8s.io", "--type=json", "--patch", patch)
	}
}

// doctorTrial is an Application on which doctor runs.
type doctorTrial struct {
	trial
	hookDir string
}

func (s *doctorTrial) doctor(t *testing.T) doctorResults {
	return s.doctorOf(t, s.name+" -f "+filepath.Join(s.hookDir, "job.yaml"))
}

// awaitWholeSync runs an action, and waits until the sync that it causes has succeeded.
func (s *doctorTrial) awaitWholeSync(t *testing.T, action func()) {
	t.Helper()
	before := len(s.status(t).History)
	action()
	s.refresh(t)
	eventually(t, "a whole sync", func() bool {
		app := s.read(t)
		if !app.isIdle() {
			return false
		}
		if len(app.Status.History) > before {
			return true
		}
		require.False(t, s.isBlocked(app), s.kubelet.allLogs())
		return false
	})
	s.settle(t)
}

// healConfigMap lets self-heal restore an object that has nothing to do with the pool.
func (s *doctorTrial) healConfigMap(t *testing.T) {
	t.Helper()
	s.awaitWholeSync(t, func() { s.shell(t, "kubectl delete configmap -n clusters "+s.name) })
}

func (s *doctorTrial) setSyncOption(t *testing.T, option string) {
	s.mergePatch(t, s.path(), `{"spec": {"syncPolicy": {"syncOptions": ["`+option+`"]}}}`)
	s.refresh(t)
	s.settle(t)
}

func (s *doctorTrial) scalePool(t *testing.T) {
	s.mergePatch(t, s.poolPath(), scaled)
	letCacheCatchUp()
}

// testExcludedJob shows that a label selector in Argo CD's settings takes the Job out of every sync.
func (s *doctorTrial) testExcludedJob(t *testing.T) {
	setSelectors := func(value string, excludes bool) {
		s.mergePatch(t, "/api/v1/namespaces/argocd/configmaps/argocd-cm", `{"data": {"resource.selectors": `+value+`}}`)
		eventually(t, "Argo CD to use the settings", func() bool {
			app := s.read(t)
			if !app.isIdle() {
				return false
			}
			if slices.ContainsFunc(app.Status.Conditions, func(c condition) bool { return c.Type == "ExcludedResourceWarning" }) == excludes {
				return true
			}
			s.refresh(t)
			return false
		})
	}

	setSelectors(`"[{apiGroups: [batch], kinds: [Job], selector: team=platform}]"`, true)
	s.doctor(t).require(t, "problem", "application", "rollout-pin-"+s.name, "resource.selectors")
	s.awaitWholeSync(t, func() { s.commitPool(t, unapprovedVersion, 1) })
	require.True(t, s.hasPool(t, unapprovedVersion, 1))

	setSelectors("null", false)
	s.commitPool(t, approvedVersion, 1)
	s.awaitFailure(t)
	require.True(t, s.hasPool(t, unapprovedVersion, 1))
	require.Empty(t, s.doctor(t).mentioning("application", "resource.selectors"))
}

func (s *doctorTrial) testIgnoredSize(t *testing.T) {
	s.scalePool(t)
	s.healConfigMap(t)
	require.True(t, s.hasPool(t, approvedVersion, 1), "healing the ConfigMap resets the size")

	s.scalePool(t)
	s.doctor(t).require(t, "problem", "sizes", "MachineDeployment", s.name, respectOption)
	s.setSyncOption(t, respectOption)
	s.doctor(t).require(t, "ok", "sizes")
	s.healConfigMap(t)
	require.True(t, s.hasPool(t, approvedVersion, 6))

	s.awaitWholeSync(t, func() {
		edited := strings.Replace(pool(s.name, approvedVersion, "1"), "metadata: {labels: {", "metadata: {labels: {team: blue, ", 1)
		s.write(t, "clusters/pool.yaml", edited)
		s.head = s.commit(t)
	})
	require.True(t, s.hasPool(t, approvedVersion, 6))
	require.Equal(t, "blue", s.shell(t, "kubectl get machinedeployment -n clusters "+s.name+" -o 'jsonpath={.spec.template.metadata.labels.team}'"))
}

func (s *doctorTrial) testOutOfSyncOnly(t *testing.T) {
	s.setSyncOption(t, "ApplyOutOfSyncOnly=true")
	s.scalePool(t)
	s.doctor(t).require(t, "warning", "sizes", "MachineDeployment", s.name)

	s.healConfigMap(t)
	require.True(t, s.hasPool(t, approvedVersion, 6))
}

// topologyEntry is the part of a topology's pool that the tests vary. Each field is YAML, and may be
// empty.
type topologyEntry struct{ annotations, labels, replicas string }

// commitCluster commits a Cluster with one pool.
func (s *doctorTrial) commitCluster(t *testing.T, entry topologyEntry) {
	s.write(t, "clusters/cluster.yaml", `
apiVersion: cluster.x-k8s.io/v1beta2
kind: Cluster
metadata: {name: `+s.name+`}
spec:
  topology:
    classRef: {name: general}
    version: `+approvedVersion+`
    controlPlane: {replicas: 3}
    workers:
      machineDeployments:
      - class: worker
        name: web
        metadata: {labels: {`+entry.labels+`}, annotations: {`+entry.annotations+`}}
        `+entry.replicas+"\n")
	s.head = s.commit(t)
}

func (s *doctorTrial) syncCluster(t *testing.T, entry topologyEntry) {
	t.Helper()
	s.awaitWholeSync(t, func() { s.commitCluster(t, entry) })
}

func (s *doctorTrial) scaleTopology(t *testing.T) {
	s.run(t, "", s.kubectl, "patch", "cluster", s.name, "-n", namespace, "--type=json",
		"--patch", `[{"op": "add", "path": "/spec/topology/workers/machineDeployments/0/replicas", "value": 6}]`)
	letCacheCatchUp()
}

// topologyField returns a field of the pool in the live Cluster.
func (s *doctorTrial) topologyField(t *testing.T, path string) string {
	return s.run(t, "", s.kubectl, "get", "cluster", s.name, "-n", namespace, "-o", "jsonpath={.spec.topology.workers.machineDeployments[0]."+path+"}")
}

func (s *doctorTrial) removeRule(t *testing.T) {
	s.mergePatch(t, s.path(), `{"spec": {"ignoreDifferences": null}}`)
	s.refresh(t)
	s.settle(t)
	s.doctor(t).require(t, "ok", "sizes")
}

func (s *doctorTrial) testAutoscaledTopology(t *testing.T) {
	s.syncCluster(t, topologyEntry{labels: "team: red", replicas: "replicas: 1"})
	s.scaleTopology(t)
	s.healConfigMap(t)
	require.Equal(t, "1", s.topologyField(t, "replicas"), "healing the ConfigMap resets the size")

	s.scaleTopology(t)
	s.doctor(t).require(t, "problem", "sizes", "Cluster", s.name, "node-group-min-size")

	// Without the annotations, Cluster API would delete five machines, so the Job blocks the sync.
	s.commitCluster(t, topologyEntry{labels: "team: green"})
	s.awaitFailure(t)
	require.Equal(t, "6", s.topologyField(t, "replicas"))

	s.syncCluster(t, topologyEntry{labels: "team: red", annotations: autoscalerRange})
	s.removeRule(t)
	s.healConfigMap(t)
	s.syncCluster(t, topologyEntry{labels: "team: blue", annotations: autoscalerRange})
	require.Empty(t, s.topologyField(t, "replicas"), "no sync sets a size")
	require.Equal(t, "blue", s.topologyField(t, "metadata.labels.team"))
}

// testFrozenList shows why doctor advises against respectOption for a size inside a list, and follows
// its advice for a pool that is scaled by hand.
func (s *doctorTrial) testFrozenList(t *testing.T) {
	s.syncCluster(t, topologyEntry{labels: "team: red", replicas: "replicas: 1"})
	s.scaleTopology(t)
	s.setSyncOption(t, respectOption)
	s.doctor(t).require(t, "warning", "sizes", "Cluster", s.name, respectOption)

	s.commitCluster(t, topologyEntry{labels: "team: green", replicas: "replicas: 6"})
	s.refresh(t)
	require.True(t, s.await(t, s.head))
	require.Equal(t, "red", s.topologyField(t, "metadata.labels.team"))

	s.removeRule(t)
	s.healConfigMap(t)
	require.Equal(t, "6", s.topologyField(t, "replicas"))
	require.Equal(t, "green", s.topologyField(t, "metadata.labels.team"))
}

func (s *doctorTrial) testStoppedSelfHeal(t *testing.T) {
	s.doctor(t).require(t, "ok", "self-heal")
	s.drift(t, upgraded)
	s.awaitFailure(t)
	s.mergePatch(t, s.poolPath(), `{"spec": {"template": {"spec": {"version": "`+approvedVersion+`"}}}}`)
	s.refresh(t)
	s.settle(t)
	warning := s.doctor(t).require(t, "warning", "self-heal", "argocd app sync")

	s.scalePool(t)
	s.refresh(t)
	eventually(t, "Argo CD to decline to heal", func() bool {
		app := s.read(t)
		for _, condition := range app.Status.Conditions {
			if strings.HasPrefix(condition.Message, "Failed last sync attempt") {
				return app.isIdle()
			}
		}
		return false
	})
	require.True(t, s.hasPool(t, approvedVersion, 6))

	advisedCommand := regexp.MustCompile(`argocd app sync \S+`).FindString(warning.Fix)
	s.shell(t, s.env+"\n"+advisedCommand)
	s.settle(t)
	s.doctor(t).require(t, "ok", "self-heal")
	require.Equal(t, checked, s.sizeDrift(t))
}

func (s *doctorTrial) testNullInValuesObject(t *testing.T) {
	const values = `{"kept": 1, "removed": null}`
	editHelm := func(operations string) {
		s.run(t, "", s.kubectl, "patch", "application", s.name, "--type=json", "--patch", "["+operations+"]")
	}
	editHelm(`{"op": "add", "path": "/spec/sources/1/helm/valuesObject", "value": ` + values + `}`)
	s.awaitWholeSync(t, func() { require.True(t, s.command(t, "sync APP --async")) })

	inHistory := s.run(t, "", s.kubectl, "get", "application", s.name, "-o", "jsonpath={.status.history[-1].sources[1].helm.valuesObject}")
	require.JSONEq(t, `{"kept": 1}`, inHistory)
	require.Equal(t, refused, s.sizeDrift(t))
	s.doctor(t).require(t, "warning", "policies", "valuesObject")

	text, err := json.Marshal(values)
	require.NoError(t, err)
	s.awaitWholeSync(t, func() {
		editHelm(`{"op": "remove", "path": "/spec/sources/1/helm/valuesObject"}, {"op": "add", "path": "/spec/sources/1/helm/values", "value": ` + string(text) + `}`)
	})
	require.Empty(t, s.doctor(t).mentioning("policies", "valuesObject"))
	require.Equal(t, unchecked, s.sizeDrift(t))
}
