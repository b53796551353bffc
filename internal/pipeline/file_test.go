package pipeline_test

import (
	"fmt"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/e2e/pipelinetest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
)

func changedFile(t *testing.T, name, before, after string) pipeline.ChangedFile {
	t.Helper()
	revisions, err := pipeline.RevisionsBelow(t.Context(), pipelinetest.Options(), pipelinetest.Tree(after), pipelinetest.Tree(before), ".")
	require.NoError(t, err)
	require.Contains(t, revisions.Files, name)
	return revisions.Files[name]
}

func TestWhatAChangedFileHolds(t *testing.T) {
	type facts struct {
		inBase, inHead, parsed, ignored bool
		content                         manifest.Content
	}
	for name, tc := range map[string]struct {
		file, before, after string
		want                facts
	}{
		"a new pool":                     {"a.yaml", "", workers, facts{inHead: true, parsed: true, content: manifest.Machines}},
		"a removed pool":                 {"a.yaml", workers, "", facts{inBase: true, parsed: true, content: manifest.Machines}},
		"both sides count":               {"a.yaml", workers, cluster, facts{inBase: true, inHead: true, parsed: true, content: manifest.Machines | manifest.Clusters}},
		"a workload is an object too":    {"a.yaml", "", web, facts{inHead: true, parsed: true}},
		"values are no objects":          {"a.yaml", "", "replicas: 1", facts{inHead: true}},
		"a text file is not parsed":      {"a.txt", "", workers, facts{inHead: true}},
		"an ignored file is read anyway": {"ignored.yaml", "", web, facts{inHead: true, parsed: true, ignored: true}},
	} {
		t.Run(name, func(t *testing.T) {
			repository := func(content string) string {
				if content == "" {
					return ""
				}
				return file(tc.file, content)
			}
			f := changedFile(t, tc.file, repository(tc.before), repository(tc.after))
			assert.Equal(t, tc.want, facts{f.InBase(), f.InHead(), f.HasObjects(), f.Ignored(), f.Content()})
		})
	}
}

func TestTheDigestOfAFileCoversItsNameAndNewContent(t *testing.T) {
	digest := func(name, before, after string) string {
		return changedFile(t, name, file(name, before), file(name, after)).Digest()
	}
	assert.Equal(t, digest("a.txt", "old", "new"), digest("a.txt", "older", "new"), "another base")
	assert.NotEqual(t, digest("a.txt", "old", "new"), digest("a.txt", "old", "newer"), "another content")
	assert.NotEqual(t, digest("a.txt", "old", "new"), digest("b.txt", "old", "new"), "another name")
}

func TestWhichFilesAreCopiesOfARemovedOne(t *testing.T) {
	before := file("a.txt", "one") + file("b.txt", "two")
	for name, tc := range map[string]struct {
		after string
		want  map[string][]string
	}{
		"a new file with its content":       {file("c.txt", "one") + file("b.txt", "two"), map[string][]string{"a.txt": {"c.txt"}}},
		"not a new file with other content": {file("c.txt", "three") + file("b.txt", "two"), map[string][]string{"a.txt": nil}},
		"not a file that existed":           {file("b.txt", "one"), map[string][]string{"a.txt": nil}},
		"an edited file has no copies":      {file("a.txt", "three") + file("b.txt", "two") + file("c.txt", "one"), map[string][]string{}},
	} {
		t.Run(name, func(t *testing.T) {
			assert.Equal(t, tc.want, compared(t, before, tc.after, pipeline.Mode{}).CopiesOfRemovedFiles())
		})
	}
}

func TestAPositionInTheBaseLosesItsRevision(t *testing.T) {
	change := compared(t, "", "", pipeline.Mode{})
	assert.Equal(t, "pools/a.yaml", change.WithoutRevision("main:pools/a.yaml"))
	assert.Equal(t, "pools/a.yaml", change.WithoutRevision("pools/a.yaml"))
}

func TestWhichFilesBelongToAChart(t *testing.T) {
	chart := pipelinetest.Chart("chart", "")
	for name, tc := range map[string]struct {
		file, before, after string
		data, test          bool
	}{
		"a file of a new chart is data":     {file: "chart/files/a.yaml", after: chart, data: true},
		"a file of a removed chart is data": {file: "chart/files/a.yaml", before: chart, data: true},
		"a fixture is a test":               {file: "chart/tests/a.yaml", after: chart, test: true},
		"a template is neither":             {file: "chart/templates/a.yaml", after: chart},
		"an archive is a dependency":        {file: "chart/charts/a.tgz", after: chart},
		"a file without a chart is neither": {file: "chart/files/a.yaml"},
	} {
		t.Run(name, func(t *testing.T) {
			f := changedFile(t, tc.file, tc.before+file(tc.file, "a: 1"), tc.after+file(tc.file, "a: 2"))
			assert.Equal(t, tc.data, f.IsChartData(), "data")
			assert.Equal(t, tc.test, f.IsChartTest(), "test")
		})
	}
}

func TestWhichFilesPatchMachines(t *testing.T) {
	const (
		kustomization = "prod/kustomization.yaml"
		patch         = "prod/patches/size.yaml"
		forPools      = "[{path: patches/size.yaml, target: {kind: MachineDeployment}}]"
	)
	for name, tc := range map[string]struct {
		file, kustomization string
		want                bool
	}{
		"a kustomization that selects pools":   {kustomization, "patches: " + forPools, true},
		"one that selects Cluster API's group": {kustomization, "patches: [{target: {group: cluster.x-k8s.io}}]", true},
		"one with an inline patch of a pool":   {kustomization, fmt.Sprintf("patches: [{patch: %q}]", workers), true},
		"the file of such a patch":             {patch, "patches: " + forPools, true},
		"the file of a JSON patch":             {patch, "patchesJson6902: " + forPools, true},

		"not a kustomization without patches":  {kustomization, "resources: []", false},
		"not one that patches a workload":      {kustomization, "patches: [{target: {kind: Deployment}}]", false},
		"not the patch of a workload":          {patch, "patches: [{path: patches/size.yaml, target: {kind: Deployment}}]", false},
		"not another file beside such a patch": {"prod/patches/other.yaml", "patches: " + forPools, false},
	} {
		t.Run(name, func(t *testing.T) {
			f := changedFile(t, tc.file, "", file(tc.file, "[]")+file(kustomization, tc.kustomization))
			assert.Equal(t, tc.want, f.PatchesMachines())
		})
	}
}
