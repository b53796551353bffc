package plugin

import (
	"fmt"
	"regexp"
	"slices"
	"strings"
	"sync"

	"github.com/spf13/pflag"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/approval"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/mask"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/report"
)

// approveCommands are the command lines that would approve what is pending. A hook or a
// function cannot name its input, so it also prints the digests that it would accept.
func (o *checkOptions) approveCommands() []string {
	a := &o.approvals
	command := func(args ...string) string {
		if a.deliveredFrom != "" {
			args = append(args, "--dir", shellWord(a.deliveredFrom))
		}
		return "kubectl rollout-pin approve " + strings.Join(args, " ") + " --reason 'WHY'"
	}
	if o.baseOptions.flags != nil && !a.enforceWindows {
		return []string{command(o.comparisonArgs()...)}
	}
	digests := lists.Map(a.pending, func(s approval.Subject) string { return shellWord(s.ID + "@" + s.Entry().Digest) })
	return []string{command("-f", ".", "--base-ref", "HEAD~1"), command(digests...)}
}

// checkOnlyFlags say how check reports and judges. Its other flags decide what is compared,
// so approve has them too.
var checkOnlyFlags = sync.OnceValue(func() []string {
	names := []string{"no-rollout", "require-approval", "max-machines", "max-minor-skew", "server-dry-run"}
	output := pflag.NewFlagSet("output", pflag.ContinueOnError)
	newCheckOptions(&shared{}).outputOptions.addFlags(output)
	output.VisitAll(func(f *pflag.Flag) { names = append(names, f.Name) })
	return names
})

// repeatedFlags are those of a run of check that approve needs to see the same change. Of
// the flags that all commands share, those that may hold credentials are not among them.
var repeatedFlags = sync.OnceValue(func() []string {
	var names []string
	check := pflag.NewFlagSet("check", pflag.ContinueOnError)
	check.SortFlags = false
	newCheckOptions(&shared{}).addFlags(check)
	check.VisitAll(func(f *pflag.Flag) {
		if f.Name != "now" && !slices.Contains(checkOnlyFlags(), f.Name) {
			names = append(names, f.Name)
		}
	})
	return append(names, "namespace", "kubeconfig", "context", "cluster", "user", "config")
})

// comparisonArgs writes the repeated flags of this run as words for a shell.
func (o *checkOptions) comparisonArgs() []string {
	var args []string
	for _, name := range repeatedFlags() {
		if !o.baseOptions.flags.Changed(name) {
			continue
		}
		f := o.baseOptions.flags.Lookup(name)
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
				args = append(args, flag, shellWord(mask.Text(value)))
			}
		}
	}
	return args
}

// setWord repeats NAME=VALUE. A value that may be secret is taken from the environment, and
// the shell refuses to run the command without it: another value would approve another change.
func (o *checkOptions) setWord(pair string) string {
	name, value, _ := strings.Cut(pair, "=")
	secret := mask.Credential(name) || mask.Content(value) || o.maskSecrets(value) != value
	unprintable := report.Clean(value) != value
	if value != "" && (secret || unprintable) {
		return fmt.Sprintf(`"%[1]s=${%[1]s:?}"`, name)
	}
	return shellWord(pair)
}

var plainShellWord = regexp.MustCompile(`^[\w@%+=:,./-][\w@%+=:,./~-]*$`)

func shellWord(word string) string {
	if plainShellWord.MatchString(word) {
		return word
	}
	return "'" + strings.ReplaceAll(word, "'", `'\''`) + "'"
}
