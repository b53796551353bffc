package chart

import (
	"bufio"
	"bytes"
	"errors"
	"io"
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/util/yaml"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render/partial"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render/sandbox"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
)

// dump holds the objects of the --lookup files, which are saved output of `kubectl get -o yaml`. They
// answer Helm's `lookup` without a cluster.
//
// An object that is not in them may still exist. Only a List shows that it does not, since a List has
// all objects of its kind in a namespace.
type dump struct {
	objects []unstructured.Unstructured
	// completeLists are the kinds and namespaces for which a file has a List. An empty list, such as a
	// ConfigMapList without items, shows no namespace and counts for all.
	completeLists []partial.Call
}

// CheckLookup returns an error if a --lookup file does not hold Kubernetes objects.
func CheckLookup(f render.File) error { return new(dump).read(f) }

func (d *dump) read(f render.File) error {
	documents := yaml.NewYAMLReader(bufio.NewReader(bytes.NewReader(f.Text)))
	for line := 1; ; {
		text, err := documents.Read()
		if errors.Is(err, io.EOF) {
			return nil
		}
		if err != nil || !d.addDocument(text) {
			// The parser's message may quote a value.
			return manifest.Errorf(model.Position{File: f.Name, Line: line}, "not a Kubernetes object, or too large: use the output of `kubectl get -o yaml`")
		}
		line += bytes.Count(text, []byte("\n")) + 1
	}
}

func (d *dump) addDocument(text []byte) (valid bool) {
	var o unstructured.Unstructured
	if sandbox.CheckYAML(string(text)) != nil || yaml.Unmarshal(text, &o.Object) != nil {
		return false
	}
	isEmpty := o.Object == nil
	return isEmpty || d.add(o)
}

func (d *dump) add(o unstructured.Unstructured) (valid bool) {
	if itemKind, isList := strings.CutSuffix(o.GetKind(), "List"); isList && o.GetName() == "" {
		return d.addList(o, itemKind)
	}

	isEmpty, err := hasEmptyStatus(o)
	if err != nil {
		return false
	}
	if isEmpty {
		delete(o.Object, "status")
	}
	d.objects = append(d.objects, o)
	return o.GetAPIVersion() != "" && o.GetKind() != "" && o.GetName() != ""
}

// addList adds the items of a list. kind is "ConfigMap" for a ConfigMapList, and empty for a plain List.
func (d *dump) addList(o unstructured.Unstructured, kind string) (valid bool) {
	items, _ := o.Object["items"].([]any)
	if len(items) == 0 && kind != "" {
		d.completeLists = append(d.completeLists, partial.Call{APIVersion: o.GetAPIVersion(), Kind: kind})
	}
	for _, item := range items {
		fields, ok := item.(map[string]any)
		if !ok {
			return false
		}
		member := unstructured.Unstructured{Object: fields}
		if member.GetKind() == "" { // the API server leaves it out of a typed list
			member.SetAPIVersion(o.GetAPIVersion())
			member.SetKind(kind)
		}
		if !d.add(member) {
			return false
		}
		d.completeLists = append(d.completeLists, partial.Call{APIVersion: member.GetAPIVersion(), Kind: member.GetKind(), Namespace: member.GetNamespace()})
	}
	return true
}

// hasEmptyStatus reports whether an object's status does not come from a cluster, but is only the zero
// values that a manifest generator wrote. A chart must not take those for the real state.
func hasEmptyStatus(o unstructured.Unstructured) (bool, error) {
	if o.Object["status"] == nil {
		return false, nil
	}
	node, err := model.NodeFromPlain(map[string]any{"metadata": o.Object["metadata"], "status": o.Object["status"]})
	if err != nil {
		return false, err
	}
	return !model.NewObject(node, model.Origin{}).IsExport(), nil
}

// answer finds an object, or the objects of a kind. Only a list shows that a name is absent.
func (d *dump) answer(call partial.Call) partial.Answer {
	items := []any{}
	for _, o := range d.objects {
		if o.GetAPIVersion() != call.APIVersion || o.GetKind() != call.Kind || !inNamespace(call, o.GetNamespace()) {
			continue
		}
		if call.Name != "" && o.GetName() == call.Name {
			return partial.Answer{Known: true, Object: o.Object}
		}
		items = append(items, o.Object)
	}
	complete := slices.ContainsFunc(d.completeLists, func(list partial.Call) bool {
		return list.APIVersion == call.APIVersion && list.Kind == call.Kind && inNamespace(call, list.Namespace)
	})
	if call.Name != "" {
		return partial.Answer{Known: complete}
	}
	if !complete && len(items) == 0 {
		return partial.Answer{}
	}
	return partial.Answer{Known: true, Object: map[string]any{"apiVersion": call.APIVersion, "kind": call.Kind + "List", "items": items}}
}

// inNamespace reports whether a call covers a namespace, which is "" for the cluster's scope.
func inNamespace(call partial.Call, namespace string) bool {
	return call.Namespace == "" || namespace == "" || call.Namespace == namespace
}
