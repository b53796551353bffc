package checkflags

import (
	"fmt"
	"path/filepath"
	"slices"
	"strings"

	"github.com/spf13/pflag"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/mask"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/workdir"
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
		for _, value := range values {
			switch name {
			case "set":
				args = append(args, flag, f.quoteSetValue(value))
			case "context", "cluster", "user", "field-selector":
				args = append(args, flag, workdir.ShellQuote(mask.Text(value)))
			default: // A Windows path with slashes needs no quotes, which cmd would keep.
				args = append(args, flag, workdir.ShellQuote(mask.Text(filepath.ToSlash(value))))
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
		return fmt.Sprintf(`"%[1]s=${%[1]s:?}"`, name)
	}
	return workdir.ShellQuote(pair)
}
