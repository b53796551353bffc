package render

import (
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render/partial"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/panics"
)

// Job renders one unit, such as a HelmRelease or Kustomization. Planning has already listed its steps
// and hashed its inputs. Digests.Change is the hash that tells whether the unit differs between revisions.
//
// Jobs with equal inputs share one Output. If a change edits one of a hundred HelmReleases, the base
// and the head have 200 jobs between them, of which at most 101 run their steps.
type Job struct {
	*UnitInfo

	state          *StepState
	steps          []Step
	cacheKeyInputs []string
	// lookupResults returns a digest of what calls of Helm's `lookup` find in this job's revision. It is
	// nil if the steps make no such calls.
	lookupResults func(calls []partial.Call) string

	// output is nil until the job is rendered, and helm3Output until Unit.ObjectsOfHelm3 needs it.
	output, helm3Output *Output
	// summary describes the output without rendering it. It is nil unless an earlier run has cached one.
	summary       *summary
	summaryLoaded bool
}

// Digests returns the digests of the unit. If its chart calls `lookup`, Render can alter Digests.Change.
func (j *Job) Digests() Digests {
	digests := j.state.planned
	digests.Change = j.state.ChangeDigest()
	return digests
}

// Render returns the output of the steps. It runs them only if no job with equal inputs has done so.
func (j *Job) Render() *Output {
	if j.output != nil {
		return j.output
	}

	// A panic passes through the caches, so none of them keeps its result.
	if err := panics.Catch(j.renderWithCaches); err != nil {
		j.output = &Output{Gaps: []Gap{panicGap(err)}}
		j.output.finish(j.Graph.Namespace, j.state.ChangeDigest())
	}
	j.steps, j.cacheKeyInputs = nil, nil // frees what the planner loaded
	return j.output
}

func (j *Job) renderWithCaches() {
	keyBeforeLookups := j.cacheKey()
	j.output = j.cachedOutput(keyBeforeLookups)
	if j.lookupResults != nil {
		j.renderUntilLookupsMatch()
	}
	j.storeSummary(keyBeforeLookups)
}

// renderUntilLookupsMatch replaces a cached output from a revision in which `lookup` finds other objects,
// such as a ConfigMap before its edit. Other results can lead to other calls, so it may take several rounds.
func (j *Job) renderUntilLookupsMatch() {
	for {
		calls, resultsWhenRendered := j.output.Asked, j.output.Answered
		resultsNow := j.lookupResults(calls)
		if resultsNow == resultsWhenRendered {
			return
		}
		j.cacheKeyInputs = append(j.cacheKeyInputs, "answers", resultsNow)
		j.output = j.cachedOutput(j.cacheKey())
	}
}

// cacheKey is the same for jobs with the same output.
func (j *Job) cacheKey() string {
	parts := slices.Concat(j.cacheKeyInputs, j.inputFiles, []string{j.state.ChangeDigest(), j.Graph.variablesKey, j.Graph.Kinds.Key()})
	if j.UsesHelm3() {
		parts = append(parts, "Helm 3")
	}
	if j.downloadsUnrelated() { // the parts that --unrelated names are usually left out
		parts = append(parts, "with unrelated parts")
	}
	if j.UnitInfo.MaySkipTracing() {
		parts = append(parts, "untraced add-ons")
	}
	return manifest.Hash(parts...)
}

// cachedOutput takes the output from the cache that all revisions share, or else runs the steps.
func (j *Job) cachedOutput(key string) *Output {
	return j.Graph.builds.Get(key, func() *Output {
		out := runSteps(j.steps)
		out.mayDifferInHelm3 = j.state.mayDifferInHelm3
		out.skippedKinds, out.crdTexts = j.state.skippedKinds, j.state.crdTexts
		out.finish(j.Graph.Namespace, j.state.ChangeDigest())
		return out
	})
}

// StepState is all that a running step may change besides its Output. Steps are closures that are made
// before the job exists, so the recipe and the job share this value.
type StepState struct {
	// planned are the digests at the end of planning.
	planned Digests
	// lookupDigest covers what Helm's `lookup` has found so far. It is "" if that is nothing.
	lookupDigest     string
	mayDifferInHelm3 bool
	skippedKinds     []model.GroupKind
	crdTexts         map[string][]byte
}

// ChangeDigest returns Digests.Change of the unit. It is not known during planning.
func (s *StepState) ChangeDigest() string {
	if s.lookupDigest == "" {
		return s.planned.Change
	}
	return manifest.Hash(s.planned.Change, s.lookupDigest)
}

// RecordLookupResults makes the change digest depend on the digest of all results of `lookup` so far.
func (s *StepState) RecordLookupResults(digest string) { s.lookupDigest = digest }

// NoteHelmDifference records that Helm 3 may give other objects than Helm 4.
func (s *StepState) NoteHelmDifference() { s.mayDifferInHelm3 = true }

// NoteCRDText records the output of the template that gives a CRD, because the parser drops the schema. A chart may be
// rendered again for a comparison, so the first text stays.
func (s *StepState) NoteCRDText(name string, text []byte) {
	if s.crdTexts == nil {
		s.crdTexts = map[string][]byte{}
	}
	if s.crdTexts[name] == nil {
		s.crdTexts[name] = text
	}
}

// NoteSkipped records the rendered objects that the parser left out, because no rule reads their kinds.
func (s *StepState) NoteSkipped(objects []manifest.Skipped) {
	for _, o := range objects {
		if !slices.Contains(s.skippedKinds, o.GroupKind) {
			s.skippedKinds = append(s.skippedKinds, o.GroupKind)
		}
	}
}
