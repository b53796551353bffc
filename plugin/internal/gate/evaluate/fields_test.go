package evaluate

import (
	"testing"

	"github.com/stretchr/testify/assert"
)

func TestChangedFields(t *testing.T) {
	const stored = "metadata: {name: a, resourceVersion: '1'}, "
	const applied = "metadata: {name: a, resourceVersion: '1', managedFields: [{manager: kustomize-controller, operation: Apply, apiVersion: example.com/v1, fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:size': {}}}}]}, "
	for name, c := range map[string]struct {
		old, new string
		want     []string
	}{
		"an edited field":                     {other + one, other + two, []string{"spec.size"}},
		"a map that becomes a text":           {other + "spec: {}", other + "spec: a", []string{"spec"}},
		"a text that becomes a list":          {other + "spec: a", other + "spec: []", []string{"spec"}},
		"a removed field":                     {other + one, other + "spec: {}", []string{"spec.size"}},
		"a new annotation":                    {other + one, other + annotated("team"), []string{"metadata.annotations.team"}},
		"not the status or that of SOPS":      {other + one, other + one + ", status: {a: b}, sops: {mac: c}", nil},
		"null in free-form values":            {other + "spec: {}", other + "spec: {size: null}", []string{"spec.size"}},
		"not null in a typed object":          {pool + "spec: {}", pool + "spec: {size: null}", nil},
		"not null against a cluster":          {other + stored + "spec: {}", other + "spec: {size: null}", nil},
		"quotes around a free-form boolean":   {other + "spec: {gpu: false}", other + "spec: {gpu: 'false'}", []string{"spec.gpu"}},
		"not those in a typed object":         {pool + "spec: {gpu: false}", pool + "spec: {gpu: 'false'}", nil},
		"an empty list":                       {other + "spec: {}", other + "spec: {zones: []}", []string{"spec.zones"}},
		"not one that a controller dropped":   {other + stored + "spec: {}", other + "spec: {zones: []}", nil},
		"a list with items against a cluster": {other + stored + "spec: {}", other + "spec: {zones: [a]}", []string{"spec.zones"}},
		"not a field that only a server set":  {other + stored + one, other + "spec: {}", nil},
		"a field that an earlier apply owns":  {other + applied + "spec: {size: 1, zone: a}", other + "spec: {}", []string{"spec.size"}},
		"a field that one of two dumps lacks": {other + stored + one, other + stored + "spec: {}", []string{"spec.size"}},
		"items are paired by position":        {other + "spec: [a, b]", other + "spec: [a, c]", []string{"spec[1]"}},
		"a new item leaves named ones paired": {other + "spec: [{name: b}]", other + "spec: [{name: a}, {name: b}]", []string{"spec[0]"}},
		"so does a removed one":               {other + "spec: [{name: a}, {name: b}]", other + "spec: [{name: b}]", []string{"spec[0]"}},
		"items without names are not paired":  {other + "spec: [a]", other + "spec: [a, b]", []string{"spec[0]", "spec[1]"}},
		"a named item that moves is a change": {other + "spec: [{name: a}, {name: b}]", other + "spec: [{name: b}, {name: a}, {name: c}]", []string{"spec[0]", "spec[1]", "spec[2]"}},
	} {
		t.Run(name, func(t *testing.T) {
			assert.ElementsMatch(t, c.want, paths(changedFields(parse(t, c.old), parse(t, c.new))))
		})
	}
}
