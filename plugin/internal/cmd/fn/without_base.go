package fn

import (
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout/gate"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/catalog"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/checkrun"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/coverage"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/report"
)

// Without a base (the previous state), the function sees only the build. It cannot tell whether the
// change that led to this build is accepted: a pin that was lowered looks like any other.

// isSkewRule reports whether a rule compares the versions in the build, which takes no base.
func isSkewRule(id string) bool {
	rule, _ := catalog.Lookup(id)
	return rule.ChecksSkew && !rule.NeedsBase
}

// rulesNeedingBase returns the ids of the rules that do not run without a base.
func rulesNeedingBase() []string {
	return lists.FilterMap(catalog.Rules(), func(rule model.Meta) (string, bool) { return rule.ID, rule.NeedsBase })
}

// blocksForLackOfBase reports whether a finding asks for an approval although there is no base. The gate
// then blocks every pool, changed or not, so the remedy is to set a base and not to approve them all.
func (c *invocation) blocksForLackOfBase(f *model.Finding) bool {
	return !c.hasBase() && f.Suppressed == nil && gate.Approvable(f.Rule)
}

// passesWithoutBase reports whether the rules that need no base ran, and found neither an error nor
// too much skew.
func (c *invocation) passesWithoutBase(doc *report.Check) bool {
	if doc.RequireComplete {
		return false
	}
	if !c.settings.Evaluates("topology") || !c.settings.Evaluates("nodepool") {
		return false
	}

	// The missing base must be the only gap (unchecked part) in the prediction of rollouts, whatever
	// its extent. Any other gap means that pools are missing or unreadable.
	record := coverage.Of(doc)
	gaps := slices.Concat(record.Gaps(coverage.Rollouts, coverage.Subject), record.Gaps(coverage.Rollouts, coverage.Part), record.Gaps(coverage.Rollouts, coverage.Whole))
	if len(gaps) != 1 || !checkrun.LacksBase(gaps[0]) {
		return false
	}

	// A skew finding counts even if it is suppressed.
	return !slices.ContainsFunc(doc.Findings(), func(f *model.Finding) bool { return f.Severity == model.Error || isSkewRule(f.Rule) })
}

// verdictWithoutBase returns the verdict for a run that passesWithoutBase, and the notes that must
// still be listed.
func (c *invocation) verdictWithoutBase(doc *report.Check) (verdict string, notes []model.NotEvaluated) {
	otherNotes := slices.DeleteFunc(slices.Clone(doc.NotEvaluated()), checkrun.LacksBase)

	checked := "the versions in this build are within the allowed skew"
	if slices.ContainsFunc(otherNotes, mayHideSkew) || c.lacksControlPlaneVersion(doc) {
		checked = "this build has no errors, but some of its versions could not be compared"
	}
	return withCaveat(checked, doc) + ". The change itself was not checked: set spec.base.", otherNotes
}

// withCaveat adds the checks other than that of rollouts which could not examine all of their input.
func withCaveat(verdict string, doc *report.Check) string {
	caveat := coverage.Of(doc).Without(coverage.Rollouts).Caveat()
	if caveat == "" {
		return verdict
	}
	return verdict + "; " + caveat
}

// mayHideSkew reports whether a note may mean that some versions were not compared.
func mayHideSkew(n model.NotEvaluated) bool {
	return n.ID == "placeholder" || slices.ContainsFunc(n.Rules, isSkewRule)
}

// lacksControlPlaneVersion reports whether the build has workers without the version of the control
// plane that their skew is measured from, or no pool at all.
func (c *invocation) lacksControlPlaneVersion(doc *report.Check) bool {
	if len(doc.Rollouts)+len(doc.NodePools) == 0 {
		return true
	}

	hasControlPlane := map[[2]string]bool{}
	unversioned := c.controlPlanesWithoutVersion()
	for _, r := range doc.Rollouts {
		// An item without a namespace gets the default namespace in the report.
		isUnversioned := unversioned[objectKey{r.Kind, r.Namespace, r.Name}] || unversioned[objectKey{r.Kind, "", r.Name}]
		if strings.HasSuffix(r.Kind, "ControlPlane") && !isUnversioned {
			hasControlPlane[[2]string{r.Namespace, r.Cluster}] = true
		}
	}

	for _, r := range doc.Rollouts {
		isWorker := r.Kind == "MachineDeployment" || r.Kind == "MachinePool"
		isOutsideTopology := isWorker && r.Pool == ""
		if isOutsideTopology && !hasControlPlane[[2]string{r.Namespace, r.Cluster}] {
			return true
		}
	}
	return false
}

type objectKey struct{ kind, namespace, name string }

// controlPlanesWithoutVersion returns the control planes in the build that have no spec.version. A
// managed control plane may leave it to the cloud.
func (c *invocation) controlPlanesWithoutVersion() map[objectKey]bool {
	unversioned := map[objectKey]bool{}
	for _, item := range c.builtItems {
		kind := item.Find("kind").Text()
		if strings.HasSuffix(kind, "ControlPlane") && item.Find("spec", "version").Text() == "" {
			key := objectKey{kind, item.Find("metadata", "namespace").Text(), item.Find("metadata", "name").Text()}
			unversioned[key] = true
		}
	}
	return unversioned
}
