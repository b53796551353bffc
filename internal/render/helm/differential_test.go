package helm

import (
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"math/rand/v2"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"go.yaml.in/yaml/v3"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/e2e/realtest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/e2e/sweep"
)

func runHelm(t *testing.T, dir string, args ...string) ([]byte, error) {
	return runProgram(t, realtest.Helm(t), dir, args...)
}

func runProgram(t *testing.T, program, dir string, args ...string) ([]byte, error) {
	cmd := exec.Command(program, args...)
	var stderr bytes.Buffer
	cmd.Dir, cmd.Env, cmd.Stderr = dir, []string{"HOME=" + t.TempDir()}, &stderr
	out, err := cmd.Output()
	if err != nil {
		err = fmt.Errorf("%w: %s", err, &stderr)
	}
	return out, err
}

func objectsOf(t *testing.T, text []byte) []any {
	var objects []any
	for decoder := yaml.NewDecoder(bytes.NewReader(text)); ; {
		var object any
		err := decoder.Decode(&object)
		if errors.Is(err, io.EOF) {
			return objects
		}
		require.NoError(t, err)
		if object != nil {
			objects = append(objects, object)
		}
	}
}

type generator struct {
	*rand.Rand
	// rewrite, if set, edits each expression.
	rewrite *strings.Replacer
}

func (g generator) pick(choices ...string) string { return choices[g.IntN(len(choices))] }

func (g generator) values(depth int) map[string]any {
	scalars := []any{nil, true, false, 0, 3, 12345678, 1.5, "", "text", "two\nlines", []any{1, "b"}}
	values := map[string]any{}
	for range 3 {
		values[g.pick("a", "b", "c")] = scalars[g.IntN(len(scalars))]
		if depth > 0 {
			values[g.pick("global", "nested", "local", "second", "vendored", "packed", "tags")] = g.values(depth - 1)
		}
	}
	return values
}

func (g generator) valuesFile() string {
	data, _ := json.Marshal(g.values(2))
	return string(data)
}

func (g generator) action(text string) string {
	return g.pick("{{", "{{ ", "\n {{- ") + text + g.pick("}}", "\n}}", " -}} \n")
}

func (g generator) expression() string {
	if g.rewrite != nil {
		return g.rewrite.Replace(g.anyExpression())
	}
	return g.anyExpression()
}

func (g generator) anyExpression() string {
	operand := g.pick("$.Values.a", "$.Values.b", "$.Values.missing", "($.Values.global).c", "$.Values.nested", "$v", `"}}\"\n"`, "`raw\n{{`",
		"-1", "1e3", "'x'", "$.Chart.Name", "$.Release", "$.Template.Name", "$.Capabilities.KubeVersion", `($.Files.Get "files/a")`,
		`($.Files.Glob "files/*").AsConfig`, `($.Capabilities.APIVersions.Has "x/v1")`, `(lookup "v1" "Secret" "a" "b")`, `(include "shared" $)`)
	return strings.ReplaceAll(g.pick("X", "X", "X | toYaml", "toJson X", "X | quote", "default 7 X", `printf "%5v|%T" X X`, "list X nil | toYamlPretty",
		`(dict "k" X | toYaml | fromYaml).k`, `tpl "{{ .k }}{{ range 2 }}-{{ end }}" (dict "k" X)`, "and X 1", "X | toString | sha256sum | trunc 8",
		`mergeOverwrite (deepCopy $.Values) (dict "a" X) | keys | sortAlpha`, `regexReplaceAll "(e)" (print X) "${1}!"`, `dict "k" X | toToml`), "X", operand)
}

func (g generator) body(depth int) string {
	var out strings.Builder
	for range 4 {
		switch kind := g.IntN(6); {
		case kind == 0:
			out.WriteString(g.pick("text ", " { ", "} ", "é\r\n", "{{/* a\ncomment */}}", "{ {{- /**/ -}} { ", `{{ template "shared" $ }}`))
		case kind == 1:
			out.WriteString(g.action("$v = " + g.expression()))
		case kind == 2 && depth > 0:
			keyword := g.pick("if ", "with ")
			out.WriteString(g.action(keyword+g.expression()) + g.body(depth-1) + g.action(g.pick("else", "else "+keyword+g.expression())) + g.body(depth-1) + g.action("end"))
		case kind == 3 && depth > 0:
			out.WriteString(g.action("range "+g.pick("2", "$i, $v := until 3", "$v = list 1 2", "$.Values.nested")) + g.body(depth-1) + g.action(g.pick("break", "continue", ".", "else")) + "x" + g.action("end"))
		default:
			out.WriteString(g.action(g.expression()))
		}
	}
	return out.String()
}

func (g generator) chart(name string) files {
	return files{
		"Chart.yaml": chartYAML(name), "values.yaml": g.valuesFile(), ".helmignore": g.pick("", "files/b", "files/", "*.yml"),
		"files/a": "\ufeff" + name, "files/b": "b", "templates/NOTES.txt": "notes", "crds/a.yaml": "kind: CRD\nname: " + name + "\n",
		"templates/_helpers.tpl": fmt.Sprintf(`{{ define "shared" }}%s{{ end }}{{ define %q }}{{ $v := 1 }}%s{{ end }}`, g.pick(name, " "), name, g.body(2)),
		"templates/a.yaml":       fmt.Sprintf("kind: A\nbody: {{ include %q . | quote }}\nvalues: {{- toYaml .Values | nindent 2 }}", name),
		"templates/b.yml":        g.pick("", "---\n", "  ") + "kind: B\n---" + g.pick("", "\n", " # c\n") + "kind: {{ block `kind` . }}C{{ end }}\ntext: |\n  a" + g.pick("", "\n", "\n\n"),
	}
}

func (g generator) repository(t *testing.T) string {
	root := g.chart("root")
	root["charts/packed-1.0.0.tgz"] = string(packaged(t, g.chart("packed")))
	root["values.schema.json"] = `{"properties": {"a": {"not": {"$ref": "#/$defs/text"}}}, "$defs": {"text": {"const": "text"}}}`
	root["Chart.yaml"] += "dependencies:\n"
	for _, d := range []string{"local, repository: 'file://../local'", "local, repository: 'file://../local', alias: second", "vendored"} {
		root["Chart.yaml"] += "- {version: 1.x, name: " + d + g.pick("", ", condition: 'a,global.b,local.c'") + g.pick("", ", tags: [a, b]") +
			g.pick("", ", import-values: [{child: nested, parent: nested}]") + "}\n"
	}
	dir := t.TempDir()
	for prefix, f := range map[string]files{"root/": root, "local/": g.chart("local"), "root/charts/vendored/": g.chart("vendored"), "": {"values.yaml": g.valuesFile()}} {
		require.NoError(t, os.CopyFS(dir, f.in(prefix)))
	}
	return dir
}

func TestIntegrationObjectsEqualThoseOfHelmTemplate(t *testing.T) {
	realtest.Helm(t)
	seeds := sweep.Size(40)
	rendered := 0
	for seed := range uint64(seeds) {
		dir := generator{Rand: rand.New(rand.NewPCG(seed, 0))}.repository(t)
		data, err := os.ReadFile(filepath.Join(dir, "values.yaml"))
		require.NoError(t, err)
		values, err := ParseValues(data)
		require.NoError(t, err)
		c, err := Load(t.Context(), os.DirFS(dir), "root", nil)
		require.NoError(t, err)
		release := Release{Name: "shop", Namespace: "fleet", Values: values, KubeVersion: "1.33.1", APIVersions: []string{"x/v1"}, IncludeCRDs: true, Upgrade: seed%2 == 0}
		out, renderErr := c.Render(t.Context(), release)

		_, err = runHelm(t, dir, "package", "local", "--destination", "root/charts")
		require.NoError(t, err)
		want, err := runHelm(t, dir, "template", "shop", "root", "-n", "fleet", "-f", "values.yaml", "--kube-version", "1.33.1",
			"--api-versions", "x/v1", "--include-crds", fmt.Sprint("--is-upgrade=", release.Upgrade))
		require.Equal(t, err == nil, renderErr == nil, "seed %d: helm: %v, ours: %v", seed, err, renderErr)
		if err != nil {
			continue
		}
		rendered++
		var got []any
		for _, m := range out.Manifests {
			got = append(got, objectsOf(t, m.Text)...)
		}
		require.ElementsMatch(t, objectsOf(t, want), got, "seed %d", seed)
	}
	assert.Greater(t, rendered, seeds/2)
}

func TestIntegrationLockWrittenByHelmPinsTheVersion(t *testing.T) {
	dir := t.TempDir()
	f := files{
		"c/Chart.yaml":   chartYAML("pool") + "dependencies: [{name: sub, version: '>=1', repository: 'file://../sub', condition: a, import-values: [x]}]",
		"sub/Chart.yaml": chartYAML("sub"),
	}
	require.NoError(t, os.CopyFS(dir, f.in("")))
	_, err := runHelm(t, dir, "dependency", "update", "--skip-refresh", "c")
	require.NoError(t, err)
	lock, err := os.ReadFile(filepath.Join(dir, "c", "Chart.lock"))
	require.NoError(t, err)

	f["c/Chart.lock"], f["sub/Chart.yaml"] = string(lock), "name: sub\nversion: 2.0.0"
	_, err = Load(context.Background(), f.in(""), "c", nil)
	assert.ErrorContains(t, err, "sub 1.0.0")
	f["c/Chart.yaml"] = strings.Replace(f["c/Chart.yaml"], ">=1", ">=2", 1)
	_, err = Load(context.Background(), f.in(""), "c", nil)
	assert.NoError(t, err)
}
