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

// postBuild holds the variables that a Flux Kustomization substitutes:
//
//	postBuild:
//	  substituteFrom:
//	  - {kind: ConfigMap, name: sizes}    # sets size
//	  - {kind: Secret, name: credentials} # not in the repository
//	  substitute: {zone: a}
//
// Later entries win, so zone is certain. The Secret may override size, and may define any other variable.
// A field that uses such an uncertain variable is marked with a render.Opaque. Its Token is a fingerprint
// of what cannot be read, and the field counts as changed if that differs between two revisions.
type postBuild struct {
	// values has the readable values, also those that may be overridden.
	values map[string]string
	// secret says which of them reports must mask.
	secret map[string]bool
	// defined says for each variable why it is uncertain. The entry of a certain variable has no Token.
	defined map[string]render.Opaque
	// otherNames says the same for all variables that are not in defined.
	otherNames render.Opaque
	// userVariables are those from the command line.
	userVariables  map[string]string
	willSubstitute likelihood
}

func isUncertain(variable render.Opaque) bool { return variable.Token != "" }

// likelihood says whether Flux substitutes at all. Without any variable it does not.
type likelihood int

const (
	never   likelihood = iota
	perhaps            // only an optional source, which is not in the repository, may define a variable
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
		hasUnreadableSource: isUncertain(p.otherNames),
		mayBeSkipped:        p.willSubstitute == perhaps,
	}
	for name, hidden := range p.defined {
		if value, hasValue := p.values[name]; hasValue && !isUncertain(hidden) {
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
		Given: g.Variables, Flux: p.values, Complete: !isUncertain(p.otherNames),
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
		// A remote base that was not downloaded may use any variable, so it changes with each of them. A gap
		// without a digest later gets that of the whole Kustomization, which covers the variables already.
		for i, gap := range out.Gaps {
			if gap.Digests.Inputs != "" && gap.Cause != render.MattersIfChanged {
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
			complete = complete && !strings.HasPrefix(name, kustomize.UnknownKeys) // this key stands for a missing env file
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

// set defines a variable from a field of an object. The field may itself be encrypted, or have a ${variable}
// of a parent Kustomization. The new variable is then just as uncertain or secret.
func (p *postBuild) set(name, value string, from *render.Object, field string) {
	isReadable := !render.IsHidden(value)
	isSecret := from.Kind == manifest.Secret.Kind
	for _, used := range from.Placeholders {
		if used.Field == field {
			isReadable = isReadable && !render.LacksValue(used)
			isSecret = isSecret || used.Secret
		}
	}

	p.defined[name] = uncertaintyOf(value, from, field)
	p.secret[name] = isSecret
	if isReadable {
		p.values[name] = strings.ReplaceAll(value, "\n", "") // as Flux does
	} else {
		delete(p.values, name)
	}
}

// uncertaintyOf joins the fingerprints of all that is unknown about a field, and keeps the last reason.
func uncertaintyOf(value string, from *render.Object, field string) render.Opaque {
	var result render.Opaque
	if reason := render.WhyHidden(value); !reason.IsZero() {
		result = render.Opaque{Token: value, Reason: reason, Encrypted: render.IsEncrypted(value)}
	}
	for _, opaque := range from.Opaque {
		if opaque.Field == field {
			result = render.Opaque{Token: result.Token + opaque.Token, Reason: opaque.Reason, Encrypted: opaque.Encrypted}
		}
	}
	return result
}

// markHiddenFields marks the fields that depend on hidden variables, and conceals secret values.
func (p *postBuild) markHiddenFields(g *render.Graph, o *render.Object) {
	for _, used := range o.Placeholders {
		hidden, known := p.defined[used.Name]
		if !known {
			hidden = p.otherNames
		}
		if isUncertain(hidden) {
			// If a value was filled in, comparing the field shows an edit of its text. Otherwise the token must.
			text := ""
			if render.LacksValue(used) {
				text = used.Text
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
