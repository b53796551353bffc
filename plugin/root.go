package plugin

import (
	"encoding/json"
	"flag"
	"io"
	"slices"

	"github.com/spf13/cobra"
	"k8s.io/cli-runtime/pkg/genericclioptions"
	"k8s.io/cli-runtime/pkg/genericiooptions"
	"k8s.io/klog/v2"

	"github.com/rollout-pin/kubectl-rollout-pin/plugin/config"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/report"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/source"
)

// shared is what every command gets: where to write and how to reach a cluster.
type shared struct {
	genericiooptions.IOStreams
	config *genericclioptions.ConfigFlags

	settingsFile string
	loaded       *config.Loaded

	// variables are the values of placeholders, nil for commands that fill none in.
	variables *source.Variables
	// template is that of --output, for commands without a report.
	template *report.Template
}

// chooseOutput checks the --output of a command without a report. YAML and formats
// with a template print what json has.
func (sh *shared) chooseOutput(format *string, known ...string) error {
	if slices.Contains(known, *format) {
		return nil
	}
	t, err := report.NewTemplate(*format)
	switch {
	case err != nil:
		return err
	case *format == "yaml":
		t = report.YAML()
	case t == nil:
		return report.UnknownFormat(*format, append(known, "yaml"))
	}
	sh.template, *format = t, "json"
	return nil
}

// json prints a value as --output wants it.
func (sh *shared) json(v any) error {
	if sh.template != nil {
		return sh.template.Print(sh.Out, v)
	}
	enc := json.NewEncoder(sh.Out)
	enc.SetEscapeHTML(false)
	enc.SetIndent("", "  ")
	return enc.Encode(v)
}

// NewRootCommand builds the command tree under the given display name.
func NewRootCommand(name string, streams genericiooptions.IOStreams) *cobra.Command {
	sh := &shared{IOStreams: streams, config: genericclioptions.NewConfigFlags(true)}
	root := group(&cobra.Command{
		Use:           "rollout-pin",
		Short:         "Predict, gate and explain node rollouts in Cluster API and HyperShift",
		SilenceErrors: true,
		SilenceUsage:  true,
		Annotations:   map[string]string{cobra.CommandDisplayNameAnnotation: name},
		Example: `  # why is this pool rolling or stuck?
  kubectl rollout-pin explain workers -n clusters

  # which machines would this branch replace or delete?
  kubectl rollout-pin check -f . --base-ref origin/main`,
	})
	root.SetFlagErrorFunc(unknownFlag)
	root.SetIn(streams.In)
	root.SetOut(streams.Out)
	root.SetErr(streams.ErrOut)
	sh.config.AddFlags(root.PersistentFlags())
	sh.addSettingsFlag(root.PersistentFlags())
	addLogFlags(root)
	root.AddCommand(commands(sh)...)
	addCompletion(root, sh)
	addHelp(root)
	return root
}

// commands lists the subcommands in the order of the help.
func commands(sh *shared) []*cobra.Command {
	return []*cobra.Command{
		newExplainCommand(sh),
		newRenderVersionCommand(sh),
		newFnCommand(sh),
		newSnapshotCommand(sh),
		newInitCommand(sh),
		newCheckCommand(sh),
		newApproveCommand(sh),
		newPreflightCommand(sh),
		newLintCommand(sh),
		newAdmissionCommand(sh),
		newRulesCommand(sh),
		newReportCommand(sh),
		newConfigCommand(sh),
		newVersionCommand(sh),
	}
}

// logWriter drops what libraries log unless somebody asked for it: what went wrong
// is in the error.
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
	_ = fs.Set("v", "0") // the level is global, and an earlier command of this process may have raised it
	_ = fs.Set("logtostderr", "false")
	_ = fs.Set("alsologtostderr", "false")
	_ = fs.Set("stderrthreshold", "FATAL")
	root.PersistentFlags().AddGoFlag(fs.Lookup("v"))
}
