package flow

// rendersArgumentsInto reports whether an attribute is a text that embeds the data source's arguments,
// as rendered of cloudinit_config is.
func (n *Node) rendersArgumentsInto(attribute string) bool {
	return n.typeFacts != nil && n.typeFacts.Renders != nil && n.typeFacts.Renders.Attribute == attribute
}

// renderedForms returns the encodings in which the rendered text of a data source such as
// cloudinit_config holds the bootstrap payload, given those in its arguments. It returns 0 if they are
// unknown.
func (n *Node) renderedForms(forms Form) Form {
	r := n.typeFacts.Renders
	forms = encodingAfterEmbedding.apply(forms)
	if r.Base64 == "" {
		return forms
	}
	// r.Base64 names the argument that switches the encoding on.
	encoded := r.Default
	if sites := n.argumentSites(r.Base64); len(sites) > 0 {
		v, ok := asBool(sites[0].valueWithFixedInputs())
		if !ok {
			return 0
		}
		encoded = v
	}
	if encoded {
		return encodingAfterBase64.apply(forms)
	}
	return forms
}
