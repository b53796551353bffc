package render

import (
	"cmp"
	"fmt"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/checks"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render/kustomize"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render/variables"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
)

// postBuild is what a Kustomization substitutes.
type postBuild struct {
	values map[string]string
	secret map[string]bool
	// hidden says what is not known about a variable: it is encrypted, or a source that
	// is not at hand may override it. Unknown says the same of all other variables.
	hidden  map[string]Opaque
	unknown Opaque
}

// postBuild returns the step that substitutes variables, nil if Flux does not.
func (r *recipe) postBuild(spec checks.Value) func(*output) {
	if !spec.Exists() {
		return nil
	}
	g, def := r.graph, r.node.def
	p := &postBuild{values: map[string]string{}, secret: map[string]bool{}, hidden: map[string]Opaque{}}
	for _, from := range spec.Find("substituteFrom").Items() {
		ref := checks.Reference{GroupKind: checks.GroupKind{Kind: from.Find("kind").Text()}, Namespace: def.Namespace, Name: from.Find("name").Text()}
		p.read(ref, r.lookUp(ref))
	}
	for name, v := range spec.Find("substitute").Fields() {
		p.set(name, v.Text(), def, v.Path())
	}
	if len(p.hidden)+len(g.Variables) == 0 && p.unknown.Token == "" && spec.Find("substituteStrategy").Text() != "Always" {
		return func(*output) {}
	}
	scope := variables.Scope{
		Given: g.Variables, Flux: p.values, Complete: p.unknown.Token == "",
		Secret: func(name, value string) bool { return p.secret[name] || g.Secret != nil && g.Secret(name, value) },
	}
	return func(out *output) {
		for _, o := range out.objects {
			o.Object = scope.Fill(o.Object)
			p.annotate(g, o)
		}
		for i, gap := range out.gaps {
			if gap.Digest != "" && !gap.Latent { // an omitted part may use any variable
				out.gaps[i].Digest = manifest.Hash(gap.Digest, fmt.Sprint(p.values, p.hidden, p.unknown))
			}
		}
	}
}

func (p *postBuild) read(ref checks.Reference, found reference) {
	complete := found.absent || found.object != nil
	if o := found.object; o != nil {
		for name, value := range manifest.Data(o.Object) {
			complete = complete && !strings.HasPrefix(name, kustomize.UnknownKeys)
			p.set(name, value, o, cmp.Or(o.Find("stringData", name), o.Find("data", name)).Path())
		}
	}
	if complete {
		return
	}
	reason := "may come from " + ref.Kind + " " + ref.Name + ", which is not in the repository"
	p.unknown = Opaque{Token: p.unknown.Token + found.token, Reason: reason}
	for name, old := range p.hidden {
		p.hidden[name] = Opaque{Token: old.Token + found.token, Reason: cmp.Or(old.Reason, reason)}
	}
}

// set takes a variable from a field of an object, with what is hidden about that field.
func (p *postBuild) set(name, value string, from *Object, field string) {
	p.values[name], p.hidden[name], p.secret[name] = strings.ReplaceAll(value, "\n", ""), Opaque{}, from.Kind == manifest.Secret.Kind
	if reason := whyHidden(value); reason != "" {
		p.hidden[name] = Opaque{Token: value, Reason: reason}
		delete(p.values, name)
	}
	for _, opaque := range from.Opaque {
		if opaque.Field == field {
			p.hidden[name] = Opaque{Token: p.hidden[name].Token + opaque.Token, Reason: opaque.Reason}
		}
	}
	for _, used := range from.Placeholders {
		if used.Field == field {
			if p.secret[name] = p.secret[name] || used.Secret; used.Use >= checks.Open {
				delete(p.values, name)
			}
		}
	}
}

// annotate marks the fields that depend on hidden variables, and conceals secret values.
func (p *postBuild) annotate(g *Graph, o *Object) {
	for _, used := range o.Placeholders {
		hidden, known := p.hidden[used.Name]
		if !known {
			hidden = p.unknown
		}
		if hidden.Token != "" {
			// Where a value is at hand, the comparison itself shows that the text changed.
			text := used.Text
			if used.Use < checks.Open {
				text = ""
			}
			o.Opaque = append(o.Opaque, Opaque{Field: used.Field, Token: manifest.Hash(used.Name, text, hidden.Token), Reason: "uses " + used.String() + ", which " + hidden.Reason})
		}
		if value, ok := p.values[used.Name]; ok && p.secret[used.Name] {
			g.conceal(used.Name, value)
			o.secrets = append(o.secrets, value)
		}
	}
}
