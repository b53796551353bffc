package controllers

import (
	"flag"
	"math/rand/v2"
	"slices"
	"strconv"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/e2e/sweep"
)

var faults = flag.Int("faults", 3, "how many random faults are injected and explained")

const (
	planePool      = "shop-cp"
	deploymentPool = "shop-md-0"
	machinePool    = "shop-mp-0"
)

// stepsOf are the steps at which each kind of pool can be made to fail.
var stepsOf = map[string][]step{
	planePool:      {clusterInfrastructure, firstControlPlane, instance, nodeJoins, deletionHook, drain, volumes, termination},
	deploymentPool: {clusterInfrastructure, firstControlPlane, bootstrapData, instance, nodeJoins, deletionHook, drain, volumes, termination},
	machinePool:    {clusterInfrastructure, firstControlPlane, bootstrapData, instance},
}

// workOf is an edit that gives each pool work.
var workOf = map[string][]string{
	planePool:      newPlane,
	deploymentPool: newImage,
	machinePool:    {"replicas: 1 # instances", "replicas: 2"},
}

const machinePoolManifest = `
---
apiVersion: cluster.x-k8s.io/v1beta2
kind: MachinePool
metadata: {name: shop-mp-0}
spec:
  clusterName: shop
  replicas: 1 # instances
  template:
    spec:
      clusterName: shop
      version: v1.32.1
      bootstrap:
        configRef: {apiGroup: bootstrap.cluster.x-k8s.io, kind: PlainConfig, name: shop-mp-0}
      infrastructureRef: {apiGroup: infrastructure.cluster.x-k8s.io, kind: DockerMachinePool, name: shop-mp-0}
`

// standInFleet has one machine in each kind of pool. The stand-in bootstraps the workers.
func standInFleet(t *testing.T) string {
	return rewrite(t, shop(t), []string{"replicas: 2", "replicas: 1", "KubeadmConfigTemplate", "PlainConfigTemplate"}) + machinePoolManifest
}

// testFaults injects a fault, so that the cause is known.
func (p *plane) testFaults(t *testing.T) {
	for i := range sweep.Size(uint64(*faults)) {
		t.Run(strconv.FormatUint(*seed+i, 10), func(t *testing.T) {
			t.Parallel()
			p.testFault(t, rand.New(rand.NewPCG(*seed+i, 3)))
		})
	}
}

func (p *plane) testFault(t *testing.T, random *rand.Rand) {
	s := &standIn{world: p.world(t, "shop"), Rand: random}
	s.pool = []string{planePool, deploymentPool, machinePool}[s.IntN(3)]
	s.manner = manners[s.IntN(len(manners))]
	at := stepsOf[s.pool][s.IntN(len(stepsOf[s.pool]))]
	inRollout := s.IntN(2) == 0
	switch {
	case at == clusterInfrastructure, at == firstControlPlane:
		inRollout = false
	case at == bootstrapData && s.pool == machinePool: // it has one for all instances
		inRollout = false
	case at == deletionHook, at == drain, at == volumes, at == termination:
		inRollout = true
	}
	t.Logf("%s fails at step %q, with %s; in a rollout: %t", s.pool, at, s.manner, inRollout)

	text := standInFleet(t)
	if inRollout {
		s.run(t, text)
		text = rewrite(t, text, workOf[s.pool])
	}
	s.fails = at
	obstruct, byController := map[step]func(*testing.T, *world){deletionHook: hook("pre-drain"), drain: protect, volumes: attach}[at]
	if byController {
		obstruct(t, s.world)
	}
	s.run(t, text)
	for _, m := range s.list(t.Context(), &clusterv1.MachineList{}) {
		if byController && m.GetDeletionTimestamp() != nil {
			s.blame("Machine", m.GetName())
		}
	}
	require.NotEmpty(t, s.injected, "the step was not reached: %v", s.troubles())

	pools := s.explain(t, time.Now().Add(3*time.Hour)).Overview
	got := pools[slices.IndexFunc(pools, func(o overview) bool { return o.Name == s.pool })]
	stuck := assert.Equal(t, "Stuck", got.Health, "%+v", got)
	if !assert.Contains(t, s.injected, got.Cause.Object, "%+v", got) || !stuck {
		keepDump(t, s.dump(t))
	}
}

// run applies manifests, and lets the controllers and the stand-in work until both rest.
func (s *standIn) run(t *testing.T, text string) {
	t.Helper()
	objects := slices.DeleteFunc(decode(t, []byte(text)), func(o *unstructured.Unstructured) bool {
		workers := o.GetKind() == "MachineDeployment" || o.GetKind() == "MachinePool"
		return workers && o.GetName() != s.pool // they would only take time
	})
	require.NoError(t, s.apply(t.Context(), complete(objects)))
	for range 100 {
		busy := s.reconcile(t)
		if !s.advance(t) && !busy {
			return
		}
	}
	require.Fail(t, "the controllers do not come to rest", "%v", s.troubles())
}

// reconcile gives each controller a turn, and reports whether one had anything to do.
func (s *standIn) reconcile(t *testing.T) bool {
	busy := s.turns(t, s.loops)
	return s.decide(t) || busy
}
