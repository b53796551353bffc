package cases

import (
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
	"go.yaml.in/yaml/v3"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/e2e/casetest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/e2e/sweep"
)

// An API server ignores the status of an applied manifest. These tests add what generators and exports
// leave in manifests to the inputs of cases, and expect the same answers.

func TestAGeneratedStatusChangesNoAnswer(t *testing.T) {
	const generated = `
metadata: {creationTimestamp: null}
status: {replicas: 0, ready: false, controlPlaneEndpoint: {host: "", port: 0}}`

	checksOrExplains := func(c casetest.Case) bool { return c.Command() == "check" || c.Command() == "explain" }
	for _, text := range []string{"autoScaling", "pausedUntil", "kind: MachineDeployment"} {
		for _, c := range drawCasesOfManifests(t, text, checksOrExplains) {
			t.Run(c.name, func(t *testing.T) { assertFieldsChangeNoAnswer(t, c, generated) })
		}
	}
}

func TestAnExportInGitChangesNoAnswer(t *testing.T) {
	const exported = `
metadata: {uid: 6f1c, resourceVersion: "4711", generation: 1, creationTimestamp: "2024-03-01T09:00:00Z"}
status: {replicas: 1, version: 1.15.2, observedGeneration: 1, inventory: {entries: []}}`

	comparesRevisions := func(c casetest.Case) bool { return c.Git && slices.Contains(c.Runs[0].Args, "--base-ref") }
	for _, text := range []string{"kind: NodePool", "kind: KubeadmControlPlane", "kind: HelmRelease"} {
		for _, c := range drawCasesOfManifests(t, text, comparesRevisions) {
			t.Run(c.name, func(t *testing.T) { assertFieldsChangeNoAnswer(t, c, exported) })
		}
	}
}

// drawCasesOfManifests draws a few wanted cases whose files have a text, and hold no dump and no digest.
func drawCasesOfManifests(t *testing.T, text string, wanted func(casetest.Case) bool) []sampleCase {
	var drawn []sampleCase
	for _, found := range shuffledCases(t, 100, wanted) {
		first := found.Runs[0]
		switch {
		case first.Stdin != "", slices.Contains(first.Args, "--fetch"), !manifestsMention(t, found.Dir, []string{text}):
			continue
		case storesDigests(t, found.Dir), manifestsMention(t, found.Dir, []string{"status:", "resourceVersion", "creationTimestamp", "uid:", "digest:"}):
			continue
		}

		c, err := load(found.Dir)
		require.NoError(t, err)
		drawn = append(drawn, sampleCase{testCase: c, name: found.Name, dir: found.Dir, args: slices.Concat(first.Args, []string{"-o", "json"})})
		if len(drawn) == sweep.Size(*samples) {
			break
		}
	}
	require.NotEmpty(t, drawn)
	return drawn
}

func assertFieldsChangeNoAnswer(t *testing.T, c sampleCase, fields string) {
	t.Parallel()
	answersWith := func(fields string) []string {
		files := readFiles(t, c.dir)
		for name, text := range files {
			if strings.HasSuffix(name, ".yaml") && !strings.Contains(name, "templates/") {
				files[name] = rewriteObjects(t, text, func(object *yaml.Node) { addFields(t, object, fields) })
			}
		}
		return answersIn(t, c.checkOut(t, writeFiles(t, files)), c.args)
	}
	require.Equal(t, answersWith("{}"), answersWith(fields))
}

// rewriteObjects edits the objects of Cluster API, HyperShift, Flux and Argo CD in a file of manifests.
func rewriteObjects(t *testing.T, text string, rewrite func(object *yaml.Node)) string {
	objects := plainDocuments([]byte(text))
	if len(objects) == 0 {
		return text
	}

	var out strings.Builder
	encoder := yaml.NewEncoder(&out)
	for _, object := range objects {
		isInGroup := func(group string) bool { return strings.Contains(get(object, "apiVersion").Value, group) }
		if slices.ContainsFunc([]string{"cluster.x-k8s.io/", "hypershift.openshift.io/", "fluxcd.io/", "argoproj.io/"}, isInGroup) {
			rewrite(object)
		}
		require.NoError(t, encoder.Encode(object))
	}
	require.NoError(t, encoder.Close())
	return out.String()
}

// addFields adds the metadata and the status of a YAML text to an object.
func addFields(t *testing.T, object *yaml.Node, fields string) {
	var added struct{ Metadata, Status yaml.Node }
	require.NoError(t, yaml.Unmarshal([]byte(fields), &added))

	metadata := get(object, "metadata")
	metadata.Content = append(metadata.Content, added.Metadata.Content...)
	if !added.Status.IsZero() {
		object.Content = append(object.Content, &yaml.Node{Kind: yaml.ScalarNode, Value: "status"}, &added.Status)
	}
}
