package layout

import (
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"sigs.k8s.io/yaml"

	"github.com/rollout-pin/kubectl-rollout-pin/gitops/ci"
)

// An organisation that requires commits applies that to the steps inside an action too.
func TestActionsArePinnedByCommit(t *testing.T) {
	const root = "../../../"
	files, err := filepath.Glob(root + ".github/workflows/*.yml")
	require.NoError(t, err)
	files = append(files, root+"gitops/ci/action.yml", root+"gitops/ci/rollouts.yml", root+"plugin/internal/cmd/onboard/workflow.yml.tmpl")
	revisions := map[string]string{}
	for _, file := range files {
		text, err := os.ReadFile(file)
		require.NoError(t, err)
		for _, m := range regexp.MustCompile(`uses: ([\w-]+/[\w.-]+)\S*@(.*)`).FindAllStringSubmatch(string(text), -1) {
			repository, revision := m[1], m[2]
			if strings.HasPrefix(repository, "OWNER/") {
				continue
			}
			assert.Regexp(t, `^[0-9a-f]{40} # v\d+\.\d+\.\d+$`, revision, "%s in %s", repository, file)
			if other, seen := revisions[repository]; seen {
				assert.Equal(t, other, revision, "%s in %s", repository, file)
			}
			revisions[repository] = revision
		}
	}
	assert.Contains(t, revisions, "actions/cache")
}

func TestGeneratedWorkflowChecksTheFolder(t *testing.T) {
	var file struct {
		Jobs map[string]struct{ Env map[string]string }
	}
	require.NoError(t, yaml.Unmarshal([]byte(ci.GitHubWorkflow("a: #b")), &file))
	require.Equal(t, "a: #b", file.Jobs["rollouts"].Env["MANIFESTS"])
}
