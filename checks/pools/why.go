package pools

import (
	"maps"
	"slices"
	"strings"
	"time"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout/engine"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/version"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// explain lists the fields for which machines are replaced.
func (p *Pool) explain(list []engine.Difference) {
	for _, d := range list {
		c := p.cause(d)
		if ref, ok := templateOf(d.Path); ok {
			c.Via = p.contents(ref, d)
		}
		p.Why = append(p.Why, c)
	}
}

// templateOf is the reference whose name a path leads to.
func templateOf(path string) (ref string, ok bool) {
	ref, ok = strings.CutSuffix(path, ".name")
	return ref, ok && strings.HasSuffix(ref, "Ref")
}

func (p *Pool) cause(d engine.Difference) Cause {
	c := causeAt(p.Object, d.Path)
	c.From = d.From
	c.To = d.To
	c.AskedBy = p.askedBy(d.Path)
	return c
}

// askedBy is who wrote a version to the Cluster whose topology the pool is part of; nil
// when that is not recorded. Other fields come from classes and variables together.
func (p *Pool) askedBy(path string) *Editor {
	hasTopology := p.owner != nil && p.owner.Get("spec", "topology").Exists()
	if !hasTopology || !strings.HasSuffix(path, "spec.version") {
		return nil
	}
	if pin := p.pin(); pin.Exists() {
		return editor(p.owner, pin.Path())
	}
	return editor(p.owner, "spec.topology.version")
}

// olderNames are fields that have another place in v1beta1 than where the engine
// names them.
var olderNames = strings.NewReplacer(
	"spec.machineTemplate.spec.infrastructureRef", "spec.machineTemplate.infrastructureRef",
	"spec.rollout.after", "spec.rolloutAfter", "spec.rollout.before", "spec.rolloutBefore",
)

// follow finds a field in an object of either API version.
func follow(o *model.Object, path string) model.Value {
	if v := o.Follow(path); v.Present() {
		return v
	}
	return o.Follow(olderNames.Replace(path))
}

// contents are the fields in which the templates of both names differ, where the
// input holds both.
func (p *Pool) contents(path string, d engine.Difference) []string {
	gk := model.RefKind(follow(p.Object, path))
	old, found := p.fleet.Get(gk, p.Namespace, d.From)
	wanted, both := p.fleet.Get(gk, p.Namespace, d.To)
	if !found || !both {
		return nil
	}
	return contentDifferences(old, wanted)
}

// contentDifferences are the fields in which two templates differ. Their values can
// hold secrets.
func contentDifferences(old, wanted *model.Object) []string {
	list := engine.Differences("spec", all(old)["spec"], all(wanted)["spec"])
	return lists.Map(list, func(d engine.Difference) string { return d.Path })
}

// editor is who manages a field, and wrote the object last; nil when that is not
// recorded.
func editor(o *model.Object, path string) *Editor {
	var out *Editor
	for _, entry := range o.Get("metadata", "managedFields").Items() {
		if entry.Get("subresource").Text() != "" {
			continue
		}

		fields := entry.Get("fieldsV1")
		if !manages(fields, path) && !manages(fields, olderNames.Replace(path)) {
			continue
		}

		e := &Editor{Manager: entry.Get("manager").Text(), At: entry.Get("time").Text()}
		if out == nil || e.At > out.At {
			out = e
		}
	}
	return out
}

// manages follows a path as far as a field manager knows it: what is below a
// field without further ones belongs to that field.
func manages(fields model.Value, path string) bool {
	for key := range strings.SplitSeq(path, ".") {
		key, _, item := strings.Cut(key, "[")
		next := fields.Get("f:" + key)
		if !next.Present() {
			return false
		}
		if item || next.Blank() {
			return true
		}
		fields = next
	}
	return true
}

// versions counts machines by version, the oldest first.
func versions(count map[string]int) []Running {
	out := []Running{}
	for _, text := range slices.Sorted(maps.Keys(count)) {
		if count[text] > 0 {
			out = append(out, Running{text, count[text]})
		}
	}

	slices.SortStableFunc(out, func(a, b Running) int {
		x := version.Read(a.Version)
		y := version.Read(b.Version)
		switch {
		case version.Older(x, y, version.Plain):
			return -1
		case version.Older(y, x, version.Plain):
			return 1
		}
		return 0
	})
	return out
}

func made(o *model.Object) time.Time { return o.Get("metadata", "creationTimestamp").Time() }
