package plugin

import (
	"context"
	"encoding/json"
	"fmt"
	"os"
	"path/filepath"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"
	"k8s.io/cli-runtime/pkg/printers"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/config"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/report"
)

// addSettingsFlag offers --config to every command.
func (sh *shared) addSettingsFlag(fs *pflag.FlagSet) {
	fs.StringVar(&sh.settingsFile, "config", "", "settings file (default: "+config.FileName+" in the working directory or a parent up to the root of the repository)")
}

// settings reads the settings once. Without a file they are all unset.
func (sh *shared) settings() (*config.Loaded, error) {
	if sh.loaded != nil {
		return sh.loaded, nil
	}
	dir, err := os.Getwd()
	if err != nil {
		return nil, fmt.Errorf("find settings: %w", err)
	}
	if sh.loaded, err = config.Load(sh.settingsFile, dir); err != nil {
		return nil, err
	}
	if used := sh.loaded.File; sh.settingsFile == "" && filepath.Base(used) == settingsNames[0] {
		if other := filepath.Join(filepath.Dir(used), settingsNames[1]); isRegularFile(other) {
			fmt.Fprintf(sh.ErrOut, "warning: %s is not read, because %s is beside it: merge the two files\n", other, used)
		}
	}
	return sh.loaded, nil
}

// settingsNames are the names of a settings file, in the order in which they are tried.
var settingsNames = []string{config.FileName, ".rollout-pin.yml"}

// warnOfUnusedSettings warns of inputs that have settings of their own. Settings are found
// from the working directory, so a gate that those turn on would be off without a word.
func (sh *shared) warnOfUnusedSettings(inputs []string) {
	if sh.settingsFile != "" {
		return
	}
	used, _ := os.Stat(sh.loaded.File) // nil without settings, which is the same as no file
	inputs = lists.Filter(inputs, func(input string) bool { return input != "" && input != "-" })
	for _, name := range lists.Distinct(lists.Map(inputs, settingsOf)) {
		if own, err := os.Stat(name); err == nil && !os.SameFile(own, used) {
			fmt.Fprintln(sh.ErrOut, report.Clean(fmt.Sprintf(
				"warning: the settings in %s are not in use: run the command in %s, or pass --config %s", name, filepath.Dir(name), shellWord(name))))
		}
	}
}

// settingsOf finds the settings nearest to an input, "" if there are none. Outside of a
// repository only those in the input's own folder count.
func settingsOf(input string) string {
	dir, err := filepath.Abs(input)
	if err != nil {
		return ""
	}
	if isRegularFile(dir) {
		dir = filepath.Dir(dir)
	}
	nearest, own := "", ""
	for at := dir; ; at = filepath.Dir(at) {
		for _, base := range settingsNames {
			if name := filepath.Join(at, base); nearest == "" && isRegularFile(name) {
				nearest = relativePath(name)
			}
		}
		if at == dir {
			own = nearest
		}
		if _, err := os.Lstat(filepath.Join(at, ".git")); err == nil {
			return nearest
		}
		if at == filepath.Dir(at) {
			return own
		}
	}
}

func isRegularFile(name string) bool {
	info, err := os.Stat(name)
	return err == nil && info.Mode().IsRegular()
}

type configPrintOptions struct {
	*shared
	output string
}

func newConfigCommand(sh *shared) *cobra.Command {
	cmd := group(&cobra.Command{
		Use:   "config",
		Short: "Inspect the settings",
	})
	o := &configPrintOptions{shared: sh}
	show := &cobra.Command{
		Use:        "print",
		SuggestFor: []string{"view", "show", "list", "get"},
		Short:      "Print the effective settings and the source of each",
		Args:       takesNone(""),
		RunE:       validated(o),
	}
	show.Flags().StringVarP(&o.output, "output", "o", "table", oneOf("table", "json", "yaml"))
	cmd.AddCommand(show)
	return cmd
}

// Validate checks the flags.
func (o *configPrintOptions) Validate() error {
	return o.chooseOutput(&o.output, "table", "json", "yaml")
}

// Run prints every setting.
func (o *configPrintOptions) Run(context.Context) error {
	s, err := o.settings()
	if err != nil {
		return err
	}
	switch o.output {
	case "json":
		return o.json(map[string]any{
			"apiVersion": report.APIVersion, "kind": "Settings", "file": s.File, "settings": s.Effective(),
		})
	case "yaml":
		data, err := config.YAML(s.Effective())
		if err != nil {
			return err
		}
		_, err = o.Out.Write(data)
		return err
	}
	return o.table(s)
}

func (o *configPrintOptions) table(s *config.Loaded) error {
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
		fmt.Fprintf(w, "%s\t%s\t%s\n", r.Name, report.Clean(string(value)), report.Clean(r.Origin))
	}
	return w.Flush()
}
