package helm

import (
	"fmt"
	"math/rand/v2"
	"os"
	"path/filepath"
	"strconv"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/e2e/realtest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/e2e/sweep"
)

func renderedObjects(t *testing.T, out *Output) []any {
	var objects []any
	for _, m := range out.Manifests {
		objects = append(objects, objectsOf(t, m.Text)...)
	}
	return objects
}

// withDifferences adds to a repository what the generator of Helm 4's test leaves out.
func (g generator) withDifferences(t *testing.T, dir string) {
	more := files{
		"root/templates/end.yaml":  "kind: End\ntext: " + g.pick("|", "|-", "|+", ">") + "\n  a" + g.pick("", "  ", "\n\n", "\n    \n") + "\n",
		"root/templates/helm.yaml": g.pick("", `{kind: Helm, major: {{ .Capabilities.HelmVersion.Version | trunc 2 }} }`),
		"root/values.yaml":         g.valuesFile() + g.pick("", "\n---\n"+g.valuesFile()),
		"values.yaml":              g.valuesFile() + g.pick("", "\n---\n"+g.valuesFile()),
	}
	for name, text := range more {
		require.NoError(t, os.WriteFile(filepath.Join(dir, name), []byte(text), 0o600))
	}
}

// withoutSpellings leaves out what the two only print in another way, and so changes under both or neither.
var withoutSpellings = strings.NewReplacer("toToml", "toJson", ".KubeVersion", ".KubeVersion.Version")

func TestIntegrationObjectsEqualThoseOfHelm3(t *testing.T) {
	helm3 := realtest.Program(t, "helm3")
	seeds := sweep.Size[uint64](40)
	first, _ := strconv.ParseUint(os.Getenv("SEED"), 10, 64) // 0 without one

	rendered := 0
	for seed := first * seeds; seed < (first+1)*seeds; seed++ {
		g := generator{Rand: rand.New(rand.NewPCG(seed, 3)), rewrite: withoutSpellings}
		dir := g.repository(t)
		g.withDifferences(t, dir)

		data, err := os.ReadFile(filepath.Join(dir, "values.yaml"))
		require.NoError(t, err)
		data, _ = FirstDocument(data)
		values, err := ParseValues(data)
		require.NoError(t, err)
		c, err := Load(t.Context(), os.DirFS(dir), "root", nil)
		require.NoError(t, err)
		release := Release{Name: "shop", Namespace: "fleet", Values: values, KubeVersion: "1.33.1", APIVersions: []string{"x/v1"}, Helm3: true}
		out, renderErr := c.Render(t.Context(), release)

		_, err = runProgram(t, helm3, dir, "package", "local", "--destination", "root/charts")
		require.NoError(t, err)
		want, err := runProgram(t, helm3, dir, "template", "shop", "root", "-n", "fleet", "-f", "values.yaml", "--kube-version", "1.33.1", "--api-versions", "x/v1")
		assert.Equal(t, err == nil, renderErr == nil, "seed %d: helm: %v, ours: %v", seed, err, renderErr)
		if err != nil || renderErr != nil {
			continue
		}

		rendered++
		assert.ElementsMatch(t, objectsOf(t, want), renderedObjects(t, out), "seed %d", seed)
	}
	assert.Greater(t, rendered, int(seeds/2))
}

func TestHelm3IsSkippedOnlyWhereItGivesTheSameObjects(t *testing.T) {
	const template = "kind: A\nvalues: {{ toJson .Values }}\n"
	for name, c := range map[string]struct {
		defaults, template string
		values             map[string]any
		differs            bool
	}{
		"plain values":            {defaults: "a: {b: 1}", template: template},
		"a null in a list":        {defaults: "a: [null]", template: template},
		"a separator at the top":  {defaults: "# values\n---\na: 1", template: template},
		"space after a scalar":    {template: "kind: A\ntext: a \n  \n"},
		"a null default":          {defaults: "a: {b: null}", template: template, differs: true},
		"a null over a null":      {defaults: "a: {b: null}", values: map[string]any{"a": map[string]any{"b": nil}}, template: template, differs: true},
		"a second document":       {defaults: "a: 1\n---\na: 2", template: template, differs: true},
		"space in a block scalar": {template: "kind: A\ntext: |\n  a  \n", differs: true},
		"kept line ends":          {template: "kind: A\ntext: |+\n  a\n\n\n", differs: true},
		"the version of Helm":     {template: "kind: {{ .Capabilities.HelmVersion.Version }}", differs: true},
	} {
		t.Run(name, func(t *testing.T) {
			loaded := load(t, files{"Chart.yaml": chartYAML("pool"), "values.yaml": c.defaults, "templates/a.yaml": c.template})
			helm4, err := loaded.Render(t.Context(), Release{Values: c.values})
			require.NoError(t, err)
			helm3, err := loaded.Render(t.Context(), Release{Values: c.values, Helm3: true})
			require.NoError(t, err)

			assert.Equal(t, c.differs, helm4.MayDifferInHelm3)
			assert.Equal(t, c.differs, fmt.Sprint(renderedObjects(t, helm3)) != fmt.Sprint(renderedObjects(t, helm4)))
		})
	}
}
