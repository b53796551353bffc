package predict

import (
	"slices"
	"strings"
	"time"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/hypershift/hosted"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/hypershift/reconcile"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/poolspec"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/version"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/wording"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// effect is what one edit does to the nodes of a pool.
type effect struct {
	rolls nodepool.Answer
	// onlyTemplate is true if only the machine template changes, which an in-place pool's nodes ignore.
	onlyTemplate bool
	editsRelease bool
	resumesPool  bool
	// isManagementSide is true for content that the operator adds, such as the HAProxy image.
	isManagementSide bool
	editsSize        bool
	// field is the edited field, if it may make nodes roll. Reports group pools by it.
	field string

	// The sentence about the effect consists of prefix, the edits if they are listed, and reason.
	prefix wording.Reason
	edits  editList
	reason wording.Reason
}

// key identifies the effect in a baseline.
func (e effect) key() string { return e.prefix.Key() + e.edits.key + e.reason.Key() }

// shown returns the effect as reports show it.
func (e effect) shown() wording.Effect {
	return wording.Effect{Prefix: e.prefix.String(), Edits: e.edits.shown, ListsEdits: e.edits.listed, Text: e.reason.String()}
}

// revised returns the effect with another answer, and with the reason for that at the end of its sentence.
func (e effect) revised(rolls nodepool.Answer, because wording.Reason) effect {
	e.rolls = rolls
	e.reason = wording.Join(e.reason, because)
	return e
}

// changesPayload reports whether the edit is known to change the pool's ignition payload.
func (e effect) changesPayload() bool {
	if e.onlyTemplate || e.resumesPool {
		return false
	}
	return e.rolls == nodepool.Yes
}

// machineCount returns the pool's requested size or, with an autoscaler, its current size. It returns
// nil if neither is known.
func (p *pool) machineCount() *int {
	n, known := poolspec.SizeOf(p.object).Replicas.Int()
	if !known && p.old != nil {
		n, known = p.old.Get("status", "replicas").Int()
	}

	switch {
	case known:
		return &n
	case p.oldWithChildren != nil && p.oldWithChildren.Workload != nil:
		return p.oldWithChildren.Workload.Counters.Desired
	}
	return nil
}

// explainedBase returns the pool as the base shows it, and explains it on first use.
func (p *pool) explainedBase() *nodepool.Pool {
	if p.oldWithChildren.State == "" {
		p.oldWithChildren.Explain()
	}
	return p.oldWithChildren
}

// pauseEffect returns the effect of an edit of spec.pausedUntil. If the pause ends, now or earlier than
// before, pending changes roll out.
func (p *pool) pauseEffect() effect {
	changed := nodepool.Pool{Object: p.object, Params: p.parameters}
	edits := editAt(p.object, p.object.Get("spec", "pausedUntil"))
	ends := pauseEnds
	if at := changed.Resumes(); !at.IsZero() {
		ends = pauseEndsAt.With(at.UTC().Format(time.RFC3339))
	}
	if p.oldWithChildren != nil && pauseEndsSooner(p.oldWithChildren, &changed) {
		if p.explainedBase().WillWrite() == nodepool.Yes {
			return effect{rolls: nodepool.Yes, resumesPool: true, edits: edits, reason: pendingChangeRolls.With(ends)}
		}

		for _, name := range []string{nodepool.UpdatingVersion, nodepool.UpdatingConfig} {
			if c, _ := p.oldWithChildren.Conditions.Get(name); c.True() {
				return effect{rolls: nodepool.Unknown, edits: edits, reason: conditionShowsPending.With(ends, name)}
			}
		}

		if p.old.Rendered() { // a manifest that no API server has seen
			return effect{rolls: nodepool.Unknown, edits: edits, reason: changeMayBePending.With(ends)}
		}
	}
	return effect{rolls: nodepool.No, reason: wording.Unstored("spec.pausedUntil changes, which does not roll nodes")}
}

// blockingCondition returns the condition that stops the operator in the base. It ignores a refused
// release, which is evaluated again for the change.
func (p *pool) blockingCondition() (nodepool.Block, bool) {
	if p.oldWithChildren == nil {
		return nodepool.Block{}, false
	}
	b, ok := p.oldWithChildren.Blocked()
	holds := ok && b.Holds()
	return b, holds && b.Type != "ValidReleaseImage"
}

func (p *pool) paused() bool {
	changed := nodepool.Pool{Object: p.object, Params: p.parameters}
	return changed.Paused()
}

// effects returns what each edit does to the nodes. If the change is refused, or the pool is new, that
// is the only effect.
func (p *pool) effects() []effect {
	refusal := p.releases().Refusal()
	switch {
	case len(p.changedImmutableFields()) > 0:
		return p.rejectedEffects(p.immutableChangeText())
	case p.rejection != "":
		return p.rejectedEffects(p.rejection)
	case refusal != "" && p.clusterUpgradeAllowsRelease():
		return []effect{{rolls: nodepool.Unknown, reason: awaitsClusterUpgrade.With(wording.New(p.releases().RefusalKey(), refusal))}}
	case refusal != "":
		return []effect{{rolls: nodepool.No, reason: wording.Unstored(refusal + ", so the HyperShift operator stops reconciling the pool")}}
	case len(p.configErrors) > 0:
		return []effect{{rolls: nodepool.No, reason: wording.Unstored(p.configErrors[0].Message + ", so the HyperShift operator stops reconciling the pool")}}
	case p.isUserProvisioned():
		return []effect{{rolls: nodepool.No, reason: wording.Unstored("the HyperShift operator manages no machines on this platform")}}
	case p.old == nil && p.existenceKnown:
		return []effect{{rolls: nodepool.No, reason: wording.Unstored("the pool is new: nodes are created, none are replaced")}}
	case p.old == nil:
		return []effect{{rolls: nodepool.Unknown, reason: poolMayExist}}
	}

	var out []effect
	for _, find := range []func() []effect{p.releaseEffects, p.configEffects, p.streamEffects, p.platformEffects, p.otherEffects, p.managementEffects, p.bundleEffects} {
		out = append(out, find()...)
	}

	out = append(out, annotationEffects(p.old, p.object)...)
	return p.adjustForDeployedState(append(out, p.clusterEffects()...))
}

// rejectedEffects returns the effects for a pool whose own change the API server rejects. Changes to
// its HostedCluster and ConfigMaps still reach it.
func (p *pool) rejectedEffects(why string) []effect {
	out := []effect{{rolls: nodepool.No, reason: wording.Unstored("the API server rejects the change: " + why)}}
	if p.old == nil {
		return out
	}

	stored := *p
	stored.object = p.old
	stored.newVersion = p.oldVersion
	stored.rejection = ""
	stored.cluster = p.storedCluster
	stored.configErrors = stored.newConfigErrors()
	return append(out, lists.Filter(stored.effects(), func(e effect) bool { return e.rolls != nodepool.No })...)
}

func (p *pool) isUserProvisioned() bool { return !reconcile.ManagesMachines(p.object) }

// releaseEffects compares the version with the one that the nodes were given.
func (p *pool) releaseEffects() []effect {
	const field = "spec.release.image"

	before, otherIsPending := p.deployedVersion()
	known := before.Known && p.newVersion.Known
	edited := releaseImage(p.old) != releaseImage(p.object)
	edits := editAt(p.object, fieldAt(p.object.Value, field))

	switch {
	case !edited && !p.mayRepairPool():
		return nil
	case known && before.Value != p.newVersion.Value:
		return []effect{{rolls: nodepool.Yes, editsRelease: true, field: field, edits: edits, reason: versionChanges.With(before.Value, p.newVersion.Value)}}
	case !edited:
		return nil
	case !known:
		return []effect{{rolls: nodepool.Unknown, field: field, edits: edits, reason: versionMayChange}}
	case otherIsPending:
		return []effect{{rolls: nodepool.No, editsRelease: true, reason: wording.Unstored("spec.release.image returns to version " + before.Value + ", which is still deployed")}}
	case p.mayChangeHAProxy():
		return []effect{{rolls: nodepool.Unknown, field: field, edits: edits, reason: otherImageOfVersion.With(before.Value)}}
	}
	return []effect{{rolls: nodepool.No, reason: wording.Unstored("spec.release.image changes, but the version stays " + p.newVersion.Value)}}
}

// mayChangeHAProxy reports whether another image of the same version can roll the pool.
// The same tag or digest in another repository is a mirror, with the same content.
func (p *pool) mayChangeHAProxy() bool {
	oldImage := releaseImage(p.old)
	newImage := releaseImage(p.object)
	if oldImage[strings.LastIndexByte(oldImage, ':')+1:] == newImage[strings.LastIndexByte(newImage, ':')+1:] {
		return false
	}
	if g := p.operator().Value; g == nodepool.GenerationB || g == nodepool.GenerationC {
		return false
	}

	source := HAProxySource(p.object, p.cluster.object)
	return source == "release" || source == ""
}

var fieldsThatNeverRoll = []string{"replicas", "nodeCount", "autoScaling", "nodeLabels", "taints", "nodeDrainTimeout", "nodeVolumeDetachTimeout", "management"}

// fieldsAppliedOnJoin reach a Node only when it joins.
var fieldsAppliedOnJoin = []string{"nodeLabels", "taints"}

// payloadFields reach the nodes through their payload.
var payloadFields = []string{"release", "config", "tuningConfig", "osImageStream"}

var fieldsEvaluatedElsewhere = slices.Concat(payloadFields, []string{"platform", "clusterName", "arch"})

// otherEffects covers the spec fields that never roll nodes, and unrecognized ones.
func (p *pool) otherEffects() []effect {
	before := p.old.Get("spec")
	now := p.object.Get("spec")
	var out []effect
	for _, name := range sortedKeyUnion(before, now) {
		switch {
		case slices.Contains(fieldsEvaluatedElsewhere, name) || equalValues(before.Get(name), now.Get(name)):
			continue
		case name == "pausedUntil":
			out = append(out, p.pauseEffect())
		case slices.Contains(fieldsAppliedOnJoin, name):
			out = append(out, effect{rolls: nodepool.No, reason: wording.Unstored("spec." + name + " changes, which does not roll nodes: only new Nodes get the new value")})
		case slices.Contains(fieldsThatNeverRoll, name):
			out = append(out, effect{rolls: nodepool.No, editsSize: slices.Contains(sizeFields, name), reason: wording.Unstored("spec." + name + " changes, which does not roll nodes")})
		default:
			out = append(out, unknownFieldEffect(p.object, name))
		}
	}
	return out
}

// unknownFieldEffect returns the effect of editing an unrecognized field in the spec of o.
func unknownFieldEffect(o *model.Object, name string) effect {
	field := "spec." + name
	return effect{rolls: nodepool.Unknown, field: field, edits: editAt(o, o.Get("spec", name)), reason: fieldHasUnknownEffect.With(field)}
}

// managementEffects returns the effects of images that the operator itself adds to the payload. Only
// the oldest operator design (generation A) rolls nodes for them; B and C wait for the next rollout.
func (p *pool) managementEffects() []effect {
	var out []effect
	if annotationChanges(p.old, p.object, nodepool.AnnotationProxyImage) {
		edits := editAt(p.object, p.object.Get("metadata", "annotations", nodepool.AnnotationProxyImage))
		out = append(out, p.managementEffect(proxyImageChanges.With(nodepool.AnnotationProxyImage), edits))
	}

	before, now := p.cluster.beforeAndAfter()
	if usesSharedIngress(before) != usesSharedIngress(now) {
		edits := editAt(p.cluster.object, firstEdited(before, now, "spec.platform.azure.topology", "spec.platform.azure"))
		out = append(out, p.managementEffect(sharedIngressChanges.With(p.cluster.object.Name), edits))
	}

	behindProxy := hosted.ProxiesAPI(before) && hosted.ProxiesAPI(now)
	if behindProxy && controlPlaneImage(before) != controlPlaneImage(now) {
		edits := editAt(p.cluster.object, firstEdited(before, now, "spec.controlPlaneRelease.image", "spec.release.image"))
		out = append(out, p.managementEffect(releaseReachesPayload.With(p.cluster.object.Name), edits))
	}
	return out
}

func (p *pool) managementEffect(what wording.Reason, edits editList) effect {
	op := p.operator()
	switch op.Value {
	case nodepool.GenerationA:
		return effect{rolls: nodepool.Yes, isManagementSide: true, edits: edits, reason: operatorRollsOnPayload.With(what)}
	case nodepool.GenerationB, nodepool.GenerationC:
		return effect{rolls: nodepool.No, isManagementSide: true, reason: wording.Unstored(what.String() + "; this version of the HyperShift operator waits for the next rollout to update the nodes")}
	case nodepool.GenerationBC:
		return effect{rolls: nodepool.Unknown, edits: edits, reason: rolloutHashMayBeStale.With(what)}
	}
	return effect{rolls: nodepool.Unknown, edits: edits, reason: operatorMayDefer.With(what)}
}

// clusterEffects returns the effects of the HostedCluster's changes on this pool.
func (p *pool) clusterEffects() []effect {
	out := slices.Concat(p.cluster.effects, p.clusterPauseEffects())
	first := nodepool.Version("4.23.0")
	for _, e := range p.cluster.effectsSince423 {
		v := nodepool.Version(p.newVersion.Value)
		switch {
		case v.IsZero():
			e = e.revised(nodepool.Unknown, appliesSince423)
		case version.Older(v, first, version.CoreOnly):
			e = e.revised(nodepool.No, wording.Unstored(", which affects only nodes of release 4.23 or later"))
		}
		out = append(out, e)
	}
	return out
}
