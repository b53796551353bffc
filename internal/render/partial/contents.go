package partial

import (
	"maps"
	"slices"
	"strconv"
)

// A template can modify a map through any value that refers to it. This file tracks which maps
// an unknown value may refer to. A write through the value makes the entries of those maps
// unknown, and a write to one of them changes the id of the value.

// contents stands for the maps within an unknown value. Its children stand for those within its
// entries, so that a write to one entry leaves the ids of the others alone.
//
// Below the contents of a value are its two views, byName and byRange. They reach the same
// entries, so a write in one view may have changed anything in the other.
type contents struct {
	parent   *contents
	children map[string]*contents
	// otherView is the key of the other view, if this is one.
	otherView string
	// below records the writes to children, and throughout those that may reach any depth.
	below, throughout editLog
	// maps and others are what this value, or anything within it, may be.
	maps   []map[string]any
	others []*contents
	// holders have these contents among their others.
	holders []holder
	born    int
}

const (
	byName  = "\x00name"
	byRange = "\x00range"
)

// holder is contents that may be a given map. The position tells equal maps apart.
type holder struct {
	*contents
	position int
}

// editLog is a digest of writes. Branches do not undo it: it holds their conditions.
type editLog struct {
	digest *unknown
	born   int
}

// joined is the digest of two digests. The first may be nil.
func joined(first, second *unknown) *unknown {
	if first == nil {
		return second
	}
	return &unknown{id: hash(first.id, second.id), causes: first.causes.With(second.causes)}
}

func newContents(born int) *contents {
	return &contents{born: born, below: editLog{born: born}, throughout: editLog{born: born}}
}

func (c *contents) child(key string) *contents {
	if child := c.children[key]; child != nil {
		return child
	}
	if c.children == nil {
		c.children = map[string]*contents{}
	}
	child := newContents(c.born)
	child.parent, c.children[key] = c, child
	switch key {
	case byName:
		child.otherView = byRange
	case byRange:
		child.otherView = byName
	}
	return child
}

// entry returns the contents of an entry. A value without contents has no entries with any.
func (c *contents) entry(key string) *contents {
	if c == nil {
		return nil
	}
	return c.child(byName).child(key)
}

// elements returns the contents of whatever `range` finds.
func (c *contents) elements() *contents {
	if c == nil {
		return nil
	}
	return c.child(byRange)
}

// upward lists the contents and those around them.
func (c *contents) upward() (all []*contents) {
	for at := c; at != nil; at = at.parent {
		all = append(all, at)
	}
	return all
}

// downward lists the contents and those within them.
func (c *contents) downward() []*contents {
	all := []*contents{c}
	for i := 0; i < len(all); i++ {
		for _, key := range slices.Sorted(maps.Keys(all[i].children)) {
			all = append(all, all[i].children[key])
		}
	}
	return all
}

// otherViews lists the views that may reach the same contents in another way.
func (c *contents) otherViews() (views []*contents) {
	for _, at := range c.upward() {
		if at.otherView != "" {
			views = append(views, at.parent.child(at.otherView))
		}
	}
	return views
}

// edits is the digest of the writes that may have changed the contents, or nil.
func (c *contents) edits() *unknown {
	if c == nil {
		return nil
	}
	all := c.below.digest
	for at := c; at != nil; at = at.parent {
		if at.throughout.digest != nil {
			all = joined(all, at.throughout.digest)
		}
	}
	return all
}

// edited returns a value as it is after the writes so far.
func (e *Evaluator) edited(u *unknown) *unknown { return u.withEdits("edited") }

// taken is edited for a value that is taken out of a map now. Unlike a map that is modified
// later, an entry that is replaced later keeps its value, so the two need different ids.
func taken(u *unknown) *unknown { return u.withEdits("taken") }

func (u *unknown) withEdits(when string) *unknown {
	edits := u.contents.edits()
	if edits == nil || edits.id == u.edits {
		return u
	}
	out := *u
	out.id, out.causes, out.edits = hash(when, u.id, edits.id), u.causes.With(edits.causes), edits.id
	out.filled, out.verbatim, out.among = false, false, nil
	return &out
}

// contentsOf makes the contents of a value that may hold any map of the given ones.
func (e *Evaluator) contentsOf(values ...any) *contents {
	c := newContents(e.tick())
	e.hold(c, values, 0)
	return c
}

// blur makes one unknown value that takes the place of any value.
func (e *Evaluator) blur(v any) *unknown {
	if u, ok := e.resolve(v).(*unknown); ok {
		return e.edited(u)
	}
	u := *e.summarize(v)
	u.contents = e.contentsOf(v)
	return &u
}

// holding identifies one map or other contents that contents hold.
type holding struct {
	by    *contents
	dict  uintptr
	other *contents
}

// hold notes that contents may be, or hold, the maps of a value.
func (e *Evaluator) hold(c *contents, v any, depth int) {
	e.visit(depth)
	if m, _ := asMap(v); m != nil {
		if !e.addHolding(holding{by: c, dict: address(m)}, e.births[address(m)].time) {
			return
		}
		e.holders[address(m)] = append(e.holders[address(m)], holder{c, len(c.maps)})
		c.maps = append(c.maps, m)
		for _, key := range slices.Sorted(maps.Keys(m)) {
			e.hold(c, m[key], depth+1)
		}
	}
	switch v := v.(type) {
	case []any:
		for _, item := range v {
			e.hold(c, item, depth+1)
		}
	case *choice:
		e.hold(c, v.then, depth+1)
		e.hold(c, v.otherwise, depth+1)
	case *unknown:
		if v.contents == nil || v.contents == c || v.shape == scalarShape {
			return
		}
		if e.addHolding(holding{by: c, other: v.contents}, v.contents.born) {
			v.contents.holders = append(v.contents.holders, holder{c, len(c.others)})
			c.others = append(c.others, v.contents)
		}
	}
}

// addHolding reports whether a holding is new. Born is when the held value was made.
func (e *Evaluator) addHolding(h holding, born int) bool {
	if e.holdings[h] {
		return false
	}
	e.budget.Allocate(holdingBytes)
	e.holdings[h] = true
	e.holdingAges = append(e.holdingAges, max(h.by.born, born))
	return true
}

// holdingBytes is about the memory of one holding.
const holdingBytes = 128

// aliases lists the known maps and the other contents that a write to c may reach.
// A deep write also reaches what is within c.
func (e *Evaluator) aliases(c *contents, deep bool) (dicts []map[string]any, others []*contents) {
	queue := c.upward()
	if deep {
		queue = append(queue, c.downward()...)
	}
	visited, listed, found := map[*contents]bool{}, map[*contents]bool{}, map[uintptr]bool{}
	for ; len(queue) > 0; queue = queue[1:] {
		at := queue[0]
		e.visit(0)
		if visited[at] {
			continue
		}
		visited[at] = true
		for _, m := range at.maps {
			if !found[address(m)] {
				found[address(m)], dicts = true, append(dicts, m)
			}
		}
		for _, other := range at.others {
			if !listed[other] {
				listed[other], others = true, append(others, other)
				queue = append(append(queue, other.upward()...), other.downward()...)
			}
		}
	}
	return dicts, others
}

// modification is a write through an unknown value.
type modification struct {
	// operation names the function.
	operation string
	// key is the entry that is written. It may be unknown, and is nil for all entries.
	key   any
	value any
	// deep is true if maps within the entry are modified, and false if the entry is replaced.
	deep bool
}

// maxAliases bounds the known maps that one write makes unknown. With more, such as all the
// values of a chart, little remains that is worth following.
const maxAliases = 200

// modify applies a write through an unknown value to everything that the value may be.
func (e *Evaluator) modify(u *unknown, w modification) {
	if u.contents == nil {
		return // it is no map, so the real call fails
	}
	target := &unknown{id: u.id, causes: u.causes.withoutCode()} // what it holds is not read
	digest := e.describeWrite(w.operation, target, w.key, w.value)
	name, named := w.key.(string)
	slot := u.contents.child(byName)
	if named {
		slot = u.contents.entry(name)
	}
	reached := u.contents
	if w.deep {
		reached = slot
	}
	dicts, others := e.aliases(reached, w.deep)
	if len(dicts) > maxAliases {
		e.giveUp("%s may modify any of more than %d maps", w.operation, maxAliases)
	}
	noted := map[*contents]bool{}
	for _, c := range append([]*contents{slot}, others...) {
		e.noteWrite(c, digest, noted)
		e.holdInAllViews(c, w.value)
	}
	for i, m := range dicts {
		reaches := ask(digest, "reaches map "+strconv.Itoa(i), false)
		if named && w.operation == "set" {
			e.update(m, name, e.choose(reaches, w.value, e.entry(m, name)))
			continue
		}
		written := derive(digest, "written")
		written.invented, written.optional, written.contents = true, true, slot
		for _, key := range keysOfAll(m) {
			e.update(m, key, e.choose(reaches, written, m[key]))
		}
		e.update(m, restKey, e.newRest(w.operation, restOf(m), written))
	}
}

// describeWrite is the digest of a write and of the conditions under which it happens.
func (e *Evaluator) describeWrite(parts ...any) *unknown {
	digest := derive(e.summarize(parts), "write")
	digest.causes.code = digest.causes.code.unseen()
	for _, b := range e.branches {
		digest.id, digest.causes = hash(digest.id, b.when.key()), digest.causes.With(b.when.causes)
	}
	return digest
}

func (e *Evaluator) holdInAllViews(c *contents, v any) {
	for _, view := range append(c.otherViews(), c) {
		e.hold(view, v, 0)
	}
}

// noteWrite changes the id of every unknown value that may see a write to c.
func (e *Evaluator) noteWrite(c *contents, digest *unknown, noted map[*contents]bool) {
	if noted[c] {
		return
	}
	noted[c] = true
	affected := c.upward()[1:]
	for _, around := range affected {
		e.log(&around.below, digest)
	}
	for _, view := range append(c.otherViews(), c) {
		e.log(&view.throughout, digest)
		affected = append(affected, view.downward()...)
	}
	for _, at := range affected {
		e.visit(0)
		for _, h := range at.holders {
			if !noted[h.contents] {
				e.noteWrite(h.contents, derive(digest, strconv.Itoa(h.position)), noted)
			}
		}
	}
}

// maxLogged bounds the work of following writes, which can grow with the square of their number.
const maxLogged = 1_000_000

func (e *Evaluator) log(l *editLog, digest *unknown) {
	if len(e.logged) == maxLogged {
		e.giveUp("the templates modify too many values that depend on hidden inputs")
	}
	l.digest = joined(l.digest, digest)
	e.logged = append(e.logged, l)
}

// update is a write of a template to a known map.
func (e *Evaluator) update(m map[string]any, key string, value any) {
	e.updateLazyMaps(m, key, value)
	if before, existed := m[key]; existed && same(before, value) {
		return
	}
	e.detachLookup(m)
	if holders := e.holders[address(m)]; len(holders) > 0 {
		digest, noted := e.describeWrite("update", key, value), map[*contents]bool{}
		for _, h := range holders {
			e.noteWrite(h.contents, derive(digest, strconv.Itoa(h.position)), noted)
			e.hold(h.contents, value, 0)
		}
	}
	e.store(m, key, value)
}
