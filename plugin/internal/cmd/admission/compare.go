package admission

import (
	"context"
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/policy"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/cmd/cli"
)

// comparison collects what the policies and check find in the write of an object.
type comparison struct {
	triedObject
	options     *admissionTestOptions
	object, old *model.Object
	// looked are the policies for the kind of the object, judging those whose conditions
	// the write meets.
	looked, judging []policy.Policy
	// exempting are those that would judge the write if another user made it.
	exempting []policy.Policy
}

// note is the row of a finding.
func (c *comparison) note(f model.Finding) *triedRule {
	if f.Subject == c.object.Kind+"/"+c.object.Name {
		f.Subject = ""
	}
	for i := range c.Rules {
		if r := &c.Rules[i]; r.Rule == f.Rule && r.Subject == f.Subject {
			return r
		}
	}
	c.Rules = append(c.Rules, triedRule{Rule: f.Rule, Subject: f.Subject})
	return &c.Rules[len(c.Rules)-1]
}

func (c *comparison) judge(ctx context.Context, p policy.Policy, program *policy.Program, w policy.Write) error {
	c.Object, c.looked = c.object.Ref(), append(c.looked, p)
	v, err := program.Judge(ctx, w)
	if err != nil {
		return err
	}
	if !v.Judged {
		w.User, w.Groups = "", nil
		v, err = program.Judge(ctx, w)
		if v.Judged {
			c.exempting = append(c.exempting, p)
			return nil
		}
		return err
	}
	c.judging = append(c.judging, p)
	c.Messages = append(c.Messages, v.Refusals...)
	c.Refused = c.Refused || len(v.Refusals) > 0 && !p.Warns
	list, err := program.Found(ctx, w, p.Rules)
	for _, f := range list {
		c.note(f).Admission = true
	}
	return err
}

// explain says why only one side finds something.
func (c *comparison) explain() {
	var alone []model.Finding
	if slices.ContainsFunc(c.Rules, func(r triedRule) bool { return r.Admission != r.Check }) {
		alone = c.alone()
	}
	for i := range c.Rules {
		r := &c.Rules[i]
		if r.Admission == r.Check {
			continue
		}
		seen := slices.ContainsFunc(alone, func(f model.Finding) bool { return f.Rule == r.Rule && f.Subject == r.Subject })
		r.Because = c.because(r, seen)
	}
}

// alone is what check says of the two objects without any other.
func (c *comparison) alone() []model.Finding {
	empty := model.NewBuilder().Snapshot()
	before := cli.Base{Kind: cli.BaseNone, Snapshot: empty}
	if c.old != nil {
		before = cli.Base{Kind: cli.BaseFiles, Snapshot: empty.With(c.old)}
	}
	return c.options.judge(empty.With(c.object), before)
}

// because explains a row; seen tells that check finds it in the two objects alone.
func (c *comparison) because(r *triedRule, seen bool) string {
	has := func(p policy.Policy) bool {
		return slices.ContainsFunc(p.Rules, func(m model.Meta) bool { return m.ID == r.Rule })
	}
	if r.Admission {
		if seen {
			return "other objects of the base prove otherwise"
		}
		return "check has no such rule, or no evidence for it"
	}
	i := slices.IndexFunc(c.looked, has)
	switch {
	case i < 0:
		for _, p := range policy.Catalog(c.options.Options) {
			if has(p) {
				return "the policy " + p.Name + " has this rule"
			}
		}
		return "the rule needs more than the old and the new object"
	case slices.ContainsFunc(c.exempting, has):
		return "the policy exempts this user"
	case !slices.ContainsFunc(c.judging, has):
		return "the change touches no field that the policy checks"
	case !seen:
		return "other objects of the base prove it"
	}
	what, _, _ := strings.Cut(c.looked[i].Beyond, ":")
	return what
}
