package partial

import (
	"maps"
	"slices"
)

// aliasNodeFor starts the pointer analysis of an unknown value that may be any map within values.
// Maps are references in Helm templates:
//
//	{{ $pool := get .pools .secret }}
//	{{ $_ := set $pool "size" "large" }}
//
// The key is encrypted, so $pool may be any map in .pools, and the second line may change any of them.
// The node of $pool gets an edge to each, which reachableFrom follows when the write is evaluated.
func (e *Evaluator) aliasNodeFor(values ...any) *aliasNode {
	node := newAliasNode(e.nextTimestamp())
	e.addAliases(node, values, startDepth)
	return node
}

// toUnknown turns a value, such as a map with some encrypted entries, into one that is unknown as a whole. A
// later write to the result still reaches the maps in v.
func (e *Evaluator) toUnknown(v any) *unknown {
	if u, ok := e.narrowToBranch(v).(*unknown); ok {
		return withWritesSoFar(u)
	}
	u := *e.summarize(v)
	u.aliases = e.aliasNodeFor(v)
	return &u
}

// aliasEdge says that a node may refer to a known map.
type aliasEdge struct {
	from       *aliasNode
	mapAddress uintptr
}

// addAliases records that a node may be, or contain, the maps of a value.
func (e *Evaluator) addAliases(node *aliasNode, v any, depth int) {
	e.chargeVisit(depth) // aborts the render if a value contains itself
	if m, _ := asMap(v); m != nil {
		e.addMapAliases(node, m, depth)
		return
	}
	switch v := v.(type) {
	case []any:
		for _, item := range v {
			e.addAliases(node, item, depth+1)
		}
	case *choice: // either of two values, depending on an unknown condition
		e.addAliases(node, v.then, depth+1)
		e.addAliases(node, v.otherwise, depth+1)
	case *unknown:
		mayHoldMaps := v.aliases != nil && v.shape != scalarShape
		if mayHoldMaps && v.aliases != node {
			e.addNodeAlias(node, v.aliases)
		}
	}
}

// addMapAliases links node to a known map and to the maps in it. Each link is also stored backwards, as a
// referrer, because a write to the map may change the value of node too.
func (e *Evaluator) addMapAliases(node *aliasNode, m map[string]any, depth int) {
	at := address(m)
	edge := aliasEdge{from: node, mapAddress: at}
	if e.aliasEdges[edge] {
		return
	}
	e.aliasEdges[edge] = true
	e.noteNewEdge(node, e.allocations[at].createdAt)
	e.referrersByMap[at] = append(e.referrersByMap[at], referrer{node: node, position: len(node.maps)})
	node.maps = append(node.maps, m)
	for _, key := range slices.Sorted(maps.Keys(m)) {
		e.addAliases(node, m[key], depth+1)
	}
}

// addNodeAlias links node to that of another unknown value, and back.
func (e *Evaluator) addNodeAlias(node, other *aliasNode) {
	if node.refersTo(other) {
		return
	}
	e.noteNewEdge(node, other.createdAt)
	other.referrers = append(other.referrers, referrer{node: node, position: len(node.otherNodes)})
	node.otherNodes = append(node.otherNodes, other)
}

func (node *aliasNode) refersTo(other *aliasNode) bool {
	const longestSearch = 64
	if len(node.otherNodes) <= longestSearch {
		return slices.Contains(node.otherNodes, other)
	}
	if node.otherNodeSet == nil {
		node.otherNodeSet = map[*aliasNode]bool{}
	}
	for _, added := range node.otherNodes[len(node.otherNodeSet):] {
		node.otherNodeSet[added] = true
	}
	return node.otherNodeSet[other]
}

// noteNewEdge charges and logs an edge. createdAt is when its target was created: a loop is evaluated
// again if its body links two values that are both older than the loop.
func (e *Evaluator) noteNewEdge(from *aliasNode, createdAt int) {
	e.budget.Allocate(aliasEdgeBytes)
	e.aliasEdgeTimes = append(e.aliasEdgeTimes, max(from.createdAt, createdAt))
}

// aliasEdgeBytes is the approximate memory of one edge.
const aliasEdgeBytes = 128

// reachableFrom lists the known maps and the other nodes that a write to node may reach.
//
// The nodes of one value form a tree, in which $pool is an ancestor of $pool.disk. $pool.disk may be any map
// that $pool may hold, so the edges of ancestors count too. A deep write, such as a merge of nested maps,
// also follows those of descendants.
func (e *Evaluator) reachableFrom(node *aliasNode, deep bool) (knownMaps []map[string]any, others []*aliasNode) {
	queue := node.appendAncestry(nil)
	if deep {
		queue = node.appendSubtree(queue)
	}
	visited, seenOthers, seenMaps := map[*aliasNode]bool{}, map[*aliasNode]bool{}, map[uintptr]bool{}
	for ; len(queue) > 0; queue = queue[1:] {
		at := queue[0]
		e.chargeVisit(startDepth)
		if visited[at] {
			continue
		}
		visited[at] = true
		for _, m := range at.maps {
			if !seenMaps[address(m)] {
				seenMaps[address(m)] = true
				knownMaps = append(knownMaps, m)
			}
		}
		for _, other := range at.otherNodes {
			if !seenOthers[other] {
				seenOthers[other] = true
				others = append(others, other)
				queue = other.appendSubtree(other.appendAncestry(queue))
			}
		}
	}
	return knownMaps, others
}
