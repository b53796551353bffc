package source

import (
	"context"
	"path/filepath"
	"strconv"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/source/internal/inputtest"
)

var configMaps = model.GroupKind{Kind: "ConfigMap"}

const settings = "apiVersion: v1\nkind: ConfigMap\nmetadata:\n  name: settings\ndata: {a: b}\n"

func loadKustomization(dir string) (*model.Snapshot, error) {
	return Load(context.Background(), Options{Kustomize: dir, Namespace: "default"})
}

func TestKustomize(t *testing.T) {
	dir := write(t, map[string]string{
		"base/kustomization.yaml":    "resources: [cm.yaml, list.yaml]\n",
		"base/cm.yaml":               settings,
		"base/list.yaml":             "apiVersion: v1\nkind: List\nitems:\n- {apiVersion: v1, kind: ConfigMap, metadata: {name: item}, data: {a: b}}\n",
		"overlay/kustomization.yaml": "namespace: prod\nnamePrefix: x-\nresources: [../base]\n",
	})
	s, err := loadKustomization(filepath.Join(dir, "overlay"))
	require.NoError(t, err)
	o, ok := s.Get(configMaps, "prod", "x-settings")
	require.True(t, ok)
	require.Equal(t, model.Position{File: filepath.Join(dir, "base/cm.yaml"), Line: 5, Column: 7}, o.At(o.Get("data")))
	item, ok := s.Get(configMaps, "prod", "x-item")
	require.True(t, ok)
	require.Equal(t, model.Position{File: filepath.Join(dir, "base/list.yaml"), Line: 4, Column: 67}, item.At(item.Get("data")))
}

// What a patch says is found in the patch, wherever that stands.
func TestRenderedPositions(t *testing.T) {
	dir := write(t, map[string]string{
		"base/kustomization.yaml": "resources: [cm.yaml]\n",
		"base/cm.yaml":            "apiVersion: v1\nkind: ConfigMap\nmetadata:\n  name: settings\ndata:\n  a: '1'\n  b: '1'\n  c: '1'\n  d: '1'\n",
		"overlay/kustomization.yaml": "namePrefix: x-\nresources: [../base]\npatches:\n- path: p.yaml\n- path: j.yaml\n  target: {kind: ConfigMap}\n" +
			"- target: {kind: ConfigMap}\n  patch: |-\n    - op: replace\n      path: /data/d\n      value: '4'\n",
		"overlay/p.yaml": "apiVersion: v1\nkind: ConfigMap\nmetadata:\n  name: settings\ndata:\n  b: '2'\n",
		"overlay/j.yaml": "- op: replace\n  path: /data/c\n  value: '3'\n",
	})
	s, err := loadKustomization(filepath.Join(dir, "overlay"))
	require.NoError(t, err)
	o, ok := s.Get(configMaps, "default", "x-settings")
	require.True(t, ok)
	for key, want := range map[string]model.Position{
		"a": {File: "base/cm.yaml", Line: 6, Column: 6},
		"b": {File: "overlay/p.yaml", Line: 6, Column: 6},
		"c": {File: "overlay/j.yaml", Line: 3, Column: 10},
		"d": {File: "overlay/kustomization.yaml", Line: 11, Column: 14},
	} {
		want.File = filepath.Join(dir, want.File)
		require.Equal(t, want, o.At(o.Get("data", key)), key)
	}
	require.Equal(t, model.Position{File: filepath.Join(dir, "base/cm.yaml"), Line: 4, Column: 9}, o.At(o.Get("metadata", "name")))
}

func TestDirectoriesAreRead(t *testing.T) {
	files := map[string]string{
		"base/kustomization.yaml": "resources: [cm.yaml, 'https://127.0.0.1:1/x.yaml']\n",
		"base/cm.yaml":            settings,
		"prod/kustomization.yaml": "namespace: prod\nresources: [../base]\npatches: [{path: p.yaml}]\n",
		"prod/p.yaml":             "apiVersion: v1\nkind: ConfigMap\nmetadata: {name: settings}\ndata: {a: prod}\n",
		"test/kustomization.yml":  "namespace: test\nresources: [../base]\ncomponents: [../more]\n",
		"more/kustomization.yaml": "apiVersion: kustomize.config.k8s.io/v1alpha1\nkind: Component\nnameSuffix: -more\n",
		"apps/kustomization.yaml": "resources: [d.yaml]\npatches: [{path: other.yaml}]\n", // of no kind that matters, so that it may be broken
		"apps/d.yaml":             "apiVersion: apps/v1\nkind: Deployment\nmetadata: {name: d}\n",
		"apps/other.yaml":         "apiVersion: apps/v1\nkind: Deployment\nmetadata: {name: other}\n",
		"plain/loose.yaml":        "apiVersion: v1\nkind: ConfigMap\nmetadata: {name: loose, namespace: own}\n",
	}
	s, err := Load(context.Background(), Options{Filenames: []string{write(t, files)}, Recursive: true, Namespace: "default", Kinds: func(gk model.GroupKind) bool { return gk == configMaps }})
	require.NoError(t, err)
	got := map[string]string{}
	for _, o := range s.All() {
		got[o.Namespace+"/"+o.Name] = o.Get("data", "a").Text()
	}
	require.Equal(t, map[string]string{"prod/settings": "prod", "test/settings-more": "b", "own/loose": ""}, got)
	require.Len(t, s.Problems(), 2, "the broken application, and the remote resource once")
}

func TestKustomizeRefuses(t *testing.T) {
	bomb := inputtest.AliasBomb()
	for name, test := range map[string]struct {
		files map[string]string
		want  string
	}{
		"alias bomb in a resource": {map[string]string{"kustomization.yaml": "resources: [cm.yaml]\n", "cm.yaml": bomb}, "cm.yaml:6:5: its aliases"},
		"alias bomb in a patch": {map[string]string{
			"kustomization.yaml": "resources: [cm.yaml]\npatches: [{path: p.yaml}]\n", "cm.yaml": settings, "p.yaml": bomb,
		}, "p.yaml:6:5: its aliases"},
		"alias bomb in the kustomization": {map[string]string{"kustomization.yaml": bomb}, "kustomization.yaml:6:5: its aliases"},
		"remote file":                     {map[string]string{"kustomization.yaml": "resources:\n- https://127.0.0.1:1/x.yaml\n"}, "kustomization.yaml:2:3: the remote resource"},
		"remote repository":               {map[string]string{"kustomization.yaml": "resources:\n- github.com/a/b?ref=main\n"}, "remote"},
		"remote by user":                  {map[string]string{"kustomization.yaml": "components:\n- git@127.0.0.1:a/b\n"}, "remote"},
		"remote patch":                    {map[string]string{"kustomization.yaml": "patches:\n- path: http://127.0.0.1:1/x\n"}, "remote"},
		"remote plugin":                   {map[string]string{"kustomization.yaml": "transformers:\n- |-\n  apiVersion: builtin\n  kind: PatchTransformer\n  metadata: {name: a}\n  path: https://127.0.0.1:1/x\n"}, "remote"},
		"remote plugin file":              {map[string]string{"kustomization.yaml": "transformers: [t.yaml]\n", "t.yaml": "apiVersion: builtin\nkind: PatchTransformer\nmetadata: {name: a}\npath: https://127.0.0.1:1/x\n"}, "t.yaml:4:7: the remote resource"},
		"missing resource":                {map[string]string{"kustomization.yaml": "resources:\n- nowhere.yaml\n"}, "kustomization.yaml:2:3: it names a file or directory that does not exist"},
		"no kustomization":                {map[string]string{"cm.yaml": settings}, "there is no kustomization file"},
		"broken resource":                 {map[string]string{"kustomization.yaml": "resources: [cm.yaml]\n", "cm.yaml": "a: b\n c: hunter2\n"}, "cm.yaml:2: not valid YAML"},
		"outside":                         {map[string]string{"k/kustomization.yaml": "resources: [../cm.yaml]\n", "cm.yaml": settings}, "lies outside"},
	} {
		t.Run(name, func(t *testing.T) {
			dir := write(t, test.files)
			if _, ok := test.files["k/kustomization.yaml"]; ok {
				dir = filepath.Join(dir, "k")
			}
			_, err := loadKustomization(dir)
			require.ErrorContains(t, err, test.want)
			require.NotContains(t, err.Error(), "hunter")
		})
	}
}

func TestKustomizeDoesNotHideDuplicateKeys(t *testing.T) {
	for name, text := range map[string]string{
		"at the top": settings + "data: {a: c}\n",
		"nested":     "apiVersion: v1\nkind: ConfigMap\nmetadata: {name: settings}\ndata:\n  a: b\n  a: c\n",
	} {
		t.Run(name, func(t *testing.T) {
			_, err := loadKustomization(write(t, map[string]string{"kustomization.yaml": "resources: [cm.yaml]\n", "cm.yaml": text}))
			require.ErrorContains(t, err, "cm.yaml:6:")
			require.ErrorContains(t, err, "a key appears twice")
		})
	}
}

// Many manifests are rendered in parts, unless a patch has to find its object among them.
func TestRenderedInParts(t *testing.T) {
	const flux = "apiVersion: kustomize.toolkit.fluxcd.io/v1\nkind: Kustomization\nmetadata: {name: all}\nspec:\n  path: ./all\n  patches:\n"
	for name, patches := range map[string]string{
		"all":          "  - {target: {kind: ConfigMap}, patch: '[{\"op\": \"replace\", \"path\": \"/data/a\", \"value\": \"c\"}]'}\n",
		"all, and one": "  - {target: {kind: ConfigMap}, patch: '[{\"op\": \"replace\", \"path\": \"/data/a\", \"value\": \"c\"}]'}\n  - patch: '{apiVersion: v1, kind: ConfigMap, metadata: {name: s-100}, data: {a: c}}'\n",
	} {
		t.Run(name, func(t *testing.T) {
			files := map[string]string{"flux.yaml": flux + patches}
			for i := range 101 {
				id := strconv.Itoa(i)
				files["all/"+id+".yaml"] = strings.Replace(settings, "settings", "s-"+id, 1)
			}
			s, err := Load(context.Background(), Options{Filenames: []string{write(t, files)}, Recursive: true, Namespace: "default", Variables: NewVariables()})
			require.NoError(t, err)
			list := s.List(configMaps, "")
			require.Len(t, list, 101)
			for _, o := range list {
				require.Equal(t, "c", o.Get("data", "a").Text(), o.Name)
			}
		})
	}
}
