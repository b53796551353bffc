// Package contract describes, as data, the contract between the Cluster API provider for Terraform
// (CAPTF) and a MachinePool module: the inputs that the controller's generated root module passes, the
// outputs that it reads, and the reserved names. Each contract version is one table.
package contract

import (
	"strings"

	"github.com/zclconf/go-cty/cty"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// Contract is one version of the contract for one role (kind of module).
type Contract struct {
	// Version is the value of captf_contract.
	Version string
	// Role is the value of --role.
	Role    string
	Inputs  []Input
	Outputs []Output
	// ReservedPrefix starts the input and output names that only the contract may use.
	ReservedPrefix string
	// Meta lists the meta-arguments of module blocks, which cannot be variable names.
	Meta []string
	// OtherRoles maps the inputs of other roles to their role. A pool never gets them.
	OtherRoles map[string]string
	// States are the allowed values of health.state and instances[*].state.
	States []string
	// AddressTypes are the allowed values of instances[*].addresses[*].type.
	AddressTypes []string
}

// Input is one variable that the generated root sets.
type Input struct {
	Name string
	// Written is the type as a module author writes it, Type the same parsed.
	Written string
	Type    cty.Type
	// Nullable says that the root may pass null.
	Nullable bool
	// Default says which default a module may give it.
	Default Default
	// Sensitive says that the module must mark it so.
	Sensitive bool
	// Identity is true if the value never changes during an object's life, so it cannot trigger a
	// rollout.
	Identity bool
}

// Default says which defaults are allowed.
type Default int

// The policies. The root always sets every input, so a default other than
// null only hides a mistake.
const (
	NoDefault Default = iota
	NullDefault
	NullOrEmptyDefault
)

// Output is one value that the controller reads.
type Output struct {
	Name string
	// Nullable says that null is a legal final value.
	Nullable bool
	// Skeleton is a placeholder expression for a module author to start from. It is empty if a made-up
	// value would do harm.
	Skeleton string
}

// Input finds an input by name.
func (c Contract) Input(name string) (Input, bool) {
	return lists.Find(c.Inputs, func(in Input) bool { return in.Name == name })
}

// Output finds an output by name.
func (c Contract) Output(name string) (Output, bool) {
	return lists.Find(c.Outputs, func(o Output) bool { return o.Name == name })
}

// Reserved reports whether only the contract may use the name.
func (c Contract) Reserved(name string) bool { return strings.HasPrefix(name, c.ReservedPrefix) }

// Scalar reports whether the root passes a single value.
func (i Input) Scalar() bool { return i.Type.IsPrimitiveType() }
