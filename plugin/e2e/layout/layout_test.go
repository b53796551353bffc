// Package layout tests the structure of the project.
package layout

import (
	"encoding/json"
	"errors"
	"io"
	"io/fs"
	"os"
	"os/exec"
	"regexp"
	"slices"
	"strings"
	"sync"
	"testing"

	"github.com/stretchr/testify/require"
)

const module = "github.com/rollout-pin/kubectl-rollout-pin"

type pkg struct {
	ImportPath string
	Imports    []string
}

var impure = []string{"os", "os/exec", "net", "net/http", "io/ioutil", "github.com/spf13/", "k8s.io/cli-runtime", "k8s.io/client-go"}

// forbidden says what packages below a folder may not import directly.
var forbidden = []struct {
	below string
	not   []string
	why   string
	// but lists what is allowed all the same.
	but []string
}{
	{"/checks", impure, "rules are pure: no I/O, no command line, no client", nil},
	{"/internal/model", impure, "the model is as pure as the rules that read it", []string{"net"}}, // to parse addresses
	{"/internal/health", impure, "health is judged without I/O", []string{"net"}},
	{"/internal/util/lists", impure, "the model is as pure as the rules that read it", nil},
	{"/plugin/source", []string{module + "/plugin/internal/report", module + "/cmd", "github.com/spf13/cobra"}, "sources only make snapshots", nil},
	{"/plugin/config", []string{module + "/plugin/source", module + "/plugin/internal/report", module + "/cmd", "github.com/spf13/cobra", "k8s.io/client-go"}, "settings only decode", nil},
	{"/plugin/internal/report", []string{module + "/plugin/source", module + "/cmd", "github.com/spf13/cobra", "k8s.io/client-go"}, "reports only write", []string{"k8s.io/client-go/util/jsonpath"}},
	{"/plugin", []string{module + "/cmd"}, "commands do not import main packages", nil},
}

func TestImportsRunOneWay(t *testing.T) {
	pkgs := list(t)
	require.NotEmpty(t, pkgs)
	for _, p := range pkgs {
		for _, rule := range forbidden {
			if !below(p.ImportPath, module+rule.below) {
				continue
			}
			for _, imp := range p.Imports {
				for _, not := range rule.not {
					if below(imp, strings.TrimSuffix(not, "/")) && !slices.Contains(rule.but, imp) {
						t.Errorf("%s imports %s: %s", p.ImportPath, imp, rule.why)
					}
				}
			}
		}
	}
}

// below reports whether path is the folder itself or lies in it; "os" does not
// cover "os/exec", which is listed on its own.
func below(path, folder string) bool {
	return path == folder || (strings.Contains(folder, ".") && strings.HasPrefix(path, folder+"/"))
}

var goList = sync.OnceValues(func() ([]byte, error) {
	cmd := exec.Command("go", "list", "-json=ImportPath,Imports", "./...")
	cmd.Dir = "../../.."
	return cmd.Output()
})

func list(t *testing.T) []pkg {
	t.Helper()
	out, err := goList()
	require.NoError(t, err)
	var pkgs []pkg
	dec := json.NewDecoder(strings.NewReader(string(out)))
	for {
		var p pkg
		err := dec.Decode(&p)
		if errors.Is(err, io.EOF) {
			return pkgs
		}
		require.NoError(t, err)
		pkgs = append(pkgs, p)
	}
}

func TestPackageMapsNameExistingFiles(t *testing.T) {
	fileName := regexp.MustCompile(`[\w*]+\.go\b`)
	for _, dir := range []string{"checks/machinepool", "checks/topology", "checks/rollout/internal/compare", "plugin/internal/gate/evaluate", "plugin/internal/gate/evaluate/internal/gaps"} {
		files := os.DirFS("../../../" + dir)
		comment, err := fs.ReadFile(files, "doc.go")
		require.NoError(t, err)
		for _, pattern := range fileName.FindAllString(string(comment), -1) {
			matches, err := fs.Glob(files, pattern)
			require.NoError(t, err)
			require.NotEmpty(t, matches, "%s/doc.go names %s", dir, pattern)
		}
	}
}
