package flux

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/poolspec"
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
// A field that uses such an uncertain variable is uncertain too.
type postBuild struct {
	defined map[string]variable
	// ofUndefined is the uncertainty of every other name, which an unreadable source may define.
	ofUndefined uncertainty
	// userVariables are those from the command line.
	userVariables  map[string]string
	willSubstitute likelihood
}

type variable struct {
	value string
	// hasValue is false if the value cannot be read. A variable with a value is still uncertain if a later
	// source may override it.
	hasValue    bool
	uncertainty uncertainty
	// isSecret is true if reports must mask the value.
	isSecret bool
}

// uncertainty says why a value is uncertain. Its Token joins the fingerprints of all unreadable inputs, such as
// ciphertext, and is empty for a certain value. The value counts as changed if Token differs between revisions.
type uncertainty = render.Opaque

func isUncertain(u uncertainty) bool { return u.Token != "" }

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
	p := &postBuild{defined: map[string]variable{}, userVariables: r.Graph.Variables}
	for _, from := range spec.Find("substituteFrom").Items() {
		ref := model.Reference{GroupKind: model.GroupKind{Kind: from.Find("kind").Text()}, Namespace: def.Namespace, Name: from.Find("name").Text()}
		switch complete := p.readSource(ref, r.LookUp(ref)); {
		case complete: // its variables are in p.defined
		case poolspec.IsTrue(from.Find("optional")):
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
		hasUnreadableSource: isUncertain(p.ofUndefined),
		mayBeSkipped:        p.willSubstitute == perhaps,
	}
	for name, v := range p.defined {
		if v.hasValue && !isUncertain(v.uncertainty) {
			check.knownValues[name] = v.value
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

func (p *postBuild) readableValues() map[string]string {
	values := map[string]string{}
	for name, v := range p.defined {
		if v.hasValue {
			values[name] = v.value
		}
	}
	return values
}

// step returns the render step that substitutes the variables, and marks the uncertain fields.
func (p *postBuild) step(g *render.Graph) render.Step {
	if p.willSubstitute == never && len(p.userVariables) == 0 {
		return func(*render.Output) {}
	}
	allSourcesAreReadable := !isUncertain(p.ofUndefined)
	scope := variables.Scope{
		Given: g.Variables, Flux: p.readableValues(), Complete: allSourcesAreReadable,
		Secret: func(name, value string) bool {
			if p.defined[name].isSecret {
				return true
			}
			return g.Secret != nil && g.Secret(name, value)
		},
	}
	return func(out *render.Output) {
		for _, o := range out.Objects {
			o.Object = scope.Fill(o.Object)
			p.markUncertainFields(o)
			p.concealSecrets(g, o)
		}
		p.addToDigestsOf(out.Gaps)
	}
}

// addToDigestsOf handles missing output, such as a remote base that was not downloaded. That may use any
// variable, so an edit of a variable must change the digest of the gap.
func (p *postBuild) addToDigestsOf(gaps []render.Gap) {
	for i, gap := range gaps {
		outputIsMissing := !gap.LeavesOutputUsable()
		hasOwnDigest := gap.Digests.Inputs != "" // otherwise it gets the Kustomization's, which covers the variables
		if outputIsMissing && hasOwnDigest {
			gaps[i].Digests.Inputs = manifest.Hash(gap.Digests.Inputs, p.storedForm())
		}
	}
}

// readSource takes the variables of a ConfigMap or Secret, and reports whether those are all that it has.
func (p *postBuild) readSource(ref model.Reference, found render.Found) bool {
	knownNotToExist := found.Absent
	complete := knownNotToExist || found.Object != nil
	if o := found.Object; o != nil {
		for name, value := range manifest.DecodedData(o.Object) {
			if strings.HasPrefix(name, kustomize.UnknownKeys) { // It stands for a missing env file.
				complete = false
			}
			p.set(name, value, o, cmp.Or(o.Find("stringData", name), o.Find("data", name)).Path())
		}
	}
	if complete {
		return true
	}
	// The unreadable source may define any variable, and may override those of earlier sources.
	reason := mayComeFromMissingSource.With(ref.Kind, ref.Name)
	p.ofUndefined = uncertainty{Token: p.ofUndefined.Token + found.Token, Reason: reason}
	for name, v := range p.defined {
		v.uncertainty.Token += found.Token
		v.uncertainty.Reason = cmp.Or(v.uncertainty.Reason, reason)
		p.defined[name] = v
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

	p.defined[name] = variable{
		value:       strings.ReplaceAll(value, "\n", ""), // as Flux does
		hasValue:    isReadable,
		uncertainty: uncertaintyOf(value, from, field),
		isSecret:    isSecret,
	}
}

// uncertaintyOf combines the uncertainty of an unreadable value, which is its own fingerprint, with what
// was recorded about the field when its object was rendered. It keeps the last reason.
func uncertaintyOf(value string, from *render.Object, field string) uncertainty {
	var result uncertainty
	if whyUnreadable := render.WhyHidden(value); !whyUnreadable.IsZero() {
		result = uncertainty{Token: value, Reason: whyUnreadable, Encrypted: render.IsEncrypted(value)}
	}
	for _, recorded := range from.Opaque {
		if recorded.Field == field {
			result = uncertainty{Token: result.Token + recorded.Token, Reason: recorded.Reason, Encrypted: recorded.Encrypted}
		}
	}
	return result
}

// markUncertainFields records in o which of its fields use an uncertain variable.
func (p *postBuild) markUncertainFields(o *render.Object) {
	for _, used := range o.Placeholders {
		ofVariable := p.ofUndefined
		if v, isDefined := p.defined[used.Name]; isDefined {
			ofVariable = v.uncertainty
		}
		if !isUncertain(ofVariable) {
			continue
		}

		// A field that got no value cannot be compared, so its Token must also show an edit of the text.
		unsubstitutedText := ""
		if render.LacksValue(used) {
			unsubstitutedText = used.Text
		}
		o.Opaque = append(o.Opaque, uncertainty{
			Field:     used.Field,
			Token:     manifest.Hash(used.Name, unsubstitutedText, ofVariable.Token),
			Reason:    usesHiddenVariable.With(used.String(), ofVariable.Reason),
			Encrypted: ofVariable.Encrypted,
			Variable:  used.Name,
		})
	}
}

func (p *postBuild) concealSecrets(g *render.Graph, o *render.Object) {
	for _, used := range o.Placeholders {
		if v := p.defined[used.Name]; v.hasValue && v.isSecret {
			g.ConcealValue(used.Name, v.value)
			o.Secrets = append(o.Secrets, v.value)
		}
	}
}

// storedForm returns the variables as users' approvals have hashed them, so its result must never change.
func (p *postBuild) storedForm() string {
	// fmt would print the text of a reason, which may be reworded. Its key is stable.
	withStableReason := func(u uncertainty) uncertainty {
		u.Reason = wording.Name(u.Reason.Key())
		return u
	}

	uncertainties := map[string]uncertainty{}
	for name, v := range p.defined {
		uncertainties[name] = withStableReason(v.uncertainty)
	}
	return fmt.Sprint(p.readableValues(), uncertainties, withStableReason(p.ofUndefined))
}
