package rendercheck

import (
	"bytes"
	"crypto/sha256"
	"encoding/hex"
	"encoding/json"
	"path"
	"path/filepath"
	"regexp"
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/render/helm"
)

// chartFileTexts returns the text of each file that decides what a chart renders: its templates and
// those of its dependencies, its default values, and the files that templates may read with .Files.
// The keys are relative to dir, the chart's folder, so that they are the same in another checkout.
func chartFileTexts(chart *helm.Chart, dir string) map[string]string {
	texts := map[string]string{}
	filePatterns := []string{"files"} // the conventional folder, for paths that a template computes
	for name, text := range chart.Templates() {
		if path.Base(name) == "NOTES.txt" {
			continue // Helm only prints it.
		}
		if relative, err := filepath.Rel(dir, name); err == nil {
			name = filepath.ToSlash(relative)
		}
		texts[name] = text
		for _, match := range filesCall.FindAllStringSubmatch(text, -1) {
			filePatterns = append(filePatterns, match[1])
		}
	}

	for _, name := range chart.FileNames() {
		if isDefaultValues(name) || startsWithAny(name, filePatterns) {
			data, _ := chart.File(name)
			texts[name] = string(data)
		}
	}
	return texts
}

func chartFileDigests(texts map[string]string) map[string]string {
	digests := make(map[string]string, len(texts))
	for name, text := range texts {
		data := []byte(text)
		if isDefaultValues(name) {
			data = canonicalValues(data)
		}
		digests[name] = textDigest(data)
	}
	return digests
}

// isDefaultValues is true for the values.yaml of a chart or of a dependency.
func isDefaultValues(name string) bool {
	return dependencyFolder.ReplaceAllString(name, "") == "values.yaml"
}

var (
	// filesCall captures the first element of the path in calls such as these:
	//
	//	.Files.Get "scripts/gpu.sh"
	//	.Files.Get (printf "scripts/%s.sh" .name)
	//	.Files.Glob "*.conf"
	filesCall = regexp.MustCompile(`\.Files\.\w+\s+(?:\(\s*printf?\s+)?"([^"/]+)`)
	// dependencyFolder matches the folder of a dependency, to which the paths in its templates are relative.
	dependencyFolder = regexp.MustCompile(`^(charts/[^/]+/)+`)
)

// startsWithAny reports whether a pattern matches the first element of a file's path within its chart.
func startsWithAny(name string, patterns []string) bool {
	first, _, _ := strings.Cut(dependencyFolder.ReplaceAllString(name, ""), "/")
	if first == "Chart.yaml" || first == "templates" {
		return false // .Files does not have these.
	}
	return slices.ContainsFunc(patterns, func(pattern string) bool {
		matches, err := path.Match(pattern, first)
		return err == nil && matches
	})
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
