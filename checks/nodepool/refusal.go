package nodepool

import (
	"encoding/json"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/version"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/wording"
)

// Releases are the versions that the operator compares to validate a pool's release. It does so first,
// and a failure ends the reconcile. Unknown versions are zero.
type Releases struct {
	// Wanted is the version of spec.release.image, Completed is status.version, and Cluster is the
	// version that the HostedCluster has reached.
	Wanted, Completed, Cluster version.Version
	// Oldest and Newest bound what the operator supports. Oldest does not apply on IBM Cloud.
	Oldest, Newest version.Version
	// HostedCluster is read for AnnotationSkipValidation, its platform and its network type. It may be
	// nil.
	HostedCluster *model.Object
}

// AnnotationSkipValidation on a HostedCluster lets its pools have any release.
const AnnotationSkipValidation = annotationPrefix + "skip-release-image-validation"

var oldestEverSupported = Version("4.8.0")

// These say why the operator refuses a release. Baselines store a hash of each key, so edit only the texts.
var (
	belowCompleted = wording.Phrase{
		Key:  "release %s is an older minor than %s, which the pool has completed",
		Text: "release %s has a lower minor version than %s, which the pool has already rolled out",
	}
	aboveHostedCluster = wording.Phrase{
		Key:  "release %s is a newer minor than the HostedCluster's %s",
		Text: "release %s has a higher minor version than the HostedCluster's %s",
	}
	minorUpgradeWithSDN = wording.Phrase{
		Key:  "release %s is a newer minor than the pool's %s, which OpenShiftSDN does not allow",
		Text: "release %s has a higher minor version than the pool's %s, which OpenShiftSDN does not allow",
	}
	belowSupported = wording.Phrase{
		Key:  "release %s is older than the operator supports",
		Text: "release %s is older than the operator supports",
	}
	aboveSupported = wording.Phrase{
		Key:  "release %s is newer than the operator supports (up to %s)",
		Text: "release %s is newer than the operator supports (up to %s)",
	}
)

// Refusal returns why the operator refuses the wanted release, or "" if no reason is known. Only minor
// versions are compared.
func (r Releases) Refusal() string { return r.refusal().String() }

// RefusalKey identifies the Refusal in a baseline. Unlike that text, it is the same in every release.
func (r Releases) RefusalKey() string { return r.refusal().Key() }

func (r Releases) refusal() wording.Reason {
	if r.HostedCluster != nil {
		if _, skip := r.HostedCluster.Annotation(AnnotationSkipValidation); skip {
			return wording.Reason{}
		}
		if r.HostedCluster.Find("spec", "platform", "type").Text() == "IBMCloud" {
			r.Oldest = version.Version{}
		}
	}

	usesSDN := r.HostedCluster != nil && r.HostedCluster.Find("spec", "networking", "networkType").Text() == "OpenShiftSDN"
	switch w := r.Wanted; {
	case olderMinor(w, r.Completed):
		return belowCompleted.With(w, r.Completed)
	case olderMinor(r.Cluster, w):
		return aboveHostedCluster.With(w, r.Cluster)
	case olderMinor(r.Completed, w) && usesSDN:
		return minorUpgradeWithSDN.With(w, r.Completed)
	case olderMinor(w, oldestEverSupported), olderMinor(w, r.Oldest):
		return belowSupported.With(w)
	case olderMinor(r.Newest, w):
		return aboveSupported.With(w, r.Newest)
	}
	return wording.Reason{}
}

// olderMinor reports whether a is known to be of an older minor than b.
func olderMinor(a, b version.Version) bool {
	if a.IsZero() || b.IsZero() {
		return false
	}
	return Minor(a) < Minor(b)
}

// Version parses a release version. It returns zero for invalid text.
func Version(text string) version.Version { return version.ParseOrZero(text) }

// minorOfVersion5 is the 4.x minor version that is equivalent to 5.0.
const minorOfVersion5 = 23

// Minor returns a release's minor version on the scale of OpenShift 4, where 5.0 is 23.
func Minor(v version.Version) int {
	if v.Major() == 5 {
		return minorOfVersion5 + v.Minor()
	}
	return v.Minor()
}

// ClusterVersion returns the newest completed version in a HostedCluster's history. It falls back to
// the newest entry, and then to the desired version.
func ClusterVersion(hc *model.Object) version.Version {
	status := hc.Get("status", "version")
	history := status.Get("history").Items()
	for _, e := range history {
		if e.Find("state").Text() == "Completed" {
			return Version(e.Find("version").Text())
		}
	}

	if len(history) > 0 {
		return Version(history[0].Find("version").Text())
	}
	return Version(status.Find("desired", "version").Text())
}

// Supported returns the range of releases in the operator's supported-versions ConfigMap. Both are zero
// if the snapshot lacks it.
func Supported(s *model.Snapshot) (oldest, newest version.Version) {
	if s == nil {
		return oldest, newest
	}

	for _, o := range s.List(ConfigMapKind, "") {
		var list struct{ Versions []string }
		if o.Name != "supported-versions" || json.Unmarshal([]byte(o.Find("data", "supported-versions").Text()), &list) != nil {
			continue
		}

		for _, text := range list.Versions {
			v := Version(text + ".0")
			if oldest.IsZero() || Minor(v) < Minor(oldest) {
				oldest = v
			}
			if newest.IsZero() || Minor(v) > Minor(newest) {
				newest = v
			}
		}
	}
	return oldest, newest
}

// predictRefusal returns why the next reconcile will refuse the pool's release, or "". It predicts
// nothing if the operator has already seen the spec, because the conditions then show the result.
func (p *Pool) predictRefusal() string {
	operatorHasSeenSpec := len(p.Conditions) > 0 && p.Pass.PoolEdited == ""
	predictable := p.HostedCluster != nil && !p.Object.Rendered()
	if operatorHasSeenSpec || !predictable {
		return ""
	}
	return p.comparedReleases().Refusal()
}

// comparedReleases returns the versions by which the operator validates a pool that has a HostedCluster.
func (p *Pool) comparedReleases() Releases {
	wanted := p.Versions.Requested
	if !wanted.Known {
		wanted = requestedVersion(p)
	}

	r := *p.releases
	r.Wanted = Version(wanted.Value)
	r.Completed = Version(p.Object.Find("status", "version").Text())
	return r
}

func releasesByCluster(s *model.Snapshot) map[*model.Object]*Releases {
	out := map[*model.Object]*Releases{}
	oldest, newest := Supported(s)
	for _, hc := range s.List(HostedClusterKind, "") {
		r := &Releases{Cluster: ClusterVersion(hc), Oldest: oldest, Newest: newest, HostedCluster: hc}
		if r.Cluster.IsZero() {
			r.Cluster = Version(TagVersion(hc.Find("spec", "release", "image").Text()))
		}
		out[hc] = r
	}
	return out
}
