package kinds

import (
	"cmp"
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/wellknown"
)

// Link is a pattern for the objects that a configuration refers to. An empty field matches anything, so
// a label selector becomes a Link without a name.
type Link struct{ Group, Kind, Name string }

// AnyName stands for a name that cannot be computed.
const AnyName = ""

// HasKind reports whether the link matches the kind.
func (l Link) HasKind(gk model.GroupKind) bool {
	return matchesOrEmpty(l.Group, gk.Group) && matchesOrEmpty(l.Kind, gk.Kind)
}

// Names reports whether the link matches an object. It ignores the namespace, since tools disagree on
// its default.
func (l Link) Names(ref model.Reference) bool {
	return l.HasKind(ref.GroupKind) && matchesOrEmpty(l.Name, ref.Name)
}

// HasMachines reports whether the objects of a kind are pools or clusters, including those of a product such as
// EKS Anywhere and of the setting machineKinds.
func HasMachines(gk model.GroupKind, machineKinds []Link) bool {
	return OwnsMachines(gk) || RoleOf(gk) == Product || AnyHasKind(machineKinds, gk)
}

// AnyHasKind reports whether any of the links matches the kind.
func AnyHasKind(links []Link, gk model.GroupKind) bool {
	return slices.ContainsFunc(links, func(l Link) bool { return l.HasKind(gk) })
}

// ParseKind reads "Kind.group", as kubectl writes a kind.
func ParseKind(text string) Link {
	kind, group, _ := strings.Cut(text, ".")
	return Link{Group: group, Kind: kind}
}

func matchesOrEmpty(pattern, value string) bool { return pattern == "" || pattern == value }

// impliedKinds has the kind for each field whose references do not state one.
var impliedKinds = map[string]string{
	"configMapKeyRef": "ConfigMap",
	"secretKeyRef":    "Secret",
	"inputsFrom":      "ResourceSetInputProvider",
}

// orderingFields name objects that are waited for, and not read.
var orderingFields = []string{"dependsOn", "dependencies", "healthChecks"}

// Links returns the objects on which the output of a tool such as Crossplane or kro may depend. That output
// cannot be rendered here, so an edit of any of them may change it. They are the instances of the kinds
// that the tool's configuration defines, and the objects that it refers to.
func Links(config model.Value) []Link {
	return slices.Concat(definedKinds(config), references("", config))
}

// definedKinds returns the kinds that a Crossplane Composition or a kro ResourceGraphDefinition defines.
func definedKinds(spec model.Value) []Link {
	if group := model.RefKind(spec.Find("compositeTypeRef")).Group; group != "" {
		// A claim has another kind in the same group, so the whole group matches.
		return []Link{{Group: group}}
	}
	if schema := spec.Find("schema"); schema.Find("kind").Text() != "" {
		return []Link{{Group: cmp.Or(schema.Find("group").Text(), wellknown.KroGroup), Kind: schema.Find("kind").Text()}}
	}
	return nil
}

// references returns a link for each value at or below v that has a kind, and a name or selector. field
// is the key of v, so that `secretKeyRef: {name: db}` yields a link to the Secret db.
func references(field string, v model.Value) []Link {
	var out []Link
	kind, name := cmp.Or(v.Find("kind").Text(), impliedKinds[field]), v.Find("name").Text()
	if kind != "" && (name != "" || v.Find("selector").Exists()) {
		out = append(out, Link{Group: model.RefKind(v).Group, Kind: kind, Name: name})
	}
	for key, inner := range v.Fields() {
		if !slices.Contains(orderingFields, key) {
			out = append(out, references(key, inner)...)
		}
	}
	for _, item := range v.Items() {
		out = append(out, references(field, item)...)
	}
	return out
}
