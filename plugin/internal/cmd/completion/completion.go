// Package completion is the `completion` command, and offers the names of a cluster to a shell.
package completion

import (
	"bytes"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"os/exec"
	"path/filepath"
	"runtime"

	"github.com/spf13/cobra"

	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/cmd/cli"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/workdir"
)

// pluginName is the program that every way to install puts into PATH.
const pluginName = "kubectl-rollout_pin"

// ProgramName is the program that kubectl asks for completions of the
// plugin. Krew links one file a plugin, so somebody has to put it there.
const ProgramName = "kubectl_complete-rollout_pin"

// shimMark tells our own file from a foreign one of the same name.
const shimMark = "# Written by `kubectl rollout-pin completion install`."

const shim = "#!/bin/sh\n" + shimMark + "\n# kubectl runs it with the words typed so far and reads completions from it.\nexec kubectl-rollout_pin __complete \"$@\"\n"

// Add adds the command, and lets all commands complete the values of their flags.
func Add(root *cobra.Command, sh *cli.Shared) {
	cmd := cli.Group(&cobra.Command{
		Use:   "completion",
		Short: "Set up shell completion",
		Long: `Set up shell completion. Use install to complete "kubectl rollout-pin". The scripts
of the shells complete the program when you run it as ` + pluginName + `.`,
	})
	cmd.AddCommand(newCompletionInstallCommand(sh))
	for _, s := range shells() {
		cmd.AddCommand(s.command(installedName(root)))
	}
	root.AddCommand(cmd)
	// Cobra keeps completion functions for the life of the process, and with them all options.
	root.PersistentPreRun = func(cmd *cobra.Command, _ []string) {
		if cmd.Name() == cobra.ShellCompRequestCmd {
			completer{sh}.register(root)
		}
	}
}

type completionInstallOptions struct {
	*cli.Shared
	dir string
}

func newCompletionInstallCommand(sh *cli.Shared) *cobra.Command {
	o := &completionInstallOptions{Shared: sh}
	cmd := &cobra.Command{
		Use:   "install",
		Short: "Let kubectl complete the plugin's commands, flags and names",
		Long: `Write ` + ProgramName + ` beside the plugin. kubectl runs it to complete
"kubectl rollout-pin ..." in any shell that has kubectl completion. An existing
file is replaced only if this command wrote it.`,
		Args: cli.TakesNone("dir"),
		RunE: func(*cobra.Command, []string) error { return o.Run() },
	}
	cmd.Flags().StringVar(&o.dir, "dir", "", "folder to write to, which must be in PATH (default: the folder of the plugin)")
	return cmd
}

// Run writes the file unless it is there already.
func (o *completionInstallOptions) Run() error {
	dir, err := o.folder()
	if err != nil {
		return err
	}
	content, name := []byte(shim), filepath.Join(dir, ProgramName)
	if runtime.GOOS == "windows" {
		// A copy of the program that acts by its name: Windows runs no scripts here.
		name += ".exe"
		if content, err = ownProgram(); err != nil {
			return err
		}
	}
	switch old, err := os.ReadFile(name); {
	case err == nil && bytes.Equal(old, content):
		fmt.Fprintf(o.Out, "%s is up to date\n", name)
		return nil
	case err == nil && !bytes.Contains(old, []byte(shimMark)):
		return fmt.Errorf("%s exists and was not written by this command: remove it first, or choose another folder with --dir", name)
	case err != nil && !errors.Is(err, fs.ErrNotExist):
		return fmt.Errorf("read the present completion: %w", err)
	}
	if err := os.MkdirAll(dir, 0o755); err != nil {
		return fmt.Errorf("create the folder: %w", err)
	}
	if err := workdir.WriteFile(name, content); err != nil {
		return err
	}
	if err := os.Chmod(name, 0o755); err != nil {
		return fmt.Errorf("make %s executable: %w", name, err)
	}
	fmt.Fprintf(o.Out, "wrote %s\n", name)
	return nil
}

// folder is where kubectl found the plugin: the link, not what it points to,
// because only the link's folder is in PATH.
func (o *completionInstallOptions) folder() (string, error) {
	if o.dir != "" {
		return o.dir, nil
	}
	path, err := exec.LookPath(pluginName)
	if err != nil {
		return "", errors.New("kubectl-rollout_pin is not in PATH: choose a folder in PATH with --dir")
	}
	return filepath.Dir(path), nil
}

func ownProgram() ([]byte, error) {
	path, err := os.Executable()
	if err != nil {
		return nil, fmt.Errorf("find the plugin itself: %w", err)
	}
	data, err := os.ReadFile(path)
	if err != nil {
		return nil, fmt.Errorf("read the plugin itself: %w", err)
	}
	return data, nil
}
