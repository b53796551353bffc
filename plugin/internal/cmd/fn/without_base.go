package fn

import (
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout/gate"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/kinds"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/catalog"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/checkrun"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/coverage"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/report/check"
)

// verdictWithoutBase returns the headline for a build that passesWithoutBase, and the notes on skipped
// checks that the headline does not cover.
//
// If the functionConfig has no spec.base, the function does not know the previous state. It can tell
// whether the workers' Kubernetes versions are within the allowed skew of their control plane. It cannot
// tell whether the change lowered a version or replaces machines. The headline must claim no more.
func (c *invocation) verdictWithoutBase(doc *check.Check) (verdict string, notes []model.NotEvaluated) {
	otherNotes := slices.DeleteFunc(slices.Clone(doc.NotEvaluated()), checkrun.LacksBase)

	checked := "the versions in this build are within the allowed skew"
	if slices.ContainsFunc(otherNotes, mayHideSkew) || c.lacksControlPlaneVersion(doc) {
		checked = "this build has no errors, but some of its versions could not be compared"
	}
	return withIncompleteChecks(checked, doc) + ". The change itself was not checked: set spec.base.", otherNotes
}

// passesWithoutBase reports whether the rules that need no base ran, and found neither an error nor
// too much skew.
func (c *invocation) passesWithoutBase(doc *check.Check) bool {
	if doc.RequireComplete {
		return false // The user accepts no skipped check.
	}
	skewChecksRan := c.settings.Evaluates("topology") && c.settings.Evaluates("nodepool")
	if !skewChecksRan || !lacksOnlyBase(doc) {
		return false
	}

	// A skew finding counts even if it is suppressed.
	return !slices.ContainsFunc(doc.Findings(), func(f *model.Finding) bool { return f.Severity == model.Error || isSkewRule(f.Rule) })
}

// lacksOnlyBase reports whether the base is the only input that the prediction of rollouts lacked.
// Anything else means that pools are missing or unreadable.
func lacksOnlyBase(doc *check.Check) bool {
	var missing []model.NotEvaluated
	// A missing input may hide one subject, a part of the input, or the whole answer. All of them count.
	for _, extent := range []coverage.GapExtent{coverage.Subject, coverage.Part, coverage.Whole} {
		missing = append(missing, doc.Coverage.Gaps(coverage.Rollouts, extent)...)
	}
	return len(missing) == 1 && checkrun.LacksBase(missing[0])
}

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

// withIncompleteChecks appends which checks could not examine all of their input. It leaves out the prediction of
// rollouts, which is always incomplete without a base.
func withIncompleteChecks(verdict string, doc *check.Check) string {
	caveat := doc.Coverage.Without(coverage.Rollouts).Caveat()
	if caveat == "" {
		return verdict
	}
	return verdict + "; " + caveat
}

// mayHideSkew reports whether a note is about a skipped skew rule, or about a ${VARIABLE} without a
// value, which might be a version.
func mayHideSkew(n model.NotEvaluated) bool {
	return n.ID == "placeholder" || slices.ContainsFunc(n.Rules, isSkewRule)
}

// lacksControlPlaneVersion reports whether the build has workers without the version of the control
// plane that their skew is measured from, or no pool at all.
func (c *invocation) lacksControlPlaneVersion(doc *check.Check) bool {
	if len(doc.Rollouts)+len(doc.NodePools) == 0 {
		return true
	}

	hasControlPlane := map[clusterKey]bool{}
	unversioned := c.controlPlanesWithoutVersion()
	for _, r := range doc.Rollouts {
		// An item without a namespace gets the default namespace in the report.
		isUnversioned := unversioned[objectKey{r.Kind, r.Namespace, r.Name}] || unversioned[objectKey{r.Kind, "", r.Name}]
		if kinds.NamedLikeControlPlane(r.Kind) && !isUnversioned {
			hasControlPlane[clusterKey{r.Namespace, r.Cluster}] = true
		}
	}

	for _, r := range doc.Rollouts {
		isWorker := r.Kind == "MachineDeployment" || r.Kind == "MachinePool"
		// Pool names an entry of a Cluster's spec.topology, which has a version to compare with.
		isOutsideTopology := isWorker && r.Pool == ""
		if isOutsideTopology && !hasControlPlane[clusterKey{r.Namespace, r.Cluster}] {
			return true
		}
	}
	return false
}

type objectKey struct{ kind, namespace, name string }

type clusterKey struct{ namespace, name string }

// controlPlanesWithoutVersion returns the control planes in the build that have no spec.version. A
// managed control plane may leave it to the cloud.
func (c *invocation) controlPlanesWithoutVersion() map[objectKey]bool {
	unversioned := map[objectKey]bool{}
	for _, item := range c.built.items {
		kind := item.Find("kind").Text()
		if kinds.NamedLikeControlPlane(kind) && item.Find("spec", "version").Text() == "" {
			key := objectKey{kind, item.Find("metadata", "namespace").Text(), item.Find("metadata", "name").Text()}
			unversioned[key] = true
		}
	}
	return unversioned
}
