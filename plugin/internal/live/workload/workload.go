// Package workload reads the workload clusters that --workload names: from a dump, from a
// context, or with a kubeconfig Secret. It sends only get and list requests.
package workload

import (
	"context"
	"errors"
	"fmt"
	"io"
	"strings"
	"sync"
	"time"

	"k8s.io/apimachinery/pkg/util/validation"
	"k8s.io/client-go/rest"
	"k8s.io/client-go/tools/clientcmd"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/workloadcluster"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/shell"
)

// Forms lists the values of --workload, for errors.
const Forms = "[NAMESPACE/]CLUSTER=PATH, [NAMESPACE/]CLUSTER=context:NAME or from-secrets"

// FromSecrets is the value that takes kubeconfigs from the management cluster.
const FromSecrets = "from-secrets"

// Options say what may be read.
type Options struct {
	// Values are those of --workload. They must come from the command line, never from
	// settings, or a pull request could choose what is contacted.
	Values []string
	// Kubeconfig is the user's. Its current context is the management cluster. Overrides such
	// as --token apply only to that, and are never sent to a workload cluster.
	Kubeconfig clientcmd.ClientConfig
	// Timeout limits each request. Zero stands for 30 seconds.
	Timeout time.Duration
	// Events also lists the Warning Events of Nodes.
	Events bool
	// Stdin is the dump named "-". It is nil if the command uses standard input for something else.
	Stdin io.Reader
}

// Reader reads workload clusters on demand, and keeps none. It is safe for concurrent use.
type Reader struct {
	options Options
	// origins are keyed by CLUSTER or NAMESPACE/CLUSTER.
	origins     map[string]origin
	fromSecrets bool
	// opened has the paths of the dumps that were read. A pipe can be read only once.
	opened sync.Map
}

// origin is where a cluster is read from: a dump (a file of saved objects) or a kubeconfig context.
type origin struct {
	// value is the value of --workload.
	value   string
	path    string
	context *rest.Config
}

// NewReader checks the values, and that their files and contexts exist. It contacts nothing.
func NewReader(o Options) (*Reader, error) {
	r := &Reader{options: o, origins: map[string]origin{}}
	for _, value := range o.Values {
		if err := r.add(value); err != nil {
			return nil, fmt.Errorf("--workload %s: %w", value, err)
		}
	}
	return r, nil
}

func (r *Reader) add(value string) error {
	if value == FromSecrets {
		r.fromSecrets = true
		return nil
	}

	cluster, place, _ := strings.Cut(value, "=")
	if place == "" || !isClusterName(cluster) {
		return errors.New("use " + Forms)
	}
	if earlier, found := r.origins[cluster]; found && earlier.value != value {
		return fmt.Errorf("%s is named twice: give one dump or context for a cluster", cluster)
	}

	if name, isContext := strings.CutPrefix(place, "context:"); isContext {
		config, err := contextConfig(r.options.Kubeconfig, name)
		r.origins[cluster] = origin{value: value, context: config}
		return err
	}
	r.origins[cluster] = origin{value: value, path: place}
	return r.checkDump(place)
}

func isClusterName(text string) bool {
	for _, part := range strings.SplitN(text, "/", 2) {
		if len(validation.IsDNS1123Subdomain(part)) > 0 {
			return false
		}
	}
	return true
}

func (r *Reader) originOf(id workloadcluster.ID) (origin, bool) {
	if o, found := r.origins[id.String()]; found {
		return o, true
	}
	o, found := r.origins[id.Name]
	return o, found
}

// Read reads one cluster. After a *workloadcluster.UnavailableError, the cluster is not
// evaluated and the others go on. Any other error is the user's, and ends the run.
func (r *Reader) Read(ctx context.Context, id workloadcluster.ID) (*workloadcluster.Cluster, error) {
	var c *workloadcluster.Cluster
	var err error

	from, named := r.originOf(id)
	switch {
	case from.context != nil:
		c, err = r.readServer(ctx, from.context)
	case named:
		c, err = r.readDump(ctx, newDumpReader(from.path))
	case r.fromSecrets:
		from.value = FromSecrets
		c, err = r.readWithSecret(ctx, id)
	default:
		return nil, &workloadcluster.UnavailableError{
			Because: "no --workload flag names this cluster",
			How:     shell.Command("add --workload %s=context:NAME, or --workload %s=PATH", id.String(), id.String()),
		}
	}

	if ctx.Err() != nil {
		return nil, context.Cause(ctx)
	}
	if err != nil {
		return nil, fmt.Errorf("--workload %s: %w", from.value, err)
	}
	if err := c.Verify(id); err != nil {
		return nil, fmt.Errorf("--workload %s: %w: give %s its own dump, or use its context", from.value, err, shell.Command("--workload %s=PATH", id.String()))
	}
	return c, nil
}
