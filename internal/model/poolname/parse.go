// Package poolname parses the names by which users and reports refer to pools, so that every command
// accepts what another prints.
//
// A name is ambiguous. In shop/web, shop may be a namespace or a Cluster, and web may be an object or
// an entry of a Cluster's topology. Parse interprets it as kubectl would. Resolve then takes the most
// exact interpretation that matches an existing pool.
package poolname

import (
	"regexp"
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// These kinds select several kinds of pool.
const (
	Cluster         = "cluster"
	HostedCluster   = "hostedcluster"
	anyControlPlane = "controlplane"
)

// controlPlaneEntry is the name of a control plane among the pools of its Cluster.
const controlPlaneEntry = "control-plane"

// Ref refers to a pool, to the pools of a cluster, or to every pool of a kind. An empty field matches
// anything.
type Ref struct {
	// Text is the argument that the user wrote. It lacks the kind if that was a separate argument.
	Text string
	// Kind is in lower case.
	Kind                     string
	Namespace, Cluster, Name string
	// KindWord is the kind as it is spelled in Text. It may really be a namespace: NodePools usually
	// live in "clusters".
	KindWord string
	// Exact is true if no other interpretation may be tried.
	Exact bool

	// isEntryName is true if Name is the pool's name in its Cluster's topology, and not that of an
	// object.
	isEntryName bool
}

// shortKinds are the short names that the kinds have in kubectl.
var shortKinds = map[string]string{
	"np": "nodepool", "md": "machinedeployment", "mp": "machinepool", "kcp": "kubeadmcontrolplane", "cl": Cluster, "hc": HostedCluster,
}

// controlPlaneKindPattern matches the control plane kind of any provider. Unlike a name, a kind has no
// hyphen.
var controlPlaneKindPattern = regexp.MustCompile(`^[a-z0-9]*controlplane$`)

// IsControlPlaneKind reports whether a kind, in any case, is that of a control plane.
func IsControlPlaneKind(kind string) bool {
	return controlPlaneKindPattern.MatchString(strings.ToLower(kind))
}

// ParseKind parses a kind as kubectl does: short, singular or plural, with or without its group. The
// words "pools" and "all" give the empty kind.
func ParseKind(text string) (kind string, ok bool) {
	kind, group, _ := strings.Cut(strings.ToLower(text), ".")
	if group != "" && !strings.HasSuffix(group, ".io") {
		return "", false // This is a field, or a file such as clusters.yaml.
	}
	if long, short := shortKinds[kind]; short {
		return long, true
	}
	if kind == "pools" || kind == "all" {
		return "", true
	}

	kind = strings.TrimSuffix(kind, "s")
	known := slices.Contains([]string{"nodepool", "machinedeployment", "machinepool", Cluster, HostedCluster}, kind)
	return kind, known || IsControlPlaneKind(kind)
}

// ParseKinds parses a comma-separated list of kinds. It also accepts one of otherKinds, spelled
// exactly.
func ParseKinds(text string, otherKinds ...string) (kinds []string, ok bool) {
	if slices.Contains(otherKinds, text) {
		return []string{strings.ToLower(text)}, true
	}
	for word := range strings.SplitSeq(text, ",") {
		kind, ok := ParseKind(word)
		if !ok {
			return nil, false
		}
		kinds = append(kinds, kind)
	}
	return kinds, !strings.Contains(text, "/")
}

// Parse parses arguments of the form [KIND/][NAMESPACE/][CLUSTER/]NAME. KIND[,KIND...] may also be a
// separate argument, as in kubectl, or as pasted from a report:
//
//	mp                                                         every MachinePool
//	md shop-web pay-api                                        a leading kind applies to the names after it
//	MachineDeployment prod/shop-web NodePool clusters/workers  a later kind applies to one name
func Parse(args []string, otherKinds ...string) []Ref {
	words := splitWords(args)
	isKind := markKinds(words, otherKinds)
	anyKind := []string{""}

	var out []Ref
	kinds := anyKind
	for i, word := range words {
		if isKind[i] {
			kinds, _ = ParseKinds(word, otherKinds...)
			if i+1 >= len(words) || isKind[i+1] { // No name follows.
				out = append(out, allPoolsOf(kinds)...)
			}
			continue
		}

		for _, kind := range kinds {
			out = append(out, parseWithKind(kind, word))
		}
		if i > 1 && isKind[i-1] { // It follows a later kind.
			kinds = anyKind
		}
	}
	return out
}

// markKinds says for each word whether it is a list of kinds. A pool may be called "md", so after the first
// word a kind needs a capital letter, which no name has.
func markKinds(words, otherKinds []string) []bool {
	isKind := make([]bool, len(words))
	for i, word := range words {
		_, parses := ParseKinds(word, otherKinds...)
		isKind[i] = parses && (i == 0 || hasCapital(word))
	}
	return isKind
}

func hasCapital(word string) bool { return word != strings.ToLower(word) }

func allPoolsOf(kinds []string) []Ref {
	return lists.Map(kinds, func(kind string) Ref { return Ref{Text: kind, Kind: kind} })
}

// splitWords splits a single argument such as "MachineDeployment prod/web" into its kind and name.
func splitWords(args []string) []string {
	var words []string
	for _, arg := range args {
		arg = strings.ReplaceAll(arg, "control plane", controlPlaneEntry) // as in "shop/control plane"
		if kind, name, found := strings.Cut(arg, " "); found && hasCapital(kind) {
			words = append(words, kind, name)
		} else {
			words = append(words, arg)
		}
	}
	return words
}

// ParseName parses a single name that no separate kind precedes.
func ParseName(text string) Ref { return parseWithKind("", text) }

func parseWithKind(kind, text string) Ref {
	r := Ref{Text: text, Kind: kind}
	parts := strings.Split(text, "/")
	if named, ok := ParseKind(parts[0]); ok && kind == "" && len(parts) > 1 {
		r.Kind = named
		r.KindWord = parts[0]
		parts = parts[1:]
	}
	return r.withPath(parts)
}

// withPath returns the Ref with its fields set from [NAMESPACE/[CLUSTER/]]NAME.
func (r Ref) withPath(parts []string) Ref {
	if len(parts) > 1 {
		r.Namespace = parts[0]
		parts = parts[1:]
	}
	if len(parts) > 1 {
		r.Cluster = parts[0]
		parts = parts[1:]
	}
	r.Name = strings.Join(parts, "/")
	return r
}
