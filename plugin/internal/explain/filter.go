package explain

import (
	"fmt"
	"slices"
	"strings"

	"github.com/spf13/pflag"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/health"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/report"
)

// answerFilter chooses pools by what the explanation says.
type answerFilter struct {
	issues  bool
	rolls   []string
	healths []string
}

func (f *answerFilter) addFlags(fs *pflag.FlagSet) {
	fs.StringSliceVar(&f.healths, "health", nil, "only pools with one of these healths, separated by commas: "+strings.Join(healthNames(), ", "))
	fs.BoolVar(&f.issues, "issues", false, "only pools with unsuppressed errors or warnings")
	fs.StringSliceVar(&f.rolls, "rolls", nil, "filter by whether machines are being or will be replaced: yes, no or unknown, separated by commas")
}

func (f *answerFilter) validate() error {
	for _, answer := range f.rolls {
		if !slices.Contains([]string{"yes", "no", "unknown"}, answer) {
			return fmt.Errorf("--rolls %q: use yes, no or unknown", answer)
		}
	}
	for _, name := range f.healths {
		if !containsFold(healthNames(), name) {
			return fmt.Errorf("--health %q: use one of %s", name, strings.Join(healthNames(), ", "))
		}
	}
	return nil
}

func healthNames() []string {
	return lists.Map(health.All(), func(h health.Health) string { return string(h) })
}

func containsFold(list []string, text string) bool {
	return slices.ContainsFunc(list, func(s string) bool { return strings.EqualFold(s, text) })
}

// dropsHealth reports whether --health leaves a pool out.
func (f *answerFilter) dropsHealth(r *health.Report) bool {
	return len(f.healths) > 0 && !containsFold(f.healths, string(r.Assessment.Health))
}

// drops reports whether a pool is not asked for. What --issues leaves is decided when
// it is known what was accepted.
func (f *answerFilter) drops(rolls nodepool.Answer) bool {
	return len(f.rolls) > 0 && !slices.Contains(f.rolls, string(rolls))
}

// Settled is the report of the view without what was accepted.
func (v *view) Settled() (*report.Explain, error) {
	doc := v.document()
	if err := v.Suppress(doc, v.judged()); err != nil {
		return nil, err
	}
	if v.issues {
		doc.OnlyIssues()
	}
	return doc, nil
}
