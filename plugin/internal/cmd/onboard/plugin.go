package onboard

import (
	"cmp"
	"errors"
	"fmt"
	"regexp"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/project"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/cmd/cli"
)

// Plugin says where a CI job gets the plugin. Empty fields are unknown.
type Plugin struct {
	// Repository is a git URL.
	Repository string
	// Version is the tag of a release, which is downloaded, or a commit or branch, which is built.
	Version string

	// releaseCommit is the commit of Version, if that is the release of this binary.
	releaseCommit string
}

// The values are written into YAML and read by a shell. A URL with credentials does not match.
var (
	repositoryURL = regexp.MustCompile(`^((https?|git)://[\w.:-]+|file://)/[\w.~+/-]+$`)
	gitRevision   = regexp.MustCompile(`^\w[\w./-]*$`)
)

// complete fills the empty fields from this binary's build information, and validates them.
func (p *Plugin) complete(build cli.Build) error {
	p.Repository = cmp.Or(p.Repository, build.Repository)
	p.Repository = strings.TrimSuffix(strings.TrimSuffix(p.Repository, "/"), ".git")
	if p.Version == "" {
		p.Version = build.Commit
		// Snapshots and Go's pseudo-versions begin with v0.0.0-, and have no release.
		if project.IsReleaseTag(build.Version) && !strings.HasPrefix(build.Version, "v0.0.0-") {
			p.Version = build.Version
		}
	}
	if p.Repository == build.Repository && p.Version == build.Version {
		p.releaseCommit = build.Commit
	}
	switch {
	case p.Repository != "" && !repositoryURL.MatchString(p.Repository):
		return errors.New("--plugin-repository: give a git URL without credentials, such as https://github.com/OWNER/NAME")
	case p.Version != "" && !gitRevision.MatchString(p.Version):
		return fmt.Errorf("--plugin-version %q: give a release tag or a commit", p.Version)
	}
	return nil
}

// actionRevision returns the GitHub action's ref. It prefers a commit, as organisations can forbid
// tags.
func (p Plugin) actionRevision() string {
	if p.releaseCommit == "" {
		return p.Version
	}
	return p.releaseCommit + " # " + p.Version
}

// FromSource reports whether the job builds the plugin.
func (p Plugin) FromSource() bool { return p.Version != "" && !project.IsReleaseTag(p.Version) }

// installNote says what the job installs, or which flags are missing for that.
func (p Plugin) installNote(system, job string) string {
	var flags []string
	if p.Repository == "" {
		flags = append(flags, "--plugin-repository URL")
	}
	if p.Version == "" {
		flags = append(flags, "--plugin-version TAG_OR_COMMIT")
	}
	switch {
	case len(flags) > 0:
		return "The job cannot run yet: init does not know a published repository and version of this plugin, so CI cannot install the plugin. " +
			"Delete " + job + ", after saving any edits of your own, and run init --write again with " + strings.Join(flags, " ") + "."
	case p.FromSource() && system == GitLab:
		return "The job builds the plugin from " + p.Version + " of " + p.Repository + ", so that revision must be pushed there. Every run repeats the build, which takes several minutes. " +
			"To download a release instead, set ROLLOUT_PIN_VERSION in " + job + " to the release's tag."
	case p.FromSource():
		return "The job builds the plugin from " + p.Version + " of " + p.Repository + ", so that revision must be pushed there. The build takes several minutes, and is cached if the revision is a commit id."
	}
	return "The job installs the release " + p.Version + " of " + p.Repository + "."
}
