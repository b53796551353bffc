package provider

import (
	"slices"
	"strings"
)

// ContentKindsIn returns the kinds, such as Secret, that the text of a patch or variable may add a
// reference to, because it contains the name of a reference field.
func ContentKindsIn(text string) []string {
	var kinds []string
	for _, source := range requirements().Content {
		for _, reference := range source.References {
			steps := splitField(reference.Field)
			if !slices.Contains(kinds, reference.Kind) && strings.Contains(text, steps[len(steps)-1]) {
				kinds = append(kinds, reference.Kind)
			}
		}
	}
	return kinds
}
