package layout

import (
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/e2e/worktree"
)

// atTop runs a command at the top of the project, and returns the words of its output.
func atTop(t *testing.T, name string, args ...string) []string {
	t.Helper()
	worktree.Track(t, ".")
	cmd := exec.CommandContext(t.Context(), name, args...)
	cmd.Dir = "../../.."
	out, err := cmd.Output()
	require.NoError(t, err)
	return strings.Fields(string(out))
}

func TestEveryEmbeddedTableIsGuarded(t *testing.T) {
	withTables := atTop(t, "git", "grep", "-lE", `//go:embed .*\.(yaml|txt)$`, "--", "*.go", ":!*_test.go", ":!hack", ":!internal/demo")
	guarded := atTop(t, "git", "grep", "-lE", `embedded\.(MustHaveEntries|CheckNotEmpty)`, "--", "*.go")

	assert.Subset(t, guarded, withTables, "a table that parses to nothing must be an error: use package embedded")
}

func TestCheckoutKeepsLineEnds(t *testing.T) {
	const table = "internal/model/crd/supplement.txt"
	dir := t.TempDir()
	atTop(t, "git", "-c", "core.autocrlf=true", "checkout-index", "--prefix", dir+"/", table)

	text, err := os.ReadFile(filepath.Join(dir, table))
	require.NoError(t, err)
	assert.NotContains(t, string(text), "\r")
}

func TestEngineNamesTheLinkedClusterAPI(t *testing.T) {
	linked := atTop(t, "go", "list", "-m", "-f", "{{.Version}}", "sigs.k8s.io/cluster-api")[0]

	// Importing the engine would link Cluster API into this test.
	source, err := os.ReadFile("../../../checks/rollout/engine/doc.go")
	require.NoError(t, err)
	assert.Contains(t, string(source), `const Version = "`+linked+`"`, "follow checks/rollout/engine/README.md")
}
