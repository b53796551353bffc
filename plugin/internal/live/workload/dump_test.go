package workload

import (
	"archive/tar"
	"bytes"
	"compress/gzip"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"strings"
	"testing"
	"testing/iotest"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"golang.org/x/text/encoding/unicode"
	"k8s.io/client-go/kubernetes/scheme"
	"sigs.k8s.io/yaml"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/workloadcluster"
)

// sample sets every field that the builder reads.
const sample = `apiVersion: v1
items:
- apiVersion: v1
  kind: Node
  metadata:
    name: one
    creationTimestamp: "2026-01-01T00:00:00Z"
    labels: &labels {app: db, index: "0"}
    annotations: {cluster.x-k8s.io/cluster-name: shop}
  spec: {providerID: "aws:///i-1", unschedulable: true, taints: [{key: a, effect: NoSchedule}]}
  status:
    addresses: [{type: InternalIP, address: 192.0.2.1}]
    conditions: [{type: Ready, status: "False", message: "a \"quote\" ]}, \\\nand é"}]
# a comment
- apiVersion: v1
  kind: Pod
  metadata:
    namespace: apps
    name: db-0
    labels: *labels
    annotations: {kubernetes.io/config.mirror: x, note: hunter2}
    finalizers: [example.com/keep]
    deletionTimestamp: "2026-01-01T00:00:00Z"
    ownerReferences: [{kind: DaemonSet, name: db, controller: true}]
  spec:
    nodeName: one
    restartPolicy: Never
    nodeSelector: {app: db}
    tolerations: [{operator: Exists, tolerationSeconds: 300}]
    affinity:
      nodeAffinity: {requiredDuringSchedulingIgnoredDuringExecution: {nodeSelectorTerms: [{}]}}
      podAntiAffinity: {requiredDuringSchedulingIgnoredDuringExecution: [{topologyKey: zone}]}
    volumes: [{name: data, persistentVolumeClaim: {claimName: data}}]
    containers: [{name: db, command: [hunter2], env: [{name: A, value: hunter2}]}]
  status:
    phase: Running
    conditions: [{type: Ready, status: "True"}]
    containerStatuses: [{state: {waiting: {reason: CrashLoopBackOff, message: hunter2}}}]

- {apiVersion: v1, kind: Pod, metadata: {name: a}, status: {reason: Evicted}}
- {apiVersion: v1, kind: Pod, metadata: {name: b}, status: {initContainerStatuses: [{state: {waiting: {reason: ErrImagePull}}}]}}
- {apiVersion: v1, kind: Pod, metadata: {name: c}, status: {conditions: [{type: PodScheduled, status: "False", reason: Unschedulable, message: full}]}}
- {apiVersion: v1, kind: Namespace, metadata: {name: apps}}
- {apiVersion: apps/v1, kind: DaemonSet, metadata: {namespace: apps, name: db}}
- {apiVersion: v1, kind: PersistentVolumeClaim, metadata: {namespace: apps, name: data}, spec: {volumeName: disk}}
- {apiVersion: v1, kind: PersistentVolume, metadata: {name: disk}}
- {apiVersion: v1, kind: Event, metadata: {name: e}, type: Warning, reason: Rebooted, involvedObject: {kind: Node, name: one}}
- {apiVersion: v1, kind: ConfigMap, metadata: {name: other}}
- apiVersion: policy/v1
  kind: PodDisruptionBudget
  metadata:
    namespace: apps
    name: db
  spec:
    minAvailable: 50%
    selector: {}
kind: List
`

// decodeWhole is the slow way: Kubernetes' own decoder, on every field.
func decodeWhole(t *testing.T) (*workloadcluster.Cluster, []string) {
	t.Helper()
	var whole struct{ Items []json.RawMessage }
	require.NoError(t, yaml.Unmarshal([]byte(sample), &whole))

	builder := workloadcluster.NewBuilder()
	var items []string
	for _, item := range whole.Items {
		object, _, err := scheme.Codecs.UniversalDeserializer().Decode(item, nil, nil)
		require.NoError(t, err)
		builder.Add(object)
		items = append(items, string(item))
	}
	return builder.Cluster(), items
}

func zipped(t *testing.T, text string) string {
	t.Helper()
	var out bytes.Buffer
	w := gzip.NewWriter(&out)
	_, err := io.WriteString(w, text)
	require.NoError(t, errors.Join(err, w.Close()))
	return out.String()
}

func archived(t *testing.T, text string) string {
	t.Helper()
	var out bytes.Buffer
	w := tar.NewWriter(&out)
	require.NoError(t, w.WriteHeader(&tar.Header{Name: "dump.yaml", Size: int64(len(text))}))
	_, err := io.WriteString(w, text)
	require.NoError(t, errors.Join(err, w.Close()))
	return out.String()
}

func TestEveryFormOfADumpGivesTheSameCluster(t *testing.T) {
	want, items := decodeWhole(t)
	want.Dumped = true
	compact, err := yaml.YAMLToJSON([]byte(sample))
	require.NoError(t, err)
	block, err := yaml.JSONToYAML(compact)
	require.NoError(t, err)
	wide, err := unicode.UTF16(unicode.LittleEndian, unicode.UseBOM).NewEncoder().String(sample)
	require.NoError(t, err)
	var indented bytes.Buffer
	require.NoError(t, json.Indent(&indented, compact, "", "    "))

	for name, text := range map[string]string{
		"anchors":        sample,
		"kubectl":        string(block),
		"indented items": strings.NewReplacer("\n- ", "\n  - ", "\n  ", "\n    ").Replace(string(block)),
		"wrapped lines":  strings.ReplaceAll(string(block), "- hunter2\n", "- hunter2\n\n        and more\n"),
		"CRLF":           strings.ReplaceAll(string(block), "\n", "\r\n"),
		"UTF-16":         wide,
		"documents":      "---\n" + strings.Join(items, "\n---\n") + "\n---\n",
		"JSON":           indented.String(),
		"compact JSON":   string(compact),
		"JSON array":     "[" + strings.Join(items, strings.Repeat(" ", batchSize/4)+",") + "]",
		"array of lists": "[" + string(compact) + "]",
		"warnings":       "Warning: a: b\nW0102 03:04:05 c\n" + string(compact),
		"gzip":           zipped(t, sample),
		"tar.gz":         zipped(t, archived(t, "Warning: a\nWarning: b\n"+string(block))),
		"JSON lines":     strings.Join(items, "\n"),
		"JSON documents": strings.Join(items, "\n---\n"),
		"JSON batches":   `{"kind":"List","items":[` + strings.Join(items, strings.Repeat(" ", batchSize/4)+",") + `]}`,
	} {
		got, err := newDumpReader("dump").read(t.Context(), iotest.HalfReader(strings.NewReader(text)))
		require.NoError(t, err, name)
		assert.Equal(t, want, got, name)
		for _, pod := range got.Pods {
			assert.NotContains(t, fmt.Sprintf("%#v", *pod), "hunter2")
		}
	}
}

func TestTypedLists(t *testing.T) {
	c, err := newDumpReader("dump").read(t.Context(), strings.NewReader(`{"items":[{"metadata":{"name":"one"}}],"kind":"NodeList","apiVersion":"v1"}
		{"kind":"PodList","apiVersion":"v1","items":[]}`))
	require.NoError(t, err)
	assert.NotNil(t, c.Node("one"))
	assert.Equal(t, []workloadcluster.Kind{workloadcluster.NamespaceKind}, c.MissingKinds(nil))
}

func TestBrokenDumps(t *testing.T) {
	const start = "apiVersion: v1\nitems:\n- kind: Node\n  metadata:\n    name: one\n"
	for says, text := range map[string]string{
		"dump:1: the file is cut off: the list has items": start,
		"dump:8: ":                           start + "- kind: Pod\n  spec:\n    a: hunter2: b\nkind: List\n",
		"dump:6: spec.tolerations of Pod db": start + "- kind: Pod\n  metadata: {name: db}\n  spec: {tolerations: hunter2}\nkind: List\n",
		"dump:6: a Pod has no name":          start + "- kind: Pod\nkind: List\n",
		"has no kind":                        start + "- hunter2\nkind: List\n",
		"only one page":                      start + "kind: List\nmetadata: {continue: abc}\n",
		"is empty":                           "apiVersion: v1\nitems: []\nkind: List\n",
		"cut off":                            zipped(t, sample)[:400],
		"appears twice":                      start + "kind: List\n" + start,
		"not a Kubernetes object":            "NAME READY\ndb-0 1/1\n",
		"dump:2: the JSON is cut off":        "{\"items\": [\n{\"kind\": \"hunter2",
		"dump:3: a Node has no name":         "{\n\"items\": [\n{\"kind\": \"Node\"}]}",
		"more than 32 MiB":                   strings.Repeat("a", maxBufferedBytes+1),
	} {
		_, err := newDumpReader("dump").read(t.Context(), strings.NewReader(text))
		require.ErrorContains(t, err, says)
		assert.NotContains(t, err.Error(), "hunter2")
	}
}

func FuzzDump(f *testing.F) {
	f.Add(sample)
	f.Add(`{"items":[{"kind":"Node","metadata":{"name":"one"}}],"kind":"List"}`)
	f.Fuzz(func(t *testing.T, text string) {
		if _, err := newDumpReader("dump").read(t.Context(), strings.NewReader(text)); err != nil {
			assert.Contains(t, err.Error(), "dump:")
		}
	})
}
