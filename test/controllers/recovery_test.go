package controllers

import (
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/meta"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/util"
	"sigs.k8s.io/controller-runtime/pkg/client"
)

// incident is a failure, and the edit with which a user removes its cause. Each edit lists pairs of a text in the
// manifests and what replaces it.
type incident struct {
	name  string
	fleet func(*testing.T) string
	// prepare is applied before the cluster is created.
	prepare []string
	// The fault is made by trouble, by the edit change, or by both.
	trouble func(*testing.T, *world)
	change  []string
	repair  []string
	// wantCommand is the verb of the kubectl command that ends the incident, or "" if the repair must suffice.
	wantCommand string
}

const (
	// missingImage is the image that the provider does not find.
	missingImage = "node:missing"

	endOfWorkerLabels = "        pool: md-0\n    spec:\n"
	withBackupHook    = "        pool: md-0\n      annotations: {pre-drain.delete.hook.machine.cluster.x-k8s.io/backup: velero}\n    spec:\n"
)

// shopWithImages has a machine template with the missing image, besides the templates of shop.
func shopWithImages(t *testing.T) string {
	return shop(t) + "---\napiVersion: infrastructure.cluster.x-k8s.io/v1beta2\nkind: DockerMachineTemplate\n" +
		"metadata: {name: missing-image}\nspec: {template: {spec: {customImage: '" + missingImage + "'}}}\n"
}

// These edits enlarge the control plane, because explain prints no command that deletes a member of a smaller one.
var (
	threeMembers           = []string{"replicas: 1\n  version:", "replicas: 3\n  version:"}
	threeMembersInTopology = []string{"controlPlane:\n      replicas: 1", "controlPlane:\n      replicas: 3"}
)

var incidents = []incident{
	{
		name: "the image of a control plane is corrected", fleet: shopWithImages,
		prepare:     threeMembers,
		change:      []string{"name: shop-cp-1\n", "name: missing-image\n"},
		repair:      []string{"name: missing-image\n", "name: shop-cp-2\n"},
		wantCommand: "delete",
	},
	{
		name: "the image in a ClusterClass is corrected during an upgrade", fleet: managed,
		prepare:     threeMembersInTopology,
		change:      slices.Concat(newTopology, []string{"customImage: cp:1", "customImage: " + missingImage}),
		repair:      []string{"customImage: " + missingImage, "customImage: cp:2"},
		wantCommand: "delete",
	},
	{
		name: "the image of a pool with OnDelete is corrected", fleet: shopWithImages,
		prepare:     []string{"replicas: 2\n", "replicas: 0\n  rollout: {strategy: {type: OnDelete}}\n"},
		change:      []string{"replicas: 0", "replicas: 1", "name: shop-md-1\n---", "name: missing-image\n---"},
		repair:      []string{"name: missing-image\n---", "name: shop-md-2\n---"},
		wantCommand: "delete",
	},
	{name: "the host of a worker is dead", fleet: shop, trouble: silenceWorker, wantCommand: "delete"},
	{
		name: "a hook is abandoned", fleet: shop,
		prepare:     []string{endOfWorkerLabels, withBackupHook},
		change:      newImage,
		repair:      []string{withBackupHook, endOfWorkerLabels},
		wantCommand: "annotate",
	},
	{
		name: "the upgrade of a control plane is reverted", fleet: shopWithImages,
		change: []string{"name: shop-cp-1\n", "name: missing-image\n", "version: v1.32.1\n  machineTemplate", "version: v1.32.2\n  machineTemplate"},
		repair: []string{"name: missing-image\n", "name: shop-cp-1\n", "version: v1.32.2", "version: v1.32.1"},
	},
	{
		name: "a pool that is behind its control plane is upgraded", fleet: shop,
		change: []string{"version: v1.32.1\n  machineTemplate", "version: v1.33.0\n  machineTemplate", "replicas: 2", "replicas: 3"},
		repair: []string{"version: v1.32.1", "version: v1.33.0"},
	},
}

// testRecovery plays incidents to their end. It removes the cause, and then does only what explain prints.
func (p *plane) testRecovery(t *testing.T) {
	for _, in := range incidents {
		t.Run(in.name, func(t *testing.T) {
			t.Parallel()
			text := rewrite(t, in.fleet(t), in.prepare)
			w := p.world(t, clusterOf(t, complete(decode(t, []byte(text)))))
			w.applyAndSettle(t, text)
			require.NoError(t, w.troubles())

			if in.trouble != nil {
				in.trouble(t, w)
			}
			text = rewrite(t, text, in.change)
			w.applyAndSettle(t, text)
			require.True(t, slices.ContainsFunc(w.poolsAnHourLater(t), overview.failing), "no pool fails")

			w.applyAndSettle(t, rewrite(t, text, in.repair))
			if in.wantCommand != "" {
				w.followAdvice(t, in.wantCommand)
			}
			for _, pool := range w.poolsAnHourLater(t) {
				assert.Equal(t, "Healthy", pool.Health, "%+v", pool)
			}
		})
	}
}

func (w *world) applyAndSettle(t *testing.T, manifests string) {
	t.Helper()
	require.NoError(t, w.apply(t.Context(), complete(decode(t, []byte(manifests)))))
	w.settle(t)
}

func (w *world) poolsAnHourLater(t *testing.T) []overview {
	t.Helper()
	pools := w.explain(t, time.Now().Add(time.Hour)).Overview
	require.NotEmpty(t, pools)
	return pools
}

// followAdvice runs the command with which the advice for a failing pool ends.
func (w *world) followAdvice(t *testing.T, verb string) {
	t.Helper()
	pools := w.poolsAnHourLater(t)
	failing := slices.IndexFunc(pools, func(pool overview) bool { return pool.failing() || pool.Cause.Reason == "OnDelete" })
	require.GreaterOrEqual(t, failing, 0, "the incident has ended without a command")

	advice := strings.Join(pools[failing].Advice, "\n")
	command := regexp.MustCompile(`kubectl (` + verb + ` .*)$`).FindStringSubmatch(advice)
	require.NotNil(t, command, "the advice does not end with kubectl %s:\n%s", verb, advice)

	args := strings.Fields(command[1])
	for _, o := range w.list(t.Context(), &clusterv1.MachineList{}) {
		if m, isMachine := o.(*clusterv1.Machine); isMachine && m.DeletionTimestamp.IsZero() && meta.IsStatusConditionTrue(m.Status.Conditions, clusterv1.MachineNodeReadyCondition) {
			require.NotContains(t, args, m.Name, "the command names a healthy Machine")
		}
	}
	if verb == "delete" {
		args = append(args, "--wait=false") // The controllers work only in settle.
	}
	w.kubectl(t, nil, args...)
	w.forgetReads()
	w.settle(t)
}

// silenceWorker marks one worker's Node as Kubernetes does when its kubelet has stopped reporting.
func silenceWorker(t *testing.T, w *world) {
	t.Helper()
	done := false
	w.eachNode(t, func(c client.Client, m *clusterv1.Machine) {
		if done || util.IsControlPlaneMachine(m) {
			return
		}
		done = true

		node := &corev1.Node{}
		require.NoError(t, c.Get(t.Context(), client.ObjectKey{Name: m.Status.NodeRef.Name}, node))
		for i := range node.Status.Conditions {
			condition := &node.Status.Conditions[i]
			condition.Status, condition.Reason, condition.Message = corev1.ConditionUnknown, "NodeStatusUnknown", "Kubelet stopped posting node status."
		}
		require.NoError(t, c.Status().Update(t.Context(), node))
	})
	clear(w.passes)
}
