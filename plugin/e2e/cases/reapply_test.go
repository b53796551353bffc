package cases

import (
	"bytes"
	"errors"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"k8s.io/apimachinery/pkg/util/yaml"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/e2e/reapply"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/e2e/sweep"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin"
)

// TestGateJudgesOnlyTheChange gates against each dump of the cases the manifests that it was made from.
func TestGateJudgesOnlyTheChange(t *testing.T) {
	files, err := filepath.Glob(filepath.Join(root, "*", "*", "case.json"))
	require.NoError(t, err)
	tried := map[string]bool{}
	for _, file := range sweep.Sample(t, files, filepath.ToSlash) {
		c, err := load(filepath.Dir(file))
		require.NoError(t, err)
		for _, r := range c.Runs {
			dump, flags := r.dumpArguments()
			path := filepath.Join(filepath.Dir(file), dump)
			if dump == "" || tried[path] {
				continue
			}
			live := objectsWithStatus(path)
			applied := reapply.Manifests(t, live)
			if len(applied) == 0 {
				continue
			}
			tried[path] = true
			if slices.ContainsFunc(live, func(o reapply.Object) bool { return o["apiVersion"] == "karpenter.sh/v1" }) {
				flags = append(flags, "--prune=false") // The derived manifests lack the pools of other managers.
			}
			t.Run(strings.TrimPrefix(path, root+"/"), func(t *testing.T) {
				gate := reapply.Gate{Main: plugin.Main, Args: append(flags, "--base", path)}
				rolling := reapply.Rolling(t, applied)
				if slices.ContainsFunc(applied, isIncompleteCluster) || slices.ContainsFunc(gate.Errors(t, applied), provesInvalidDump) {
					t.Skip("no API server would have stored these objects")
				}
				gate.AssertLaw(t, applied, rolling)
			})
		}
	}
	if sweep.IsWhole() {
		assert.Greater(t, len(tried), 100)
	}
}

// Some dumps abbreviate the spec of a Cluster so far that its webhook refuses every edit, even a pause.
func isIncompleteCluster(o reapply.Object) bool {
	spec, hasSpec := o["spec"].(reapply.Object)
	return o["kind"] == "Cluster" && hasSpec && spec["controlPlaneRef"] == nil && spec["infrastructureRef"] == nil && spec["topology"] == nil
}

// A webhook validates an unchanged object too.
func provesInvalidDump(e reapply.Error) bool {
	return e.Rule == "admission/refused" || e.Rule == "pin/not-in-class-versions"
}

// dumpArguments returns the file that a run reads as the state of a cluster, and the flags that describe the cluster.
func (r run) dumpArguments() (file string, flags []string) {
	if fmt.Sprint(r.Exit) == "2" {
		return "", nil
	}
	for i := 1; i+1 < len(r.Args); i++ {
		switch flag, value := r.Args[i], r.Args[i+1]; {
		case r.Args[0] == "explain" && flag == "-f", r.Args[0] == "check" && flag == "--base":
			file = value
		case flag == "--now", flag == "--profile", flag == "--feature-gates":
			flags = append(flags, flag, value)
		}
	}
	return file, flags
}

// objectsWithStatus returns the objects of a file, or nil unless it is a readable dump.
func objectsWithStatus(path string) []reapply.Object {
	text, err := os.ReadFile(path)
	if err != nil {
		return nil
	}
	var objects []reapply.Object
	decoder := yaml.NewYAMLOrJSONDecoder(bytes.NewReader(text), 4096)
	for {
		var document reapply.Object
		if err := decoder.Decode(&document); errors.Is(err, io.EOF) {
			break
		} else if err != nil {
			return nil
		}
		objects = append(objects, document)
		items, _ := document["items"].([]any)
		for _, item := range items {
			o, _ := item.(reapply.Object)
			objects = append(objects, o)
		}
	}
	if !slices.ContainsFunc(objects, func(o reapply.Object) bool { return o["status"] != nil }) {
		return nil
	}
	return objects
}
