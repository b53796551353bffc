package appset

import (
	"fmt"
	"maps"
)

// matrix combines each result of the first child with each of the second. With goTemplate, the first
// wins if both set a parameter.
func (e *expansion) matrix(g generator, depth int) ([]paramSet, error) {
	if len(g.Generators) != 2 {
		return nil, fmt.Errorf("needs exactly two generators, found %d", len(g.Generators))
	}
	outerSets, err := e.generateChild(g.Generators[0], nil, depth)
	if err != nil {
		return nil, err
	}

	var sets []paramSet
	for _, outer := range outerSets {
		innerSets, err := e.generateChild(g.Generators[1], outer.params, depth)
		if err != nil {
			return nil, err
		}
		if len(sets)+len(innerSets) > maxApplications {
			return nil, errTooMany
		}
		for _, inner := range innerSets {
			combined, err := e.combine(outer, inner)
			if err != nil {
				return nil, err
			}
			sets = append(sets, combined)
		}
	}
	return sets, nil
}

func (e *expansion) combine(outer, inner paramSet) (paramSet, error) {
	combined, err := e.mergeSets(inner, outer)
	if err != nil || e.goTemplate {
		return combined, err
	}

	// Without goTemplate, all parameters are strings, and Argo CD refuses a conflict. A set that stands for
	// data from outside the repository has placeholders, which prove none.
	for _, key := range sortedKeys(combined.params) {
		text := fmt.Sprint(combined.params[key])
		innerValue, isInInner := inner.params[key]
		if isInInner && fmt.Sprint(innerValue) != text && !combined.isExternal {
			return paramSet{}, fmt.Errorf("the two generators set %q to different values", key)
		}
		combined.params[key] = text
	}
	return combined, nil
}

// generateChild runs one child of a matrix or merge generator.
func (e *expansion) generateChild(entry, outerParams object, depth int) ([]paramSet, error) {
	kinds := generatorKinds(entry)
	if len(kinds) != 1 {
		return nil, fmt.Errorf("each entry needs exactly one generator, found %d", len(kinds))
	}
	return e.generate(kinds[0], entry, outerParams, depth+1)
}

// decodeGenerator decodes a generator. The second child of a matrix may use outerParams, a result of the
// first child, which are filled in here. Its values may also use its own parameters:
//
//	clusters: {values: {outer: "{{.a}}", own: "{{.name}}"}}
//
// So a value that cannot be rendered yet is left for later.
func (e *expansion) decodeGenerator(spec any, outerParams object, g *generator) error {
	fields, isObject := spec.(object)
	isSecondChild := outerParams != nil
	hasSomethingToFillIn := len(outerParams) > 0 || e.usesPlaceholders // unknown parameters get placeholders
	if !isObject || !isSecondChild || !hasSomethingToFillIn {
		return decode(spec, g)
	}
	rest := maps.Clone(fields)
	delete(rest, "values")
	rest, err := e.renderObject(rest, outerParams)
	if err != nil {
		return err
	}
	rest["values"] = fields["values"]
	if err := decode(rest, g); err != nil {
		return err
	}
	for _, key := range sortedKeys(g.Values) {
		if text, err := e.renderWith(g.Values[key], outerParams, "missingkey=error"); err == nil && !IsOpaque(text) {
			g.Values[key] = text
		}
	}
	return nil
}
