package explain

import (
	"fmt"
	"slices"
	"strings"

	"github.com/spf13/pflag"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/pools"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/health"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/cmd/cli"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/report"
)

// answerFilter chooses what is printed by what the explanation says.
type answerFilter struct {
	issues  bool
	states  []string
	rolls   []string
	healths []string
}

var rollAnswers = []string{"yes", "no", "unknown"}

func (f *answerFilter) addFlags(fs *pflag.FlagSet) {
	fs.StringSliceVar(&f.states, "state", nil, "only pools in one of these states, separated by commas")
	fs.StringSliceVar(&f.healths, "health", nil, "only pools with one of these healths, separated by commas: "+strings.Join(healthNames(), ", "))
	fs.BoolVar(&f.issues, "issues", false, "only pools with unsuppressed errors or warnings")
	fs.StringSliceVar(&f.rolls, "rolls", nil, "filter by whether machines are being or will be replaced: yes, no or unknown, separated by commas")
	cli.Offer(fs, "state", report.States()...)
	cli.Offer(fs, "health", healthNames()...)
	cli.Offer(fs, "rolls", rollAnswers...)
}

func (f *answerFilter) validate() error {
	for _, state := range f.states {
		switch {
		case containsFold(report.States(), state):
		case containsFold(healthNames(), state):
			return fmt.Errorf("--state %q is a health: did you mean --health %s?", state, state)
		default:
			return fmt.Errorf("--state %q: use one of %s", state, strings.Join(report.States(), ", "))
		}
	}
	for _, answer := range f.rolls {
		if !slices.Contains(rollAnswers, answer) {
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

// shows applies the filters but --issues, which needs to know what was accepted.
func (f *answerFilter) shows(p record) bool {
	return allows(f.healths, string(p.Health)) && allows(f.states, p.State) && allows(f.rolls, string(p.rolls()))
}

func allows(wanted []string, value string) bool {
	return len(wanted) == 0 || containsFold(wanted, value)
}

// filter leaves out the pools that are not asked for.
func (v *view) filter() {
	if len(v.healths)+len(v.states)+len(v.rolls) == 0 {
		return
	}
	for _, p := range v.records() {
		v.left[p.Object] = !v.shows(p)
	}
	v.pools = slices.DeleteFunc(v.pools, func(p *nodepool.Pool) bool { return v.left[p.Object] })
	v.clusterPools = slices.DeleteFunc(v.clusterPools, func(p *pools.Pool) bool { return v.left[p.Object] })
}

// Settled is the report of the view: the pools that are asked for, without what was accepted.
func (v *view) Settled() (*report.Explain, error) {
	v.markUpgraded()
	v.filter()
	doc := v.document()
	if err := v.Suppress(doc, v.judged()); err != nil {
		return nil, err
	}
	if v.issues {
		doc.OnlyIssues()
	}
	return doc, nil
}
