package explain

import (
	"context"
	"errors"
	"fmt"
	"os"
	"os/signal"
	"runtime/debug"
	"time"

	"github.com/spf13/pflag"

	"github.com/rollout-pin/kubectl-rollout-pin/checks"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/pool"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/cli"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/feed"
)

// watchOptions are the flags of explain --watch.
type watchOptions struct {
	watch          bool
	interval       feed.Interval
	metricsAddress string
}

func (o *watchOptions) addFlags(fs *pflag.FlagSet) {
	fs.BoolVarP(&o.watch, "watch", "w", false, "keep running, and print a line whenever a pool changes; -o json prints one object per line")
	o.interval.AddFlag(fs, 10*time.Second, "polling interval of --watch")
	fs.StringVar(&o.metricsAddress, "metrics-address", "", "with --watch, serve Prometheus metrics at /metrics on this address, for example :9464")
}

func (o *watchOptions) validate(e *Options) error {
	switch {
	case !o.watch && o.metricsAddress != "":
		return errors.New("--metrics-address needs --watch: to print the metrics once, use -o prometheus")
	case !o.watch:
		return nil
	case !e.live():
		return errors.New("--watch cannot be used with --filename, --kustomize or --demo")
	case o.interval.Duration < time.Second:
		return fmt.Errorf("--interval %s: give a second or more", o.interval)
	case len(e.Reports) > 0:
		return errors.New("--watch cannot be used with --report")
	case e.Format == "prometheus":
		return errors.New("--watch cannot be used with --output prometheus: serve the metrics with --metrics-address")
	case e.Format != "table" && e.Format != "wide" && e.Format != "json":
		return fmt.Errorf("--watch cannot be used with --output %s: use table or json", e.Format)
	case e.Now != "":
		return errors.New("--watch cannot be used with --now")
	case e.WriteBaseline != "":
		return errors.New("--watch cannot be used with --write-baseline")
	}
	return nil
}

// watcher is a run of explain --watch.
type watcher struct {
	*Options
	follower *follower
	// exporter is nil without --metrics-address.
	exporter *exporter
	// kinds are those of the pools that the last successful poll found.
	kinds map[checks.GroupKind]bool
}

// follow polls until it is interrupted, which is its regular end.
func (o *Options) follow(ctx context.Context) error {
	ctx, stop := signal.NotifyContext(ctx, os.Interrupt)
	defer stop()
	o.limitRequests()
	w := &watcher{Options: o, follower: &follower{out: o.InputOptions.Out, json: o.Format == "json", limit: o.Limit}}
	if o.metricsAddress != "" {
		var err error
		if w.exporter, err = startExporter(o.metricsAddress); err != nil {
			return err
		}
		defer w.exporter.server.Close() //nolint:errcheck // the command is ending
		fmt.Fprintf(o.InputOptions.ErrOut, "serving metrics at http://%s/metrics\n", w.exporter.address)
	}
	begun := time.Now()
	if err := w.start(ctx); err != nil {
		return err
	}
	for {
		if len(w.follower.last) > largeFleet {
			// A poll of a large fleet is mostly garbage, and none of it is needed during the pause.
			debug.SetGCPercent(40)
			debug.FreeOSMemory()
		}
		select {
		case <-ctx.Done():
			fmt.Fprintln(o.InputOptions.ErrOut, w.follower.summary())
			return nil
		case begun = <-time.After(o.interval.After(begun)):
		}
		if err := w.poll(ctx, begun); err != nil && ctx.Err() == nil {
			w.failed(err)
		}
	}
}

// start makes the first poll. An exporter outlives its failure, in order to report it.
func (w *watcher) start(ctx context.Context) error {
	if _, err := cli.OpenCluster(w.InputOptions.Config); err != nil {
		return w.meant(err)
	}
	v, err := w.first(ctx)
	w.progress = nil // the lines are progress enough
	switch {
	case err == nil:
		return w.take(v)
	case w.exporter == nil, errors.Is(err, errNoPool), ctx.Err() != nil:
		return err
	}
	w.failed(err)
	return nil
}

func (w *watcher) poll(ctx context.Context, now time.Time) error {
	v, err := w.lookAt(ctx, now)
	if err != nil {
		return err
	}
	// A server that is starting refuses lists for a moment. Their pools are not gone.
	for _, p := range v.snapshot.Problems() {
		if w.kinds[p.Kind] {
			return errors.New(p.Message)
		}
	}
	return w.take(v)
}

func (w *watcher) take(v *view) error {
	all := v.records()
	doc, err := v.Settled()
	if err != nil {
		return err
	}
	w.kinds = map[checks.GroupKind]bool{}
	statuses, shown, redact := make([]pool.Status, len(all)), map[pool.ID]bool{}, v.redactor()
	for i, p := range all {
		w.kinds[p.Object.GroupKind()] = true
		statuses[i] = p.Redacted(redact)
		if w.shows(p) && (!w.issues || p.hasIssues()) {
			shown[p.ID] = true
		}
	}
	if w.exporter != nil {
		if err := w.exporter.publish(doc); err != nil {
			return err
		}
	}
	return w.follower.take(statuses, shown, w.Clock)
}

func (w *watcher) failed(err error) {
	if w.exporter != nil {
		err = errors.Join(err, w.exporter.publishFailure())
	}
	if w.follower.json {
		err = errors.Join(err, feed.WriteJSON(w.follower.out, feed.Event{Time: w.Clock, Type: feed.Error, Message: err.Error()}))
	}
	fmt.Fprintf(w.InputOptions.ErrOut, "%s error: %s\n", w.Clock.Format(time.RFC3339), cli.EscapeLines(err.Error()))
}
