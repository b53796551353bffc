package hooks

import (
	"context"
	"crypto/tls"
	"errors"
	"fmt"
	"net/http"
	"net/url"
	"time"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/inputfile"
)

const (
	// maxResponseBytes limits the size of an artifact or an Argo CD response.
	maxResponseBytes = 128 << 20
	maxAttempts      = 4
	requestTimeout   = 90 * time.Second
)

// RetryDelay is the first pause between attempts. It doubles each time. Tests shorten it.
var RetryDelay = time.Second

// transientError marks a failure that is worth retrying.
type transientError struct{ error }

func (e transientError) Unwrap() error { return e.error }

// retry repeats a call for as long as it returns a transientError, up to maxAttempts times.
func retry[T any](ctx context.Context, call func() (T, error)) (T, error) {
	for attempt := 1; ; attempt++ {
		result, err := call()
		transient, ok := errors.AsType[transientError](err)
		if !ok {
			return result, err
		}
		if attempt == maxAttempts || !sleep(ctx, RetryDelay<<(attempt-1)) {
			return result, fmt.Errorf("%w (gave up after attempt %d)", transient.error, attempt)
		}
	}
}

// sleep returns false if the context ends first.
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
	body, err := inputfile.ReadAtMost(response.Body, maxResponseBytes)
	switch {
	case errors.Is(err, inputfile.TooLongError(maxResponseBytes)):
		return nil, tooLarge
	case err != nil:
		return nil, transientError{fmt.Errorf("the answer is incomplete: %w", err)}
	case len(body) == 0:
		return nil, errors.New("the answer is empty")
	}
	return body, nil
}
