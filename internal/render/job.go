package render

import (
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/render/partial"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
)

// Job is a planned unit: its digests are known, and it can be rendered.
//
// Jobs with equal inputs share one Output. If a change edits one of a hundred HelmReleases, the base
// and the head have 200 jobs between them, of which at most 101 run their steps.
type Job struct {
	*UnitInfo

	state          *StepState
	steps          []Step
	cacheKeyInputs []string
	// lookupResults is Recipe.LookupResults.
	lookupResults func(calls []partial.Call) string

	// output is nil until the job is rendered, and helm3Output until Unit.ObjectsOfHelm3 needs it.
	output, helm3Output *Output
	// summary is nil unless an earlier run has cached one; see summary.go.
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

	keyBeforeLookups := j.cacheKey()
	j.output = j.cachedOutput(keyBeforeLookups)

	// The cached output may be from a revision in which `lookup` finds other objects. Other results can
	// lead to other calls, so this repeats until the output fits this revision.
	for j.lookupResults != nil {
		results := j.lookupResults(j.output.Asked)
		if results == j.output.Answered {
			break
		}
		j.cacheKeyInputs = append(j.cacheKeyInputs, "answers", results)
		j.output = j.cachedOutput(j.cacheKey())
	}

	j.storeSummary(keyBeforeLookups)
	j.steps, j.cacheKeyInputs = nil, nil // frees what the planner loaded
	return j.output
}

// cacheKey is the same for jobs with the same output.
func (j *Job) cacheKey() string {
	parts := slices.Concat(j.cacheKeyInputs, j.inputFiles, []string{j.state.ChangeDigest(), j.Graph.variablesKey})
	if j.UsesHelm3() {
		parts = append(parts, "Helm 3")
	}
	if j.downloadsUnrelated() {
		parts = append(parts, "with unrelated parts")
	}
	return manifest.Hash(parts...)
}

// cachedOutput takes the output from the cache that all revisions share, or else runs the steps.
func (j *Job) cachedOutput(key string) *Output {
	return j.Graph.builds.Get(key, func() *Output {
		out := runSteps(j.steps)
		out.mayDifferInHelm3 = j.state.mayDifferInHelm3
		out.finish(j.Graph.Namespace, j.state.ChangeDigest())
		return out
	})
}

// StepState is all that a running step may change besides its Output. Steps are closures that are made
// before the job exists, so the recipe and the job share this value.
type StepState struct {
	// planned are the digests as Recipe.Seal computed them.
	planned Digests
	// lookupResults is a digest of what Helm's `lookup` has found so far, or "" if it has found nothing.
	lookupResults    string
	mayDifferInHelm3 bool
}

// ChangeDigest returns Digests.Change of the unit. It is not known during planning.
func (s *StepState) ChangeDigest() string {
	if s.lookupResults == "" {
		return s.planned.Change
	}
	return manifest.Hash(s.planned.Change, s.lookupResults)
}

// RecordLookupResults makes the change digest depend on the digest of all results of `lookup` so far.
func (s *StepState) RecordLookupResults(digest string) { s.lookupResults = digest }

// NoteHelmDifference records that Helm 3 may give other objects than Helm 4.
func (s *StepState) NoteHelmDifference() { s.mayDifferInHelm3 = true }
