package check

import (
	"fmt"
	"slices"
	"strings"
	"sync"

	"github.com/spf13/pflag"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/gate/approval"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/mask"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/cli"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/report"
)

// PlaceholderReason stands in the printed commands, for the user to replace.
const PlaceholderReason = "WHY"

// approveCommands are the command lines that would approve what is pending. A hook or a
// function cannot name its input, so it also prints the digests that it would accept.
func (o *Options) approveCommands() []string {
	a := &o.Approvals
	command := func(args ...string) string {
		if a.DeliveredFrom != "" {
			args = append(args, "--dir", cli.ShellWord(a.DeliveredFrom))
		}
		return "kubectl rollout-pin approve " + strings.Join(args, " ") + " --reason '" + PlaceholderReason + "'"
	}
	if o.canNameInput() {
		return []string{command(o.comparisonArgs()...)}
	}
	digests := lists.Map(a.pending, func(s approval.Subject) string { return cli.ShellWord(s.ID + "@" + s.Entry().Digest) })
	return []string{command("-f", ".", "--base-ref", "HEAD~1"), command(digests...)}
}

// canNameInput is false for a hook or a function.
func (o *Options) canNameInput() bool {
	return o.BaseOptions.Flags != nil && !o.Approvals.EnforceWindows
}

// OwnFlags say how check reports and judges. Its other flags decide what is compared,
// so approve has them too.
var OwnFlags = sync.OnceValue(func() []string {
	names := []string{"no-rollout", "require-approval", "max-machines", "max-minor-skew", "server-dry-run"}
	output := pflag.NewFlagSet("output", pflag.ContinueOnError)
	NewOptions(&cli.Shared{}).OutputOptions.AddFlags(output)
	output.VisitAll(func(f *pflag.Flag) { names = append(names, f.Name) })
	return names
})

// repeatedFlags are those of a run of check that approve needs to see the same change. Of
// the flags that all commands share, those that may hold credentials are not among them.
var repeatedFlags = sync.OnceValue(func() []string {
	var names []string
	check := pflag.NewFlagSet("check", pflag.ContinueOnError)
	check.SortFlags = false
	NewOptions(&cli.Shared{}).AddFlags(check)
	check.VisitAll(func(f *pflag.Flag) {
		if f.Name != "now" && !slices.Contains(OwnFlags(), f.Name) {
			names = append(names, f.Name)
		}
	})
	return append(names, "namespace", "kubeconfig", "context", "cluster", "user", "config")
})

// comparisonArgs writes the repeated flags of this run as words for a shell.
func (o *Options) comparisonArgs() []string {
	var args []string
	for _, name := range repeatedFlags() {
		if !o.BaseOptions.Flags.Changed(name) {
			continue
		}
		f := o.BaseOptions.Flags.Lookup(name)
		flag, values := "--"+name, []string{f.Value.String()}
		if f.Shorthand != "" {
			flag = "-" + f.Shorthand
		}
		if f.Value.Type() == "bool" {
			args = append(args, strings.TrimSuffix(flag+"="+values[0], "=true"))
			continue
		}
		if list, ok := f.Value.(pflag.SliceValue); ok {
			values = list.GetSlice()
		}
		for _, value := range values {
			if name == "set" {
				args = append(args, flag, o.setWord(value))
			} else {
				args = append(args, flag, cli.ShellWord(mask.Text(value)))
			}
		}
	}
	return args
}

// setWord repeats NAME=VALUE. A value that may be secret is taken from the environment, and
// the shell refuses to run the command without it: another value would approve another change.
func (o *Options) setWord(pair string) string {
	name, value, _ := strings.Cut(pair, "=")
	secret := mask.Credential(name) || mask.Content(value) || o.MaskSecrets(value) != value
	unprintable := report.Clean(value) != value
	if value != "" && (secret || unprintable) {
		return fmt.Sprintf(`"%[1]s=${%[1]s:?}"`, name)
	}
	return cli.ShellWord(pair)
}
