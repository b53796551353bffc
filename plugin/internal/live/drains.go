package live

import (
	"context"
	"errors"
	"fmt"
	"io"
	"slices"

	"k8s.io/cli-runtime/pkg/genericclioptions"
	"k8s.io/client-go/rest"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/drain"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/workloadcluster"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/live/workload"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/source"
)

// NewWorkloadReader returns a reader of workload clusters with the kubeconfig and timeout of the flags.
func NewWorkloadReader(flags *genericclioptions.ConfigFlags, options workload.Options) (*workload.Reader, error) {
	if slices.Contains(options.Values, workload.FromSecrets) {
		err := ValidateContext(flags, ContextName(flags))
		if errors.Is(err, ErrNoCluster) {
			err = errors.New("no management cluster is configured: set KUBECONFIG or --kubeconfig")
		}
		if err != nil {
			return nil, fmt.Errorf("--workload %s: %w", workload.FromSecrets, err)
		}
	}

	// WrapConfigFn applies --request-timeout.
	if flags.WrapConfigFn != nil {
		options.Timeout = flags.WrapConfigFn(&rest.Config{}).Timeout
	}

	options.Kubeconfig = flags.ToRawKubeConfigLoader()
	return workload.NewReader(options)
}

// Workloads returns the reader for the values of --workload.
func (conn *Connection) Workloads(values []string, stdin io.Reader) (*workload.Reader, error) {
	return NewWorkloadReader(conn.flags, workload.Options{Values: values, Stdin: stdin})
}

// DrainRules lists the MachineDrainRules of a namespace. A refusal is a *workloadcluster.UnavailableError.
func DrainRules(ctx context.Context, c *source.Cluster, namespace string) ([]*model.Object, error) {
	resources := source.CheckResources()
	i := slices.IndexFunc(resources, func(r source.Resource) bool { return r.GroupKind() == drain.RuleKind })
	reading, err := c.List(ctx, []source.Listing{{Resource: resources[i], Namespaces: []string{namespace}}})
	if err != nil {
		return nil, err
	}

	read := reading.Snapshot()
	if refused := read.Problems(); len(refused) > 0 {
		return nil, &workloadcluster.UnavailableError{Because: refused[0].Message, How: refused[0].How}
	}
	return read.All(), nil
}
