package tree

import (
	"cmp"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/provider"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/wellknown"
)

// ClusterAPIKind returns a kind of Cluster API's core group.
func ClusterAPIKind(kind string) model.GroupKind {
	return model.GroupKind{Group: wellknown.ClusterAPIGroup, Kind: kind}
}

// parseReference parses a reference in the namespace of from. It is zero if it has no name.
func parseReference(from *Object, v model.Value) model.Reference {
	return referenceIfNamed(model.RefKind(v), from.Namespace, v.Find("name").Text())
}

func referenceIfNamed(kind model.GroupKind, namespace, name string) model.Reference {
	if name == "" {
		return model.Reference{}
	}
	return model.Reference{GroupKind: kind, Namespace: namespace, Name: name}
}

// linkReference follows a provider.Link, which says how one provider's kind refers to another. A
// reference to owned objects has no name.
func linkReference(from *Object, link provider.Link) model.Reference {
	kind := targetOf(link)
	field := from.Find(link.Ref...)

	switch {
	case link.Owned:
		return model.Reference{GroupKind: kind, Namespace: from.Namespace}
	case len(link.Ref) == 0: // the target has the same name
		return referenceIfNamed(kind, from.Namespace, from.Name)
	case field.IsMap():
		return referenceIfNamed(kind, cmp.Or(field.Find("namespace").Text(), from.Namespace), field.Find("name").Text())
	}

	// The field has the form NAMESPACE/NAME.
	namespace, name, _ := strings.Cut(field.Text(), "/")
	return referenceIfNamed(kind, namespace, name)
}

func classReference(cluster *Object) model.Reference {
	topology := cluster.Find("spec", "topology")
	namespace := cmp.Or(topology.Find("classRef", "namespace").Text(), topology.Find("classNamespace").Text(), cluster.Namespace)
	name := cmp.Or(topology.Find("classRef", "name").Text(), topology.Find("class").Text())
	return referenceIfNamed(ClusterAPIKind("ClusterClass"), namespace, name)
}
