package explain

import (
	"fmt"
	"slices"
	"strings"

	"github.com/spf13/pflag"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/health"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/shell"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/cmd/cli"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/explainrun"
	explainreport "github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/report/explain"
)

var rollAnswers = []string{"yes", "no", "unknown"}

func addFilterFlags(f *explainrun.Filter, fs *pflag.FlagSet) {
	fs.StringSliceVar(&f.States, "state", nil, "show only pools with this STATE\n"+
		"A pool whose state is Undetermined matches only if you list all of its possible states.")
	fs.StringSliceVar(&f.Healths, "health", nil, "show only pools with this health, such as Stuck\n"+
		"The values are "+strings.Join(healthNames(), ", ")+".")
	fs.BoolVar(&f.Issues, "issues", false, "show only pools with errors or warnings\nSuppressed findings do not count.")
	fs.StringSliceVar(&f.Rolls, "rolls", nil, "show only pools that roll (yes), do not (no) or may (unknown)")
	cli.SetCompletions(fs, "state", explainreport.States()...)
	cli.SetCompletions(fs, "health", healthNames()...)
	cli.SetCompletions(fs, "rolls", rollAnswers...)
}

func validateFilter(f explainrun.Filter) error {
	for _, state := range f.States {
		switch {
		case lists.ContainsFold(explainreport.States(), state):
			continue
		case lists.ContainsFold(healthNames(), state):
			return fmt.Errorf("--state %q is a health: did you mean %s?", state, shell.Command("--health %s", state))
		default:
			return fmt.Errorf("--state %q: use one of %s", state, strings.Join(explainreport.States(), ", "))
		}
	}
	for _, answer := range f.Rolls {
		if !slices.Contains(rollAnswers, answer) {
			return fmt.Errorf("--rolls %q: use yes, no or unknown", answer)
		}
	}
	for _, name := range f.Healths {
		if !lists.ContainsFold(healthNames(), name) {
			return fmt.Errorf("--health %q: use one of %s", name, strings.Join(healthNames(), ", "))
		}
	}
	return nil
}

func healthNames() []string {
	return lists.Map(health.All(), func(h health.Health) string { return string(h) })
}
