package nodepool

import (
	"cmp"
	"regexp"
	"strconv"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
)

// JanitorWorks returns whether the operator's janitor, which removes unused Secrets, runs for this
// pool. It never does for HostedClusters on KubeVirt, or on AWS before 4.16.
func JanitorWorks(p *Pool) Answer {
	switch p.ClusterPlatform {
	case "KubeVirt":
		return No
	case "AWS":
		return janitorWorksOnAWS(p)
	}
	return Yes
}

var releasePattern = regexp.MustCompile(`^(\d+)\.(\d+)\.(\d+)(-)?`)

// janitorWorksOnAWS goes by the HostedCluster's version. If that is unknown, the release that the pool's nodes run
// is a lower bound.
func janitorWorksOnAWS(p *Pool) Answer {
	works := isAtLeast416(ClusterRelease(p))
	if works == Unknown && isAtLeast416(p.Versions.Completed.Value) == Yes {
		return Yes
	}
	return works
}

// isAtLeast416 compares a release with 4.16.0; a pre-release of 4.16.0 counts as lower.
func isAtLeast416(release string) Answer {
	m := releasePattern.FindStringSubmatch(release)
	if m == nil {
		return Unknown
	}

	major, _ := strconv.Atoi(m[1])
	minor, _ := strconv.Atoi(m[2])
	patch, _ := strconv.Atoi(m[3])
	order := cmp.Or(cmp.Compare(major, 4), cmp.Compare(minor, 16), cmp.Compare(patch, 0))
	if order == 0 && m[4] != "" { // m[4] is the dash of a pre-release
		order = -1
	}
	return AnswerOf(order >= 0)
}

// ClusterRelease returns the HostedCluster's version as the janitor reads it: from the newest entry of
// the version history, or else from the release image. It returns "" if that is unknown.
func ClusterRelease(p *Pool) string {
	for _, c := range []struct {
		object  *model.Object
		history string
		image   []string
	}{
		{p.HostedCluster, "version", []string{"spec", "release", "image"}},
		{p.ControlPlane, "versionStatus", []string{"spec", "releaseImage"}},
	} {
		if c.object == nil {
			continue
		}
		if history := c.object.Get("status", c.history, "history").Items(); len(history) > 0 {
			return cmp.Or(history[0].Get("version").Text(), TagVersion(history[0].Get("image").Text()))
		}
		return TagVersion(c.object.Get(c.image...).Text())
	}
	return ""
}

// retainsUserData reports whether the pool's reconcile keeps old user-data Secrets, because machines on
// this platform continue to use them.
func (p *Pool) retainsUserData() bool { return p.Platform == "AWS" || p.Platform == "KubeVirt" }
