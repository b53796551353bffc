package helm

import (
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/render/partial"
)

// maxQueryBytes bounds what is recorded for one render.
const maxQueryBytes = 16 << 10

// clusterQueries are what one render has asked about its cluster. Under Flux every release has a Lookup, but
// most charts call it never, or only for a Secret, which gets no answer.
type clusterQueries struct {
	// lookups are in the order of their first call.
	lookups []partial.Call
	apis    []apiAnswer
	size    int
	// preventReuse is true if a `lookup` had an answer, or if there was too much to record.
	preventReuse bool
}

type apiAnswer struct {
	apiVersion string
	isServed   bool
}

// recordedIn returns a release whose functions also record their calls in q.
func (q *clusterQueries) recordedIn(release Release) Release {
	recording := release
	if release.Lookup != nil {
		recording.Lookup = func(call partial.Call) partial.Answer {
			answer := release.Lookup(call)
			q.preventReuse = q.preventReuse || answer.Known
			if !q.preventReuse && !slices.Contains(q.lookups, call) {
				q.lookups = append(q.lookups, call)
				q.grow(call.APIVersion, call.Kind, call.Namespace, call.Name)
			}
			return answer
		}
	}
	if release.Serves != nil {
		recording.Serves = func(apiVersion string) bool {
			answer := apiAnswer{apiVersion: apiVersion, isServed: release.Serves(apiVersion)}
			if !q.preventReuse && !slices.Contains(q.apis, answer) {
				q.apis = append(q.apis, answer)
				q.grow(apiVersion)
			}
			return answer.isServed
		}
	}
	return recording
}

func (q *clusterQueries) grow(texts ...string) {
	q.size += sizeOfTexts(texts...)
	q.preventReuse = q.preventReuse || q.size > maxQueryBytes
}

// haveSameAnswersIn asks all queries again. The caller's Lookup records its calls as inputs of the release, so
// it must get only those that a render would make: none after the first answer that differs.
func (q *clusterQueries) haveSameAnswersIn(release Release) bool {
	for _, api := range q.apis {
		if release.Serves(api.apiVersion) != api.isServed {
			return false
		}
	}
	return !slices.ContainsFunc(q.lookups, func(call partial.Call) bool { return release.Lookup(call).Known })
}
