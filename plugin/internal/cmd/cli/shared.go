// Package cli has what the commands share: flags for input, base and output, the settings,
// and exit codes.
package cli

import (
	"encoding/json"
	"slices"

	"k8s.io/cli-runtime/pkg/genericclioptions"
	"k8s.io/cli-runtime/pkg/genericiooptions"

	"github.com/rollout-pin/kubectl-rollout-pin/plugin/config"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/live"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/report"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/source"
)

// Shared is what every command gets: where to write and how to reach a cluster.
type Shared struct {
	genericiooptions.IOStreams
	Config *genericclioptions.ConfigFlags
	Build  Build

	settingsFile string
	Loaded       *config.Loaded

	// Variables are the values of placeholders, nil for commands that fill none in.
	Variables *source.Variables
	// template is that of --output, for commands without a report.
	template *report.Template
}

// ChooseOutput checks the --output of a command without a report. YAML and formats
// with a template print what json has.
func (sh *Shared) ChooseOutput(format *string, known ...string) error {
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

// JSON prints a value as --output wants it.
func (sh *Shared) JSON(v any) error {
	if sh.template != nil {
		return sh.template.Print(sh.Out, v)
	}
	enc := json.NewEncoder(sh.Out)
	enc.SetEscapeHTML(false)
	enc.SetIndent("", "  ")
	return enc.Encode(v)
}

// Build identifies the binary.
type Build struct {
	Version, Commit, Date string
	// Repository is the URL of its git repository, and Image the container image of its
	// release. Each is empty if it is unknown.
	Repository, Image string
}

// Connection is that to the cluster of the flags.
func (sh *Shared) Connection() *live.Connection { return live.NewConnection(sh.Config, sh.ErrOut) }
