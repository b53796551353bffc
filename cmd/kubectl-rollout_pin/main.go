// Command kubectl-rollout_pin is the kubectl plugin `kubectl rollout-pin`.
package main

import (
	"context"
	"os"
	"os/signal"
	"syscall"
	"time"

	_ "github.com/rollout-pin/kubectl-rollout-pin/internal/util/gctune/auto"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin"
)

// grace is how long after a signal what was begun may be put in order.
const grace = 2 * time.Second

func main() {
	ctx, stop := signal.NotifyContext(context.Background(), os.Interrupt, syscall.SIGTERM)
	context.AfterFunc(ctx, func() {
		stop() // a second signal ends the program at once
		time.Sleep(grace)
		os.Exit(2)
	})
	code := plugin.Main(ctx, os.Args, os.Stdin, os.Stdout, os.Stderr)
	stop()
	os.Exit(code)
}
