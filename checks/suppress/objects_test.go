package suppress

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"go.yaml.in/yaml/v3"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/identity"
)

func poolIn(t *testing.T, folder, replicas string) identity.Object {
	t.Helper()
	var node yaml.Node
	text := "{apiVersion: cluster.x-k8s.io/v1beta2, kind: MachineDeployment, metadata: {name: web}, spec: {replicas: " + replicas + "}}"
	require.NoError(t, yaml.Unmarshal([]byte(text), &node))
	return identity.Object{Cluster: identity.Cluster{Folder: folder}, New: model.NewObject(&node, model.Origin{File: folder + "/pools/web.yaml"}), Reported: true}
}

func TestBaselinesOfSeveralClusters(t *testing.T) {
	dev, prod, prod2 := poolIn(t, "dev", "1"), poolIn(t, "prod", "5"), poolIn(t, "prod-2", "5")
	only := func(o identity.Object) Suppressor {
		return Suppressor{Snapshots: []*model.Snapshot{model.NewBuilder().Snapshot().With(o.New)}}
	}
	all := only(dev)
	all.Identities = identity.NewIndex([]identity.Object{dev, prod, prod2})
	findingIn := func(folder string) []*model.Finding {
		return []*model.Finding{{Rule: "rollout/scale-down", Object: prod.New.Ref(), Field: "spec.replicas", Folder: folder, ManagementCluster: folder}}
	}
	ofProd := all.NewBaseline(findingIn("prod"))
	withValueOfDev := only(dev).NewBaseline(findingIn(""))

	for _, tc := range []struct {
		name           string
		run            Suppressor
		baseline       []BaselineEntry
		folder         string
		wantSuppressed bool
	}{
		{"the entry's folder", all, ofProd, "prod", true},
		{"another folder", all, ofProd, "prod-2", false},
		{"an unknown folder", all, ofProd, "", false},
		{"a run on the entry's folder alone", only(prod), ofProd, "", true},
		{"a run on another folder alone", only(prod2), ofProd, "", false},
		{"an entry without a folder that hashed the first object's value", all, withValueOfDev, "prod", true},
	} {
		t.Run(tc.name, func(t *testing.T) {
			findings := findingIn(tc.folder)
			tc.run.Baseline = tc.baseline
			tc.run.Apply(findings)
			assert.Equal(t, tc.wantSuppressed, findings[0].Suppressed != nil)
		})
	}
}
