package pipeline_test

import (
	"path"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/e2e/pipelinetest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
)

// reported compares a repository with its edit, and lists the pools and Clusters of each scope that get an answer.
func reported(t *testing.T, files string, edit [2]string, mode pipeline.Mode) []string {
	t.Helper()
	base, head := edited(t, files, edit)
	revisions, err := pipeline.RevisionsOf(t.Context(), pipelinetest.Options(), head, base)
	require.NoError(t, err)
	change, err := revisions.Compare(mode)
	require.NoError(t, err)
	var names []string
	for _, s := range change.Scopes {
		for _, o := range s.Desired.All() {
			if s.Reports(o) && (o.GroupKind() == pipelinetest.Pool || o.GroupKind() == manifest.Cluster) {
				names = append(names, path.Join(s.Folder, o.Name))
			}
		}
	}
	return names
}

func TestWhatGetsAnAnswer(t *testing.T) {
	const file = "-- a.yaml --\n"
	other := pool("other", "clusterName: test")
	environment := func(name, spec string) string {
		return "-- " + name + "/kustomization.yaml --\nresources: [a.yaml]\n-- " + name + "/a.yaml --\n" + pool("workers", spec)
	}
	changedOnly := pipeline.Mode{ChangedOnly: true}
	for name, tc := range map[string]struct {
		files string
		edit  [2]string
		mode  pipeline.Mode
		want  []string
	}{
		"a full run answers for all":      {file + workers + other, addReplica, pipeline.Mode{}, []string{"workers", "other"}},
		"an edited pool":                  {file + workers + other + cluster, addReplica, changedOnly, []string{"workers"}},
		"the users of a template":         {file + workers + other + template, [2]string{"image: one", "image: two"}, changedOnly, []string{"workers"}},
		"the users of a class's template": {file + classCluster + class + template + other, [2]string{"image: one", "image: two"}, changedOnly, []string{"prod"}},
		"the pools of an edited Cluster":  {file + workers + other + classCluster, [2]string{"v1.33.0", "v1.34.0"}, changedOnly, []string{"prod", "workers"}},
		"one name in two environments":    {environment("prod", "replicas: 1") + environment("test", "replicas: 5"), addReplica, pipeline.Mode{}, []string{"prod/workers", "test/workers"}},
		"only the edited one of those":    {environment("prod", "replicas: 1") + environment("test", "replicas: 5"), addReplica, changedOnly, []string{"prod/workers"}},
	} {
		t.Run(name, func(t *testing.T) { assert.ElementsMatch(t, tc.want, reported(t, tc.files, tc.edit, tc.mode)) })
	}
}
