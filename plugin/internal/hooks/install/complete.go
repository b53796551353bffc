package install

import (
	"context"
	"fmt"
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/types"

	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/hooks/inspect"
)

// completion fills in a hook from a cluster. What the user has set is kept.
type completion struct {
	*Hook
	// cluster is nil if there is none to read.
	cluster    *inspect.Cluster
	repository Repository
	notes      []string
}

// Complete fills in the unset fields from the cluster, which may be nil, else from the repository, else with
// the defaults of a stock installation. The notes say what it found, assumed or warns about.
func (h *Hook) Complete(ctx context.Context, cluster *inspect.Cluster, repository Repository) (notes []string, err error) {
	c := &completion{Hook: h, cluster: cluster, repository: repository}
	if h.Flux != nil {
		err = c.completeFlux(ctx)
	} else {
		err = c.completeArgoCD(ctx)
	}
	if err != nil || cluster == nil {
		return c.notes, err
	}
	providers, err := cluster.ProviderResources(ctx)
	c.unread(err, "the providers' API groups", "--api-group")
	for group, resources := range providers {
		if h.Providers[group] == nil {
			h.Providers[group] = resources
		}
	}
	endpoints, err := cluster.APIEndpoints(ctx)
	c.unread(err, "the API server's port", "--egress-port")
	for _, endpoint := range endpoints {
		h.Ports = append(h.Ports, int(endpoint.Port))
	}
	return c.notes, ctx.Err()
}

func (c *completion) note(format string, args ...any) {
	c.notes = append(c.notes, fmt.Sprintf(format, args...))
}

// unread notes a failed read, if err is one. It is not fatal, as the defaults may be right.
func (c *completion) unread(err error, what, flags string) bool {
	if err != nil {
		c.note("Warning: could not read %s, so the defaults apply. If they are wrong, pass %s. (%v)", what, flags, err)
	}
	return err != nil
}

func (c *completion) job() types.NamespacedName {
	return types.NamespacedName{Namespace: c.Namespace, Name: JobName(c.Target.Name)}
}

// addServers adds live servers, which are all in one namespace.
func (c *completion) addServers(ctx context.Context, servers ...inspect.Server) {
	network, err := c.cluster.Network(ctx, c.Namespace, servers[0].Service.Namespace)
	if err != nil {
		c.note("Warning: could not read the network policies. (%v)", err)
	}
	// Those of an earlier run must not decide whether they are needed.
	network = network.Without(IsServerPolicy)
	job := inspect.Pod{Namespace: c.Namespace, Labels: map[string]string{"app.kubernetes.io/name": "rollout-pin", JobLabel: c.job().Name}}
	for _, live := range servers {
		server := Server{Namespace: live.Service.Namespace, Name: live.Service.Name, Labels: live.Service.Spec.Selector, Port: live.TargetPort}
		pods := live.Pods
		if len(pods) == 0 {
			pods = []inspect.Pod{{Namespace: server.Namespace, Labels: server.Labels}}
		}
		switch {
		case err != nil:
			server.Ingress = c.assumedIngress()
		case slices.ContainsFunc(pods, func(pod inspect.Pod) bool { return network.AllowsIngress(job, pod, server.Port) }):
			server.Ingress = IngressAllowed
		default:
			server.Ingress = IngressDenied
		}
		c.Servers = append(c.Servers, server)
	}
}

// assumedIngress follows the stock policies. Argo CD's admits every client. Flux's admit
// only its own namespace, but are optional.
func (c *completion) assumedIngress() Ingress {
	if c.Flux != nil && c.Flux.Namespace != c.Namespace {
		return IngressUnknown
	}
	return IngressAllowed
}

// IsServerPolicy reports whether a NetworkPolicy is one that admits a Job to a server.
func IsServerPolicy(name string) bool { return strings.HasPrefix(name, globalPrefix) }
