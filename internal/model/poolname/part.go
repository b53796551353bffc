package poolname

import "strings"

// A user can name an object of these kinds to select the pool that it belongs to.
const (
	Machine = "Machine"
	Secret  = "Secret"
)

// Part names a Machine or a Secret.
type Part struct {
	Kind, Namespace, Name string
	// Words are the arguments that the part was parsed from. If they also name a pool, the pool wins:
	// machines/web may be the pool web in the namespace machines.
	Words []string
}

var partKinds = map[string]string{
	"ma": Machine, "machine": Machine, "machines": Machine,
	"machine.cluster.x-k8s.io": Machine, "machines.cluster.x-k8s.io": Machine,
	"secret": Secret, "secrets": Secret,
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
