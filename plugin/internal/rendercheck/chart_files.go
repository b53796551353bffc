package rendercheck

import (
	"bytes"
	"crypto/sha256"
	"encoding/hex"
	"encoding/json"
	"path"
	"path/filepath"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/render/helm"
)

// chartFileDigests returns a digest of each file that decides what a chart renders: its templates and
// those of its dependencies, its default values, and the files in the conventional folder for .Files.
// The keys are relative to dir, the chart's folder, so that they are the same in another checkout.
func chartFileDigests(chart *helm.Chart, dir string) map[string]string {
	digests := map[string]string{}
	for name, text := range chart.Templates() {
		if path.Base(name) == "NOTES.txt" {
			continue // Helm only prints it.
		}
		if relative, err := filepath.Rel(dir, name); err == nil {
			name = filepath.ToSlash(relative)
		}
		digests[name] = textDigest([]byte(text))
	}

	for _, name := range chart.FileNames() {
		switch data, _ := chart.File(name); {
		case path.Base(name) == "values.yaml" && (name == "values.yaml" || strings.HasPrefix(name, "charts/")):
			digests[name] = textDigest(canonicalValues(data))
		case strings.HasPrefix(name, "files/"):
			digests[name] = textDigest(data)
		}
	}
	return digests
}

// canonicalValues drops the comments and the layout of a values file, if it is valid.
func canonicalValues(data []byte) []byte {
	values, err := helm.ParseValues(data)
	if err != nil {
		return data
	}
	canonical, err := json.Marshal(values)
	if err != nil {
		return data
	}
	return canonical
}

// textDigest ignores line endings, which git may convert in the work tree.
func textDigest(text []byte) string {
	sum := sha256.Sum256(bytes.ReplaceAll(text, []byte("\r\n"), []byte("\n")))
	return hex.EncodeToString(sum[:])
}
