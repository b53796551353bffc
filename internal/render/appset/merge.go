package appset

import (
	"encoding/json"
	"errors"
	"fmt"
	"maps"
	"slices"
	"strings"

	"dario.cat/mergo"
)

// merge runs the merge generator. Its first child gives the results, and each later child overrides those
// with the same mergeKeys. With mergeKeys: [a]:
//
//	first child    {a: 1, c: 1}, {a: 2, c: 1}
//	second child   {a: 2, c: 9}, {a: 3}
//	result         {a: 1, c: 1}, {a: 2, c: 9}
//
// An external set stands for results that need data from outside the repository, such as pull requests.
// Its key is unknown, so every merge in which it may take part is added as a further result.
func (e *expansion) merge(g generator, depth int) ([]paramSet, error) {
	if len(g.Generators) < 2 || len(g.MergeKeys) == 0 {
		return nil, errors.New("needs mergeKeys and at least two generators")
	}
	merged, err := e.generateChild(g.Generators[0], nil, depth)
	if err != nil {
		return nil, err
	}
	positions, err := positionsByKey(merged, g.MergeKeys)
	if err != nil {
		return nil, err
	}

	for i := 1; i < len(g.Generators); i++ {
		overrides, err := e.generateChild(g.Generators[i], nil, depth)
		if err != nil {
			return nil, err
		}
		if merged, err = e.applyOverrides(merged, overrides, positions, g.MergeKeys, i); err != nil {
			return nil, err
		}
	}
	return merged, nil
}

// positionsByKey indexes the results of the first child.
func positionsByKey(bases []paramSet, mergeKeys []string) (map[string]int, error) {
	positions := map[string]int{}
	for i, base := range bases {
		if base.isExternal {
			continue
		}
		key, err := mergeKey(base.params, mergeKeys)
		if err != nil {
			return nil, err
		}
		if _, isTaken := positions[key]; isTaken {
			return nil, duplicateKeyError(0)
		}
		positions[key] = i
	}
	return positions, nil
}

// applyOverrides returns bases after merging in the results of the child at childIndex.
func (e *expansion) applyOverrides(bases, overrides []paramSet, positions map[string]int, mergeKeys []string, childIndex int) ([]paramSet, error) {
	merged := slices.Clone(bases)
	seenKeys, matchedKeys := map[string]bool{}, map[string]bool{}
	for _, override := range overrides {
		if override.isExternal {
			continue
		}
		key, err := mergeKey(override.params, mergeKeys)
		if err != nil {
			return nil, err
		}
		if seenKeys[key] {
			return nil, duplicateKeyError(childIndex)
		}
		seenKeys[key] = true

		if at, found := positions[key]; found {
			matchedKeys[key] = true
			if merged[at], err = e.mergeSets(merged[at], override); err != nil {
				return nil, err
			}
		}
	}
	if !e.usesPlaceholders { // there are no external sets
		return merged, nil
	}

	possible, err := e.possibleMerges(bases, overrides, mergeKeys, matchedKeys)
	return append(merged, possible...), err
}

func duplicateKeyError(childIndex int) error {
	return fmt.Errorf("generators[%d] gives two results with the same mergeKeys", childIndex)
}

// possibleMerges merges the pairs of which at least one is external, and whose keys may therefore be equal.
func (e *expansion) possibleMerges(bases, overrides []paramSet, mergeKeys []string, matchedKeys map[string]bool) ([]paramSet, error) {
	var out []paramSet
	for _, base := range bases {
		for _, override := range overrides {
			isPossible, err := unknownKeyMayMatch(base, override, mergeKeys, matchedKeys)
			if err != nil {
				return nil, err
			}
			if !isPossible {
				continue
			}

			remaining := base
			if override.mayHaveAnyParam { // a plugin may replace every parameter
				remaining.params = nil
			}
			merged, err := e.mergeSets(remaining, override)
			if err != nil {
				return nil, err
			}
			out = append(out, merged)
			if len(out) > maxApplications {
				return nil, errTooMany
			}
		}
	}
	return out, nil
}

// unknownKeyMayMatch reports whether one of two sets is external, and may have the key of its partner.
// Keys are unique, so a partner that has already found its match can have no other.
func unknownKeyMayMatch(base, override paramSet, mergeKeys []string, matchedKeys map[string]bool) (bool, error) {
	candidate, partner := base, override
	if override.isExternal {
		candidate, partner = override, base
	}
	key, err := mergeKey(partner.params, mergeKeys)
	if err != nil {
		return false, err
	}
	return candidate.isExternal && (partner.isExternal || !matchedKeys[key]), nil
}

func mergeKey(params object, keys []string) (string, error) {
	values := object{}
	for _, key := range keys {
		values[key] = params[key]
	}
	data, err := json.Marshal(values)
	return string(data), err
}

// mergeSets merges two sets without changing them. The second wins.
func (e *expansion) mergeSets(base, override paramSet) (merged paramSet, err error) {
	if err := e.chargeValue([]any{base.params, override.params}); err != nil {
		return paramSet{}, err
	}
	merged = paramSet{
		params:          withoutOverridden(cloneParams(base.params), override),
		files:           slices.Concat(base.files, override.files),
		isExternal:      base.isExternal || override.isExternal,
		externalParams:  slices.Concat(base.externalParams, override.externalParams),
		mayHaveAnyParam: base.mayHaveAnyParam || override.mayHaveAnyParam,
		selectors:       base.selectors + override.selectors,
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

// withoutOverridden removes the parameters that the external data of over would set, so that they count as unknown.
func withoutOverridden(params object, over paramSet) object {
	maps.DeleteFunc(params, func(key string, _ any) bool {
		top, _, _ := strings.Cut(key, ".")
		return slices.Contains(over.externalParams, top)
	})
	return params
}
