package predict

import (
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/hypershift/hosted"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/wording"
)

// This file finds what new images do to a pool's nodes. A new OpenShift version always rolls them. The
// ignition payload also names images that the operator chooses, such as that of the HAProxy through which
// a node reaches the API server. Whether those roll nodes depends on the operator's generation: A
// rolls them for any change of the payload, and C waits for the next rollout.

// releaseEffects compares the requested version with the deployed one, which the nodes were given. If the
// operator has stopped, the existing NodePool may request a third. So a change that repairs the pool can roll
// it without editing the release, and one that returns to the deployed release rolls nothing.
func (p *pool) releaseEffects() []effect {
	const field = "spec.release.image"

	deployed, otherIsPending := p.deployedVersion()
	bothKnown := deployed.Known && p.newVersion.Known
	edited := releaseImage(p.before) != releaseImage(p.after)
	edits := editAt(p.after, fieldAt(p.after.Value, field))

	switch {
	case !edited && !p.mayRepairPool():
		return nil
	case bothKnown && deployed.Value != p.newVersion.Value:
		return []effect{{rolls: nodepool.Yes, kind: releaseEdit, field: field, edits: edits, reason: versionChanges.With(deployed.Value, p.newVersion.Value)}}
	case !edited:
		return nil
	case !bothKnown:
		return []effect{{rolls: nodepool.Unknown, field: field, edits: edits, reason: versionMayChange}}
	case otherIsPending:
		return []effect{{rolls: nodepool.No, kind: releaseEdit, reason: wording.Unstored("spec.release.image returns to version " + deployed.Value + ", which is still deployed")}}
	case p.mayChangeHAProxy():
		return []effect{{rolls: nodepool.Unknown, field: field, edits: edits, reason: otherImageOfVersion.With(deployed.Value)}}
	}
	return []effect{noRollout("spec.release.image changes, but the version stays " + p.newVersion.Value)}
}

// mayChangeHAProxy reports whether another image of the same version can roll the pool.
// The same tag or digest in another repository is a mirror, with the same content.
func (p *pool) mayChangeHAProxy() bool {
	if tagOrDigest(releaseImage(p.before)) == tagOrDigest(releaseImage(p.after)) {
		return false
	}
	if p.operator().PostponesOwnChanges() && !p.staysOnOlderRelease() {
		return false
	}

	source := HAProxySource(p.after, p.cluster.after)
	return source == "release" || source == "" // "" is unknown
}

// operatorImageEffects returns the effects of edits that make the operator choose another image.
func (p *pool) operatorImageEffects() []effect {
	var out []effect
	if annotationChanges(p.before, p.after, nodepool.AnnotationProxyImage) {
		edits := editAt(p.after, p.after.Get("metadata", "annotations", nodepool.AnnotationProxyImage))
		out = append(out, p.operatorImageEffect(proxyImageChanges.With(nodepool.AnnotationProxyImage), edits))
	}

	before, now := p.cluster.beforeAndAfter()
	if usesSharedIngress(before) != usesSharedIngress(now) {
		edits := editAt(p.cluster.after, firstEdited(before, now, "spec.platform.azure.topology", "spec.platform.azure"))
		out = append(out, p.operatorImageEffect(sharedIngressChanges.With(p.cluster.after.Name), edits))
	}

	behindProxy := hosted.ProxiesAPI(before) && hosted.ProxiesAPI(now)
	if behindProxy && controlPlaneImage(before) != controlPlaneImage(now) {
		edits := editAt(p.cluster.after, firstEdited(before, now, "spec.controlPlaneRelease.image", "spec.release.image"))
		out = append(out, p.operatorImageEffect(releaseReachesPayload.With(p.cluster.after.Name), edits))
	}
	return out
}

func (p *pool) operatorImageEffect(what wording.Reason, edits editList) effect {
	op := p.operator()
	switch {
	case op.Value == nodepool.GenerationA, p.staysOnOlderRelease():
		return effect{rolls: nodepool.Yes, kind: operatorImageEdit, edits: edits, reason: operatorRollsOnPayload.With(what)}
	case op.PostponesOwnChanges():
		return effect{rolls: nodepool.No, kind: operatorImageEdit, reason: wording.Unstored(what.String() + "; this version of the HyperShift operator waits for the next rollout to update the nodes")}
	case op.Unconfirmed:
		return effect{rolls: nodepool.Unknown, edits: edits, reason: rolloutHashMayBeStale.With(what)}
	}
	return effect{rolls: nodepool.Unknown, edits: edits, reason: operatorMayDefer.With(what)}
}

func tagOrDigest(image string) string { return image[strings.LastIndexByte(image, ':')+1:] }
