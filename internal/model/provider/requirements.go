package provider

import (
	_ "embed" // for requirements.yaml
	"slices"
	"sync"

	"sigs.k8s.io/yaml"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/embedded"
)

// requirementsFile is requirements.yaml: what a new machine needs besides its templates.
type requirementsFile struct {
	Content   []contentSource `json:"content"`
	Variables variablesFrom   `json:"variables"`
	// Surges is keyed by the kind of a control plane, and Claims by the kind of a machine template.
	Surges map[string]Surge  `json:"surges"`
	Claims map[string]Claims `json:"claims"`
}

// contentSource says which Secrets and ConfigMaps the bootstrap data of some kinds is made from.
// For example:
//
//	kinds: {KubeadmConfig: "", KubeadmControlPlane: kubeadmConfigSpec}
//	references:
//	- {field: files.*.contentFrom.secret, kind: Secret}
type contentSource struct {
	// Kinds maps each kind to the field at which its references start, if any.
	Kinds      map[string]string `json:"kinds"`
	References []struct {
		// Field is a name, or a map with a name and perhaps a key and a namespace.
		Field string `json:"field"`
		Kind  string `json:"kind"`
		// Keys are those that the provider requires, where the reference names none.
		Keys []string `json:"keys"`
	} `json:"references"`
}

// Surge says how a control plane can be made to delete an old machine before it creates a new one.
type Surge struct {
	// Fields are the same setting in several API versions. There are none if it always creates first.
	Fields []string `json:"fields"`
	Value  string   `json:"value"`
}

// Claims says which hosts and IP addresses each machine of a template needs. A rollout hangs if none is
// free for the first new machine. For a VSphereMachineTemplate, it is:
//
//	addresses: [network.devices.*.addressesFromPools.*]
type Claims struct {
	// HostSelector is the field that selects hosts, which are of HostKind. Without it, a machine needs none.
	HostSelector string `json:"hostSelector"`
	HostKind     string `json:"hostKind"`
	// Addresses are references to IP pools. A bare name, or one without a kind, means an IPPool of Metal3.
	Addresses []string `json:"addresses"`
	// Via is a field that names another object of the same API group. Addresses are then fields of that object.
	// A Metal3MachineTemplate, for example, has them in the Metal3DataTemplate that dataTemplate names.
	Via struct {
		Field string `json:"field"`
		Kind  string `json:"kind"`
	} `json:"via"`
	// OncePerPool is true if several references to a pool share one address.
	OncePerPool bool `json:"oncePerPool"`
	// ClusterPools are IP pools that the provider makes from the Cluster's infrastructure. Each machine takes one address.
	ClusterPools []ClusterAddresses `json:"ofCluster"`
}

// ClusterAddresses is a field of an infrastructure cluster that has the spec of an InClusterIPPool.
type ClusterAddresses struct {
	Kind  string `json:"kind"`
	Field string `json:"field"`
	// Suffix is appended to the infrastructure cluster's name to give the IP pool's name.
	Suffix string `json:"suffix"`
	// Unless is a field that, if set, lets machines use other IP pools, so that this one is not counted.
	Unless string `json:"unless"`
}

//go:embed requirements.yaml
var requirementsText []byte

var requirements = sync.OnceValue(func() (file requirementsFile) {
	if err := yaml.UnmarshalStrict(requirementsText, &file); err != nil {
		panic(err) // the file is embedded, and the tests load it
	}
	return embedded.MustHaveEntries("requirements.yaml", file)
})

// SurgeOf returns the surge setting of a control plane kind.
func SurgeOf(kind string) (_ Surge, described bool) {
	surge, described := requirements().Surges[kind]
	return surge, described
}

// Setting returns the setting as a user writes it, such as "maxSurge: 0". It is empty if there is no
// such setting.
func (s Surge) Setting() string {
	if len(s.Fields) == 0 {
		return ""
	}
	steps := splitField(s.Fields[0])
	return steps[len(steps)-1] + ": " + s.Value
}

// ClaimsOf returns the hosts and IP addresses that the machines of a template kind need.
func ClaimsOf(kind string) (_ Claims, described bool) {
	claims, described := requirements().Claims[kind]
	return claims, described
}

// DefinesAddresses reports whether a kind of infrastructure cluster has IP pools in its spec.
func DefinesAddresses(kind string) bool {
	for _, claims := range requirements().Claims {
		if slices.ContainsFunc(claims.ClusterPools, func(a ClusterAddresses) bool { return a.Kind == kind }) {
			return true
		}
	}
	return false
}

// PoolReference names an IP pool. Kind is empty for an IPPool of Metal3.
type PoolReference struct{ Kind, Name string }

// PoolReferences returns the IP pool of each address that a machine takes. read reads the template, or
// the object that Via names.
func (c Claims) PoolReferences(read Reader) []PoolReference {
	spec := "spec.template.spec"
	if c.Via.Kind != "" {
		spec = "spec" // a Metal3DataTemplate is no template in the sense of Cluster API
	}

	var out []PoolReference
	for _, field := range c.Addresses {
		for _, found := range valuesAt(read, spec+"."+field) {
			ref := PoolReference{Kind: stringAt(found.value, "kind"), Name: found.name()}
			if ref.Kind == "IPPool" {
				ref.Kind = ""
			}
			if ref.Name == "" || c.OncePerPool && slices.Contains(out, ref) {
				continue
			}
			out = append(out, ref)
		}
	}
	return out
}
