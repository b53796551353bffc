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
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/report"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/report/printer"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/source"
)

// Shared holds what every command needs: the streams, the kubeconfig flags and the settings.
type Shared struct {
	genericiooptions.IOStreams
	Config *genericclioptions.ConfigFlags
	Build  Build

	settingsFile string         // The value of --config.
	Loaded       *config.Loaded // The cached result of Settings.

	// Variables holds the values for ${NAME} in the input. It is nil for commands that substitute none.
	Variables *source.Variables
	// template is set by ChooseOutput if --output is yaml or a template.
	template *printer.Template
}

// ChooseOutput validates --output for a command that writes no report. For yaml or a template that is
// not among nativeFormats, it changes *format to "json", and JSON then converts the output.
func (sh *Shared) ChooseOutput(format *string, nativeFormats ...string) error {
	if slices.Contains(nativeFormats, *format) {
		return nil
	}
	t, err := printer.NewTemplate(*format)
	switch {
	case err != nil:
		return err
	case *format == "yaml":
		t = printer.YAML()
	case t == nil:
		return report.UnknownFormat(*format, append(nativeFormats, "yaml"))
	}
	sh.template = t
	*format = "json"
	return nil
}

// JSON prints v as JSON, or through the template that ChooseOutput selected.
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

// Connection returns a connection to the cluster that the flags select.
func (sh *Shared) Connection() *live.Connection { return live.NewConnection(sh.Config, sh.ErrOut) }
