package cli

import (
	"fmt"
	"os"
	"path/filepath"

	"github.com/spf13/pflag"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/config"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/settings"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/workdir"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/report"
)

// AddSettingsFlag offers --config to every command.
func (sh *Shared) AddSettingsFlag(fs *pflag.FlagSet) {
	fs.StringVar(&sh.settingsFile, "config", "", "settings file (default: "+config.FileName+" in the working directory or a parent up to the root of the repository)")
}

// Settings reads the settings once. Without a file they are all unset.
func (sh *Shared) Settings() (*config.Loaded, error) {
	if sh.Loaded != nil {
		return sh.Loaded, nil
	}
	dir, err := os.Getwd()
	if err != nil {
		return nil, fmt.Errorf("find settings: %w", err)
	}
	if sh.Loaded, err = config.Load(sh.settingsFile, dir); err != nil {
		return nil, err
	}
	if used := sh.Loaded.File; sh.settingsFile == "" && filepath.Base(used) == settings.FileNames[0] {
		if other := filepath.Join(filepath.Dir(used), settings.FileNames[1]); workdir.IsRegularFile(other) {
			fmt.Fprintf(sh.ErrOut, "warning: %s is not read, because %s is beside it: merge the two files\n", other, used)
		}
	}
	return sh.Loaded, nil
}

// WarnOfUnusedSettings warns of inputs that have settings of their own. Settings are found
// from the working directory, so a gate that those turn on would be off without a word.
func (sh *Shared) WarnOfUnusedSettings(inputs []string) {
	if sh.settingsFile != "" {
		return
	}
	used, _ := os.Stat(sh.Loaded.File) // nil without settings, which is the same as no file
	inputs = lists.Filter(inputs, func(input string) bool { return input != "" && input != "-" })
	for _, name := range lists.Distinct(lists.Map(inputs, settingsOf)) {
		if own, err := os.Stat(name); err == nil && !os.SameFile(own, used) {
			fmt.Fprintln(sh.ErrOut, report.Clean(fmt.Sprintf(
				"warning: the settings in %s are not in use: run the command in %s, or pass --config %s", name, filepath.Dir(name), workdir.ShellWord(name))))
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
	if workdir.IsRegularFile(dir) {
		dir = filepath.Dir(dir)
	}
	nearest, own := "", ""
	for at := dir; ; at = filepath.Dir(at) {
		for _, base := range settings.FileNames {
			if name := filepath.Join(at, base); nearest == "" && workdir.IsRegularFile(name) {
				nearest = workdir.RelativePath(name)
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

// SettingsRevisions gives the settings of any revision. Settings must have succeeded.
func (sh *Shared) SettingsRevisions() *settings.Revisions {
	return &settings.Revisions{Current: sh.Loaded, Named: sh.settingsFile != "", Log: sh.ErrOut}
}
