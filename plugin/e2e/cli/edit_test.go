package cli

import (
	"log"
	"os"
	"path/filepath"
	"regexp"
	"testing"

	"github.com/rogpeppe/go-internal/testscript"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/e2e/edit"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/e2e/internal/fixture"
)

func editInScript(ts *testscript.TestScript, _ bool, args []string) {
	ts.Check(edit.Run(ts.MkAbs("."), args, ts.Stdout()))
}

func editInShell() {
	if err := edit.Run(".", os.Args[1:], os.Stdout); err != nil {
		log.Fatal(err)
	}
}

func TestScriptsRunOnAMac(t *testing.T) {
	differsThere := regexp.MustCompile(`\b(sed|perl) .*`)
	names, err := filepath.Glob(filepath.Join(scriptDir, "*.txtar"))
	require.NoError(t, err)
	require.NotEmpty(t, names)
	for _, name := range names {
		assert.Empty(t, differsThere.FindString(fixture.Read(t, name)), "%s: use the command edit", name)
	}
}
