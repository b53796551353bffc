package project

import (
	"testing"

	"github.com/blang/semver/v4"
	"github.com/stretchr/testify/assert"
)

func TestDevelopmentIsNewerThanEveryRelease(t *testing.T) {
	development := semver.MustParse(Development[1:])
	for _, release := range Releases {
		assert.True(t, development.GT(semver.MustParse(release.Version[1:])), release.Version)
	}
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
