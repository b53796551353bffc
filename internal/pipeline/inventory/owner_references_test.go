package inventory_test

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"go.yaml.in/yaml/v3"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline/inventory"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
)

func TestOwnedPoolsOfAnApplication(t *testing.T) {
	const (
		owned = "ownerReferences: [{apiVersion: cluster.x-k8s.io/v1beta2, kind: Cluster, name: shop}], "
		label = "labels: {app.kubernetes.io/instance: pools}"
	)
	parse := func(t *testing.T, text string) *model.Object {
		t.Helper()
		var document yaml.Node
		require.NoError(t, yaml.Unmarshal([]byte(text), &document))
		return model.NewObject(document.Content[0], model.Origin{})
	}
	application := parse(t, stored(manifest.Application, "name: pools", ""))
	for name, row := range map[string]struct {
		metadata string
		want     int
	}{
		"tracked by an annotation":   {owned + trackingID, 1},
		"tracked by a label":         {owned + label, 1},
		"without an owner":           {trackingID, 0},
		"labelled by a Helm release": {owned + label + ", " + helmNotes, 0},
		"taken over from Flux":       {owned + trackingID + ", " + fluxLabels, 1},
	} {
		t.Run(name, func(t *testing.T) {
			assert.Len(t, inventory.OwnedPoolsOf(application, []*model.Object{parse(t, storedPool(row.metadata))}), row.want)
		})
	}
}
