package cases

import (
	"maps"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

type fileSet map[string]string

func (s fileSet) with(name, text string) fileSet {
	out := maps.Clone(s)
	out[name] = text
	return out
}

func (s fileSet) without(name string) fileSet {
	out := maps.Clone(s)
	delete(out, name)
	return out
}

func (s fileSet) moved(from, to string) fileSet {
	out := fileSet{}
	for name, text := range s {
		if rest, found := strings.CutPrefix(name, from); found {
			name = to + rest
		}
		out[name] = text
	}
	return out
}

const optionalPool = "{{ if .Values.gpu }}\n" + wrappedPool + "      failureDomain: first\n{{ end }}\n"

// unevaluatedInputs has one file of each sort whose effect is not rendered.
func unevaluatedInputs() fileSet {
	return fileSet{
		"generator/pool.yaml.j2":   edit(optionalPool, "{{ if .Values.gpu }}", "{% if gpu %}", "{{ end }}", "{% endif %}"),
		"chart/Chart.yaml":         "apiVersion: v2\nname: pools\nversion: 1.0.0\n",
		"chart/values.yaml":        "gpu: false\nzone: first\n",
		"chart/values-prod.yaml":   "zone: first\n",
		"chart/values-qa.yaml":     "gpu: false\nzone: first\n",
		"chart/templates/web.yaml": edit(wrappedPool, "name: web", "name: always"),
		"chart/templates/gpu.yaml": optionalPool,
		"bundle/pool.yaml":         edit(wrappedPool, "name: web", "name: bundled"),
		"bundle/fleet.yaml":        "defaultNamespace: first\n",
	}
}

func assertGate(t *testing.T, before, after fileSet, passes bool) {
	t.Helper()
	dir := commitAndEdit(t, before, after)
	for _, flags := range [][]string{nil, {"--changed-only"}} {
		report := runGate(t, dir, flags...)
		assert.Equal(t, passes, report.code == 0, "%v: %v", flags, report.errors())
		for _, finding := range report.errors() {
			assert.Equal(t, "rollout/not-known", finding["rule"])
		}
	}
}

func TestUnevaluatedInputIsRemovedOrMoved(t *testing.T) {
	before := unevaluatedInputs()
	for _, file := range []string{"generator/pool.yaml.j2", "chart/values-prod.yaml", "chart/templates/gpu.yaml", "bundle/fleet.yaml"} {
		t.Run(file, func(t *testing.T) {
			t.Parallel()
			folder, _, _ := strings.Cut(file, "/")
			edited := before.with(file, second(before[file]))
			assertGate(t, before, edited, false)
			assertGate(t, before, before.without(file), false)
			assertGate(t, before, edited.moved(folder, "other"), false)
			assertGate(t, before, before.moved(folder, "other"), folder != "bundle") // its release is named after it
		})
	}
}

func TestUnevaluatedInputChanges(t *testing.T) {
	before := unevaluatedInputs()
	const web, template = "chart/templates/web.yaml", "generator/pool.yaml.j2"
	for name, c := range map[string]struct {
		before, after fileSet
		passes        bool
	}{
		"a template is renamed":           {before, before.moved(template, "generator/web.j2"), true},
		"a template is added":             {before, before.with("generator/web.j2", second(before[template])), true},
		"a template loses its pool":       {before, before.with(template, "{}\n"), false},
		"a values file is renamed":        {before, before.moved("chart/values-qa", "chart/values-test"), true},
		"a chart moves and a pool scales": {before, before.with(web, edit(before[web], "replicas: 3", "replicas: 4")).moved("chart", "other"), true},
		"a line without output is removed": {
			before.with(web, before[web]+"{{- if .Values.gpu }}\n      failureDomain: gpu\n{{- end }}\n"), before, false,
		},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			assertGate(t, c.before, c.after, c.passes)
		})
	}
}

func TestDisabledTemplateOfAnotherKind(t *testing.T) {
	const file = "chart/templates/optional.yaml"
	const ingress = "apiVersion: networking.k8s.io/v1\nkind: Ingress\nmetadata: {name: first}\n"
	for text, passes := range map[string]bool{
		ingress: true,
		ingress + "---\n{{ toYaml .Values.extra }}\n":                               false,
		"apiVersion: v1\nkind: ConfigMap\nmetadata: {name: first}\n":                false,
		"apiVersion: example.com/v1\nkind: Pool\nmetadata: {name: first}\n":         false,
		edit(ingress, "{name:", "{labels: {cluster.x-k8s.io/provider: aws}, name:"): false,
		ingress + "---\n{{ include \"pool\" . | nindent 0 }}\n":                     false,
	} {
		before := unevaluatedInputs().with(file, "{{ if .Values.gpu }}\n"+text+"{{ end }}\n")
		assertGate(t, before, before.with(file, second(before[file])), passes)
		assertGate(t, before, before.without(file), passes)
	}
}

func TestUnevaluatedInputAgainstAFolder(t *testing.T) {
	before := unevaluatedInputs()
	const web = "chart/templates/web.yaml"
	check := func(after fileSet) int {
		both := fileSet{}
		for name := range before {
			both["old/"+name], both["new/"+name] = before[name], after[name]
		}
		code, _ := gateOf(t, commitAndEdit(t, both, both), "-f", "new", "--base", "old")
		return code
	}
	assert.Zero(t, check(before.with(web, edit(before[web], "replicas: 3", "replicas: 4"))))
	for _, file := range []string{"generator/pool.yaml.j2", "chart/values-prod.yaml", "chart/templates/gpu.yaml", "bundle/fleet.yaml"} {
		assert.Equal(t, 1, check(before.with(file, second(before[file]))), file)
	}
}

func TestReleaseWithHiddenPoolsIsRemoved(t *testing.T) {
	const release = `apiVersion: helm.toolkit.fluxcd.io/v2
kind: HelmRelease
metadata: {name: shop, namespace: fleet}
spec:
  interval: 1m
  chart: {spec: {chart: ./chart, sourceRef: {kind: GitRepository, name: flux-system, namespace: flux-system}}}
  valuesFrom: [{kind: Secret, name: not-in-git}]
`
	const addOn = "{{ if .Values.gpu }}\napiVersion: apps/v1\nkind: DaemonSet\nmetadata: {name: driver}\n{{ end }}\n"
	const file = "flux/release.yaml"
	before := fileSet{
		"chart/Chart.yaml":         "apiVersion: v2\nname: pools\nversion: 1.0.0\n",
		"chart/values.yaml":        "gpu: false\n",
		"chart/templates/gpu.yaml": optionalPool,
		file:                       release,
	}
	for name, c := range map[string]struct {
		before fileSet
		passes bool
	}{
		"its values may give a pool": {before, false},
		"all its values are visible": {before.with(file, edit(release, "  valuesFrom: [{kind: Secret, name: not-in-git}]\n", "")), true},
		"its chart has no pool":      {before.with("chart/templates/gpu.yaml", addOn), true},
		"it is suspended":            {before.with(file, release+"  suspend: true\n"), true},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			assertGate(t, c.before, c.before.without(file), c.passes)
		})
	}
	assertGate(t, before, before.with(file, edit(release, "name: shop", "name: store")), false)
	assertGate(t, before, before.moved(file, "flux/shop.yaml"), true)
}

func TestApprovalOfAValuesFileCoversNoOther(t *testing.T) {
	before := unevaluatedInputs()
	for name, change := range map[string]func(file string) error{
		"edited":  func(file string) error { return os.WriteFile(file, []byte("zone: second\n"), 0o600) },
		"removed": os.Remove,
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			dir := commitAndEdit(t, before, before)
			for _, file := range []string{"values-prod.yaml", "values-qa.yaml"} {
				require.NoError(t, change(filepath.Join(dir, "chart", file)))
				require.Equal(t, 1, runGate(t, dir).code, file)

				answer, err := pool.run(request{dir, []string{"approve", "-f", ".", "--base-ref", "HEAD", "--reason", "planned"}, nil})
				require.NoError(t, err)
				require.Zero(t, answer.Code, "%s", answer.Stderr)
				require.Zero(t, runGate(t, dir).code, file)
			}
		})
	}
}

func TestNewTemplateIsNotReportedAsEvaluated(t *testing.T) {
	const template = "generator/pool.yaml.j2"
	after := unevaluatedInputs()
	code, changes := gateOf(t, commitAndEdit(t, after.without(template), after), againstRevision...)
	assert.Zero(t, code)
	assert.Equal(t, []accountedChange{{Type: "file", Name: template, Disposition: "no effect"}}, changes)
}

func TestCopyInAnotherChartIsNoMove(t *testing.T) {
	before := unevaluatedInputs()
	for _, file := range []string{"values-prod.yaml", "templates/gpu.yaml"} {
		copied := before.with("other/Chart.yaml", edit(before["chart/Chart.yaml"], "name: ", "name: other-")).with("other/"+file, before["chart/"+file])
		assertGate(t, before, copied, true)
		assertGate(t, before, copied.without("chart/"+file), false)
	}
}

func TestApprovalOfARemovalBindsTheMovedFile(t *testing.T) {
	before := unevaluatedInputs()
	for from, to := range map[string]string{"generator/pool.yaml.j2": "generator/workers.yaml.j2", "chart/values-prod.yaml": "chart/values-live.yaml"} {
		dir := commitAndEdit(t, before, before.without(from).with(to, second(before[from])))
		answer, err := pool.run(request{dir, []string{"approve", "-f", ".", "--base-ref", "HEAD", "--reason", "planned"}, nil})
		require.NoError(t, err)
		require.Zero(t, answer.Code, "%s", answer.Stderr)
		require.Zero(t, runGate(t, dir).code, from)

		require.NoError(t, os.WriteFile(filepath.Join(dir, to), []byte(edit(before[from], "first", "third")), 0o600))
		assert.Equal(t, 1, runGate(t, dir).code, from)
	}
}
