package live

import (
	"context"
	"sync"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/client-go/discovery"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render/partial"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// WithLiveChartQueries returns cluster with Helm's .Capabilities and lookup backed by the live cluster.
func (conn *Connection) WithLiveChartQueries(ctx context.Context, cluster render.Cluster) render.Cluster {
	l := &chartReader{connect: sync.OnceValues(func() (clients, error) { return connect(conn.flags) })}

	cluster.Discover = sync.OnceValue(l.capabilities)
	cluster.Get = func(call partial.Call) partial.Answer {
		return l.answers.Get(call, func() partial.Answer { return l.get(ctx, call) })
	}
	return cluster
}

// chartReader answers the queries of Helm charts from the cluster. An error yields the zero answer,
// which means unknown. It is not reported here, since Connection.Base reports an unreachable cluster.
type chartReader struct {
	connect func() (clients, error)
	answers manifest.Memo[partial.Call, partial.Answer]
}

// capabilities lists each group version, alone and with each of its kinds, as Helm does.
func (l *chartReader) capabilities() (out render.Capabilities) {
	c, err := l.connect()
	if err != nil {
		return out
	}
	if version, err := c.discovery.ServerVersion(); err == nil {
		out.KubeVersion = version.GitVersion
	}
	groups, resources, err := c.discovery.ServerGroupsAndResources()
	if err != nil && !discovery.IsGroupDiscoveryFailedError(err) {
		return out
	}
	for _, group := range groups {
		for _, version := range group.Versions {
			out.APIVersions = append(out.APIVersions, version.GroupVersion)
		}
	}
	for _, list := range resources {
		for _, resource := range list.APIResources {
			out.APIVersions = append(out.APIVersions, list.GroupVersion+"/"+resource.Kind)
		}
	}
	out.APIVersions = lists.SortedUnique(out.APIVersions)
	return out
}

// get answers one call of Helm's lookup function. Secrets are never read.
func (l *chartReader) get(ctx context.Context, call partial.Call) partial.Answer {
	c, err := l.connect()
	isSecret := model.GroupOf(call.APIVersion) == "" && call.Kind == manifest.Secret.Kind
	if err != nil || isSecret {
		return partial.Answer{}
	}
	client, err := c.clientFor(call.APIVersion, call.Kind, call.Namespace)
	if err != nil || client == nil {
		return partial.Answer{}
	}
	if call.Name == "" {
		list, err := client.List(ctx, metav1.ListOptions{})
		if err != nil {
			return partial.Answer{}
		}
		return partial.Answer{Known: true, Object: list.UnstructuredContent()}
	}
	object, err := client.Get(ctx, call.Name, metav1.GetOptions{})
	if err != nil {
		return partial.Answer{Known: apierrors.IsNotFound(err)}
	}
	return partial.Answer{Known: true, Object: object.Object}
}
