package predict

import (
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/version"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/wording"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// editKind tells apart the edits that the operator applies in a way of their own.
type editKind int

const (
	ordinaryEdit      editKind = iota // if it rolls nodes, it does so through their ignition payload
	releaseEdit                       // of the OpenShift version
	templateEdit                      // only of the machine template, which an in-place pool's existing nodes ignore
	operatorImageEdit                 // of an image that the operator adds to the payload, such as HAProxy's
	resumingEdit                      // ends a pause or repairs a mistake, so that earlier edits roll out
	sizeEdit                          // of replicas or autoScaling
)

// effect is what one edit does to the nodes of a pool.
type effect struct {
	rolls nodepool.Answer
	kind  editKind
	// field is the edited field, if it may make nodes roll. Reports group pools by it.
	field string

	// The sentence about the effect consists of prefix, the edits if they are listed, and reason.
	// prefix names the edited object if that is not the NodePool.
	prefix wording.Reason
	edits  editList
	reason wording.Reason
}

// noRollout is the effect of an edit that rolls no node. Such an effect is never the cause of a finding,
// so its sentence needs no key for baselines.
func noRollout(sentence string) effect {
	return effect{rolls: nodepool.No, reason: wording.Unstored(sentence)}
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
	if e.kind == templateEdit || e.kind == resumingEdit {
		return false
	}
	return e.rolls == nodepool.Yes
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
		return []effect{noRollout(refusal + ", so the HyperShift operator stops reconciling the pool")}
	case len(p.newMistakes) > 0:
		return []effect{noRollout(p.newMistakes[0].Message + ", so the HyperShift operator stops reconciling the pool")}
	case p.isUserProvisioned():
		return []effect{noRollout("the HyperShift operator manages no machines on this platform")}
	case p.old == nil && p.existenceKnown:
		return []effect{noRollout("the pool is new: nodes are created, none are replaced")}
	case p.old == nil:
		return []effect{{rolls: nodepool.Unknown, reason: poolMayExist}}
	}

	return p.adjustForDeployedState(slices.Concat(
		p.releaseEffects(),
		p.configEffects(),
		p.streamEffects(),
		p.platformEffects(),
		p.otherEffects(),
		p.operatorImageEffects(),
		p.bundleEffects(),
		annotationEffects(p.old, p.object),
		p.clusterEffects(),
	))
}

// rejectedEffects returns the effects for a pool whose own change the API server rejects. Changes to
// its HostedCluster and ConfigMaps still reach it.
func (p *pool) rejectedEffects(why string) []effect {
	out := []effect{noRollout("the API server rejects the change: " + why)}
	if p.old == nil {
		return out
	}

	// Evaluate the pool again as if its manifest were unchanged.
	stored := *p
	stored.object = p.old
	stored.newVersion = p.oldVersion
	stored.rejection = ""
	stored.cluster = p.storedCluster
	stored.newMistakes = stored.findNewMistakes()
	return append(out, lists.Filter(stored.effects(), func(e effect) bool { return e.rolls != nodepool.No })...)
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
			out = append(out, noRollout("spec."+name+" changes, which does not roll nodes: only new Nodes get the new value"))
		case slices.Contains(fieldsThatNeverRoll, name):
			e := noRollout("spec." + name + " changes, which does not roll nodes")
			if slices.Contains(sizeFields, name) {
				e.kind = sizeEdit
			}
			out = append(out, e)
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

func mayRoll(effects []effect) bool {
	return slices.ContainsFunc(effects, func(e effect) bool { return e.rolls != nodepool.No })
}
