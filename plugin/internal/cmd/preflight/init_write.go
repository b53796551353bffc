package preflight

import (
	"fmt"
	"os"
	"path/filepath"

	"github.com/spf13/pflag"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/display"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/hooks/install"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/workdir"
)

// createFiles implements --write. It writes the files that do not exist yet, or none if an existing
// file has other content.
func createFiles(files []install.File) error {
	var missing []install.File
	for _, file := range files {
		existing, err := os.ReadFile(file.Path)
		if err != nil {
			missing = append(missing, file)
		} else if !file.IsEquivalentTo(existing) {
			return fmt.Errorf("%s exists with other content: pass --overwrite to replace it, or another --dir", file.Path)
		}
	}
	for _, file := range missing {
		if err := writeFile(file); err != nil {
			return err
		}
	}
	return nil
}

// replaceFiles implements --overwrite, and warns about each setting that the Job loses. jobFlags are
// the flags of the command that the Job runs.
func (o *preflightInitOptions) replaceFiles(files []install.File, jobFlags *pflag.FlagSet) error {
	for _, file := range files {
		var warnings []string
		if file.IsJob() {
			warnings = lostSettingWarnings(file, jobFlags)
		}
		if err := writeFile(file); err != nil {
			return err
		}
		for _, warning := range warnings {
			fmt.Fprintln(o.ErrOut, display.Sanitize(display.Clean(warning)))
		}
	}
	return nil
}

func writeFile(file install.File) error {
	if err := os.MkdirAll(filepath.Dir(file.Path), 0o755); err != nil {
		return err
	}
	return workdir.WriteFile(file.Path, file.Content)
}
