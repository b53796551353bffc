package fetch

import (
	"context"
	"errors"
	"fmt"
	"io"
	"net"
	"net/http"
	"net/url"
	"syscall"
	"time"
)

// Timeouts say how long a download waits.
type Timeouts struct {
	// Idle is how long a server may send nothing.
	Idle time.Duration
	// Notice is how long a download runs before Options.OnSlowDownload is called.
	Notice time.Duration
	// Retry is the longest pause before a request is repeated.
	Retry time.Duration
}

type timeoutsKey struct{}

// WithTimeouts replaces the default timeouts, so that a test of a whole command need not wait.
func WithTimeouts(ctx context.Context, timeouts Timeouts) context.Context {
	return context.WithValue(ctx, timeoutsKey{}, timeouts)
}

func timeoutsOf(ctx context.Context) Timeouts {
	if timeouts, ok := ctx.Value(timeoutsKey{}).(Timeouts); ok {
		return timeouts
	}
	return Timeouts{Idle: 30 * time.Second, Notice: 5 * time.Second, Retry: 10 * time.Second}
}

var errIdle = errors.New("idle timeout")

// watchdog cancels one HTTP request or git command when its server stops sending.
type watchdog struct {
	ctx     context.Context
	cancel  context.CancelCauseFunc
	timer   *time.Timer
	limit   time.Duration
	server  *url.URL
	outages *Outages
}

// startWatchdog fails at once if the server has timed out before.
func (o *Outages) startWatchdog(ctx context.Context, server *url.URL) (*watchdog, error) {
	if err := o.timeouts.errorOf(serverAddress(server)); err != nil {
		return nil, err
	}
	w := &watchdog{limit: timeoutsOf(ctx).Idle, server: server, outages: o}
	w.ctx, w.cancel = context.WithCancelCause(ctx)
	w.timer = time.AfterFunc(w.limit, func() { w.cancel(errIdle) })
	return w, nil
}

func (w *watchdog) reset() { w.timer.Reset(w.limit) }

func (w *watchdog) stop() {
	w.timer.Stop()
	w.cancel(nil)
}

// classify turns a refused connection or a timeout into an outage, and returns any other error as it is.
// It remembers a timeout for the whole server.
func (w *watchdog) classify(err error) error {
	if _, isDNS := errors.AsType[*net.DNSError](err); isDNS {
		return err
	}
	const refusedOnWindows = syscall.Errno(10061)
	if errors.Is(err, syscall.ECONNREFUSED) || errors.Is(err, refusedOnWindows) {
		return &outageError{fmt.Sprintf("the connection to %s was refused", w.server.Host)}
	}
	networkErr, isNetworkErr := errors.AsType[net.Error](err)
	connectingTimedOut := isNetworkErr && networkErr.Timeout() && w.ctx.Err() == nil
	if !connectingTimedOut && !errors.Is(context.Cause(w.ctx), errIdle) {
		return err
	}
	outage := &outageError{fmt.Sprintf("the connection to %s timed out", w.server.Host)}
	w.outages.timeouts.add(serverAddress(w.server), outage)
	return outage
}

// idleTimeoutTransport gives each request a watchdog, from the connection to the end of the body.
type idleTimeoutTransport struct {
	base    http.RoundTripper
	outages *Outages
}

func (t idleTimeoutTransport) RoundTrip(req *http.Request) (*http.Response, error) {
	w, err := t.outages.startWatchdog(req.Context(), req.URL)
	if err != nil {
		return nil, err
	}
	resp, err := t.base.RoundTrip(req.WithContext(w.ctx))
	if err != nil {
		defer w.stop()
		return nil, w.classify(err)
	}
	w.reset()
	resp.Body = watchedBody{body: resp.Body, watchdog: w}
	return resp, nil
}

type watchedBody struct {
	body     io.ReadCloser
	watchdog *watchdog
}

func (b watchedBody) Read(p []byte) (int, error) {
	n, err := b.body.Read(p)
	if err != nil && !errors.Is(err, io.EOF) {
		return n, b.watchdog.classify(err)
	}
	b.watchdog.reset()
	return n, err
}

func (b watchedBody) Close() error {
	defer b.watchdog.stop()
	return b.body.Close()
}
