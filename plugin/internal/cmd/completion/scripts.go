package completion

import (
	"fmt"
	"io"

	"github.com/spf13/cobra"

	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/cmd/cli"
)

// shell is one for which cobra writes a completion script.
type shell struct {
	name string
	// load is the command that loads the script of a program, and startup the file that it belongs in.
	load, startup string
	// needs is what must be set up before.
	needs string
	write func(program *cobra.Command, w io.Writer, descriptions bool) error
}

func shells() []shell {
	return []shell{
		{"bash", "source <(%s completion bash)", "~/.bashrc", "It needs the package bash-completion.", (*cobra.Command).GenBashCompletionV2},
		{"zsh", "source <(%s completion zsh)", "~/.zshrc", "Run compinit before it.", writeZsh},
		{"fish", "%s completion fish | source", "~/.config/fish/config.fish", "", (*cobra.Command).GenFishCompletion},
		{"powershell", "%s completion powershell | Out-String | Invoke-Expression", "$PROFILE", "", writePowerShell},
	}
}

func writeZsh(program *cobra.Command, w io.Writer, descriptions bool) error {
	if descriptions {
		return program.GenZshCompletion(w)
	}
	return program.GenZshCompletionNoDesc(w)
}

func writePowerShell(program *cobra.Command, w io.Writer, descriptions bool) error {
	if descriptions {
		return program.GenPowerShellCompletionWithDesc(w)
	}
	return program.GenPowerShellCompletion(w)
}

// installedName is the word that a script completes. A copy called rollout-pin keeps that name.
func installedName(root *cobra.Command) string {
	if root.DisplayName() == root.Name() {
		return root.Name()
	}
	return pluginName
}

// command prints the script. Cobra's own would complete the name of the root command, which is not the program's.
func (s shell) command(program string) *cobra.Command {
	var noDescriptions bool
	cmd := &cobra.Command{
		Use:   s.name,
		Short: "Print the completion script for " + s.name,
		Long: fmt.Sprintf("Print a script that completes %s in %s. To load it in every shell, add the example to %s. %s\n\n"+
			`To complete "kubectl rollout-pin", use "completion install" instead.`, program, s.name, s.startup, s.needs),
		Example:           "  " + fmt.Sprintf(s.load, program),
		Args:              cli.TakesNone(""),
		ValidArgsFunction: cobra.NoFileCompletions,
		RunE: func(cmd *cobra.Command, _ []string) error {
			return s.write(&cobra.Command{Use: program}, cmd.OutOrStdout(), !noDescriptions)
		},
	}
	cmd.Flags().BoolVar(&noDescriptions, "no-descriptions", false, "complete without descriptions")
	return cmd
}
