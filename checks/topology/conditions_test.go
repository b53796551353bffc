package topology

import (
	"slices"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/wellknown"
)

// A management cluster holds its own Nodes; those of a workload cluster say whose
// they are. A namespace that is not written leaves the name to decide.
func TestNodesOfACluster(t *testing.T) {
	node := func(annotations string) *model.Object {
		doc := "apiVersion: v1\nkind: Node\nmetadata: {name: a, annotations: {" + annotations + "}}\n"
		return snapshot(t, "", doc).All()[0]
	}
	for annotations, want := range map[string]bool{
		"":                                     false,
		wellknown.ClusterNameLabel + ": prod":  true,
		wellknown.ClusterNameLabel + ": other": false,
		nodeNamespaceAnnotation + ": default":  false,
		placed("prod", "default"):              true,
		placed("prod", "elsewhere"):            false,
		placed("other", "default"):             false,
	} {
		inv := &inventory{live: true}
		assert.Equal(t, want, inv.mayBelongTo(node(annotations), clusterKey{"default", "prod"}), annotations)
	}
	assert.True(t, (&inventory{}).mayBelongTo(node(""), clusterKey{"default", "prod"}), "a dump of the workload cluster")
}

func placed(name, namespace string) string {
	return wellknown.ClusterNameLabel + ": " + name + ", " + nodeNamespaceAnnotation + ": " + namespace
}

// Neither side is a topology's, or one of them is.
func TestClustersThatEnterAndLeaveTopologies(t *testing.T) {
	managed := cluster("v1.31.4", "md-0").manifest()
	changes := func(desired, base string) []*Change {
		return Changes(Input{Settings: gateOn(), New: snapshot(t, "new.yaml", desired), Base: snapshot(t, "base.yaml", base)})
	}
	require.Empty(t, changes(clusterWithoutTopology, clusterWithoutTopology))
	adopted, dropped := changes(managed, clusterWithoutTopology), changes(clusterWithoutTopology, managed)
	require.Len(t, adopted, 1)
	require.Len(t, dropped, 1)
	assert.Equal(t, []bool{true, false}, []bool{adopted[0].topologyAdded, adopted[0].topologyRemoved})
	assert.Equal(t, []bool{false, true}, []bool{dropped[0].topologyAdded, dropped[0].topologyRemoved})
}

// Without versions on both sides there is nothing to plan with, and that is told.
func TestWhatCannotBePlanned(t *testing.T) {
	wanted, base := cluster("v1.32.1", "md-0"), cluster("v1.31.4", "md-0").stored()
	for _, v := range []struct {
		wanted        exampleCluster
		base          string
		planned, told bool
	}{
		{wanted: wanted, base: base, planned: true},
		{wanted: wanted, base: clusterWithoutTopology},
		{wanted: cluster("latest", "md-0"), base: base},
		{wanted: cluster("v1.32.1", "md-0@${PIN}"), base: base},
		{wanted: wanted, base: cluster("latest", "md-0").stored(), told: true},
		{wanted: wanted, base: cluster("v1.31.4", "md-0@latest").stored(), planned: true, told: true},
	} {
		c, got := evaluate(t, gateOn(), []string{v.wanted.manifest()}, v.base)
		assert.Equal(t, []bool{v.planned, v.told}, []bool{c.plannerRan, slices.Contains(missing(got), baseNotLiveNoteID)}, "%v %s", v.wanted, v.base)
	}
}

// Evidence that only a new version needs is not missed without one.
func TestNewPoolNeedsNoSettledCluster(t *testing.T) {
	_, got := evaluate(t, gateOn(), []string{cluster("v1.31.4", "md-0", "md-1").manifest()}, cluster("v1.31.4", "md-0").stored())
	assert.NotContains(t, missing(got), stabilityNoteID)
}

// What is created, and what no plan is known for, is not told to roll.
func TestOwnersRollAsPlanned(t *testing.T) {
	rolls := func(c *Change) []string {
		out := []string{}
		for _, o := range c.Owners() {
			if o.Rolls {
				out = append(out, o.Kind+"/"+o.Pool)
			}
		}
		return out
	}
	settled := scene{}.documents(cluster("v1.31.4", "md-0"))
	upgraded, _ := evaluate(t, gateOn(), []string{cluster("v1.32.1", "md-0").manifest()}, settled...)
	assert.Equal(t, []string{"KubeadmControlPlane/", "MachineDeployment/md-0"}, rolls(upgraded))
	created, _ := evaluate(t, gateOn(), []string{cluster("v1.32.1", "md-0").manifest()})
	require.NotEmpty(t, created.plan.Steps)
	assert.Empty(t, rolls(created))
}

func TestOrderOfWhichList(t *testing.T) {
	_, got := evaluate(t, gateOn(), []string{cluster("v1.32.1", "md-0", "mp-1", "mp-0").manifest()}, scene{}.documents(cluster("v1.32.1", "md-0", "mp-0", "mp-1"))...)
	require.Len(t, got.Findings, 1)
	assert.Equal(t, "spec.topology.workers.machinePools", got.Findings[0].Field)
}
