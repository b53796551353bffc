package project

import (
	"testing"

	"github.com/stretchr/testify/assert"

	_ "github.com/rollout-pin/kubectl-rollout-pin/internal/e2e/isolate"
)

func TestFileURLNamesTheBuild(t *testing.T) {
	const fork, upstream = "https://example.com/acme/gate", "https://" + module
	t.Cleanup(func() { Repository, Version, Commit = "", "", "" })
	for name, c := range map[string]struct{ repository, version, commit, want string }{
		"a release":              {fork, "v1.2.3", "abc", fork + "/blob/v1.2.3"},
		"a prerelease":           {fork, "v1.2.3-rc.1", "abc", fork + "/blob/v1.2.3-rc.1"},
		"a snapshot":             {fork, "v0.0.0-snapshot.20260102030405", "abc", fork + "/blob/abc"},
		"make install":           {fork, "", "abc", fork + "/blob/abc"},
		"a clone without origin": {"", "", "abc", upstream + "/blob/main"},
		"go install of a tag":    {"", "v1.2.3", "", upstream + "/blob/v1.2.3"},
		"go install of a commit": {"", "v1.2.4-0.20260102030405-0123456789ab", "", upstream + "/blob/0123456789ab"},
	} {
		Repository, Version, Commit = c.repository, c.version, c.commit
		assert.Equal(t, c.want+"/docs/a.md", FileURL("docs/a.md"), name)
	}
}
