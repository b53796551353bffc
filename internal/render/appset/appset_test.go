package appset

import (
	"encoding/json"
	"fmt"
	"io/fs"
	"slices"
	"testing"

	"github.com/bmatcuk/doublestar/v4"
	"github.com/stretchr/testify/require"
	"sigs.k8s.io/yaml"
)

type files map[string]string

func (f files) Files() []string                      { return sortedKeys(f) }
func (f files) ReadFile(name string) ([]byte, error) { return []byte(f[name]), nil }

var testEnv = Env{
	Repository: func(url, _ string) (Repository, error) {
		if url == "other" {
			return nil, fs.ErrNotExist
		}
		return files{
			"clusters/.old/a.txt":          "",
			"clusters/Shop_1/config.yaml":  "{size: 3, zones: [{zone: a}, {zone: b}]}",
			"clusters/eu/bank/config.yaml": "[{size: 1}, {size: 2}]",
			"broken.txt":                   "a: [",
		}, nil
	},
	Clusters: []Cluster{{Name: "Prod", Server: "https://prod", Labels: map[string]string{"env": "prod"}}},
}

func setOf(t *testing.T, spec string) []byte {
	data, err := yaml.YAMLToJSON([]byte("{metadata: {namespace: argocd}, spec: {" + spec + "}}"))
	require.NoError(t, err)
	return data
}

func TestGenerators(t *testing.T) {
	const one = `{list: {elements: [{a: x}]}}`
	for _, c := range []struct {
		title           string
		goTemplate      bool
		generator, name string
		want            []string
		err             string
	}{
		{"flat list", false, `{list: {elements: [{a: x, values: {b: z}}]}}`, "{{ a }}-{{values.b}}", []string{"x-z"}, ""},
		{"name with a missing parameter", false, one + "," + one, "a-{{c}}", nil, ""},
		{"name with a missing value", true, one + "," + one, "a-{{.c}}", nil, ""},
		{"number in a flat list", false, `{list: {elements: [{a: 1}]}}`, "a", nil, "a is not a string"},
		{"directories", false, `{git: {directories: [{path: clusters/eu, exclude: true}, {path: "clusters/*"}]}}`, "{{path[0]}}-{{path.basenameNormalized}}", []string{"clusters-shop-1"}, ""},
		{"files at any depth", true, `{git: {files: [{path: "clusters/*/config.yaml"}], values: {v: "{{.size}}"}}}`, "{{index .path.segments 1}}-{{.values.v}}", []string{"Shop_1-3", "eu-1", "eu-2"}, ""},
		{"flat files", false, `{git: {pathParamPrefix: p, files: [{path: "*.yaml"}, {path: clusters/eu, exclude: true}]}}`, "{{p.path}} {{p.path.filename}} {{zones.1.zone}}", []string{"clusters/Shop_1 config.yaml b"}, ""},
		{"broken file", true, `{git: {files: [{path: broken.txt}]}}`, "a", nil, "broken.txt: the git generator cannot read this file"},
		{"dependent matrix", true, `{matrix: {generators: [{git: {files: [{path: clusters/Shop_1}]}}, {list: {elementsYaml: "{{toJson .zones}}"}}]}}`, "{{.size}}{{.zone}}", []string{"3a", "3b"}, ""},
		{"values in a matrix", true, `{matrix: {generators: [` + one + `, {clusters: {values: {own: "{{.name}}", outer: "{{.a}}"}}}]}}`, "{{.values.own}}{{.values.outer}}", []string{"Prodx", "in-clusterx"}, ""},
		{"first child wins", true, `{matrix: {generators: [` + one + `, {list: {elements: [{a: z}]}}]}}`, "{{.a}}", []string{"x"}, ""},
		{"flat conflict", false, `{matrix: {generators: [` + one + `, {list: {elements: [{a: z}]}}]}}`, "a", nil, "different values"},
		{"merge", true, `{merge: {mergeKeys: [a], generators: [{list: {elements: [{a: 1, m: {b: 1, c: 1}}, {a: 2, m: {b: 1, c: 1}}]}}, {list: {elements: [{a: 2, m: {c: 9}}, {a: 3}]}}]}}`, "{{.a}}{{.m.b}}{{.m.c}}", []string{"111", "219"}, ""},
		{"cluster selector", false, `{clusters: {selector: {matchLabels: {env: prod}}}}`, "{{nameNormalized}}-{{metadata.labels.env}}", []string{"prod-prod"}, ""},
		{"post selector", true, `{clusters: {}, selector: {matchExpressions: [{key: server, operator: NotIn, values: ["https://prod"]}]}}`, "{{.name}}", []string{"in-cluster"}, ""},
		{"flat cluster list", true, `{clusters: {flatList: true}}`, "{{len .clusters}}", []string{"2"}, ""},
		{"functions", true, one, `{{slugify 7 "Ab_cd/efg"}} {{.b | default 1}} {{(fromYaml "k: v").k}} {{printf "%03d" 7}}`, []string{"ab-cd 1 v 007"}, ""},
		{"outside data", true, `{pullRequest: {}}, ` + one, "{{.a}}", []string{"x"}, "pullRequest generator needs data"},
		{"duplicate", true, one + "," + one, "a", nil, `named "a"`},
		{"environment", true, one, `{{env "HOME"}}`, nil, "not defined"},
		{"random", true, one, `{{randAlpha 5}}`, nil, "differs on every run"},
		{"silent loop", true, one, `{{range 99999999999}}{{end}}`, nil, "exceeds the limit"},
		{"huge string", true, one, `{{repeat 9999999999 "a"}}`, nil, "exceeds the limit"},
		{"doubling", true, one, `{{$a := "a"}}{{range 64}}{{$a = print $a $a}}{{end}}`, nil, "exceeds the limit"},
		{"cycle", true, one, `{{set . "self" .}}`, nil, "exceeds the limit"},
	} {
		t.Run(c.title, func(t *testing.T) {
			apps, err := Generate(setOf(t, fmt.Sprintf("goTemplate: %t, generators: [%s], template: {metadata: {name: %q}}", c.goTemplate, c.generator, c.name)), testEnv)
			if c.err == "" {
				require.NoError(t, err)
			} else {
				require.ErrorContains(t, err, c.err)
			}
			var names []string
			for _, app := range apps {
				var o struct{ Metadata struct{ Name string } }
				require.NoError(t, json.Unmarshal(app.JSON, &o))
				names = append(names, o.Metadata.Name)
			}
			require.Equal(t, c.want, names)
		})
	}
}

func TestTemplatePrecedence(t *testing.T) {
	apps, err := Generate(setOf(t, `goTemplate: true,
  generators: [{git: {files: [{path: clusters/Shop_1}], template: {spec: {project: "", source: {path: own}}}}}],
  template: {metadata: {name: a, namespace: ignored}, spec: {project: p, source: {path: set, helm: {valueFiles: [a]}}}},
  templatePatch: "{metadata: {finalizers: [mine]}, spec: {project: ignored, source: {helm: {valueFiles: [v{{.size}}]}}}}"`), testEnv)
	require.NoError(t, err)
	require.Equal(t, []string{"clusters/Shop_1/config.yaml"}, apps[0].Files)
	require.YAMLEq(t, `{apiVersion: argoproj.io/v1alpha1, kind: Application,
  metadata: {name: a, namespace: argocd, finalizers: [mine, resources-finalizer.argocd.argoproj.io]},
  spec: {project: p, source: {path: own, helm: {valueFiles: [v3]}}}}`, string(apps[0].JSON))

	apps, err = Generate(setOf(t, `syncPolicy: {preserveResourcesOnDeletion: true}, templatePatch: " ", generators: [{clusters: {}}], template: {metadata: {name: "{{name}}"}}`), testEnv)
	require.NoError(t, err)
	require.NotContains(t, string(apps[0].JSON), "finalizers")
}

func TestErrorsKeepTheirCause(t *testing.T) {
	_, err := Generate(setOf(t, `generators: [{git: {repoURL: other, files: [{path: a}]}}]`), testEnv)
	require.ErrorIs(t, err, fs.ErrNotExist)
	_, err = Generate(setOf(t, `generators: [{matrix: {generators: [{clusters: {}}, {list: {}}]}}]`), Env{})
	require.Equal(t, &ExternalError{Generator: "clusters"}, err)
}

func TestPaths(t *testing.T) {
	globs := Paths(setOf(t, `generators: [{matrix: {generators: [{clusters: {}}, {git: {files: [{path: "apps/*/app.json"}]}}]}}],
  template: {spec: {sources: [{ref: v}, {path: "{{.path.path}}/deploy"}, {path: "sites/{{.name}}"}, {path: charts/a, helm: {valueFiles: [../../common.yaml]}},
    {chart: remote, helm: {valueFiles: [own.yaml, "$v/env/v-{{.name}}.yaml"]}}]}}`))
	for name, want := range map[string]bool{
		"apps/a/app.json": true, "apps/a/b/app.json": true, "apps/a/deploy/x.yaml": true, "charts/a/Chart.yaml": true,
		"common.yaml": true, "env/v-a.yaml": true, "env/v-a/b.yaml": true, "sites/a/b/c.yaml": true,
		"README.md": false, "own.yaml": false, "env/a.yaml": false, "charts/b/Chart.yaml": false, "x/deploy/x.yaml": false,
	} {
		require.Equal(t, want, slices.ContainsFunc(globs, func(glob string) bool { return doublestar.MatchUnvalidated(glob, name) }), "%s in %q", name, globs)
	}
}

// Argo CD's git generator passes each file to this function of sigs.k8s.io/yaml.
func TestReadsTheFilesThatArgoCDReads(t *testing.T) {
	for name, text := range map[string]string{
		"an escaped emoji":         `{"note": "\ud83d\ude80"}`,
		"an emoji":                 `{"note": "🚀"}`,
		"an escaped slash":         `{"url": "https:\/\/example.com"}`,
		"tabs":                     "{\n\t\"a\": 1\n}",
		"a repeated key":           "a: 1\na: 2\n",
		"a broken second document": "a: 1\n---\nb: [\n",
		"an alias":                 "a: *b\n",
		"nothing":                  "",
	} {
		t.Run(name, func(t *testing.T) {
			env := Env{Repository: func(_, _ string) (Repository, error) { return files{"a.json": text}, nil }}
			_, err := Generate(setOf(t, `generators: [{git: {files: [{path: a.json}]}}], template: {metadata: {name: a}}`), env)
			if refusal := yaml.Unmarshal([]byte(text), &object{}); refusal != nil {
				t.Log("Argo CD refuses it:", refusal)
				require.ErrorAs(t, err, new(*FileError))
			} else {
				require.NoError(t, err)
			}
		})
	}
}
