package install

import (
	"context"
	"fmt"
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/types"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/wellknown"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/hooks/inspect"
)

// Complete fills in the unset fields of the hook. It takes them from the cluster, which may be nil, or
// else from the repository, or else from the defaults of a stock installation. The notes tell the user
// what it found and assumed.
func (h *Hook) Complete(ctx context.Context, cluster *inspect.Cluster, repository Repository) (notes []string, err error) {
	c := &hookCompleter{hook: h, cluster: cluster, repository: repository}
	if h.Flux != nil {
		err = c.completeFlux(ctx)
	} else {
		err = c.completeArgoCD(ctx)
	}
	if err != nil || cluster == nil {
		return c.notes, err
	}

	providers, err := cluster.ProviderResources(ctx)
	c.warnIfReadFailed(err, "the providers' API groups", "--api-group")
	for group, resources := range providers {
		if h.Providers[group] == nil {
			h.Providers[group] = resources
		}
	}

	endpoints, err := cluster.APIEndpoints(ctx)
	c.warnIfReadFailed(err, "the API server's port", "--egress-port")
	for _, endpoint := range endpoints {
		h.Ports = append(h.Ports, int(endpoint.Port))
	}
	return c.notes, ctx.Err()
}

// hookCompleter looks up the values that `preflight init` needs for the manifests of a preflight Job, and
// that no flag has given. It only fills empty fields and adds to lists, so a flag always wins.
type hookCompleter struct {
	hook *Hook
	// cluster is nil if there is none to read.
	cluster    *inspect.Cluster
	repository Repository
	// notes are printed for the user.
	notes []string
	// applications and applicationSet are what --application names, as far as they were found.
	applications   []*model.Object
	applicationSet *model.Object
}

func (c *hookCompleter) notef(format string, args ...any) {
	c.notes = append(c.notes, fmt.Sprintf(format, args...))
}

// warnIfReadFailed adds a warning if err is not nil, and reports whether it did. A failed read is not
// fatal, because the defaults may be right.
func (c *hookCompleter) warnIfReadFailed(err error, what, flags string) bool {
	if err != nil {
		c.notef("Warning: could not read %s, so the defaults apply. If they are wrong, pass %s. (%v)", what, flags, err)
	}
	return err != nil
}

func (c *hookCompleter) jobName() types.NamespacedName {
	return types.NamespacedName{Namespace: c.hook.Namespace, Name: JobName(c.hook.Target.Name)}
}

// addServers records the Services that the Job connects to, such as source-controller or argocd-server,
// and whether each needs a new NetworkPolicy to admit the Job. They must be in one namespace.
func (c *hookCompleter) addServers(ctx context.Context, servers ...inspect.Server) {
	network, err := c.cluster.Network(ctx, c.hook.Namespace, servers[0].Service.Namespace)
	if err != nil {
		c.notef("Warning: could not read the network policies. (%v)", err)
	}

	// Ignore the policies that an earlier run generated, or they would appear to be unnecessary.
	network = network.Without(IsServerPolicy)
	job := inspect.Pod{Namespace: c.hook.Namespace, Labels: map[string]string{wellknown.AppNameLabel: "rollout-pin", JobLabel: c.jobName().Name}}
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
		c.hook.Servers = append(c.hook.Servers, server)
	}
}

// assumedIngress assumes the stock NetworkPolicies. Those of Argo CD admit every client. Those of Flux
// admit only its own namespace, but may not be installed.
func (c *hookCompleter) assumedIngress() Ingress {
	if c.hook.Flux != nil && c.hook.Flux.Namespace != c.hook.Namespace {
		return IngressUnknown
	}
	return IngressAllowed
}

// IsServerPolicy reports whether name is that of a generated NetworkPolicy, which admits a preflight
// Job to a server.
func IsServerPolicy(name string) bool { return strings.HasPrefix(name, globalPrefix) }
