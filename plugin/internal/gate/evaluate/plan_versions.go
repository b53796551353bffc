package evaluate

import (
	"cmp"
	"regexp"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/topology"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/poolspec"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/wellknown"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/evaluate/internal/size"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/poolplan"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/verdict"
)

// writtenVersion is a version in a manifest. shown is empty if the text is a variable, a digest or a ciphertext.
type writtenVersion struct{ text, shown string }

var plainVersion = regexp.MustCompile(`^v?\d+(\.\d+)*([-+][\w.+-]+)?$`)

func versionIn(text string) writtenVersion {
	return writtenVersion{text: text, shown: plainVersion.FindString(text)}
}

func compareVersions(before, after writtenVersion) poolplan.VersionChange {
	change := poolplan.VersionChange{From: before.shown, To: after.shown, Changes: before.text != after.text}
	if before.shown != "" && after.shown != "" { // An image may move to a mirror, and webhooks add the "v".
		change.Changes = strings.TrimPrefix(before.shown, "v") != strings.TrimPrefix(after.shown, "v")
	}
	return change
}

// writtenVersionOf reads the version of an object, which may be nil.
func writtenVersionOf(o *model.Object) writtenVersion {
	if o == nil {
		return writtenVersion{}
	}
	if o.Group() == wellknown.HyperShiftGroup {
		image := cmp.Or(o.Find("spec", "controlPlaneRelease", "image").Text(), o.Find("spec", "release", "image").Text())
		return writtenVersion{text: image, shown: nodepool.TagVersion(image)}
	}
	return versionIn(poolspec.Text(poolspec.RequestedVersion(o)))
}

// versionOf also reads the infrastructure of a MachinePool in the same state, because ROSA has the version there.
func (p *planner) versionOf(pool *model.Object, state *model.Snapshot) writtenVersion {
	own := writtenVersionOf(pool)
	if own.text != "" || pool == nil || pool.GroupKind() != model.MachinePoolKind {
		return own
	}
	ref := pool.Find("spec", "template", "spec", "infrastructureRef")
	infrastructure := model.Reference{GroupKind: model.RefKind(ref), Namespace: pool.Namespace, Name: ref.Find("name").Text()}
	return writtenVersionOf(cmp.Or(state.Find(infrastructure), p.mgmt.Latest(infrastructure)))
}

// requestedVersions compares the versions that the manifests ask for.
func (p *planner) requestedVersions(r *rollout.Rollout, compared size.Comparison) poolplan.VersionChange {
	if !isWrittenInCluster(r) {
		return compareVersions(p.versionOf(compared.Before.Object, p.mgmt.Base), p.versionOf(compared.After.Object, p.mgmt.Desired))
	}
	judged, isJudged := p.holds.topologies[verdict.ClusterOf(r)]
	requested := func(d size.Definition) writtenVersion {
		if pin := d.Entry.Find("version"); isJudged && judged.Profile != topology.Released && pin.Exists() {
			return versionIn(pin.Text())
		}
		return writtenVersionOf(d.Object)
	}
	return compareVersions(requested(compared.Before), requested(compared.After))
}

func changesTopologyVersion(compared size.Comparison) bool {
	return compareVersions(writtenVersionOf(compared.Before.Object), writtenVersionOf(compared.After.Object)).Changes
}
