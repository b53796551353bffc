package fetch

import (
	"context"
	"errors"
	"fmt"
	"time"
)

// cachedOrDownloaded makes sure that the cache has the content of a request, and returns its digest.
// An exact version is downloaded once. A mutable reference, such as a branch or a range, is resolved
// again in every run. If downloads are off, its cached answer is used only as in an outage.
//
// intact verifies cached content. download fetches new content and stores it.
func (c *Client) cachedOrDownloaded(ctx context.Context, r request, a address, intact func(digest string) bool, download func(context.Context) (cacheEntry, error)) (_ string, err error) {
	host := Host(r.source)
	defer func() {
		c.noteRefusal(err)
		if err == nil {
			c.noteAdmission(host, a)
		}
	}()

	cached, isCached := c.cache.lookup(r)
	mustResolveAgain := cached.isMutable() && (c.options.Enabled || !c.options.UseCacheInOutage)
	if isCached && !mustResolveAgain && intact(cached.Digest) {
		c.recordResolution(r, cached, true)
		return cached.Digest, nil
	}

	if isCached && mustResolveAgain && !c.options.Enabled {
		c.options.Outages.hasCachedAnswer.Store(true)
		return "", outdatedCacheError{}
	}
	if err := c.checkHost(host, a); err != nil {
		return "", err
	}

	e, err := c.runDownload(ctx, r, download)
	if err == nil {
		c.recordResolution(r, e, false)
		return e.Digest, nil
	}
	if errors.Is(err, ErrHostNotAllowed) {
		return "", c.withUsefulHost(err, host)
	}

	if outage, isOutage := asOutage(err); isOutage && isCached && intact(cached.Digest) {
		c.options.Outages.hasCachedAnswer.Store(true)
		if c.options.UseCacheInOutage {
			c.addResolution(r, cached, Resolution{Cached: true, Outage: printable(outage.message)})
			return cached.Digest, nil
		}
	}
	return "", c.recordFailure(r, err)
}

// outdatedCacheError is ErrDisabled for a range or a branch that the cache has.
type outdatedCacheError struct{}

func (outdatedCacheError) Error() string {
	return "the cached copy may be outdated; run with --fetch, or give a local copy with --source URL=PATH"
}

func (outdatedCacheError) Unwrap() error { return ErrDisabled }

// runDownload calls download within the limits on time and concurrency, and caches its result.
func (c *Client) runDownload(ctx context.Context, r request, download func(context.Context) (cacheEntry, error)) (cacheEntry, error) {
	if err := c.options.Outages.requests.errorOf(r); err != nil {
		return cacheEntry{}, err
	}

	c.downloadSlots <- struct{}{}
	defer func() { <-c.downloadSlots }()
	finish := c.announce(ctx, r)
	defer finish()

	ctx, cancel := context.WithTimeout(ctx, downloadTimeout)
	defer cancel()
	e, err := download(ctx)
	if errors.Is(err, context.DeadlineExceeded) && ctx.Err() != nil {
		err = &outageError{fmt.Sprintf("the download did not finish in time (the limit is %s)", downloadTimeout)}
	}
	if outage, isOutage := asOutage(err); isOutage {
		c.options.Outages.requests.add(r, outage)
		return cacheEntry{}, outage
	}
	if err != nil {
		return cacheEntry{}, err
	}
	return e, c.cache.storeEntry(r, e)
}

// announce says that a download starts, and later that it is slow. Nothing is said after finish returns.
func (c *Client) announce(ctx context.Context, r request) (finish func()) {
	if c.options.Progress != nil {
		c.mu.Lock()
		fmt.Fprintln(c.options.Progress, printable("Fetching "+r.String()))
		c.mu.Unlock()
	}

	announced := make(chan struct{})
	timer := time.AfterFunc(timeoutsOf(ctx).Notice, func() {
		defer close(announced)
		if c.options.OnSlowDownload != nil {
			c.options.OnSlowDownload(printable(r.String()))
		}
	})
	return func() {
		if !timer.Stop() {
			<-announced
		}
	}
}

// cachedOrDownloadedContent is cachedOrDownloaded for content that is one file. For a mutable
// reference, download also returns what it resolved to.
func (c *Client) cachedOrDownloadedContent(ctx context.Context, r request, a address, download func(context.Context) (data []byte, resolved string, err error)) ([]byte, error) {
	var data []byte // set by whichever callback supplies the content, so that it is read only once
	intact := func(digest string) bool {
		data = c.cache.content(digest)
		return data != nil
	}
	_, err := c.cachedOrDownloaded(ctx, r, a, intact, func(ctx context.Context) (e cacheEntry, err error) {
		if data, e.Resolved, err = download(ctx); err == nil {
			e.Digest, err = c.cache.storeContent(data)
		}
		return e, err
	})
	if err != nil {
		return nil, err
	}
	return data, nil
}
