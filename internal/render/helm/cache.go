package helm

import (
	"context"
	"sync"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/shortcut"
)

// Retention says which results a Cache keeps.
type Retention int

const (
	// KeepLimits keeps only the failures at a limit, which are small and took long. It costs nothing
	// until there is one.
	KeepLimits Retention = iota
	// KeepAll is for a command that expects to render the same releases again.
	KeepAll
)

// maxCachedBytes bounds a Cache. A full one takes no more output: each read of a fleet goes through all of its
// releases, so evicting the oldest would leave nothing to reuse.
const maxCachedBytes = 32 << 20

// Cache keeps the results of renders for one command, which may read its input several times. It is safe for
// concurrent use, and a nil Cache keeps nothing. A result is reused only if all of this holds:
//
//   - The chart has the same files at the same paths, and the Release has the same fields (cache_key.go).
//   - No `lookup` had or has an answer, and Release.Serves gives the same answers (cache_queries.go).
//   - It is output or a fault of the chart, and not a cancellation. Each caller gets a copy (cache_result.go).
//
// A failed download never gets here, because the chart is loaded already.
type Cache struct {
	retention Retention

	mutex     sync.Mutex
	entries   map[cacheKey]cacheEntry
	freeBytes int
}

type cacheEntry struct {
	result  cachedResult
	queries *clusterQueries
}

// NewCache returns an empty cache.
func NewCache(retention Retention) *Cache {
	return &Cache{retention: retention, entries: map[cacheKey]cacheEntry{}, freeBytes: maxCachedBytes}
}

// Render returns the result of Chart.Render.
func (cache *Cache) Render(ctx context.Context, c *Chart, release Release) (*Output, error) {
	result := cache.resultOf(ctx, c, release, withTracing, func(release Release) cachedResult {
		output, err := c.Render(ctx, release)
		return cachedResult{output: output, err: err}
	})
	return result.output, result.err
}

// RenderUntraced runs Helm's engine once, with stand-ins for the hidden values. Unlike Render, it does not find
// out what depends on them. ok is false after an error, which Render explains.
func (cache *Cache) RenderUntraced(ctx context.Context, c *Chart, release Release) (_ UntracedOutput, ok bool) {
	result := cache.resultOf(ctx, c, release, withoutTracing, func(release Release) cachedResult {
		output, err := c.renderUntraced(ctx, release)
		return cachedResult{output: &output.Output, lacksLookups: output.LacksLookups, err: err}
	})
	return UntracedOutput{Output: *result.output, LacksLookups: result.lacksLookups}, result.err == nil
}

// resultOf holds no lock during a render, because answering a `lookup` may render other charts.
func (cache *Cache) resultOf(ctx context.Context, c *Chart, release Release, mode renderMode, render func(Release) cachedResult) cachedResult {
	if cache == nil || !shortcut.Allowed() || ctx.Err() != nil {
		return render(release)
	}
	computeKey := sync.OnceValues(func() (cacheKey, bool) { return cacheKeyOf(c, release, mode) })
	if !cache.isEmpty() {
		key, isValid := computeKey()
		if entry, found := cache.get(key); isValid && found && entry.queries.haveSameAnswersIn(release) {
			return entry.result.clone()
		}
	}

	queries := new(clusterQueries)
	result := render(queries.recordedIn(release))
	isWanted := cache.retention == KeepAll || IsLimit(result.err)
	if isWanted && ctx.Err() == nil && result.isOutputOrFault() && !queries.preventReuse {
		if key, isValid := computeKey(); isValid {
			cache.add(key, result, queries)
		}
	}
	return result
}

func (cache *Cache) isEmpty() bool {
	cache.mutex.Lock()
	defer cache.mutex.Unlock()
	return len(cache.entries) == 0
}

func (cache *Cache) get(key cacheKey) (_ cacheEntry, found bool) {
	cache.mutex.Lock()
	defer cache.mutex.Unlock()
	entry, found := cache.entries[key]
	return entry, found
}

func (cache *Cache) add(key cacheKey, result cachedResult, queries *clusterQueries) {
	size := result.size() + queries.size

	cache.mutex.Lock()
	defer cache.mutex.Unlock()
	_, exists := cache.entries[key]
	if (size <= cache.freeBytes || IsLimit(result.err)) && !exists { // The result must fit into the cache.
		cache.entries[key] = cacheEntry{result: result.clone(), queries: queries}
		cache.freeBytes -= size
	}
}
