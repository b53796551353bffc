package appset

import (
	"cmp"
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

// row is one set of parameters and the files that it came from.
type row struct {
	params object
	files  []string
	// isExternal is true if the row stands for any results that need data from outside the repository.
	// externalParams are the parameters that such data sets, and mayHaveAnyParam is true if it may set any.
	isExternal, mayHaveAnyParam bool
	externalParams              []string
}

func generatorKinds(entry object) []string {
	return slices.DeleteFunc(sortedKeys(entry), func(key string) bool { return key == "selector" || entry[key] == nil })
}

// generate runs one generator of an entry and applies the entry's selector. The second child of a
// matrix gets a row of the first as outerParams.
func (e *expansion) generate(kind string, entry, outerParams object, depth int) ([]row, error) {
	var selector metav1.LabelSelector
	if err := decode(entry["selector"], &selector); err != nil {
		return nil, fmt.Errorf("selector: %w", err)
	}
	rows, err := e.runGenerator(kind, entry[kind], outerParams, depth)
	if _, external := errors.AsType[*ExternalError](err); external {
		return nil, err
	} else if err != nil {
		return nil, fmt.Errorf("%s: %w", kind, err)
	}
	var selected []row
	for _, r := range rows {
		if err := e.chargeValue(r.params); err != nil {
			return nil, err
		}
		ok, err := e.mayMatch(selector, flatten(r.params))
		if err != nil {
			return nil, err
		}
		if ok || r.isExternal {
			selected = append(selected, r)
		}
	}
	return selected, nil
}

// runGenerator returns the rows of one generator. One that needs data from outside the repository is an
// error, unless e.allowsExternal is set: it then gives one row with placeholders.
func (e *expansion) runGenerator(kind string, spec any, outerParams object, depth int) ([]row, error) {
	var g generator
	needsNoServer := slices.Contains([]string{"list", "git", "clusters", "matrix", "merge"}, kind)
	if !needsNoServer && !e.allowsExternal {
		return nil, &ExternalError{Generator: kind}
	}
	if err := e.decodeGenerator(spec, outerParams, &g); err != nil {
		return nil, err
	}
	switch {
	case !needsNoServer, e.allowsExternal && IsOpaque(g.ElementsYaml):
		external, err := e.externalRow(kind, g)
		return []row{external}, err
	case kind == "list":
		return e.list(g)
	case kind == "git":
		return e.git(g)
	case kind == "clusters" && e.allowsExternal:
		external, err := e.externalRow(kind, g)
		if err != nil || g.FlatList || len(e.env.Clusters) == 0 {
			return []row{external}, err
		}
		known, err := e.clusters(g)
		return append(known, external), err
	case kind == "clusters":
		return e.clusters(g)
	case depth > 1:
		return nil, errors.New("matrix and merge generators can be nested only once")
	case kind == "matrix":
		return e.matrix(g, depth)
	}
	return e.merge(g, depth)
}

func (e *expansion) list(g generator) ([]row, error) {
	var rows []row
	for i, element := range g.Elements {
		if !e.goTemplate {
			if key, found := firstNonStringKey(element, true); found {
				return nil, fmt.Errorf("elements[%d]: %s is not a string; quote it or set goTemplate: true", i, key)
			}
			element = flatten(element)
		}
		rows = append(rows, row{params: element})
	}
	var more []object
	if err := e.parseYAML([]byte(g.ElementsYaml), &more); err != nil {
		return nil, fmt.Errorf("elementsYaml: %w", err)
	}
	for _, element := range more {
		rows = append(rows, row{params: element})
	}
	return rows, nil
}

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

const localServer = "https://kubernetes.default.svc"

func (e *expansion) clusters(g generator) ([]row, error) {
	if len(e.env.Clusters) == 0 {
		return nil, &ExternalError{Generator: "clusters"}
	}
	clusters := slices.SortedStableFunc(slices.Values(e.env.Clusters), func(a, b Cluster) int { return cmp.Compare(a.Name, b.Name) })
	// Argo CD's own cluster needs no Secret, but without one no selector finds it.
	if len(g.Selector.MatchLabels)+len(g.Selector.MatchExpressions) == 0 &&
		!slices.ContainsFunc(clusters, func(c Cluster) bool { return c.Server == localServer }) {
		clusters = slices.Insert(clusters, 0, Cluster{Name: "in-cluster", Server: localServer})
	}
	var rows []row
	var all []any
	for _, c := range clusters {
		selected, err := e.mayMatch(g.Selector, flatten(c.Labels))
		if err != nil {
			return nil, err
		}
		if !selected {
			continue
		}
		metadata := object{}
		for key, m := range map[string]map[string]string{"labels": c.Labels, "annotations": c.Annotations} {
			if len(m) > 0 {
				metadata[key] = m
			}
		}
		params := object{"name": c.Name, "nameNormalized": normalize(c.Name), "server": c.Server, "project": c.Project, "metadata": metadata}
		if params, err = e.withValues(cloneParams(params), g.Values); err != nil {
			return nil, err
		}
		rows = append(rows, row{params: params})
		all = append(all, params)
	}
	if g.FlatList {
		return []row{{params: object{"clusters": all}}}, nil
	}
	return rows, nil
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
