package checkflags

import (
	"path/filepath"
	"slices"
	"strconv"
	"strings"

	"github.com/spf13/pflag"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/mask"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render/fetch"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/shell"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/report"
)

// repeatedGlobalFlags are repeated in the suggested approve command. None of them holds a credential.
var repeatedGlobalFlags = []string{"namespace", "kubeconfig", "context", "cluster", "user", "config"}

// approveArgs returns the shell-quoted flags that make `approve` see the same change as this run.
func (f *Flags) approveArgs() []string {
	var args []string
	for _, name := range slices.Concat(f.ComparisonFlagsExcept("now"), []string{"gate-scale-down"}, repeatedGlobalFlags) {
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
			switch name {
			case "set":
				args = append(args, flag, f.quoteSetValue(value))
			case "source":
				args = append(args, flag, quoteSourceValue(value, i+1))
			case "context", "cluster", "user", "field-selector":
				args = append(args, flag, shell.Quote(mask.Text(value)))
			default: // A Windows path with slashes needs no quotes, which cmd would keep.
				args = append(args, flag, shell.Quote(mask.Text(filepath.ToSlash(value))))
			}
		}
	}
	return args
}

// quoteSetValue quotes the NAME=VALUE of --set for a shell. A secret or unprintable value becomes
// ${NAME:?}, which fails if the variable is unset: an empty value would approve a different change.
func (f *Flags) quoteSetValue(pair string) string {
	name, value, _ := strings.Cut(pair, "=")
	looksSecret := mask.IsCredentialPath(name) || mask.ContainsSecret(value)
	reportsWouldMaskIt := mask.Report(pair) != pair || f.Input.Variables.Mask(value) != value
	unprintable := report.Clean(value) != value
	if value != "" && (looksSecret || reportsWouldMaskIt || unprintable) {
		return shell.Variable(name+"=", name)
	}
	return shell.Quote(pair)
}

// quoteSourceValue quotes the URL=PATH of the nth --source for a shell. A local copy needs no login, but a
// token in the URL's path is part of the repository's name, so that URL becomes ${SOURCE_URL_n:?}.
func quoteSourceValue(pair string, n int) string {
	url, dir, _ := strings.Cut(pair, "=")
	dir = mask.Text(filepath.ToSlash(dir))
	if url = fetch.WithoutLogin(url); fetch.HasTokenInPath(url) {
		return shell.Variable("", "SOURCE_URL_"+strconv.Itoa(n)) + shell.Quote("="+dir)
	}
	return shell.Quote(mask.Text(url) + "=" + dir)
}
