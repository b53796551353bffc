package kinds

import (
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/wellknown"
)

// IndirectInputs recognizes objects that machines depend on, although no pool refers to them directly:
//   - the servers of a bare-metal provider
//   - a SealedSecret or ExternalSecret whose Secret reaches the nodes of a NodePool
//   - objects named by a product that is built on Cluster API, such as k0rdent or Rancher
type IndirectInputs struct {
	// hostKindInUse is true for a kind such as BareMetalHost if some object uses its provider.
	hostKindInUse map[model.GroupKind]bool
	// reachesNodes has the Secrets and ConfigMaps whose content HyperShift puts on nodes.
	reachesNodes map[model.Reference]bool
	// productLinksByName is indexed by the name of the link's target.
	productLinksByName map[string][]productLink
}

// productLink is a reference in an object of a product, such as that from a k0rdent ClusterDeployment to
// its template.
type productLink struct {
	from model.Reference
	// target is a pattern, because such a reference often gives only a name.
	target Link
}

func (l productLink) refersTo(ref model.Reference) bool {
	isClusterScoped := ref.Namespace == ""
	return (isClusterScoped || ref.Namespace == l.from.Namespace) && l.target.Names(ref)
}

const hostReason = "a machine may run on this host"

// NewIndirectInputs collects what the objects depend on.
func NewIndirectInputs(objects []*model.Object) *IndirectInputs {
	in := &IndirectInputs{hostKindInUse: map[model.GroupKind]bool{}, reachesNodes: map[model.Reference]bool{}, productLinksByName: map[string][]productLink{}}
	for _, o := range objects {
		for host := range hostProviders {
			in.hostKindInUse[host] = in.hostKindInUse[host] || usesHosts(o, host)
		}
		if o.Group() == wellknown.HyperShiftGroup {
			for _, ref := range NodeContent(o) {
				in.reachesNodes[ref] = true
			}
		}
		if RoleOf(o.GroupKind()) == Product {
			for _, link := range productInputs(o) {
				in.productLinksByName[link.Name] = append(in.productLinksByName[link.Name], productLink{from: o.Reference(), target: link})
			}
		}
	}
	return in
}

// HostKinds lists the kinds of hosts whose provider is in use.
func (in *IndirectInputs) HostKinds() []model.GroupKind {
	var out []model.GroupKind
	for gk, used := range in.hostKindInUse {
		if used {
			out = append(out, gk)
		}
	}
	return out
}

// WhyMachineRelated says why an object can affect machines, or returns "" if it is none of these
// inputs. resulting is the Secret that a controller creates from the object, or else the object itself.
func (in *IndirectInputs) WhyMachineRelated(ref, resulting model.Reference) string {
	if in.hostKindInUse[ref.GroupKind] {
		return hostReason
	}
	if resulting != ref && in.reachesNodes[resulting] { // Another name means that it makes a Secret.
		return "a controller turns this object into Secret " + resulting.Name + ", whose content reaches the nodes of a NodePool"
	}
	for _, link := range in.productLinksByName[resulting.Name] {
		if link.refersTo(resulting) && link.from != ref {
			return link.from.Kind + " " + link.from.Name + " names it"
		}
	}
	return ""
}
