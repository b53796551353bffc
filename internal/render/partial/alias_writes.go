package partial

import "strconv"

// writeThroughUnknown evaluates a `set` or `merge` whose target is unknown:
//
//	{{ $_ := set (get .pools .secret) "size" "large" }}
//
// The target may be any map in .pools, so the size of each becomes a choice between "large" and its old
// value. Unknown values that may be the same map have no entries to update. The write is logged for them
// instead, and so enters their ids, by which revisions are compared.
func (e *Evaluator) writeThroughUnknown(u *unknown, w modification) {
	if u.aliases == nil {
		return // it is no map, so the real call fails
	}
	target := &unknown{id: u.id, causes: u.causes.withoutActions()} // only its identity matters here
	digest := e.describeWrite(w.operation, target, w.key, w.value)

	key, keyIsKnown := w.key.(string)
	writtenEntry := u.aliases.child(byName) // stands for all entries
	if keyIsKnown {
		writtenEntry = u.aliases.entry(key)
	}
	modified := u.aliases
	if w.deep {
		modified = writtenEntry
	}
	knownMaps, otherUnknowns := e.reachableFrom(modified, w.deep)
	if len(knownMaps) > maxAliases {
		e.giveUp("%s may modify any of more than %d maps", w.operation, maxAliases)
	}

	noted := map[*aliasNode]bool{}
	for _, node := range append([]*aliasNode{writtenEntry}, otherUnknowns...) {
		e.noteWrite(node, digest, noted)
		e.addAliasesInAllViews(node, w.value)
	}

	for i, m := range knownMaps {
		isTarget := newCondition(digest, "reaches map "+strconv.Itoa(i), unlikelyToHold)
		if keyIsKnown && w.operation == "set" {
			e.updateKnownMap(m, key, e.choose(isTarget, w.value, e.mapEntry(m, key)))
			continue
		}
		written := deriveUnknown(digest, "written")
		written.standInIsFiller, written.mayBeMissing = true, true
		written.aliases = writtenEntry
		e.overwriteAnyEntry(m, isTarget, w.operation, written)
	}
}

// overwriteAnyEntry records that a write may have replaced each entry of m, and may have added others.
func (e *Evaluator) overwriteAnyEntry(m map[string]any, when condition, operation string, written *unknown) {
	for _, key := range sortedKnownKeys(m) {
		e.updateKnownMap(m, key, e.choose(when, written, m[key]))
	}
	e.updateKnownMap(m, unknownEntriesKey, e.newUnknownEntries(operation, unknownEntriesOf(m), written))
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

// updateKnownMap applies a template's write to a known map, and to the unknown values that may refer to it.
func (e *Evaluator) updateKnownMap(m map[string]any, key string, value any) {
	e.updateLazyMaps(m, key, value)
	if before, existed := m[key]; existed && same(before, value) {
		return
	}
	e.detachLookup(m)
	if referrers := e.referrersByMap[address(m)]; len(referrers) > 0 {
		digest, noted := e.describeWrite("update", key, value), map[*aliasNode]bool{}
		for _, ref := range referrers {
			e.noteWrite(ref.node, deriveUnknown(digest, strconv.Itoa(ref.position)), noted)
			e.addAliases(ref.node, value, 0)
		}
	}
	e.setEntry(m, key, value)
}

// describeWrite is the digest of a write and of the conditions under which it happens.
func (e *Evaluator) describeWrite(parts ...any) *unknown {
	digest := deriveUnknown(e.summarize(parts), "write")
	digest.causes.tplActions = digest.causes.tplActions.possiblyOutsideStandIn()
	for _, b := range e.branches {
		digest.id, digest.causes = hash(digest.id, b.when.key()), digest.causes.With(b.when.causes)
	}
	return digest
}

// addAliasesInAllViews records that an entry may now hold the maps of v, whether it is later read by its
// key or through `range`.
func (e *Evaluator) addAliasesInAllViews(node *aliasNode, v any) {
	for _, view := range append(node.otherViews(), node) {
		e.addAliases(view, v, 0)
	}
}

// noteWrite logs a write for every unknown value that may see it: the containers of node, node itself
// and the same entry as `range` or a key reaches it, and in turn the values that may refer to any of
// those. noted ends cycles.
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
		for _, ref := range at.referrers {
			if !noted[ref.node] {
				e.noteWrite(ref.node, deriveUnknown(digest, strconv.Itoa(ref.position)), noted)
			}
		}
	}
}

// maxLogged bounds the work of following writes, which can grow with the square of their number.
const maxLogged = 1_000_000

func (e *Evaluator) appendToLog(l *writeLog, digest *unknown) {
	if len(e.loggedWrites) == maxLogged {
		e.giveUp("the templates modify too many values that depend on hidden inputs")
	}
	l.digest = joinDigests(l.digest, digest)
	e.loggedWrites = append(e.loggedWrites, l)
}
