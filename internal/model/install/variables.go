package install

import (
	"crypto/sha256"
	"fmt"
	"regexp"
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
)

// This file finds the values of a container's environment variables, and substitutes them in a text.

// maxVariableLength stops a script from doubling a variable until the memory is exhausted.
const maxVariableLength = 16 << 10

// variableReference matches $(NAME) of Kubernetes, and ${NAME}, ${NAME:-default} and $NAME of a shell. The
// name is in the one group that matched.
var variableReference = regexp.MustCompile(`\$\((\w+)\)|\$\{(\w+)(?::?[-=?][^}]*)?\}|\$(\w+)`)

// referenceWithDefault matches ${NAME:-default} and ${NAME:=default}, which also replace an empty value.
var referenceWithDefault = regexp.MustCompile(`\$\{(\w+):[-=]([^}]*)\}`)

// expansionStart also matches the forms that are not substituted here, such as ${NAME%suffix}.
var expansionStart = regexp.MustCompile(`\$[{(]*(\w+)`)

// ConfigMaps holds the ConfigMaps from which containers take variables, by name.
type ConfigMaps map[string]*model.Object

// ConfigMapReferences returns the ConfigMaps from which the containers of a Job or Deployment take variables.
func (in *Installation) ConfigMapReferences() []model.Reference {
	var names []string
	for _, container := range containersOf(in.Object) {
		for _, source := range container.Get("envFrom").Items() {
			names = append(names, source.Get("configMapRef", "name").Text())
		}
		for _, variable := range container.Get("env").Items() {
			names = append(names, variable.Get("valueFrom", "configMapKeyRef", "name").Text())
		}
	}

	var refs []model.Reference
	for _, name := range names {
		if name != "" {
			refs = append(refs, model.Reference{GroupKind: configMapKind, Namespace: in.Object.Namespace, Name: name})
		}
	}
	return refs
}

func containersOf(workload *model.Object) []model.Value {
	pod := workload.Get("spec", "template", "spec")
	return slices.Concat(pod.Get("initContainers").Items(), pod.Get("containers").Items())
}

// shellVariables maps the name of a variable to its value.
type shellVariables map[string]string

func (c ConfigMaps) variablesOf(container model.Value) shellVariables {
	variables := shellVariables{}
	for _, source := range container.Get("envFrom").Items() {
		configMap := c[source.Get("configMapRef", "name").Text()]
		if configMap == nil {
			continue
		}
		for key, value := range configMap.Get("data").Fields() {
			variables.set(source.Get("prefix").Text()+key, value.Text())
		}
	}

	for _, variable := range container.Get("env").Items() {
		variables.set(variable.Get("name").Text(), variables.expand(c.valueOfVariable(variable)))
	}
	return variables
}

// valueOfVariable returns the value of an entry of a container's env. If that is in an object that we do
// not have, such as a Secret, the result is a stand-in that changes when the reference does.
func (c ConfigMaps) valueOfVariable(variable model.Value) string {
	source := variable.Get("valueFrom")
	if !source.Exists() {
		return variable.Get("value").Text()
	}

	ref := source.Get("configMapKeyRef")
	if configMap := c[ref.Get("name").Text()]; configMap != nil {
		return configMap.Get("data", ref.Get("key").Text()).Text()
	}
	return hashedStandIn(source.Canonical(nil))
}

// hashedStandIn returns a stand-in for a value that is not known: a hash of text, with the mark that
// keeps rules from taking it for the real value.
func hashedStandIn(text string) string {
	return markUnresolved(fmt.Sprintf("%.8x", sha256.Sum256([]byte(text))))
}

func (v shellVariables) set(name, value string) {
	if len(value) > maxVariableLength {
		value = hashedStandIn(value)
	}
	v[name] = value
}

// variableTest reports whether a text uses a variable.
type variableTest func(text, name string) bool

func expandsVariable(text, name string) bool {
	return slices.ContainsFunc(expansionStart.FindAllStringSubmatch(text, -1), func(match []string) bool { return match[1] == name })
}

// assign sets a variable as a script does. The script is not run, so we cannot tell which branch it takes:
//
//	if ...; then TAG=a; else TAG=b; fi  TAG is marked as unresolved, and lists both values, so that an
//	                                    edit of either is noticed
//	ARGS=a; ARGS="$ARGS b"              ARGS is "a b", because the second builds on the first
func (v shellVariables) assign(name, written string, uses variableTest) {
	value := v.expand(written)
	previous := v[name]
	if previous != "" && previous != value && !uses(written, name) {
		value = markUnresolved("," + previous + "," + value)
	}
	v.set(name, value)
}

func (v shellVariables) expand(text string) string {
	text = referenceWithDefault.ReplaceAllStringFunc(text, func(reference string) string {
		match := referenceWithDefault.FindStringSubmatch(reference)
		if value, defined := v[match[1]]; defined && value == "" {
			return match[2]
		}
		return reference
	})
	return variableReference.ReplaceAllStringFunc(text, func(reference string) string {
		name := strings.Join(variableReference.FindStringSubmatch(reference)[1:], "")
		if value, defined := v[name]; defined {
			return value
		}
		return reference
	})
}
