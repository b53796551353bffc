package render

import (
	"bytes"
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/shortcut"
)

var kindsWithPodSpec = []model.GroupKind{
	{Group: "apps", Kind: "Deployment"},
	{Group: "apps", Kind: "StatefulSet"},
	{Group: "apps", Kind: "DaemonSet"},
	{Group: "batch", Kind: "Job"},
	{Group: "batch", Kind: "CronJob"},
	{Kind: "Pod"},
}

// Workloads has the files of some units in which a Deployment or the like may read a ConfigMap or Secret. It keeps
// their text, because Unit.Objects omits workloads.
type Workloads struct{ files []*workloadFile }

type workloadFile struct {
	fileInGraph
	text []byte
	// units are those that read the file.
	units []*Unit
}

type fileInGraph struct {
	graph *Graph
	name  string
}

// FindWorkloads reads each file of the units once.
func FindWorkloads(units []*Unit) Workloads {
	var found Workloads
	seen := map[fileInGraph]*workloadFile{}
	for _, u := range units {
		g := u.Graph()
		if g == nil || g.Remote == nil || g.Remote.Cluster.ParserFor == nil {
			continue
		}
		for _, name := range u.node.inputFiles {
			key := fileInGraph{g, name}
			if seen[key] == nil {
				seen[key] = &workloadFile{fileInGraph: key}
				if text, err := g.Tree.ReadFile(name); err == nil && mayHavePodReference(text) {
					seen[key].text = text
					found.files = append(found.files, seen[key])
				}
			}
			seen[key].units = append(seen[key].units, u)
		}
	}
	return found
}

// mayHavePodReference is false only for a text that has none of podReferenceFields.
func mayHavePodReference(text []byte) bool {
	for _, fields := range podReferenceFields {
		if slices.ContainsFunc(fields, func(field string) bool { return bytes.Contains(text, []byte(field)) }) {
			return true
		}
	}
	return !shortcut.Allowed()
}

// AnyReads reports whether a workload in one of the selected units mounts a ConfigMap or Secret, or takes variables
// from it.
func (w Workloads) AnyReads(ref model.Reference, selects func(*Unit) bool) bool {
	name := []byte(ref.Name)
	return slices.ContainsFunc(w.files, func(f *workloadFile) bool {
		return bytes.Contains(f.text, name) && slices.ContainsFunc(f.units, selects) && f.hasWorkloadThatReads(ref)
	})
}

func (f *workloadFile) hasWorkloadThatReads(ref model.Reference) bool {
	reads := func(o *model.Object) bool {
		mayShareNamespace := o.Namespace == "" || o.Namespace == ref.Namespace
		return slices.Contains(kindsWithPodSpec, o.GroupKind()) && mayShareNamespace && podSpecReads(o.Find("spec"), ref)
	}
	return slices.ContainsFunc(kindsWithPodSpec, func(kind model.GroupKind) bool {
		parse := f.graph.Remote.Cluster.ParserFor(kind)
		return slices.ContainsFunc(parse(f.name, f.text, manifest.WithoutPositions).Objects, reads)
	})
}

// podReferenceFields are the fields with which a pod names an object of each kind.
var podReferenceFields = map[model.GroupKind][]string{
	manifest.ConfigMap: {"configMap", "configMapRef", "configMapKeyRef"},
	manifest.Secret:    {"secret", "secretRef", "secretKeyRef"},
}

// podSpecReads searches v, which contains the spec of a pod at any depth.
func podSpecReads(v model.Value, ref model.Reference) bool {
	return v.Any(func(key string, field model.Value) bool {
		hasName := field.Find("name").Text() == ref.Name || field.Find("secretName").Text() == ref.Name
		return hasName && slices.Contains(podReferenceFields[ref.GroupKind], key)
	})
}
