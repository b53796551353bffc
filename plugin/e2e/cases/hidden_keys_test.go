package cases

import (
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/git"
)

func TestKeysOfAValuesFileOutsideGit(t *testing.T) {
	const (
		settings = ".rollout-pin.yaml"
		template = "chart/templates/pool.yaml"
		values   = "prod/values.yaml"
	)
	chart := unreadCase(t, "fleet-outside-values-a")
	unlimited := fileSet{
		settings:                      "releases:\n- name: prod\n  namespace: prod\n  chart: chart\n  values: [prod/values.yaml, prod/clouds.yaml]\n",
		values:                        "version: v1.33.4\nreplicas: 3\n",
		"chart/Chart.yaml":            chart["charts/cluster/Chart.yaml"],
		"chart/values.yaml":           chart["charts/cluster/values.yaml"],
		template:                      chart["charts/cluster/templates/pool.yaml"],
		"chart/templates/secret.yaml": "apiVersion: v1\nkind: Secret\nmetadata: {name: cloud}\nstringData: {url: {{ required \"a cloud\" .Values.clouds.url }}}\n",
	}
	holding := func(keys string) fileSet {
		return unlimited.with(settings, unlimited[settings]+"  hiddenValues: {prod/clouds.yaml: ["+keys+"]}\n")
	}
	limited := holding("clouds")
	// The chart gains an option, which only the missing file could set.
	withOption := func(files fileSet, value string) fileSet {
		return files.edited(template, "name: web-1", `name: {{ `+value+` | default "web-1" }}`)
	}
	runTrials(t, map[string]gateTrial{
		"the file may set the option":       {unlimited, withOption(unlimited, ".Values.template"), false},
		"it holds other keys":               {limited, withOption(limited, ".Values.template"), true},
		"it holds the option":               {limited, withOption(limited, ".Values.clouds.template"), false},
		"the keys are added":                {unlimited, limited, true},
		"they are removed":                  {limited, unlimited, true},
		"they come with the chart's change": {unlimited, withOption(limited, ".Values.template"), false},
		"the change takes the option off":   {holding("clouds, template"), withOption(limited, ".Values.template"), false},
		"the change adds the option":        {limited, withOption(holding("clouds, template"), ".Values.template"), false},
		"a second file has no keys":         {limited.edited(settings, "values: [", "values: [more.yaml, "), withOption(limited.edited(settings, "values: [", "values: [more.yaml, "), ".Values.template"), false},
		"the pool scales":                   {limited, limited.edited(values, "replicas: 3", "replicas: 4"), true},
	})

	t.Run("an upgrade rolls", func(t *testing.T) {
		report := runGate(t, commitAndEdit(t, limited, limited.edited(values, "v1.33.4", "v1.34.1")))
		assert.Equal(t, map[string]string{"shop": "rolls"}, report.disrupted())
	})
	t.Run("the finding names the file and the remedy", func(t *testing.T) {
		report := runGate(t, commitAndEdit(t, unlimited, withOption(unlimited, ".Values.template")))
		require.NotEmpty(t, report.errors())
		for _, finding := range report.errors() {
			assert.Contains(t, fmt.Sprint(finding["fix"]), `hiddenValues: {"prod/clouds.yaml": [KEY]}`)
		}
	})
}

func TestInitShowsOneEntryOfReleases(t *testing.T) {
	values := fileSet{"a/values.yaml": "version: v1.33.4\n", "b/values.yaml": "version: v1.33.4\n"}
	dir := commitAndEdit(t, values, values)
	for name := range values {
		require.NoError(t, os.WriteFile(filepath.Join(dir, name), []byte("version: v1.34.1\n"), 0o600))
		_, err := git.Run(t.Context(), dir, "commit", "-qam", "Upgrade "+name)
		require.NoError(t, err)
	}

	a, err := pool.run(request{dir, []string{"init"}, nil})
	require.NoError(t, err)
	assert.Contains(t, string(a.Stdout), "1. (may unblock 2 commits) No Kustomization, HelmRelease or Application reads", "%s", a.Stderr)
	assert.Equal(t, 1, strings.Count(string(a.Stdout), "releases: ["))
}
