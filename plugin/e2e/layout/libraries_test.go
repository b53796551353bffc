package layout

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"golang.org/x/mod/modfile"
)

// controllers lists the libraries that decide verdicts, by the controller whose version we follow.
var controllers = []struct {
	name string
	// pin is the module that builds the latest release, with the libraries of that release.
	pin       string
	libraries []string
}{
	{
		name: "helm-controller",
		pin:  "hack/tools/helm-controller",
		libraries: []string{
			"github.com/Masterminds/semver/v3", "github.com/Masterminds/sprig/v3", "github.com/fluxcd/pkg/apis/meta",
			"github.com/fluxcd/pkg/chartutil", "github.com/gobwas/glob", "github.com/santhosh-tekuri/jsonschema/v6",
			"github.com/spf13/cast", "helm.sh/helm/v4",
		},
	},
	{
		name: "kustomize-controller",
		pin:  "hack/tools/flux-latest",
		libraries: []string{
			"github.com/fluxcd/pkg/envsubst", "github.com/fluxcd/pkg/sourceignore", "go.yaml.in/yaml/v2", "go.yaml.in/yaml/v3",
			"sigs.k8s.io/kustomize/api", "sigs.k8s.io/kustomize/kyaml", "sigs.k8s.io/yaml",
		},
	},
	{
		name: "Argo CD",
		pin:  "hack/tools/argocd",
		libraries: []string{
			"dario.cat/mergo", "github.com/bmatcuk/doublestar/v4", "github.com/evanphx/json-patch/v5", "github.com/gosimple/slug",
			"github.com/itchyny/gojq", "github.com/valyala/fasttemplate",
		},
	},
}

// knownDifferences has the libraries for which go.mod explains a newer version. When either side moves, compare the
// two versions again.
var knownDifferences = map[string]struct{ ours, theirs string }{
	"github.com/spf13/cast":       {ours: "v1.10.0", theirs: "v1.7.0"},
	"go.yaml.in/yaml/v2":          {ours: "v2.4.5", theirs: "v2.4.4"},
	"go.yaml.in/yaml/v3":          {ours: "v3.0.6", theirs: "v3.0.5"},
	"sigs.k8s.io/kustomize/kyaml": {ours: "v0.21.2", theirs: "v0.21.1"},
}

func TestLibrariesHaveTheVersionsOfTheControllers(t *testing.T) {
	plugin := readRequirements(t, ".")
	isCompared := map[string]bool{}
	for _, controller := range controllers {
		pinned := readRequirements(t, controller.pin)
		for _, library := range controller.libraries {
			isCompared[library] = true
			t.Run(library, func(t *testing.T) {
				ours, theirs := plugin[library], pinned[library]
				require.NotEmpty(t, theirs.version, "%s/go.mod lacks it", controller.pin)

				if known, differs := knownDifferences[library]; differs {
					assert.Equal(t, known.ours, ours.version)
					assert.Equal(t, known.theirs, theirs.version)
					assert.Contains(t, ours.comment, "newer than in "+controller.name)
					return
				}
				assert.Equal(t, theirs.version, ours.version, "take the version in %s/go.mod", controller.pin)
				assert.Contains(t, ours.comment, "as in "+controller.name)
			})
		}
	}

	for library, required := range plugin {
		if strings.HasPrefix(library, "github.com/fluxcd/") && !strings.Contains(required.comment, "indirect") {
			assert.True(t, isCompared[library], "name the controller that runs %s", library)
		}
	}
}

type requirement struct{ version, comment string }

// readRequirements returns the versions with which a module is built, after its replacements.
func readRequirements(t *testing.T, folder string) map[string]requirement {
	t.Helper()
	name := filepath.Join("../../..", folder, "go.mod")
	text, err := os.ReadFile(name)
	require.NoError(t, err)
	file, err := modfile.Parse(name, text, nil)
	require.NoError(t, err)

	all := map[string]requirement{}
	for _, r := range file.Require {
		found := requirement{version: r.Mod.Version}
		for _, comment := range r.Syntax.Suffix {
			found.comment += comment.Token
		}
		all[r.Mod.Path] = found
	}
	for _, r := range file.Replace {
		all[r.Old.Path] = requirement{version: r.New.Version}
	}
	return all
}
