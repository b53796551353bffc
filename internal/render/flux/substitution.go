package flux

import (
	"cmp"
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

// substitutionCheck finds the errors at which Flux's postBuild substitution would fail. A typical cause
// is a shell script in a ConfigMap or a bootstrap template:
//
//	echo ${disks[@]}  # Flux cannot parse this, and applies nothing of the Kustomization.
//	echo ${HOSTNAME}  # Flux fails if it is strict about variables without a value.
//
// Rendering here does not hit these errors, because it substitutes value by value and leaves what it
// cannot fill in. So this check substitutes as Flux does, in the text of a whole object.
//
// Each error becomes a render.Stop. Its Subject identifies it across revisions, and its Unless names a
// state of the cluster in which Flux would not fail after all.
type substitutionCheck struct {
	// definedNames are the sorted keys of postBuild.substitute and of its readable sources.
	definedNames []string
	// knownValues has the variables whose value in the cluster is certain.
	knownValues map[string]string
	// hasUnknownValue has those that are encrypted, may be overridden, or were only given by the user.
	hasUnknownValue map[string]bool
	// hasUnreadableSource is true if a ConfigMap or Secret of substituteFrom is not in the repository.
	hasUnreadableSource bool
	// mayBeSkipped is true if all sources are optional and may be absent. Flux then substitutes nothing.
	mayBeSkipped bool
}

func (c substitutionCheck) hasVariable(name string) bool {
	_, isKnown := c.knownValues[name]
	return isKnown || c.hasUnknownValue[name]
}

// isPredictable reports whether a variable has a known value, or is known to be unset.
func (c substitutionCheck) isPredictable(name string) bool {
	if _, isKnown := c.knownValues[name]; isKnown {
		return true
	}
	return !c.hasUnknownValue[name] && !c.hasUnreadableSource
}

const escapeAdvice = "write $${ for a literal ${, or annotate the object with kustomize.toolkit.fluxcd.io/substitute: disabled"

// maxPlaceholders limits the variables of one object, since their parser recurses.
const maxPlaceholders = 10_000

var variableName = regexp.MustCompile(`^[A-Za-z_]\w*$`)

// reportInvalidNames adds a stop for each key, such as node-count, that is not a valid variable name.
func (c substitutionCheck) reportInvalidNames(r *render.Recipe, s *render.Source) {
	for _, name := range c.definedNames {
		if variableName.MatchString(name) || strings.HasPrefix(name, kustomize.UnknownKeys) { // the placeholder for a missing env file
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
func (c substitutionCheck) findStops(o *model.Object) []render.Stop {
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
		return c.syntaxErrors(o)
	}

	stops := c.unsetVariables(o, text)
	if c.breaksYAML(text) {
		stops = append(stops, c.newStop(o, o.Value, resultIsInvalidYAML, "put quotes into the value of the variable"))
	}
	return stops
}

// syntaxErrors returns a stop for each line that does not parse, or else one for the whole object.
func (c substitutionCheck) syntaxErrors(o *model.Object) []render.Stop {
	var stops []render.Stop
	manifest.VisitScalars(o.Value, func(field model.Value) {
		if parses(field.Text()) {
			return
		}
		for line := range strings.Lines(field.Text()) {
			if !parses(line) {
				stop := c.newStop(o, field, expressionIsInvalid, escapeAdvice)
				stop.Subject = strings.TrimSpace(line) // the name of a generated object changes with any edit
				stops = append(stops, stop)
			}
		}
	})

	if len(stops) == 0 {
		return []render.Stop{c.newStop(o, o.Value, expressionIsInvalid, escapeAdvice)}
	}
	return stops
}

func (c substitutionCheck) newStop(o *model.Object, field model.Value, problem wording.Reason, how string) render.Stop {
	stop := render.Stop{
		Position: o.At(field), Kind: render.BadSubstitution, Subject: o.Kind + " " + o.Name, How: how,
		Reason: cannotSubstitute.With(o.Kind, o.Name, problem),
	}
	if c.mayBeSkipped {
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
func (c substitutionCheck) unsetVariables(o *model.Object, text string) []render.Stop {
	if c.hasUnreadableSource {
		return nil // that source may define any variable
	}
	names := slices.DeleteFunc(requiredVariables(text), c.hasVariable)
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
		stop := c.newStop(o, cmp.Or(firstUse[name], o.Value), variableIsUnset, how)
		stop.Kind = render.UnsetVariable
		stop.Subject = name
		stop.Unless = "Flux is older than 2.9 or has StrictPostBuildSubstitutions off, and so substitutes an empty string"
		stops = append(stops, stop)
	}
	return stops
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
func (c substitutionCheck) breaksYAML(text string) bool {
	allPredictable := true
	result, err := envsubst.Eval(text, func(name string) (string, bool) {
		allPredictable = allPredictable && c.isPredictable(name)
		return c.knownValues[name], true
	})
	if err != nil || !allPredictable {
		return false
	}

	_, err = yaml.YAMLToJSON([]byte(result))
	return err != nil
}
