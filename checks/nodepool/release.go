package nodepool

import (
	"regexp"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
)

// requestedVersion returns the release version of spec.release.image, trying the most reliable source
// first.
func requestedVersion(p *Pool) Fact {
	if f := p.assumption(KeyVersion); f.Known {
		return f
	}
	for _, find := range []func(*Pool) (Fact, bool){versionFromCondition, versionFromToken, versionFromHistory, versionFromTag} {
		if f, ok := find(p); ok {
			return f
		}
	}
	return unknownFact("the release image " + p.ReleaseImage() + " does not show its version")
}

func versionFromCondition(p *Pool) (Fact, bool) {
	c, ok := p.Current(UpdatingVersion)
	if !ok || !c.True() {
		return Fact{}, false
	}
	v := lastWord(c.Message)
	return knownFact(v, "message of condition UpdatingVersion"), versionPattern.MatchString(v)
}

// versionFromToken reads the version from a token Secret that was created for the same release image.
func versionFromToken(p *Pool) (Fact, bool) {
	for _, s := range p.Secrets {
		image, ok := s.Data("release")
		sameImage := ok && string(image) == p.ReleaseImage()
		if s.Role != TokenSecret || !sameImage {
			continue
		}
		if v, ok := s.Data("release-version"); ok && versionPattern.Match(v) {
			return knownFact(string(v), "token secret "+s.Name+" was created for the same release image"), true
		}
	}
	return Fact{}, false
}

func versionFromHistory(p *Pool) (Fact, bool) {
	for _, o := range []*model.Object{p.HostedCluster, p.ControlPlane} {
		if o == nil {
			continue
		}

		for _, status := range []model.Value{o.Get("status", "version"), o.Get("status", "versionStatus")} {
			entries := append(status.Get("history").Items(), status.Get("desired"))
			for _, e := range entries {
				if e.Find("image").Text() == p.ReleaseImage() && versionPattern.MatchString(e.Find("version").Text()) {
					return knownFact(e.Find("version").Text(), o.Kind+" "+o.Name+" lists the same release image in its version history"), true
				}
			}
		}
	}
	return Fact{}, false
}

// releaseTag matches a release image's tag: the version and an optional architecture.
var releaseTag = regexp.MustCompile(`^(\d+\.\d+\.\d+(?:-[0-9A-Za-z.-]+?)??)(?:-(?:x86_64|amd64|aarch64|arm64|ppc64le|s390x|multi))?$`)

func versionFromTag(p *Pool) (Fact, bool) {
	v := TagVersion(p.ReleaseImage())
	return knownFact(v, "tag of spec.release.image"), v != ""
}

// TagVersion returns the version in the tag of a release image, or "" for a digest or another tag.
func TagVersion(image string) string {
	_, tag, hasTag := strings.CutLast(image, ":")
	if !hasTag || strings.Contains(image, "@") {
		return ""
	}
	if m := releaseTag.FindStringSubmatch(tag); m != nil {
		return m[1]
	}
	return ""
}

func lastWord(message string) string {
	words := strings.Fields(message)
	if len(words) == 0 {
		return ""
	}
	return strings.TrimRight(words[len(words)-1], ".,")
}

// RequestedVersion returns the release version of spec.release.image, and does not need Explain. If no
// object names that version and UpdatingVersion is False, it is the completed version.
func (p *Pool) RequestedVersion() Fact {
	f := requestedVersion(p)
	if f.Known {
		return f
	}

	c, current := p.Current(UpdatingVersion)
	if !current || c.Reason == InPlaceFailed {
		return f
	}
	if done := p.completedVersion(); c.False() && done.Set() {
		return knownFact(done.Value, "status.version, because condition UpdatingVersion is False")
	}
	return f
}
