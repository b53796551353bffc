package predict

import (
	"maps"
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/install"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/version"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/wording"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// The operator builds a machine template from the NodePool's spec.platform and a few fields of the
// HostedCluster, and replaces the machines when its hash changes. A field of spec.platform.aws, say, is:
//
//   - hashed, like instanceType, so that an edit rolls the pool;
//   - ignored, like resourceTags, although an older operator may still hash it;
//   - or not in the table of platforms, so that the effect of an edit is unknown.

func (p *pool) platformType() string { return p.after.Find("spec", "platform", "type").Text() }

// platformEffects returns what the edits of spec.platform do to the pool's nodes.
func (p *pool) platformEffects() []effect {
	before := p.before.Get("spec", "platform")
	now := p.after.Get("spec", "platform")
	platformUnknown := p.platformType() == "" || model.ContainsVariable(p.platformType())

	var out []effect
	for _, name := range sortedKeyUnion(before, now) {
		oldBlock, newBlock := before.Get(name), now.Get(name)
		switch {
		case name == "type": // immutable, and checked elsewhere
		case platformUnknown || strings.EqualFold(name, p.platformType()):
			out = append(out, p.templateEffects(name, oldBlock, newBlock)...)
		case !equalValues(oldBlock, newBlock):
			out = append(out, noRollout("spec.platform."+name+" changes, but the pool's platform is "+p.platformType()))
		}
	}
	return out
}

// templateEffects returns what the edits of spec.platform.NAME and of the HostedCluster do to the
// pool's nodes through its machine template.
func (p *pool) templateEffects(name string, before, now model.Value) []effect {
	pl := platforms[name]
	block := fieldEdit{path: "spec.platform." + name, before: before, now: now}
	oldCluster, newCluster := p.cluster.beforeAndAfter()
	// Settings map paths to values, with the operator's defaults filled in, such as rootVolume.type=gp3.
	oldSettings := p.withArchitectureSelector(pl.hashedSettings(before, oldCluster))
	newSettings := p.withArchitectureSelector(pl.hashedSettings(now, newCluster))
	hashChanges := !maps.Equal(oldSettings, newSettings)

	var out []effect
	if hashChanges {
		// Apply the HostedCluster's edits first and then the NodePool's, to see which causes each difference.
		afterClusterEdits := p.withArchitectureSelector(pl.hashedSettings(before, newCluster))
		out = append(p.hashedPoolEdits(block, afterClusterEdits, newSettings), p.hashedClusterEdits(oldSettings, afterClusterEdits)...)
	}
	return slices.Concat(out, p.ignoredClusterEdits(pl, block.path), p.unhashedPoolEdits(pl, block, hashChanges))
}

func (p *pool) hashedPoolEdits(block fieldEdit, from, to templateSettings) []effect {
	changed := lists.Map(from.differingPaths(to), func(path string) string { return block.path + "." + path })
	if len(changed) == 0 {
		return nil
	}
	rolls := from.differFrom(to) // Unknown if only encrypted values or placeholders differ
	return []effect{templateEffect(rolls, p.after, block, changed)}
}

func (p *pool) hashedClusterEdits(from, to templateSettings) []effect {
	changed := from.differingPaths(to)
	if len(changed) == 0 {
		return nil
	}
	oldCluster, newCluster := p.cluster.beforeAndAfter()
	spec := fieldEdit{path: "spec", before: oldCluster.Get("spec"), now: newCluster.Get("spec")}
	rolls := from.differFrom(to)
	return []effect{p.cluster.withClusterPrefix(templateEffect(rolls, p.cluster.after, spec, changed))}
}

// ignoredClusterEdits covers the ignored fields that the HostedCluster has too, such as resourceTags. An
// older operator hashes them there as well.
func (p *pool) ignoredClusterEdits(pl platform, blockPath string) []effect {
	oldCluster, newCluster := p.cluster.beforeAndAfter()
	var out []effect
	for _, key := range pl.ignored {
		path := blockPath + "." + key
		edited := !equalValues(oldCluster.Follow(path), newCluster.Follow(path))
		if edited && p.operatorIsOlderThan(pl.ignoredSince) {
			out = append(out, p.cluster.withClusterPrefix(mayChangeTemplate(p.cluster.after, path, olderOperatorMayRoll.With(path, pl.ignoredSince))))
		}
	}
	return out
}

// unhashedPoolEdits explains the NodePool's edits that the hashed settings do not show.
func (p *pool) unhashedPoolEdits(pl platform, block fieldEdit, hashChanges bool) []effect {
	var out []effect
	for _, key := range sortedKeyUnion(block.before, block.now) {
		path := block.path + "." + key
		switch {
		case equalValues(block.before.Get(key), block.now.Get(key)): // not edited
		case !slices.Contains(pl.fields, key):
			out = append(out, mayChangeTemplate(p.after, path, fieldHasUnknownEffect.With(path)))
		case slices.Contains(pl.ignored, key) && p.operatorIsOlderThan(pl.ignoredSince):
			out = append(out, mayChangeTemplate(p.after, path, olderOperatorMayRoll.With(path, pl.ignoredSince)))
		case !hashChanges:
			out = append(out, noRollout(path+" changes, but the hash of the machine template does not"))
		}
	}
	return out
}

// mayChangeTemplate returns the effect of an edited field of o that the operator may or may not hash.
func mayChangeTemplate(o *model.Object, path string, reason wording.Reason) effect {
	return effect{rolls: nodepool.Unknown, kind: templateEdit, field: path, edits: editAt(o, fieldAt(o.Value, path)), reason: reason}
}

// operatorIsOlderThan reports whether the input shows a HyperShift operator before a release, which may be "".
func (p *pool) operatorIsOlderThan(release string) bool {
	if release == "" {
		return false
	}

	shown := lists.Filter([]*model.Snapshot{p.snapshots.base, p.snapshots.manifests}, func(s *model.Snapshot) bool { return s != nil })
	running := install.ReleaseOf(install.HyperShift, shown...).Version
	return !running.IsZero() && version.Older(running, version.ParseOrZero(release), version.CoreOnly)
}

// templateEffect returns the effect of changed template settings, with the edited fields behind them.
// block is the part of the object o that the settings come from.
func templateEffect(rolls nodepool.Answer, o *model.Object, block fieldEdit, changed []string) effect {
	responsible := lists.Filter(fieldEdits(block.path, block.before, block.now), func(e fieldEdit) bool {
		return slices.ContainsFunc(changed, func(path string) bool { return isAtOrBelow(path, e.path) })
	})
	if len(responsible) == 0 {
		return effect{rolls: rolls, kind: templateEdit, field: block.path, edits: editAt(o, block.now), reason: blockChangesTemplate.With(block.path)}
	}
	return effect{rolls: rolls, kind: templateEdit, field: responsible[0].path, edits: editsWithValues(o, responsible...), reason: whichChangesTemplate}
}
