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

// shutdownGracePeriod is how long the program may clean up after a signal.
const shutdownGracePeriod = 2 * time.Second

func main() {
	ctx, stop := signal.NotifyContext(context.Background(), os.Interrupt, syscall.SIGTERM)
	context.AfterFunc(ctx, func() {
		stop() // A second signal now ends the program at once.
		time.Sleep(shutdownGracePeriod)
		os.Exit(2)
	})
	code := plugin.Main(ctx, os.Args, os.Stdin, os.Stdout, os.Stderr)
	stop()
	os.Exit(code)
}
