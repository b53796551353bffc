package provider

import (
	"cmp"
	"fmt"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/kubeflags"
)

// Image identifies the image that an infrastructure object selects. Equal values select the same image.
type Image struct {
	// Field is the path of the first field that selects the image, if any.
	Field  string
	values string
}

// FixedImageOf returns the image that an object selects regardless of the Kubernetes version. It is
// zero for a lookup by version, a variable or "latest", as each may lead to another image.
func FixedImageOf(kind string, read Reader) Image {
	var image Image
	// A selector is FIELD, or FIELD#WORD for only those lines of the field that contain the word.
	for _, selector := range builtinCatalog().fixedImages[kind] {
		field, word, _ := strings.Cut(selector, "#")
		for _, found := range valuesAt(read, SpecOf(kind)+"."+field) {
			value := linesWith(fmt.Sprint(found.value), word)
			if isZero(found.value) || value == "" {
				continue
			}
			if kubeflags.IsFilledInLater(value) || strings.Contains(value, "latest") {
				return Image{}
			}

			image.Field = cmp.Or(image.Field, found.field)
			image.values += field + "=" + value + "\n"
		}
	}
	return image
}

func linesWith(content, word string) string {
	var kept strings.Builder
	for line := range strings.Lines(content) {
		if strings.Contains(line, word) {
			kept.WriteString(line)
		}
	}
	return kept.String()
}
