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
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// settings are the scalars below a field, by path.
type settings map[string]string

// flatten reads a field as the operator's Go types do: "" and 0 equal absent, except as
// entries of a list or of a map of labels.
func flatten(v model.Value) settings {
	s := settings{}
	s.add("", v, false)
	return s
}

func (s settings) add(path string, v model.Value, keepZero bool) {
	for key, field := range v.Fields() {
		s.add(tree.Join(path, key), field, strings.HasSuffix(path, "nodeSelector") || strings.HasSuffix(path, "matchLabels"))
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

func (s settings) drop(paths ...string) {
	for _, path := range paths {
		maps.DeleteFunc(s, func(key, _ string) bool { return below(key, path) })
	}
}

// only drops a setting unless it has the one value that makes a difference.
func (s settings) only(path, value string) {
	if s[path] != value {
		delete(s, path)
	}
}

func (s settings) fallback(path, value string) {
	if s[path] == "" {
		s[path] = value
	}
}

// fromCluster adds fields of the HostedCluster under their full paths.
func (s settings) fromCluster(hc model.Value, paths ...string) {
	for _, path := range paths {
		s.add(path, hc.Follow(path), false)
	}
}

// changed lists the paths in which two sets of settings differ.
func (s settings) changed(other settings) []string {
	return lists.Filter(lists.Set(slices.AppendSeq(slices.Collect(maps.Keys(s)), maps.Keys(other))), func(key string) bool {
		a, inA := s[key]
		b, inB := other[key]
		return a != b || inA != inB
	})
}

// verdict is Unknown when the settings differ only where a value is not filled in yet.
func (s settings) verdict(other settings) nodepool.Answer {
	out := nodepool.No
	for _, key := range s.changed(other) {
		if !poolspec.OpaqueText(s[key]) && !poolspec.OpaqueText(other[key]) {
			return nodepool.Yes
		}
		out = nodepool.Unknown
	}
	return out
}

func below(path, parent string) bool {
	rest, ok := strings.CutPrefix(path, parent)
	if !ok || rest == "" {
		return ok
	}
	return rest[0] == '.' || rest[0] == '['
}

// template is what decides the hash of the machine template.
func (pl platform) template(block, hc model.Value) settings {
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

// platformEffects compares the machine templates of both sides.
func (p *pool) platformEffects() []effect {
	before := p.old.Get("spec", "platform")
	now := p.object.Get("spec", "platform")
	platformUnknown := p.platformType() == "" || model.HoldsPlaceholder(p.platformType())

	var out []effect
	for _, name := range keys(before, now) {
		a := before.Get(name)
		b := now.Get(name)
		switch {
		case name == "type":
		case platformUnknown || strings.EqualFold(name, p.platformType()):
			out = append(out, p.templateEffects(name, a, b)...)
		case !same(a, b):
			out = append(out, effect{rolls: nodepool.No, reason: "spec.platform." + name + " changes, but the pool's platform is " + p.platformType()})
		}
	}
	return out
}

func (p *pool) templateEffects(name string, before, now model.Value) []effect {
	pl := platforms[name]
	root := "spec.platform." + name
	oldCluster, newCluster := p.cluster.sides()
	was := pl.template(before, oldCluster)
	is := pl.template(now, newCluster)
	var out []effect
	if !maps.Equal(was, is) {
		between := pl.template(before, newCluster)
		if changed := between.changed(is); len(changed) > 0 {
			paths := lists.Map(changed, func(path string) string { return root + "." + path })
			field, cause := templateCause(root, before, now, paths)
			out = append(out, effect{rolls: between.verdict(is), template: true, field: field, reason: cause})
		}

		if changed := was.changed(between); len(changed) > 0 {
			field, cause := templateCause("spec", oldCluster.Get("spec"), newCluster.Get("spec"), changed)
			out = append(out, effect{rolls: was.verdict(between), template: true, field: field, reason: "HostedCluster " + p.cluster.object.Name + ": " + cause})
		}
	}

	for _, key := range keys(before, now) {
		switch {
		case same(before.Get(key), now.Get(key)):
		case !slices.Contains(pl.fields, key):
			out = append(out, effect{rolls: nodepool.Unknown, template: true, field: root + "." + key, reason: root + "." + key + unknownEffect})
		case slices.Contains(pl.ignored, key) && p.olderOperator(pl.ignoredSince) != "":
			reason := root + "." + key + " changes, which " + p.olderOperator(pl.ignoredSince) + " may hash into the machine template"
			out = append(out, effect{rolls: nodepool.Unknown, template: true, field: root + "." + key, reason: reason})
		case maps.Equal(was, is):
			out = append(out, effect{rolls: nodepool.No, reason: root + "." + key + " changes, but the hash of the machine template does not"})
		}
	}
	return out
}

// olderOperator names the operator if the input shows one before a release, and is "" otherwise.
func (p *pool) olderOperator(release string) string {
	if release == "" {
		return ""
	}

	shown := lists.Filter([]*model.Snapshot{p.sides.base, p.sides.fresh}, func(s *model.Snapshot) bool { return s != nil })
	running := install.ReleaseOf("hypershift", shown...).Version
	if running.IsZero() || !version.Older(running, version.Read(release), version.CoreOnly) {
		return ""
	}
	return "an operator before v" + release
}

// templateCause names the edited fields behind the changed settings, and returns the first of them.
func templateCause(root string, before, now model.Value, changed []string) (field, cause string) {
	const consequence = ", and with it the machine template"
	behind := lists.Filter(edits(root, before, now), func(e edit) bool {
		return slices.ContainsFunc(changed, func(path string) bool { return below(path, e.path) })
	})
	if len(behind) == 0 {
		return root, root + " changes" + consequence
	}
	causes := lists.Map(behind, func(e edit) string { return differs(e.path, e.before, e.now) })
	return behind[0].path, strings.Join(causes, ", ") + consequence
}
