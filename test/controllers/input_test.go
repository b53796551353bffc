package controllers

import (
	"bytes"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/yaml"
)

// decode reads manifests.
func decode(t *testing.T, text []byte) []*unstructured.Unstructured {
	t.Helper()
	var objects []*unstructured.Unstructured
	for _, doc := range bytes.Split(text, []byte("\n---\n")) {
		o := &unstructured.Unstructured{}
		require.NoError(t, yaml.Unmarshal(doc, &o.Object))
		if len(o.Object) > 0 {
			objects = append(objects, o)
		}
	}
	return objects
}

func readFolder(t *testing.T, dir string) []*unstructured.Unstructured {
	t.Helper()
	files, err := filepath.Glob(filepath.Join(dir, "*.yaml"))
	require.NoError(t, err)
	var objects []*unstructured.Unstructured
	for _, file := range files {
		text, err := os.ReadFile(file)
		require.NoError(t, err)
		objects = append(objects, decode(t, text)...)
	}
	require.NotEmpty(t, objects, dir)
	return objects
}

// complete makes manifests such that an API server takes them and machines come up:
// it adds the templates and the cluster of the infrastructure that they name, and an
// etcd that is not Cluster API's, so that control planes need none to talk to.
func complete(objects []*unstructured.Unstructured) []*unstructured.Unstructured {
	have := map[string]bool{}
	for _, o := range objects {
		have[o.GetKind()+"/"+o.GetName()] = true
	}
	out := make([]*unstructured.Unstructured, 0, len(objects))
	for _, o := range objects {
		o = o.DeepCopy()
		out = append(out, o)
		for _, path := range [][]string{
			{"spec", "infrastructureRef"},
			{"spec", "machineTemplate", "spec", "infrastructureRef"},
			{"spec", "template", "spec", "infrastructureRef"},
			{"spec", "template", "spec", "bootstrap", "configRef"},
		} {
			ref, _, _ := unstructured.NestedStringMap(o.Object, path...)
			if ref["kind"] == "" || ref["kind"] == "KubeadmControlPlane" || have[ref["kind"]+"/"+ref["name"]] {
				continue
			}
			have[ref["kind"]+"/"+ref["name"]] = true
			out = append(out, &unstructured.Unstructured{Object: map[string]any{
				"apiVersion": ref["apiGroup"] + "/v1beta2", "kind": ref["kind"], "metadata": map[string]any{"name": ref["name"]},
				"spec": map[string]any{"template": map[string]any{"spec": map[string]any{"format": "cloud-config"}}},
			}})
		}
		if strings.HasPrefix(o.GetKind(), "KubeadmControlPlane") {
			prune(o.Object)
			path := []string{"spec", "kubeadmConfigSpec", "clusterConfiguration", "etcd", "external"}
			if strings.HasSuffix(o.GetKind(), "Template") {
				path = append([]string{"spec", "template"}, path...)
			}
			etcd := map[string]any{"endpoints": []any{"https://127.0.0.1:2379"}, "caFile": "/etcd/ca.crt", "certFile": "/etcd/client.crt", "keyFile": "/etcd/client.key"}
			if err := unstructured.SetNestedMap(o.Object, etcd, path...); err != nil {
				panic(err)
			}
		}
	}
	return out
}

// prune removes empty objects, which the schemas of kubeadm's kinds refuse. A patch
// may add to the settings of the API server, so they stay, with one that changes
// nothing.
func prune(fields map[string]any) {
	for key, v := range fields {
		more, ok := v.(map[string]any)
		if !ok {
			continue
		}
		if prune(more); len(more) == 0 {
			delete(fields, key)
			if key == "apiServer" {
				fields[key] = map[string]any{"certSANs": []any{"localhost"}}
			}
		}
	}
}

// few leaves one machine to everything that wants as many before and after, as their
// number does not matter then.
func few(before, after []*unstructured.Unstructured) {
	wanted := map[string]any{}
	for _, o := range before {
		counts(o, func(where string, fields map[string]any) { wanted[where] = fields["replicas"] })
	}
	same := map[string]bool{}
	for _, o := range after {
		counts(o, func(where string, fields map[string]any) {
			if old, ok := wanted[where]; same[where] || !ok || old == fields["replicas"] {
				same[where], fields["replicas"] = true, int64(1)
			}
		})
	}
	for _, o := range before {
		counts(o, func(where string, fields map[string]any) {
			if same[where] {
				fields["replicas"] = int64(1)
			}
		})
	}
}

// counts visits everything that has a number of machines.
func counts(o *unstructured.Unstructured, visit func(where string, fields map[string]any)) {
	var walk func(where string, v any)
	walk = func(where string, v any) {
		switch v := v.(type) {
		case []any:
			for _, one := range v {
				name := ""
				if fields, ok := one.(map[string]any); ok {
					name, _ = fields["name"].(string)
				}
				walk(where+"/"+name, one)
			}
		case map[string]any:
			if _, ok := v["replicas"]; ok {
				visit(where, v)
			}
			for key, more := range v {
				walk(where+"/"+key, more)
			}
		}
	}
	walk(o.GetKind()+"/"+o.GetName(), o.Object["spec"])
}

// retime moves the dates after which machines shall be replaced: what was in the
// past at now becomes past, what was to come stays to come.
func retime(objects []*unstructured.Unstructured, now, past time.Time) {
	var walk func(v any)
	walk = func(v any) {
		switch v := v.(type) {
		case []any:
			for _, one := range v {
				walk(one)
			}
		case map[string]any:
			if rollout, ok := v["rollout"].(map[string]any); ok && rollout["after"] != nil {
				at, err := time.Parse(time.RFC3339, rollout["after"].(string))
				if err != nil {
					panic(err)
				}
				moved := past
				if at.After(now) {
					moved = past.AddDate(1, 0, 0)
				}
				rollout["after"] = moved.UTC().Format(time.RFC3339)
			}
			for _, more := range v {
				walk(more)
			}
		}
	}
	for _, o := range objects {
		walk(o.Object)
	}
}
