package cases

import (
	"bytes"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"math/rand/v2"
	"os"
	"path/filepath"
	"reflect"
	"slices"
	"strconv"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"go.yaml.in/yaml/v3"
	kubernetes "sigs.k8s.io/yaml"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout/engine"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/e2e/sweep"
)

// TestSpellingChangesNoAnswer writes the inputs of cases in other ways that Kubernetes reads alike.
func TestSpellingChangesNoAnswer(t *testing.T) {
	for i, c := range casesOnPlainFiles(t, ": true", ": false") {
		t.Run(c.name, func(t *testing.T) {
			t.Parallel()
			random := rand.New(rand.NewPCG(*seed, uint64(i)))
			assertSameAnswers(t, c, func(document *yaml.Node) { respellDocument(t, random, document) })
		})
	}
}

// TestAPIVersionChangesNoAnswer converts the inputs of cases with Cluster API's own code.
func TestAPIVersionChangesNoAnswer(t *testing.T) {
	differOnPurpose := []string{
		"v72-pin-in-v1beta1",      // the released conversion knows no pins
		"v1beta1-after-removal-a", // the API version is the finding
		"reference-uid-a",         // v1beta2 has no uid, and shows a release that ignores it
	}
	for _, c := range casesOnPlainFiles(t, "apiVersion: cluster.x-k8s.io/v1beta1") {
		if slices.Contains(differOnPurpose, c.name) {
			continue
		}
		t.Run(c.name, func(t *testing.T) {
			t.Parallel()
			assertSameAnswers(t, c, func(document *yaml.Node) { convertToV1Beta2(t, document) })
		})
	}
}

// casesOnPlainFiles draws cases of check and explain whose manifests have one of the texts.
func casesOnPlainFiles(t *testing.T, texts ...string) []sampleCase {
	var drawn []sampleCase
	for _, found := range shuffledCases(t, 1, anyCase) {
		definition, err := load(found.Dir)
		require.NoError(t, err)
		c := sampleCase{testCase: definition, name: found.Name, dir: found.Dir}

		last := c.Runs[len(c.Runs)-1]
		switch {
		case c.Git, last.Stdin != "", slices.Contains(last.Args, "--fetch"):
			continue
		case last.Args[0] != "check" && last.Args[0] != "explain":
			continue
		case storesDigests(t, c.dir): // they are of the text
			continue
		}

		c.args = slices.Concat(last.Args, []string{"-o", "json"})
		if manifestsMention(t, c.dir, texts) {
			drawn = append(drawn, c)
		}
		if len(drawn) == sweep.Size(*sampled) {
			break
		}
	}
	require.NotEmpty(t, drawn)
	return drawn
}

func manifestsMention(t *testing.T, dir string, texts []string) bool {
	for _, content := range manifestsBelow(t, dir) {
		for _, text := range texts {
			if bytes.Contains(content, []byte(text)) {
				return true
			}
		}
	}
	return false
}

func manifestsBelow(t *testing.T, dir string) map[string][]byte {
	files := map[string][]byte{}
	require.NoError(t, filepath.WalkDir(dir, func(name string, _ fs.DirEntry, err error) error {
		if err == nil && filepath.Ext(name) == ".yaml" {
			files[name], err = os.ReadFile(name)
		}
		return err
	}))
	return files
}

func assertSameAnswers(t *testing.T, c sampleCase, rewrite func(*yaml.Node)) {
	dir := c.checkOut(t, c.dir)
	want := answersIn(t, dir, c.args)

	for name, text := range manifestsBelow(t, dir) {
		documents := plainDocuments(text)
		if len(documents) == 0 {
			continue
		}

		var out bytes.Buffer
		encoder := yaml.NewEncoder(&out)
		for _, document := range documents {
			rewrite(document)
			require.NoError(t, encoder.Encode(document))
		}
		require.NoError(t, encoder.Close())
		require.NoError(t, os.WriteFile(name, out.Bytes(), 0o600))
	}
	assert.Equal(t, want, answersIn(t, dir, c.args))
}

// plainDocuments is nil for a file that something else reads before Kubernetes, or instead of it.
func plainDocuments(text []byte) []*yaml.Node {
	for _, sign := range []string{"${", "{{ .Values", ": &", "- &", "rollout-pin.dev/v1"} {
		if bytes.Contains(text, []byte(sign)) {
			return nil
		}
	}

	var documents []*yaml.Node
	for stream := yaml.NewDecoder(bytes.NewReader(text)); ; {
		var document yaml.Node
		err := stream.Decode(&document)
		if errors.Is(err, io.EOF) {
			return documents
		}
		if err != nil || readByKubernetes(&document)["kind"] == nil {
			return nil
		}
		documents = append(documents, document.Content[0])
	}
}

func readByKubernetes(document *yaml.Node) (object map[string]any) {
	text, err := yaml.Marshal(document)
	if err != nil || kubernetes.UnmarshalStrict(text, &object) != nil {
		return nil
	}
	return object
}

// answersIn lists the exit code, the verdicts and the findings, without positions and wording.
func answersIn(t *testing.T, dir string, args []string) []string {
	got, err := pool.run(request{Dir: dir, Args: args})
	require.NoError(t, err)

	var report map[string]any
	if json.Unmarshal(got.Stdout, &report) != nil {
		return []string{fmt.Sprint("exit ", got.Code)}
	}

	answers := append(reported(report), fmt.Sprint("exit ", got.Code))
	for _, part := range []string{"rollouts", "nodePools", "overview", "pools", "items"} {
		pools, _ := report[part].([]any)
		for _, item := range pools {
			line := part
			for _, key := range []string{"kind", "name", "pool", "rolls", "how", "machines", "health", "state"} {
				switch value := item.(map[string]any)[key].(type) {
				case string, float64:
					line += fmt.Sprint(" ", value)
				}
			}
			answers = append(answers, line)
		}
	}
	slices.Sort(answers)
	return answers
}

var booleanSpellings = map[bool][]string{
	true:  {"True", "TRUE", "yes", "Yes", "on", "ON", "y"},
	false: {"False", "FALSE", "no", "NO", "off", "Off", "n"},
}

func respellDocument(t *testing.T, random *rand.Rand, document *yaml.Node) {
	want := readByKubernetes(document)
	asJSON := random.IntN(4) == 0
	respellNode(random, document, asJSON)
	require.True(t, reflect.DeepEqual(want, readByKubernetes(document)), "Kubernetes reads something else")
}

func respellNode(random *rand.Rand, node *yaml.Node, asJSON bool) {
	for _, child := range node.Content {
		respellNode(random, child, asJSON)
	}

	switch node.Tag {
	case "!!map":
		pairs := slices.Collect(slices.Chunk(node.Content, 2))
		random.Shuffle(len(pairs), reflect.Swapper(pairs))
		node.Content = slices.Concat(pairs...)
		if asJSON {
			node.Style = yaml.FlowStyle
		}
	case "!!null":
		node.Value = "null"
	case "!!bool":
		if value, err := strconv.ParseBool(node.Value); err == nil && !asJSON {
			node.Tag = ""
			node.Value = booleanSpellings[value][random.IntN(len(booleanSpellings[value]))]
		}
	case "!!str":
		mayBeBoolean := len(node.Value) <= len("yes")
		if !mayBeBoolean && (asJSON || random.IntN(2) == 0) {
			node.Style = yaml.DoubleQuotedStyle
		}
	}
}

func convertToV1Beta2(t *testing.T, document *yaml.Node) {
	object := readByKubernetes(document)
	group, isOld := strings.CutSuffix(fmt.Sprint(object["apiVersion"]), "/v1beta1")
	if !isOld || !slices.Contains([]any{"Cluster", "MachineDeployment", "MachinePool", "KubeadmControlPlane"}, object["kind"]) {
		return
	}
	if object["status"] != nil {
		return // the controllers write another status; a conversion only moves the old one aside
	}

	converted, err := engine.InVersion(object, group+"/v1beta2")
	if err != nil {
		t.Skipf("Cluster API does not convert it: %v", err)
	}
	require.NoError(t, document.Encode(converted))
}

func storesDigests(t *testing.T, dir string) bool {
	return manifestsMention(t, dir, []string{"apiVersion: rollout-pin.dev/", "rollout-pin.dev/snapshot"})
}
