package flux

import (
	"path"
	"strings"
	"testing"

	"github.com/fluxcd/pkg/sourceignore"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"go.yaml.in/yaml/v3"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
)

func TestDefaultPatternsEqualFlux(t *testing.T) {
	all := strings.Join([]string{sourceignore.ExcludeVCS, sourceignore.ExcludeExt, sourceignore.ExcludeCI, sourceignore.ExcludeExtra, "pool.yaml"}, ",")
	for pattern := range strings.SplitSeq(all, ",") {
		element := path.Clean(strings.ReplaceAll(pattern, "*", "a"))
		for _, name := range []string{element, "apps/" + element, "apps/" + element + "/pool.yaml"} {
			assert.Equal(t, defaultMatcher().Match(strings.Split(name, "/"), false), ignoredByDefault(name), name)
		}
	}
}

func TestWhichFieldOfARefWins(t *testing.T) {
	for name, tc := range map[string]struct {
		ref, want string
		branch    bool
	}{
		"none means the default branch": {"", "", true},
		"a branch":                      {"branch: main", "main", true},
		"a tag before it":               {"branch: main, tag: v1", "v1", false},
		"a range before that":           {"tag: v1, semver: 1.x", "semver:1.x", false},
		"a name before that":            {"semver: 1.x, name: refs/tags/v2", "refs/tags/v2", false},
		"a name may be a branch":        {"name: refs/heads/topic", "topic", true},
		"a commit before all":           {"name: refs/heads/topic, commit: abc1234", "abc1234", false},
	} {
		t.Run(name, func(t *testing.T) {
			var root yaml.Node
			require.NoError(t, yaml.Unmarshal([]byte("ref: {"+tc.ref+"}"), &root))
			ref, branch := revisionOf(model.NewValue(root.Content[0]))
			assert.Equal(t, tc.want, ref)
			assert.Equal(t, tc.branch, branch)
		})
	}
}
