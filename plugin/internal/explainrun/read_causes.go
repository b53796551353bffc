package explainrun

import (
	"cmp"
	"context"
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/health"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/mask"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/live"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/source"
)

const (
	// maxCauseRounds is the length of the longest chain of references, from a Machine to an IP claim.
	maxCauseRounds = 5
	// maxCauseReads bounds the requests of each requestKind that the causes of a whole fleet may cost.
	maxCauseReads = 1000
	// maxRequestsByName is how many objects of a kind are asked for by name. For more, one list is cheaper.
	maxRequestsByName = 3
)

// causeReader reads the objects that could explain why pools are unhealthy. Each may refer to another,
// so it reads in rounds. A read that fails is no error, but becomes a note on the pools that need it.
type causeReader struct {
	req     *Request
	cluster *source.Cluster

	rounds int
	// attempts has the outcome of each reference that was requested.
	attempts map[model.Reference]readAttempt
	// sent counts the requests of each kind.
	sent map[requestKind]int
	// neededByPool has the objects and lists that each pool's diagnosis asked for, in any round.
	neededByPool map[model.Reference][]model.Reference
}

// readAttempt is the outcome of a request. It is zero if the server answered, even with "not found".
type readAttempt struct {
	// problem says why the request was refused or failed.
	problem string
	// mayRetry is true if the request failed for another reason than missing permission.
	mayRetry bool
}

func (a readAttempt) wasRefused() bool { return a.problem != "" && !a.mayRetry }

// causeRequest asks for one object or, without a name, for all of a kind in a namespace.
type causeRequest struct {
	ref  model.Reference
	kind requestKind
}

// requestKind separates two budgets, so that one large pool cannot use up the requests of the others.
type requestKind int

const (
	ordinary requestKind = iota
	// inPlaceOfList is one of many requests by name, for a kind that may not be listed.
	inPlaceOfList
)

func newCauseReader(req *Request, c *source.Cluster) *causeReader {
	return &causeReader{
		req:          req,
		cluster:      c,
		attempts:     map[model.Reference]readAttempt{},
		sent:         map[requestKind]int{},
		neededByPool: map[model.Reference][]model.Reference{},
	}
}

// readNext reads what the pools' diagnoses need and was not requested before.
func (r *causeReader) readNext(ctx context.Context, explained explanation) ([]*model.Object, error) {
	if r.rounds == maxCauseRounds {
		return nil, nil
	}
	r.rounds++

	// A refused list leads to requests by name.
	var objects []*model.Object
	for {
		wanted := r.takeNewRequests(explained)
		if len(wanted) == 0 {
			return objects, nil
		}
		results := live.Causes(ctx, r.cluster, wanted)
		if err := ctx.Err(); err != nil {
			return nil, err
		}

		for i, result := range results {
			objects = append(objects, result.Objects...)

			attempt := readAttempt{problem: result.Refusal}
			if result.Err != nil {
				attempt = readAttempt{problem: mask.Message(result.Err.Error()), mayRetry: true}
			}
			r.attempts[wanted[i]] = attempt
		}
	}
}

// takeNewRequests returns the requests of the diagnoses that were not made before, as far as the budgets allow.
// It also records all requests for each pool.
func (r *causeReader) takeNewRequests(explained explanation) []model.Reference {
	var wanted []model.Reference
	isWanted := map[model.Reference]bool{}
	for _, diagnosis := range r.diagnosesToComplete(explained) {
		requests := r.requestsFor(diagnosis.Wanted())
		if r.readsAllRelatedObjects(explained) {
			requests = append(requests, r.requestsFor(health.MissingForObserve(diagnosis))...)
		}

		poolRef := diagnosis.Pool.Reference()
		for _, request := range requests {
			r.neededByPool[poolRef] = append(r.neededByPool[poolRef], request.ref)
			if _, wasSent := r.attempts[request.ref]; !wasSent && !isWanted[request.ref] && r.sent[request.kind] < maxCauseReads {
				wanted, isWanted[request.ref] = append(wanted, request.ref), true
				r.sent[request.kind]++
			}
		}
		r.neededByPool[poolRef] = lists.Distinct(r.neededByPool[poolRef])
	}
	return wanted
}

// requestsFor returns the requests that read the needed objects, given the answers so far. It asks for a list
// instead of many objects of a kind, unless the role permits only get.
func (r *causeReader) requestsFor(needed []model.Reference) []causeRequest {
	listOf := func(ref model.Reference) model.Reference {
		return model.Reference{GroupKind: ref.GroupKind, Namespace: ref.Namespace}
	}

	var requests []causeRequest
	for _, refs := range lists.GroupBy(needed, listOf) {
		kind, list := inPlaceOfList, listOf(refs[0])
		switch first, wasSent := r.attempts[refs[0]]; {
		case len(refs) <= maxRequestsByName:
			kind = ordinary
		case live.MayList(list.GroupKind) && !r.attempts[list].wasRefused():
			kind, refs = ordinary, []model.Reference{list}
		case !wasSent || first.wasRefused(): // One answer shows whether the role permits get.
			refs = refs[:1]
		}
		for _, ref := range refs {
			requests = append(requests, causeRequest{ref, kind})
		}
	}
	return requests
}

// readsAllRelatedObjects reports whether all objects of a pool are read, even if it is Healthy. That costs
// a request for each kind, so it is done only for the wide output of one pool, which lists all that is abnormal.
func (r *causeReader) readsAllRelatedObjects(explained explanation) bool {
	count := len(explained.nodePools) + len(explained.clusterAPIPools) + len(explained.emptyClusters)
	return explained.scope.query.isSingleReport && r.req.Wide && count == 1
}

// diagnosesToComplete returns the health reports for which objects are read. The worst come first, as
// the number of requests is limited.
func (r *causeReader) diagnosesToComplete(explained explanation) []*health.Report {
	all := explained.healthReports()
	if r.readsAllRelatedObjects(explained) {
		return all
	}

	q := explained.scope.query
	namesPools := len(q.names) > 0 && !q.namesWholeKind()
	unhealthy := lists.Filter(all, func(diagnosis *health.Report) bool {
		// A MachinePool stays Healthy while AWS refuses its updates. Its Events cost too many requests in a whole fleet.
		if namesPools && diagnosis.Infrastructure != nil {
			return true
		}
		// Underway is set if a Healthy NodePool's operator has stopped. Only Events show since when.
		return diagnosis.Assessment.Health != health.Healthy || diagnosis.Assessment.Underway != nil
	})
	slices.SortStableFunc(unhealthy, func(a, b *health.Report) int {
		return cmp.Compare(a.Assessment.Health.Rank(), b.Assessment.Health.Rank())
	})
	return unhealthy
}

// noteUnreadObjects adds a note to each Stuck or Degraded pool whose diagnosis still lacks an object.
func (r *causeReader) noteUnreadObjects(explained explanation) {
	for _, diagnosis := range explained.healthReports() {
		assessment := &diagnosis.Assessment
		if assessment.Health == health.Stuck || assessment.Health == health.Degraded {
			assessment.Notes = append(assessment.Notes, r.notesAbout(diagnosis.Wanted())...)
		}
	}
}

func (r *causeReader) notesAbout(missing []model.Reference) []string {
	var notes []string
	for _, request := range r.requestsFor(missing) {
		attempt, requested := r.attempts[request.ref]
		switch {
		case !requested && r.sent[request.kind] == maxCauseReads:
			notes = append(notes, "some objects were skipped to limit the load on the API server; name the pool to read them")
		case attempt.problem != "":
			notes = append(notes, "the root cause may be in an object that could not be read: "+attempt.problem)
		}
	}
	return lists.Distinct(notes)
}

// shouldRetryFor reports whether a request for the pool has failed in a way that may not last.
func (r *causeReader) shouldRetryFor(poolRef model.Reference) bool {
	return slices.ContainsFunc(r.neededByPool[poolRef], func(ref model.Reference) bool { return r.attempts[ref].mayRetry })
}
