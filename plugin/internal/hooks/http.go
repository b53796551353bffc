// Package hooks asks Flux or Argo CD what it is about to apply. It runs in the preflight Job.
// Anything that it cannot determine is an error, so that the Job blocks the sync.
//
// The target is the gated Kustomization or Application. Under Flux, the runner is a second
// Kustomization, which applies the Job. An owner is a live object with an inventory of what it applied.
//
// # The Job under Flux
//
// Flux retries a failed Job every minute, so a blocked revision passes once its approval's window opens.
// The target and the runner share a source, so dependsOn holds a revision back until the Job has passed
// it. Flux must recreate the Job on each reconciliation: keep its selector and force annotation, and do
// not set ttlSecondsAfterFinished.
//
// The Job downloads and verifies the artifact (four tries, 128 MiB), waits for the parent
// Kustomizations and those that deliver its variables, and renders your Kustomization as it is in the
// cluster. It compares the result with the live objects and inventories, within four minutes. Without
// the Cluster API CRDs everything is new, so the first sync passes.
//
// The Job assumes that a HelmRelease upgrade reverts manual edits of its pools, and that an edit of a
// chart in git applies at once. Under "reconcileStrategy: ChartVersion" Flux may instead apply the old
// chart with the new values, which only a comparison of two revisions evaluates.
package hooks

import (
	"context"
	"crypto/tls"
	"errors"
	"fmt"
	"io"
	"net/http"
	"net/url"
	"time"
)

const (
	// maxResponseBytes limits the size of an artifact or an Argo CD response.
	maxResponseBytes = 128 << 20
	maxAttempts      = 4
	requestTimeout   = 90 * time.Second
)

// retryDelay is the first pause between attempts. It doubles each time.
var retryDelay = time.Second

// transientError marks a failure that is worth retrying.
type transientError struct{ error }

func (e transientError) Unwrap() error { return e.error }

func retry[T any](ctx context.Context, call func() (T, error)) (T, error) {
	for attempt := 1; ; attempt++ {
		result, err := call()
		transient, ok := errors.AsType[transientError](err)
		if !ok {
			return result, err
		}
		if attempt == maxAttempts || !sleep(ctx, retryDelay<<(attempt-1)) {
			return result, fmt.Errorf("%w (gave up after attempt %d)", transient.error, attempt)
		}
	}
}

func sleep(ctx context.Context, d time.Duration) bool {
	select {
	case <-ctx.Done():
		return false
	case <-time.After(d):
		return true
	}
}

// newHTTPClient returns a client that follows no redirects, so that a token goes to only one address.
func newHTTPClient(config *tls.Config) *http.Client {
	return &http.Client{
		Timeout:       requestTimeout,
		Transport:     &http.Transport{Proxy: http.ProxyFromEnvironment, TLSClientConfig: config, DisableKeepAlives: true},
		CheckRedirect: func(*http.Request, []*http.Request) error { return http.ErrUseLastResponse },
	}
}

// statusError is an HTTP status. It omits the body, which may echo the token or a Helm command line
// with values.
type statusError int

func (e statusError) Error() string {
	return fmt.Sprintf("the server answered %d %s", int(e), http.StatusText(int(e)))
}

// download gets a URL, and retries transient failures. An empty or oversized body is an error.
func download(ctx context.Context, client *http.Client, address, token string) ([]byte, error) {
	request, err := http.NewRequestWithContext(ctx, http.MethodGet, address, nil)
	if err != nil {
		return nil, err
	}
	if token != "" {
		request.Header.Set("Authorization", "Bearer "+token)
	}
	return retry(ctx, func() ([]byte, error) {
		response, err := client.Do(request)
		if err != nil {
			if untrusted, ok := errors.AsType[*tls.CertificateVerificationError](err); ok {
				return nil, untrusted
			}
			if withURL, ok := errors.AsType[*url.Error](err); ok {
				err = withURL.Err
			}
			return nil, transientError{fmt.Errorf("%s is unreachable: %w; check the address and the network policies", request.URL.Host, err)}
		}
		defer response.Body.Close()
		return readBody(response)
	})
}

func readBody(response *http.Response) ([]byte, error) {
	tooLarge := fmt.Errorf("the answer is larger than the limit of %d MiB", maxResponseBytes>>20)
	switch code := response.StatusCode; {
	case code >= http.StatusInternalServerError || code == http.StatusTooManyRequests:
		return nil, transientError{statusError(code)}
	case code != http.StatusOK:
		return nil, statusError(code)
	case response.ContentLength > maxResponseBytes:
		return nil, tooLarge
	}
	body, err := io.ReadAll(io.LimitReader(response.Body, maxResponseBytes+1))
	switch {
	case err != nil:
		return nil, transientError{fmt.Errorf("the answer is incomplete: %w", err)}
	case len(body) > maxResponseBytes:
		return nil, tooLarge
	case len(body) == 0:
		return nil, errors.New("the answer is empty")
	}
	return body, nil
}
