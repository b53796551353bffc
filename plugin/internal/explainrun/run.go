package explainrun

import (
	"cmp"
	"context"
	"runtime/debug"

	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/live"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/report/explain"
)

// Answer is the outcome of Run.
type Answer struct {
	Report *explain.Explain
	// WhyEmpty is a sentence for a report without pools.
	WhyEmpty string
	// OnlyManifests is true if no pool of the files was read from a cluster.
	OnlyManifests bool
}

// Run reads one input and explains the selected pools.
func Run(ctx context.Context, request Request) (Answer, error) {
	req := request.withDefaults()
	progress := startProgress(req)
	defer progress.Stop()

	q := newQuery(req)
	q.isSingleReport = len(req.Since) == 0
	q.findsStuckClusters = len(req.Since) == 0 && !req.History
	explained, err := readAndExplain(ctx, req, q, progress)
	if err != nil {
		return Answer{}, withSuggestion(req, q.names, err)
	}

	// The comparison comes before the names are checked, because a pool may exist in only one input.
	if len(req.Since) > 0 {
		explained, err = compareWithEarlier(ctx, req, explained)
		if err != nil {
			return Answer{}, err
		}
	}

	if err := checkNamedMachinesAndSecrets(req, explained.scope); err != nil {
		return Answer{}, err
	}
	search := searchAllNamespaces(ctx, req, explained.scope)
	if err := checkNamedPools(req, explained.scope, search); err != nil {
		return Answer{}, withSuggestion(req, q.names, err)
	}
	progress.Stop()

	reported, err := finalReport(req, explained)
	if err != nil {
		return Answer{}, err
	}
	logUndecidedStates(req.Log, reported.undecidedStates)

	doc := reported.doc
	answer := Answer{Report: doc, OnlyManifests: req.readsFiles() && onlyManifests(explained.scope.snapshot)}
	if doc.Count() == 0 && len(doc.Secrets) == 0 {
		answer.WhyEmpty = noPoolsMessage(req, explained.scope, search)
	}

	if len(doc.Rows) > largeFleet {
		debug.FreeOSMemory() // The objects that were read are no longer needed, and the table is large.
		debug.SetGCPercent(highestGCPercent)
	}
	return answer, nil
}

// readAndExplain runs the stages that come before reporting: it reads the request's files or cluster,
// selects the pools of the query, and explains them. progress may be nil.
func readAndExplain(ctx context.Context, req *Request, q query, progress *live.Progress) (explanation, error) {
	// A wrong value of --workload is refused before a large input is read.
	workloads, err := newWorkloadReader(req)
	if err != nil {
		return explanation{}, err
	}

	in, err := readInput(ctx, req, q, progress)
	if err != nil {
		return explanation{}, err
	}

	explained, err := explainInput(ctx, req, in)
	if err != nil || workloads == nil {
		return explained, err
	}

	// Workload clusters come last, because the diagnosis decides which of them are needed.
	explained.unread.workloadClusters, err = refineFromWorkloadClusters(ctx, workloads, in.cluster, explained)
	return explained, err
}

// explainInput selects and explains the pools of an input. Files have all that can be known, whereas a
// cluster is asked for the further objects that the explanation needs.
func explainInput(ctx context.Context, req *Request, in input) (explanation, error) {
	if in.cluster == nil {
		explained := explainFiles(req, in.query, in.snapshot)
		explained.unread.emptyFiles = in.emptyFiles
		return explained, nil
	}

	selected := selectPools(req, in.query, in.snapshot)
	if err := checkPoolsAreReadable(selected.scope); err != nil {
		return explanation{}, err
	}
	return explainWithDetails(ctx, req, selected, newDetailReader(req, in.cluster))
}

// startProgress shows what is being read. It returns nil if the request has no log.
func startProgress(req *Request) *live.Progress {
	if req.Log == nil {
		return nil
	}

	text := "reading files"
	if req.readsCluster() {
		text = "reading cluster " + cmp.Or(live.ContextName(req.Config), "(no context)")
	}
	return live.NewProgress(req.Log, text)
}
