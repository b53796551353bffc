// Package project says where this build of the plugin comes from.
package project

import (
	"cmp"
	"regexp"
	"runtime/debug"
	"sync"
)

const module = "github.com/rollout-pin/kubectl-rollout-pin"

// Repository is the URL of the git repository that was built, without credentials. The
// linker sets it; it is empty if that is unknown or local.
var Repository string

// Homepage returns the URL of the repository, or else that of the module path.
func Homepage() string {
	return cmp.Or(Repository, "https://"+module)
}

// Version is set by the linker in a release.
var Version string

// Commit is set by the linker in a release, and by `make build`.
var Commit string

var (
	releaseTag = regexp.MustCompile(`^v\d+\.\d+\.\d+(-[\w.-]+)?$`)
	// untagged matches Go's pseudo-versions and the versions of untagged release builds. Its group is
	// the commit, if the version has one.
	untagged = regexp.MustCompile(`[.-]\d{14}(?:-([0-9a-f]{12}))?(?:\+dirty)?$`)
)

// IsReleaseTag reports whether a version has the form of a release's tag.
func IsReleaseTag(version string) bool {
	return version != Development && releaseTag.MatchString(version)
}

// FileURL returns the URL of a file of the project, at the revision of this build.
func FileURL(name string) string {
	return Homepage() + "/blob/" + linkRevision(cmp.Or(Version, moduleVersion())) + "/" + name
}

func linkRevision(version string) string {
	// Without a repository, the commit may exist only in somebody's clone.
	commit := ""
	if Repository != "" {
		commit = Commit
	}
	if m := untagged.FindStringSubmatch(version); m != nil {
		return cmp.Or(commit, m[1], "main")
	}
	if IsReleaseTag(version) {
		return version
	}
	return cmp.Or(commit, "main")
}

var moduleVersion = sync.OnceValue(func() string {
	info, ok := debug.ReadBuildInfo()
	if !ok || info.Main.Path != module || info.Main.Version == "(devel)" {
		return ""
	}
	return info.Main.Version
})
