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
	if by := kustomizationWithPatch(name); by != "" {
		return input.FileError(name, fmt.Errorf("this file is a patch of %s, not a complete object: name its folder to check what kustomize renders", by))
	}
	return nil
}

// kustomizationWithPatch returns the kustomization in the same folder that uses the file as a patch, or
// "". By itself, a patch looks like an object that lacks most of its fields.
func kustomizationWithPatch(name string) string {
	for _, fileName := range konfig.RecognizedKustomizationFileNames() {
		beside := filepath.Join(filepath.Dir(name), fileName)
		text, err := os.ReadFile(beside)
		if err != nil {
			continue
		}
		docs, err := yamlscan.Parse(beside, text)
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
