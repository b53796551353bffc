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

// ConfigMaps lists those from which the units that deliver the objects take values. Check can
// tell more if its snapshot has them.
func ConfigMaps(units *model.Snapshot, objects []*model.Object) []model.Reference {
	above := lists.Concat(newGraph(units).delivering(objects...), func(u *unit) []model.Reference { return u.above })
	return lists.Distinct(lists.Filter(above, func(ref model.Reference) bool { return ref.GroupKind == manifest.ConfigMap }))
}

// configMapsIn reads a valuesFrom or a substituteFrom. Secrets are never read.
func (u *unit) configMapsIn(from model.Value) []model.Reference {
	return lists.Pick(from.Items(), func(item model.Value) (model.Reference, bool) {
		ref := model.Reference{GroupKind: manifest.ConfigMap, Namespace: u.Namespace, Name: item.Get("name").Text()}
		return ref, item.Get("kind").Text() == ref.Kind
	})
}

// compareValues finds out whether a release has the values that its valuesFrom gives now. By
// default, helm-controller notices an edit of them only at the release's next interval.
func (u *unit) compareValues(all *model.Snapshot) {
	from := u.Get("spec", "valuesFrom")
	if len(from.Items()) == 0 {
		return
	}
	u.above = append(u.above, u.configMapsIn(from)...)
	installed := digest.Digest(u.Get("status", "lastAttemptedConfigDigest").Text())
	values, err := mergedValues(all, u.Object)
	switch {
	case err != nil || installed == "":
		u.unrecorded = "has a valuesFrom that cannot be compared with what it has installed"
	case u.busy == "" && !chartutil.VerifyValues(installed, values):
		u.busy = "has not installed the latest values of its valuesFrom" + u.troubleSuffix()
	}
}

// mergedValues are those of a HelmRelease, by the code that helm-controller uses.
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

// errUnread is no NotFound, which would let the library skip an optional reference.
var errUnread = errors.New("not read")

func (c configMapClient) Get(_ context.Context, key client.ObjectKey, into client.Object, _ ...client.GetOption) error {
	configMap, wanted := into.(*corev1.ConfigMap)
	o, found := c.all.Get(manifest.ConfigMap, key.Namespace, key.Name)
	if !wanted || !found {
		return errUnread
	}
	return manifest.Decode(o.Get("data"), &configMap.Data)
}
