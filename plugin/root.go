package plugin

import (
	"flag"
	"fmt"
	"io"
	"os"

	"github.com/spf13/cobra"
	"k8s.io/cli-runtime/pkg/genericclioptions"
	"k8s.io/cli-runtime/pkg/genericiooptions"
	"k8s.io/klog/v2"

	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/cmd/admission"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/cmd/approve"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/cmd/check"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/cmd/cli"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/cmd/completion"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/cmd/config"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/cmd/explain"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/cmd/fn"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/cmd/lint"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/cmd/merge"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/cmd/onboard"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/cmd/preflight"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/cmd/renderversion"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/cmd/rules"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/cmd/snapshot"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/cmd/version"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/cmd/wait"
)

// NewRootCommand builds the command tree under the given display name.
func NewRootCommand(name string, streams genericiooptions.IOStreams) *cobra.Command {
	sh := &cli.Shared{IOStreams: streams, Config: genericclioptions.NewConfigFlags(true), Build: readBuild()}
	root := cli.Group(&cobra.Command{
		Use:           "rollout-pin",
		Short:         "Predict, block and explain node rollouts in Cluster API and HyperShift",
		Long:          rootDescription,
		SilenceErrors: true,
		SilenceUsage:  true,
		Annotations:   map[string]string{cobra.CommandDisplayNameAnnotation: name},
		Example: `  # why is this pool rolling or stuck, and which of its Secrets are still needed?
  kubectl rollout-pin explain workers -n clusters

  # which machines would this branch replace or delete?
  kubectl rollout-pin check --base-ref origin/main`,
	})
	root.SetFlagErrorFunc(cli.ExplainFlagError)
	root.SetIn(streams.In)
	root.SetOut(streams.Out)
	root.SetErr(streams.ErrOut)
	cli.AddClusterFlags(sh.Config, root.PersistentFlags())
	sh.AddSettingsFlag(root.PersistentFlags())
	addLogFlags(root)
	root.AddCommand(commands(sh)...)
	version.AddFlag(root, sh)
	completion.Add(root, sh)
	addHelp(root)

	registerCompletions := root.PersistentPreRun
	root.PersistentPreRun = func(cmd *cobra.Command, args []string) {
		registerCompletions(cmd, args)
		cli.WarnOfMisusedFlags(cmd)
		// kustomize parses the help that follows as YAML, and reports only that it is malformed.
		if cmd == root && len(args) == 0 && cmd.Flags().NFlag() == 0 && isRedirected(streams.In) {
			fmt.Fprintln(streams.ErrOut, "No command was given. To run as a KRM function, add `args: [fn]` beside `path` in the annotation config.kubernetes.io/function.")
		}
	}
	return root
}

// isRedirected reports whether standard input is a pipe or a file, and not a terminal or the null device.
func isRedirected(in io.Reader) bool {
	file, ok := in.(*os.File)
	if !ok {
		return false
	}
	info, err := file.Stat()
	return err == nil && info.Mode()&os.ModeCharDevice == 0
}

// commands lists the subcommands in the order of the help.
func commands(sh *cli.Shared) []*cobra.Command {
	return []*cobra.Command{
		explain.NewCommand(sh),
		wait.NewCommand(sh),
		renderversion.NewCommand(sh),
		fn.NewCommand(sh),
		snapshot.NewCommand(sh),
		onboard.NewCommand(sh),
		check.NewCommand(sh),
		approve.NewCommand(sh),
		preflight.NewCommand(sh),
		lint.NewCommand(sh),
		admission.NewCommand(sh),
		rules.NewCommand(sh),
		merge.NewCommand(sh),
		config.NewCommand(sh),
		version.NewCommand(sh),
	}
}

// logWriter discards the log output of libraries below -v=2. The returned errors already say what went
// wrong.
type logWriter struct{ io.Writer }

func (w logWriter) Write(line []byte) (int, error) {
	if !klog.V(2).Enabled() {
		return len(line), nil
	}
	return w.Writer.Write(line)
}

// addLogFlags offers klog's -v, as kubectl does; the other klog flags would
// only clutter the help.
func addLogFlags(root *cobra.Command) {
	fs := flag.NewFlagSet("klog", flag.ContinueOnError)
	klog.InitFlags(fs)
	klog.SetOutput(logWriter{root.ErrOrStderr()})
	_ = fs.Set("v", "0") // The level is global, and an earlier command in this process may have raised it.
	_ = fs.Set("logtostderr", "false")
	_ = fs.Set("alsologtostderr", "false")
	_ = fs.Set("stderrthreshold", "FATAL")
	root.PersistentFlags().AddGoFlag(fs.Lookup("v"))
}
