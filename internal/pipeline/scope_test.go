package pipeline_test

import (
	"path"
	"slices"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/e2e/pipelinetest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline/apply"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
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
			if s.Reports(o) && (o.GroupKind() == pipelinetest.Pool || o.GroupKind() == model.ClusterKind) {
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

// answered lists the objects of both sides for which a scope answers.
func answered(s *pipeline.Scope) []string {
	return lists.FilterMap(s.Outcomes(), func(o *apply.Outcome) (string, bool) { return o.Name, s.Reports(slices.Concat(o.Desired, o.Old)[0]) })
}

func TestWhatASelectionGetsAnswersFor(t *testing.T) {
	for name, tc := range map[string]struct {
		selected, outside string
		edit              [2]string
		mode              pipeline.Mode
		want              []string
	}{
		"the users of a selected template":        {template, workers, editImage, pipeline.Mode{}, []string{"small", "workers"}},
		"not those if only the selection counts":  {template, workers, editImage, pipeline.Mode{OnlySelected: true}, []string{"small"}},
		"a changed template of a selected pool":   {workers, template, editImage, pipeline.Mode{}, []string{"small", "workers"}},
		"not an unchanged one":                    {workers, template, addReplica, pipeline.Mode{}, []string{"workers"}},
		"not a changed pool outside":              {cluster, pool("other", "replicas: 1"), addReplica, pipeline.Mode{}, []string{"prod"}},
		"a selected pool that is removed":         {workers, cluster, [2]string{workers, ""}, pipeline.Mode{}, []string{"workers"}},
		"every pool, for a selected controller":   {controller, workers + template, editVersion, pipeline.Mode{ChangedOnly: true}, []string{"cluster-api", "workers"}},
		"no pool, for an unchanged controller":    {controller, workers, addReplica, pipeline.Mode{}, []string{"cluster-api"}},
		"no other pool, for a controller outside": {cluster, controller + pool("other", ""), editVersion, pipeline.Mode{}, []string{"prod"}},
	} {
		t.Run(name, func(t *testing.T) {
			before := file("team/a.yaml", tc.selected) + file("outside.yaml", tc.outside)
			assert.ElementsMatch(t, tc.want, answered(comparedBelow(t, "team", before, replaced(t, before, tc.edit), tc.mode).Scopes[0]))
		})
	}
}

func TestWhatAChangeReaches(t *testing.T) {
	const controlPlanes = "controlplane.cluster.x-k8s.io"
	controlPlane, network := model.GroupKind{Group: controlPlanes, Kind: "KubeadmControlPlane"}, model.GroupKind{Group: infrastructure, Kind: "DockerCluster"}
	before := file("a.yaml", workers, template, pipelinetest.Object(controlPlane, "name: plane", "version: v1.33.0"), pipelinetest.Object(network, "name: network", ""),
		pipelinetest.Object(model.ClusterKind, "name: prod", "paused: false, controlPlaneRef: {apiGroup: "+controlPlanes+", kind: KubeadmControlPlane, name: plane}, "+
			"infrastructureRef: {apiGroup: "+infrastructure+", kind: DockerCluster, name: network}"))
	for name, tc := range map[string]struct {
		edit [2]string
		want []string
	}{
		"a pool reaches nothing else":                  {addReplica, []string{"workers"}},
		"a removed template reaches its users":         {[2]string{template, ""}, []string{"small", "workers"}},
		"a control plane reaches the Cluster's pools":  {editVersion, []string{"plane", "prod", "workers"}},
		"a Cluster reaches its machines, not networks": {[2]string{"paused: false", "paused: true"}, []string{"plane", "prod", "workers"}},
		"a network reaches all of its Cluster":         {[2]string{"name: network", "name: network, labels: {a: b}"}, []string{"network", "plane", "prod", "workers"}},
	} {
		t.Run(name, func(t *testing.T) {
			s := compared(t, before, replaced(t, before, tc.edit), pipeline.Mode{}).Scopes[0]
			assert.ElementsMatch(t, tc.want, lists.FilterMap(s.Outcomes(), func(o *apply.Outcome) (string, bool) { return o.Name, s.IsAffected(o.Reference) }))
		})
	}

	t.Run("a template reaches the Clusters that only the cluster has", func(t *testing.T) {
		head := side(t, file("a.yaml", replaced(t, template, editImage)))
		s := comparedSides(t, head, dump(t, template+class+classCluster), pipeline.Mode{Live: true}).Scopes[0]
		assert.True(t, s.IsAffected(ref(model.ClusterKind, "prod")))
	})
}

func TestWhenATemplateIsUsed(t *testing.T) {
	for name, tc := range map[string]struct {
		head *pipeline.Side
		base *pipeline.Side
		want bool
	}{
		"a pool refers to it":           {side(t, file("a.yaml", template, workers)), side(t, file("a.yaml", template)), true},
		"a pool referred to it":         {side(t, file("a.yaml", template, pool("workers", ""))), side(t, file("a.yaml", template, workers)), true},
		"plain input may have any user": {dump(t, template), nil, true},
		"not if nothing refers to it":   {side(t, file("a.yaml", template, pool("workers", ""))), nil, false},
	} {
		t.Run(name, func(t *testing.T) {
			s := comparedSides(t, tc.head, tc.base, pipeline.Mode{}).Scopes[0]
			assert.Equal(t, tc.want, s.Used(dump(t, template).Plain.All()[0]))
		})
	}
}

func TestHowTheRulesSeeAnObjectThatLeaves(t *testing.T) {
	type facts struct{ removed, gone, inBase bool }
	for name, tc := range map[string]struct {
		object string
		want   facts
	}{
		"a pool is removed from the base":   {workers, facts{removed: true}},
		"so is a Cluster":                   {cluster, facts{removed: true}},
		"a NodePool is only left out":       {pipelinetest.Object(model.NodePoolKind, "name: a", ""), facts{}},
		"a HostedCluster stays in the base": {pipelinetest.Object(manifest.HostedCluster, "name: a", ""), facts{inBase: true}},
		"a class is gone, but in the base":  {class, facts{gone: true, inBase: true}},
		"so is a template":                  {template, facts{gone: true, inBase: true}},
		"a ConfigMap stays in the base":     {configMap("a"), facts{inBase: true}},
	} {
		for against, change := range map[string]*pipeline.Change{
			"a revision": compared(t, file("a.yaml", tc.object), "", pipeline.Mode{}),
			"a dump":     comparedSides(t, side(t, ""), dump(t, tc.object), pipeline.Mode{Prune: true}),
		} {
			t.Run(name+", against "+against, func(t *testing.T) {
				s := change.Scopes[0]
				assert.Equal(t, tc.want, facts{len(s.RemovedPools) > 0, len(s.RemovedTemplates) > 0, len(s.Base.All()) > 0})
				assert.Len(t, s.Deleted(), 1)
			})
		}
	}

	t.Run("a pool outside of the selection is only left out", func(t *testing.T) {
		s := comparedBelow(t, "team", file("a.yaml", workers), "", pipeline.Mode{}).Scopes[0]
		assert.Empty(t, s.RemovedPools)
		assert.Empty(t, s.Base.All())
	})

	t.Run("a pool that a partial input lacks does not leave", func(t *testing.T) {
		s := comparedSides(t, side(t, ""), dump(t, workers), pipeline.Mode{}).Scopes[0]
		assert.Empty(t, s.RemovedPools)
		assert.Empty(t, s.Deleted())
		assert.Equal(t, []string{"workers"}, names(s.Base.All()))
	})
}

func TestWhichSecondDefinitionsTheRulesSee(t *testing.T) {
	for name, tc := range map[string]struct {
		object string
		want   int
	}{
		"that of a pool":         {workers, 2},
		"that of a ConfigMap":    {configMap("a"), 2},
		"that of a Secret":       {pipelinetest.Object(manifest.Secret, "name: a", ""), 2},
		"not that of a workload": {web, 1},
	} {
		t.Run(name, func(t *testing.T) {
			twice := file("a.yaml", tc.object) + file("b.yaml", tc.object)
			s := compared(t, twice, twice, pipeline.Mode{}).Scopes[0]
			assert.Len(t, s.Desired.Every(), tc.want)
			assert.Len(t, s.Base.Every(), tc.want)
		})
	}
}

func TestWhichClustersWithoutAnAnswerTheRulesSee(t *testing.T) {
	for name, tc := range map[string]struct {
		selected, outside string
		edit              [2]string
		seen              bool
	}{
		"a user of a changed class":        {class + template, classCluster, editImage, true},
		"the Cluster of a selected pool":   {workers, classCluster, addReplica, true},
		"a Cluster without a class":        {template, cluster, editImage, true},
		"not a user of an unchanged class": {class + web, classCluster, addReplica, false},
		"not that of a pool outside":       {template, classCluster + workers, editImage, false},
	} {
		t.Run(name, func(t *testing.T) {
			before := file("team/a.yaml", tc.selected) + file("outside.yaml", tc.outside)
			s := comparedBelow(t, "team", before, replaced(t, before, tc.edit), pipeline.Mode{OnlySelected: true}).Scopes[0]
			require.NotContains(t, answered(s), "prod")
			assert.Equal(t, tc.seen, len(s.Desired.Every(model.ClusterKind)) > 0)
		})
	}
}

func TestAnObjectAsItIsWritten(t *testing.T) {
	workersRef := ref(pipelinetest.Pool, "workers")
	written := func(t *testing.T, token string) map[string]string {
		u := render.Plain(dump(t, workers).Plain.All())
		u.ChangeDigest, u.Objects[0].Opaque = "inputs-and-variables", []render.Opaque{{Field: "spec.version", Token: token}}
		object, tokens := comparedSides(t, &pipeline.Side{Extra: []*render.Unit{u}}, nil, pipeline.Mode{}).Scopes[0].AsRendered(workersRef)
		require.Same(t, u.Objects[0].Object, object)
		return tokens
	}
	t.Run("a hidden field has its token", func(t *testing.T) {
		assert.Equal(t, map[string]string{"spec.version": "ciphertext"}, written(t, "ciphertext"))
	})
	t.Run("but none that changes with every input", func(t *testing.T) { assert.Empty(t, written(t, "inputs")) })

	for name, change := range map[string]*pipeline.Change{
		"a removed object": compared(t, file("a.yaml", workers), "", pipeline.Mode{}),
		"plain input":      comparedSides(t, dump(t, workers), nil, pipeline.Mode{}),
	} {
		t.Run(name+" has no such form", func(t *testing.T) {
			object, _ := change.Scopes[0].AsRendered(workersRef)
			assert.Nil(t, object)
		})
	}
}
