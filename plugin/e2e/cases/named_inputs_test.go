package cases

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

func TestWhatANamedInputHolds(t *testing.T) {
	const (
		list      = "apiVersion: v1\nitems: []\nkind: List\n"
		addOn     = `{"apiVersion": "apps/v1", "kind": "Deployment", "metadata": {"name": "dns"}}`
		poolJSON  = `{"apiVersion": "cluster.x-k8s.io/v1beta2", "kind": "MachineDeployment", "metadata": {"name": "web"}}` + "\n"
		pin       = "apiVersion: rollout-pin.dev/v1alpha1\nkind: RenderPin\nspec:\n  versionFrom: {value: 1}\n  cases:\n  - {name: a, renders: [pool.yaml]}\n"
		forbidden = "Error from server (Forbidden): nodepools is forbidden: User \"a\" cannot list resource\n"
	)
	dir := writeFiles(t, map[string]string{
		"pool.yaml": wrappedPool, "empty.yaml": "# nothing\n", "list.yaml": list, "values.yaml": "error: page not found\nreplicas: 3\n",
		"status.json":     `{"kind": "Status", "apiVersion": "v1", "status": "Failure"}`,
		"prod-values.yml": "replicas: 3\n", "rendered.yaml": "level: fatal\n",
		"array.json":  "[]\n",
		"addons.json": `{"apiVersion": "v1", "kind": "List", "items": [` + addOn + `]}`,

		"joined.yaml":  twoWarnings + list + "---\n" + twoWarnings + wrappedPool + twoWarnings,
		"joined.json":  twoWarnings + addOn + "\n" + twoWarnings + poolJSON,
		"refused.yaml": list + forbidden,

		"expired.yaml":   "error: the token has expired\n" + list,
		"helm/pool.yaml": wrappedPool,
		"helm/web.yaml":  "Error: no match: kind: MachineDeployment in cluster.x-k8s.io/v1beta2\n",

		"dump/pool.yaml": wrappedPool, "dump/nodepools.yaml": forbidden, "logs/a.txt": "text",

		"fenced.yaml":     "```yaml\nnoRollout: true\n```\n",
		"pins/fence.yaml": "```yaml\n" + pin + "```\n",
		"pins/tab.yaml":   strings.Replace(pin, "  cases", "\tcases", 1),
		"pins/space.yaml": strings.Replace(pin, "  cases", "\u00a0 cases", 1),
	})

	for _, c := range []struct {
		line string
		code int
		says string
	}{
		{"explain -f list.yaml --require-complete", 0, "No pools found"},
		{"explain -f addons.json --require-complete", 0, "No pools found"},
		{"explain -f empty.yaml", 2, "empty.yaml contains no manifests"},
		{"explain -f status.json", 2, "status.json has no object"},
		{"explain -f logs", 2, "logs contains no manifests"},
		{"explain -f list.yaml -f empty.yaml", 0, "empty.yaml contains no manifests"},
		{"explain -f list.yaml -f empty.yaml --require-complete", 3, "empty.yaml contains no manifests"},
		{"explain -f pool.yaml -n flete --require-complete", 3, "the input has pools in fleet"},
		{"explain -f joined.yaml", 0, "web"},
		{"explain -f joined.json", 0, "web"},
		{"explain -f refused.yaml", 2, "refused.yaml:4: it contains the error message"},
		{"explain -f dump", 0, "dump/nodepools.yaml: it contains the error message"},
		{"check -f pool.yaml -f addons.json --base pool.yaml --no-rollout", 0, "Verdict: passes: nothing rolls\n"},
		{"check -f pool.yaml -f list.yaml --base pool.yaml --no-rollout", 1, "list.yaml contains no manifests"},
		{"check -f pool.yaml --base pool.yaml --base empty.yaml", 0, "nothing rolls in what could be read"},
		{"check -f pool.yaml --base pool.yaml --values values.yaml", 0, "Verdict: passes: nothing rolls\n"},
		{"check -f pool.yaml -f values.yaml --base pool.yaml", 0, "values.yaml has no object"},
		{"check -f pool.yaml -f values.yaml --base pool.yaml --no-rollout", 0, "values.yaml has no object"},
		{"check -f pool.yaml -f prod-values.yml --base pool.yaml --no-rollout", 0, "prod-values.yml has no object"},
		{"check -f pool.yaml -f rendered.yaml --base pool.yaml --no-rollout", 1, "rendered.yaml has no object"},
		{"check -f pool.yaml -f status.json --base pool.yaml --no-rollout", 1, "status.json has no object"},
		{"check -f pool.yaml -f array.json --base pool.yaml --no-rollout", 1, "array.json contains no manifests"},
		{"explain -f array.json --require-complete", 0, "No pools found"},
		{"check -f pool.yaml -f expired.yaml --base pool.yaml", 2, "expired.yaml:1: it contains the error message"},
		{"check -f dump --base pool.yaml --no-rollout", 1, "dump/nodepools.yaml contains the error message"},
		{"check -f pool.yaml --base dump --require-complete", 3, "dump/nodepools.yaml contains the error message"},
		{"check -f pool.yaml --base helm --no-rollout", 2, "helm/web.yaml:1"},
		{"snapshot -f dump", 0, "dump/nodepools.yaml contains the error message"},
		{"config print --config fenced.yaml", 2, "fenced.yaml:1:1: this line is a Markdown code fence"},
		{"render-version check --pin-file pins/fence.yaml", 2, "fence.yaml:1:1: this line is a Markdown code fence"},
		{"render-version check --pin-file pins/tab.yaml", 2, "tab.yaml:5:1: this line is indented with a tab"},
		{"render-version check --pin-file pins/space.yaml", 2, "space.yaml:5:1: a no-break space"},
	} {
		got, err := pool.run(request{Dir: dir, Args: strings.Fields(c.line)})
		require.NoError(t, err)
		assert.Equal(t, c.code, got.Code, c.line)
		assert.Contains(t, string(got.Stdout)+string(got.Stderr), c.says, c.line)
	}
}

func TestARevisionWithoutDifferences(t *testing.T) {
	files := fileSet{"pool.yaml": wrappedPool}
	got, err := pool.run(request{Dir: commitAndEdit(t, files, files), Args: strings.Fields("check -f . --base-ref HEAD --no-rollout")})
	require.NoError(t, err)
	assert.Zero(t, got.Code)
	assert.Regexp(t, "^Verdict: .*nothing differs", string(got.Stdout))
}
