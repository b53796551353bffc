package render

// OncePerRenderer computes the value of a key once for all revisions. Each use has a key type of its own.
func OncePerRenderer[K comparable, V any](g *Graph, key K, compute func() V) V {
	return g.Renderer.memo.Get(key, func() any { return compute() }).(V)
}

// OncePerGraph is OncePerRenderer for what belongs to one revision.
func OncePerGraph[K comparable, V any](g *Graph, key K, compute func() V) V {
	return g.memo.Get(key, func() any { return compute() }).(V)
}
