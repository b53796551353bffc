package controllers

import (
	"bytes"
	"encoding/json"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	admissionv1 "k8s.io/api/admissionregistration/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/rollout-pin/kubectl-rollout-pin/plugin"
)

// progress is what becomes of a rollout.
type progress string

const (
	addsFirst    progress = "adds a machine before it deletes one"
	deletesFirst progress = "deletes a machine before it adds one"
	stalls       progress = "leaves old machines, or too few"
)

// TestNodePoolStrategies gives a MachineDeployment the rollingUpdate of a NodePool, as HyperShift does. HyperShift
// installs no webhook for that kind, so the test removes them after it has seen what they refuse.
func TestNodePoolStrategies(t *testing.T) {
	p := startPlane(t, planeOptions{})
	w := p.world(t, "shop")
	const bothZero = "maxSurge: 0, maxUnavailable: 0"
	tryPool := func(rollingUpdate string) error {
		objects := decode(t, []byte(shopWithStrategy(t, rollingUpdate)))
		pool := objects[slices.IndexFunc(objects, func(o *unstructured.Unstructured) bool { return o.GetKind() == "MachineDeployment" })]
		pool.SetNamespace(w.namespace)
		return p.client.Create(t.Context(), pool, client.DryRunAll)
	}
	require.ErrorContains(t, tryPool(bothZero), "cannot both be 0")
	require.ErrorContains(t, tryPool("maxSurge: 0"), "cannot both be 0")
	p.removeMachineDeploymentWebhooks(t)
	require.Eventually(t, func() bool { return tryPool(bothZero) == nil }, time.Minute, 100*time.Millisecond)

	for _, c := range []struct {
		rollingUpdate string
		want          progress
		wantSeverity  string
	}{
		{rollingUpdate: "maxSurge: 1", want: addsFirst},
		{rollingUpdate: bothZero, want: deletesFirst, wantSeverity: "warning"},
		{rollingUpdate: "maxSurge: 0", want: stalls, wantSeverity: "error"},
		{rollingUpdate: "maxUnavailable: 1", want: stalls, wantSeverity: "warning"},
	} {
		t.Run(c.rollingUpdate, func(t *testing.T) {
			t.Parallel()
			assert.Equal(t, c.want, p.world(t, "shop").rollWith(t, c.rollingUpdate))
			assert.Equal(t, c.wantSeverity, severityOfStrategy(t, c.rollingUpdate))
		})
	}
}

// shopWithStrategy also writes the labels that HyperShift sets in place of the webhook.
func shopWithStrategy(t *testing.T, rollingUpdate string) string {
	t.Helper()
	return rewrite(t, shop(t), []string{
		"  replicas: 2\n", "  replicas: 2\n  rollout: {strategy: {type: RollingUpdate, rollingUpdate: {" + rollingUpdate + "}}}\n",
		"matchLabels:\n      pool: md-0", "matchLabels:\n      cluster.x-k8s.io/cluster-name: shop\n      pool: md-0",
		"labels:\n        pool: md-0", "labels:\n        cluster.x-k8s.io/cluster-name: shop\n        pool: md-0",
	})
}

func (p *plane) removeMachineDeploymentWebhooks(t *testing.T) {
	t.Helper()
	isOfDeployments := func(name string) bool { return strings.Contains(name, ".machinedeployment.") }

	var mutating admissionv1.MutatingWebhookConfiguration
	require.NoError(t, p.client.Get(t.Context(), client.ObjectKey{Name: "core"}, &mutating))
	mutating.Webhooks = slices.DeleteFunc(mutating.Webhooks, func(w admissionv1.MutatingWebhook) bool { return isOfDeployments(w.Name) })
	require.NoError(t, p.client.Update(t.Context(), &mutating))

	var validating admissionv1.ValidatingWebhookConfiguration
	require.NoError(t, p.client.Get(t.Context(), client.ObjectKey{Name: "core"}, &validating))
	validating.Webhooks = slices.DeleteFunc(validating.Webhooks, func(w admissionv1.ValidatingWebhook) bool { return isOfDeployments(w.Name) })
	require.NoError(t, p.client.Update(t.Context(), &validating))
}

// rollWith gives a running pool of two machines a strategy and a new image, and follows the rollout.
func (w *world) rollWith(t *testing.T, rollingUpdate string) progress {
	t.Helper()
	const pool = "MachineDeployment/" + deploymentPool
	require.NoError(t, w.apply(t.Context(), complete(decode(t, []byte(shopWithStrategy(t, "maxSurge: 1, maxUnavailable: 0"))))))
	w.settle(t)
	old := w.machines(t.Context())[pool]
	require.Len(t, old, 2, "%v", w.troubles())

	require.NoError(t, w.apply(t.Context(), complete(decode(t, []byte(rewrite(t, shopWithStrategy(t, rollingUpdate), newImage))))))
	most := len(old)
	w.until(t, func() bool {
		most = max(most, len(w.machines(t.Context())[pool]))
		return false
	})
	t.Log("errors of the controllers:", w.troubles())

	now := w.machines(t.Context())[pool]
	keepsOld := false
	for name := range old {
		keepsOld = keepsOld || now[name]
	}
	switch {
	case keepsOld, len(now) != len(old):
		return stalls
	case most > len(old):
		return addsFirst
	}
	return deletesFirst
}

// severityOfStrategy returns the severity of pin/nodepool-rolling-update for a new NodePool, or "".
func severityOfStrategy(t *testing.T, rollingUpdate string) string {
	t.Helper()
	file := filepath.Join(t.TempDir(), "pool.yaml")
	require.NoError(t, os.WriteFile(file, []byte(`apiVersion: hypershift.openshift.io/v1beta1
kind: NodePool
metadata: {name: workers, namespace: hosted}
spec:
  clusterName: shop
  release: {image: "example.com/release:4.19.5-multi"}
  platform: {type: Agent}
  management: {upgradeType: Replace, replace: {strategy: RollingUpdate, rollingUpdate: {`+rollingUpdate+`}}}
`), 0o600))

	var out, errs bytes.Buffer
	plugin.Main(t.Context(), []string{"kubectl-rollout_pin", "check", "-f", file, "--base", "none", "-o", "json"}, bytes.NewReader(nil), &out, &errs)
	var answer struct {
		Findings []struct{ Rule, Severity string }
	}
	require.NoError(t, json.Unmarshal(out.Bytes(), &answer), "%s", &errs)
	for _, f := range answer.Findings {
		if f.Rule == "pin/nodepool-rolling-update" {
			return f.Severity
		}
	}
	return ""
}
