package compare

import (
	"regexp"
	"slices"
	"strings"
	"sync"

	"go.yaml.in/yaml/v3"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout/engine"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/mask"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// maxEdits bounds how many edits are taken back one by one; of more, each object
// is named as a whole.
const maxEdits = 40

// source is a part of an object that a topology is made from, with what changed in it.
type source struct {
	old, new *model.Object
	part     []string
	edits    []edit
}

// changedSources keeps the sources that have edits, and fills those in.
func changedSources(all ...source) []source {
	return lists.Pick(all, func(s source) (source, bool) {
		if s.old == nil || s.old == s.new {
			return s, false
		}
		var err error
		s.old = InVersionOf(s.old, s.new)
		s.edits, err = edits(s.old.Get(s.part...), s.new.Get(s.part...))
		return s, err == nil && len(s.edits) > 0
	})
}

// suspect is an edit that may be the cause of a rollout.
type suspect struct {
	cause Cause
	// reverted is the new side without the edit, nil if that cannot be read.
	reverted func() *world
}

func (t *topology) suspects(sources []source) []suspect {
	var out []suspect
	after := t.assessment.after
	for _, s := range sources {
		for i, e := range s.edits {
			if !e.followed && len(out) < maxEdits {
				out = append(out, suspect{t.cause(s, e), sync.OnceValue(func() *world { return s.revert(after, i) })})
			}
		}
	}
	return out
}

// clusterSuspects include labels and annotations, which patches may read.
func (t *topology) clusterSuspects() []suspect {
	if identical(t.old, t.new) {
		return nil
	}
	return t.suspects(changedSources(
		source{old: t.old, new: t.new, part: []string{"spec"}},
		source{old: t.old, new: t.new, part: []string{"metadata", "labels"}},
		source{old: t.old, new: t.new, part: []string{"metadata", "annotations"}},
	))
}

// classSuspects are the edits of the class and its templates. All its Clusters share them.
func (t *topology) classSuspects() []suspect {
	b := t.after.blueprint
	if b == nil {
		return nil
	}

	b.compared.Do(func() {
		sources := changedSources(lists.Map(b.uses, func(o *model.Object) source {
			return source{old: t.before.find(o.GroupKind(), o.Namespace, o.Name), new: o, part: []string{"spec"}}
		})...)
		if len(sources) > 0 && sources[0].new == b.class {
			sources = append(sources, t.successors(sources[0])...)
		}
		b.suspects = t.suspects(sources)
	})
	return b.suspects
}

// revert returns a side without one of the source's edits.
func (s source) revert(w *world, i int) *world {
	part, err := without(s.old.Get(s.part...), s.new.Get(s.part...), i)
	data, read := object(s.new)
	if err != nil || read != nil {
		return nil
	}

	holder := data
	for _, field := range s.part[:len(s.part)-1] {
		holder, _ = holder[field].(engine.Object)
	}

	holder[s.part[len(s.part)-1]] = part
	return w.with(s.new, data)
}

// trial is the new side with one edit taken back.
type trial struct {
	cause Cause
	view  view
	// holds are the pools that stay deferred without the edit.
	holds map[madeKey]bool
}

// trials are made once for all pools.
func (t *topology) trials() []trial {
	if t.tried {
		return t.tries
	}

	t.tried = true
	suspects := slices.Concat(t.clusterSuspects(), t.classSuspects())
	if len(suspects) == 1 {
		t.tries = []trial{{cause: suspects[0].cause}} // nothing else can be the cause
	} else {
		t.tries = lists.Map(suspects[:min(len(suspects), maxEdits)], t.undo)
	}
	return t.tries
}

func (t *topology) undo(s suspect) trial {
	v := view{world: s.reverted(), cluster: t.new, versions: t.after.versions, twins: t.after.twins, unpatched: t.after.unpatched}
	out := trial{cause: s.cause}
	if v.world == nil {
		return out
	}

	class := classOf(t.new)
	if data, edited := v.instead[t.new]; edited {
		c, err := rewritten(t.new, data)
		if err != nil {
			return out
		}
		class = classOf(c)
		v.versions = t.kept(c)
		out.holds = deferred(c)
	}

	v.blueprint = v.world.blueprint(class)
	v.generate()
	out.view = v
	return out
}

// InVersionOf is the old object in the API version of the new one, so that what only moved
// between versions is no edit.
func InVersionOf(old, changed *model.Object) *model.Object {
	if old.Version() == changed.Version() {
		return old
	}

	data, err := object(old)
	if err != nil {
		return old
	}
	if data, err = engine.InVersion(data, changed.APIVersion); err != nil {
		return old
	}

	out, err := rewritten(old, data)
	if err != nil {
		return old
	}
	return out
}

// rewritten is an object with other content.
func rewritten(o *model.Object, data engine.Object) (*model.Object, error) {
	var node yaml.Node
	if err := node.Encode(data); err != nil {
		return nil, err
	}
	out := model.NewObject(&node, o.Origin)
	out.Namespace = o.Namespace
	return out, nil
}

// causes are the edits without which the pool would be made another way, so that
// its machines would be replaced for them alone. Where none is, because several
// have the same effect, all count.
func (t *topology) causes(p *pool) []Cause {
	after, _ := t.after.made(p.key)
	out := []Cause{}
	all := []Cause{}
	for _, try := range t.trials() {
		all = append(all, try.cause)
		without, ok := try.view.made(p.key)
		if !ok {
			continue
		}

		reasons, err := p.replaces(without, after)
		if err != nil {
			continue
		}

		replaces := reasons.Replace != "" || !reasons.Due.IsZero()
		releases := t.released[p.key] && try.holds[p.key]
		leavesUnknown := p.Rolls == Unknown && reasons.Unsure != ""
		rolls := replaces || releases
		if rolls || leavesUnknown {
			out = append(out, try.cause)
		}
	}

	if len(out) == 0 {
		return all
	}

	// One of several references that moved to another API version together seems to
	// decide when it is taken back alone.
	moved := func(c Cause) bool { return strings.HasSuffix(c.Path, ".apiVersion") }
	return slices.Concat(lists.Filter(out, func(c Cause) bool { return !moved(c) }), lists.Filter(out, moved))
}

// side is the object that has the place of an edit.
func (s source) side(e edit) *model.Object {
	if e.new.Present() {
		return s.new
	}
	return s.old
}

// cause is an edit without the content of first boots.
func (s source) cause(e edit) Cause {
	e = e.narrowed()
	c := Cause{Path: e.value().Path(), Position: s.new.At(e.at)}
	side := s.side(e)
	c.Field = keyedPath(side, c.Path)
	if mask.Described(s.new.Group(), s.new.Kind, c.Path) || forBootstrap(item(side, "patches", c.Path)) {
		c.From = hidden(e.old)
		c.To = hidden(e.new)
		return c
	}

	variable := item(side, "variables", c.Path).Get("name").Text()
	c.From = shown(e.old, variable)
	c.To = shown(e.new, variable)
	return c
}

// cause says how an edit arrives at the machines.
func (t *topology) cause(s source, e edit) Cause {
	c := s.cause(e)
	side := s.side(e.narrowed())
	if t.after.blueprint == nil {
		return c
	}

	class := t.after.blueprint.class
	title := "ClusterClass " + class.Namespace + "/" + class.Name
	if patch := item(side, "patches", c.Path); patch.Present() {
		c.Via = []string{title + " patch " + quote(patch.Get("name").Text())}
	} else if name := item(side, "variables", c.Path).Get("name").Text(); name != "" {
		c.Via = append([]string{"variable " + name}, users(class, title, name)...)
	}
	return c
}

// forBootstrap reports whether a patch may write bootstrap content.
func forBootstrap(patch model.Value) bool {
	for _, d := range patch.Get("definitions").Items() {
		group := model.GroupOf(d.Get("selector", "apiVersion").Text())
		if strings.HasPrefix(group, "bootstrap.") || strings.HasPrefix(group, "controlplane.") {
			return true
		}
	}
	return false
}

func quote(s string) string { return `"` + s + `"` }

// item is the innermost entry of a list with the given name that a path is in,
// wherever the list stands; absent when it is in none.
func item(o *model.Object, list, path string) model.Value {
	i := strings.LastIndex(path, list+"[")
	if i < 0 {
		i = strings.LastIndex(path, "overrides[")
		if i < 0 || list != "variables" {
			return model.Value{}
		}
	}
	end := strings.IndexByte(path[i:], ']')
	return o.Follow(path[:i+end+1])
}

// users are the patches that use a variable.
func users(class *model.Object, title, name string) []string {
	in := regexp.MustCompile(`\.` + regexp.QuoteMeta(name) + `\b`)
	return lists.Pick(class.Get("spec", "patches").Items(), func(patch model.Value) (string, bool) {
		return title + " patch " + quote(patch.Get("name").Text()), mentions(patch, name, in)
	})
}

func mentions(v model.Value, name string, in *regexp.Regexp) bool {
	for key, field := range v.Fields() {
		refersToIt := key == "variable" && strings.HasPrefix(field.Text()+".", name+".")
		if refersToIt || in.MatchString(field.Text()) {
			return true
		}
		if mentions(field, name, in) {
			return true
		}
	}
	return slices.ContainsFunc(v.Items(), func(item model.Value) bool { return mentions(item, name, in) })
}

// NamedItem is the item of a list with a name, class or position.
func NamedItem(list model.Value, name string) model.Value {
	for _, item := range list.Items() {
		if item.Get("name").Text() == name || item.Get("class").Text() == name {
			return item
		}
	}
	return list.Follow("[" + name + "]")
}
