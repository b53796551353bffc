package nodepool

import (
	"encoding/json"
	"fmt"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/version"
)

// Releases are what the operator compares when it validates the release of a
// pool. It does so before everything else, and a failure ends its pass. Versions
// that are not known are zero.
type Releases struct {
	// Wanted is that of spec.release.image, Completed is status.version, Cluster
	// the one that the HostedCluster has reached.
	Wanted, Completed, Cluster version.Version
	// Oldest and Newest bound what the operator supports; on IBM Cloud more is.
	Oldest, Newest version.Version
	// HostedCluster says with its annotation that nothing is validated, and with
	// its network type that no minor can be raised; nil when not known.
	HostedCluster *model.Object
}

// AnnotationSkipValidation on a HostedCluster lets its pools have any release.
const AnnotationSkipValidation = annotationPrefix + "skip-release-image-validation"

// oldestEver is below what any operator supports.
var oldestEver = Version("4.8.0")

// Refusal says why the operator refuses the wanted release, "" when it does not
// as far as is known. Only minors count.
func (r Releases) Refusal() string {
	if r.HostedCluster != nil {
		if _, skip := r.HostedCluster.Annotation(AnnotationSkipValidation); skip {
			return ""
		}
		if r.HostedCluster.Find("spec", "platform", "type").Text() == "IBMCloud" {
			r.Oldest = version.Version{}
		}
	}

	usesSDN := r.HostedCluster != nil && r.HostedCluster.Find("spec", "networking", "networkType").Text() == "OpenShiftSDN"
	switch w := r.Wanted; {
	case olderMinor(w, r.Completed):
		return fmt.Sprintf("release %s is an older minor than %s, which the pool has completed", w, r.Completed)
	case olderMinor(r.Cluster, w):
		return fmt.Sprintf("release %s is a newer minor than the HostedCluster's %s", w, r.Cluster)
	case olderMinor(r.Completed, w) && usesSDN:
		return fmt.Sprintf("release %s is a newer minor than the pool's %s, which OpenShiftSDN does not allow", w, r.Completed)
	case olderMinor(w, oldestEver), olderMinor(w, r.Oldest):
		return fmt.Sprintf("release %s is older than the operator supports", w)
	case olderMinor(r.Newest, w):
		return fmt.Sprintf("release %s is newer than the operator supports (up to %s)", w, r.Newest)
	}
	return ""
}

// olderMinor reports whether a is known to be of an older minor than b.
func olderMinor(a, b version.Version) bool {
	if a.IsZero() || b.IsZero() {
		return false
	}
	return Minor(a) < Minor(b)
}

// Version reads a release version, zero when it is none.
func Version(text string) version.Version { return version.Read(text) }

// fiveIs is the 4.x minor that 5.0 is level with.
const fiveIs = 23

// Minor is the minor of a release on the scale of OpenShift 4: 5.x continues 4.23.
func Minor(v version.Version) int {
	if v.Major() == 5 {
		return fiveIs + v.Minor()
	}
	return v.Minor()
}

// ClusterVersion is the version that a HostedCluster has reached by its status:
// the newest completed one, else the newest one, else the desired one.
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

// Supported finds the range of releases that the operator publishes; both are
// zero when a snapshot does not hold it.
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

// refusal predicts that the next pass refuses the release. Conditions of the
// present generation know better.
func (p *Pool) refusal() string {
	seen := len(p.Conditions) > 0 && p.Pass.PoolEdited == ""
	predictable := p.HostedCluster != nil && !p.Object.Rendered()
	if seen || !predictable {
		return ""
	}

	wanted := p.Versions.Requested
	if !wanted.Known {
		wanted = requestedVersion(p)
	}

	r := *p.releases
	r.Wanted = Version(wanted.Value)
	r.Completed = Version(p.Object.Find("status", "version").Text())
	return r.Refusal()
}

// releasesOf are those that the pools of each HostedCluster are validated against.
func releasesOf(s *model.Snapshot) map[*model.Object]*Releases {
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
