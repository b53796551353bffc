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
			Kind:   render.BadSubstitution,
			Reason: "Flux refuses " + strconv.Quote(name) + " as the name of a variable",
			How:    "use only letters, digits and underscores in the keys of postBuild and of its sources",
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
		field := firstField(o, func(value string) bool { return !parses(value) })
		return []render.Stop{p.failure(o, field, "a ${ starts no valid variable", escapeIt)}
	}
	if name := p.firstUnset(text); name != "" {
		field := firstField(o, func(value string) bool { return p.firstUnset(value) == name })
		stop := p.failure(o, field, "a variable has no value and no default", "define it, or "+escapeIt)
		stop.Kind = render.UnsetVariable
		stop.Unless = "Flux is older than 2.9 or has StrictPostBuildSubstitutions off, and makes it empty"
		return []render.Stop{stop}
	}
	if p.breaksYAML(text) {
		return []render.Stop{p.failure(o, o.Value, "the result is not valid YAML", "put quotes into the value of the variable")}
	}
	return nil
}

func (p *postBuild) failure(o *checks.Object, field checks.Value, problem, how string) render.Stop {
	stop := render.Stop{
		Position: o.At(field), Kind: render.BadSubstitution, How: how,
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

// firstUnset names a variable without a default that no source can have.
func (p *postBuild) firstUnset(text string) string {
	if p.unknown.Token != "" {
		return ""
	}

	last := ""
	_, err := envsubst.Eval(text, func(name string) (string, bool) {
		last = name
		_, defined := p.hidden[name]
		_, given := p.given[name]
		return p.values[name], defined || given
	})
	if err == nil {
		return ""
	}
	return last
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
