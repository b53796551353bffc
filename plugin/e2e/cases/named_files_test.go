package cases

import (
	"encoding/json"
	"maps"
	"os"
	"path"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

var (
	// namesFiles matches the text of a unit's definition, or of a plugin's configuration.
	namesFiles = regexp.MustCompile(`(?m)^kind: (Application|HelmRelease|PolicyGenerator)$`)
	yamlPath   = regexp.MustCompile(`[\w./-]+\.ya?ml\b`)
	firstDigit = regexp.MustCompile(`(?m)^(\s*(?:version|replicas|image|k8s): \D*)\d`)
)

// namedFiles finds by their text alone the files that units name.
func namedFiles(files map[string]string) map[string]bool {
	named := map[string]bool{}
	for name, text := range files {
		base := path.Base(name)
		if !namesFiles.MatchString(text) && base != "kustomization.yaml" && base != "fleet.yaml" {
			continue
		}
		for _, word := range yamlPath.FindAllString(text, -1) {
			if !strings.Contains(text, "kind: Application") && !strings.Contains(text, "kind: HelmRelease") {
				named[path.Join(path.Dir(name), word)] = true
			} else if rest, found := strings.CutPrefix(word, "values/"); found && strings.Contains(text, "$"+word) {
				named[rest] = true
			}
		}
	}
	return named
}

// Each file of a case is edited in turn. One that a unit names is never reported as unread, and
// --changed-only gives the exit code of the full run wherever the unedited case passes.
func TestEveryNamedFileIsRead(t *testing.T) {
	for _, c := range drawCases(t, checksRevisions) {
		t.Run(c.name, func(t *testing.T) {
			t.Parallel()
			dir, named := commitAndEdit(t, c.before, c.before), namedFiles(c.before)
			unedited, _ := gateOf(t, dir, againstRevision...)
			for _, file := range slices.Sorted(maps.Keys(c.before)) {
				text := c.before[file]
				edited := firstDigit.ReplaceAllString(text, "${1}7") + "\n# edited\n"
				require.NoError(t, os.WriteFile(filepath.Join(dir, file), []byte(edited), 0o644))
				full, reason := reasonOfFile(t, dir, file)
				short, shortReason := reasonOfFile(t, dir, file, "--changed-only")
				if unedited == 0 {
					assert.Equal(t, full, short, "exit code with --changed-only after an edit of %s", file)
				}
				if named[file] {
					assert.NotContains(t, reason+"; "+shortReason, "no Kustomization, HelmRelease or Application reads", file)
				}
				require.NoError(t, os.WriteFile(filepath.Join(dir, file), []byte(text), 0o644))
			}
		})
	}
}

func reasonOfFile(t *testing.T, dir, file string, flags ...string) (code int, reason string) {
	a, err := pool.run(request{dir, slices.Concat([]string{"check", "--no-rollout", "-o", "json"}, againstRevision, flags), nil})
	require.NoError(t, err)
	if a.Code == 2 {
		return a.Code, ""
	}
	var doc struct {
		Changes []struct{ Type, Name, Reason string }
	}
	require.NoError(t, json.Unmarshal(a.Stdout, &doc))
	for _, c := range doc.Changes {
		if c.Type == "file" && c.Name == file {
			reason = c.Reason
		}
	}
	return a.Code, reason
}
