package admission

import (
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/policy"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/cmd/cli"
)

// compareWithCheck lists the rules that the admission policies or `check` find violated by the change of
// one object, and explains each rule that only one of them finds. The two can disagree because a policy
// sees only the old and the new object, while `check` also sees the objects around it.
func (o *admissionTestOptions) compareWithCheck(change objectChange, policies []policyResult, checkFindings []model.Finding) []ruleResult {
	var table ruleTable
	for _, f := range checkFindings {
		table.rowFor(f, change.after).Check = true
	}
	for _, p := range policies {
		for _, f := range p.findings {
			table.rowFor(f, change.after).Admission = true
		}
	}
	if !slices.ContainsFunc(table.rows, ruleResult.differs) {
		return table.rows
	}

	isolated := o.checkInIsolation(change)
	for i, row := range table.rows {
		if !row.differs() {
			continue
		}
		foundInIsolation := slices.ContainsFunc(isolated, func(f model.Finding) bool { return f.Rule == row.Rule && f.Subject == row.Subject })
		if row.Admission {
			table.rows[i].Because = whyCheckMisses(foundInIsolation)
		} else {
			table.rows[i].Because = o.whyPoliciesMiss(row.Rule, policies, foundInIsolation)
		}
	}
	return table.rows
}

func (r ruleResult) differs() bool { return r.Admission != r.Check }

// ruleTable has one row for each rule and subject. A subject is a part of the object, such as one
// worker pool of a Cluster, or "" for the whole object.
type ruleTable struct{ rows []ruleResult }

// rowFor returns the row for a finding about object, and adds the row if necessary.
func (t *ruleTable) rowFor(f model.Finding, object *model.Object) *ruleResult {
	if f.Subject == object.Kind+"/"+object.Name {
		f.Subject = ""
	}
	for i := range t.rows {
		if row := &t.rows[i]; row.Rule == f.Rule && row.Subject == f.Subject {
			return row
		}
	}
	t.rows = append(t.rows, ruleResult{Rule: f.Rule, Subject: f.Subject})
	return &t.rows[len(t.rows)-1]
}

// checkInIsolation runs `check` on only the old and the new object, which is all that a policy sees.
// If its result then changes, the other objects are the reason for the disagreement.
func (o *admissionTestOptions) checkInIsolation(change objectChange) []model.Finding {
	empty := model.NewBuilder().Snapshot()
	base := cli.Base{Kind: cli.BaseNone, Snapshot: empty}
	if change.before != nil {
		base = cli.Base{Kind: cli.BaseFiles, Snapshot: empty.With(change.before)}
	}
	return o.runCheck(empty.With(change.after), base)
}

func whyCheckMisses(foundInIsolation bool) string {
	if foundInIsolation {
		return "check sees other objects in the base, which show that the rule is not violated"
	}
	return "check has no such rule, or lacks the input to find this violation"
}

func (o *admissionTestOptions) whyPoliciesMiss(rule string, policies []policyResult, foundInIsolation bool) string {
	withRule := lists.Filter(policies, func(r policyResult) bool { return hasRule(r.policy, rule) })
	matches := lists.Map(withRule, func(r policyResult) requestMatch { return r.match })
	switch {
	case len(withRule) == 0:
		for _, p := range policy.Catalog(o.Options) {
			if hasRule(p, rule) {
				return "the policy " + p.Name + " has this rule"
			}
		}
		return "the rule needs more than the old and the new object"
	case slices.Contains(matches, userExempt):
		return "the policy exempts this user"
	case !slices.Contains(matches, requestMatched):
		return "the change touches no field that the policy checks"
	case !foundInIsolation:
		return "the violation shows only in other objects of the base, which a policy cannot read"
	}
	// Beyond is a text such as "this policy does not check the ClusterClass; ...".
	limitation, _, _ := strings.Cut(withRule[0].policy.Beyond, ";")
	return limitation
}

func hasRule(p policy.Policy, id string) bool {
	return slices.ContainsFunc(p.Rules, func(m model.Meta) bool { return m.ID == id })
}
