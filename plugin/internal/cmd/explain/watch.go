package explain

import (
	"context"
	"errors"
	"fmt"
	"os"
	"os/signal"
	"slices"
	"time"

	"github.com/spf13/pflag"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/pool"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/gctune"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/cmd/cli"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/cmd/feed"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/explainrun"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/live"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/report"
)

// watchOptions are the flags of explain --watch.
type watchOptions struct {
	watch          bool
	interval       feed.Interval
	metricsAddress string
}

func (o *watchOptions) addFlags(fs *pflag.FlagSet) {
	fs.BoolVarP(&o.watch, "watch", "w", false, "keep running, and print a line whenever a pool changes; -o wide adds payloads and Secrets, and -o json prints one object per line")
	o.interval.AddFlag(fs, 10*time.Second, "with --watch, how often to list what may not be watched, and to retry after an error")
	fs.StringVar(&o.metricsAddress, "metrics-address", "", "with --watch, serve Prometheus metrics at /metrics on this address, for example :9464")
}

func (o *watchOptions) validate(e *Options) error {
	switch {
	case !o.watch && o.metricsAddress != "":
		return errors.New("--metrics-address needs --watch: to print the metrics once, use -o prometheus")
	case !o.watch:
		return nil
	case !e.Live():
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
	*cli.Shared
	watch    *explainrun.Watch
	follower *follower
	// exporter is nil without --metrics-address.
	exporter *exporter
	// unreadable are the kinds that could not be listed when the last lines were printed.
	unreadable []string
	// failure is the error that was printed last, "" once a reading has succeeded.
	failure string
}

// follow runs until it is interrupted, which is its regular end.
func (o *Options) follow(ctx context.Context) error {
	ctx, stop := signal.NotifyContext(ctx, os.Interrupt)
	defer stop()
	gctune.ExpectLongRun()
	watch, err := explainrun.NewWatch(ctx, o.request(), explainrun.WatchOptions{Pause: o.interval.After, Metrics: o.metricsAddress != ""})
	if err != nil {
		return err
	}
	defer watch.Close()
	w := &watcher{Shared: o.InputOptions.Shared, watch: watch, follower: &follower{out: o.InputOptions.Out, json: o.Format == "json", brief: o.Format == "table", limit: o.Limit}}
	if o.metricsAddress != "" {
		if w.exporter, err = startExporter(o.metricsAddress); err != nil {
			return err
		}
		defer w.exporter.server.Close() //nolint:errcheck // the command is ending
		fmt.Fprintf(o.InputOptions.ErrOut, "serving metrics at http://%s/metrics\n", w.exporter.address)
	}
	if err := w.start(ctx); err != nil && ctx.Err() == nil {
		return err
	}
	for watch.Wait(ctx) {
		err := watch.Update(ctx)
		if err == nil {
			err = w.take()
		}
		if err != nil && ctx.Err() == nil {
			w.failed(err)
		}
	}
	w.notify(w.follower.summary())
	return nil
}

// start makes the first reading. An exporter outlives its failure, in order to report it.
func (w *watcher) start(ctx context.Context) error {
	if _, err := live.Open(w.Config); err != nil {
		return err
	}
	if err := w.watch.Start(ctx); err != nil {
		if w.exporter == nil || ctx.Err() != nil {
			return err
		}
		w.failed(err)
		return nil
	}
	if err := w.watch.CheckNames(ctx); err != nil {
		return err
	}
	return w.take()
}

// take publishes a reading, and prints what has changed.
func (w *watcher) take() error {
	reading := w.watch.Reading()
	if w.exporter != nil {
		w.exporter.publish(reading)
	}
	if note := w.watch.Note(); note != "" {
		w.notify("warning: " + note)
	}
	for _, p := range reading.Refusals {
		if slices.Contains(w.unreadable, p.Kind.Kind) {
			continue
		}
		if w.follower.looks > 0 {
			// A server that is starting refuses lists for a moment. Their pools are not gone.
			w.printError(errors.New(p.Message))
			return nil
		}
		w.notify("warning: " + report.Clean(p.Message) + ": " + p.How)
	}
	if w.failure != "" {
		w.failure = ""
		w.notify(w.watch.Now().Format(time.RFC3339) + " the cluster can be read again")
	}
	w.unreadable = reading.Unreadable
	all, shown := make([]pool.Status, len(reading.Pools)), make(map[pool.ID]bool, len(reading.Pools))
	for i, p := range reading.Pools {
		all[i] = p.Status
		if p.Shown {
			shown[p.ID] = true
		}
	}
	return w.follower.take(all, shown, w.watch.Now())
}

func (w *watcher) failed(err error) {
	if w.exporter != nil {
		w.exporter.publishFailure()
	}
	w.printError(err)
}

// printError tells an error once, however long it lasts.
func (w *watcher) printError(err error) {
	if err.Error() == w.failure {
		return
	}
	w.failure = err.Error()

	if w.follower.json {
		err = errors.Join(err, feed.WriteJSON(w.follower.out, feed.Event{Time: w.watch.Now(), Type: feed.Error, Message: err.Error()}))
	}
	w.notify(w.watch.Now().Format(time.RFC3339) + " error: " + cli.EscapeLines(err.Error()))
}

// notify writes a line to standard error.
func (w *watcher) notify(text string) {
	fmt.Fprint(w.ErrOut, feed.Line(w.ErrOut, text))
}
