package partial

import (
	"maps"
	"slices"
)

// aliasNode records the writes that may have changed an unknown template value, or one part of it:
//
//	{{ $m := fromYaml .secret }}
//	{{ $_ := set $m "replicas" 3 }}
//
// Revisions are compared by the ids of unknown values. If the 3 is edited, the id of $m.replicas must
// change, but not that of $m.size. So the nodes form a tree, which grows as parts are used:
//
//	$m
//	├─ byName        the view of entries that are reached by key
//	│  ├─ replicas
//	│  └─ size
//	└─ byRange       the view of entries that `range` visits
//
// Both views reach the same entries, so a write in one is also recorded for the whole of the other.
type aliasNode struct {
	parent   *aliasNode
	children map[string]*aliasNode
	// sortedChildren has the children in the order of their keys. It is out of date if it is shorter.
	sortedChildren []*aliasNode
	// otherView is byRange for a byName node, the reverse, and empty for all other nodes.
	otherView string

	// childWrites are writes to some descendant. They change this value, but not its other descendants.
	childWrites writeLog
	// deepWrites may have changed this value and all of its descendants.
	deepWrites writeLog

	// maps and otherNodes are the known maps and the unknown values that this value may be or contain.
	// With an encrypted key, `get .pools .secret` may be any map in .pools, so a write to it may change each.
	maps       []map[string]any
	otherNodes []*aliasNode
	// otherNodeSet indexes otherNodes once that is too long to search.
	otherNodeSet map[*aliasNode]bool
	// referrers are the nodes that list this one in otherNodes. A write here is recorded for them too.
	referrers []referrer
	// createdAt is a logical time. It tells the values that a loop creates from those that precede it.
	createdAt int

	// notedBy is the last walk that logged a write for this node. Referrers can form cycles.
	notedBy writeWalk
	// The walk passedBy has already passed its write on to the first passedTo referrers.
	passedBy writeWalk
	passedTo int
}

// The keys of the two views in aliasNode.children.
const (
	byName  = "\x00name"
	byRange = "\x00range"
)

// referrer is a node that may refer to a given map or node. position is the index in its maps or
// otherNodes. It goes into the digest of a write, so that equal writes to different maps get different ids.
type referrer struct {
	node     *aliasNode
	position int
}

// writeLog is a running hash of writes. A write inside an `if` is hashed together with the condition, so
// it can stay in the log while the `else` is evaluated.
type writeLog struct {
	hasWrites bool
	sum       writeDigest
	// asUnknown caches the result of digest until the next write.
	asUnknown *unknown
	createdAt int // that of its node
}

// writeDigest has the id and the causes of a write. Unlike an unknown value, it needs no allocation, and one
// evaluation may make a million.
type writeDigest struct {
	id     [idBytes]byte
	causes Causes
}

func digestOf(write *unknown) writeDigest {
	return writeDigest{[idBytes]byte([]byte(write.id)), write.causes}
}

func (l *writeLog) add(write writeDigest) {
	if l.hasWrites {
		write = writeDigest{hashToArray(string(l.sum.id[:]), string(write.id[:])), l.sum.causes.With(write.causes)}
	}
	l.replace(write)
}

func (l *writeLog) replace(sum writeDigest) { l.hasWrites, l.sum, l.asUnknown = true, sum, nil }

// digest returns nil if there is no write. Only the id and the causes of the result are set.
func (l *writeLog) digest() *unknown {
	if l.hasWrites && l.asUnknown == nil {
		l.asUnknown = &unknown{id: string(l.sum.id[:]), causes: l.sum.causes}
	}
	return l.asUnknown
}

// joinDigests combines two digests. The first may be nil.
func joinDigests(first, second *unknown) *unknown {
	if first == nil {
		return second
	}
	return &unknown{id: hash(first.id, second.id), causes: first.causes.With(second.causes)}
}

func newAliasNode(createdAt int) *aliasNode {
	return &aliasNode{createdAt: createdAt, childWrites: writeLog{createdAt: createdAt}, deepWrites: writeLog{createdAt: createdAt}}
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

// appendAncestry appends the node, which may be nil, and its ancestors.
func (node *aliasNode) appendAncestry(all []*aliasNode) []*aliasNode {
	for at := node; at != nil; at = at.parent {
		all = append(all, at)
	}
	return all
}

// appendSubtree appends the node and its descendants, level by level.
func (node *aliasNode) appendSubtree(all []*aliasNode) []*aliasNode {
	all = append(all, node)
	for i := len(all) - 1; i < len(all); i++ {
		at := all[i]
		if len(at.sortedChildren) < len(at.children) {
			at.sortedChildren = at.sortedChildren[:0]
			for _, key := range slices.Sorted(maps.Keys(at.children)) {
				at.sortedChildren = append(at.sortedChildren, at.children[key])
			}
		}
		all = append(all, at.sortedChildren...)
	}
	return all
}

// otherViews lists the views that may reach the same entry in another way.
func (node *aliasNode) otherViews() (views []*aliasNode) {
	for at := node; at != nil; at = at.parent {
		if at.otherView != "" {
			views = append(views, at.parent.child(at.otherView))
		}
	}
	return views
}

// writesDigest returns the digest of the writes that may have changed the node's value, or nil.
func (node *aliasNode) writesDigest() *unknown {
	if node == nil {
		return nil
	}
	all := node.childWrites.digest()
	for at := node; at != nil; at = at.parent {
		if deep := at.deepWrites.digest(); deep != nil {
			all = joinDigests(all, deep)
		}
	}
	return all
}

// withWritesSoFar returns u with an id that includes the writes so far.
func withWritesSoFar(u *unknown) *unknown { return u.withWrites("edited") }

// withWritesAtRead is withWritesSoFar for an entry that is read from a map now. Reading it before a write or
// after that write can give different values, so the two orders are hashed with different labels.
func withWritesAtRead(u *unknown) *unknown { return u.withWrites("taken") }

func (u *unknown) withWrites(label string) *unknown {
	writes := u.aliases.writesDigest()
	if writes == nil || writes.id == u.includedWrites {
		return u
	}
	out := *u
	out.id = hash(label, u.id, writes.id)
	out.causes = u.causes.With(writes.causes)
	out.includedWrites = writes.id
	// What was known about the content may no longer hold.
	out.nonEmpty, out.isRawChartValue, out.possibleTexts = false, false, nil
	return &out
}
