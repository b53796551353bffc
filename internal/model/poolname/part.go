package poolname

import "strings"

// The kinds of the objects that stand for their pool.
const (
	Machine = "Machine"
	Secret  = "Secret"
)

// Part names a Machine or a Secret.
type Part struct {
	Kind, Namespace, Name string
	// Words are the arguments that it was read from. They can also name pools, which wins:
	// machines/web may be the pool web in the namespace machines.
	Words []string
}

var partKinds = map[string]string{
	"ma": Machine, "machine": Machine, "machines": Machine,
	"machine.cluster.x-k8s.io": Machine, "machines.cluster.x-k8s.io": Machine,
	"secret": Secret, "secrets": Secret,
}

// Parts reads the arguments of the forms KIND/[NAMESPACE/]NAME and KIND [NAMESPACE/]NAME...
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
	if namespace, own, qualified := strings.Cut(name, "/"); qualified {
		part.Namespace = namespace
		part.Name = own
	}
	return part
}
