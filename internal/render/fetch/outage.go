package fetch

import (
	"cmp"
	"errors"
	"net"
	"net/http"
	"net/url"
	"strings"
	"sync"
	"sync/atomic"
)

// outageError is a refused connection, a timeout, a 429 or a 5xx. Unlike a 404, a refused login or an error
// of DNS or TLS, it says nothing about the content, so a cached answer may still be right.
type outageError struct{ message string }

func (e *outageError) Error() string { return e.message }

func isOutageStatus(status int) bool {
	return status == http.StatusTooManyRequests || status >= http.StatusInternalServerError
}

// Outages remembers which servers are down. The clients of one command share it, so that a
// server that hangs costs one timeout in all. The zero value is ready for concurrent use.
type Outages struct {
	// timeouts are by serverAddress.
	timeouts outagesBy[string]
	// requests are not tried a second time.
	requests        outagesBy[request]
	hasCachedAnswer atomic.Bool
}

// HaveCachedAnswer reports whether Options.UseCacheInOutage can supply a download that has failed.
func (o *Outages) HaveCachedAnswer() bool { return o.hasCachedAnswer.Load() }

type outagesBy[K comparable] struct{ outages sync.Map }

func (m *outagesBy[K]) add(key K, outage *outageError) { m.outages.Store(key, outage) }

// errorOf returns nil if no outage is known.
func (m *outagesBy[K]) errorOf(key K) error {
	stored, _ := m.outages.Load(key)
	err, _ := stored.(error)
	return err
}

// serverAddress always has a port, because a firewall may drop SSH to a host and allow HTTPS.
func serverAddress(u *url.URL) string {
	return net.JoinHostPort(strings.ToLower(u.Hostname()), cmp.Or(u.Port(), defaultPorts[u.Scheme]))
}

// IsOutage reports whether a download failed because its server was down.
func IsOutage(err error) bool {
	_, isOutage := asOutage(err)
	return isOutage
}

func asOutage(err error) (*outageError, bool) { return errors.AsType[*outageError](err) }
