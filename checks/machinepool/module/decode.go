package module

import (
	"slices"
	"strings"
	"sync"

	"github.com/hashicorp/hcl/v2/ext/typeexpr"
	"github.com/hashicorp/hcl/v2/hclsyntax"
	"github.com/zclconf/go-cty/cty"
)

// decode fills the module's fields from its top-level blocks, after override files were merged.
func (m *Module) decode(blocks []*hclsyntax.Block) {
	m.variables, m.locals = map[string]*Variable{}, map[string]*Local{}
	for _, b := range blocks {
		switch b.Type {
		case "variable":
			v := decodeVariable(b)
			m.Variables = append(m.Variables, v)
			m.variables[v.Name] = v
		case "output":
			m.Outputs = append(m.Outputs, decodeOutput(b))
		case "locals":
			m.decodeLocals(b)
		case "resource":
			m.Resources = append(m.Resources, decodeResource(Managed, b))
		case "data":
			m.Data = append(m.Data, decodeResource(DataRead, b))
		case "ephemeral":
			m.Ephemerals = append(m.Ephemerals, decodeResource(Ephemeral, b))
		case "module":
			m.Calls = append(m.Calls, decodeCall(b))
		case "provider":
			m.Providers = append(m.Providers, &Provider{Name: b.Labels[0], Alias: attributeString(b.Body.Attributes["alias"]), Block: b})
		case "terraform":
			m.Settings.addTerraformBlock(b)
		case "import":
			m.Imports = append(m.Imports, b)
		}
	}
}

func decodeVariable(b *hclsyntax.Block) *Variable {
	attrs := b.Body.Attributes
	return &Variable{
		Name: b.Labels[0], Block: b,
		Type: attrs["type"], Default: attrs["default"], Sensitive: attrs["sensitive"],
		Nullable: attrs["nullable"], Ephemeral: attrs["ephemeral"],
		Validations: conditionExprs(b.Body, "validation"),
		constraint:  sync.OnceValues(func() (cty.Type, *typeexpr.Defaults) { return parseTypeConstraint(attrs["type"]) }),
	}
}

func decodeOutput(b *hclsyntax.Block) *Output {
	return &Output{
		Name: b.Labels[0], Block: b,
		Value: b.Body.Attributes["value"], Preconditions: conditionExprs(b.Body, "precondition"),
	}
}

func (m *Module) decodeLocals(b *hclsyntax.Block) {
	for _, a := range SortedAttributes(b.Body) {
		if first := m.Local(a.Name); first != nil {
			m.Duplicates = append(m.Duplicates, Duplicate{Address: "local." + a.Name, First: first.NameRange, Second: a.NameRange})
			continue
		}
		l := &Local{Name: a.Name, Attribute: a}
		m.Locals = append(m.Locals, l)
		m.locals[l.Name] = l
	}
}

func decodeResource(mode Mode, b *hclsyntax.Block) *Resource {
	attrs := b.Body.Attributes
	r := &Resource{
		Mode: mode, Type: b.Labels[0], Name: b.Labels[1], Block: b,
		Repetition: decodeRepetition(b),
		Provider:   attributeReference(attrs["provider"]), DependsOn: listElements(attrs["depends_on"]),
	}
	for _, nested := range b.Body.Blocks {
		switch nested.Type {
		case "lifecycle":
			r.Lifecycle = decodeLifecycle(nested)
		case "provisioner":
			r.Provisioners = append(r.Provisioners, nested)
		}
	}
	return r
}

func decodeRepetition(b *hclsyntax.Block) Repetition {
	r := Repetition{Count: exprOrNil(b.Body.Attributes["count"]), ForEach: exprOrNil(b.Body.Attributes["for_each"])}
	for _, nested := range b.Body.Blocks {
		if nested.Type == "lifecycle" {
			r.Enabled = exprOrNil(nested.Body.Attributes["enabled"])
		}
	}
	return r
}

func decodeLifecycle(b *hclsyntax.Block) Lifecycle {
	attrs := b.Body.Attributes
	l := Lifecycle{
		Block: b, IgnoreAttribute: attrs["ignore_changes"], IgnoreAll: ignoresAll(attrs["ignore_changes"]),
		ReplaceTriggeredBy:  listElements(attrs["replace_triggered_by"]),
		CreateBeforeDestroy: exprOrNil(attrs["create_before_destroy"]),
		Preconditions:       conditionExprs(b.Body, "precondition"), Postconditions: conditionExprs(b.Body, "postcondition"),
	}
	for _, e := range listElements(attrs["ignore_changes"]) {
		if t := ignoredTraversal(e); t != nil {
			l.Ignore = append(l.Ignore, IgnoredPath{Traversal: t, Range: e.Range()})
		}
	}
	return l
}

func decodeCall(b *hclsyntax.Block) *Call {
	attrs := b.Body.Attributes
	c := &Call{
		Name: b.Labels[0], Block: b, Source: attributeString(attrs["source"]),
		Repetition: decodeRepetition(b), DependsOn: listElements(attrs["depends_on"]),
		SourceRange: b.DefRange(), Arguments: map[string]*hclsyntax.Attribute{},
	}
	if s := attrs["source"]; s != nil {
		c.SourceRange = s.Expr.Range()
	}
	if p := attrs["providers"]; p != nil {
		c.Providers = map[string]string{}
		for _, item := range objectItems(p.Expr) {
			c.Providers[KeyText(item.KeyExpr)] = referenceText(item.ValueExpr)
		}
	}
	for name, attr := range attrs {
		if !slices.Contains([]string{"source", "version", "count", "for_each", "depends_on", "providers"}, name) {
			c.Arguments[name] = attr
		}
	}
	return c
}

func (s *Settings) addTerraformBlock(b *hclsyntax.Block) {
	s.Blocks = append(s.Blocks, b)
	if a := b.Body.Attributes["required_version"]; a != nil {
		s.RequiredVersion = append(s.RequiredVersion, a)
	}
	for _, nested := range b.Body.Blocks {
		switch nested.Type {
		case "backend":
			s.Backends = append(s.Backends, nested)
		case "cloud":
			s.Clouds = append(s.Clouds, nested)
		case "required_providers":
			for _, a := range SortedAttributes(nested.Body) {
				s.RequiredProviders = append(s.RequiredProviders, decodeRequirement(a))
			}
		}
	}
}

func decodeRequirement(a *hclsyntax.Attribute) *RequiredProvider {
	p := &RequiredProvider{Name: a.Name, Range: a.NameRange, AliasesRange: a.NameRange}
	p.Version = constantString(a.Expr)
	for _, item := range objectItems(a.Expr) {
		switch KeyText(item.KeyExpr) {
		case "source":
			p.Source = constantString(item.ValueExpr)
		case "version":
			p.Version = constantString(item.ValueExpr)
		case "configuration_aliases":
			p.AliasesRange = item.KeyExpr.Range()
			if list, ok := item.ValueExpr.(*hclsyntax.TupleConsExpr); ok {
				p.Aliases = list.Exprs
			}
		}
	}
	return p
}

// conditionExprs returns the condition argument of each nested block of the given type.
func conditionExprs(body *hclsyntax.Body, blockType string) []hclsyntax.Expression {
	var out []hclsyntax.Expression
	for _, b := range body.Blocks {
		if b.Type == blockType {
			out = append(out, exprOrNil(b.Body.Attributes["condition"]))
		}
	}
	return out
}

// SortedAttributes returns the arguments of a body in file order.
func SortedAttributes(body *hclsyntax.Body) []*hclsyntax.Attribute {
	out := make([]*hclsyntax.Attribute, 0, len(body.Attributes))
	for _, a := range body.Attributes {
		out = append(out, a)
	}
	slices.SortFunc(out, func(x, y *hclsyntax.Attribute) int {
		if x.NameRange.Filename != y.NameRange.Filename {
			return strings.Compare(x.NameRange.Filename, y.NameRange.Filename)
		}
		if x.NameRange.Start.Byte != y.NameRange.Start.Byte {
			return x.NameRange.Start.Byte - y.NameRange.Start.Byte
		}
		return strings.Compare(x.Name, y.Name)
	})
	return out
}

func exprOrNil(a *hclsyntax.Attribute) hclsyntax.Expression {
	if a == nil {
		return nil
	}
	return a.Expr
}

// listElements returns the elements of an argument that is a list literal, or else nil.
func listElements(a *hclsyntax.Attribute) []hclsyntax.Expression {
	if a == nil {
		return nil
	}
	list, ok := a.Expr.(*hclsyntax.TupleConsExpr)
	if !ok {
		return nil
	}
	return list.Exprs
}

func objectItems(expr hclsyntax.Expression) []hclsyntax.ObjectConsItem {
	if o, ok := expr.(*hclsyntax.ObjectConsExpr); ok {
		return o.Items
	}
	return nil
}

// ignoresAll reports whether the argument is `ignore_changes = all`. JSON syntax quotes the keyword.
func ignoresAll(a *hclsyntax.Attribute) bool {
	return a != nil && (referenceText(a.Expr) == "all" || constantString(a.Expr) == "all")
}

func attributeString(a *hclsyntax.Attribute) string {
	if a == nil {
		return ""
	}
	return constantString(a.Expr)
}

// constantString returns the value of a constant string expression, or "" for any other expression.
func constantString(expr hclsyntax.Expression) string {
	v, diags := expr.Value(nil)
	if diags.HasErrors() || v.IsNull() || !v.IsKnown() || v.Type() != cty.String {
		return ""
	}
	return v.AsString()
}
