package chart

import (
	"bufio"
	"bytes"
	"errors"
	"io"
	"slices"
	"strings"

	yamlv3 "go.yaml.in/yaml/v3"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/util/yaml"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render/partial"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render/sandbox"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
)

// dump holds the objects of the --lookup files, which answer Helm's `lookup`.
type dump struct {
	objects []unstructured.Unstructured
	// listed are the kinds and namespaces of which a list gives all objects. An empty typed list has no
	// namespace.
	listed []partial.Call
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
		var o unstructured.Unstructured
		if err == nil {
			err = sandbox.CheckYAML(string(text))
		}
		if err == nil {
			err = yaml.Unmarshal(text, &o.Object)
		}
		valid := err == nil
		if valid && o.Object != nil {
			valid = d.add(o)
		}
		if !valid {
			// The parser's message may quote a value.
			return manifest.Errorf(model.Position{File: f.Name, Line: line}, "not a Kubernetes object, or too large: use the output of `kubectl get -o yaml`")
		}
		line += bytes.Count(text, []byte("\n")) + 1
	}
}

func (d *dump) add(o unstructured.Unstructured) (valid bool) {
	kind, isList := strings.CutSuffix(o.GetKind(), "List")
	if !isList || o.GetName() != "" {
		if hasEmptyStatus(o) {
			delete(o.Object, "status")
		}
		d.objects = append(d.objects, o)
		return o.GetAPIVersion() != "" && o.GetKind() != "" && o.GetName() != ""
	}
	items, _ := o.Object["items"].([]any)
	if len(items) == 0 && kind != "" {
		d.listed = append(d.listed, partial.Call{APIVersion: o.GetAPIVersion(), Kind: kind})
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
		d.listed = append(d.listed, partial.Call{APIVersion: member.GetAPIVersion(), Kind: member.GetKind(), Namespace: member.GetNamespace()})
	}
	return true
}

// hasEmptyStatus reports whether an object's status is only the zero values that a generator wrote.
func hasEmptyStatus(o unstructured.Unstructured) bool {
	var node yamlv3.Node
	if o.Object["status"] == nil || node.Encode(map[string]any{"metadata": o.Object["metadata"], "status": o.Object["status"]}) != nil {
		return false
	}
	return !model.IsExport(model.NewObject(&node, model.Origin{}))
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
	complete := slices.ContainsFunc(d.listed, func(list partial.Call) bool {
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
