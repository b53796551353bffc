package predict

import (
	"bufio"
	"encoding/json"
	"errors"
	"io"
	"maps"
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/util/yaml"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/hypershift/reconcile"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/poolspec"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/docsize"
)

// configList describes spec.config or spec.tuningConfig, a NodePool's lists of ConfigMaps.
type configList struct {
	// field is the name in the spec, and key the entry of each ConfigMap that the operator reads.
	field, key string
	// kinds are the accepted kinds of manifests, and step is the step of the reconcile that reads them.
	kinds []string
	step  reconcile.Step
}

// decodesStrictly is true where the operator reads one manifest from each ConfigMap, and refuses unknown
// fields.
func (l configList) decodesStrictly() bool { return l.step == reconcile.Tuning }

// manifests returns the manifests that the operator reads from one ConfigMap entry.
func (l configList) manifests(text string) []document {
	docs := splitManifests(text)
	if !l.decodesStrictly() {
		return docs
	}

	for _, d := range docs {
		if d.data != nil || d.malformed {
			return []document{d}
		}
	}
	return docs
}

var (
	machineConfigs = configList{
		field: "config", key: "config", step: reconcile.Config,
		kinds: strings.Fields("MachineConfig KubeletConfig ContainerRuntimeConfig ImageContentSourcePolicy ImageDigestMirrorSet ClusterImagePolicy"),
	}
	tuningConfigs = configList{
		field: "tuningConfig", key: "tuning", step: reconcile.Tuning,
		kinds: []string{"Tuned", "PerformanceProfile"},
	}
	configLists = []configList{machineConfigs, tuningConfigs}
)

// poolState is a NodePool before or after the change, with the objects that it references.
type poolState struct {
	*model.Object
	version string
	// snapshots are searched for ConfigMaps, in order.
	snapshots []*model.Snapshot
	// cluster is the HostedCluster or nil, and clusterArch the architecture of its release.
	cluster     *model.Object
	clusterArch string
}

func (p *pool) stateAfter() poolState {
	return poolState{
		Object:      p.object,
		version:     p.newVersion.Value,
		snapshots:   []*model.Snapshot{p.sides.manifests, p.sides.base},
		cluster:     p.cluster.object,
		clusterArch: p.cluster.architecture(p.cluster.object),
	}
}

func (p *pool) stateBefore() poolState {
	return poolState{
		Object:      p.old,
		version:     p.oldVersion.Value,
		snapshots:   []*model.Snapshot{p.sides.base},
		cluster:     p.cluster.old,
		clusterArch: p.cluster.architecture(p.cluster.old),
	}
}

// content returns the entry of a ConfigMap, or false if the input lacks it.
func (s poolState) content(list configList, name string) (text string, ok bool) {
	for _, snapshot := range s.snapshots {
		if o := getObject(snapshot, nodepool.ConfigMapKind, s.Namespace, name); o != nil {
			return o.Find("data", list.key).Text(), o.Find("data").Exists()
		}
	}
	return "", false
}

// documents returns the manifests in a list of ConfigMaps, and whether all could be read.
func (s poolState) documents(list configList) (docs []document, complete bool) {
	complete = true
	for _, ref := range s.Find("spec", list.field).Items() {
		text, ok := s.content(list, ref.Find("name").Text())
		complete = complete && ok
		for _, d := range list.manifests(text) {
			d.ref = ref.Find("name")
			complete = complete && d.kind() != ""
			docs = append(docs, d)
		}
	}
	return docs, complete
}

// document is one manifest in a ConfigMap.
type document struct {
	raw  string
	data map[string]any
	// malformed is true for text that is not YAML.
	malformed bool
	// ref is where the pool names the ConfigMap.
	ref model.Value
}

// splitManifests splits text with the YAML reader that the operator uses.
func splitManifests(text string) []document {
	var out []document
	reader := yaml.NewYAMLReader(bufio.NewReader(strings.NewReader(text)))
	for {
		raw, err := reader.Read()
		switch {
		case errors.Is(err, io.EOF):
			return out
		case err != nil, docsize.Check(raw) != nil:
			return []document{{raw: text, malformed: true}}
		case strings.TrimSpace(string(raw)) != "":
			var data any
			d := document{raw: string(raw), malformed: yaml.Unmarshal(raw, &data) != nil && !poolspec.IsUnknownText(text)}
			d.data, _ = data.(map[string]any)
			out = append(out, d)
		}
	}
}

func (d document) kind() string { return d.text("kind") }

func (d document) text(path ...string) string {
	text, _, _ := unstructured.NestedString(d.data, path...)
	return text
}

func (d document) section(path ...string) map[string]any {
	field, _, _ := unstructured.NestedFieldNoCopy(d.data, path...)
	section, _ := field.(map[string]any)
	return section
}

// hashedText returns text that is equal for two manifests exactly when the operator hashes them alike.
// The operator re-encodes some kinds and overwrites their selectors, and hashes the others as written,
// comments included. It modifies d.data.
func (d document) hashedText() string {
	switch d.kind() {
	case "MachineConfig":
		delete(d.section("metadata", "labels"), "machineconfiguration.openshift.io/role")
		maps.DeleteFunc(d.section("spec"), func(_ string, v any) bool { return slices.Contains([]any{nil, "", false}, v) })
	case "KubeletConfig", "ContainerRuntimeConfig":
		delete(d.section("spec"), "machineConfigPoolSelector")
	default:
		return d.raw
	}

	// Decoding drops unknown fields.
	maps.DeleteFunc(d.section("spec"), func(key string, _ any) bool {
		_, known := manifestTypes[d.kind()].spec.field(key)
		return !known
	})
	maps.DeleteFunc(d.section("metadata"), func(_ string, v any) bool {
		fields, isMap := v.(map[string]any)
		emptyMap := isMap && len(fields) == 0
		return v == nil || emptyMap
	})
	return canonicalJSON(d.data)
}

// canonicalJSON encodes data that was decoded from JSON, which cannot fail, with sorted keys.
func canonicalJSON(data any) string {
	text, _ := json.Marshal(data)
	return string(text)
}
