package render

import (
	"cmp"
	"path"
	"slices"
	"strings"
	"sync"

	"k8s.io/client-go/kubernetes/scheme"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/kinds"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// NoteUnreadable records the name of a file or object with values that cannot be read.
func (r *Recipe) NoteUnreadable(name string) {
	if strings.Contains(name, "://") {
		name = URLTitle(name)
	}
	r.unreadable = append(r.unreadable, name)
}

// URLTitle is the last element of a URL's path, which holds no credentials.
func URLTitle(url string) string {
	address, _, _ := strings.Cut(url, "?")
	name := path.Base(address)
	return name[strings.LastIndexByte(name, '@')+1:]
}

// Unreadable names the first few files or objects with unreadable values, for Gap.Detail.
func (r *Recipe) Unreadable() string {
	return lists.JoinAtMost(lists.Distinct(r.unreadable), 2)
}

// HiddenInput records values that the render cannot see, such as encrypted ones. fingerprint changes
// with them. If the unit can make machines, or objects that a pool reads, it gets a gap (an unrendered
// part) that leaves the output usable, but needs an approval when the fingerprint changes.
func (r *Recipe) HiddenInput(reason, fingerprint string) {
	r.AddStep(func(out *Output) {
		content := out.Content()
		if !r.Remote {
			content |= r.Content
		}
		gap := ReviewGap(reason)
		gap.Extent = OnlyFields
		gap.Detail = r.Unreadable()
		gap.Digests.Inputs = manifest.Hash(fingerprint)
		mayMakeMachines := out.Unbounded || content.Has(manifest.Clusters|manifest.Machines|manifest.Definitions)
		if mayMakeMachines {
			out.Gaps = append(out.Gaps, gap)
			return
		}

		// An add-on matters only through the objects that a pool may refer to.
		gap.Extent, gap.Listed = OnlyListed, out.linksToTemplatedObjects()
		for _, other := range out.Gaps {
			gap.Assumption = cmp.Or(gap.Assumption, other.Assumption)
		}
		if len(gap.Listed) > 0 || gap.Assumption != "" {
			out.Gaps = append(out.Gaps, gap)
		}
	})
}

// untracedTokens returns a fingerprint of the unreadable (opaque) fields of the unit's Flux or Argo CD
// object. It omits ciphertext in a HelmRelease's values, since rendering traces which fields that reaches.
func (r *Recipe) untracedTokens() string {
	def := r.node.definition
	if def.GroupKind() != manifest.HelmRelease || r.lastChart() == nil {
		return def.Tokens()
	}

	untraced := Object{Object: def.Object}
	for _, field := range def.Opaque {
		keys := manifest.SplitPath(field.Field)
		amongValues := len(keys) > 2 && slices.Equal(keys[:2], []string{"spec", "values"})
		isCiphertext := field.Encrypted && field.Variable == ""
		if !amongValues || !isCiphertext {
			untraced.Opaque = append(untraced.Opaque, field)
		}
	}
	return "definition" + untraced.Tokens()
}

// linksToTemplatedObjects lists the objects from chart templates that a pool may refer to, or whose
// kind the setting machineKinds may name. It includes those that only the gaps may contain.
func (out *Output) linksToTemplatedObjects() []kinds.Link {
	var links []kinds.Link
	for _, o := range out.Objects {
		switch gk := o.GroupKind(); {
		case o.Origin.Template == "":
			continue
		case manifest.ContentOf(gk) == manifest.Values:
			links = append(links, o.Link())
			if o.hasHiddenName() {
				links = append(links, kinds.Link{Kind: o.Link().Kind, Name: ComputedName})
			}
		case IsUnknownCustomKind(gk):
			links = append(links, kinds.Link{Group: gk.Group, Kind: gk.Kind, Name: o.Name})
		}
	}
	for _, unrendered := range out.Gaps {
		links = append(links, lists.Filter(unrendered.Listed, func(l kinds.Link) bool { return l.Group != "" || l.Name == ComputedName })...)
	}
	return links
}

// hasHiddenName reports whether a value that cannot be seen is a part of the name.
func (o *Object) hasHiddenName() bool {
	return slices.ContainsFunc(o.Opaque, func(field Opaque) bool { return field.Field == "metadata.name" && !field.Assumed })
}

// ComputedName is a wildcard for a name that depends on hidden values. No real object has this name.
const ComputedName = "?"

// Link names a ConfigMap, Secret or Namespace as a pool would refer to it.
func (o *Object) Link() kinds.Link {
	if manifest.MakesSecret(o.GroupKind()) {
		return kinds.Link{Kind: manifest.Secret.Kind, Name: cmp.Or(o.Find("spec", "target", "name").Text(), o.Name)}
	}
	return kinds.Link{Kind: o.Kind, Name: o.Name}
}

// AnyCustomKind is a link that matches every kind of the setting machineKinds, but no object by name.
var AnyCustomKind = kinds.Link{Name: ComputedName}

// IsUnknownCustomKind reports whether a kind is a custom resource that this program does not know. Only
// the setting machineKinds can relate it to machines.
func IsUnknownCustomKind(gk model.GroupKind) bool {
	switch {
	case kinds.RoleOf(gk) != kinds.Unrelated, manifest.ContentOf(gk) != 0:
		return false
	case gk == manifest.CRD, BuiltInGroup(gk.Group), BuiltInKind(gk.Kind):
		return false
	}
	return true
}

var builtInKinds = sync.OnceValue(func() (all []model.GroupKind) {
	for gvk := range scheme.Scheme.AllKnownTypes() {
		if !kinds.IsMachineAPIGroup(gvk.Group) {
			all = append(all, model.GroupKind{Group: gvk.Group, Kind: gvk.Kind})
		}
	}
	return all
})

// BuiltInKind reports whether Kubernetes itself has a kind of that name.
func BuiltInKind(kind string) bool {
	return slices.ContainsFunc(builtInKinds(), func(gk model.GroupKind) bool { return gk.Kind == kind })
}

// BuiltInGroup reports whether an API group is one of Kubernetes itself.
func BuiltInGroup(group string) bool {
	return slices.ContainsFunc(builtInKinds(), func(gk model.GroupKind) bool { return gk.Group == group })
}
