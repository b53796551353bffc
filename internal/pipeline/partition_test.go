package pipeline_test

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/e2e/pipelinetest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

func scopeOf(t *testing.T, change *pipeline.Change, folder string) *pipeline.Scope {
	t.Helper()
	scopes := lists.Filter(change.Scopes, func(s *pipeline.Scope) bool { return s.Folder == folder })
	require.Len(t, scopes, 1, "scopes of %q", folder)
	return scopes[0]
}

// twoEnvironments are "prod" and "test", which both have the pool "workers".
var twoEnvironments = file("prod/workers.yaml", workers) + file("test/workers.yaml", workers)

func TestWhichTargetsGetAScope(t *testing.T) {
	application := func(name, destination string) string {
		return pipelinetest.Object(manifest.Application, "name: "+name,
			"source: {repoURL: 'https://git.example.com/fleet', path: "+name+"}, destination: {name: "+destination+", namespace: default}")
	}
	destinations := func(east, west string) string {
		return file("apps.yaml", application("a", "east"), application("b", "west")) + file("a/a.yaml", east) + file("b/a.yaml", west)
	}
	nodePool := pipelinetest.Object(model.NodePoolKind, "name: nodes", "config: [{name: chrony}]")
	for name, tc := range map[string]struct {
		files string
		// want has the answers of each scope, except those about Applications.
		want map[string]string
	}{
		"folders without a common name are one": {file("prod/a.yaml", workers) + file("test/a.yaml", cluster), map[string]string{"": "prod workers"}},
		"folders with a common pool are apart":  {twoEnvironments + file("a.yaml", cluster), map[string]string{"": "prod", "prod": "workers", "test": "workers"}},
		"an environment has its other objects":  {twoEnvironments + file("prod/b.yaml", cluster), map[string]string{"": "", "prod": "prod workers", "test": "workers"}},

		"destinations without a common name are one": {destinations(workers, cluster), map[string]string{"": "prod workers"}},
		"destinations with a common pool are apart":  {destinations(workers, workers), map[string]string{"": "", "east": "workers", "west": "workers"}},
		"a common ConfigMap does not part them":      {destinations(configMap("chrony"), configMap("chrony")), map[string]string{"": "chrony"}},
		"unless a NodePool refers to it": {
			destinations(configMap("chrony")+nodePool, configMap("chrony")), map[string]string{"": "", "east": "chrony nodes", "west": "chrony"},
		},
	} {
		t.Run(name, func(t *testing.T) {
			got := map[string]string{}
			for _, s := range compared(t, tc.files, tc.files, pipeline.Mode{}).Scopes {
				got[s.Folder] = strings.Join(lists.SortedUnique(lists.Filter(answered(s), func(name string) bool { return name != "a" && name != "b" })), " ")
			}
			assert.Equal(t, tc.want, got)
		})
	}
}

func TestWhichTemplateAnEnvironmentSees(t *testing.T) {
	in := func(folder string) string {
		return file(folder+"/template.yaml", strings.Replace(template, "image: one", "image: "+folder, 1))
	}
	environments := file("eu/prod/workers.yaml", workers) + file("eu/test/workers.yaml", workers)
	for name, tc := range map[string]struct {
		files string
		want  []string
	}{
		"its own":                         {in("eu/prod") + in("eu") + in("us"), []string{"eu/prod"}},
		"else the nearest one above it":   {in("eu") + in("us") + file("template.yaml", template), []string{"eu"}},
		"else the only one":               {in("eu/test"), []string{"eu/test"}},
		"none of several others":          {in("us") + in("asia"), nil},
		"none to which it does not refer": {strings.Replace(in("eu"), "small", "large", 1), nil},
	} {
		t.Run(name, func(t *testing.T) {
			s := scopeOf(t, compared(t, environments+tc.files, environments+tc.files, pipeline.Mode{}), "eu/prod")
			templates := s.Desired.Every(model.GroupKind{Group: infrastructure, Kind: "DockerMachineTemplate"})
			assert.ElementsMatch(t, tc.want, lists.Map(templates, func(o *model.Object) string { return o.Find("spec", "image").Text() }))
		})
	}
}

func TestWhatElseAnEnvironmentSees(t *testing.T) {
	for name, tc := range map[string]struct {
		files string
		want  []string
	}{
		"the Cluster of its pool":               {file("a.yaml", cluster), []string{"prod"}},
		"a CRD outside of all environments":     {file("a.yaml", pipelinetest.Object(model.CRDKind, "name: widgets", "")), []string{"widgets"}},
		"a ConfigMap outside of all":            {file("a.yaml", configMap("approval")), []string{"approval"}},
		"the users of a template only it has":   {file("prod/b.yaml", template) + file("a.yaml", class), []string{"small", "general"}},
		"not those of a template that all have": {file("prod/b.yaml", template) + file("test/b.yaml", template) + file("a.yaml", class), []string{"small"}},
		"not a ConfigMap of another one":        {file("test/b.yaml", configMap("approval")), nil},
		"not a pool outside":                    {file("a.yaml", pool("other", "")), nil},
	} {
		t.Run(name, func(t *testing.T) {
			s := scopeOf(t, compared(t, twoEnvironments+tc.files, twoEnvironments+tc.files, pipeline.Mode{}), "prod")
			assert.ElementsMatch(t, append(tc.want, "workers"), names(s.Desired.Every()))
		})
	}
}

func TestOutsideOfAllEnvironmentsAnyCopyMayBeMeant(t *testing.T) {
	small := ref(model.GroupKind{Group: infrastructure, Kind: "DockerMachineTemplate"}, "small")
	before := twoEnvironments + file("prod/b.yaml", template) + file("test/b.yaml", template) + file("a.yaml", class)
	for name, tc := range map[string]struct {
		edit    [2]string
		reached bool
	}{
		"a change of one copy reaches the users": {editImage, true},
		"unchanged copies do not":                {addReplica, false},
	} {
		t.Run(name, func(t *testing.T) {
			s := scopeOf(t, compared(t, before, replaced(t, before, tc.edit), pipeline.Mode{}), "")
			assert.Equal(t, tc.reached, s.IsAffected(ref(model.ClusterClassKind, "general")))
			assert.Len(t, s.Outcome(small).Desired, 2)
			assert.Equal(t, []string{"general"}, answered(s))
			assert.Nil(t, s.Outcome(ref(pipelinetest.Pool, "workers")), "a pool belongs to its environment")
		})
	}
}

func TestWhenANameNeedsItsFolder(t *testing.T) {
	repository := twoEnvironments + file("prod/b.yaml", cluster)
	for name, tc := range map[string]struct {
		selected string
		ref      model.Reference
		want     bool
	}{
		"two selected environments have it": {".", ref(pipelinetest.Pool, "workers"), true},
		"not if one has it":                 {".", ref(model.ClusterKind, "prod"), false},
		"not if only one is selected":       {"prod", ref(pipelinetest.Pool, "workers"), false},
	} {
		t.Run(name, func(t *testing.T) {
			assert.Equal(t, tc.want, scopeOf(t, comparedBelow(t, tc.selected, repository, repository, pipeline.Mode{}), "prod").Ambiguous(tc.ref))
		})
	}
}

func TestAnEnvironmentWithoutAnAnswerHasNoScope(t *testing.T) {
	change := compared(t, twoEnvironments, replaced(t, twoEnvironments, addReplica), pipeline.Mode{ChangedOnly: true})
	assert.Equal(t, []string{"", "prod"}, lists.Map(change.Scopes, func(s *pipeline.Scope) string { return s.Folder }))
}
