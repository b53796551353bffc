package target_test

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/e2e/pipelinetest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
)

func TestFoldersThatDefineTheSameNamesAreTargets(t *testing.T) {
	settings := func(dir string) string {
		return file(dir+"/settings.yaml", pipelinetest.Object(manifest.ConfigMap, "name: settings", ""))
	}
	release := func(dir string) string {
		return file(dir+"/release.yaml", pipelinetest.Object(manifest.HelmRelease, "name: cni", "chart: {spec: {chart: cni}}"))
	}
	distinct := namedPool("eu", "a", "eu") + namedPool("us", "b", "us")
	together, apart := []string{"[eu] -> [eu]", "[us] -> [us]"}, []string{"eu: [eu] -> [eu]", "us: [us] -> [us]"}
	for name, c := range map[string]struct {
		files string
		want  []string
	}{
		"the same pool":              {pool("eu", "eu") + pool("us", "us"), apart},
		"different pools":            {distinct, together},
		"the same ConfigMap":         {distinct + settings("eu") + settings("us"), together},
		"the same HelmRelease":       {distinct + release("eu") + release("us"), together},
		"the same Kustomization":     {distinct + file("none/README.md") + flux("eu", "u", "path: none") + flux("us", "u", "path: none"), apart},
		"Flux installations":         {installation("eu", "eu") + installation("us", "us") + distinct, apart},
		"a single Flux installation": {installation("eu", "eu") + pool("eu", "eu"), []string{"[eu] -> [eu]"}},
		"the outermost folders that differ": {
			pool("envs/eu/pools", "eu") + pool("envs/us/pools", "us"), []string{"envs/eu: [eu] -> [eu]", "envs/us: [us] -> [us]"},
		},
		"folders at several depths": {
			pool("dev", "dev") + pool("prod/eu", "eu") + pool("prod/us", "us"), []string{"dev: [dev] -> [dev]", "prod/eu: [eu] -> [eu]", "prod/us: [us] -> [us]"},
		},
		"other pools follow their folder": {
			pool("eu", "eu") + pool("us", "us") + namedPool("eu/gpu", "b", "gpu") + namedPool("shared", "c", "shared"),
			[]string{"eu: [eu] -> [eu]", "us: [us] -> [us]", "eu: [gpu] -> [gpu]", "[shared] -> [shared]"},
		},
		"a folder inside the other": {pool("eu", "eu") + pool("eu/west", "west"), []string{"[eu] -> [eu]", "eu/west: [west] -> [west]"}},
		"the root and a folder":     {strings.Replace(pool(".", "root"), "./", "", 1) + pool("eu", "eu"), []string{"[root] -> [root]", "eu: [eu] -> [eu]"}},
		"twice in one folder":       {pool("eu", "one") + strings.Replace(pool("eu", "two"), "a.yaml", "b.yaml", 1), []string{"[one two] -> [one two]"}},
		"destinations need no folders": {
			pool("pools", "x") + application("eu", "east", "pools", "east") + application("us", "west", "pools", "west"), []string{"east: [x] -> [x]", "west: [x] -> [x]"},
		},
		"one destination of two installations": {
			pool("pools", "x") + application("eu", "u", "pools", "east") + application("us", "u", "pools", "east"), []string{"eu east: [x] -> [x]", "us east: [x] -> [x]"},
		},
		"a kubeConfig": {
			pool("pools", "x") + flux("hub", "u", "path: pools, kubeConfig: {secretRef: {name: east}}"), []string{"kubeConfig default/east: [x] -> [x]"},
		},
	} {
		t.Run(name, func(t *testing.T) { assert.ElementsMatch(t, c.want, outline(compare(t, c.files, c.files))) })
	}
}

func TestAChangeAddsOrRemovesAFolder(t *testing.T) {
	eu, us := pool("eu", "eu"), pool("us", "us")
	hub := func(dir, name, path string) string {
		return installation(dir, name) + flux(dir, "pools", "path: "+path)
	}
	outlines{
		"the only folder moves":           {eu, us, []string{"[eu] -> [us]"}},
		"one of two is removed":           {eu + us, eu, []string{"eu: [eu] -> [eu]", "us: [us] -> []"}},
		"a first copy may be a mistake":   {eu, eu + us, []string{"[eu] -> [eu us]"}},
		"so may two new ones":             {"", eu + us, []string{"[] -> [eu us]"}},
		"a third copy is an environment":  {eu + us, eu + us + pool("asia", "asia"), []string{"eu: [eu] -> [eu]", "us: [us] -> [us]", "asia: [] -> [asia]"}},
		"a copy in a chart":               {eu, eu + chart("us", "us"), []string{"eu: [eu] -> [eu]", "us: [] -> [us]"}},
		"a copy outside of the selection": {eu, eu + pool("context", "other"), []string{"eu: [eu] -> [eu]", "context: [] -> [other]"}},
		"a copy with its own Flux": {
			installation("eu", "eu") + eu, installation("eu", "eu") + eu + installation("us", "us") + us, []string{"eu: [eu] -> [eu]", "us: [] -> [us]"},
		},
		"a copy with its own root Application": {
			application("eu", "root", "one", "") + pool("one", "eu"),
			application("eu", "root", "one", "") + pool("one", "eu") + application("us", "root", "two", "") + pool("two", "us"),
			[]string{"eu: [eu] -> [eu]", "us: [] -> [us]"},
		},
		"a copy that a second Application delivers": {
			application("eu", "one", "one", "") + pool("one", "eu"),
			application("eu", "one", "one", "") + pool("one", "eu") + application("us", "two", "two", "") + pool("two", "us"),
			[]string{"[eu] -> [eu us]"},
		},
		"a third Flux installation": {
			installation("eu", "eu") + installation("us", "us"),
			installation("eu", "eu") + installation("us", "us") + installation("asia", "asia") + pool("asia", "asia"),
			[]string{"asia: [] -> [asia]"},
		},
		"the only installation moves": {
			pool("pools", "old") + hub("hub", "flux", "pools"), pool("pools", "new") + hub("hubs/eu", "flux", "pools"), []string{"[old] -> [new]"},
		},
		"it becomes one of several": {
			pool("pools", "old") + hub("hub", "flux", "pools"),
			pool("pools", "new") + hub("hubs/eu", "flux", "pools") + hub("hubs/dev", "flux", "none"),
			[]string{"hubs/eu: [old] -> [new]"},
		},
	}.run(t)
}

func TestARenamedFolderKeepsItsTarget(t *testing.T) {
	second := func(dir, image string) string { return namedPool(dir, "b", image) }
	for name, c := range map[string]struct {
		before, after string
		want          map[string]string
	}{
		"one of two, with an edit": {
			pool("eu", "x") + pool("us", "y"), pool("eu", "x") + pool("america", "z"), map[string]string{"eu": "eu", "us": "america"},
		},
		"both, by their content": {
			pool("a", "x") + pool("b", "y"), pool("c", "y") + pool("d", "x"), map[string]string{"a": "d", "b": "c"},
		},
		"both, by the number of names": {
			pool("a", "1") + second("a", "2") + pool("b", "3"), pool("c", "4") + pool("d", "5") + second("d", "6"), map[string]string{"a": "d", "b": "c"},
		},
		"the folder's name outweighs its content": {
			pool("old/eu", "x") + pool("old/west", "y"), pool("new/eu", "y") + pool("new/asia", "x"), map[string]string{"old/eu": "new/eu", "old/west": "new/asia"},
		},
		"a folder that fits both leaves the choice to the other": {
			pool("a", "x") + pool("b", "y") + second("b", "old"), pool("c", "x") + second("c", "new") + pool("d", "x"), map[string]string{"a": "d", "b": "c"},
		},
		"one gets the image that the other had": {
			pool("a", "x") + second("a", "1") + pool("b", "y") + second("b", "2"),
			pool("d", "new") + second("d", "1") + pool("c", "x") + second("c", "2"),
			map[string]string{"a": "d", "b": "c"},
		},
		"a tie goes by the alphabet": {
			pool("a", "x") + pool("b", "x"), pool("c", "x") + pool("d", "x"), map[string]string{"a": "c", "b": "d"},
		},
		"a new folder succeeds only one": {
			pool("a", "x") + pool("b", "y") + pool("eu", "z"), pool("c", "y") + pool("eu", "z"), map[string]string{"a": "a", "b": "c", "eu": "eu"},
		},
		"a folder has only one successor": {
			pool("a", "x") + pool("eu", "z"), pool("c", "x") + pool("d", "y") + pool("eu", "z"), map[string]string{"a": "c", "eu": "eu"},
		},
		"a removed folder does not merge into an existing one": {
			pool("eu", "x") + pool("us", "x"), pool("eu", "x"), map[string]string{"eu": "eu", "us": "us"},
		},
		"a folder that remains is not renamed": {
			pool("eu", "x") + second("eu", "y") + pool("us", "x"), pool("eu", "x") + pool("us", "x") + second("us", "y"), map[string]string{"eu": "eu", "us": "us"},
		},
	} {
		t.Run(name, func(t *testing.T) {
			folders := map[string]string{}
			for _, u := range compare(t, c.before, c.after).Base {
				folders[u.ManagementClusterPath] = u.Target.Folder
			}
			assert.Equal(t, c.want, folders)
		})
	}
}

func TestAFolderThatKeepsARemovedUnitIsATarget(t *testing.T) {
	bare := func(dir, name string) string {
		return application(dir+"/apps", "pools", "pools/"+name, "") + namedPool("pools/"+name, name, name)
	}
	site := func(dir, name string) string { return application(dir, name, dir+"/apps", "") + bare(dir, name) }
	eu := site("sites/eu", "eu")
	us := site("sites/us", "us")
	emptied := application("sites/us", "us", "sites/us/apps", "") + file("sites/us/apps/README.md")
	apart := []string{"sites/eu: [eu] -> [eu]", "[us] -> []"}

	outlines{
		"the other site is deleted":    {eu + us, eu, apart},
		"only its unit is":             {eu + us, eu + emptied, apart},
		"the kept site has no root":    {bare("sites/eu", "eu") + us, bare("sites/eu", "eu"), apart},
		"the deleted site has no root": {eu + bare("sites/us", "us"), eu, apart},
		"nothing is removed":           {eu + us, eu + us, []string{"[eu] -> [eu]", "[us] -> [us]"}},
		"a unit only moves":            {eu, site("europe", "eu"), []string{"[eu] -> [eu]"}},
	}.run(t)
}
