package flux

import (
	"cmp"
	"maps"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"github.com/fluxcd/pkg/envsubst"
	"sigs.k8s.io/yaml"

	"github.com/rollout-pin/kubectl-rollout-pin/checks"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render/kustomize"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render/variables"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
)

// Rendering substitutes value by value, and leaves what it cannot fill in. Flux substitutes in the
// text of a whole object, and stops at the first that fails. This file tries it that way.

const escapeIt = "write $${ for a literal ${, or annotate the object with kustomize.toolkit.fluxcd.io/substitute: disabled"

// maxPlaceholders bounds those of one object, since their parser recurses.
const maxPlaceholders = 10_000

var variableName = regexp.MustCompile(`^[A-Za-z_]\w*$`)

func (p *postBuild) refuseInvalidNames(r *render.Recipe, s *render.Source) {
	for _, name := range slices.Sorted(maps.Keys(p.hidden)) {
		if variableName.MatchString(name) || strings.HasPrefix(name, kustomize.UnknownKeys) {
			continue
		}
		render.PlanStop(r, s, render.Stop{
			Kind:    render.BadSubstitution,
			Subject: name,
			Reason:  "Flux refuses " + strconv.Quote(name) + " as the name of a variable",
			How:     "use only letters, digits and underscores in the keys of postBuild and of its sources",
		})
	}
}

// try returns what stops Flux in one object. It quotes no text, which may hold a secret.
func (p *postBuild) try(o *checks.Object) []render.Stop {
	if !o.Mentions("${") || variables.Disabled(o) {
		return nil
	}
	text := serialized(o.Value)
	if strings.Count(text, "${") > maxPlaceholders {
		return nil
	}

	if !parses(text) {
		return p.syntaxErrors(o)
	}

	var stops []render.Stop
	for _, name := range p.unset(text) {
		field := firstField(o, func(value string) bool { return strings.Contains(value, name) && slices.Contains(p.unset(value), name) })
		stop := p.failure(o, field, "a variable has no value and no default", "define it, or "+escapeIt)
		stop.Kind = render.UnsetVariable
		stop.Subject = name
		stop.Unless = "Flux is older than 2.9 or has StrictPostBuildSubstitutions off, and makes it empty"
		stops = append(stops, stop)
	}
	if p.breaksYAML(text) {
		stops = append(stops, p.failure(o, o.Value, "the result is not valid YAML", "put quotes into the value of the variable"))
	}
	return stops
}

// syntaxErrors has a stop for each line that does not parse, or else one for the object.
func (p *postBuild) syntaxErrors(o *checks.Object) []render.Stop {
	const problem = "a ${ starts no valid variable"

	var stops []render.Stop
	manifest.Leaves(o.Value, func(field checks.Value) {
		if parses(field.Text()) {
			return
		}
		for line := range strings.Lines(field.Text()) {
			if !parses(line) {
				stop := p.failure(o, field, problem, escapeIt)
				stop.Subject = strings.TrimSpace(line) // the name of a generated object changes with any edit
				stops = append(stops, stop)
			}
		}
	})

	if len(stops) == 0 {
		return []render.Stop{p.failure(o, o.Value, problem, escapeIt)}
	}
	return stops
}

func (p *postBuild) failure(o *checks.Object, field checks.Value, problem, how string) render.Stop {
	stop := render.Stop{
		Position: o.At(field), Kind: render.BadSubstitution, Subject: o.Kind + " " + o.Name, How: how,
		Reason: "Flux cannot substitute variables in " + o.Kind + " " + o.Name + ": " + problem,
	}
	if p.runs == perhaps {
		stop.Unless = "none of its optional sources of variables exists"
	}
	return stop
}

// serialized is empty for what kustomize has refused already.
func serialized(v checks.Value) string {
	asJSON, _ := manifest.JSON(v)
	text, _ := yaml.JSONToYAML(asJSON)
	return string(text)
}

func parses(text string) bool {
	_, err := envsubst.Parse(text)
	return err == nil
}

// firstField is the whole object if no single value matches.
func firstField(o *checks.Object, matches func(string) bool) checks.Value {
	var found checks.Value
	manifest.Leaves(o.Value, func(v checks.Value) {
		if !found.Present() && matches(v.Text()) {
			found = v
		}
	})
	return cmp.Or(found, o.Value)
}

// maxUnset bounds the variables that are named for one object, since each takes another pass.
const maxUnset = 32

// unset lists the variables without a default that no source can have.
func (p *postBuild) unset(text string) []string {
	if p.unknown.Token != "" {
		return nil
	}

	var names []string
	for len(names) < maxUnset {
		last := ""
		_, err := envsubst.Eval(text, func(name string) (string, bool) {
			last = name
			_, defined := p.hidden[name]
			_, given := p.given[name]
			return p.values[name], defined || given || slices.Contains(names, name)
		})
		if err == nil || last == "" {
			break
		}
		names = append(names, last)
	}
	return names
}

// breaksYAML is false if a value cannot be seen.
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

// isVisible reports whether the value of a variable is known, or that it has none.
func (p *postBuild) isVisible(name string) bool {
	if hidden, defined := p.hidden[name]; defined {
		_, hasValue := p.values[name]
		return hasValue && hidden.Token == ""
	}
	_, given := p.given[name]
	return !given && p.unknown.Token == ""
}
