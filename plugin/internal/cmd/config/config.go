// Package config is the `config` command.
package config

import (
	"context"
	"encoding/json"
	"fmt"

	"github.com/spf13/cobra"
	"k8s.io/cli-runtime/pkg/printers"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/display"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/config"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/cmd/cli"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/report/document"
)

type configPrintOptions struct {
	*cli.Shared
	output string
}

// NewCommand builds `config`.
func NewCommand(sh *cli.Shared) *cobra.Command {
	cmd := cli.Group(&cobra.Command{
		Use:   "config",
		Short: "Show the settings from .rollout-pin.yaml",
	})
	o := &configPrintOptions{Shared: sh}
	show := &cobra.Command{
		Use:   "print",
		Short: "Print the value of each setting, and where that value comes from",
		Args:  cli.NoArgs(""),
		RunE:  cli.ValidateAndRun(o),
	}
	cli.AddOutputFlag(show.Flags(), &o.output, "table", "table", "json", "yaml")
	cmd.AddCommand(show)
	return cmd
}

// Validate checks the flags.
func (o *configPrintOptions) Validate() error {
	return o.ChooseOutput(&o.output, "table", "json", "yaml")
}

// Run prints every setting.
func (o *configPrintOptions) Run(context.Context) error {
	s, err := o.Settings()
	if err != nil {
		return err
	}
	switch o.output {
	case "json":
		return o.JSON(map[string]any{
			"apiVersion": document.APIVersion, "kind": "Settings", "file": s.File, "settings": s.Effective(),
		})
	case "yaml":
		data, err := config.YAML(s.Effective())
		if err != nil {
			return err
		}
		_, err = o.Out.Write(data)
		return err
	}
	return o.printTable(s)
}

func (o *configPrintOptions) printTable(s *config.Loaded) error {
	w := printers.GetNewTabWriter(o.Out)
	fmt.Fprintln(w, "SETTING\tVALUE\tORIGIN")
	for _, r := range s.Effective() {
		value, err := json.Marshal(r.Value)
		if err != nil {
			return err
		}
		if text, ok := r.Value.(string); ok {
			value = []byte(text)
		}
		fmt.Fprintf(w, "%s\t%s\t%s\n", r.Name, display.Clean(string(value)), display.Clean(r.Origin))
	}
	return w.Flush()
}
