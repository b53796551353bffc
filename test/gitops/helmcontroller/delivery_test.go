package helmcontroller

import (
	"archive/tar"
	"bytes"
	"compress/gzip"
	"crypto/sha256"
	"encoding/json"
	"fmt"
	"maps"
	"os"
	"path"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/apimachinery/pkg/util/yaml"
	"k8s.io/apimachinery/pkg/watch"
)

// object has the fields that the tests read, of whatever kind.
type object struct {
	Metadata metav1.ObjectMeta
	Spec     struct {
		Version, ReconcileStrategy string
		SourceRef                  struct{ Kind string }
		Ref                        struct{ Tag string }
		Replicas                   int
		Template                   struct{ Spec json.RawMessage }
	}
	Status struct {
		ObservedGeneration, LastAttemptedGeneration       int64
		LastAppliedRevision, LastAttemptedRevision        string
		LastAttemptedConfigDigest, LastHandledReconcileAt string
		Artifact                                          struct{ Revision string }
		Conditions                                        []metav1.Condition
	}
}

func decode(t *testing.T, from runtime.Object) (o object) {
	text, err := json.Marshal(from)
	require.NoError(t, err)
	require.NoError(t, json.Unmarshal(text, &o))
	return o
}

// delivery is one repository that Flux delivers to a namespace of its own.
type delivery struct {
	*cluster
	t         *testing.T
	namespace string
	// arrived is the repository as far as Flux has been shown it.
	arrived files
}

// deliver installs a repository, and waits for its release.
func (c *cluster) deliver(t *testing.T, repository files) *delivery {
	d := &delivery{cluster: c, t: t, arrived: maps.Clone(repository)}
	d.namespace = d.create(namespaces, "apiVersion: v1\nkind: Namespace\nmetadata: {generateName: fleet-}")
	d.create(gitRepositories, gitRepository)
	d.create(kustomizations, kustomization("hub"))
	if text := repository[otherKustomization]; text != "" {
		d.create(kustomizations, text)
	}
	d.sync()
	d.awaitRelease(func(release object) bool { return meta.IsStatusConditionTrue(release.Status.Conditions, "Ready") })
	return d
}

func (d *delivery) inNamespace(text string) string {
	return strings.ReplaceAll(text, "namespace: fleet", "namespace: "+d.namespace)
}

func (d *delivery) create(resource schema.GroupVersionResource, manifest string) (name string) {
	var o unstructured.Unstructured
	require.NoError(d.t, yaml.Unmarshal([]byte(d.inNamespace(manifest)), &o.Object))
	created, err := d.client.Resource(resource).Namespace(d.namespace).Create(d.t.Context(), &o, metav1.CreateOptions{})
	require.NoError(d.t, err)
	return created.GetName()
}

func (d *delivery) list(resource schema.GroupVersionResource) (objects []object) {
	list, err := d.client.Resource(resource).Namespace(d.namespace).List(d.t.Context(), metav1.ListOptions{})
	require.NoError(d.t, err)
	for _, item := range list.Items {
		objects = append(objects, decode(d.t, &item))
	}
	return objects
}

// watch returns the events from now on.
func (d *delivery) watch(resource schema.GroupVersionResource) <-chan watch.Event {
	client := d.client.Resource(resource).Namespace(d.namespace)
	list, err := client.List(d.t.Context(), metav1.ListOptions{})
	require.NoError(d.t, err)
	w, err := client.Watch(d.t.Context(), metav1.ListOptions{ResourceVersion: list.GetResourceVersion()})
	require.NoError(d.t, err)
	return w.ResultChan()
}

func (d *delivery) patch(resource schema.GroupVersionResource, name, patch string, subresource ...string) {
	_, err := d.client.Resource(resource).Namespace(d.namespace).Patch(d.t.Context(), name, types.MergePatchType, []byte(patch), metav1.PatchOptions{}, subresource...)
	require.NoError(d.t, err)
}

// arrive shows Flux one more part of a commit, and waits until the controllers have reacted by themselves.
func (d *delivery) arrive(commit files, part string) {
	oldValues := d.list(helmReleases)[0].Status.LastAttemptedConfigDigest
	for name, text := range commit {
		if partOf(name) == part {
			d.arrived[name] = text
		}
	}
	d.sync()
	isWatched := strings.Contains(commit[part], watched)
	d.awaitRelease(func(release object) bool { return !isWatched || release.Status.LastAttemptedConfigDigest != oldValues })
}

// awaitFinalizers waits until deleted pools are gone. An upgrade that restores a pool before then would
// lose it again, and wait for it until the release's timeout.
func (d *delivery) awaitFinalizers() {
	eventually(d.t, func() (bool, object) {
		for _, pool := range d.list(pools) {
			if pool.Metadata.DeletionTimestamp != nil {
				return false, pool
			}
		}
		return true, object{}
	})
}

// reconcile stands in for the release's interval, after which it also reads the values that it does not watch.
func (d *delivery) reconcile() {
	for _, release := range d.list(helmReleases) {
		d.patch(helmReleases, release.Metadata.Name, `{"metadata": {"annotations": {"reconcile.fluxcd.io/requestedAt": "last"}}}`)
	}
	d.awaitRelease(func(release object) bool { return release.Status.LastHandledReconcileAt == "last" })
}

// sync lets kustomize-controller apply what has arrived.
func (d *delivery) sync() {
	archive := d.archive(d.arrived)
	revision := "main@sha256:" + digestOf(archive)
	d.publish(gitRepositories, d.list(gitRepositories)[0], revision, archive)
	eventually(d.t, func() (bool, object) {
		for _, k := range d.list(kustomizations) {
			if k.Status.LastAppliedRevision != revision {
				return false, k
			}
		}
		return true, object{}
	})
}

// awaitRelease serves charts until the release is gone, or has tried its current spec with its current chart.
func (d *delivery) awaitRelease(also func(release object) bool) {
	eventually(d.t, func() (bool, object) {
		releases := d.list(helmReleases)
		if len(releases) == 0 {
			return true, object{}
		}
		release, version := releases[0], d.serveChart()
		status, generation := release.Status, release.Metadata.Generation
		hasTried := status.LastAttemptedGeneration == generation && strings.HasPrefix(status.LastAttemptedRevision, version)
		isBusy := meta.IsStatusConditionTrue(status.Conditions, "Reconciling") || status.ObservedGeneration != generation
		hasFailed := meta.IsStatusConditionFalse(status.Conditions, "Released") && strings.Contains(meta.FindStatusCondition(status.Conditions, "Released").Message, version)
		return hasTried && (!isBusy || hasFailed) && also(release), release
	})
}

var chartVersion = regexp.MustCompile(`(?m)^version: (.*)$`)

// serveChart does the work of source-controller for the release's chart, and returns the chart's version.
func (d *delivery) serveChart() (version string) {
	for _, source := range d.list(ociRepositories) {
		version = source.Spec.Ref.Tag
		archive := d.archive(d.arrived.chartIn(published + version))
		d.publish(ociRepositories, source, version+"@sha256:"+digestOf(archive), archive)
	}
	for _, source := range d.list(helmCharts) {
		chart := d.arrived.chartIn(gitChart)
		if source.Spec.SourceRef.Kind == "HelmRepository" {
			chart = d.arrived.chartIn(published + source.Spec.Version)
		}
		version = chartVersion.FindStringSubmatch(chart["pools/Chart.yaml"])[1]
		if source.Spec.ReconcileStrategy == "Revision" {
			version += "+" + digestOf(d.archive(chart))[:12]
			chart["pools/Chart.yaml"] = chartVersion.ReplaceAllString(chart["pools/Chart.yaml"], "version: "+version)
		}
		d.publish(helmCharts, source, version, d.archive(chart))
	}
	return version
}

// publish gives a source a new artifact, unless its revision and its spec are unchanged.
func (d *delivery) publish(resource schema.GroupVersionResource, source object, revision string, archive []byte) {
	if source.Status.Artifact.Revision == revision && source.Status.ObservedGeneration == source.Metadata.Generation {
		return
	}
	name := d.namespace + "-" + digestOf(archive)
	require.NoError(d.t, os.WriteFile(filepath.Join(d.storage, name), archive, 0o644))
	d.patch(resource, source.Metadata.Name, fmt.Sprintf(`{"status": {"observedGeneration": %[1]d,
		"conditions": [{"type": "Ready", "status": "True", "reason": "Succeeded", "message": "", "observedGeneration": %[1]d, "lastTransitionTime": %[2]q}],
		"artifact": {"lastUpdateTime": %[2]q, "url": "%[3]s/%[4]s", "path": %[4]q, "digest": "sha256:%[5]s", "revision": %[6]q}}}`,
		source.Metadata.Generation, "2026-01-01T00:00:00Z", d.storageURL, name, digestOf(archive), revision), "status")
}

func digestOf(archive []byte) string { return fmt.Sprintf("%x", sha256.Sum256(archive)) }

// chartIn returns the files of a folder as a chart's archive has them.
func (f files) chartIn(folder string) files {
	chart := files{}
	for name, text := range f {
		if rest, found := strings.CutPrefix(name, folder+"/"); found {
			chart[path.Join("pools", rest)] = text
		}
	}
	return chart
}

func (d *delivery) archive(f files) []byte {
	var out bytes.Buffer
	zipped := gzip.NewWriter(&out)
	w := tar.NewWriter(zipped)
	for _, name := range slices.Sorted(maps.Keys(f)) {
		text := d.inNamespace(f[name])
		require.NoError(d.t, w.WriteHeader(&tar.Header{Name: name, Mode: 0o644, Size: int64(len(text))}))
		_, err := w.Write([]byte(text))
		require.NoError(d.t, err)
	}
	require.NoError(d.t, w.Close())
	require.NoError(d.t, zipped.Close())
	return out.Bytes()
}
