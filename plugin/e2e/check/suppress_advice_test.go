package check

import (
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/rollout-pin/kubectl-rollout-pin/plugin/e2e/internal/program"
)

const (
	maxPods       = "{apiVersion: machineconfiguration.openshift.io/v1, kind: KubeletConfig, metadata: {name: max-pods}, spec: {kubeletConfig: {maxPods: SIZE}}}"
	karpenterPool = "{apiVersion: karpenter.sh/v1, kind: NodePool, metadata: {name: general}, spec: {template: {spec: {expireAfter: SIZEh}}}}"
)

var (
	advisedEntry = regexp.MustCompile("add `(\\{rule: [^`]+)` to the setting ignore, and merge that first")
	gateOnHead   = []string{"check", "--base-ref", "HEAD", "--changed-only", "--require-approval"}
)

// sized fills in SIZE.
func (e edits) sized(size string) edits {
	out := edits{}
	for name, text := range e {
		out[name] = strings.ReplaceAll(text, "SIZE", size)
	}
	return out
}

// appliedByFlux is a fleet in which a Kustomization also applies a manifest.
func appliedByFlux(manifest string) edits {
	return fluxFleet.and(edits{"pools/kustomization.yaml": listing("pool.yaml", "nodes.yaml"), "pools/nodes.yaml": manifest + "\n"})
}

func onOneLine(got program.Result) string { return strings.Join(strings.Fields(got.Stdout), " ") }

func TestTheAdvisedSuppressionLetsAnotherManagersObjectPass(t *testing.T) {
	for name, tc := range map[string]struct {
		files edits
		// edit is the change. By default, it changes SIZE.
		edit      edits
		wantEntry string
	}{
		"a plain manifest": {files: plainFleet.and(edits{"nodes.yaml": maxPods}), wantEntry: "object: {kind: KubeletConfig}"},
		"under Flux":       {files: appliedByFlux(maxPods)},
		"under Argo CD":    {files: edits{"apps/pools.yaml": argoApplication, "pools/pool.yaml": poolAt("v1.32.0"), "pools/nodes.yaml": maxPods}},
		"a deletion":       {files: appliedByFlux(maxPods), edit: edits{"pools/nodes.yaml": account}},
		"a new object":     {files: appliedByFlux(account), edit: edits{"pools/nodes.yaml": maxPods}},
		"in a Policy": {files: appliedByFlux("{apiVersion: policy.open-cluster-management.io/v1, kind: ConfigurationPolicy, metadata: {name: nodes, namespace: hub}, " +
			"spec: {remediationAction: enforce, object-templates: [{complianceType: musthave, objectDefinition: " + maxPods + "}]}}")},
		"in a ManifestWork": {files: appliedByFlux("{apiVersion: work.open-cluster-management.io/v1, kind: ManifestWork, metadata: {name: nodes, namespace: hub}, " +
			"spec: {workload: {manifests: [" + maxPods + "]}}}")},
		"in a ConfigMap":  {files: appliedByFlux("{apiVersion: v1, kind: ConfigMap, metadata: {name: nodes, namespace: hub}, data: {a.yaml: '" + maxPods + "'}}")},
		"in a Secret":     {files: appliedByFlux("{apiVersion: v1, kind: Secret, metadata: {name: nodes, namespace: hub}, stringData: {a.yaml: '" + maxPods + "'}}")},
		"a hidden folder": {files: fluxFleet.and(edits{".nodes/pods.yaml": maxPods})},
		"in a script": {files: fluxFleet.and(edits{
			"apply.sh": "oc apply -f - <<EOF\napiVersion: machineconfiguration.openshift.io/v1\nkind: KubeletConfig\nmetadata: {name: max-pods}\nspec: {kubeletConfig: {maxPods: SIZE}}\nEOF\n",
		})},
		"a chart's values": {files: fluxFleet.and(edits{
			"nodes/Chart.yaml":          "{apiVersion: v2, name: nodes, version: 1.0.0}\n",
			"nodes/values.yaml":         "maxPods: SIZE\n",
			"nodes/templates/pods.yaml": "apiVersion: machineconfiguration.openshift.io/v1\nkind: KubeletConfig\nmetadata: {name: max-pods}\nspec:\n  kubeletConfig:\n    maxPods: {{ .Values.maxPods }}\n",
		})},
		"a kind that HyperShift has too": {files: appliedByFlux(karpenterPool), wantEntry: "object: {kind: NodePool, name: 'general'}"},
		"a kind that Cluster API has too": {
			files:     appliedByFlux("{apiVersion: hive.openshift.io/v1, kind: MachinePool, metadata: {name: '01', namespace: east}, spec: {platform: {aws: {type: mSIZE}}}}"),
			wantEntry: "object: {kind: MachinePool, namespace: 'east', name: '01'}",
		},
	} {
		t.Run(name, func(t *testing.T) {
			enterHistory(t, tc.files.sized("250"))
			change := tc.files.and(tc.edit).sized("500")
			change.write(t)

			blocked := program.Run(t, gateOnHead...)
			require.Equal(t, program.ExitFindings, blocked.Code, blocked)
			entry := advisedEntry.FindStringSubmatch(onOneLine(blocked))
			require.NotNil(t, entry, blocked)
			assert.Contains(t, entry[1], tc.wantEntry)
			assert.Contains(t, program.Run(t, slices.Concat(gateOnHead, []string{"-o", "markdown"})...).Stdout, entry[0])

			edits{".rollout-pin.yaml": "ignore:\n- " + entry[1] + "\n"}.write(t)
			assert.Equal(t, program.ExitFindings, program.Run(t, gateOnHead...).Code, "the entry is not merged yet")

			runGit(t, "add", ".rollout-pin.yaml")
			runGit(t, "commit", "-q", "-m", "suppress")
			passed := program.Run(t, gateOnHead...)
			assert.Equal(t, program.ExitOK, passed.Code, passed)

			raised.write(t)
			assert.Equal(t, program.ExitFindings, program.Run(t, gateOnHead...).Code, "the pool beside the object stays gated")
		})
	}
}

func TestNoSuppressionIsAdvisedWhereItWouldNotHelp(t *testing.T) {
	inSecret := "{apiVersion: v1, kind: Secret, metadata: {name: nodes, namespace: hub}, stringData: {a.yaml: '" + karpenterPool + "'}}"
	for name, tc := range map[string]struct {
		files edits
		flags []string
	}{
		"suppressions are off":      {files: appliedByFlux(maxPods), flags: []string{"--no-suppressions"}},
		"all must be evaluated":     {files: appliedByFlux(maxPods), flags: []string{"--require-complete"}},
		"the report hides the name": {files: appliedByFlux(inSecret)},
		"a kind that the user gates": {files: appliedByFlux("{apiVersion: example.com/v1, kind: Workers, metadata: {name: web, namespace: hub}, spec: {image: SIZE}}").
			and(edits{".rollout-pin.yaml": "machineKinds: [Workers.example.com]\n"})},
	} {
		t.Run(name, func(t *testing.T) {
			enterHistory(t, tc.files.sized("250"))
			tc.files.sized("500").write(t)

			got := program.Run(t, slices.Concat(gateOnHead, tc.flags)...)
			require.Equal(t, program.ExitFindings, got.Code, got)
			assert.NotContains(t, onOneLine(got), "setting ignore")
		})
	}
}

func TestAJobAdvisesNoSuppression(t *testing.T) {
	const set = "{apiVersion: machine.openshift.io/v1, kind: ControlPlaneMachineSet, metadata: {name: cluster, namespace: prod}, spec: {state: Active}}\n"
	scene := newHookScene(t, hookPool, set)
	storeUnshipped(t, scene.cluster, strings.Replace(set, "Active", "Inactive", 1), true)

	got := scene.run(t, "flux", "pools", "--require-approval", "--machine-kinds=ControlPlaneMachineSet.machine.openshift.io")
	require.Equal(t, program.ExitFindings, got.Code, got)
	assert.Contains(t, got.Stdout, "ControlPlaneMachineSet")
	assert.NotContains(t, onOneLine(got), "setting ignore")
}

func TestTheKRMFunctionAdvisesNoSuppression(t *testing.T) {
	list := "apiVersion: config.kubernetes.io/v1\nkind: ResourceList\nitems: [" + strings.Replace(maxPods, "SIZE", "500", 1) + "]\n" +
		"functionConfig: {apiVersion: rollout-pin.dev/v1alpha1, kind: RolloutPin, metadata: {name: gate}, " +
		"spec: {noRollout: true, base: {objects: [" + strings.Replace(maxPods, "SIZE", "250", 1) + "]}}}\n"

	got := program.RunWithInput(t, list, "fn")
	require.Equal(t, program.ExitFindings, got.Code, got)
	assert.Contains(t, onOneLine(got), "Machine Config Operator")
	assert.NotContains(t, onOneLine(got), "setting ignore")
}
