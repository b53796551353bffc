package chart_test

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/render"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

func TestWhichHiddenDocumentsAreAnotherFormOfAPool(t *testing.T) {
	const capi = "cluster.x-k8s.io/v1beta2"
	config := func(name string) string { return object("bootstrap."+capi, "KubeadmConfig", name, "") }
	otherForm := object(capi, "MachinePool", "workers", "")
	for name, tc := range map[string]struct {
		replicas, hidden string
		// want is how many hidden documents belong to the rendered pool.
		want int
	}{
		"a pool of its name":                    {"1", otherForm, 1},
		"not a pool of another name":            {"1", object(capi, "MachinePool", "other", ""), 0},
		"not if the pool has no machines":       {"0", otherForm, 0},
		"the configuration of that form":        {"1", otherForm + config("workers"), 2},
		"that with a hash after the name":       {"1", otherForm + config("workers-1a2b"), 2},
		"not that of a pool with a longer name": {"1", otherForm + object(capi, "MachinePool", "workers-b", "") + config("workers-b"), 1},
		"the infrastructure of that form":       {"1", otherForm + object("infrastructure."+capi, "AWSMachinePool", "workers", ""), 2},
		"no other kind of its name":             {"1", otherForm + object(capi, "Cluster", "workers", ""), 1},
	} {
		t.Run(name, func(t *testing.T) {
			u := unitOf(t, released(pool("replicas: "+tc.replicas)+when(".Values.on", tc.hidden), hiddenValues))
			require.Len(t, u.Objects, 1)
			assert.Len(t, lists.Filter(u.Objects[0].Opaque, func(field render.Opaque) bool { return field.Field == "spec" }), tc.want)
		})
	}
}
