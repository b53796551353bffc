package poolname

import (
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// A user can name an object of these kinds to select the pool that it belongs to.
const (
	Machine = "Machine"
	Node    = "Node"
	Secret  = "Secret"
)

// Part names a Machine, a Node or a Secret.
type Part struct {
	Kind, Namespace, Name string
	// Words are the arguments that the part was parsed from. If they also name a pool, the pool wins:
	// machines/web may be the pool web in the namespace machines.
	Words []string
}

var partKinds = map[string]string{
	"ma": Machine, "machine": Machine, "machines": Machine,
	"machine.cluster.x-k8s.io": Machine, "machines.cluster.x-k8s.io": Machine,
	"no": Node, "node": Node, "nodes": Node,
	"secret": Secret, "secrets": Secret,
}

// PartKind returns the kind of part that a word such as "nodes" names, or "".
func PartKind(word string) string { return partKinds[strings.ToLower(word)] }

// Matches reports whether an object has the part's name. Nodes are in the workload cluster, so a Node matches
// the Machine or MachinePool that refers to it.
func (p Part) Matches(o *model.Object) bool {
	if p.Kind == Node {
		return slices.Contains(NodesOf(o), p.Name)
	}
	return o.Name == p.Name
}

// SimilarNodes returns the Nodes of a Machine or MachinePool whose names differ from that of a Node part only in
// case or by a domain. Alerts often say ip-10-0-5-28 for ip-10-0-5-28.ec2.internal. A small edit distance
// would mean nothing, because a neighbouring address is another machine.
func (p Part) SimilarNodes(o *model.Object) []string {
	if p.Kind != Node {
		return nil
	}
	wanted := strings.ToLower(p.Name)
	return lists.Filter(NodesOf(o), func(name string) bool {
		return name == wanted || strings.HasPrefix(name, wanted+".") || strings.HasPrefix(wanted, name+".")
	})
}

// Resembles reports whether an object matches the part, or has a similar Node.
func (p Part) Resembles(o *model.Object) bool { return p.Matches(o) || len(p.SimilarNodes(o)) > 0 }

// NodesOf returns the names of the Nodes of a Machine or MachinePool.
func NodesOf(o *model.Object) []string {
	refs := slices.Concat([]model.Value{o.Find("status", "nodeRef")}, o.Find("status", "nodeRefs").Items())
	return lists.FilterMap(refs, func(ref model.Value) (string, bool) {
		name := ref.Find("name").Text()
		return name, name != ""
	})
}

// Parts parses the arguments of the forms KIND/[NAMESPACE/]NAME and KIND [NAMESPACE/]NAME...
func Parts(args []string) []Part {
	words := splitWords(args)

	var parts []Part
	for i, word := range words {
		if kind, known := partKinds[strings.ToLower(words[0])]; known && i > 0 {
			parts = append(parts, newPart(kind, word, words[0], word))
			continue
		}

		first, rest, _ := strings.Cut(word, "/")
		if kind, known := partKinds[strings.ToLower(first)]; known && rest != "" {
			parts = append(parts, newPart(kind, rest, word))
		}
	}
	return parts
}

func newPart(kind, name string, words ...string) Part {
	part := Part{Kind: kind, Name: name, Words: words}
	if namespace, localName, qualified := strings.Cut(name, "/"); qualified {
		part.Namespace = namespace
		part.Name = localName
	}
	return part
}
