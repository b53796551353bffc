package checkflags

import (
	"path/filepath"
	"slices"
	"strconv"
	"strings"

	"github.com/spf13/pflag"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/display"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/mask"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render/fetch"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/shell"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/cmd/cli"
)

// repeatedGlobalFlags are repeated in the suggested approve command. None of them holds a credential.
var repeatedGlobalFlags = []string{"namespace", "kubeconfig", "context", "cluster", "user", "config"}

// ComparisonArgs returns the shell-quoted flags that make `approve` see the same change as this run. Package
// checkrun adds the hosts that stand in for --fetch-public.
func (f *Flags) ComparisonArgs() []string {
	var args []string
	for _, name := range slices.Concat(f.ComparisonFlagsExcept("now", "fetch-public"), []string{"gate-scale-down", "no-suppressions"}, repeatedGlobalFlags) {
		if !f.commandFlags.Changed(name) {
			continue
		}
		defined := f.commandFlags.Lookup(name)
		flag := "--" + name
		values := []string{defined.Value.String()}
		if name == "base-ref" && f.Base.PrintedRef != "" {
			values = []string{f.Base.PrintedRef}
		}
		if defined.Shorthand != "" {
			flag = "-" + defined.Shorthand
		}
		if defined.Value.Type() == "bool" {
			args = append(args, strings.TrimSuffix(flag+"="+values[0], "=true"))
			continue
		}
		if list, ok := defined.Value.(pflag.SliceValue); ok {
			values = list.GetSlice()
		}
		for i, value := range values {
			args = append(args, flag, f.quoteArgument(name, value, i+1))
		}
	}
	return args
}

// quoteArgument quotes the nth argument of a flag for a shell. A secret becomes a variable such as ${UNRELATED_1:?},
// which fails if it is unset: an empty value would approve a different change.
func (f *Flags) quoteArgument(flag, argument string, n int) string {
	switch flag {
	case "set":
		return f.quoteSetValue(argument)
	case "source":
		return quoteSourceValue(argument, n)
	}

	switch {
	case cli.MayBeSecret(flag, argument):
		return shell.Variable("", strings.ToUpper(strings.ReplaceAll(flag, "-", "_"))+"_"+strconv.Itoa(n))
	case slices.Contains([]string{"context", "cluster", "user", "field-selector"}, flag):
		return shell.Quote(argument)
	}
	return shell.Quote(filepath.ToSlash(argument)) // A Windows path with slashes needs no quotes, which cmd would keep.
}

// quoteSetValue quotes the NAME=VALUE of --set. A secret or unprintable value becomes ${NAME:?}.
func (f *Flags) quoteSetValue(pair string) string {
	name, value, _ := strings.Cut(pair, "=")
	hasValueOfSecret := f.Input.Variables.Mask(value) != value
	if cli.MayBeSecret("set", pair) || hasValueOfSecret || display.Clean(value) != value {
		return shell.Variable(name+"=", name)
	}
	return shell.Quote(pair)
}

// quoteSourceValue quotes the URL=PATH of the nth --source. A local copy needs no login, but a token in the
// URL's path is part of the repository's name, so that URL becomes ${SOURCE_URL_n:?}.
func quoteSourceValue(pair string, n int) string {
	url, dir, _ := strings.Cut(pair, "=")
	dir = mask.Text(filepath.ToSlash(dir))
	if url = fetch.WithoutLogin(url); cli.MayBeSecret("source", url) {
		return shell.Variable("", "SOURCE_URL_"+strconv.Itoa(n)) + shell.Quote("="+dir)
	}
	return shell.Quote(url + "=" + dir)
}
