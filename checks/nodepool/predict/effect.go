package predict

import (
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/hypershift/hosted"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/hypershift/reconcile"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/poolspec"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/version"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// effect is what one change does to the nodes of a pool.
type effect struct {
	rolls nodepool.Answer
	// template is true when only the machine template changes: in-place pools
	// use it for nodes made later.
	template bool
	// release, management and resume tell the release of the pool, content of the
	// operator's side and the end of a pause from what else is asked for.
	release, management, resume bool
	// size is true for an edit of the number of nodes.
	size bool
	// field is the edited one, where it may make nodes roll. Reports group pools by it.
	field string
	// reason is part of baseline fingerprints when nodes roll or may: keep that wording.
	reason string
}

// changesPayload reports whether the edit is known to give the pool another payload than the base asks for.
func (e effect) changesPayload() bool {
	if e.template || e.resume {
		return false
	}
	return e.rolls == nodepool.Yes
}

const unknownEffect = " changes, with unknown effect on nodes"

// The ways in which nodes get something new.
const (
	replace      = "Replace"
	onDelete     = "OnDelete"
	inPlace      = "InPlace"
	newNodesOnly = "TemplateNewNodesOnly"
	none         = "none"
)

// change sums the effects up: one that rolls decides, then one that is unknown.
func (p *pool) change() Change {
	out := Change{Namespace: p.object.Namespace, Name: p.object.Name, Machines: p.machines(), Change: p.kindOfChange(), Rolls: nodepool.No, How: none, Reasons: []string{}}
	template := true
	effects := p.effects()
	unsized := p.losesSize()
	for _, e := range effects {
		if unsized && e.size {
			continue // the deletion says it
		}

		out.Reasons = append(out.Reasons, e.reason)
		if e.rolls != nodepool.No {
			template = template && e.template
		}

		firstUnknown := e.rolls == nodepool.Unknown && out.Rolls == nodepool.No
		if e.rolls == nodepool.Yes || firstUnknown {
			if e.rolls != out.Rolls {
				out.Cause = e.reason
				out.Field = e.field
			}
			out.Rolls = e.rolls
		}
	}

	if out.Rolls != nodepool.No {
		out.How = p.how(template)
		if p.paused() {
			out.Reasons = append(out.Reasons, "the pool is paused: the rollout starts when the pause ends")
		}
		if b, ok := p.held(); ok && !p.removesStops() {
			out.Reasons = append(out.Reasons, b.String()+": the rollout waits until this is resolved")
		}
	}

	out.Forecast = p.forecast(effects)
	out.Inputs = p.inputs()
	if unsized {
		p.deleteUnsized(&out)
	}
	return out
}

// machines is how many the pool asks for, or those that it has where an autoscaler
// decides; nil when neither is known.
func (p *pool) machines() *int {
	n, known := poolspec.SizeOf(p.object).Replicas.Int()
	if !known && p.old != nil {
		n, known = p.old.Get("status", "replicas").Int()
	}

	switch {
	case known:
		return &n
	case p.observed != nil && p.observed.Workload != nil:
		return p.observed.Workload.Counters.Desired
	}
	return nil
}

// forecast plays the change through the operator's passes, where the base shows the
// pool as it runs and every effect is known.
func (p *pool) forecast(effects []effect) *nodepool.Forecast {
	var edit nodepool.Edit
	for _, e := range effects {
		switch {
		case e.rolls == nodepool.Unknown:
			return nil
		case e.management:
			edit.Management = true
		case e.rolls == nodepool.No:
		case e.release:
			edit.Version = p.version.Value
		case e.template:
			edit.Template = true
		case e.resume:
			edit.Resume = true
		default:
			edit.Config = true
		}
	}

	if edit == (nodepool.Edit{}) || p.observed == nil {
		return nil
	}
	return p.running().Forecast(edit)
}

// running is the pool as the base shows it, explained.
func (p *pool) running() *nodepool.Pool {
	if p.observed.State == "" {
		p.observed.Explain()
	}
	return p.observed
}

// pauseEffect is what a change of the pause does: where one ends, now or at a time that
// the change sets, what waited behind it goes on.
func (p *pool) pauseEffect() effect {
	now := nodepool.Pool{Object: p.object, Params: p.parameters}
	ends := "the pause ends"
	if at := now.Resumes(); !at.IsZero() {
		ends += " at " + at.UTC().Format(time.RFC3339)
	}
	if p.observed != nil && pauseEndsSooner(p.observed, &now) {
		if p.running().WillWrite() == nodepool.Yes {
			return effect{rolls: nodepool.Yes, resume: true, reason: ends + ", and the pending change reaches the nodes"}
		}

		for _, name := range []string{nodepool.UpdatingVersion, nodepool.UpdatingConfig} {
			if c, _ := p.observed.Conditions.Get(name); c.True() {
				return effect{rolls: nodepool.Unknown, reason: ends + ", and condition " + name + " says that a change is pending"}
			}
		}

		if p.old.Rendered() {
			return effect{rolls: nodepool.Unknown, reason: ends + ", and whether a change is pending is unknown: the base has no status"}
		}
	}
	return effect{rolls: nodepool.No, reason: "spec.pausedUntil changes, which does not roll nodes"}
}

// held finds the condition at which the operator's passes end as the base shows it. A
// release that was refused is judged anew.
func (p *pool) held() (nodepool.Block, bool) {
	if p.observed == nil {
		return nodepool.Block{}, false
	}
	b, ok := p.observed.Blocked()
	holds := ok && b.Holds()
	return b, holds && b.Type != "ValidReleaseImage"
}

func (p *pool) kindOfChange() string {
	switch {
	case p.old == nil:
		return "create"
	case same(p.old.Get("spec"), p.object.Get("spec")) && !annotationChanges(p.old, p.object, nodepool.AnnotationProxyImage):
		return "unchanged"
	}
	return "update"
}

func (p *pool) how(template bool) string {
	strategy := poolspec.OwnStrategy(p.object)
	switch {
	case strategy.InPlace() && template:
		return newNodesOnly
	case strategy.InPlace():
		return inPlace
	case strategy.OnDelete():
		return onDelete
	}
	return replace
}

func (p *pool) paused() bool {
	now := nodepool.Pool{Object: p.object, Params: p.parameters}
	return now.Paused()
}

// effects lists what changes, the pool's own fields first.
func (p *pool) effects() []effect {
	refusal := p.releases().Refusal()
	switch {
	case len(p.refused()) > 0:
		return p.rejectedEffects(p.refusedText())
	case p.rejection != "":
		return p.rejectedEffects(p.rejection)
	case refusal != "" && p.clusterCatchesUp():
		return []effect{{rolls: nodepool.Unknown, reason: refusal + ": the pool gets it if the HostedCluster completes its upgrade"}}
	case refusal != "":
		return []effect{{rolls: nodepool.No, reason: refusal + ": the operator stops reconciling the pool"}}
	case len(p.configErrors) > 0:
		return []effect{{rolls: nodepool.No, reason: p.configErrors[0].Message + ": the operator stops reconciling the pool"}}
	case p.unmanaged():
		return []effect{{rolls: nodepool.No, reason: "the operator manages no machines on this platform"}}
	case p.old == nil && p.oldKnown:
		return []effect{{rolls: nodepool.No, reason: "the pool is new: nodes are created, none are replaced"}}
	case p.old == nil:
		return []effect{{rolls: nodepool.Unknown, reason: "whether the pool exists is unknown: the base has no NodePool of its HostedCluster"}}
	}

	var out []effect
	for _, find := range []func() []effect{p.releaseEffects, p.configEffects, p.streamEffects, p.platformEffects, p.otherEffects, p.managementEffects, p.bundleEffects} {
		out = append(out, find()...)
	}

	out = append(out, annotationEffects(p.old, p.object)...)
	return p.againstDeployed(append(out, p.clusterEffects()...))
}

// rejectedEffects are those of a pool whose own change is not applied: changes to its
// HostedCluster and ConfigMaps still reach it.
func (p *pool) rejectedEffects(why string) []effect {
	out := []effect{{rolls: nodepool.No, reason: "the API server rejects the change: " + why}}
	if p.old == nil {
		return out
	}

	stored := *p
	stored.object = p.old
	stored.version = p.before
	stored.rejection = ""
	stored.cluster = p.storedCluster
	stored.configErrors = stored.newConfigErrors()
	return append(out, lists.Filter(stored.effects(), func(e effect) bool { return e.rolls != nodepool.No })...)
}

// unmanaged reports whether the user provisions the machines.
func (p *pool) unmanaged() bool { return !reconcile.ManagesMachines(p.object) }

// releaseEffects compares the version with the one that the nodes were given.
func (p *pool) releaseEffects() []effect {
	const field = "spec.release.image"

	before, held := p.deployedVersion()
	known := before.Known && p.version.Known
	edited := image(p.old) != image(p.object)

	switch {
	case !edited && !p.repairs():
		return nil
	case known && before.Value != p.version.Value:
		return []effect{{rolls: nodepool.Yes, release: true, field: field, reason: fmt.Sprintf("spec.release.image: version %s becomes %s", before.Value, p.version.Value)}}
	case !edited:
		return nil
	case !known:
		return []effect{{rolls: nodepool.Unknown, field: field, reason: "spec.release.image changes, and whether that is another version is unknown"}}
	case held:
		return []effect{{rolls: nodepool.No, release: true, reason: "spec.release.image returns to version " + before.Value + ", which is still deployed"}}
	case p.mayChangeHAProxy():
		return []effect{{rolls: nodepool.Unknown, field: field, reason: "spec.release.image becomes another image of version " + before.Value + ", which rolls nodes if its HAProxy image differs"}}
	}
	return []effect{{rolls: nodepool.No, reason: "spec.release.image changes, but the version stays " + p.version.Value}}
}

// mayChangeHAProxy reports whether another image of the same version can roll the pool.
// The same tag or digest in another repository is a mirror, with the same content.
func (p *pool) mayChangeHAProxy() bool {
	was := image(p.old)
	is := image(p.object)
	if was[strings.LastIndexByte(was, ':')+1:] == is[strings.LastIndexByte(is, ':')+1:] {
		return false
	}
	if g := p.operator().Value; g == nodepool.GenerationB || g == nodepool.GenerationC {
		return false
	}

	source := HAProxySource(p.object, p.cluster.object)
	return source == "release" || source == ""
}

// silent are the fields that never roll nodes; the others have a function of
// their own.
var silent = []string{"replicas", "nodeCount", "autoScaling", "nodeLabels", "taints", "nodeDrainTimeout", "nodeVolumeDetachTimeout", "management"}

// appliedOnce are the silent fields that a Node gets when it joins, and never again.
var appliedOnce = []string{"nodeLabels", "taints"}

// payloadFields reach the nodes through their payload.
var payloadFields = []string{"release", "config", "tuningConfig", "osImageStream"}

var judged = slices.Concat(payloadFields, []string{"platform", "clusterName", "arch"})

// otherEffects are fields without effect, and fields that nothing is known of.
func (p *pool) otherEffects() []effect {
	before := p.old.Get("spec")
	now := p.object.Get("spec")
	var out []effect
	for _, name := range keys(before, now) {
		switch {
		case slices.Contains(judged, name) || same(before.Get(name), now.Get(name)):
		case name == "pausedUntil":
			out = append(out, p.pauseEffect())
		case slices.Contains(appliedOnce, name):
			out = append(out, effect{rolls: nodepool.No, reason: "spec." + name + " changes, which does not roll nodes: only new Nodes get it"})
		case slices.Contains(silent, name):
			out = append(out, effect{rolls: nodepool.No, size: slices.Contains(sizeFields, name), reason: "spec." + name + " changes, which does not roll nodes"})
		default:
			out = append(out, effect{rolls: nodepool.Unknown, field: "spec." + name, reason: "spec." + name + unknownEffect})
		}
	}
	return out
}

// managementEffects are images of the operator's side, which roll nodes under
// generation A only.
func (p *pool) managementEffects() []effect {
	var what []string
	if annotationChanges(p.old, p.object, nodepool.AnnotationProxyImage) {
		what = append(what, "annotation "+nodepool.AnnotationProxyImage+" changes")
	}

	before, now := p.cluster.sides()
	if sharedIngress(before) != sharedIngress(now) {
		what = append(what, "HostedCluster "+p.cluster.object.Name+" joins or leaves the shared ingress, which changes the HAProxy image")
	}

	behindProxy := hosted.ProxiesAPI(before) && hosted.ProxiesAPI(now)
	if behindProxy && controlPlaneImage(before) != controlPlaneImage(now) {
		what = append(what, "the release of HostedCluster "+p.cluster.object.Name+" changes, whose control plane operator image is in the payload behind an HTTPS proxy")
	}
	return lists.Map(what, p.managementEffect)
}

func (p *pool) managementEffect(what string) effect {
	op := p.operator()
	switch op.Value {
	case nodepool.GenerationA:
		return effect{rolls: nodepool.Yes, management: true, reason: what + ": this operator rolls nodes on any payload change"}
	case nodepool.GenerationB, nodepool.GenerationC:
		return effect{rolls: nodepool.No, management: true, reason: what + ": this operator defers that until the next rollout"}
	case nodepool.GenerationBC:
		return effect{rolls: nodepool.Unknown, reason: what + ": the pool's rollout baseline may be left over from an earlier operator, so whether this one defers that is unknown"}
	}
	return effect{rolls: nodepool.Unknown, reason: what + ": whether the operator rolls nodes on that or defers it is unknown"}
}

// clusterEffects are those of the HostedCluster. What proxy and image
// configuration do is the same in every operator generation.
func (p *pool) clusterEffects() []effect {
	out := slices.Concat(p.cluster.effects, p.clusterPauseEffects())
	first := nodepool.Version("4.23.0")
	for _, e := range p.cluster.from423 {
		v := nodepool.Version(p.version.Value)
		switch {
		case v.IsZero():
			e.rolls = nodepool.Unknown
			e.reason += ", which counts from release 4.23 on, and the pool's release is unknown"
		case version.Older(v, first, version.CoreOnly):
			e.rolls = nodepool.No
			e.reason += ", which reaches nodes only from release 4.23 on"
		}
		out = append(out, e)
	}
	return out
}
