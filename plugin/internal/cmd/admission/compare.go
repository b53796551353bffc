package admission

import (
	"context"
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/policy"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/cmd/cli"
)

// comparison collects what the admission policies and `check` each find in one object's change.
type comparison struct {
	objectResult
	options     *admissionTestOptions
	object, old *model.Object
	// applicable are the policies for the object's kind. evaluated are those whose conditions match.
	applicable, evaluated []policy.Policy
	// exempting are the policies that would have been evaluated for another user.
	exempting []policy.Policy
}

// rowFor returns the table row of a finding, and adds the row if necessary.
func (c *comparison) rowFor(f model.Finding) *ruleResult {
	if f.Subject == c.object.Kind+"/"+c.object.Name {
		f.Subject = ""
	}
	for i := range c.Rules {
		if r := &c.Rules[i]; r.Rule == f.Rule && r.Subject == f.Subject {
			return r
		}
	}
	c.Rules = append(c.Rules, ruleResult{Rule: f.Rule, Subject: f.Subject})
	return &c.Rules[len(c.Rules)-1]
}

func (c *comparison) runPolicy(ctx context.Context, p policy.Policy, program *policy.Program, w policy.Write) error {
	c.Object = c.object.Ref()
	c.applicable = append(c.applicable, p)
	verdict, err := program.Judge(ctx, w)
	if err != nil {
		return err
	}
	if !verdict.Judged {
		// Try again as an anonymous user, to see whether this user is exempt.
		w.User, w.Groups = "", nil
		verdict, err = program.Judge(ctx, w)
		if verdict.Judged {
			c.exempting = append(c.exempting, p)
			return nil
		}
		return err
	}
	c.evaluated = append(c.evaluated, p)
	c.Messages = append(c.Messages, verdict.Refusals...)
	c.Refused = c.Refused || len(verdict.Refusals) > 0 && !p.Warns
	list, err := program.Found(ctx, w, p.Rules)
	for _, f := range list {
		c.rowFor(f).Admission = true
	}
	return err
}

func (c *comparison) explainDifferences() {
	var isolated []model.Finding
	if slices.ContainsFunc(c.Rules, func(r ruleResult) bool { return r.Admission != r.Check }) {
		isolated = c.checkInIsolation()
	}
	for i := range c.Rules {
		r := &c.Rules[i]
		if r.Admission == r.Check {
			continue
		}
		foundInIsolation := slices.ContainsFunc(isolated, func(f model.Finding) bool { return f.Rule == r.Rule && f.Subject == r.Subject })
		r.Because = c.whyTheyDiffer(r, foundInIsolation)
	}
}

// checkInIsolation runs `check` on only the old and the new object, which is all that a policy sees.
func (c *comparison) checkInIsolation() []model.Finding {
	empty := model.NewBuilder().Snapshot()
	before := cli.Base{Kind: cli.BaseNone, Snapshot: empty}
	if c.old != nil {
		before = cli.Base{Kind: cli.BaseFiles, Snapshot: empty.With(c.old)}
	}
	return c.options.runCheck(empty.With(c.object), before)
}

func (c *comparison) whyTheyDiffer(r *ruleResult, foundInIsolation bool) string {
	hasRule := func(p policy.Policy) bool {
		return slices.ContainsFunc(p.Rules, func(m model.Meta) bool { return m.ID == r.Rule })
	}
	if r.Admission {
		if foundInIsolation {
			return "other objects of the base prove otherwise"
		}
		return "check has no such rule, or no evidence for it"
	}
	i := slices.IndexFunc(c.applicable, hasRule)
	switch {
	case i < 0:
		for _, p := range policy.Catalog(c.options.Options) {
			if hasRule(p) {
				return "the policy " + p.Name + " has this rule"
			}
		}
		return "the rule needs more than the old and the new object"
	case slices.ContainsFunc(c.exempting, hasRule):
		return "the policy exempts this user"
	case !slices.ContainsFunc(c.evaluated, hasRule):
		return "the change touches no field that the policy checks"
	case !foundInIsolation:
		return "other objects of the base prove it"
	}
	missingInput, _, _ := strings.Cut(c.applicable[i].Beyond, ":")
	return missingInput
}
