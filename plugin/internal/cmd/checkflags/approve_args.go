package checkflags

import (
	"fmt"
	"slices"
	"strings"

	"github.com/spf13/pflag"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/mask"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/workdir"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/report"
)

// sharedFlags are those of all commands that approve needs too. Those that may hold credentials
// are not among them.
var sharedFlags = []string{"namespace", "kubeconfig", "context", "cluster", "user", "config"}

// approveArgs writes the flags with which approve sees the same change, as words for a shell.
func (f *Flags) approveArgs() []string {
	var args []string
	for _, name := range slices.Concat(f.Comparing("now"), sharedFlags) {
		if !f.command.Changed(name) {
			continue
		}
		given := f.command.Lookup(name)
		flag, values := "--"+name, []string{given.Value.String()}
		if given.Shorthand != "" {
			flag = "-" + given.Shorthand
		}
		if given.Value.Type() == "bool" {
			args = append(args, strings.TrimSuffix(flag+"="+values[0], "=true"))
			continue
		}
		if list, ok := given.Value.(pflag.SliceValue); ok {
			values = list.GetSlice()
		}
		for _, value := range values {
			if name == "set" {
				args = append(args, flag, f.setWord(value))
			} else {
				args = append(args, flag, workdir.ShellWord(mask.Text(value)))
			}
		}
	}
	return args
}

// setWord repeats NAME=VALUE. A value that may be secret is taken from the environment, and
// the shell refuses to run the command without it: another value would approve another change.
func (f *Flags) setWord(pair string) string {
	name, value, _ := strings.Cut(pair, "=")
	secret := mask.Credential(name) || mask.Content(value) || mask.Report(pair) != pair || f.Input.Variables.Mask(value) != value
	unprintable := report.Clean(value) != value
	if value != "" && (secret || unprintable) {
		return fmt.Sprintf(`"%[1]s=${%[1]s:?}"`, name)
	}
	return workdir.ShellWord(pair)
}
