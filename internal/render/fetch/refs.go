package fetch

import (
	"errors"
	"fmt"
	"maps"
	"regexp"
	"slices"
	"strings"

	"github.com/Masterminds/semver/v3"
)

var (
	errNoSuchRef = errors.New("no such tag, branch or commit")
	commitID     = regexp.MustCompile(`^[0-9a-fA-F]{7,64}$`)
)

// gitRefs maps full ref names to commits.
type gitRefs map[string]string

// parseRefs reads the output of ls-remote or show-ref, where the commit of an annotated
// tag follows the tag.
func parseRefs(listing string) gitRefs {
	refs := gitRefs{}
	for line := range strings.Lines(listing) {
		if fields := strings.Fields(line); len(fields) == 2 && fullDigest.MatchString(fields[0]) {
			refs[strings.TrimSuffix(fields[1], "^{}")] = fields[0]
		}
	}
	return refs
}

// resolve returns the commit of ref. If ref is an abbreviated commit, so is the result. Resolved is set
// only for a ref that can move, such as a branch or a version range.
func (refs gitRefs) resolve(ref string) (cacheEntry, error) {
	if fullDigest.MatchString(ref) {
		return cacheEntry{Digest: ref}, nil
	}
	if versions, ok := strings.CutPrefix(ref, semverPrefix); ok {
		return refs.highestTag(versions)
	}
	for _, name := range []string{ref, "refs/tags/" + ref, "refs/heads/" + ref, "refs/remotes/origin/" + strings.TrimPrefix(ref, "refs/heads/")} {
		if commit, ok := refs[name]; ok {
			if isReleaseTag(name) {
				return cacheEntry{Digest: commit}, nil
			}
			return cacheEntry{Digest: commit, Resolved: commit}, nil
		}
	}
	if commitID.MatchString(ref) {
		return cacheEntry{Digest: strings.ToLower(ref)}, nil
	}
	// Argo CD writes a range where a tag or branch would be.
	if _, err := semver.NewVersion(ref); err != nil {
		if e, err := refs.highestTag(ref); err == nil {
			return e, nil
		}
	}
	return cacheEntry{}, errNoSuchRef
}

// isReleaseTag distinguishes immutable tags such as v1.2.3 from moving ones such as "stable" or v1.
var isReleaseTag = regexp.MustCompile(`^refs/tags/.*\d+\.\d+\.\d+`).MatchString

func (refs gitRefs) highestTag(versions string) (cacheEntry, error) {
	constraint, err := semver.NewConstraint(versions)
	if err != nil {
		return cacheEntry{}, fmt.Errorf("invalid version range: %w", err)
	}
	var highest *semver.Version
	for _, name := range slices.Sorted(maps.Keys(refs)) {
		if !isReleaseTag(name) {
			continue
		}
		v, err := semver.NewVersion(strings.TrimPrefix(name, "refs/tags/"))
		if err != nil || !constraint.Check(v) {
			continue
		}
		if highest == nil || v.Compare(highest) >= 0 {
			highest = v
		}
	}
	if highest == nil {
		return cacheEntry{}, errors.New("no tag is in that range")
	}
	return cacheEntry{Digest: refs["refs/tags/"+highest.Original()], Resolved: highest.Original()}, nil
}
