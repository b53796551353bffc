package fetch

import "context"

type offlineKey struct{}

// Offline makes a request for a chart, a commit or a file use only local copies and the cache.
func Offline(ctx context.Context) context.Context { return context.WithValue(ctx, offlineKey{}, true) }

// IsOffline reports whether a context comes from Offline.
func IsOffline(ctx context.Context) bool { return ctx.Value(offlineKey{}) != nil }

// newOffline keeps its answers apart, since another unit may download what it lacks.
func (c *Client) newOffline() *Client {
	options := c.options
	options.Enabled = false
	return New(options)
}
