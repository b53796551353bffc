package conditions

import (
	"encoding/json"
	"go/ast"
	"go/parser"
	"go/token"
	"os/exec"
	"path/filepath"
	"regexp"
	"strconv"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/e2e/worktree"
)

func TestEveryClusterAPIConditionIsClassified(t *testing.T) {
	dir := moduleDir(t, "../../..", "sigs.k8s.io/cluster-api/api")
	for _, api := range []string{"core", "controlplane/kubeadm", "bootstrap/kubeadm"} {
		for _, version := range []string{"v1beta1", "v1beta2"} {
			found := 0
			for name, typ := range constants(t, filepath.Join(dir, api, version, "*.go")) {
				if strings.HasSuffix(name, "Condition") && !strings.Contains(name, "Polarity") {
					found++
					assert.Contains(t, roleByType, typ, "%s/%s: add %s to types", api, version, name)
				}
			}
			assert.Positive(t, found, "%s/%s has no condition types: were they renamed?", api, version)
		}
	}
}

func TestEveryNodePoolConditionIsClassified(t *testing.T) {
	if testing.Short() {
		t.Skip("needs HyperShift's API module")
	}
	dir := moduleDir(t, "../../../test", "github.com/openshift/hypershift/api")
	// The file holds types and reasons. Not every reason says so in its name.
	notAType := regexp.MustCompile(`Reason$|Prefix$|Invalid|^IgnitionNotReached$`)
	found := 0
	for name, typ := range constants(t, filepath.Join(dir, "hypershift/v1beta1/nodepool_conditions.go")) {
		if !notAType.MatchString(name) {
			found++
			assert.Contains(t, roleByType, typ, "add %s to types", name)
		}
	}
	assert.Greater(t, found, 20)
}

// moduleDir finds the source of a module at the version that the module in dir requires.
func moduleDir(t *testing.T, dir, module string) string {
	t.Helper()
	worktree.Track(t, "go.mod", "test/go.mod")
	out, err := exec.CommandContext(t.Context(), "go", "-C", dir, "mod", "download", "-json", module).Output()
	require.NoError(t, err, "%s", out)
	var downloaded struct{ Dir string }
	require.NoError(t, json.Unmarshal(out, &downloaded))
	return downloaded.Dir
}

// constants evaluates the string constants that the files spell out, by name.
func constants(t *testing.T, glob string) map[string]string {
	t.Helper()
	paths, err := filepath.Glob(glob)
	require.NoError(t, err)
	out := map[string]string{}
	for _, path := range paths {
		file, err := parser.ParseFile(token.NewFileSet(), path, nil, parser.SkipObjectResolution)
		require.NoError(t, err)
		for node := range ast.Preorder(file) {
			if spec, ok := node.(*ast.ValueSpec); ok && len(spec.Values) == 1 {
				if text := evaluate(spec.Values[0], out); text != "" {
					out[spec.Names[0].Name] = text
				}
			}
		}
	}
	return out
}

func evaluate(e ast.Expr, known map[string]string) string {
	switch e := e.(type) {
	case *ast.BasicLit:
		text, _ := strconv.Unquote(e.Value)
		return text
	case *ast.Ident:
		return known[e.Name]
	case *ast.BinaryExpr:
		return evaluate(e.X, known) + evaluate(e.Y, known)
	}
	return ""
}
