package module

import (
	"slices"
	"sync"

	"github.com/hashicorp/hcl/v2"
	"github.com/hashicorp/hcl/v2/ext/typeexpr"
	"github.com/hashicorp/hcl/v2/hclsyntax"
	"github.com/zclconf/go-cty/cty"
)

// MetaArguments are handled by Terraform itself, not by the provider.
var MetaArguments = []string{"count", "for_each", "provider", "depends_on", "lifecycle", "provisioner", "connection"}

// Module is one module directory as a runtime reads it, override files merged.
// It is immutable once loaded, shared by every call of the same directory, and
// must not be copied.
type Module struct {
	// Tree and Dir say where it came from; Dir is relative to the tree.
	Tree *Tree
	Dir  string
	// Runtime is the runtime whose rules selected the files.
	Runtime Runtime
	// Files that were read, sorted by path.
	Files []*File

	Variables []*Variable
	Locals    []*Local
	Outputs   []*Output
	// Resources holds the managed resources, Data the data sources, and Ephemerals the ephemeral
	// resources.
	Resources  []*Resource
	Data       []*Resource
	Ephemerals []*Resource
	Calls      []*Call
	Providers  []*Provider
	Settings   Settings
	Imports    []*hclsyntax.Block
	// Duplicates are the addresses that are declared twice. The first declaration is used.
	Duplicates []Duplicate

	variables map[string]*Variable
	locals    map[string]*Local
	// dependencyCache holds the results of dependenciesOf and inputDependencies.
	dependencyCache sync.Map
}

// File is one file of a module.
type File struct {
	// Path is relative to the tree. Name is the path that users see.
	Path, Name string
	JSON       bool
	Override   bool
	Source     []byte
	Blocks     []*hclsyntax.Block
}

// Duplicate is a second declaration of one address.
type Duplicate struct {
	// Address as findings name it: var.x, local.x, output.x, type.name.
	Address       string
	First, Second hcl.Range
}

// Variable is an input of the module.
type Variable struct {
	Name  string
	Block *hclsyntax.Block
	// Type, Default, Sensitive, Nullable and Ephemeral are nil when they are not
	// written.
	Type, Default, Sensitive, Nullable, Ephemeral *hclsyntax.Attribute
	// Validations are the conditions of the validation blocks.
	Validations []hclsyntax.Expression

	// constraint returns the parsed Type, which it caches.
	constraint func() (cty.Type, *typeexpr.Defaults)
}

// Local is one local value.
type Local struct {
	Name string
	*hclsyntax.Attribute
}

// Output is an output block.
type Output struct {
	Name          string
	Block         *hclsyntax.Block
	Value         *hclsyntax.Attribute
	Preconditions []hclsyntax.Expression
}

// Resource is a managed resource, a data source or an ephemeral resource.
type Resource struct {
	Mode       Mode
	Type, Name string
	Block      *hclsyntax.Block
	Repetition
	// Provider is the configuration it uses, as written: "aws" or "aws.alias";
	// empty when it is the default of the type.
	Provider  string
	DependsOn []hclsyntax.Expression
	Lifecycle Lifecycle
	// Provisioners run once, at creation.
	Provisioners []*hclsyntax.Block
}

// Mode distinguishes managed resources, data sources and ephemeral resources.
type Mode string

// The modes; the value is how references begin, "" for managed resources.
const (
	Managed   Mode = ""
	DataRead  Mode = "data"
	Ephemeral Mode = "ephemeral"
)

// Address is how the module refers to the resource.
func (r *Resource) Address() string {
	if r.Mode == Managed {
		return r.Type + "." + r.Name
	}
	return string(r.Mode) + "." + r.Type + "." + r.Name
}

// Lifecycle is the merged lifecycle block of a resource.
type Lifecycle struct {
	// Block is nil when there is none.
	Block *hclsyntax.Block
	// IgnoreAll is `ignore_changes = all`.
	IgnoreAll           bool
	Ignore              []IgnoredPath
	IgnoreAttribute     *hclsyntax.Attribute
	ReplaceTriggeredBy  []hclsyntax.Expression
	CreateBeforeDestroy hclsyntax.Expression
	Preconditions       []hclsyntax.Expression
	Postconditions      []hclsyntax.Expression
}

// IgnoredPath is one entry of ignore_changes, for example labels or
// disk[0].labels.
type IgnoredPath struct {
	hcl.Traversal
	Range hcl.Range
}

// Repetition holds the arguments that decide how many instances a resource or module has. An absent
// argument is nil.
type Repetition struct {
	Count, ForEach hclsyntax.Expression
	// Enabled is the argument of OpenTofu's lifecycle.
	Enabled hclsyntax.Expression
}

// Repeated reports whether count or for_each is set.
func (r Repetition) Repeated() bool { return r.Count != nil || r.ForEach != nil }

// Call is a call of another module.
type Call struct {
	Name        string
	Block       *hclsyntax.Block
	Source      string
	SourceRange hcl.Range
	Repetition
	DependsOn []hclsyntax.Expression
	// Providers maps names inside the called module to names here; nil when the
	// default configurations are inherited.
	Providers map[string]string
	// Arguments are the inputs that the call passes.
	Arguments map[string]*hclsyntax.Attribute
	// Module is the called module; nil when it is remote or Problem is set.
	Module *Module
	// Remote is true when the source is no local path.
	Remote bool
	// Problem says why a local source cannot be used: it leaves the module
	// directory, does not resolve, or calls itself.
	Problem string
}

// Provider is a provider configuration inside the module.
type Provider struct {
	Name string
	// Alias is "" for the default configuration.
	Alias string
	Block *hclsyntax.Block
}

// Address is how resources name the configuration.
func (p *Provider) Address() string {
	if p.Alias == "" {
		return p.Name
	}
	return p.Name + "." + p.Alias
}

// Settings is the combined content of the terraform blocks.
type Settings struct {
	Blocks            []*hclsyntax.Block
	RequiredVersion   []*hclsyntax.Attribute
	RequiredProviders []*RequiredProvider
	// Backends and Clouds are the backend and cloud blocks, which a pool module must not have.
	Backends, Clouds []*hclsyntax.Block
}

// RequiredProvider is one entry of required_providers.
type RequiredProvider struct {
	// Name is the local name, Source the address as written.
	Name, Source string
	// Version is the constraint as written, "" when there is none.
	Version string
	// Aliases are the elements of configuration_aliases.
	Aliases []hclsyntax.Expression
	Range   hcl.Range
	// AliasesRange is the place of configuration_aliases.
	AliasesRange hcl.Range
}

// Variable returns the input variable with this name, or nil.
func (m *Module) Variable(name string) *Variable { return m.variables[name] }

// Local returns the local value with this name, or nil.
func (m *Module) Local(name string) *Local { return m.locals[name] }

// Output returns the output with this name, or nil.
func (m *Module) Output(name string) *Output {
	return find(m.Outputs, func(o *Output) bool { return o.Name == name })
}

// Call finds a module call.
func (m *Module) Call(name string) *Call {
	return find(m.Calls, func(c *Call) bool { return c.Name == name })
}

// Resource returns the managed resource with this type and name, or nil.
func (m *Module) Resource(typ, name string) *Resource {
	return find(m.Resources, func(r *Resource) bool { return r.Type == typ && r.Name == name })
}

// DataSource finds a data source.
func (m *Module) DataSource(typ, name string) *Resource {
	return find(m.Data, func(r *Resource) bool { return r.Type == typ && r.Name == name })
}

// EphemeralResource finds an ephemeral resource.
func (m *Module) EphemeralResource(typ, name string) *Resource {
	return find(m.Ephemerals, func(r *Resource) bool { return r.Type == typ && r.Name == name })
}

// Provider finds a provider configuration by its address, "azurerm" or
// "azurerm.alias".
func (m *Module) Provider(address string) *Provider {
	return find(m.Providers, func(p *Provider) bool { return p.Address() == address })
}

// RequiredProvider finds a provider requirement by local name.
func (m *Module) RequiredProvider(name string) *RequiredProvider {
	return find(m.Settings.RequiredProviders, func(p *RequiredProvider) bool { return p.Name == name })
}

func find[T any](list []*T, match func(*T) bool) *T {
	if i := slices.IndexFunc(list, match); i >= 0 {
		return list[i]
	}
	return nil
}

// Walk visits the module and every module it calls, once each, callers first.
func (m *Module) Walk(visit func(*Module)) {
	seen := map[*Module]bool{}
	var walk func(*Module)
	walk = func(m *Module) {
		if m == nil || seen[m] {
			return
		}
		seen[m] = true
		visit(m)
		for _, c := range m.Calls {
			walk(c.Module)
		}
	}
	walk(m)
}
