package kinds

import (
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
)

// Inputs finds the objects that machines depend on although no pool refers to them as such: the
// servers of a bare-metal provider, what makes a Secret for nodes, and what a product names.
type Inputs struct {
	// hosts has the kinds of hosts whose provider is in use.
	hosts       map[model.GroupKind]bool
	nodeContent map[model.Reference]bool
	// ofProducts has the links of products by the name that they hold.
	ofProducts map[string][]productLink
}

type productLink struct {
	Link
	from model.Reference
}

// HostsMachines is the relation of a BareMetalHost or Agent.
const HostsMachines = "a machine may run on it"

// NewInputs collects what some objects depend on.
func NewInputs(users []*model.Object) *Inputs {
	in := &Inputs{hosts: map[model.GroupKind]bool{}, nodeContent: map[model.Reference]bool{}, ofProducts: map[string][]productLink{}}
	for _, o := range users {
		for host := range hostProviders {
			in.hosts[host] = in.hosts[host] || usesHosts(o, host)
		}
		if o.Group() == HyperShift {
			for _, ref := range NodeContent(o) {
				in.nodeContent[ref] = true
			}
		}
		if RoleOf(o.GroupKind()) == Product {
			for _, link := range productInputs(o) {
				in.ofProducts[link.Name] = append(in.ofProducts[link.Name], productLink{link, o.Reference()})
			}
		}
	}
	return in
}

// HostKinds lists the kinds of hosts whose provider is in use.
func (in *Inputs) HostKinds() []model.GroupKind {
	var out []model.GroupKind
	for gk, used := range in.hosts {
		if used {
			out = append(out, gk)
		}
	}
	return out
}

// Relation says why an object is machine-related, "" if it is none of these inputs. Made is the
// Secret that a controller makes of the object, or else the object itself.
func (in *Inputs) Relation(ref, made model.Reference) string {
	if in.hosts[ref.GroupKind] {
		return HostsMachines
	}
	if made != ref && in.nodeContent[made] {
		return "it makes Secret " + made.Name + ", whose content reaches the nodes of a NodePool"
	}
	for _, link := range in.ofProducts[made.Name] {
		inReach := made.Namespace == link.from.Namespace || made.Namespace == ""
		if inReach && link.Names(made) && link.from != ref {
			return link.from.Kind + " " + link.from.Name + " names it"
		}
	}
	return ""
}
