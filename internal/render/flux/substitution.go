package flux

import (
	"cmp"
	"maps"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"github.com/fluxcd/pkg/envsubst"
	"github.com/fluxcd/pkg/envsubst/parse"
	"sigs.k8s.io/yaml"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/wording"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render/kustomize"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render/variables"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// This file finds the errors at which Flux's postBuild substitution would fail. Rendering here does not
// hit them: it substitutes value by value, and leaves what it cannot fill in, while Flux substitutes in
// the text of a whole object. Each error becomes a render.Stop, whose Subject identifies it across
// revisions, and whose Unless names a state of the cluster in which Flux would not fail after all.

const escapeAdvice = "write $${ for a literal ${, or annotate the object with kustomize.toolkit.fluxcd.io/substitute: disabled"

// maxPlaceholders limits the variables of one object, since their parser recurses.
const maxPlaceholders = 10_000

var variableName = regexp.MustCompile(`^[A-Za-z_]\w*$`)

func (p *postBuild) reportInvalidNames(r *render.Recipe, s *render.Source) {
	for _, name := range slices.Sorted(maps.Keys(p.defined)) {
		if variableName.MatchString(name) || strings.HasPrefix(name, kustomize.UnknownKeys) { // a marker, not a variable
			continue
		}
		r.PlanStop(s, render.Stop{
			Kind:    render.BadSubstitution,
			Subject: name,
			Reason:  wording.Unstored("Flux refuses " + strconv.Quote(name) + " as the name of a variable"),
			How:     "use only letters, digits and underscores in the keys of postBuild and of its sources",
		})
	}
}

// findStops returns the substitution errors in one object. It quotes no text, which may hold a secret.
func (p *postBuild) findStops(o *model.Object) []render.Stop {
	if !o.Mentions("${") || variables.Disabled(o) {
		return nil
	}
	text := toYAML(o.Value)
	if strings.Count(text, "${") > maxPlaceholders {
		return []render.Stop{{
			Position: o.At(o.Value),
			Kind:     render.BadSubstitution,
			Subject:  manifest.Hash(text), // any edit may add a fault
			Reason:   tooManyVariables.With(o.Kind, o.Name),
			How:      "split the object into smaller objects",
			Unless:   "you know that Flux can build the object",
		}}
	}

	if !parses(text) {
		return p.syntaxErrors(o)
	}

	stops := p.unsetVariables(o, text)
	if p.breaksYAML(text) {
		stops = append(stops, p.newStop(o, o.Value, resultIsInvalidYAML, "put quotes into the value of the variable"))
	}
	return stops
}

// syntaxErrors returns a stop for each line that does not parse, or else one for the whole object.
func (p *postBuild) syntaxErrors(o *model.Object) []render.Stop {
	var stops []render.Stop
	manifest.VisitScalars(o.Value, func(field model.Value) {
		if parses(field.Text()) {
			return
		}
		for line := range strings.Lines(field.Text()) {
			if !parses(line) {
				stop := p.newStop(o, field, expressionIsInvalid, escapeAdvice)
				stop.Subject = strings.TrimSpace(line) // the name of a generated object changes with any edit
				stops = append(stops, stop)
			}
		}
	})

	if len(stops) == 0 {
		return []render.Stop{p.newStop(o, o.Value, expressionIsInvalid, escapeAdvice)}
	}
	return stops
}

func (p *postBuild) newStop(o *model.Object, field model.Value, problem wording.Reason, how string) render.Stop {
	stop := render.Stop{
		Position: o.At(field), Kind: render.BadSubstitution, Subject: o.Kind + " " + o.Name, How: how,
		Reason: cannotSubstitute.With(o.Kind, o.Name, problem),
	}
	if p.willSubstitute == perhaps {
		stop.Unless = "none of the optional substituteFrom sources exists in the cluster"
	}
	return stop
}

// toYAML returns "" for a value that cannot be encoded, which kustomize has already refused.
func toYAML(v model.Value) string {
	asJSON, _ := manifest.ToJSON(v)
	text, _ := yaml.JSONToYAML(asJSON)
	return string(text)
}

func parses(text string) bool {
	_, err := envsubst.Parse(text)
	return err == nil
}

// unsetVariables returns a stop for each variable that has neither a value nor a default.
func (p *postBuild) unsetVariables(o *model.Object, text string) []render.Stop {
	if p.otherNames.Token != "" {
		return nil // a source of variables cannot be read, and may define any name
	}
	names := slices.DeleteFunc(requiredVariables(text), p.hasVariable)
	if len(names) == 0 {
		return nil
	}

	firstUse := map[string]model.Value{}
	manifest.VisitScalars(o.Value, func(field model.Value) {
		for _, name := range requiredVariables(field.Text()) {
			firstUse[name] = cmp.Or(firstUse[name], field)
		}
	})

	var stops []render.Stop
	for _, name := range names {
		how := "define the variable " + name + ", or " + escapeAdvice
		if o.GroupKind() == manifest.Secret { // the name may be a piece of a password
			how = "define the variable, or " + escapeAdvice
		}
		stop := p.newStop(o, cmp.Or(firstUse[name], o.Value), variableIsUnset, how)
		stop.Kind = render.UnsetVariable
		stop.Subject = name
		stop.Unless = "Flux is older than 2.9 or has StrictPostBuildSubstitutions off, and so substitutes an empty string"
		stops = append(stops, stop)
	}
	return stops
}

func (p *postBuild) hasVariable(name string) bool {
	_, isDefined := p.defined[name]
	_, isFromUser := p.userVariables[name]
	return isDefined || isFromUser
}

// defaultOperators are those with which envsubst accepts an unset variable.
var defaultOperators = []string{"-", "+", "=", "?", ":-", ":+", ":=", ":?"}

// requiredVariables lists the variables without a default. Evaluating the text would name only the first.
func requiredVariables(text string) []string {
	tree, err := parse.Parse(text)
	if err != nil {
		return nil
	}

	var names []string
	for queue := []parse.Node{tree.Root}; len(queue) > 0; queue = queue[1:] {
		switch node := queue[0].(type) {
		case *parse.ListNode:
			queue = append(queue, node.Nodes...)
		case *parse.FuncNode:
			queue = append(queue, node.Args...)
			if !slices.Contains(defaultOperators, node.Name) {
				names = append(names, node.Param)
			}
		}
	}
	return lists.Distinct(names)
}

// breaksYAML reports whether substitution gives invalid YAML. It is false if a variable's value is unknown.
func (p *postBuild) breaksYAML(text string) bool {
	allVisible := true
	result, err := envsubst.Eval(text, func(name string) (string, bool) {
		allVisible = allVisible && p.isVisible(name)
		return p.values[name], true
	})
	if err != nil || !allVisible {
		return false
	}

	_, err = yaml.YAMLToJSON([]byte(result))
	return err != nil
}

// isVisible reports whether the value that Flux would use for a variable is known, or is known to be unset.
func (p *postBuild) isVisible(name string) bool {
	if hidden, defined := p.defined[name]; defined {
		_, hasValue := p.values[name]
		return hasValue && hidden.Token == ""
	}
	_, given := p.userVariables[name]
	return !given && p.otherNames.Token == ""
}
