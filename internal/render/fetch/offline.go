package fetch

import "context"

type offlineKey struct{}

// Offline returns a context in which requests use only local copies and the cache.
func Offline(ctx context.Context) context.Context { return context.WithValue(ctx, offlineKey{}, true) }

// IsOffline reports whether a context comes from Offline.
func IsOffline(ctx context.Context) bool { return ctx.Value(offlineKey{}) != nil }

// newOffline returns a separate client, so that its failures are not memoized for requests that may download.
func (c *Client) newOffline() *Client {
	options := c.options
	options.Enabled, options.UseCacheInOutage = false, true
	return New(options)
}
