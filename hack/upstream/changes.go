package main

import (
	"bytes"
	"fmt"
	"maps"
	"os/exec"
	"regexp"
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/e2e/clonedir"
)

// changesSince lists what a maintainer must read: commits in the form "HASH DATE SUBJECT", changes of CRDs, or
// releases. It fails if the clone cannot tell, so that missing input never counts as "no change".
func changesSince(cited citation, clones string) ([]string, error) {
	repository, err := openClone(clones, cited.Repository)
	if err != nil {
		return nil, err
	}
	if _, err := repository.git("rev-parse", "--verify", "--end-of-options", cited.Revision+"^{commit}"); err != nil {
		return nil, fmt.Errorf("the clone lacks the revision %s; fetch all branches and tags", cited.Revision)
	}
	if cited.kind == reviewedRelease {
		return repository.releasesAbove(cited.Revision)
	}

	branch := repository.defaultBranch()
	if repository.isAncestor(branch, cited.Revision) && !repository.isAncestor(cited.Revision, branch) {
		return nil, fmt.Errorf("the default branch of the clone ends before the revision %s; clone it again", cited.Revision)
	}

	var changes []string
	for _, file := range slices.Sorted(maps.Keys(cited.Functions)) {
		found, err := repository.commitsToFunctions(cited.Revision, file, cited.Functions[file])
		if err != nil {
			return nil, err
		}
		changes = append(changes, without(found, changes)...)
	}
	for _, folder := range cited.CRDs {
		found, err := repository.crdChanges(cited.Revision, folder, cited.describedKinds)
		if err != nil {
			return nil, err
		}
		changes = append(changes, found...)
	}
	return changes, nil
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

// commitsSince lists the commits of the default branch that touch a file, newest first. A merge counts only if
// it differs from all of its parents.
func (c clone) commitsSince(revision, file string) ([]string, error) {
	return c.git("log", "--no-follow", "--format=%h %cs %s", revision+".."+c.defaultBranch(), "--", file)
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

// releases lists the releases, lowest first.
func (c clone) releases() ([]string, error) {
	tags, err := c.git("tag", "--list", "--no-column", "--sort=version:refname")
	return slices.DeleteFunc(tags, func(tag string) bool { return !releaseTag.MatchString(tag) }), err
}

// git returns the lines of a command's output.
func (c clone) git(args ...string) ([]string, error) {
	out, err := c.output(args...)
	return strings.FieldsFunc(out, func(r rune) bool { return r == '\n' }), err
}

func (c clone) output(args ...string) (string, error) {
	var stderr bytes.Buffer
	cmd := exec.Command("git", append([]string{"--git-dir", string(c)}, args...)...)
	cmd.Stderr = &stderr
	out, err := cmd.Output()
	if err != nil {
		return "", fmt.Errorf("git %s: %w: %s", args[0], err, bytes.TrimSpace(stderr.Bytes()))
	}
	return string(out), nil
}
