package files

import (
	"fmt"
	"os"
	"path/filepath"
	"slices"

	"sigs.k8s.io/kustomize/api/konfig"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/source/internal/input"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/source/internal/yamlscan"
)

// RefusePatch returns an error for a named file that is a patch.
func RefusePatch(name string) error {
	if by := patchOf(name); by != "" {
		return input.FileError(name, fmt.Errorf("a patch of %s and no object: name its folder to check what kustomize renders", by))
	}
	return nil
}

// patchOf is the kustomization beside a file that applies it as a patch, "" if there
// is none. On its own such a file looks like an object that lacks most of its fields.
func patchOf(name string) string {
	for _, called := range konfig.RecognizedKustomizationFileNames() {
		beside := filepath.Join(filepath.Dir(name), called)
		text, err := os.ReadFile(beside)
		if err != nil {
			continue
		}
		docs, err := yamlscan.Parse(beside, text, input.Limits{})
		if err == nil && len(docs) == 1 && slices.Contains(patchFiles(docs[0].Value), filepath.Base(name)) {
			return filepath.ToSlash(beside)
		}
	}
	return ""
}

// patchFiles lists the files that a kustomization applies as patches.
func patchFiles(kustomization model.Value) []string {
	var out []string
	for _, field := range []string{"patches", "patchesJson6902", "patchesStrategicMerge"} {
		for _, patch := range kustomization.Get(field).Items() {
			out = append(out, filepath.Clean(patch.Text()+patch.Get("path").Text()))
		}
	}
	return out
}
