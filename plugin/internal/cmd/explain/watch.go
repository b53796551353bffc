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

	"github.com/rollout-pin/kubectl-rollout-pin/internal/display"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/health/pool"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/gctune"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/shell"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/cmd/cli"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/cmd/feed"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/explainrun"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/live"
)

// watchOptions are the flags of explain --watch.
type watchOptions struct {
	watch          bool
	interval       feed.Interval
	metricsAddress string
}

func (o *watchOptions) addFlags(fs *pflag.FlagSet) {
	fs.BoolVarP(&o.watch, "watch", "w", false, "print a line whenever a pool changes\n"+
		"A terminal also shows a live view of the pools below those lines. "+
		"With -o wide, changes of a NodePool's payload and Secrets count too. With -o json, each line is one object.")
	o.interval.AddFlag(fs, 10*time.Second, "with --watch, how often to retry, and to poll what you may not watch")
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
		return fmt.Errorf("--watch cannot be used with %s: use table or json", shell.Command("--output %s", e.Format))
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
	watch   *explainrun.Watch
	printer *changePrinter
	// screen is nil without a live view. view keeps the last successful poll while later ones fail.
	screen *feed.Screen
	view   pool.View
	// exporter is nil without --metrics-address.
	exporter *exporter
	// unreadableKinds are the kinds that could not be listed in the last printed poll.
	unreadableKinds []string
	// poolKinds are the kinds of the pools of the last poll.
	poolKinds []string
	// lastError is the error that was printed last. A successful poll clears it.
	lastError string
}

// runWatch prints changes until it is interrupted, which counts as success.
func (o *Options) runWatch(ctx context.Context) error {
	ctx, stop := signal.NotifyContext(ctx, os.Interrupt)
	defer stop()
	gctune.ExpectLongRun()

	var screen *feed.Screen
	if o.Format == "table" && !o.table.NoHeaders && o.metricsAddress == "" {
		screen = feed.NewScreen(o.InputOptions.Out, o.Style().Color)
	}
	defer screen.CloseWith(ctx)()
	request := o.buildRequest()
	request.LiveView = screen != nil
	watch, err := explainrun.NewWatch(ctx, request, explainrun.WatchOptions{Pause: o.interval.After, Metrics: o.metricsAddress != ""})
	if err != nil {
		return err
	}
	defer watch.Close()

	printer := &changePrinter{out: o.InputOptions.Out, screen: screen, json: o.Format == "json", brief: o.Format == "table", maxNames: o.Limit}
	w := &watcher{Shared: o.InputOptions.Shared, watch: watch, printer: printer, screen: screen}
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
			err = w.publishPoll()
		}
		if err != nil && ctx.Err() == nil {
			w.reportFailure(err)
		}
	}
	w.printToStderr(w.printer.summary())
	return nil
}

// start runs the first poll. A kubeconfig that cannot be loaded is always fatal. A failed poll is not if
// metrics are served, so that Prometheus can scrape the failure.
func (w *watcher) start(ctx context.Context) error {
	if _, err := live.Open(w.Config); err != nil {
		return err
	}
	if err := w.watch.Start(ctx); err != nil {
		if w.exporter == nil || ctx.Err() != nil {
			return err
		}
		w.reportFailure(err)
		return nil
	}
	if err := w.watch.CheckNames(ctx); err != nil {
		return err
	}
	return w.publishPoll()
}

// publishPoll publishes the metrics of the latest poll, and prints what has changed.
func (w *watcher) publishPoll() error {
	reading := w.watch.Reading()
	if w.exporter != nil {
		w.exporter.publish(reading)
	}
	if note := w.watch.Note(); note != "" {
		w.printToStderr("warning: " + note)
	}

	// A kind that the user may not list at the first poll only causes a warning. A later denial may come
	// from an API server that is starting, so skip that poll instead of reporting its pools as gone.
	newlyDenied := lists.Filter(reading.Refusals, func(p model.Problem) bool { return !slices.Contains(w.unreadableKinds, p.Kind.Kind) })
	isFirstPoll := w.printer.polls == 0
	if i := slices.IndexFunc(newlyDenied, w.wasReadable); i >= 0 && !isFirstPoll {
		w.showError(errors.New(newlyDenied[i].Message))
		return nil
	}
	for _, denied := range newlyDenied {
		w.printToStderr("warning: " + display.Clean(denied.Message) + ": " + denied.How)
	}

	if w.lastError != "" {
		w.lastError = ""
		w.printToStderr(w.watch.Now().Format(time.RFC3339) + " the cluster can be read again")
	}
	w.unreadableKinds = reading.Unreadable
	w.poolKinds = lists.Distinct(lists.Map(reading.Pools, func(p explainrun.WatchedPool) string { return p.Kind }))
	if err := w.printChanges(reading.Pools); err != nil {
		return err
	}
	if w.screen != nil {
		w.view = pool.View{Pools: w.printer.selectedPools(), ReadAt: reading.At, Stale: reading.Stale}
		w.screen.Draw(w.view)
	}
	return nil
}

// wasReadable reports whether the last poll read a kind that is newly denied. A managed control plane is
// first requested when its Cluster appears, so its denial can be new without being temporary.
func (w *watcher) wasReadable(denied model.Problem) bool {
	return !live.IsManagedControlPlaneRefusal(denied) || slices.Contains(w.poolKinds, denied.Kind.Kind)
}

// printChanges passes on all pools, so that one which leaves a filter such as --health is not "gone".
func (w *watcher) printChanges(pools []explainrun.WatchedPool) error {
	all := make([]pool.Status, len(pools))
	shown := make(map[pool.ID]bool, len(pools))
	for i, p := range pools {
		all[i] = p.Status
		if p.Shown {
			shown[p.ID] = true
		}
	}
	return w.printer.update(all, shown, w.watch.Now())
}

func (w *watcher) reportFailure(err error) {
	if w.exporter != nil {
		w.exporter.publishFailure()
	}
	w.showError(err)
}

func (w *watcher) showError(err error) {
	w.printError(err)
	w.view.Err = err
	w.screen.Draw(w.view)
}

// printError prints an error, unless it repeats the previous one.
func (w *watcher) printError(err error) {
	if err.Error() == w.lastError {
		return
	}
	w.lastError = err.Error()

	if w.printer.json {
		err = errors.Join(err, feed.WriteJSON(w.printer.out, feed.Event{Time: w.watch.Now(), Type: feed.Error, Message: err.Error()}))
	}
	w.printToStderr(w.watch.Now().Format(time.RFC3339) + " error: " + cli.EscapeControlChars(err.Error()))
}

func (w *watcher) printToStderr(text string) {
	w.screen.PrintLine(w.ErrOut, text)
}
