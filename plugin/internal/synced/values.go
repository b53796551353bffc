package synced

import (
	"context"
	"errors"

	"github.com/fluxcd/pkg/apis/meta"
	"github.com/fluxcd/pkg/chartutil"
	"github.com/go-logr/logr"
	"github.com/opencontainers/go-digest"
	corev1 "k8s.io/api/core/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// ConfigMaps lists the ConfigMaps from which the HelmReleases and Kustomizations that deliver
// the objects take values. Check can tell more if its snapshot has them.
func ConfigMaps(appliers *model.Snapshot, objects []*model.Object) []model.Reference {
	upstream := lists.FlatMap(newGraph(appliers).deliveryChain(objects...), func(a *applier) []model.Reference { return a.upstreamObjects })
	return lists.Distinct(lists.Filter(upstream, func(ref model.Reference) bool { return ref.GroupKind == manifest.ConfigMap }))
}

// configMapsIn reads a valuesFrom or a substituteFrom. Secrets are never read.
func (a *applier) configMapsIn(from model.Value) []model.Reference {
	return lists.FilterMap(from.Items(), func(item model.Value) (model.Reference, bool) {
		ref := model.Reference{GroupKind: manifest.ConfigMap, Namespace: a.Namespace, Name: item.Get("name").Text()}
		return ref, item.Get("kind").Text() == ref.Kind
	})
}

// compareValues marks a release as pending unless it has the values that its valuesFrom gives now. By
// default, helm-controller notices an edit of them only at the release's next interval.
func (a *applier) compareValues(all *model.Snapshot) {
	from := a.Get("spec", "valuesFrom")
	if len(from.Items()) == 0 {
		return
	}
	a.upstreamObjects = append(a.upstreamObjects, a.configMapsIn(from)...)
	installed := digest.Digest(a.Get("status", "lastAttemptedConfigDigest").Text())
	values, err := mergedValues(all, a.Object)
	switch {
	case err != nil || installed == "":
		a.whyUnverifiable = "uses valuesFrom, and those values cannot be compared with the installed release"
	case a.whyPending == "" && !chartutil.VerifyValues(installed, values):
		a.whyPending = "has not installed the latest values of its valuesFrom" + a.problemSuffix()
	}
}

// mergedValues computes the values of a HelmRelease with the code that helm-controller uses.
func mergedValues(all *model.Snapshot, release *model.Object) (map[string]any, error) {
	var inline map[string]any
	var refs []meta.ValuesReference
	spec := release.Get("spec")
	if err := errors.Join(manifest.Decode(spec.Get("values"), &inline), manifest.Decode(spec.Get("valuesFrom"), &refs)); err != nil {
		return nil, err
	}
	return chartutil.ChartValuesFromReferences(context.Background(), logr.Discard(), configMapClient{all: all}, release.Namespace, inline, refs...)
}

// configMapClient serves a snapshot to Flux's library, which only calls Get.
type configMapClient struct {
	client.Client
	all *model.Snapshot
}

// errUnread is deliberately not a NotFound error, which would let the library skip an optional reference.
var errUnread = errors.New("not read")

func (c configMapClient) Get(_ context.Context, key client.ObjectKey, into client.Object, _ ...client.GetOption) error {
	configMap, wanted := into.(*corev1.ConfigMap)
	o, found := c.all.Get(manifest.ConfigMap, key.Namespace, key.Name)
	if !wanted || !found {
		return errUnread
	}
	return manifest.Decode(o.Get("data"), &configMap.Data)
}
