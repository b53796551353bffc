package explainrun

import (
	"cmp"
	"strings"

	"sigs.k8s.io/kustomize/kyaml/yaml"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/kinds"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/wellknown"
)

// withTopologyPools adds a placeholder for each pool that a Cluster's topology has yet to create. The
// real pools get names with a random suffix, and their templates from the ClusterClass.
func withTopologyPools(s *model.Snapshot) *model.Snapshot {
	clustersWithPools := map[model.Reference]bool{}
	for _, o := range s.List(model.MachineDeploymentKind, "") {
		if _, owned := o.Label(wellknown.TopologyOwnedLabel); owned {
			clustersWithPools[model.Reference{GroupKind: model.ClusterKind, Namespace: o.Namespace, Name: o.Find("spec", "clusterName").Text()}] = true
		}
	}

	var placeholders []*model.Object
	for _, cluster := range s.List(model.ClusterKind, "") {
		topology := cluster.Find("spec", "topology")
		hasPools := clustersWithPools[cluster.Reference()] || cluster.Find("spec", "controlPlaneRef").Exists()
		isManifest := cluster.Rendered()
		if !topology.IsMap() || hasPools || !isManifest {
			continue
		}

		placeholders = append(placeholders, placeholderPool(cluster, controlPlaneKind(s, cluster), topology.Find("controlPlane"), ""))
		for _, workers := range model.WorkerLists {
			for _, entry := range topology.Find("workers", workers.Field).Items() {
				placeholders = append(placeholders, placeholderPool(cluster, workers.Kind, entry, workers.NameLabel))
			}
		}
	}
	if len(placeholders) == 0 {
		return s
	}
	return s.With(placeholders...)
}

// controlPlaneKind returns the kind that the ClusterClass uses, or ControlPlane if the input lacks the class.
func controlPlaneKind(s *model.Snapshot, cluster *model.Object) model.GroupKind {
	gk := model.GroupKind{Group: model.KubeadmControlPlaneKind.Group, Kind: "ControlPlane"}
	ref := model.ClassOf(cluster)
	if class, ok := s.Get(ref.GroupKind, ref.Namespace, ref.Name); ok {
		controlPlane := class.Find("spec", "controlPlane")
		kind := strings.TrimSuffix(cmp.Or(controlPlane.Find("templateRef", "kind").Text(), controlPlane.Find("ref", "kind").Text()), "Template")
		if kinds.NamedLikeControlPlane(kind) {
			gk.Kind = kind
		}
	}
	return gk
}

// placeholderPool builds a minimal pool from a topology entry. entryLabel is empty for the control plane.
func placeholderPool(cluster *model.Object, gk model.GroupKind, entry model.Value, entryLabel string) *model.Object {
	version := entry.Find("version")
	if !version.Exists() {
		version = cluster.Find("spec", "topology", "version")
	}

	name := cluster.Name
	labels := mapping(mapEntry{wellknown.TopologyOwnedLabel, scalar("")}, mapEntry{wellknown.ClusterNameLabel, scalar(cluster.Name)})
	spec := mapping(
		mapEntry{"clusterName", scalar(cluster.Name)}, mapEntry{"replicas", entry.Find("replicas").Node()},
		mapEntry{"rollout", entry.Find("rollout").Node()}, mapEntry{"strategy", entry.Find("strategy").Node()},
	)
	if entryLabel == "" {
		spec.Content = append(spec.Content, scalar("version"), scalar(version.Text()))
	} else {
		name += "-" + entry.Find("name").Text()
		labels.Content = append(labels.Content, scalar(entryLabel), scalar(entry.Find("name").Text()))
		spec.Content = append(spec.Content, scalar("template"), mapping(mapEntry{"spec", mapping(mapEntry{"version", scalar(version.Text())})}))
	}

	metadata := mapping(
		mapEntry{"name", scalar(name)}, mapEntry{"namespace", scalar(cluster.Namespace)},
		mapEntry{"labels", labels}, mapEntry{"annotations", entry.Find("metadata", "annotations").Node()},
	)
	root := mapping(mapEntry{"apiVersion", scalar(gk.Group + "/" + cluster.Version())}, mapEntry{"kind", scalar(gk.Kind)}, mapEntry{"metadata", metadata}, mapEntry{"spec", spec})
	root.Line = cmp.Or(entry.Line(), cluster.Line())
	root.Column = cmp.Or(entry.Column(), cluster.Column())
	return model.NewObject(root, cluster.Origin)
}

type mapEntry struct {
	key   string
	value *yaml.Node
}

// mapping builds a YAML map, without the fields that have no value.
func mapping(fields ...mapEntry) *yaml.Node {
	node := &yaml.Node{Kind: yaml.MappingNode, Tag: yaml.NodeTagMap}
	for _, f := range fields {
		if f.value != nil {
			node.Content = append(node.Content, scalar(f.key), f.value)
		}
	}
	return node
}

func scalar(value string) *yaml.Node {
	return &yaml.Node{Kind: yaml.ScalarNode, Tag: yaml.NodeTagString, Value: value, Style: yaml.DoubleQuotedStyle}
}
