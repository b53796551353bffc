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

const (
	engines  = module + "/plugin/internal"
	commands = engines + "/cmd"
)

// The packages that commands are built on take values, so that every command can call them.
func TestEnginesKnowNoCommandLine(t *testing.T) {
	for _, p := range list(t) {
		if !within(p.ImportPath, engines) || within(p.ImportPath, commands) {
			continue
		}
		for _, imported := range p.Imports {
			assert.False(t, within(imported, commands, "github.com/spf13"), "%s imports %s", p.ImportPath, imported)
		}
	}
}

func TestNoCommandImportsAnother(t *testing.T) {
	shared := []string{"checkflags", "cli", "completion", "explainflags", "feed"}

	for _, p := range list(t) {
		if p.ImportPath == module+"/plugin" {
			continue
		}
		for _, imported := range p.Imports {
			if name, isCommand := strings.CutPrefix(imported, commands+"/"); isCommand {
				assert.Contains(t, shared, name, "%s imports a command: call its engine instead", p.ImportPath)
			}
		}
	}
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
