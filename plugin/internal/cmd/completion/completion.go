// Package completion is the `completion` command. It also completes flag values and object names for
// the shell.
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

// pluginName is the name of the plugin's executable in PATH.
const pluginName = "kubectl-rollout_pin"

// ProgramName is the executable that kubectl runs to complete the plugin's arguments. Krew links only
// one file for each plugin, so `completion install` creates this one.
const ProgramName = "kubectl_complete-rollout_pin"

// shimMarker identifies a file that this command wrote and may overwrite.
const shimMarker = "# Written by `kubectl rollout-pin completion install`."

const shim = "#!/bin/sh\n" + shimMarker + "\n# kubectl runs it with the words typed so far and reads completions from it.\nexec kubectl-rollout_pin __complete \"$@\"\n"

// Add adds the command, and lets all commands complete the values of their flags.
func Add(root *cobra.Command, sh *cli.Shared) {
	cmd := cli.Group(&cobra.Command{
		Use:   "completion",
		Short: "Set up shell completion",
		Long: `Set up shell completion. To complete "kubectl rollout-pin", run "completion install". The other
subcommands print completion scripts, which work only when you run the plugin directly as
` + pluginName + `.`,
	})
	cmd.AddCommand(newCompletionInstallCommand(sh))
	for _, s := range shells() {
		cmd.AddCommand(s.command(installedName(root)))
	}
	root.AddCommand(cmd)
	// Register completion functions only on demand: cobra keeps them, and the options that they
	// reference, for the life of the process.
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
		Long: `Set up completion for "kubectl rollout-pin" in every shell that has kubectl completion. The command
writes the program ` + ProgramName + ` to the plugin's folder, and kubectl runs that program to
get completions. An existing file is replaced only if this command wrote it.`,
		Args: cli.NoArgs("dir"),
		RunE: func(*cobra.Command, []string) error { return o.Run() },
	}
	cmd.Flags().StringVar(&o.dir, "dir", "", "folder in PATH to write the completion program to\n"+
		"The default is the folder of the plugin.")
	return cmd
}

// Run writes the completion executable, unless it is up to date.
func (o *completionInstallOptions) Run() error {
	dir, err := o.installDir()
	if err != nil {
		return err
	}
	content := []byte(shim)
	name := filepath.Join(dir, ProgramName)
	if runtime.GOOS == "windows" {
		// Windows cannot run the script. A copy of the plugin works too, because the plugin checks the
		// name that it runs under.
		name += ".exe"
		if content, err = readOwnExecutable(); err != nil {
			return err
		}
	}

	switch old, err := os.ReadFile(name); {
	case err == nil && bytes.Equal(old, content):
		fmt.Fprintf(o.Out, "%s is up to date\n", name)
		return nil
	case err == nil && !bytes.Contains(old, []byte(shimMarker)):
		return fmt.Errorf("%s exists and was not written by this command: remove it first if you no longer need it, or choose another folder with --dir", name)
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

// installDir returns --dir, or else the plugin's folder in PATH. It does not follow a symbolic link,
// because the link's target may be outside PATH.
func (o *completionInstallOptions) installDir() (string, error) {
	if o.dir != "" {
		return o.dir, nil
	}
	path, err := exec.LookPath(pluginName)
	if err != nil {
		return "", errors.New("kubectl-rollout_pin is not in PATH: choose a folder in PATH with --dir")
	}
	return filepath.Dir(path), nil
}

func readOwnExecutable() ([]byte, error) {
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
