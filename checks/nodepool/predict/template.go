package predict

import (
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/install"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/poolspec"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/tree"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/version"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/wording"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// templateSettings has the scalar values below a field by path, such as "rootVolume.size". It is used
// to predict whether the hash of a machine template changes.
type templateSettings map[string]string

// flatten reads a field as the operator's Go types do: "" and 0 equal absent, except as
// entries of a list or of a map of labels.
func flatten(v model.Value) templateSettings {
	s := templateSettings{}
	s.add("", v, false)
	return s
}

// add records the scalar values at and below path. It skips "" and 0 unless keepZero is true.
func (s templateSettings) add(path string, v model.Value, keepZero bool) {
	isLabelMap := strings.HasSuffix(path, "nodeSelector") || strings.HasSuffix(path, "matchLabels")
	for key, field := range v.Fields() {
		s.add(tree.Join(path, key), field, isLabelMap)
	}

	for i, item := range v.Items() {
		s.add(fmt.Sprintf("%s[%d]", path, i), item, true)
	}

	n, integer := v.Int()
	zeroNumber := integer && n == 0
	zero := v.Text() == "" || zeroNumber
	if keepZero || !zero {
		s[path] = poolspec.Text(v)
	}
}

func (s templateSettings) drop(paths ...string) {
	for _, path := range paths {
		maps.DeleteFunc(s, func(key, _ string) bool { return isAtOrBelow(key, path) })
	}
}

// dropUnless drops a setting unless it has the only value that affects the hash.
func (s templateSettings) dropUnless(path, value string) {
	if s[path] != value {
		delete(s, path)
	}
}

func (s templateSettings) setDefault(path, value string) {
	if s[path] == "" {
		s[path] = value
	}
}

// addClusterFields adds fields of the HostedCluster under their full paths.
func (s templateSettings) addClusterFields(hc model.Value, paths ...string) {
	for _, path := range paths {
		s.add(path, hc.Follow(path), false)
	}
}

func (s templateSettings) differingPaths(other templateSettings) []string {
	return lists.Filter(lists.SortedUnique(slices.AppendSeq(slices.Collect(maps.Keys(s)), maps.Keys(other))), func(key string) bool {
		a, inA := s[key]
		b, inB := other[key]
		return a != b || inA != inB
	})
}

// differFrom returns whether the settings differ. It returns Unknown if they differ only in values that
// are encrypted or placeholders.
func (s templateSettings) differFrom(other templateSettings) nodepool.Answer {
	out := nodepool.No
	for _, key := range s.differingPaths(other) {
		if !poolspec.IsUnknownText(s[key]) && !poolspec.IsUnknownText(other[key]) {
			return nodepool.Yes
		}
		out = nodepool.Unknown
	}
	return out
}

func isAtOrBelow(path, parent string) bool {
	rest, ok := strings.CutPrefix(path, parent)
	if !ok || rest == "" {
		return ok
	}
	return rest[0] == '.' || rest[0] == '['
}

// hashedSettings returns the settings that determine the hash of the machine template: the platform's
// known fields (pl.fields), except those that the operator does not hash (pl.ignored). block is
// spec.platform.NAME, and hc is the HostedCluster.
func (pl platform) hashedSettings(block, hc model.Value) templateSettings {
	s := flatten(block)
	for key := range block.Fields() {
		if !slices.Contains(pl.fields, key) {
			s.drop(key)
		}
	}

	s.drop(pl.ignored...)
	if pl.normalize != nil {
		pl.normalize(s, block, hc)
	}
	return s
}

func (p *pool) platformType() string { return p.object.Find("spec", "platform", "type").Text() }

// platformEffects returns what the edits of spec.platform do to the pool's nodes.
func (p *pool) platformEffects() []effect {
	before := p.old.Get("spec", "platform")
	now := p.object.Get("spec", "platform")
	platformUnknown := p.platformType() == "" || model.ContainsVariable(p.platformType())

	var out []effect
	for _, name := range sortedKeyUnion(before, now) {
		a := before.Get(name)
		b := now.Get(name)
		switch {
		case name == "type": // immutable, and checked elsewhere
		case platformUnknown || strings.EqualFold(name, p.platformType()):
			out = append(out, p.templateEffects(name, a, b)...)
		case !equalValues(a, b):
			out = append(out, effect{rolls: nodepool.No, reason: wording.Unstored("spec.platform." + name + " changes, but the pool's platform is " + p.platformType())})
		}
	}
	return out
}

// templateEffects returns what the edits of spec.platform.NAME and of the HostedCluster do to the
// pool's nodes through its machine template.
func (p *pool) templateEffects(name string, before, now model.Value) []effect {
	pl := platforms[name]
	root := "spec.platform." + name
	oldCluster, newCluster := p.cluster.beforeAndAfter()
	oldSettings := pl.hashedSettings(before, oldCluster)
	newSettings := pl.hashedSettings(now, newCluster)
	var out []effect
	if !maps.Equal(oldSettings, newSettings) {
		// Apply the HostedCluster's edits alone, to attribute each difference to the cluster or to the
		// pool.
		afterClusterEdits := pl.hashedSettings(before, newCluster)
		if changed := afterClusterEdits.differingPaths(newSettings); len(changed) > 0 {
			paths := lists.Map(changed, func(path string) string { return root + "." + path })
			out = append(out, templateEffect(afterClusterEdits.differFrom(newSettings), p.object, fieldEdit{root, before, now}, paths))
		}

		if changed := oldSettings.differingPaths(afterClusterEdits); len(changed) > 0 {
			spec := fieldEdit{"spec", oldCluster.Get("spec"), newCluster.Get("spec")}
			out = append(out, p.cluster.named(templateEffect(oldSettings.differFrom(afterClusterEdits), p.cluster.object, spec, changed)))
		}
	}

	// An older operator hashes the same fields of the HostedCluster, too.
	for _, key := range pl.ignored {
		path := root + "." + key
		if equalValues(oldCluster.Follow(path), newCluster.Follow(path)) {
			continue
		}
		if p.operatorIsOlderThan(pl.ignoredSince) {
			out = append(out, p.cluster.named(mayChangeTemplate(p.cluster.object, path, olderOperatorMayRoll.With(path, pl.ignoredSince))))
		}
	}

	for _, key := range sortedKeyUnion(before, now) {
		path := root + "." + key
		switch {
		case equalValues(before.Get(key), now.Get(key)): // not edited
		case !slices.Contains(pl.fields, key):
			out = append(out, mayChangeTemplate(p.object, path, fieldHasUnknownEffect.With(path)))
		case slices.Contains(pl.ignored, key) && p.operatorIsOlderThan(pl.ignoredSince):
			out = append(out, mayChangeTemplate(p.object, path, olderOperatorMayRoll.With(path, pl.ignoredSince)))
		case maps.Equal(oldSettings, newSettings):
			out = append(out, effect{rolls: nodepool.No, reason: wording.Unstored(path + " changes, but the hash of the machine template does not")})
		}
	}
	return out
}

// mayChangeTemplate returns the effect of an edited field of o that the operator may or may not hash.
func mayChangeTemplate(o *model.Object, path string, reason wording.Reason) effect {
	return effect{rolls: nodepool.Unknown, onlyTemplate: true, field: path, edits: editAt(o, fieldAt(o.Value, path)), reason: reason}
}

// operatorIsOlderThan reports whether the input shows a HyperShift operator before a release, which may be "".
func (p *pool) operatorIsOlderThan(release string) bool {
	if release == "" {
		return false
	}

	shown := lists.Filter([]*model.Snapshot{p.sides.base, p.sides.head}, func(s *model.Snapshot) bool { return s != nil })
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
		return effect{rolls: rolls, onlyTemplate: true, field: block.path, edits: editAt(o, block.now), reason: blockChangesTemplate.With(block.path)}
	}
	return effect{rolls: rolls, onlyTemplate: true, field: responsible[0].path, edits: listedEdits(o, responsible...), reason: whichChangesTemplate}
}
