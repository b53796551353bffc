package cli

import (
	"fmt"
	"os"
	"path/filepath"

	"github.com/spf13/pflag"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/display"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/realpath"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/shell"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/config"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/settings"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/workdir"
)

// AddSettingsFlag adds --config.
func (sh *Shared) AddSettingsFlag(fs *pflag.FlagSet) {
	fs.StringVar(&sh.settingsFile, "config", "", "settings file to use instead of the nearest "+config.FileName+"\n"+
		"The search goes from the working directory up to the root of the repository.")
}

// Settings loads the settings file on the first call. Without a file, all settings are unset.
func (sh *Shared) Settings() (*config.Loaded, error) {
	if sh.Loaded != nil {
		return sh.Loaded, nil
	}
	var err error
	if sh.Loaded, err = config.Load(sh.settingsFile, "."); err != nil {
		return nil, err
	}

	used := sh.Loaded.File
	if sh.settingsFile == "" && filepath.Base(used) == settings.FileNames[0] {
		// A .yaml file takes precedence over a .yml file in the same folder.
		other := filepath.Join(filepath.Dir(used), settings.FileNames[1])
		if workdir.IsRegularFile(other) {
			fmt.Fprintf(sh.ErrOut, "warning: %s is not read, because %s is in the same folder and takes precedence: merge the two files\n", other, used)
		}
	}
	return sh.Loaded, nil
}

// UseFunctionConfig makes the functionConfig of the KRM function the settings of this run, on top of the
// file that --config names. It searches for no other file, so that a build gives the same result in a
// container as in a checkout.
func (sh *Shared) UseFunctionConfig(functionConfig *config.Loaded) error {
	if sh.settingsFile == "" {
		sh.Loaded = functionConfig
		return nil
	}
	file, err := config.Load(sh.settingsFile, ".")
	if err != nil {
		return err
	}
	sh.Loaded = settings.Overlay(file, functionConfig)
	return nil
}

// WarnOfUnusedSettings warns if an input has a settings file other than the one in use. Settings are
// searched from the working directory, so a gate that the input's own file enables would silently be
// off.
func (sh *Shared) WarnOfUnusedSettings(inputs []string) {
	if sh.settingsFile != "" {
		return
	}
	used, _ := os.Stat(sh.Loaded.File) // It is nil without settings, and then SameFile is false.
	inputs = lists.Filter(inputs, func(input string) bool { return input != "" && input != "-" })
	for _, name := range lists.Distinct(lists.Map(inputs, nearestSettingsFile)) {
		if info, err := os.Stat(name); err == nil && !os.SameFile(info, used) {
			fmt.Fprintln(sh.ErrOut, display.Clean(fmt.Sprintf(
				"warning: the settings in %s are not in use: run the command in %s, or pass %s", name, filepath.Dir(name), shell.Command("--config %s", name))))
		}
	}
}

// nearestSettingsFile searches from an input up to the root of its repository, and returns the first
// settings file or "". Outside a repository, only the input's own folder counts.
func nearestSettingsFile(input string) string {
	dir, err := realpath.Canonical(input)
	if err != nil {
		return ""
	}
	if workdir.IsRegularFile(dir) {
		dir = filepath.Dir(dir)
	}

	top, inRepository := realpath.WorkTreeOf(dir)
	for ; ; dir = filepath.Dir(dir) {
		for _, base := range settings.FileNames {
			if name := filepath.Join(dir, base); workdir.IsRegularFile(name) {
				return workdir.RelativePath(name)
			}
		}
		if dir == top || !inRepository {
			return ""
		}
	}
}

// SettingsRevisions returns a reader for the settings at any git revision. Call Settings first.
func (sh *Shared) SettingsRevisions() *settings.Revisions {
	return &settings.Revisions{Current: sh.Loaded, FromConfigFlag: sh.settingsFile != "", Log: sh.ErrOut}
}

// SettingsRevisions is that of Shared for a command that can compare its input with a revision.
func (o *InputOptions) SettingsRevisions() *settings.Revisions {
	revisions := o.Shared.SettingsRevisions()
	revisions.Inputs = o.Filenames
	if o.Kustomize != "" {
		revisions.Inputs = []string{o.Kustomize}
	}
	return revisions
}
