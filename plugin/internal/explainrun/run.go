// Package explainrun is the engine behind explain, wait, and the explain checks of a gate. It knows no
// command line.
//
// A view is the explained pools of one input. A tracker keeps them current from watches. A part is a
// Machine or Secret that the user names instead of its pool.
package explainrun

import (
	"cmp"
	"context"
	"errors"
	"io"
	"runtime/debug"
	"slices"
	"time"

	"k8s.io/cli-runtime/pkg/genericclioptions"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/poolname"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/live"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/suppression"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/report"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/source"
)

// Request says which pools to explain, and what is known beside the input.
type Request struct {
	// Files are read if they name a file or a kustomization. Otherwise the input is the
	// sample if Demo is set, or else the cluster of Config.
	Files  source.Options
	Demo   bool
	Config *genericclioptions.ConfigFlags

	Selection Selection
	Filter    Filter
	// Shard is nil for the whole fleet.
	Shard *report.Shard

	// Now is the time from which ages are computed. Dated is true if the user set it with --now.
	Now   time.Time
	Dated bool
	// Parameters tell the rules what no object records.
	Parameters nodepool.Parameters
	// Controllers is the running release of Cluster API, "" to detect it.
	Controllers string

	// Since names an earlier input to compare with.
	Since []string
	// Workload has the values of --workload.
	Workload []string
	History  bool
	Upgrades []Upgrade

	Detail Detail
	// Wide is true if a report lists all that is abnormal in each pool.
	Wide         bool
	Table        report.Table
	Suppressions suppression.Options
	// Log gets progress messages, and notes about the filter. It may be nil.
	Log io.Writer
}

// Selection names pools as kubectl's arguments and selectors do.
type Selection struct {
	// Args are the words of the form [KIND/]NAME.
	Args []string
	// Namespace is "" for all of the files, or for that of the kubeconfig's context.
	Namespace     string
	AllNamespaces bool
	// HostedCluster and Cluster are NAME or NAMESPACE/NAME, "" for all.
	HostedCluster, Cluster string
	// Matches applies selectors, nil for all.
	Matches func(*model.Object) bool
}

// Detail is how much a report of several pools shows. Less detail needs less memory.
type Detail int

// The levels of detail.
const (
	FullPages Detail = iota
	Rows
	RowsWithReasons
)

// Answer is the outcome of Run.
type Answer struct {
	Report *report.Explain
	// WhyEmpty is a sentence for a report without pools.
	WhyEmpty string
	// OnlyManifests is true if no pool of the files was read from a cluster.
	OnlyManifests bool
}

// run is a Request with the values derived from it.
type run struct {
	Request
	selection   selection
	shardFilter *shardFilter
	progress    *live.Progress
	// isSingleReport is false for watches and comparisons. If true, names may also mean Machines,
	// Secrets or empty clusters.
	isSingleReport bool
	// undecidedStates counts the pools that --state could not decide.
	undecidedStates int
}

func newRun(req Request) *run {
	o := &run{Request: req}
	o.Parameters.Now = req.Now
	if req.Demo {
		o.Parameters.Assume = slices.Concat(demoAssumptions(), req.Parameters.Assume)
	}

	chosen := req.Selection
	o.selection = selection{
		args: chosen.Args, names: poolname.Parse(chosen.Args),
		hostedCluster: chosen.HostedCluster, cluster: chosen.Cluster, matchesSelectors: chosen.Matches,
	}
	if !o.isLive() {
		o.selection.namespace = chosen.Namespace
	}
	if req.Shard != nil {
		o.shardFilter = &shardFilter{Shard: *req.Shard}
	}
	return o
}

func (o *run) fromFiles() bool { return len(o.Files.Filenames) > 0 || o.Files.Kustomize != "" }

func (o *run) isLive() bool { return !o.Demo && !o.fromFiles() }

// Run reads one input and explains the selected pools.
func Run(ctx context.Context, req Request) (Answer, error) {
	o := newRun(req)
	o.isSingleReport = len(req.Since) == 0
	v, err := o.explainInput(ctx)
	if err != nil {
		return Answer{}, err
	}
	doc, err := v.finalReport()
	if err != nil {
		return Answer{}, err
	}

	o.logUndecidedStates()

	answer := Answer{Report: doc, OnlyManifests: o.fromFiles() && onlyManifests(v.snapshot)}
	if doc.Count() == 0 && len(doc.Secrets) == 0 {
		answer.WhyEmpty = v.noPoolsMessage()
	}
	if len(doc.Rows) > largeFleet {
		debug.FreeOSMemory() // what was read is not needed any more, and the table is large
		debug.SetGCPercent(firstGCPercent)
	}
	return answer, nil
}

// largeFleet is the number of pools from which memory is released before the table is printed.
const largeFleet = 1000

// explainInput reads and explains the input with a progress display, and checks that all names were found.
func (o *run) explainInput(ctx context.Context) (*view, error) {
	if o.Log != nil {
		o.showProgress()
		defer o.progress.Stop()
	}

	v, err := o.readAndExplain(ctx, o.Config)
	if err == nil && len(o.Since) > 0 {
		err = v.compareWithEarlier(ctx)
	}
	if err == nil {
		err = v.partsError()
	}
	if err == nil {
		v.searchAllNamespaces(ctx)
		err = v.missingError()
	}
	if errors.Is(err, live.ErrNoCluster) || errors.Is(err, errNoPool) {
		err = o.withSuggestion(err)
	}
	return v, err
}

func (o *run) showProgress() {
	text := "reading files"
	if o.isLive() {
		text = "reading cluster " + cmp.Or(live.ContextName(o.Config), "(no context)")
	}
	o.progress = live.NewProgress(o.Log, text)
}
