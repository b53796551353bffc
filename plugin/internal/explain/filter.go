package explain

import (
	"fmt"
	"slices"

	"github.com/spf13/pflag"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/report"
)

// answerFilter chooses pools by what the explanation says.
type answerFilter struct {
	issues bool
	rolls  []string
}

func (f *answerFilter) addFlags(fs *pflag.FlagSet) {
	fs.BoolVar(&f.issues, "issues", false, "only pools with unsuppressed errors or warnings")
	fs.StringSliceVar(&f.rolls, "rolls", nil, "filter by whether machines are being or will be replaced: yes, no or unknown, separated by commas")
}

func (f *answerFilter) validate() error {
	for _, answer := range f.rolls {
		if !slices.Contains([]string{"yes", "no", "unknown"}, answer) {
			return fmt.Errorf("--rolls %q: use yes, no or unknown", answer)
		}
	}
	return nil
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
