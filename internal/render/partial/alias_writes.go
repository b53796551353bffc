package partial

import "strconv"

// writeThroughUnknown evaluates a `set` or `merge` whose target is unknown:
//
//	{{ $_ := set (get .pools .secret) "size" "large" }}
//
// The target may be any map in .pools, so the size of each becomes a choice between "large" and its old
// value. It may also be another unknown value, which has no entries to update. Such a value has a tree of
// aliasNodes instead, with a node for each entry that the template uses. The write is logged in that tree,
// and so changes the digests by which those entries are compared between revisions.
func (e *Evaluator) writeThroughUnknown(u *unknown, w modification) {
	if u.aliases == nil {
		return // it is no map, so the real call fails
	}
	targetIdentity := &unknown{id: u.id, causes: u.causes.withoutActions()} // none of its text is written
	write := e.describeWrite(w.operation, targetIdentity, w.key, w.value)

	key, keyIsKnown := w.key.(string)
	writtenEntry := u.aliases.child(byName) // an unknown key may hit any entry, so take their common parent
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

	walk := e.newWriteWalk()
	for _, node := range append([]*aliasNode{writtenEntry}, otherUnknowns...) {
		e.noteWrite(node, digestOf(write), walk)
		e.addAliasesInAllViews(node, w.value)
	}

	for i, m := range knownMaps {
		isTarget := newCondition(write, "reaches map "+strconv.Itoa(i), unlikelyToHold)
		if keyIsKnown && w.operation == "set" {
			e.updateKnownMap(m, key, e.choose(isTarget, w.value, e.mapEntry(m, key)))
			continue
		}
		// After a merge, or with an unknown key, any entry may have a new value, or none.
		written := deriveUnknown(write, "written")
		written.mayBeMissing = true
		written.standInIsFiller = true // there is no probable value to render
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
	e.updateLazyMaps(m, key, value) // those that a chart creates on first use, as with `set $ "cache" dict`
	if before, existed := m[key]; existed && same(before, value) {
		return
	}
	e.detachLookup(m) // if m came from Helm's `lookup`, a later call must not see this write
	if referrers := e.referrersByMap[address(m)]; len(referrers) > 0 {
		write, walk := digestOf(e.describeWrite("update", key, value)), e.newWriteWalk()
		for _, ref := range referrers {
			e.noteWriteForReferrer(ref, write, walk)
			e.addAliases(ref.node, value, startDepth)
		}
	}
	e.setEntry(m, key, value)
}

// startDepth is the nesting level at which a recursive walk of a value begins.
const startDepth = 0

// describeWrite represents a write as an unknown value, whose id is a digest of the operands and of the
// conditions of all enclosing branches.
func (e *Evaluator) describeWrite(operands ...any) *unknown {
	write := deriveUnknown(e.summarize(operands), "write")
	// If the written text has {{ actions }}, a later `tpl` may run them, although the sample value (stand-in)
	// that is rendered for the target does not show them.
	write.causes.tplActions = write.causes.tplActions.possiblyOutsideStandIn()
	for _, b := range e.branches {
		write.id, write.causes = hash(write.id, b.when.key()), write.causes.With(b.when.causes)
	}
	return write
}

// addAliasesInAllViews records that an entry may now hold the maps of v, whether it is later read by its
// key or through `range`.
func (e *Evaluator) addAliasesInAllViews(node *aliasNode, v any) {
	for _, view := range append(node.otherViews(), node) {
		e.addAliases(view, v, startDepth)
	}
}

// noteWrite logs a write for every unknown value that may see it. A write to $m.disk reaches:
//
//	$m                          an ancestor: childWrites changes it, but not its other entries
//	$m.disk                     node: deepWrites changes it and everything in it
//	the elements of `range $m`  another view of the same entry, which is treated like node
//	a value that may be $m      a referrer, for which all this is repeated
func (e *Evaluator) noteWrite(node *aliasNode, write writeDigest, walk writeWalk) {
	if node.notedBy == walk {
		return
	}
	node.notedBy = walk
	affectedNodes := node.parent.appendAncestry(make([]*aliasNode, 0, 16))
	for _, ancestor := range affectedNodes {
		e.appendToLog(&ancestor.childWrites, write)
	}
	for _, view := range node.otherViews() {
		e.appendToLog(&view.deepWrites, write)
		affectedNodes = view.appendSubtree(affectedNodes)
	}
	e.appendToLog(&node.deepWrites, write)

	for _, at := range node.appendSubtree(affectedNodes) {
		e.chargeVisit(startDepth)
		if at.passedBy != walk {
			at.passedBy, at.passedTo = walk, 0
		}
		for at.passedTo < len(at.referrers) {
			at.passedTo++
			e.noteWriteForReferrer(at.referrers[at.passedTo-1], write, walk)
		}
	}
}

// writeWalk numbers the walks that take a write to all the values that may see it, one walk at a time.
type writeWalk int

func (e *Evaluator) newWriteWalk() writeWalk {
	e.lastWalk++
	return e.lastWalk
}

// noteWriteForReferrer passes a write on to a value that may be any of several maps. ref.position says which
// of them was written, so that the same write to another gives another digest.
func (e *Evaluator) noteWriteForReferrer(ref referrer, write writeDigest, walk writeWalk) {
	if ref.node.notedBy != walk {
		position := strconv.AppendInt(make([]byte, 0, 20), int64(ref.position), 10)
		write.id = hashToArray(string(position), string(write.id[:]))
		e.noteWrite(ref.node, write, walk)
	}
}

// maxLogged bounds the work of following writes, which can grow with the square of their number.
const maxLogged = 1_000_000

func (e *Evaluator) appendToLog(l *writeLog, write writeDigest) {
	if len(e.loggedWrites) == maxLogged {
		e.giveUp("following `set` and `merge` through hidden values exceeds the limit of %d writes", maxLogged)
	}
	l.add(write)
	e.loggedWrites = append(e.loggedWrites, l)
}
