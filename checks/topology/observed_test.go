package topology

import (
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/e2e/textedit"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/wellknown"
)

// The webhook refuses what it cannot read, and reads some things more literally than
// people do.
func TestObservedStateAsTheWebhookReadsIt(t *testing.T) {
	settled := scene{}.documents(cluster("v1.31.4", "md-0"))
	edit := func(from, to string) []string {
		out := strings.Replace(strings.Join(settled, "---\n"), from, to, 1)
		assert.NotEqual(t, strings.Join(settled, "---\n"), out, "nothing was replaced: %s", from)
		return []string{out}
	}
	hook := func(value string) []string {
		return scene{}.documents(cluster("v1.31.4", "md-0").withAnnotations(hooksAnnotation + ": " + value))
	}
	plane := []string{"e " + controlPlaneNotSettledID}
	status := "status:\n  version: v1.31.4\n"
	for _, v := range []struct {
		name string
		base []string
		want []string
	}{
		{name: "settled", base: settled},
		{name: "versions in order", base: edit(status, "status:\n  versions: [{version: v1.31.4}, {version: v1.31.4}]\n")},
		{name: "versions out of order", base: edit(status, "status:\n  versions: [{version: v1.31.5}, {version: v1.31.4}]\n"), want: plane},
		{name: "a version that is none", base: edit(status, "status:\n  versions: [{version: latest}]\n"), want: plane},
		{name: "control plane without a version", base: edit("spec:\n  version: v1.31.4\nstatus", "spec:\n  agentConfig: {version: v1.31.4}\nstatus"), want: plane},
		{name: "no control plane yet", base: edit("spec:\n  topology:", "spec:\n  infrastructureRef: {kind: DockerCluster, name: prod}\n  topology:"), want: plane},
		{name: "pending hook", base: hook(`"BeforeClusterUpgrade,AfterClusterUpgrade"`), want: []string{"e " + hookPendingID}},
		{name: "pending hook after a blank", base: hook(`"BeforeClusterUpgrade, AfterClusterUpgrade"`)},
		{
			name: "a control plane that is referred to", want: plane,
			base: append([]string{strings.Replace(settled[0], "spec:\n", "spec:\n  controlPlaneRef: {apiGroup: controlplane.cluster.x-k8s.io, kind: KubeadmControlPlane, name: prod}\n", 1)},
				scene{status: "v1.30.0"}.documents(cluster("v1.31.4", "md-0"))[1:]...),
		},
		{name: "a pool that the topology has no more", base: append(slices.Clone(settled), workerYAML("md-9", "v1.30.0")), want: []string{"e " + machineDeploymentNotSettledID + " MachineDeployment/md-9"}},
		{name: "and that waits for nothing", base: append(slices.Clone(settled), workerYAML("md-9", "v1.31.4"))},
		{name: "a pool of people", base: append(slices.Clone(settled), strings.Replace(workerYAML("md-9", "v1.30.0"), "topology.cluster.x-k8s.io/owned", "example.com/owned", 1))},
		{
			name: "owned label with a value", // the webhook does not find this pool
			base: edit("topology.cluster.x-k8s.io/owned: \"\"\n    "+wellknown.TopologyDeploymentNameLabel+": md-0\nspec:\n  clusterName: prod\n  template:\n    spec:\n      version: v1.31.4",
				"topology.cluster.x-k8s.io/owned: \"true\"\n    "+wellknown.TopologyDeploymentNameLabel+": md-0\nspec:\n  clusterName: prod\n  template:\n    spec:\n      version: v1.30.0"),
		},
	} {
		t.Run(v.name, func(t *testing.T) {
			_, got := evaluate(t, gateOn(), []string{cluster("v1.32.1", "md-0").manifest()}, v.base...)
			assert.Equal(t, v.want, emptyAsNil(found(got, true)))
		})
	}
}

func TestWhatPeopleReplace(t *testing.T) {
	entry := func(lines string) string {
		return textedit.First(cluster("v1.32.1", "md-0", "md-1").manifest(), "        name: md-0\n", "        name: md-0\n"+lines)
	}
	class := strings.Replace(classYAML(sampleClass), "    - class: workers\n", "    - class: workers\n      rollout: {strategy: {type: OnDelete}}\n", 1)
	stalls := []string{"w rollout/stalls-behind"}
	for _, v := range []struct {
		name, entry string
		class       string
		want        []string
	}{
		{name: "rolling"},
		{name: "OnDelete", entry: "        rollout: {strategy: {type: OnDelete}}\n", want: stalls},
		{name: "OnDelete in the older API", entry: "        strategy: {type: OnDelete}\n", want: stalls},
		{name: "OnDelete without machines", entry: "        replicas: 0\n        strategy: {type: OnDelete}\n"},
		{name: "the class says OnDelete", class: class, want: stalls},
		{name: "the entry overrules the class", class: class, entry: "        rollout: {strategy: {type: RollingUpdate}}\n"}, // md-1 is OnDelete, and last
	} {
		t.Run(v.name, func(t *testing.T) {
			base := scene{without: []string{"class"}}.documents(cluster("v1.31.4", "md-0", "md-1"))
			if v.class == "" {
				v.class = classYAML(sampleClass)
			}
			c, got := evaluate(t, gateOn(), []string{entry(v.entry)}, append(base, v.class)...)
			assert.Equal(t, v.want, emptyAsNil(found(got, true)))
			assert.Equal(t, v.want != nil, c.plan.Stall != nil)
		})
	}
}

// TestControlPlaneThatDoesNotExist tells an object that is missing from one that
// was not read.
func TestControlPlaneThatDoesNotExist(t *testing.T) {
	old := strings.Replace(plain("v1.31.4").stored(), "spec:\n", "spec:\n  controlPlaneRef: {apiGroup: controlplane.cluster.x-k8s.io, kind: KubeadmControlPlane, name: gone}\n", 1)
	for _, complete := range []bool{true, false} {
		b := model.NewBuilder()
		for _, o := range snapshot(t, "base.yaml", old, classYAML(sampleClass)).All() {
			b.Add(o)
		}
		if complete {
			b.MarkComplete(model.GroupKind{Group: "controlplane.cluster.x-k8s.io", Kind: "KubeadmControlPlane"}, "")
		}
		c := Changes(Input{Settings: gateOn(), New: snapshot(t, "new.yaml", plain("v1.32.1").manifest()), Base: b.Snapshot()})[0]
		ids := found(NewEvaluator().Evaluate(c), false)
		assert.Equal(t, complete, slices.Contains(ids, "e "+controlPlaneNotSettledID), "%q", ids)
	}
}

// What pinned workers run says nothing about an upgrade of the others.
func TestUpgradesInTheStatus(t *testing.T) {
	for _, v := range []struct {
		part, version, pool string
		upgrades            int
	}{
		{"workers", "v1.31.4", "md-0", 1},
		{"workers", "v1.31.4", "md-0@v1.31.4", 0},
		{"controlPlane", "v1.31.4", "md-0@v1.31.4", 1},
		{"workers", "v1.32.1", "md-0", 0},
		{"workers", "none", "md-0", 0},
	} {
		base := cluster("v1.32.1", v.pool).stored() + "status: {" + v.part + ": {versions: [{version: " + v.version + "}]}}\n"
		c, _ := evaluate(t, gateOn(), []string{cluster("v1.32.2", v.pool).manifest()}, base)
		assert.Len(t, c.stability.upgradeSigns, v.upgrades, "%v", v)
	}
}

func TestPinWaitsForTheTopologyCondition(t *testing.T) {
	const upgrading = "conditions: [{type: TopologyReconciled, status: 'False', reason: ClusterUpgrading}]"
	for status, waits := range map[string]bool{
		upgrading:                      true,
		"v1beta2: {" + upgrading + "}": true,
		strings.Replace(upgrading, "ClusterUpgrading", "MachinePoolsUpgradePending", 1): true,
		strings.Replace(upgrading, "ClusterUpgrading", "Paused", 1):                     false,
		strings.Replace(upgrading, "False", "True", 1):                                  false,
	} {
		base := cluster("v1.32.1", "md-0@v1.31.4").stored() + "status: {" + status + "}\n"
		c, _ := evaluate(t, gateOn(), []string{cluster("v1.32.1", "md-0@v1.32.1").manifest()}, base)
		assert.Equal(t, waits, c.whyNotStable(c.Pools[0]) != "", status)
	}
}

// A manifest of a control plane has no status to conclude anything from.
func TestControlPlaneFromGit(t *testing.T) {
	plane, _, _ := strings.Cut(controlPlaneYAML("v1.31.4", "v1.31.4"), "status:")
	base := append(scene{without: []string{"controlplane"}}.documents(plain("v1.31.4")), plane)
	_, got := evaluate(t, gateOn(), []string{plain("v1.32.1").manifest()}, base...)
	assert.Equal(t, []string{stabilityNoteID}, missing(got))
}

func TestLongListsAreCounted(t *testing.T) {
	assert.Equal(t, "a; b; c", abbreviateReasons([]string{"a", "b", "c"}))
	assert.Equal(t, "a; b; c; and 1 more", abbreviateReasons([]string{"a", "b", "c", "d"}))
	assert.Equal(t, "a; b; c", (&Change{stability: stability{unpinnedReasons: []string{"a", "b", "c"}}}).whyNotStable(&Pool{}))
}

func TestReasonsForInstabilityAreCountedOnce(t *testing.T) {
	c := &Change{stability: stability{
		controlPlaneReason: "the control plane is upgrading",
		unpinnedReasons:    []string{"a", "b", "c", "d", "e"},
	}}
	assert.Equal(t, "the control plane is upgrading; a; b; and 3 more", c.whyNotStable(&Pool{}))
}

// A class that changes alone concerns the Clusters of the base that use it.
func TestClustersOfAChangedClass(t *testing.T) {
	other := strings.Replace(cluster("v1.31.4").ofClass("other").stored(), "name: prod", "name: other", 1)
	in := Input{
		Settings: gateOn(), New: snapshot(t, "new.yaml", classYAML(sampleClass, "v1.32.1")),
		Base: snapshot(t, "base.yaml", cluster("v1.31.4").stored(), other, strings.Replace(clusterWithoutTopology, "name: prod", "name: plain", 1)),
	}
	changes := Changes(in)
	assert.Len(t, changes, 1)
	assert.False(t, changes[0].Reported())
	in.Base = nil
	assert.Empty(t, Changes(in))
}

// Advice starts with waiting where something moves, and only there.
func TestEditsWaitForWhatMoves(t *testing.T) {
	for status, waits := range map[string]bool{"": false, "status: {workers: {versions: [{version: v1.30.4}]}}\n": true} {
		base := scene{}.documents(cluster("v1.31.4", "md-0"))
		base[0] += status
		_, got := evaluate(t, gateOn(), []string{cluster("v1.34.1", "md-0").manifest()}, base...)
		assert.NotEmpty(t, got.NextEdits)
		assert.Equal(t, waits, strings.HasPrefix(strings.Join(got.NextEdits, "\n"), "wait"), "%q", got.NextEdits)
	}
}

func TestFixesSayWhereTheTextIs(t *testing.T) {
	c, got := evaluate(t, gateOn(), []string{cluster("1.32.1").manifest()})
	v := c.New.version
	assert.Equal(t, []model.Edit{{File: "new.yaml", Line: v.Line(), Column: v.Column(), EndLine: v.Line(), EndColumn: v.Column() + len("1.32.1"), NewText: "v1.32.1"}}, got.Findings[0].Fix.Edits)
}
