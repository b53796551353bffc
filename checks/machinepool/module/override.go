package module

import (
	"fmt"
	"maps"
	"slices"

	"github.com/hashicorp/hcl/v2/hclsyntax"
)

// declarations collects top-level blocks by address, and merges override files into them as Terraform
// does.
type declarations struct {
	blocks     []*hclsyntax.Block
	index      map[string]int
	duplicates []Duplicate
	// requiredProviders is the first required_providers block. A module may have only one.
	requiredProviders *hclsyntax.Block
}

// addressPrefixes maps the block types that an override file merges into to the prefix of their
// address.
var addressPrefixes = map[string]string{
	"variable": "var.", "output": "output.", "module": "module.", "resource": "", "data": "data.", "ephemeral": "ephemeral.",
	"provider": "provider.",
}

// blockAddress returns a block's address, such as var.x. It returns "" for block types that may be
// repeated, such as locals.
func blockAddress(b *hclsyntax.Block) string {
	prefix, ok := addressPrefixes[b.Type]
	if !ok {
		return ""
	}
	address := prefix + b.Labels[0]
	for _, l := range b.Labels[1:] {
		address += "." + l
	}
	if b.Type == "provider" {
		if alias := attributeString(b.Body.Attributes["alias"]); alias != "" {
			address += "." + alias
		}
	}
	return address
}

// add records a block of a regular (non-override) file. If an address is declared twice, the first
// block is used.
func (d *declarations) add(b *hclsyntax.Block) {
	address := blockAddress(b)
	if address != "" {
		if i, ok := d.index[address]; ok {
			d.duplicates = append(d.duplicates, Duplicate{Address: address, First: d.blocks[i].DefRange(), Second: b.DefRange()})
			return
		}
		d.index[address] = len(d.blocks)
	}
	if b.Type == "terraform" {
		d.recordRequiredProviders(b)
	}
	d.blocks = append(d.blocks, b)
}

func (d *declarations) recordRequiredProviders(settings *hclsyntax.Block) {
	for _, b := range settings.Body.Blocks {
		switch {
		case b.Type != "required_providers":
			continue
		case d.requiredProviders == nil:
			d.requiredProviders = b
		default:
			d.duplicates = append(d.duplicates, Duplicate{Address: "terraform." + b.Type, First: d.requiredProviders.DefRange(), Second: b.DefRange()})
		}
	}
}

// override merges a block of an override file into the declaration with the same address.
func (d *declarations) override(b *hclsyntax.Block) error {
	switch b.Type {
	case "locals":
		return d.overrideLocals(b)
	case "terraform":
		d.overrideSettings(b)
		return nil
	}
	address := blockAddress(b)
	i, ok := d.index[address]
	switch {
	case address == "":
		d.blocks = append(d.blocks, b)
	case ok:
		d.blocks[i] = mergeBlock(d.blocks[i], b)
	case b.Type == "provider":
		d.add(b)
	default:
		return &ParseError{Position: Position(b.DefRange()), Summary: fmt.Sprintf("nothing to override: %s is not declared in another file", address)}
	}
	return nil
}

func (d *declarations) overrideLocals(b *hclsyntax.Block) error {
	for _, a := range SortedAttributes(b.Body) {
		i := slices.IndexFunc(d.blocks, func(o *hclsyntax.Block) bool {
			return o.Type == "locals" && o.Body.Attributes[a.Name] != nil
		})
		if i < 0 {
			return &ParseError{Position: Position(a.NameRange), Summary: fmt.Sprintf("nothing to override: local.%s is not declared in another file", a.Name)}
		}
		d.blocks[i] = cloneBlock(d.blocks[i])
		d.blocks[i].Body.Attributes[a.Name] = a
	}
	return nil
}

// overrideSettings applies the terraform block of an override file. It replaces the version, backend
// and cloud as a whole, and the required providers one by one.
func (d *declarations) overrideSettings(b *hclsyntax.Block) {
	replaced := map[string]bool{}
	for name := range b.Body.Attributes {
		replaced[name] = true
	}
	for _, n := range b.Body.Blocks {
		switch n.Type {
		case "required_providers":
			for name := range n.Body.Attributes {
				replaced["required_providers."+name] = true
			}
		case "backend", "cloud":
			replaced["backend"], replaced["cloud"] = true, true
		}
	}
	for i, o := range d.blocks {
		if o.Type == "terraform" {
			d.blocks[i] = withoutSettings(o, replaced)
		}
	}
	d.blocks = append(d.blocks, b)
}

func withoutSettings(b *hclsyntax.Block, replaced map[string]bool) *hclsyntax.Block {
	out := cloneBlock(b)
	maps.DeleteFunc(out.Body.Attributes, func(name string, _ *hclsyntax.Attribute) bool { return replaced[name] })
	out.Body.Blocks = nil
	for _, n := range b.Body.Blocks {
		if replaced[n.Type] {
			continue
		}
		if n.Type == "required_providers" {
			n = cloneBlock(n)
			maps.DeleteFunc(n.Body.Attributes, func(name string, _ *hclsyntax.Attribute) bool { return replaced["required_providers."+name] })
		}
		out.Body.Blocks = append(out.Body.Blocks, n)
	}
	return out
}

func cloneBlock(b *hclsyntax.Block) *hclsyntax.Block {
	out, body := *b, *b.Body
	body.Attributes = maps.Clone(b.Body.Attributes)
	out.Body = &body
	return &out
}

// mergeBlock merges an override into a declaration, as Terraform does. Arguments are replaced one by
// one, also inside lifecycle. Nested blocks replace all blocks of their type. Conditions and
// replace_triggered_by cannot be overridden.
func mergeBlock(base, override *hclsyntax.Block) *hclsyntax.Block {
	out := cloneBlock(base)
	body, replaced := out.Body, map[string]bool{}
	for name, a := range override.Body.Attributes {
		body.Attributes[name] = a
		replaced[name] = true
	}
	if replaced["count"] {
		delete(body.Attributes, "for_each")
	} else if replaced["for_each"] {
		delete(body.Attributes, "count")
	}

	for _, b := range override.Body.Blocks {
		if !survivesOverride(b.Type) {
			replaced[effectiveBlockType(b)] = true
			delete(body.Attributes, effectiveBlockType(b))
		}
	}

	body.Blocks = nil
	for _, b := range base.Body.Blocks {
		if !replaced[effectiveBlockType(b)] {
			body.Blocks = append(body.Blocks, b)
		}
	}
	for _, b := range override.Body.Blocks {
		switch {
		case b.Type == "lifecycle":
			body.Blocks = mergeLifecycle(body.Blocks, b)
		case !survivesOverride(b.Type):
			body.Blocks = append(body.Blocks, b)
		}
	}
	return out
}

// survivesOverride reports whether an override leaves nested blocks of this type in place.
func survivesOverride(blockType string) bool {
	return blockType == "lifecycle" || blockType == "validation" || blockType == "precondition" || blockType == "postcondition"
}

// effectiveBlockType returns the type of b or, for a dynamic block, the type that it generates.
func effectiveBlockType(b *hclsyntax.Block) string {
	if b.Type == "dynamic" && len(b.Labels) > 0 {
		return b.Labels[0]
	}
	return b.Type
}

func mergeLifecycle(blocks []*hclsyntax.Block, override *hclsyntax.Block) []*hclsyntax.Block {
	allowed := cloneBlock(override)
	allowed.Body.Blocks = nil
	delete(allowed.Body.Attributes, "replace_triggered_by")
	i := slices.IndexFunc(blocks, func(b *hclsyntax.Block) bool { return b.Type == "lifecycle" })
	if i < 0 {
		return append(blocks, allowed)
	}
	merged := cloneBlock(blocks[i])
	for name, a := range allowed.Body.Attributes {
		// An empty ignore_changes overrides nothing, and `ignore_changes = all` cannot be overridden.
		keepBase := name == "ignore_changes" && (isEmptyList(a) || ignoresAll(merged.Body.Attributes[name]))
		if !keepBase {
			merged.Body.Attributes[name] = a
		}
	}
	blocks = slices.Clone(blocks)
	blocks[i] = merged
	return blocks
}

func isEmptyList(a *hclsyntax.Attribute) bool {
	list, ok := a.Expr.(*hclsyntax.TupleConsExpr)
	return ok && len(list.Exprs) == 0
}
