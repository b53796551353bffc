package trial

import (
	"cmp"
	"maps"
	"slices"
	"strings"

	"github.com/hashicorp/hcl/v2"
	"github.com/hashicorp/hcl/v2/hclsyntax"
	"github.com/zclconf/go-cty/cty"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/module"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/provider"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// Resource is one instance of a resource or data source.
type Resource struct {
	// Address has no instance keys.
	Address  string
	Declared *module.Resource
	// TypeFacts holds the facts about the resource's type. It is empty for an unknown type.
	TypeFacts *provider.Row
	// Arguments are those that are not null, in nested blocks too.
	Arguments []Argument
	// Node is the simulated member, for a resource that is a single machine of a known type.
	Node *Node
}

// Argument is one evaluated argument. A dynamic block whose instances are unknown counts as an unknown argument.
type Argument struct {
	// Path is dotted, and leaves list indexes out.
	Path  string
	At    hcl.Range
	Expr  hclsyntax.Expression
	Value cty.Value
}

// Find returns the arguments at or below the dotted paths, which may also lead into maps.
func (r *Resource) Find(paths ...string) []Argument {
	var out []Argument
	for _, wanted := range paths {
		for _, a := range r.Arguments {
			rest, begins := strings.CutPrefix(wanted, a.Path)
			switch {
			case begins && rest == "":
				out = append(out, a)
			case begins && rest[0] == '.':
				for _, v := range descend(a.Value, strings.Split(rest[1:], ".")) {
					out = append(out, Argument{Path: wanted, At: a.At, Expr: a.Expr, Value: v})
				}
			case isBelow(a.Path, wanted):
				out = append(out, a)
			}
		}
	}
	return out
}

func isBelow(path, block string) bool {
	rest, begins := strings.CutPrefix(path, block)
	return begins && strings.HasPrefix(rest, ".")
}

// Value is the first value at a path, or null.
func (r *Resource) Value(path string) cty.Value {
	if found := r.Find(path); len(found) > 0 {
		return found[0].Value
	}
	return cty.NullVal(cty.DynamicPseudoType)
}

func descend(v cty.Value, names []string) []cty.Value {
	if v.IsNull() {
		return nil
	}
	if len(names) == 0 {
		return []cty.Value{v}
	}

	// JSON has lists of objects in the place of blocks.
	if items, isList := AsList(v); isList {
		return lists.FlatMap(items, func(item cty.Value) []cty.Value { return descend(item, names) })
	}
	return descend(Field(v, names[0]), names[1:])
}

var noTypeFacts = &provider.Row{}

func typeFactsOf(r *module.Resource) *provider.Row {
	row, _ := provider.Known().Resource(r.Type)
	if r.Mode == module.DataRead {
		row, _ = provider.Known().DataSource(r.Type)
	}
	return cmp.Or(row, noTypeFacts)
}

// resource evaluates all instances of a resource or data source, with their preconditions and
// postconditions.
func (s *scope) resource(declared *module.Resource) *result {
	address := declared.Address()
	return s.evaluateCached(declared.Block, address, valueResult, func() cty.Value {
		instances, known := s.instances(address, declared.Repetition)
		if !known {
			if !s.run.isConditionalMemberListing(declared) { // Such a data source is assumed to exist.
				return cty.DynamicVal
			}
			instances = []instance{{key: "0", names: emptyContext()}}
		}

		var values []cty.Value
		for n, i := range instances {
			r := &Resource{Address: s.addressPrefix + address, Declared: declared, TypeFacts: typeFactsOf(declared)}
			s.checkConditions(declared.Lifecycle.Preconditions, i.names)

			var self cty.Value
			if isCloudInitConfig(declared) {
				self = objectWithOtherAttributesUnknown(map[string]cty.Value{"rendered": s.cloudInitConfig(declared, i.names)})
			} else {
				s.addArguments(r, "", declared.Block.Body, i.names)
				self = s.attributes(r, n)
			}
			s.checkConditions(declared.Lifecycle.Postconditions, bind(i.names, "self", self))
			s.run.currentDeclaration.resources = append(s.run.currentDeclaration.resources, r)
			values = append(values, self)
		}
		return combineInstances(declared.Repetition, instances, values)
	})
}

func (s *scope) addArguments(r *Resource, prefix string, body *hclsyntax.Body, names *hcl.EvalContext) {
	s.run.chargeSteps(stepsPerBlock)
	for _, a := range module.SortedAttributes(body) {
		name := prefix + a.Name
		if slices.Contains(module.MetaArguments, name) {
			continue
		}
		if v := s.value(a.Expr, names); !v.IsNull() {
			r.Arguments = append(r.Arguments, Argument{Path: name, At: a.NameRange, Expr: a.Expr, Value: exportsToUnknown(v)})
		}
	}

	for _, b := range body.Blocks {
		switch {
		case slices.Contains(module.MetaArguments, prefix+b.Type):
			continue
		case b.Type == "dynamic":
			s.addDynamic(r, prefix, b, names)
		default:
			s.addArguments(r, prefix+b.Type+".", b.Body, names)
		}
	}
}

func (s *scope) addDynamic(r *Resource, prefix string, b *hclsyntax.Block, names *hcl.EvalContext) {
	forEach := b.Body.Attributes["for_each"]
	if forEach == nil || len(b.Labels) != 1 {
		return
	}

	path := prefix + b.Labels[0]
	contexts, known := s.dynamicBlockContexts(b, names)
	if !known {
		r.Arguments = append(r.Arguments, Argument{Path: path, At: b.DefRange(), Expr: forEach.Expr, Value: cty.DynamicVal})
	}
	for _, context := range contexts {
		for _, content := range b.Body.Blocks {
			s.addArguments(r, path+".", content.Body, context)
		}
	}
}

// dynamicBlockContexts returns a context for each element of a dynamic block's for_each.
func (s *scope) dynamicBlockContexts(b *hclsyntax.Block, names *hcl.EvalContext) (contexts []*hcl.EvalContext, known bool) {
	forEach := b.Body.Attributes["for_each"]
	if forEach == nil || len(b.Labels) != 1 {
		return nil, false
	}
	collection := forIterationByKey(s.value(forEach.Expr, names))
	if !iterable(collection) {
		return nil, false
	}

	variable := b.Labels[0]
	if a := b.Body.Attributes["iterator"]; a != nil {
		variable = hcl.ExprAsKeyword(a.Expr)
	}
	for key, value := range collection.Elements() {
		contexts = append(contexts, bind(names, variable, iterator(key, value)))
	}
	return contexts, true
}

// attributes is what references see of the nth instance of a resource.
func (s *scope) attributes(r *Resource, n int) cty.Value {
	fields := map[string]cty.Value{}
	if r.Declared.Mode == module.Managed {
		fields["id"] = cty.StringVal(UnknownMark)
		// A provider may reorder and complete collections, so only scalars come back as they were written.
		for _, a := range r.Arguments {
			if a.Value.Type().IsPrimitiveType() && !strings.Contains(a.Path, ".") {
				fields[a.Path] = a.Value
			}
		}
	}

	switch r.Declared.Type {
	case "terraform_data":
		fields["input"] = r.Value("input")
		fields["output"] = r.Value("input")
	case "template_file":
		fields["rendered"] = s.templateFile(r)
	default:
		maps.Copy(fields, s.cloudAttributes(r, n))
	}
	return objectWithOtherAttributesUnknown(fields)
}
