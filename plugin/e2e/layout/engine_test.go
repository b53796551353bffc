package layout

import (
	"io/fs"
	"os"
	"path"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

const commands = module + "/plugin/internal/"

// The packages that commands are built on take values, so that every command can call them.
func TestEngineKnowsNoCommandLine(t *testing.T) {
	imports := map[string][]string{}
	for _, p := range list(t) {
		imports[p.ImportPath] = p.Imports
	}

	reached := []string{commands + "checkrun", commands + "live"}
	for i := 0; i < len(reached); i++ {
		require.Contains(t, imports, reached[i])
		for _, imported := range imports[reached[i]] {
			assert.False(t, within(imported, "github.com/spf13/cobra", "github.com/spf13/pflag"), "%s imports %s", reached[i], imported)
			if within(imported, module) && !slices.Contains(reached, imported) {
				reached = append(reached, imported)
			}
		}
	}
}

func TestOnlyTheRootImportsTheCheckCommand(t *testing.T) {
	var importers []string
	for _, p := range list(t) {
		if slices.Contains(p.Imports, commands+"check") {
			importers = append(importers, p.ImportPath)
		}
	}
	assert.Equal(t, []string{module + "/plugin"}, importers, "call checkrun.Run instead")
}

func TestOnePackageEvaluatesChanges(t *testing.T) {
	assert.Equal(t, []string{"checkrun"}, packagesWith(t, "evaluate.Run("))
}

func TestOnePackageDecidesWhatToList(t *testing.T) {
	assert.Equal(t, []string{"live"}, packagesWith(t, "source.Listing"))
}

// packagesWith lists the packages below plugin/internal whose code has a text.
func packagesWith(t *testing.T, text string) []string {
	t.Helper()
	files := os.DirFS("../../../plugin/internal")
	var found []string
	err := fs.WalkDir(files, ".", func(name string, _ fs.DirEntry, err error) error {
		isCode := strings.HasSuffix(name, ".go") && !strings.HasSuffix(name, "_test.go")
		if err != nil || !isCode {
			return err
		}
		code, err := fs.ReadFile(files, name)
		if strings.Contains(string(code), text) {
			found = append(found, path.Dir(name))
		}
		return err
	})
	require.NoError(t, err)
	return slices.Compact(found)
}
