package main

import (
	"bytes"
	"fmt"
	"os/exec"
	"regexp"
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/e2e/clonedir"
)

// changes are what a repository has gained since a citation.
type changes struct {
	// commits have the form "HASH DATE SUBJECT", newest first.
	commits  []string
	releases []string
}

// changesSince fails if the clone cannot tell, so that missing input never counts as "no change".
func changesSince(cited citation, clones string) (changes, error) {
	repository, err := openClone(clones, cited.Repository)
	if err != nil {
		return changes{}, err
	}
	if _, err := repository.git("rev-parse", "--verify", "--end-of-options", cited.Revision+"^{commit}"); err != nil {
		return changes{}, fmt.Errorf("the clone lacks the revision %s; fetch all branches and tags", cited.Revision)
	}
	if cited.kind == reviewedRelease {
		releases, err := repository.releasesAbove(cited.Revision)
		return changes{releases: releases}, err
	}

	commits, err := repository.commitsSince(cited.Revision, cited.Files)
	if err != nil {
		return changes{}, err
	}
	releases, err := repository.releasesSince(cited.Revision)
	return changes{commits: commits, releases: releases}, err
}

// clone is the path of a git directory.
type clone string

// openClone refuses a shallow clone, whose log would omit commits.
func openClone(clones, repository string) (clone, error) {
	dir, err := clonedir.Find(clones, repository)
	if err != nil {
		return "", err
	}
	shallow, err := clone(dir).git("rev-parse", "--is-shallow-repository")
	if slices.Contains(shallow, "true") {
		return "", fmt.Errorf("the clone %s is shallow; run git fetch --unshallow there", dir)
	}
	return clone(dir), err
}

// commitsSince lists the commits of the default branch that touch the paths.
func (c clone) commitsSince(revision string, paths []string) ([]string, error) {
	for _, path := range paths {
		// git log accepts a mistyped path, and lists no commit for it.
		if _, err := c.git("rev-parse", "--verify", revision+":"+path); err != nil {
			return nil, fmt.Errorf("the revision %s has no path %s; correct the citation", revision, path)
		}
	}
	branch := c.defaultBranch()
	if c.isAncestor(branch, revision) && !c.isAncestor(revision, branch) {
		return nil, fmt.Errorf("the default branch of the clone ends before the revision %s; clone it again", revision)
	}
	return c.git(append([]string{"log", "--no-follow", "--format=%h %cs %s", revision + ".." + branch, "--"}, paths...)...)
}

// defaultBranch avoids the HEAD of a work tree, which git fetch does not move, and which a maintainer may
// have set to the cited revision.
func (c clone) defaultBranch() string {
	const remote = "refs/remotes/origin/HEAD"
	if _, err := c.git("rev-parse", "--verify", remote); err == nil {
		return remote
	}
	return "HEAD"
}

func (c clone) isAncestor(older, newer string) bool {
	_, err := c.git("merge-base", "--is-ancestor", older, newer)
	return err == nil
}

// releasesSince lists the releases above a release, or those that descend from any other revision.
func (c clone) releasesSince(revision string) ([]string, error) {
	if releaseTag.MatchString(revision) {
		return c.releasesAbove(revision)
	}
	return c.releases("--contains", revision, "--no-merged", revision)
}

// releasesAbove compares versions, because a patch release is not an ancestor of the next minor release.
func (c clone) releasesAbove(reviewed string) ([]string, error) {
	all, err := c.releases()
	if err != nil {
		return nil, err
	}
	position := slices.Index(all, reviewed)
	if position < 0 {
		return nil, fmt.Errorf("%s is not the tag of a release; correct the citation", reviewed)
	}
	return all[position+1:], nil
}

// releaseTag matches v1.2.3 and v1.33.1+k3s1, but no prerelease.
var releaseTag = regexp.MustCompile(`^v\d+\.\d+\.\d+(\+.+)?$`)

// releases lists the releases that pass the filters of git tag, lowest first.
func (c clone) releases(filters ...string) ([]string, error) {
	tags, err := c.git(append([]string{"tag", "--list", "--no-column", "--sort=version:refname"}, filters...)...)
	return slices.DeleteFunc(tags, func(tag string) bool { return !releaseTag.MatchString(tag) }), err
}

// git returns the lines of a command's output.
func (c clone) git(args ...string) ([]string, error) {
	var stderr bytes.Buffer
	cmd := exec.Command("git", append([]string{"--git-dir", string(c)}, args...)...)
	cmd.Stderr = &stderr
	out, err := cmd.Output()
	if err != nil {
		return nil, fmt.Errorf("git %s: %w: %s", args[0], err, bytes.TrimSpace(stderr.Bytes()))
	}
	return strings.FieldsFunc(string(out), func(r rune) bool { return r == '\n' }), nil
}
