package policy

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"sigs.k8s.io/yaml"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/manifest"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/topology"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/e2e/textedit"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
)

func parse(t *testing.T, text string) *unstructured.Unstructured {
	t.Helper()
	if text == "" {
		return nil
	}
	o := &unstructured.Unstructured{}
	data, err := yaml.YAMLToJSON([]byte(text))
	require.NoError(t, err, text)
	require.NoError(t, o.UnmarshalJSON(data), text)
	return o
}

func judge(t *testing.T, p *Program, w Write) []string {
	t.Helper()
	v, err := p.Judge(t.Context(), w)
	require.NoError(t, err)
	return v.Refusals
}

const deployment = `{apiVersion: cluster.x-k8s.io/v1beta2, kind: MachineDeployment, metadata: {name: md-0, namespace: default%s},
 spec: {clusterName: prod, replicas: 3, selector: {}, template: {spec: {clusterName: prod, version: v1.32.1,
  bootstrap: {configRef: {apiGroup: bootstrap.cluster.x-k8s.io, kind: KubeadmConfigTemplate, name: a}},
  infrastructureRef: {apiGroup: infrastructure.cluster.x-k8s.io, kind: DockerMachineTemplate, name: a}%s}}%s}}`

const controlPlane = `{apiVersion: controlplane.cluster.x-k8s.io/v1beta2, kind: KubeadmControlPlane, metadata: {name: plane, namespace: default%s},
 spec: {replicas: 3, version: v1.32.1, machineTemplate: {spec: {infrastructureRef: {apiGroup: infrastructure.cluster.x-k8s.io, kind: DockerMachineTemplate, name: a}}},
  kubeadmConfigSpec: {files: [{path: /a, content: a}], clusterConfiguration: {apiServer: {extraArgs: [{name: v, value: '2'}]}}%s}%s}}`

// TestRollouts: the API server asks for a reason exactly where check says that machines roll.
func TestRollouts(t *testing.T) {
	p := programs(t, Options{Profile: topology.CAEP})["rollouts"]
	for name, test := range map[string]struct {
		object, from, to string
		rolls            string
	}{
		"nothing":              {object: deployment},
		"version":              {deployment, "version: v1.32.1", "version: v1.32.4", "spec.template.spec.version"},
		"config":               {deployment, "ConfigTemplate, name: a", "ConfigTemplate, name: b", "spec.template.spec.bootstrap"},
		"machine template":     {deployment, "MachineTemplate, name: a", "MachineTemplate, name: b", "spec.template.spec.infrastructureRef"},
		"failure domain":       {deployment, "name: a}}}", "name: a}, failureDomain: b}}", "spec.template.spec.failureDomain"},
		"replicas":             {object: deployment, from: "replicas: 3", to: "replicas: 5"},
		"taints":               {object: deployment, from: "name: a}}}", to: "name: a}, taints: [{key: example.com/a, effect: NoSchedule, propagation: Always}]}}"},
		"again":                {deployment, "selector: {}", "selector: {}, rollout: {after: 2026-01-02T00:00:00Z}", "spec.rollout.after"},
		"of a topology":        {object: strings.Replace(deployment, "default%s", "default, labels: {topology.cluster.x-k8s.io/owned: ''}%s", 1), from: "version: v1.32.1", to: "version: v1.32.4"},
		"plane nothing":        {object: controlPlane},
		"plane version":        {controlPlane, "version: v1.32.1", "version: v1.32.4", "spec.version"},
		"plane template":       {controlPlane, "name: a}}", "name: b}}", "spec.machineTemplate.spec.infrastructureRef"},
		"plane file":           {controlPlane, "content: a", "content: b", "spec.kubeadmConfigSpec.files"},
		"plane without files":  {controlPlane, "files: [{path: /a, content: a}]", "files: []", "spec.kubeadmConfigSpec.files"},
		"plane argument":       {controlPlane, "value: '2'", "value: '3'", "spec.kubeadmConfigSpec.clusterConfiguration"},
		"plane users":          {controlPlane, "files:", "users: [{name: a}], files:", "spec.kubeadmConfigSpec.users"},
		"plane empty users":    {object: controlPlane, from: "files:", to: "users: [], files:"},
		"plane dns":            {object: controlPlane, from: "clusterConfiguration: {", to: "clusterConfiguration: {dns: {imageTag: v1.11.4}, "},
		"plane discovery":      {object: controlPlane, from: "files:", to: "joinConfiguration: {discovery: {tlsBootstrapToken: a}}, files:"},
		"plane timeout":        {object: controlPlane, from: "files:", to: "initConfiguration: {timeouts: {controlPlaneComponentHealthCheckSeconds: 5}}, joinConfiguration: {timeouts: {controlPlaneComponentHealthCheckSeconds: 5}}, files:"},
		"plane other timeout":  {controlPlane, "files:", "joinConfiguration: {timeouts: {tlsBootstrapSeconds: 5}}, files:", "spec.kubeadmConfigSpec.joinConfiguration"},
		"plane drain timeout":  {object: controlPlane, from: "name: a}}", to: "name: a}, deletion: {nodeDrainTimeoutSeconds: 1}}"},
		"plane after the fact": {controlPlane, "replicas: 3", "replicas: 3, rollout: {after: 2026-01-02T00:00:00Z}", "spec.rollout.after"},
	} {
		t.Run(name, func(t *testing.T) {
			old := fmt.Sprintf(test.object, "", "", "")
			next := textedit.First(old, test.from, test.to)
			write := Write{Old: parse(t, old), New: parse(t, next), Resource: schema.GroupVersionResource(deployments)}
			got := judge(t, p, write)
			base := snapshot(t, write.Old.Object)
			if len(write.Old.GetLabels()) > 0 { // check takes the label only from a pool whose Cluster has a topology
				owner := parse(t, "{apiVersion: cluster.x-k8s.io/v1beta2, kind: Cluster, metadata: {name: prod, namespace: default}, spec: {topology: {classRef: {name: a}}}}")
				base = base.With(snapshot(t, owner.Object).All()...)
			}
			verdicts, _ := rollout.Evaluate(rollout.Input{
				New: snapshot(t, write.New.Object), Base: base, Now: time.Date(2026, 9, 1, 0, 0, 0, 0, time.UTC), Selects: func(*model.Object) bool { return true },
			})
			if test.rolls == "" {
				require.Empty(t, got)
				require.Equal(t, rollout.No, verdicts[0].Rolls)
				return
			}
			require.Equal(t, rollout.Yes, verdicts[0].Rolls)
			require.Len(t, got, 1)
			require.Contains(t, got[0], "machines would be replaced because of "+test.rolls+": ")
			write.New.SetAnnotations(map[string]string{"rollout-pin.dev/allow-rollout": "security release"})
			require.Empty(t, judge(t, p, write))
		})
	}
}

const scaled = `{apiVersion: cluster.x-k8s.io/v1beta2, kind: MachinePool, metadata: {name: workers, annotations: {%s}}, spec: {clusterName: prod, replicas: 3, template: {spec: {clusterName: prod}}}}`

const scaledEntry = `{apiVersion: cluster.x-k8s.io/v1beta2, kind: Cluster, metadata: {name: prod}, spec: {topology: {classRef: {name: general}, version: v1.33.2,
 workers: {machinePools: [{class: default, name: workers, metadata: {annotations: {%s}}}]}}}}`

// TestMachinePools: the policy refuses the pools that the rules have errors about.
func TestMachinePools(t *testing.T) {
	p := programs(t, Options{Profile: topology.CAEP})["machinepools"]
	const low, high = "cluster.x-k8s.io/cluster-api-autoscaler-node-group-min-size: ", ", cluster.x-k8s.io/cluster-api-autoscaler-node-group-max-size: "
	enforced := map[string]bool{}
	for _, m := range machinePoolsPolicy().Rules {
		enforced[m.ID] = true
	}
	for _, annotations := range []string{
		"", low + "'1'", high[2:] + "'1'", low + "'1'" + high + "'5'", low + "'5'" + high + "'1'", low + "'-1'" + high + "'5'", low + "'a'" + high + "'5'", low + "''" + high + "'5'",
		low + "'+1'" + high + "'0005'", low + "'1'" + high + "'2147483647'", low + "'1'" + high + "'2147483648'", low + "'1'" + high + "'99999999999999999999'",
	} {
		for _, text := range []string{
			fmt.Sprintf(scaled, annotations), fmt.Sprintf(scaledEntry, annotations),
			strings.Replace(fmt.Sprintf(scaledEntry, annotations), "name: workers", "name: workers, replicas: 3", 1),
			strings.Replace(fmt.Sprintf(scaled, annotations), "{spec: {", "{spec: {taints: [{key: a}], ", 1),
		} {
			object := parse(t, text)
			want := []string{}
			for _, f := range manifest.Evaluate(&manifest.Input{New: snapshot(t, object.Object)}).Findings {
				if enforced[f.Rule] {
					want = append(want, f.Rule)
				}
			}
			got := []string{}
			for _, r := range judge(t, p, Write{New: object, Resource: schema.GroupVersionResource(machinePools)}) {
				id, _, _ := strings.Cut(r, ": ")
				got = append(got, id)
			}
			if object.GetKind() == "Cluster" && strings.Count(annotations, "-size") == 1 {
				want = []string{} // the class may have the other one
			}
			require.ElementsMatch(t, want, got, text)
			scaledUp := object.DeepCopy()
			_ = unstructured.SetNestedField(scaledUp.Object, int64(9), "spec", "replicas")
			require.Empty(t, judge(t, p, Write{Old: object, New: scaledUp, Resource: schema.GroupVersionResource(machinePools)}), "the pool is as wrong as it was: %s", text)
		}
	}
}

const (
	memoryKey = "hypershift.openshift.io/nodePoolCurrentConfigVersion"
	expiryKey = "hypershift.openshift.io/ignition-token-expiration-timestamp"
)

// TestNodePools: hands are kept off what the operator remembers and machines boot with.
func TestNodePools(t *testing.T) {
	all := programs(t, Options{Profile: topology.CAEP, Operator: "robot"})
	pool := func(annotations string) *unstructured.Unstructured {
		return parse(t, "{apiVersion: hypershift.openshift.io/v1beta1, kind: NodePool, metadata: {name: workers, annotations: {"+annotations+"}}}")
	}
	edit := Write{Old: pool(memoryKey + ": a"), New: pool(memoryKey + ": b"), User: "alice", Resource: schema.GroupVersionResource(nodePools)}
	got := judge(t, all["nodepool-memory"], edit)
	require.Len(t, got, 1)
	require.Contains(t, got[0], "NodePool/workers: "+memoryKey+" holds rollout state")
	edit.New = pool("")
	require.Len(t, judge(t, all["nodepool-memory"], edit), 1, "taken away")
	edit.New = pool(memoryKey + ": a, other: b")
	require.Empty(t, judge(t, all["nodepool-memory"], edit))
	edit.New, edit.User = pool(""), "robot"
	require.Empty(t, judge(t, all["nodepool-memory"], edit))

	for _, test := range []struct{ name, annotations, user, refused string }{
		{"token-workers-c3481e6f", "hypershift.openshift.io/nodePool: clusters/workers", "alice", "nodepool/token-missing"},
		{"user-data-workers-c3481e6f", "hypershift.openshift.io/nodePool: clusters/workers", "alice", "nodepool/user-data-missing"},
		{"token-workers-c3481e6f", "hypershift.openshift.io/nodePool: clusters/workers, " + expiryKey + ": 2026-01-01T00:00:00Z", "alice", ""},
		{"token-workers-c3481e6f", "hypershift.openshift.io/nodePool: clusters/workers", "robot", ""},
		{"token-workers-c3481e6f", "hypershift.openshift.io/nodePool: clusters/workers", "system:serviceaccount:kube-system:namespace-controller", ""},
		{"token-workers-c3481e6f", "", "alice", ""},
		{"pull-secret", "hypershift.openshift.io/nodePool: clusters/workers", "alice", ""},
	} {
		secret := parse(t, "{apiVersion: v1, kind: Secret, metadata: {name: "+test.name+", annotations: {"+test.annotations+"}}}")
		got := judge(t, all["nodepool-secrets"], Write{Old: secret, User: test.user, Resource: schema.GroupVersionResource(secrets)})
		if test.refused == "" {
			require.Empty(t, got, "%+v", test)
			continue
		}
		require.Len(t, got, 1, "%+v", test)
		require.Contains(t, got[0], test.refused+": Secret/"+test.name+": machines of NodePool workers may boot with it")
	}
}
