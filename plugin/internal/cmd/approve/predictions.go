package approve

import (
	"cmp"
	"fmt"
	"path"
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout/gate"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/kinds"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/wording"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/shell"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/approval"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/drain"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/evaluate"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/verdict"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/report/document"
)

// planPredictions plans an entry for each error whose rule the arguments name. It accepts no other error,
// or a script that runs approve would accept every typo. The others stay errors in run.report.
func (o *approveOptions) planPredictions(run *gateRun, selectors []selector) approvalPlan {
	isAccepted := run.acceptedBy(selectors...)
	var plan approvalPlan
	for _, inCluster := range lists.GroupBy(run.predictions, func(p evaluate.Prediction) *model.Snapshot { return p.Desired }) {
		desired := inCluster[0].Desired
		namespaces := namespacesInUse(desired)
		for _, p := range inCluster {
			needed := neededApproval{Subject: p.Subject(), existing: p.Approval, deliveredBy: []string{p.Unit}}
			if !isAccepted(p) && !needed.isApproved() {
				run.restoreErrors(p)
				continue
			}
			if problem := whyNotInDir(needed, o.dir); problem != "" {
				o.warn("Left out " + needed.ID + ": " + problem + ".")
				continue
			}

			record := newRecord(run, desired, needed, namespaces)
			record.Entry = p.Entry()
			if isAccepted(p) {
				plan.toWrite = append(plan.toWrite, record)
			} else {
				record.Reason = p.Approval.Reason
				plan.alreadyApproved = append(plan.alreadyApproved, record)
			}
		}
	}
	return plan
}

// acceptedBy returns a test for the errors of the named rules. With selectors, such an error must be about a
// selected object, an object of a selected release, or the manifest, Cluster or template of a selected pool.
func (run *gateRun) acceptedBy(selectors ...selector) func(evaluate.Prediction) bool {
	ofPools := map[string][]model.Reference{}
	meansPools := map[string]bool{}
	for _, management := range run.managementClusters {
		target := management.Change.Target
		for _, r := range management.Change.Rollouts {
			pool := neededApproval{Subject: management.PoolSubject(r), pool: nameOf(r)}
			for _, by := range lists.Filter(selectors, func(by selector) bool { return by.selects(pool) }) {
				meansPools[by.text] = true
				ofPools[target] = append(append(ofPools[target], r.Inputs...), verdict.DefinitionOf(&r), verdict.ClusterOf(&r))
			}
		}
	}
	return func(p evaluate.Prediction) bool {
		isNamed := slices.ContainsFunc(selectors, func(by selector) bool {
			// A template of another Cluster may have the name of the selected Cluster or pool.
			onlySharesName := meansPools[by.text] && kinds.IsTemplate(p.Ref.GroupKind) && path.Base(by.text) == p.Ref.Name
			return p.Subject().MatchesName(by.text) && !onlySharesName || slices.Contains(run.releases.byArgument[by.text], p.Unit)
		})
		return run.namedRules[p.Rule] && (len(selectors) == 0 || isNamed || slices.Contains(ofPools[p.Subject().Target], p.Ref))
	}
}

// restoreErrors corrects the report, whose evaluation took every error of a named rule for accepted.
func (run *gateRun) restoreErrors(p evaluate.Prediction) {
	for _, f := range run.report.Findings() {
		isInTarget := f.Folder == "" || f.Folder == p.Subject().Target
		if f.Rule == p.Rule && isInTarget && model.IsSuppressedBy(f, model.ByApproval) && f.Object.Reference() == p.Ref {
			f.Suppressed = nil
		}
	}
}

// unusedRuleError says why naming a rule accepts nothing.
func unusedRuleError(rule model.Meta, predictions []evaluate.Prediction) error {
	switch {
	case gate.Approvable(rule.ID):
		return fmt.Errorf("%s needs no name: run approve without it", rule.ID)
	case !model.IsPrediction(rule):
		return fmt.Errorf("the findings of %s cannot be approved: run `%s` to see what to do", rule.ID, shell.Command("kubectl rollout-pin rules explain %s", rule.ID))
	case rule.ID == drain.BlockedRule:
		return fmt.Errorf("this change has no error of %s: give approve the same --workload as check", rule.ID)
	}
	rules := lists.SortedUnique(lists.Map(predictions, func(p evaluate.Prediction) string { return p.Rule }))
	return fmt.Errorf("this change has no error of %s; the rules that you can name are: %s", rule.ID, cmp.Or(strings.Join(rules, ", "), "none"))
}

// printFindings shows what the user has accepted, and what they should know before they push.
func (o *approveOptions) printFindings(run *gateRun, plan approvalPlan) {
	if run.report == nil {
		return
	}
	run.report.Mask(run.Mask)
	findings := run.report.Findings()
	describe := func(selects func(*model.Finding) bool) []string {
		return lists.FlatMap(lists.Filter(findings, selects), describeFinding)
	}

	heading := "Accepted these errors:"
	if o.dryRun {
		heading = "Would accept these errors:"
	}
	o.printList(heading, describe(func(f *model.Finding) bool {
		return run.namedRules[f.Rule] && model.IsSuppressedBy(f, model.ByApproval)
	}))

	approved := approvedObjects(run, plan)
	o.writeList(o.ErrOut, "Warnings about what you approve:", describe(func(f *model.Finding) bool {
		return f.Severity == model.Warning && f.Suppressed == nil && f.Object != nil && approved[f.Object.Reference()]
	}))

	o.printRemainingErrors(run, "These errors remain, and still fail the check:", failsDespiteApproval)
}

func (o *approveOptions) printRemainingErrors(run *gateRun, heading string, fails func(*model.Finding) bool) {
	findings := lists.Filter(run.report.Findings(), fails)
	o.writeList(o.ErrOut, heading, lists.FlatMap(findings, describeFinding))
	mayBeMistaken := lists.FilterMap(findings, func(f *model.Finding) (string, bool) {
		return f.Rule, slices.ContainsFunc(run.predictions, func(p evaluate.Prediction) bool { return p.Rule == f.Rule })
	})
	if len(mayBeMistaken) > 0 {
		o.warn("Correct them. If you know that one is mistaken, add its rule to this command (and its Cluster, if you name others): " + strings.Join(lists.SortedUnique(mayBeMistaken), " "))
	}
}

// approvedObjects returns the manifests of the pools that the plan approves, with their templates and classes.
func approvedObjects(run *gateRun, plan approvalPlan) map[model.Reference]bool {
	written := map[subjectInTarget]bool{}
	for _, r := range plan.toWrite {
		written[subjectInTarget{r.Subject, r.Target}] = true
	}

	objects := map[model.Reference]bool{}
	for _, cluster := range run.managementClusters {
		for _, r := range lists.Filter(cluster.Change.Rollouts, gate.NeedsApproval) {
			if pool := cluster.PoolSubject(r); !written[subjectInTarget{pool.ID, pool.Target}] {
				continue
			}
			objects[verdict.DefinitionOf(&r)] = true
			for _, input := range r.Inputs {
				objects[input] = true
			}
		}
		for _, u := range cluster.Change.Units {
			if u.Object != nil && written[subjectInTarget{approval.UnitSubject(u).ID, u.Target}] {
				objects[u.Object.Reference()] = true
			}
		}
	}
	return objects
}

// describeFinding returns a line for a finding, and one for each further refusal that was joined to it.
func describeFinding(f *model.Finding) []string {
	describe := func(at model.Position, message string) string {
		parts := []string{document.Place(at), f.Rule, "", message}
		if o := f.Object; o != nil && !wording.Mentions(message, o.Kind+" "+o.Name) && !wording.Mentions(message, wording.Object(o.Kind, o.Namespace, o.Name)) {
			parts[2] = f.Object.Kind + " " + f.Object.Name
		}
		return strings.Join(lists.Filter(parts, func(part string) bool { return part != "" }), ": ")
	}

	lines := []string{describe(f.Position, f.Message)}
	for _, related := range f.Related {
		if related.Rule == f.Rule {
			lines = append(lines, describe(related.Position, related.Message))
		}
	}
	return lines
}
