package evaluate

import (
	"cmp"
	"fmt"
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/wellknown"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline/apply"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline/target"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/advisory"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/evaluate/internal/management"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/evaluate/internal/syncplan"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/verdict"
)

// If a name has several definitions, and the input does not show which one applies, a change passes only if it is
// harmless for each. The verdicts of a management cluster are for the first definitions. This file runs the rules
// on the others (see pipeline.Alternative), and finds the harm that those verdicts do not show.

// definitionReview is what the rules found when they read one further definition.
type definitionReview struct {
	coverage    verdictCoverage
	controllers advisory.Assessment
	// harmedPools may lose machines if the definition applies, and otherHarm says what else speaks against it. With
	// either, its change needs an approval.
	harmedPools []verdict.Pool
	otherHarm   string
}

// alternativeResults are the results of all alternatives of one management cluster.
type alternativeResults struct {
	reviews map[*apply.Outcome]definitionReview
	// pools are those that may lose machines only with a further definition.
	pools []possibleRollout
	// warnings are the further findings. None is an error, because it is unknown whether the definition applies.
	warnings []model.Finding
}

var tooManyDefinitions = fmt.Sprintf("the change edits more than %d of them in different ways, so this one was not evaluated", pipeline.MaxAlternatives)

// evaluateAlternatives compares each alternative with main. evaluateScope gives the verdicts of a scope.
func evaluateAlternatives(main mgmtResult, evaluateScope func(*pipeline.Scope) (mgmtResult, error)) (alternativeResults, error) {
	scope := main.mgmt.Scope
	if len(scope.Alternatives) == 0 {
		return alternativeResults{}, nil
	}
	out := alternativeResults{reviews: map[*apply.Outcome]definitionReview{}}
	shown := newShownResults(main)
	evaluator := alternativeEvaluator{evaluateScope: evaluateScope}
	for _, alternative := range scope.Alternatives {
		result, pools, err := evaluator.evaluate(alternative)
		if err != nil {
			return alternativeResults{}, err
		}
		out.add(result, pools, alternative.Definitions, shown)
	}
	for _, o := range scope.Unjudged {
		out.reviews[o] = definitionReview{otherHarm: tooManyDefinitions}
	}
	return out, nil
}

// add reviews the definitions that the rules read in one alternative.
func (out *alternativeResults) add(result mgmtResult, pools []verdict.Pool, definitions []*apply.Outcome, shown shownResults) {
	mgmt := result.mgmt
	coverage := map[model.Reference]verdictCoverage{}
	visitCovered(mgmt, result.Verdicts, func(ref model.Reference, c verdictCoverage) { coverage[ref] = max(coverage[ref], c) })
	harmed := lists.Filter(pools, func(p verdict.Pool) bool { return gatedHarmOf(p) != machinesStay })

	for _, o := range definitions {
		review := definitionReview{coverage: coverage[o.Reference], controllers: result.controllers}
		users := mgmt.Scope.Dependencies().Users(o.Reference)
		if o.Role == target.ReferenceTarget {
			users = mgmt.Scope.Dependencies().Users(o.OnlyFor...)
		}
		for _, p := range harmed {
			isUser := users[verdict.DefinitionOf(p.Rollout)] || users[verdict.ClusterOf(p.Rollout)]
			isReached := slices.Contains(p.Inputs, o.Reference) || p.Upgrade != "" && result.controllers.Rolls(o.Reference)
			if (isUser || isReached && o.Role != target.ReferenceTarget) && !shown.hasHarm(p, o) {
				review.harmedPools = append(review.harmedPools, p)
				out.pools = append(out.pools, possibleRollout{pool: p, definition: o})
			}
		}
		if o.Role == target.ReferenceTarget {
			continue // The pair stands for no change of the object.
		}
		for _, f := range result.Findings {
			if f.Object == nil || !users[f.Object.Reference()] || shown.hasFinding(f) {
				continue
			}
			isError := f.Severity == model.Error
			if isError {
				review.otherHarm = cmp.Or(review.otherHarm, "if this one applies, "+f.Rule+" reports: "+f.Message)
				f.Severity = model.Warning
			}
			if isError || f.Object.Reference() == o.Reference {
				out.warnings = append(out.warnings, f)
			}
		}
		out.reviews[o] = review
	}
}

// gatedHarmOf is harmOf, but also counts a scale-down that needs an approval.
func gatedHarmOf(p verdict.Pool) harm {
	if p.GatedScaleDown != nil {
		return machinesDeleted
	}
	return harmOf(p.Rollout)
}

// editsIn returns the causes of a verdict that lie in the files of a definition.
func editsIn(o *apply.Outcome, p verdict.Pool) []rollout.Cause {
	files := lists.FlatMap(o.RenderedInHead, func(head target.DeliveredObject) []string { return head.Files() })
	return lists.Filter(p.Because, func(c rollout.Cause) bool { return slices.Contains(files, c.File) })
}

// shownResults are the verdicts and findings for the first definitions, which the report shows anyway.
type shownResults struct {
	mgmt        management.Cluster
	pools       map[verdict.Key]verdict.Pool
	severities  map[ruleAndObject]model.Severity
	nodeContent map[model.Reference]bool
}

func newShownResults(main mgmtResult) shownResults {
	shown := shownResults{
		mgmt:        main.mgmt,
		pools:       indexPools(main.Pools(main.mgmt.Desired, main.mgmt.Base)),
		severities:  map[ruleAndObject]model.Severity{},
		nodeContent: main.mgmt.Scope.NodeContent(),
	}
	for _, f := range main.Findings {
		if key := ruleAndObjectOf(&f); shown.severities[key] != model.Error {
			shown.severities[key] = f.Severity
		}
	}
	return shown
}

func (s shownResults) hasFinding(f model.Finding) bool {
	severity, found := s.severities[ruleAndObjectOf(&f)]
	return found && (severity == model.Error || f.Severity != model.Error)
}

// hasHarm reports whether the pool's own verdict, and so its approval, already stands for what a further definition does.
// p is the verdict with that definition, o. If not, o needs an approval of its own:
//
//	east/tuning.yaml    maxPods: 250 -> 300   the first definition, for which the pool's own verdict says "rolls"
//	west/tuning.yaml    maxPods: 250 -> 300   true, because the pool's approval records this very data
//	north/tuning.yaml   maxPods: 250 -> 500   false, because the pool's approval says nothing about 500
//
// A deleted pool can lose no more, and a removed definition or the target of a reference has no edit to approve.
func (s shownResults) hasHarm(p verdict.Pool, o *apply.Outcome) bool {
	own, hasVerdict := s.pools[verdict.KeyOf(p.Rollout)]
	if !hasVerdict || gatedHarmOf(own) < gatedHarmOf(p) {
		return false
	}
	first := s.mgmt.Scope.Outcome(o.Reference)
	switch changed := syncplan.LastManifest(o); {
	case o.Role == target.ReferenceTarget, changed == nil, own.How == rollout.Deleted:
		return true
	case first == nil || syncplan.LastManifest(first) == nil: // The verdict was given without any definition.
		return len(o.RenderedInHead) > 0 && len(editsIn(o, p)) == 0
	case s.nodeContent[o.Reference]: // A verdict does not quote the data.
		return haveSameData(changed, syncplan.LastManifest(first)) || len(o.Old) > 0 && haveSameData(changed, o.Old[0])
	case o.Group == wellknown.HyperShiftGroup:
		return effectOn(own) == effectOn(p)
	}
	return true // The rules of Cluster API say themselves that a verdict depends on conflicting definitions.
}

func haveSameData(a, b *model.Object) bool {
	return !slices.ContainsFunc([]string{"data", "binaryData", "stringData"}, func(field string) bool {
		return manifest.Canonical(a.Find(field)) != manifest.Canonical(b.Find(field))
	})
}

// reviewsOf joins the reviews of all management clusters, since several may get one definition.
func reviewsOf(mgmtResults []mgmtResult) map[*apply.Outcome]definitionReview {
	all := map[*apply.Outcome]definitionReview{}
	for _, evaluated := range mgmtResults {
		for o, review := range evaluated.alternatives.reviews {
			review.coverage = max(review.coverage, all[o].coverage)
			review.harmedPools = slices.Concat(all[o].harmedPools, review.harmedPools)
			review.otherHarm = cmp.Or(all[o].otherHarm, review.otherHarm)
			all[o] = review
		}
	}
	return all
}
