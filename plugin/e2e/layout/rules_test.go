package layout

import (
	"io/fs"
	"os"
	"path"
	"slices"
	"strconv"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/catalog"
)

// Rules of different groups can share a name, so the title tells whether a file has the rule.
func TestEachRuleIsInAFileNamedAfterItsID(t *testing.T) {
	sources := sourcesByName(t)
	require.NotEmpty(t, catalog.Rules())

	for _, rule := range catalog.Rules() {
		name := fileOfRule(rule.ID)
		// Where two rules of one package share a name, one file has the group too.
		candidates := slices.Concat(sources[name], sources[path.Dir(rule.ID)+"_"+name])

		defines := func(code string) bool { return strings.Contains(code, strconv.Quote(rule.Title)) }
		assert.True(t, slices.ContainsFunc(candidates, defines), "define %s in a file %s", rule.ID, name)
	}
}

// fileOfRule is zero_replicas.go for pool/zero-replicas.
func fileOfRule(id string) string {
	name := strings.ReplaceAll(path.Base(id), "-", "_")

	// Go would compile such a file only for that system, or only into tests.
	for _, ending := range []string{"_windows", "_linux", "_darwin", "_amd64", "_arm64", "_test"} {
		if strings.HasSuffix(name, ending) {
			return name + "_rule.go"
		}
	}
	return name + ".go"
}

// sourcesByName has the content of the Go files that may define rules, by their base name.
func sourcesByName(t *testing.T) map[string][]string {
	t.Helper()
	root := os.DirFS("../../..")
	sources := map[string][]string{}

	for _, folder := range []string{"checks", "internal/model", "internal/health", "plugin/internal/gate", "plugin/internal/coverage", "plugin/internal/evidence"} {
		err := fs.WalkDir(root, folder, func(name string, entry fs.DirEntry, err error) error {
			if err != nil || path.Ext(name) != ".go" {
				return err
			}
			code, err := fs.ReadFile(root, name)
			sources[entry.Name()] = append(sources[entry.Name()], string(code))
			return err
		})
		require.NoError(t, err)
	}
	return sources
}
