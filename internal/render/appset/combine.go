package appset

import (
	"encoding/json"
	"errors"
	"fmt"
	"maps"
	"slices"

	"dario.cat/mergo"
)

// generateChild runs one child of a matrix or merge generator. Each row is one set of template parameters.
func (e *expansion) generateChild(entry, outerParams object, depth int) ([]row, error) {
	kinds := generatorKinds(entry)
	if len(kinds) != 1 {
		return nil, fmt.Errorf("each entry needs exactly one generator, found %d", len(kinds))
	}
	return e.generate(kinds[0], entry, outerParams, depth+1)
}

// decodeGenerator decodes a generator. In the second child of a matrix, it first fills in outerParams,
// a row of the first child. Values that need the generator's own parameters are left for later.
func (e *expansion) decodeGenerator(spec any, outerParams object, g *generator) error {
	fields, isObject := spec.(object)
	if !isObject || outerParams == nil || len(outerParams) == 0 && !e.allowsExternal {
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

func (e *expansion) matrix(g generator, depth int) ([]row, error) {
	if len(g.Generators) != 2 {
		return nil, fmt.Errorf("needs exactly two generators, found %d", len(g.Generators))
	}
	first, err := e.generateChild(g.Generators[0], nil, depth)
	if err != nil {
		return nil, err
	}
	var rows []row
	for _, a := range first {
		second, err := e.generateChild(g.Generators[1], a.params, depth)
		if err != nil {
			return nil, err
		}
		if len(rows)+len(second) > maxApplications {
			return nil, errTooMany
		}
		for _, b := range second {
			combined, err := e.mergeRows(b, a)
			if err != nil {
				return nil, err
			}
			if !e.goTemplate {
				for _, key := range sortedKeys(combined.params) {
					text := fmt.Sprint(combined.params[key])
					if other, both := b.params[key]; both && fmt.Sprint(other) != text && !combined.isExternal {
						return nil, fmt.Errorf("the two generators set %q to different values", key)
					}
					combined.params[key] = text
				}
			}
			rows = append(rows, combined)
		}
	}
	return rows, nil
}

// merge overrides the rows of the first generator by later rows with the same mergeKeys.
func (e *expansion) merge(g generator, depth int) ([]row, error) {
	if len(g.Generators) < 2 || len(g.MergeKeys) == 0 {
		return nil, errors.New("needs mergeKeys and at least two generators")
	}
	var merged []row
	index := map[string]int{}
	for i, entry := range g.Generators {
		rows, err := e.generateChild(entry, nil, depth)
		if err != nil {
			return nil, err
		}
		seen, matched := map[string]bool{}, map[string]bool{}
		rowsBefore := slices.Clone(merged)
		for _, r := range rows {
			// An external row stands for data outside the repository, so its merge key is unknown.
			if r.isExternal {
				if i == 0 {
					merged = append(merged, r)
				}
				continue
			}
			key, err := mergeKey(r.params, g.MergeKeys)
			if err != nil {
				return nil, err
			}
			if seen[key] {
				return nil, fmt.Errorf("generators[%d] gives two results with the same mergeKeys", i)
			}
			seen[key] = true
			if i == 0 {
				index[key] = len(merged)
				merged = append(merged, r)
			} else if at, found := index[key]; found {
				matched[key] = true
				if merged[at], err = e.mergeRows(merged[at], r); err != nil {
					return nil, err
				}
			}
		}
		if e.allowsExternal {
			more, err := e.mergeExternal(rowsBefore, rows, g.MergeKeys, matched)
			if err != nil {
				return nil, err
			}
			merged = append(merged, more...)
		}
	}
	return merged, nil
}

func mergeKey(params object, keys []string) (string, error) {
	values := object{}
	for _, key := range keys {
		values[key] = params[key]
	}
	data, err := json.Marshal(values)
	return string(data), err
}

// mergeRows merges two rows without changing them. The second wins.
func (e *expansion) mergeRows(base, override row) (merged row, err error) {
	if err := e.chargeValue([]any{base.params, override.params}); err != nil {
		return row{}, err
	}
	merged = row{
		params: withoutOverridden(cloneParams(base.params), override), files: slices.Concat(base.files, override.files),
		isExternal: base.isExternal || override.isExternal, mayHaveAnyParam: base.mayHaveAnyParam || override.mayHaveAnyParam, externalParams: slices.Concat(base.externalParams, override.externalParams),
	}
	if !e.goTemplate {
		maps.Copy(merged.params, override.params)
		return merged, nil
	}
	// mergo panics when it merges arbitrary values into a generator's string values.
	defer func() {
		if recover() != nil {
			err = errors.New("the generators give parameters of different types under one name")
		}
	}()
	err = mergo.Merge(&merged.params, cloneParams(override.params), mergo.WithOverride)
	return merged, err
}

// cloneParams copies nested maps, which merging changes in place.
func cloneParams(params object) object {
	out := make(object, len(params))
	for key, value := range params {
		switch v := value.(type) {
		case object:
			value = cloneParams(v)
		case map[string]string:
			value = maps.Clone(v)
		}
		out[key] = value
	}
	return out
}
