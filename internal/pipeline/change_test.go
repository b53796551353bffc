package pipeline_test

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/e2e/pipelinetest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline/apply"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline/target"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

func side(t *testing.T, text string) *pipeline.Side {
	return &pipeline.Side{Extra: pipelinetest.Units(t, pipelinetest.Options(), text)}
}

func pool(name, spec string) string {
	return pipelinetest.Object(pipelinetest.Pool, "name: "+name, spec)
}

func TestOnlyPruneDeletesWhatTheInputLacks(t *testing.T) {
	const pools = "-- pools.yaml --\n"
	gone := model.Reference{GroupKind: pipelinetest.Pool, Namespace: "default", Name: "b"}
	for prune, want := range map[bool]apply.Action{false: apply.Absent, true: apply.Delete} {
		change, err := pipeline.Compare(side(t, pools+pool("a", "")), side(t, pools+pool("a", "")+pool("b", "")), pipeline.Mode{Prune: prune})
		require.NoError(t, err)
		require.Len(t, change.Scopes, 1)
		require.Equal(t, want, change.Scopes[0].Outcome(gone).Action)
		require.Equal(t, prune, change.BaseIsComplete())
	}
}

func TestAChangeReachesTheUsersOfATemplate(t *testing.T) {
	kind := model.GroupKind{Group: "infrastructure.cluster.x-k8s.io", Kind: "DockerMachineTemplate"}
	files := func(image string) string {
		return "-- pools.yaml --\n" + pipelinetest.Object(kind, "name: t", "image: "+image) +
			pool("user", "ref: {apiGroup: "+kind.Group+", kind: "+kind.Kind+", name: t}") + pool("other", "")
	}
	change, err := pipeline.Compare(side(t, files("two")), side(t, files("one")), pipeline.Mode{})
	require.NoError(t, err)
	for name, want := range map[string]bool{"user": true, "other": false} {
		require.Equal(t, want, change.Scopes[0].IsAffected(model.Reference{GroupKind: pipelinetest.Pool, Namespace: "default", Name: name}), name)
	}
}

func TestWhenPlainManifestsGoStraightToTheRules(t *testing.T) {
	for name, tc := range map[string]struct {
		head     string
		base     *pipeline.Side
		mode     pipeline.Mode
		straight bool
	}{
		"without a base":              {head: workers, straight: true},
		"against a dump":              {head: workers, base: dump(t, workers), straight: true},
		"not against units":           {head: workers, base: side(t, file("a.yaml", workers))},
		"not with --prune":            {head: workers, base: dump(t, workers), mode: pipeline.Mode{Prune: true}},
		"not with --changed-only":     {head: workers, base: dump(t, workers), mode: pipeline.Mode{ChangedOnly: true}},
		"not with an encrypted file":  {head: workers + "sops: {version: 3.9.0}\n"},
		"not with a malformed object": {head: workers + pipelinetest.Object(model.ClusterKind, "name: prod", "topology: []")},
	} {
		t.Run(name, func(t *testing.T) {
			head := dump(t, tc.head)
			change := comparedSides(t, head, tc.base, tc.mode)
			require.Len(t, change.Scopes, 1)
			assert.Equal(t, tc.straight, len(change.Scopes[0].Outcomes()) == 0)
			assert.Equal(t, []string{"workers"}, names(change.Scopes[0].Desired.Every(pipelinetest.Pool)))
			assert.Equal(t, tc.base != nil, change.Scopes[0].Base != nil)
			assert.Equal(t, head.Plain.Stats(), change.Stats)
		})
	}
}

func TestWhichObjectsOfADumpArePruned(t *testing.T) {
	stored := func(gk model.GroupKind, metadata string) string {
		return pipelinetest.Object(gk, "resourceVersion: '1', name: extra, "+metadata, "")
	}
	for name, tc := range map[string]struct {
		object string
		live   bool
		want   []string
	}{
		"a pool":                            {object: stored(pipelinetest.Pool, ""), want: []string{"extra"}},
		"any object of a manifest":          {object: configMap("extra"), want: []string{"extra"}},
		"not another stored object":         {object: stored(manifest.ConfigMap, "uid: a")},
		"not a pool of a topology":          {object: stored(pipelinetest.Pool, "labels: {topology.cluster.x-k8s.io/owned: ''}")},
		"not the pool behind a NodePool":    {object: stored(pipelinetest.Pool, "annotations: {hypershift.openshift.io/nodePool: a}")},
		"not the Cluster of a hosted one":   {object: stored(model.ClusterKind, "annotations: {hypershift.openshift.io/cluster: a}")},
		"not a malformed Cluster":           {object: pipelinetest.Object(model.ClusterKind, "name: extra", "topology: []")},
		"not a live pool without any units": {object: stored(pipelinetest.Pool, ""), live: true},
	} {
		t.Run(name, func(t *testing.T) {
			change := comparedSides(t, dump(t, workers), dump(t, workers+tc.object), pipeline.Mode{Prune: true, Live: tc.live})
			assert.ElementsMatch(t, tc.want, names(change.Scopes[0].Deleted()))
		})
	}
}

func TestAUnitPrunesWhatItDeliveredToACluster(t *testing.T) {
	head := side(t, file("sync.yaml", fluxKustomization("pools", "path: ./pools, prune: true"))+file("pools/a.yaml", pool("spare", "")))
	for name, live := range map[string]bool{"in a cluster": true, "in a dump": false} {
		t.Run(name, func(t *testing.T) {
			scope := comparedSides(t, head, dump(t, deliveredPool+pool("foreign", "")), pipeline.Mode{Live: live}).Scopes[0]
			delivered := scope.Outcome(ref(pipelinetest.Pool, "workers"))
			assert.Equal(t, apply.Delete, delivered.Action)
			assert.Len(t, delivered.RenderedInBase, 1)
			assert.Equal(t, apply.Absent, scope.Outcome(ref(pipelinetest.Pool, "foreign")).Action)
		})
	}
}

func TestBetweenRevisionsALoosePoolIsDeletedOnlyWithPrune(t *testing.T) {
	for prune, want := range map[bool]apply.Action{false: apply.MayDelete, true: apply.Delete} {
		change := compared(t, file("a.yaml", workers), "", pipeline.Mode{Prune: prune})
		assert.Equal(t, want, change.Scopes[0].Outcome(ref(pipelinetest.Pool, "workers")).Action)
	}
}

func TestWhatABaseProves(t *testing.T) {
	type facts struct{ exists, plain, whole, revisions bool }
	manifests := file("pools/a.yaml", workers)
	unit := file("sync.yaml", fluxKustomization("pools", "path: ./pools"))
	against := func(base *pipeline.Side, mode pipeline.Mode) *pipeline.Change {
		return comparedSides(t, side(t, unit+manifests), base, mode)
	}
	for name, tc := range map[string]struct {
		change *pipeline.Change
		want   facts
	}{
		"without a base, nothing is known":  {against(nil, pipeline.Mode{}), facts{}},
		"a revision is whole":               {compared(t, manifests, manifests, pipeline.Mode{}), facts{exists: true, whole: true, revisions: true}},
		"a cluster is whole":                {against(dump(t, workers), pipeline.Mode{Live: true}), facts{exists: true, plain: true, whole: true}},
		"a folder with units is whole":      {against(side(t, unit+manifests), pipeline.Mode{}), facts{exists: true, whole: true}},
		"not if its units deliver nothing":  {against(side(t, unit), pipeline.Mode{}), facts{exists: true}},
		"a folder of manifests may be part": {against(side(t, manifests), pipeline.Mode{}), facts{exists: true}},
		"a dump may be part":                {against(dump(t, deliveredPool), pipeline.Mode{}), facts{exists: true, plain: true}},
	} {
		t.Run(name, func(t *testing.T) {
			c := tc.change
			assert.Equal(t, tc.want, facts{c.HasBase(), c.BaseIsPlain(), c.BaseIsComplete(), c.ComparesRevisions()})
		})
	}
}

func TestABaseWithoutUnitsIsOneCluster(t *testing.T) {
	environments := kustomized("prod", workers) + kustomized("test", workers)
	withUnits := file("sync.yaml", fluxKustomization("apps", "path: ./apps")) + file("apps/a.yaml", web) + environments
	for name, tc := range map[string]struct {
		base     *pipeline.Side
		separate bool
	}{
		"a dump":                  {dump(t, workers), false},
		"folders of manifests":    {side(t, environments), false},
		"not a folder with units": {side(t, withUnits), true},
	} {
		t.Run(name, func(t *testing.T) {
			assert.Equal(t, tc.separate, len(comparedSides(t, side(t, withUnits), tc.base, pipeline.Mode{}).Scopes) > 1)
		})
	}
}

func TestWhenTheInputsOfARemovedUnitCountAsChanged(t *testing.T) {
	unit := fleet(fluxKustomization("pools", "path: ./pools"))
	pools, editedPools := file("pools/a.yaml", workers), file("pools/a.yaml", pool("workers", ""))
	for name, tc := range map[string]struct {
		after string
		want  bool
	}{
		"one of its files changes": {fleet("") + editedPools, true},
		"not if its files stay":    {fleet("") + pools, false},
		"not if the unit is kept":  {unit + editedPools, false},
	} {
		t.Run(name, func(t *testing.T) {
			units := lists.Filter(compared(t, unit+pools, tc.after, pipeline.Mode{}).Units.Base, func(u *target.Unit) bool { return u.Name == "pools" })
			require.Len(t, units, 1)
			assert.Equal(t, tc.want, units[0].InputsChanged)
		})
	}
}

func TestOnlyPlainInputHasProblemsOfItsOwn(t *testing.T) {
	b := model.NewBuilder()
	b.Problem(model.Problem{Message: "not valid YAML"})
	assert.Len(t, comparedSides(t, &pipeline.Side{Plain: b.Snapshot()}, nil, pipeline.Mode{}).Problems(), 1)
	assert.Empty(t, comparedSides(t, side(t, file("a.yaml", workers+"[")), nil, pipeline.Mode{}).Problems())
}
