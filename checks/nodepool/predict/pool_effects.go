package predict

import (
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/version"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/wording"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// effects returns what each edit of a NodePool, its ConfigMaps and its HostedCluster does to the nodes. The
// edits count only if the change gets past three checks, in this order:
//
//  1. The API server accepts the manifest. It rejects a new spec.clusterName, for example.
//  2. The HyperShift operator accepts the release. It refuses a minor downgrade.
//  3. The operator's reconcile succeeds. It fails on a ConfigMap with invalid YAML.
//
// A pool whose refusals the user has accepted gets past all three.
func (p *pool) effects() []effect {
	releaseRefusal := p.releases().Refusal()
	switch {
	case p.isRejected() && len(p.changedImmutableFields()) > 0:
		return p.rejectedEffects(p.immutableChangeText())
	case p.isRejected():
		return p.rejectedEffects(p.apiRejection)
	case releaseRefusal != "" && !p.admitted && !p.keepsRefusedRelease(): // An old refusal must not hide new edits.
		return []effect{noRollout(releaseRefusal + ", so the HyperShift operator stops reconciling the pool")}
	case len(p.newReconcileErrors) > 0 && !p.admitted:
		return []effect{noRollout(p.newReconcileErrors[0].Message + ", so the HyperShift operator stops reconciling the pool")}
	case p.isUserProvisioned():
		return []effect{noRollout("the HyperShift operator manages no machines on this platform")}
	case p.before == nil && p.existenceKnown:
		return []effect{noRollout("the pool is new: nodes are created, none are replaced")}
	case p.before == nil: // The existing objects that were given lack the pool, but may be incomplete.
		return []effect{{rolls: nodepool.Unknown, reason: poolMayExist}}
	}

	edits := p.adjustForDeployedState(slices.Concat(
		p.releaseEffects(),
		p.refusedReleaseEffects(),
		p.configEffects(),
		p.streamEffects(),
		p.platformEffects(),
		p.otherEffects(),
		p.operatorImageEffects(),
		annotationEffects(p.before, p.after),
		p.clusterEffects(),
		p.noProxyEffects(),
		p.unknownSubfieldEffects(),
		p.kubeVirtNetworkEffects(),
		p.defaultEndpointEffects(),
	))
	return append(p.withLostEdits(edits), p.acceptedRefusalEffects()...)
}

// isRejected reports whether the API server is taken to reject the pool's manifest.
func (p *pool) isRejected() bool {
	return !p.admitted && (p.apiRejection != "" || len(p.changedImmutableFields()) > 0)
}

// acceptedRefusalEffects covers the edits that no known operator ever applies, so that their effect is unknown.
func (p *pool) acceptedRefusalEffects() []effect {
	if len(p.changedImmutableFields())+len(p.newReconcileErrors) == 0 {
		return nil
	}
	return []effect{acceptedRefusalEffect(p.after)}
}

func acceptedRefusalEffect(o *model.Object) effect {
	return effect{rolls: nodepool.Unknown, reason: refusalAccepted.With(o.Kind, o.Name)}
}

// rejectedEffects returns the effects for a pool whose own change the API server rejects. Changes to
// its HostedCluster and ConfigMaps still reach it.
func (p *pool) rejectedEffects(why string) []effect {
	out := []effect{noRollout("the API server rejects the change: " + why)}
	if p.before == nil {
		return out
	}

	// Evaluate the pool again as if its manifest were unchanged.
	stored := *p
	stored.after = p.before
	stored.newVersion = p.oldVersion
	stored.apiRejection = ""
	stored.cluster = p.storedCluster // the HostedCluster that the old manifest names
	stored.newReconcileErrors = stored.findNewReconcileErrors()
	return append(out, lists.Filter(stored.effects(), func(e effect) bool { return e.rolls != nodepool.No })...)
}

var fieldsThatNeverRoll = []string{"replicas", "nodeCount", "autoScaling", "nodeLabels", "taints", "nodeDrainTimeout", "nodeVolumeDetachTimeout", "management"}

// nodeMetadataFields are copied to the Node objects.
var nodeMetadataFields = []string{"nodeLabels", "taints"}

// payloadFields reach the nodes through the ignition configuration that they boot with.
var payloadFields = []string{"release", "config", "tuningConfig", "osImageStream"}

var fieldsEvaluatedElsewhere = slices.Concat(payloadFields, []string{"platform", "clusterName", "arch"})

// otherEffects covers the spec fields that never roll nodes, and unrecognized ones.
func (p *pool) otherEffects() []effect {
	before := p.before.Get("spec")
	now := p.after.Get("spec")
	var out []effect
	for _, name := range sortedKeyUnion(before, now) {
		switch {
		case slices.Contains(fieldsEvaluatedElsewhere, name) || equalValues(before.Get(name), now.Get(name)):
			continue
		case slices.ContainsFunc(p.unknownSubfieldEffects(), func(e effect) bool { return isAtOrBelow(e.field, "spec."+name) }):
			continue
		case name == "pausedUntil":
			out = append(out, p.pauseEffect())
		case name == "management" && p.endsOnDelete() && p.mayHaveOutdatedMachines():
			edits := editAt(p.after, firstEdited(p.before.Value, p.after.Value, "spec.management.replace.strategy", "spec.management"))
			out = append(out, effect{rolls: nodepool.Unknown, field: "spec.management", edits: edits, reason: onDeleteEnds})
		case slices.Contains(nodeMetadataFields, name):
			out = append(out, p.nodeMetadataEffect(name))
		case slices.Contains(fieldsThatNeverRoll, name):
			e := noRollout("spec." + name + " changes, which does not roll nodes")
			if slices.Contains(sizeFields, name) {
				e.kind = sizeEdit
			}
			out = append(out, e)
		default:
			out = append(out, unknownFieldEffect(p.after, name))
		}
	}
	return out
}

// unknownFieldEffect returns the effect of editing an unrecognized field in the spec of o.
func unknownFieldEffect(o *model.Object, name string) effect {
	field := "spec." + name
	return effect{rolls: nodepool.Unknown, field: field, edits: editAt(o, o.Get("spec", name)), reason: fieldHasUnknownEffect.With(field)}
}

// clusterEffects returns the effects of the HostedCluster's changes on this pool.
func (p *pool) clusterEffects() []effect {
	out := slices.Concat(p.cluster.effects, p.clusterPauseEffects())
	// The API server's TLS profile is part of the payload only from this release on.
	firstWithTLSProfile := nodepool.Version("4.23.0")
	for _, e := range p.cluster.effectsSince423 {
		switch release := nodepool.Version(p.newVersion.Value); {
		case release.IsZero():
			e = e.withAnswer(nodepool.Unknown, appliesSince423)
		case version.Older(release, firstWithTLSProfile, version.CoreOnly):
			e = e.withAnswer(nodepool.No, wording.Unstored(", which affects only nodes of release 4.23 or later"))
		}
		out = append(out, e)
	}
	return out
}
