package evaluate

import (
	"cmp"
	"path"
	"regexp"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout/upgrade"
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

// versionPaths are the fields in which pools, control planes and Clusters ask for a version.
var versionPaths = [][]string{
	{"spec", "template", "spec", "version"},
	{"spec", "version"},
	{"spec", "topology", "version"},
	{"spec", "kubernetesVersion"},
	{"spec", "controlPlaneVersion"},
	{"spec", "distributionVersion"},
	{"spec", "agentConfig", "version"},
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
	for _, keys := range versionPaths {
		if v := o.Find(keys...); v.Exists() {
			return versionIn(poolspec.Text(v))
		}
	}
	return writtenVersion{}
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

// topologyPool is an entry of a topology, as in "MachineDeployment/gpu". It is empty for the control plane.
type topologyPool string

func topologyPoolOf(kind, entry string) topologyPool {
	if entry == "" {
		return ""
	}
	return topologyPool(kind + "/" + entry)
}

// plannedVersion is what the upgrade plan of a Cluster does to the version of one pool.
type plannedVersion struct {
	version poolplan.VersionChange
	// held says what the upgrade waits for. isWithheld is true if the pool keeps its version for that reason.
	held       string
	isWithheld bool
}

// versionInTopology asks the upgrade plan, which knows pins and annotations. If that does not mention the pool, as
// for a refused change, the versions are those that the manifests ask for.
func (p *planner) versionInTopology(r *rollout.Rollout, compared size.Comparison) plannedVersion {
	cluster := verdict.ClusterOf(r)
	judged, isJudged := p.topologies[cluster]
	hasPins := isJudged && judged.Profile != topology.Released
	requested := compareVersions(requestedVersion(compared.Before, hasPins), requestedVersion(compared.After, hasPins))
	if !isJudged || judged.Refused && judged.Stuck == "" || len(judged.Plan)+len(judged.Stays) == 0 || compared.Before.Object == nil {
		return plannedVersion{version: requested}
	}

	if p.upgrades[cluster] == nil {
		p.upgrades[cluster] = plannedVersions(judged)
	}
	planned, isPlanned := p.upgrades[cluster][topologyPoolOf(r.Kind, r.Pool)]
	switch {
	case !isPlanned:
		return plannedVersion{version: requested}
	case planned.isWithheld && !changesTopologyVersion(compared):
		planned.isWithheld = false // An earlier change left the pool behind.
	case planned.version.From == "" && !planned.isWithheld && requested.Changes:
		planned.version.From = requested.From
	}
	return planned
}

func changesTopologyVersion(compared size.Comparison) bool {
	return compareVersions(writtenVersionOf(compared.Before.Object), writtenVersionOf(compared.After.Object)).Changes
}

func requestedVersion(d size.Definition, hasPins bool) writtenVersion {
	if pin := d.Entry.Find("version"); hasPins && pin.Exists() {
		return versionIn(pin.Text())
	}
	return writtenVersionOf(d.Object)
}

func plannedVersions(c upgrade.Judged) map[topologyPool]plannedVersion {
	held := ""
	for key := range c.New.Find("metadata", "annotations").Fields() {
		if poolspec.IsUpgradeHook(key) {
			held = "an annotation of the Cluster holds back the upgrade"
		}
	}
	if c.Stalled != "" {
		held = cmp.Or(held, "the upgrade stops before it reaches this version")
	}

	out := map[topologyPool]plannedVersion{}
	for _, owner := range c.Owners() {
		if owner.Rolls {
			out[topologyPoolOf(owner.Kind, owner.Pool)] = plannedVersion{version: compareVersions(versionIn(owner.From), versionIn(owner.To)), held: held}
		}
	}
	for _, stay := range c.Stays {
		version := ""
		if !stay.Version.IsZero() {
			version = stay.Version.String()
		}
		why := "the pool is pinned"
		if stay.Uncertain {
			why += ", but Cluster API may ignore the pin"
		} else if stay.Why != "pinned" {
			why = "the annotation " + path.Base(stay.Why) + " holds back its upgrade"
		}
		out[topologyPool(stay.Pool)] = plannedVersion{version: poolplan.VersionChange{From: version, To: version}, held: why, isWithheld: true}
	}
	return out
}
