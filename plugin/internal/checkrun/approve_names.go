package checkrun

import (
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/shell"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/evaluate"
)

// EverythingElse is the argument that keeps the other names of an approve command from narrowing it.
const EverythingElse = "*"

const (
	// maxNamesBytes keeps an approve command short enough for a pull request comment.
	maxNamesBytes = 3000
	// maxUnchangedNames keeps a run without --fetch from naming every add-on of the repository.
	maxUnchangedNames = 3
)

// namesForApprove returns the arguments that tell approve which releases this run could not download. The
// author may have their charts, and approve would then not see what this run asks for:
//
//	kubectl rollout-pin approve --base-ref main --fetch HelmRelease/tools/agent '*' --reason 'WHY'
func (req *Request) namesForApprove(change *pipeline.Change, evaluation *evaluate.Result) []string {
	unknown := lists.Filter(evaluation.Findings, evaluate.ReportsUnknownEffect)
	if len(unknown) == 0 || !req.CanRunAgain() {
		return nil
	}

	missing := lists.Filter(evaluation.Gaps, func(g evaluate.Gap) bool { return g.LacksDownload() && !g.Excluded })
	names := req.quotedUnitNames(lists.Filter(missing, evaluate.Gap.Blocks))

	// An unchanged release can be the cause too, as when it has the NodePools of an edited HostedCluster.
	hasOtherCause := slices.ContainsFunc(unknown, func(f model.Finding) bool {
		isSeenWithAnyCharts := reportsPossibleDeletion(f) || isAboutDeletedObject(f, change) || req.isAboutOtherManager(f)
		return !isSeenWithAnyCharts && !slices.ContainsFunc(evaluation.Gaps, func(g evaluate.Gap) bool { return g.Causes(&f) })
	})
	if all := req.quotedUnitNames(missing); hasOtherCause && (req.Policy.options.Fetch || len(all)-len(names) <= maxUnchangedNames) {
		names = all
	} else if hasOtherCause {
		// Among many add-ons, name only the sources that may read an edited ConfigMap or Secret.
		names = req.quotedUnitNames(lists.Filter(missing, func(g evaluate.Gap) bool { return g.Blocks() || g.Unit.HiddenReaders() == render.LikelyReaders }))
	}

	if len(names) == 0 || len(strings.Join(names, " ")) > maxNamesBytes {
		return nil
	}
	return append(names, shell.Quote(EverythingElse))
}

// reportsPossibleDeletion is true for a pool that may be pruned, which approve sees with any charts.
func reportsPossibleDeletion(f model.Finding) bool {
	return f.Fix != nil && slices.ContainsFunc(f.Fix.Remedies, func(r model.Remedy) bool { return r.Kind == model.RemedyKeepPool })
}

// isAboutOtherManager is true for an object such as Karpenter's NodePool, which is judged without any other.
func (req *Request) isAboutOtherManager(f model.Finding) bool {
	return f.Object != nil && req.Policy.machineKinds.IsOfOtherManager(f.Object.Reference().GroupKind)
}

// isAboutDeletedObject is true for an object such as the AWSCluster that remains of a deleted Cluster. It is false
// for a ConfigMap, Secret or Namespace, whose users may be in any chart.
func isAboutDeletedObject(f model.Finding, change *pipeline.Change) bool {
	if f.Object == nil || f.Object.Reference().Group == "" {
		return false
	}
	return slices.ContainsFunc(change.Scopes, func(scope *pipeline.Scope) bool {
		o := scope.Outcome(f.Object.Reference())
		return o.MayBeDeleted() && len(o.RenderedInHead) == 0
	})
}

// quotedUnitNames leaves out a name that has a secret, or that approve would take for POOL@DIGEST.
func (req *Request) quotedUnitNames(gaps []evaluate.Gap) []string {
	return lists.SortedUnique(lists.FilterMap(gaps, func(g evaluate.Gap) (string, bool) {
		name := g.Unit.Key()
		return shell.Quote(name), req.Mask(name) == name && !strings.Contains(name, "@")
	}))
}
