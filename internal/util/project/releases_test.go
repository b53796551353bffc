package project

import (
	"os"
	"testing"

	"github.com/blang/semver/v4"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

func TestManualListsEveryRelease(t *testing.T) {
	page, err := os.ReadFile("../../../docs/install.md")
	require.NoError(t, err)

	for _, release := range Releases {
		assert.Contains(t, string(page), "| "+release.Version+" | "+release.Commit[:8]+" |")
		assert.True(t, semver.MustParse(Development[1:]).GT(semver.MustParse(release.Version[1:])))
	}
	assert.Contains(t, string(page), Development)
}

func TestVersionOfABuild(t *testing.T) {
	recorded := moduleVersion
	t.Cleanup(func() { moduleVersion = recorded })

	for module, want := range map[string]Release{
		"":                                   {Development, ""},
		"v1.2.3":                             {"v1.2.3", ""},
		"v0.0.0-20260102030405-0123456789ab": {Development, "0123456789ab"},
		"v0.0.0-20260102030405-0123456789ab+dirty": {Development, "0123456789ab"},
	} {
		moduleVersion = func() string { return module }
		assert.Equal(t, want, Release{CurrentVersion(), ModuleCommit()})
	}
	assert.False(t, IsReleaseTag(Development), "a CI job cannot download it")
}
