package argocd_test

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/e2e/pipelinetest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/kinds"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/source"
)

func TestWhichFilesADirectoryHas(t *testing.T) {
	const disagreement = "Argo CD 3.6 and earlier releases disagree on whether directory.include and directory.exclude select pools/a.yml"
	files := file("pools/a.yml", pool("a")) + file("pools/c.txt", pool("c")) +
		file("pools/b.json", `{"apiVersion": "cluster.x-k8s.io/v1", "kind": "MachineDeployment", "metadata": {"name": "b"}}`) +
		file("pools/d.yaml", "# +argocd:skip-file-rendering\n", pool("d"))
	for name, tc := range map[string]struct {
		options string
		want    []string
	}{
		"YAML and JSON, unless they ask to be skipped": {"", []string{"a", "b"}},
		"any, without the filter":                      {"disableExtensionFilter: true", []string{"a", "b", "c"}},
		"those that one of several patterns includes":  {"include: '{a.yml,c.txt}'", []string{"a"}},
		"those that only Argo CD 3.6 includes":         {"include: '{*/*.yml,*.yml}'", []string{"a", disagreement}},
		"those that only earlier releases include":     {"include: '{*.yml'", []string{"a", disagreement}},
		"none for an invalid pattern":                  {"include: '['", nil},
	} {
		t.Run(name, func(t *testing.T) {
			assert.Equal(t, tc.want, delivered(unitOf(t, application("directory: {"+tc.options+"}")+files)))
		})
	}
}

func TestWhichBrokenFilesFailADirectory(t *testing.T) {
	const service = "apiVersion: v1\nkind: Service\nmetadata: [\n"
	// As in check, the parser drops the kinds that no rule reads.
	options, _ := source.Options{Namespace: "default", Kinds: kinds.DescribesMachines}.Pipeline()
	comparison := render.Input{Other: pipelinetest.Tree("")}
	for name, tc := range map[string]struct {
		text  string
		input render.Input
		want  []render.Cause
	}{
		"a pool":                               {pool("a") + "[", render.Input{}, []render.Cause{render.Broken}},
		"any manifest, in a comparison":        {service, comparison, []render.Cause{render.Broken}},
		"outside one, it is only not rendered": {service, render.Input{}, []render.Cause{render.Unavailable}},
		"no file without apiVersion":           {strings.Replace(service, "apiVersion", "a", 1), comparison, nil},
		"no file without kind":                 {strings.Replace(service, "kind", "a", 1), comparison, nil},
		"no file without metadata":             {strings.Replace(service, "metadata", "a", 1), comparison, nil},
	} {
		t.Run(name, func(t *testing.T) {
			gaps := unitIn(t, options, tc.input, application("")+file("pools/a.yaml", tc.text)).Gaps
			assert.ElementsMatch(t, tc.want, lists.Map(gaps, func(gap render.Gap) render.Cause { return gap.Cause }))
		})
	}
}

func TestDigestsOfJsonnet(t *testing.T) {
	files := application("") + file("pools/a.jsonnet", "import '../lib/a.libsonnet'") + file("lib/a.libsonnet", "importstr 'data.txt'") +
		file("lib/data.txt", "imported") + file("lib/other.txt", "neighbor") + file("vendor/b.libsonnet", "library")
	pipelinetest.RunEdits(t, pipelinetest.Options(), files, map[string]pipelinetest.Edit{
		"any library":                 {Old: "library", New: "edited", Want: pipelinetest.ChangesBoth},
		"data that a library imports": {Old: "imported", New: "edited", Want: pipelinetest.ChangesBoth},
		"other data":                  {Old: "neighbor", New: "edited", Want: pipelinetest.KeepsBoth},
	})
}
