package flux

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/wording"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render/kustomize"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render/variables"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
)

// postBuild holds the variables that a Flux Kustomization substitutes.
type postBuild struct {
	values map[string]string
	secret map[string]bool
	// defined has an entry for each defined variable. Its Token, a fingerprint of the unreadable input,
	// is set if the value is encrypted or a missing source may override it. otherNames has a Token if a
	// missing source may define further variables.
	defined        map[string]render.Opaque
	otherNames     render.Opaque
	userVariables  map[string]string
	willSubstitute likelihood
}

// likelihood says whether Flux substitutes at all. Without any variable it does not.
type likelihood int

const (
	never likelihood = iota
	perhaps
	certainly
)

// planPostBuild finds the variables. It returns nil for a Kustomization without postBuild.
func planPostBuild(r *render.Recipe, spec model.Value) *postBuild {
	if !spec.Exists() {
		return nil
	}
	def := r.Definition()
	p := &postBuild{values: map[string]string{}, secret: map[string]bool{}, defined: map[string]render.Opaque{}, userVariables: r.Graph.Variables}
	for _, from := range spec.Find("substituteFrom").Items() {
		ref := model.Reference{GroupKind: model.GroupKind{Kind: from.Find("kind").Text()}, Namespace: def.Namespace, Name: from.Find("name").Text()}
		switch complete := p.readSource(ref, r.LookUp(ref)); {
		case complete: // its variables are in p.defined
		case manifest.IsTrue(from.Find("optional")):
			p.willSubstitute = max(p.willSubstitute, perhaps)
		default:
			p.willSubstitute = certainly
		}
	}
	for name, v := range spec.Find("substitute").Fields() {
		p.set(name, v.Text(), def, v.Path())
	}
	if len(p.defined) > 0 || spec.Find("substituteStrategy").Text() == "Always" {
		p.willSubstitute = certainly
	}
	return p
}

// newCheck returns the check for the errors at which Flux would stop with these variables.
func (p *postBuild) newCheck() substitutionCheck {
	check := substitutionCheck{
		definedNames:        slices.Sorted(maps.Keys(p.defined)),
		knownValues:         map[string]string{},
		hasUnknownValue:     map[string]bool{},
		hasUnreadableSource: p.otherNames.Token != "",
		mayBeSkipped:        p.willSubstitute == perhaps,
	}
	for name, hidden := range p.defined {
		if value, hasValue := p.values[name]; hasValue && hidden.Token == "" {
			check.knownValues[name] = value
		} else {
			check.hasUnknownValue[name] = true
		}
	}
	for name := range p.userVariables {
		if _, isDefined := p.defined[name]; !isDefined {
			check.hasUnknownValue[name] = true
		}
	}
	return check
}

// step returns the render step that substitutes the variables, and marks the fields that stay unknown.
func (p *postBuild) step(g *render.Graph) render.Step {
	if p.willSubstitute == never && len(p.userVariables) == 0 {
		return func(*render.Output) {}
	}
	scope := variables.Scope{
		Given: g.Variables, Flux: p.values, Complete: p.otherNames.Token == "",
		Secret: func(name, value string) bool {
			if p.secret[name] {
				return true
			}
			return g.Secret != nil && g.Secret(name, value)
		},
	}
	return func(out *render.Output) {
		for _, o := range out.Objects {
			o.Object = scope.Fill(o.Object)
			p.markHiddenFields(g, o)
		}
		for i, gap := range out.Gaps {
			if gap.Digests.Inputs != "" && gap.Cause != render.MattersIfChanged { // an omitted part may use any variable
				out.Gaps[i].Digests.Inputs = manifest.Hash(gap.Digests.Inputs, p.storedForm())
			}
		}
	}
}

// readSource takes the variables of a ConfigMap or Secret, and reports whether those are all that it has.
func (p *postBuild) readSource(ref model.Reference, found render.Found) bool {
	complete := found.Absent || found.Object != nil
	if o := found.Object; o != nil {
		for name, value := range manifest.DecodedData(o.Object) {
			complete = complete && !strings.HasPrefix(name, kustomize.UnknownKeys)
			p.set(name, value, o, cmp.Or(o.Find("stringData", name), o.Find("data", name)).Path())
		}
	}
	if complete {
		return true
	}
	// The unreadable source may define any variable, and may override those of earlier sources.
	reason := mayComeFromMissingSource.With(ref.Kind, ref.Name)
	p.otherNames = render.Opaque{Token: p.otherNames.Token + found.Token, Reason: reason}
	for name, old := range p.defined {
		p.defined[name] = render.Opaque{Token: old.Token + found.Token, Reason: cmp.Or(old.Reason, reason), Encrypted: old.Encrypted}
	}
	return false
}

// set defines a variable from a field of an object. If that field is encrypted, unknown or itself has
// an unsubstituted variable, the variable inherits that.
func (p *postBuild) set(name, value string, from *render.Object, field string) {
	p.values[name] = strings.ReplaceAll(value, "\n", "")
	p.defined[name] = render.Opaque{}
	p.secret[name] = from.Kind == manifest.Secret.Kind
	if reason := render.WhyHidden(value); !reason.IsZero() {
		p.defined[name] = render.Opaque{Token: value, Reason: reason, Encrypted: render.IsEncrypted(value)}
		delete(p.values, name)
	}
	for _, opaque := range from.Opaque {
		if opaque.Field == field {
			p.defined[name] = render.Opaque{Token: p.defined[name].Token + opaque.Token, Reason: opaque.Reason, Encrypted: opaque.Encrypted}
		}
	}
	for _, used := range from.Placeholders {
		if used.Field == field {
			p.secret[name] = p.secret[name] || used.Secret
			if used.Use >= model.Unsubstituted {
				delete(p.values, name)
			}
		}
	}
}

// markHiddenFields marks the fields that depend on hidden variables, and conceals secret values.
func (p *postBuild) markHiddenFields(g *render.Graph, o *render.Object) {
	for _, used := range o.Placeholders {
		hidden, known := p.defined[used.Name]
		if !known {
			hidden = p.otherNames
		}
		if hidden.Token != "" {
			// Where a value is at hand, the comparison itself shows that the text changed.
			text := used.Text
			if used.Use < model.Unsubstituted {
				text = ""
			}
			o.Opaque = append(o.Opaque, render.Opaque{
				Field:     used.Field,
				Token:     manifest.Hash(used.Name, text, hidden.Token),
				Reason:    usesHiddenVariable.With(used.String(), hidden.Reason),
				Encrypted: hidden.Encrypted,
				Variable:  used.Name,
			})
		}
		if value, ok := p.values[used.Name]; ok && p.secret[used.Name] {
			g.ConcealValue(used.Name, value)
			o.Secrets = append(o.Secrets, value)
		}
	}
}

// storedForm returns the variables as users' approvals have hashed them, so its result must never change.
func (p *postBuild) storedForm() string {
	withKeyAsText := func(hidden render.Opaque) render.Opaque {
		hidden.Reason = wording.Name(hidden.Reason.Key()) // fmt prints the text of a reason
		return hidden
	}

	defined := map[string]render.Opaque{}
	for name, hidden := range p.defined {
		defined[name] = withKeyAsText(hidden)
	}
	return fmt.Sprint(p.values, defined, withKeyAsText(p.otherNames))
}
