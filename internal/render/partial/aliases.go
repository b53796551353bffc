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
	e.addAliases(node, values, 0)
	return node
}

// toUnknown replaces any value by a single unknown value that may refer to its maps.
func (e *Evaluator) toUnknown(v any) *unknown {
	if u, ok := e.narrowToBranch(v).(*unknown); ok {
		return withWritesSoFar(u)
	}
	u := *e.summarize(v)
	u.aliases = e.aliasNodeFor(v)
	return &u
}

// aliasEdge says that a node may refer to a known map, or else to another node.
type aliasEdge struct {
	from       *aliasNode
	mapAddress uintptr
	other      *aliasNode
}

// addAliases records that a node may be, or contain, the maps of a value.
func (e *Evaluator) addAliases(node *aliasNode, v any, depth int) {
	e.chargeVisit(depth)
	if m, _ := asMap(v); m != nil {
		if !e.addAliasEdge(aliasEdge{from: node, mapAddress: address(m)}, e.allocations[address(m)].createdAt) {
			return
		}
		e.referrersByMap[address(m)] = append(e.referrersByMap[address(m)], referrer{node, len(node.maps)})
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
			v.aliases.referrers = append(v.aliases.referrers, referrer{node, len(node.otherNodes)})
			node.otherNodes = append(node.otherNodes, v.aliases)
		}
	}
}

// addAliasEdge records an edge, and reports whether it is new. createdAt is when its target was created:
// a loop is evaluated again if its body links two values that are both older than the loop.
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

// reachableFrom lists the known maps and the other nodes that a write to node may reach. An entry may be
// any map that its container may hold, so the edges of ancestors count. A deep write, such as a merge of
// nested maps, also reaches the descendants.
func (e *Evaluator) reachableFrom(node *aliasNode, deep bool) (knownMaps []map[string]any, others []*aliasNode) {
	queue := node.withAncestors()
	if deep {
		queue = append(queue, node.withDescendants()...)
	}
	visited, seenOthers, seenMaps := map[*aliasNode]bool{}, map[*aliasNode]bool{}, map[uintptr]bool{}
	for ; len(queue) > 0; queue = queue[1:] {
		at := queue[0]
		e.chargeVisit(0)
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
				queue = append(append(queue, other.withAncestors()...), other.withDescendants()...)
			}
		}
	}
	return knownMaps, others
}
