package predict

import (
	"fmt"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/version"
)

// releaseChange is a change of a HostedCluster's release. Unknown versions are zero.
type releaseChange struct {
	cluster  cluster
	from, to version.Version
	// fromIsAssumed is true if from was read from the spec, for lack of a status.
	fromIsAssumed bool
}

// releaseChanges lists the HostedClusters whose release changes, with or without pools.
func (in *Input) releaseChanges() []releaseChange {
	var out []releaseChange
	for _, o := range in.New.ListUnambiguous(nodepool.HostedClusterKind) {
		c := cluster{after: o, before: getObject(in.Base, nodepool.HostedClusterKind, o.Namespace, o.Name)}
		if !c.changesRelease() {
			continue
		}
		if c.before.Get("status", "version", "desired", "image").Text() == releaseImage(o) {
			continue // the change returns to the release that the operator has already accepted
		}

		from, assumed := lastAcceptedVersion(c.before)
		out = append(out, releaseChange{cluster: c, from: from, fromIsAssumed: assumed, to: nodepool.Version(nodepool.TagVersion(releaseImage(o)))})
	}
	return out
}

// lastAcceptedVersion returns the release with which the HyperShift operator compares a new one, whether
// or not the HostedCluster has finished its upgrade to it.
func lastAcceptedVersion(hc *model.Object) (v version.Version, assumed bool) {
	status := hc.Get("status", "version")
	if desired := nodepool.Version(status.Get("desired", "version").Text()); !desired.IsZero() {
		return desired, false
	}
	if history := status.Get("history").Items(); len(history) > 0 {
		if newest := nodepool.Version(history[0].Get("version").Text()); !newest.IsZero() {
			return newest, false
		}
	}
	return nodepool.Version(nodepool.TagVersion(releaseImage(hc))), true
}

func (s releaseChange) versionsKnown() bool { return !s.from.IsZero() && !s.to.IsZero() }

func (s releaseChange) minorDistance() int { return nodepool.Minor(s.to) - nodepool.Minor(s.from) }

// refusal returns why the operator refuses the change, or "".
func (s releaseChange) refusal() string {
	_, skipped := s.cluster.objectForValidation().Annotation(nodepool.AnnotationSkipValidation)
	switch {
	case skipped:
		return ""
	case s.minorDistance() < 0:
		return fmt.Sprintf("release %s has an older minor version than the HostedCluster's current release", s.to)
	case s.minorDistance() > 0 && s.cluster.after.Get("spec", "networking", "networkType").Text() == "OpenShiftSDN":
		return fmt.Sprintf("release %s is a minor upgrade, which is not allowed with the network type OpenShiftSDN", s.to)
	}
	return ""
}

func (s releaseChange) finding(message string) model.Finding {
	at := s.cluster.after.Get("spec", "release", "image")
	if s.fromIsAssumed {
		message += " (assuming that the HostedCluster runs the release image that it has in the base)"
	}
	return model.Finding{Object: s.cluster.after.Ref(), Field: at.Path(), Position: s.cluster.after.At(at), Message: message, Assumed: s.fromIsAssumed}
}

// hostedExample returns an example that changes a HostedCluster from 4.18.10 to release.
func hostedExample(release string) model.Example {
	manifest, _, _ := strings.Cut(strings.TrimPrefix(sampleCluster, "---\n"), "status:")
	return example(manifest, sampleCluster, "4.18.10", release)
}
