package hooks

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/e2e/pipelinetest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/kinds"
)

func TestSyncKeepsNoValueOfASecret(t *testing.T) {
	const value = "hunter22"
	sync := &Sync{Manifests: []string{
		`{"apiVersion": "bootstrap.cluster.x-k8s.io/v1beta2", "kind": "KubeadmConfig", "metadata": {"name": "a"},
			"spec": {"files": [{"contentFrom": {"secret": {"name": "mirror", "key": "hosts"}}}]}}`,
		`{"apiVersion": "v1", "kind": "Secret",
			"metadata": {"name": "mirror", "annotations": {"` + model.LastApplied + `": "` + value + `"}},
			"data": {"hosts": "` + value + `"}, "stringData": {"token": {"nested": "` + value + `"}}, "Data": "` + value + `"}`,
		`{"apiVersion": "v1", "kind": "Secret", "metadata": {"name": "unread"}, "data": {"hosts": "` + value + `"}}`,
	}}
	parse := pipelinetest.Options().Parse
	app := parse("application.json", []byte(`{"apiVersion": "argoproj.io/v1alpha1", "kind": "Application", "metadata": {"name": "a"}}`), 1).Objects[0]

	objects, withheld, err := sync.parseManifests(app, parse)
	require.NoError(t, err)
	require.Len(t, objects, 2, "no machine reads the other Secret")
	require.Len(t, withheld, 1)
	assert.False(t, withheld[0].Mentions(value))

	secret := objects[1]
	assert.False(t, secret.Mentions(value))
	keys, complete := kinds.DataKeys(secret)
	assert.ElementsMatch(t, []string{"hosts", "token"}, keys)
	assert.True(t, complete)
}
