package explainrun

import (
	"io"
	"slices"
	"time"

	"k8s.io/cli-runtime/pkg/genericclioptions"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/shell"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/report/explain"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/suppression"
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
	Shard *explain.Shard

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
	// LiveView is true if a watch also keeps what the live view shows of each pool.
	LiveView bool
	// Wide is true if a report lists all that is abnormal in each pool.
	Wide         bool
	Table        explain.Table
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

// withDefaults returns a copy whose Parameters have the request's time and input, and for the sample its assumptions.
func (req *Request) withDefaults() *Request {
	out := *req
	out.Parameters.Now = req.Now
	out.Parameters.InputFlags = req.inputFlags()
	if req.Demo {
		out.Parameters.Assume = slices.Concat(demoAssumptions(), req.Parameters.Assume)
	}
	return &out
}

// inputFlags repeats the flags that chose the input, quoted for a shell, each after a space.
func (req *Request) inputFlags() string {
	flag := func(name string, value *string) string {
		if value == nil || *value == "" {
			return ""
		}
		return " " + name + " " + shell.Quote(*value)
	}

	var flags string
	switch {
	case req.readsFiles():
		for _, name := range req.Files.Filenames {
			flags += flag("-f", &name)
		}
		flags += flag("-k", &req.Files.Kustomize)
		if req.Dated {
			flags += shell.Command(" --now %s", req.Now.Format(time.RFC3339))
		}
	case req.Demo:
		flags = " --demo"
	case req.Config != nil:
		flags = flag("--context", req.Config.Context) // The report must not depend on whose kubeconfig was used.
	}
	return flags
}

func (req *Request) readsFiles() bool {
	return len(req.Files.Filenames) > 0 || req.Files.Kustomize != ""
}

func (req *Request) readsCluster() bool { return !req.Demo && !req.readsFiles() }

// namesContext reports whether the cluster was chosen with --context or --contexts.
func (req *Request) namesContext() bool {
	return req.readsCluster() && req.Config != nil && req.Config.Context != nil && *req.Config.Context != ""
}
