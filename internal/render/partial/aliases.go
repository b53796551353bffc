package partial

import (
	"maps"
	"slices"
	"strconv"
)

// A Helm template can modify a map with `set` or `merge`, through any value that refers to it. After
// `$m := index .Values $unknownKey`, a write to $m may change any map in .Values. This file tracks
// which maps an unknown value may refer to. A write through the value makes the entries of those maps
// unknown, and a write to one of them changes the value's id (the digest of how it is computed, by
// which revisions are compared).

// aliasNode stands for the maps within an unknown value. Its descendants stand for the value's entries,
// so that a write to one entry leaves the ids of the others alone.
//
// A value's node has two children, its views: byName for entries read by key, and byRange for entries
// visited by `range`. Both reach the same entries, so a write in one affects the other.
type aliasNode struct {
	parent   *aliasNode
	children map[string]*aliasNode
	// otherView is the key of the sibling view, if this node is a view.
	otherView string
	// childWrites are writes to descendants, and deepWrites those that may reach any depth.
	childWrites, deepWrites editLog
	// maps and otherNodes are what this value, or anything within it, may be.
	maps       []map[string]any
	otherNodes []*aliasNode
	// referrers are the nodes that list this one in otherNodes.
	referrers []holder
	createdAt int
}

const (
	byName  = "\x00name"
	byRange = "\x00range"
)

// holder is a node that may refer to a given map or node. position is the index in its maps or otherNodes.
type holder struct {
	*aliasNode
	position int
}

// editLog is a digest of writes, kept as an unknown value for its id and causes. Branches do not undo
// it, since it includes their conditions.
type editLog struct {
	digest    *unknown
	createdAt int
}

// joinDigests combines two digests. The first may be nil.
func joinDigests(first, second *unknown) *unknown {
	if first == nil {
		return second
	}
	return &unknown{id: hash(first.id, second.id), causes: first.causes.With(second.causes)}
}

func newAliasNode(createdAt int) *aliasNode {
	return &aliasNode{createdAt: createdAt, childWrites: editLog{createdAt: createdAt}, deepWrites: editLog{createdAt: createdAt}}
}

func (node *aliasNode) child(key string) *aliasNode {
	if child := node.children[key]; child != nil {
		return child
	}
	if node.children == nil {
		node.children = map[string]*aliasNode{}
	}
	child := newAliasNode(node.createdAt)
	child.parent = node
	node.children[key] = child
	switch key {
	case byName:
		child.otherView = byRange
	case byRange:
		child.otherView = byName
	}
	return child
}

// entry returns the node of a map entry. A nil node, for a value without maps, gives nil.
func (node *aliasNode) entry(key string) *aliasNode {
	if node == nil {
		return nil
	}
	return node.child(byName).child(key)
}

// elements returns the node of the elements that `range` visits.
func (node *aliasNode) elements() *aliasNode {
	if node == nil {
		return nil
	}
	return node.child(byRange)
}

func (node *aliasNode) withAncestors() (all []*aliasNode) {
	for at := node; at != nil; at = at.parent {
		all = append(all, at)
	}
	return all
}

func (node *aliasNode) withDescendants() []*aliasNode {
	all := []*aliasNode{node}
	for i := 0; i < len(all); i++ {
		for _, key := range slices.Sorted(maps.Keys(all[i].children)) {
			all = append(all, all[i].children[key])
		}
	}
	return all
}

// otherViews lists the views that may reach the same entry in another way.
func (node *aliasNode) otherViews() (views []*aliasNode) {
	for _, at := range node.withAncestors() {
		if at.otherView != "" {
			views = append(views, at.parent.child(at.otherView))
		}
	}
	return views
}

// edits returns the digest of the writes that may have changed the node's value, or nil.
func (node *aliasNode) edits() *unknown {
	if node == nil {
		return nil
	}
	all := node.childWrites.digest
	for at := node; at != nil; at = at.parent {
		if at.deepWrites.digest != nil {
			all = joinDigests(all, at.deepWrites.digest)
		}
	}
	return all
}

// withCurrentEdits returns u with an id that includes the writes so far.
func (e *Evaluator) withCurrentEdits(u *unknown) *unknown { return u.withEdits("edited") }

// withEditsAtRead is withCurrentEdits for an entry that is copied out of a map now. Its id uses another
// label, since the copy does not see later writes to the map.
func withEditsAtRead(u *unknown) *unknown { return u.withEdits("taken") }

func (u *unknown) withEdits(label string) *unknown {
	edits := u.aliases.edits()
	if edits == nil || edits.id == u.edits {
		return u
	}
	out := *u
	out.id = hash(label, u.id, edits.id)
	out.causes = u.causes.With(edits.causes)
	out.edits = edits.id
	out.nonEmpty, out.rawInput, out.possibleTexts = false, false, nil
	return &out
}

// aliasNodeFor makes the node of a value that may refer to any map within values.
func (e *Evaluator) aliasNodeFor(values ...any) *aliasNode {
	node := newAliasNode(e.nextTimestamp())
	e.addAliases(node, values, 0)
	return node
}

// toUnknown replaces any value by a single unknown value that may refer to its maps.
func (e *Evaluator) toUnknown(v any) *unknown {
	if u, ok := e.narrowToBranch(v).(*unknown); ok {
		return e.withCurrentEdits(u)
	}
	u := *e.summarize(v)
	u.aliases = e.aliasNodeFor(v)
	return &u
}

// aliasEdge says that a node may refer to a known map (dict is its address), or to another node.
type aliasEdge struct {
	from  *aliasNode
	dict  uintptr
	other *aliasNode
}

// addAliases records that a node may be, or contain, the maps of a value.
func (e *Evaluator) addAliases(node *aliasNode, v any, depth int) {
	e.chargeVisit(depth)
	if m, _ := asMap(v); m != nil {
		if !e.addAliasEdge(aliasEdge{from: node, dict: address(m)}, e.allocations[address(m)].createdAt) {
			return
		}
		e.holders[address(m)] = append(e.holders[address(m)], holder{node, len(node.maps)})
		node.maps = append(node.maps, m)
		for _, key := range slices.Sorted(maps.Keys(m)) {
			e.addAliases(node, m[key], depth+1)
		}
	}
	switch v := v.(type) {
	case []any:
		for _, item := range v {
			e.addAliases(node, item, depth+1)
		}
	case *choice:
		e.addAliases(node, v.then, depth+1)
		e.addAliases(node, v.otherwise, depth+1)
	case *unknown:
		if v.aliases == nil || v.aliases == node || v.shape == scalarShape {
			return
		}
		if e.addAliasEdge(aliasEdge{from: node, other: v.aliases}, v.aliases.createdAt) {
			v.aliases.referrers = append(v.aliases.referrers, holder{node, len(node.otherNodes)})
			node.otherNodes = append(node.otherNodes, v.aliases)
		}
	}
}

// addAliasEdge reports whether an edge is new. createdAt is when its target was created.
func (e *Evaluator) addAliasEdge(edge aliasEdge, createdAt int) bool {
	if e.aliasEdges[edge] {
		return false
	}
	e.budget.Allocate(aliasEdgeBytes)
	e.aliasEdges[edge] = true
	e.aliasEdgeTimes = append(e.aliasEdgeTimes, max(edge.from.createdAt, createdAt))
	return true
}

// aliasEdgeBytes is the approximate memory of one edge.
const aliasEdgeBytes = 128

// reachableFrom lists the known maps and the other nodes that a write to node may reach. A deep write also
// reaches its descendants.
func (e *Evaluator) reachableFrom(node *aliasNode, deep bool) (dicts []map[string]any, others []*aliasNode) {
	queue := node.withAncestors()
	if deep {
		queue = append(queue, node.withDescendants()...)
	}
	visited, listed, found := map[*aliasNode]bool{}, map[*aliasNode]bool{}, map[uintptr]bool{}
	for ; len(queue) > 0; queue = queue[1:] {
		at := queue[0]
		e.chargeVisit(0)
		if visited[at] {
			continue
		}
		visited[at] = true
		for _, m := range at.maps {
			if !found[address(m)] {
				found[address(m)] = true
				dicts = append(dicts, m)
			}
		}
		for _, other := range at.otherNodes {
			if !listed[other] {
				listed[other] = true
				others = append(others, other)
				queue = append(append(queue, other.withAncestors()...), other.withDescendants()...)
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

// writeThroughUnknown applies a write to everything that the unknown value may be.
func (e *Evaluator) writeThroughUnknown(u *unknown, w modification) {
	if u.aliases == nil {
		return // it is no map, so the real call fails
	}
	target := &unknown{id: u.id, causes: u.causes.withoutActions()} // only its identity matters here
	digest := e.describeWrite(w.operation, target, w.key, w.value)

	name, named := w.key.(string)
	slot := u.aliases.child(byName)
	if named {
		slot = u.aliases.entry(name)
	}
	reached := u.aliases
	if w.deep {
		reached = slot
	}
	dicts, others := e.reachableFrom(reached, w.deep)
	if len(dicts) > maxAliases {
		e.giveUp("%s may modify any of more than %d maps", w.operation, maxAliases)
	}

	// Change the ids of the unknown values that may see the write.
	noted := map[*aliasNode]bool{}
	for _, node := range append([]*aliasNode{slot}, others...) {
		e.noteWrite(node, digest, noted)
		e.addAliasesInAllViews(node, w.value)
	}

	// Each known map may or may not be the one that is written, so its entries become choices between
	// the old and the new value. Only `set` with a known key leaves the other entries alone.
	for i, m := range dicts {
		reaches := newCondition(digest, "reaches map "+strconv.Itoa(i), false)
		if named && w.operation == "set" {
			e.updateKnownMap(m, name, e.choose(reaches, w.value, e.mapEntry(m, name)))
			continue
		}
		written := derive(digest, "written")
		written.arbitraryStandIn, written.optional = true, true
		written.aliases = slot
		for _, key := range sortedKeys(m) {
			e.updateKnownMap(m, key, e.choose(reaches, written, m[key]))
		}
		e.updateKnownMap(m, unknownEntriesKey, e.newUnknownEntries(w.operation, unknownEntriesOf(m), written))
	}
}

// describeWrite is the digest of a write and of the conditions under which it happens.
func (e *Evaluator) describeWrite(parts ...any) *unknown {
	digest := derive(e.summarize(parts), "write")
	digest.causes.actions = digest.causes.actions.derived()
	for _, b := range e.branches {
		digest.id, digest.causes = hash(digest.id, b.when.key()), digest.causes.With(b.when.causes)
	}
	return digest
}

func (e *Evaluator) addAliasesInAllViews(node *aliasNode, v any) {
	for _, view := range append(node.otherViews(), node) {
		e.addAliases(view, v, 0)
	}
}

// noteWrite changes the id of every unknown value that may see a write to node.
func (e *Evaluator) noteWrite(node *aliasNode, digest *unknown, noted map[*aliasNode]bool) {
	if noted[node] {
		return
	}
	noted[node] = true
	affectedNodes := node.withAncestors()[1:]
	for _, ancestor := range affectedNodes {
		e.appendToLog(&ancestor.childWrites, digest)
	}
	for _, view := range append(node.otherViews(), node) {
		e.appendToLog(&view.deepWrites, digest)
		affectedNodes = append(affectedNodes, view.withDescendants()...)
	}
	for _, at := range affectedNodes {
		e.chargeVisit(0)
		for _, h := range at.referrers {
			if !noted[h.aliasNode] {
				e.noteWrite(h.aliasNode, derive(digest, strconv.Itoa(h.position)), noted)
			}
		}
	}
}

// maxLogged bounds the work of following writes, which can grow with the square of their number.
const maxLogged = 1_000_000

func (e *Evaluator) appendToLog(l *editLog, digest *unknown) {
	if len(e.loggedWrites) == maxLogged {
		e.giveUp("the templates modify too many values that depend on hidden inputs")
	}
	l.digest = joinDigests(l.digest, digest)
	e.loggedWrites = append(e.loggedWrites, l)
}

// updateKnownMap applies a template's write to a known map, and to the unknown values that may refer to it.
func (e *Evaluator) updateKnownMap(m map[string]any, key string, value any) {
	e.updateLazyMaps(m, key, value)
	if before, existed := m[key]; existed && same(before, value) {
		return
	}
	e.detachLookup(m)
	if holders := e.holders[address(m)]; len(holders) > 0 {
		digest, noted := e.describeWrite("update", key, value), map[*aliasNode]bool{}
		for _, h := range holders {
			e.noteWrite(h.aliasNode, derive(digest, strconv.Itoa(h.position)), noted)
			e.addAliases(h.aliasNode, value, 0)
		}
	}
	e.setEntry(m, key, value)
}
