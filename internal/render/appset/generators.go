package appset

import (
	"errors"
	"fmt"
	"slices"
	"strconv"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
)

// generator holds the fields of all generators that run offline.
type generator struct {
	Elements     []object
	ElementsYaml string

	RepoURL, Revision, PathParamPrefix string
	Directories, Files                 []pathPattern

	Selector metav1.LabelSelector
	FlatList bool

	Generators []object
	MergeKeys  []string

	Values map[string]string
}

// paramSet is one result of a generator: the parameters from which the template makes one Application.
type paramSet struct {
	params object
	// files are those from which a git generator read them.
	files []File

	// isExternal is true if the set stands for all results that need data from outside the repository,
	// such as those of a pullRequest generator. params then has only what is known without that data.
	isExternal bool
	// externalParams names what that data sets, such as "number" and "branch".
	externalParams []string
	// mayHaveAnyParam is true if even the names are unknown, as for a plugin.
	mayHaveAnyParam bool
	// selectors choose among that data.
	selectors string
}

// generatorKinds lists the generators in an entry of spec.generators: "git" for {git: ..., selector: ...}.
func generatorKinds(entry object) []string {
	return slices.DeleteFunc(sortedKeys(entry), func(key string) bool { return key == "selector" || entry[key] == nil })
}

// generate runs one generator of an entry and applies the entry's selector. The second child of a
// matrix gets a paramSet of the first as outerParams.
func (e *expansion) generate(kind string, entry, outerParams object, depth int) ([]paramSet, error) {
	var selector metav1.LabelSelector
	if err := decode(entry["selector"], &selector); err != nil {
		return nil, fmt.Errorf("selector: %w", err)
	}
	sets, err := e.runGenerator(kind, entry[kind], outerParams, depth)
	if _, external := errors.AsType[*ExternalError](err); external {
		return nil, err
	} else if err != nil {
		return nil, fmt.Errorf("%s: %w", kind, err)
	}
	var selected []paramSet
	for _, set := range sets {
		if err := e.chargeValue(set.params); err != nil {
			return nil, err
		}
		ok, err := e.mayMatch(selector, flatten(set.params))
		if err != nil {
			return nil, err
		}
		if ok || set.isExternal { // its unknown parameters may match
			selected = append(selected, set)
		}
	}
	return selected, nil
}

// runGenerator returns the results of one generator. One that needs data from outside the repository is
// an error, unless e.usesPlaceholders is set: it then gives one external paramSet.
func (e *expansion) runGenerator(kind string, spec any, outerParams object, depth int) ([]paramSet, error) {
	runsOffline := slices.Contains([]string{"list", "git", "clusters", "matrix", "merge"}, kind)
	if !runsOffline && !e.usesPlaceholders {
		return nil, &ExternalError{Generator: kind}
	}
	var g generator
	if err := e.decodeGenerator(spec, outerParams, &g); err != nil {
		return nil, err
	}
	if !runsOffline || e.dependsOnExternalData(g.ElementsYaml) {
		external, err := e.externalSet(kind, g)
		return []paramSet{external}, err
	}

	switch kind {
	case "list":
		return e.list(g)
	case "git":
		return e.git(g)
	case "clusters":
		return e.clusters(g)
	}

	if depth > 1 {
		return nil, errors.New("matrix and merge generators can be nested only once")
	}
	if kind == "matrix" {
		return e.matrix(g, depth)
	}
	return e.merge(g, depth)
}

func (e *expansion) list(g generator) ([]paramSet, error) {
	var sets []paramSet
	for i, element := range g.Elements {
		if !e.goTemplate {
			if key, found := firstNonStringKey(element, true); found {
				return nil, fmt.Errorf("elements[%d]: %s is not a string; quote it or set goTemplate: true", i, key)
			}
			element = flatten(element)
		}
		sets = append(sets, paramSet{params: element})
	}
	var more []object
	if err := e.parseYAML([]byte(g.ElementsYaml), &more); err != nil {
		return nil, fmt.Errorf("elementsYaml: %w", err)
	}
	for _, element := range more {
		sets = append(sets, paramSet{params: element})
	}
	return sets, nil
}

// firstNonStringKey finds what Argo CD refuses without goTemplate: anything but strings, and a top-level
// map of strings called "values".
func firstNonStringKey(element object, allowsValuesMap bool) (key string, found bool) {
	for _, key := range sortedKeys(element) {
		if values, ok := element[key].(object); ok && allowsValuesMap && key == "values" {
			if key, found := firstNonStringKey(values, false); found {
				return "values." + key, true
			}
		} else if _, ok := element[key].(string); !ok {
			return key, true
		}
	}
	return "", false
}

// withValues adds a generator's values to its parameters, in the form that the
// template syntax needs. A value cannot refer to another value.
func (e *expansion) withValues(params object, values map[string]string) (object, error) {
	if !e.goTemplate {
		params = flatten(params)
	}
	rendered := map[string]string{}
	for _, key := range sortedKeys(values) {
		var err error
		if rendered[key], err = e.render(values[key], params); err != nil {
			return nil, fmt.Errorf("values.%s: %w", key, err)
		}
	}
	if !e.goTemplate {
		flattenInto(params, "values", rendered)
	} else if len(rendered) > 0 {
		params["values"] = rendered
	}
	return params, nil
}

// matchesSelector does not use apimachinery, which refuses values that are not valid labels, such as
// URLs. Argo CD accepts those.
func matchesSelector(selector metav1.LabelSelector, flat object) (bool, error) {
	all := true
	for key, value := range selector.MatchLabels {
		all = all && flat[key] == value
	}
	for _, r := range selector.MatchExpressions {
		value, exists := flat[r.Key].(string)
		listed := exists && slices.Contains(r.Values, value)
		switch r.Operator {
		case metav1.LabelSelectorOpIn:
			all = all && listed
		case metav1.LabelSelectorOpNotIn:
			all = all && !listed
		case metav1.LabelSelectorOpExists:
			all = all && exists
		case metav1.LabelSelectorOpDoesNotExist:
			all = all && !exists
		default:
			return false, fmt.Errorf("selector: unknown operator %q", r.Operator)
		}
	}
	return all, nil
}

// flatten returns the leaves of a value as strings under dotted keys.
func flatten(value any) object {
	flat := object{}
	flattenInto(flat, "", value)
	return flat
}

func flattenInto(flat object, key string, value any) {
	prefix := key
	if prefix != "" {
		prefix += "."
	}
	switch v := value.(type) {
	case object:
		for _, k := range sortedKeys(v) {
			flattenInto(flat, prefix+k, v[k])
		}
	case map[string]string:
		for k, text := range v {
			flat[prefix+k] = text
		}
	case []any:
		for i, item := range v {
			flattenInto(flat, prefix+strconv.Itoa(i), item)
		}
	default:
		flat[key] = fmt.Sprint(v)
	}
}
