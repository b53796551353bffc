package engine

import (
	"bytes"
	"encoding/json"
	"slices"
	"strings"
	"sync"
	"text/template"

	"github.com/Masterminds/sprig/v3"
	jsonpatch "github.com/evanphx/json-patch/v5"
	apiextensionsv1 "k8s.io/apiextensions-apiserver/pkg/apis/apiextensions/v1"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	hooksv1 "sigs.k8s.io/cluster-api/api/runtime/hooks/v1alpha1"
	"sigs.k8s.io/cluster-api/core/reconcilers/topology/cluster/patches/inline"
	"sigs.k8s.io/cluster-api/exp/runtime/topologymutation"
	"sigs.k8s.io/yaml"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/memo"
)

// valueTemplates maps the text of each Go template in a ClusterClass patch to a function that parses it
// once. Cluster API parses a template and registers all of sprig for each value, which is slow.
type valueTemplates map[string]func() (*template.Template, error)

func newValueTemplates(patch clusterv1.ClusterClassPatch) valueTemplates {
	out := valueTemplates{}
	add := func(text string) {
		out[text] = sync.OnceValues(func() (*template.Template, error) {
			return template.New("tpl").Funcs(sprig.HermeticTxtFuncMap()).Parse(text)
		})
	}
	add(patch.EnabledIf)
	for _, d := range patch.Definitions {
		for _, op := range d.JSONPatches {
			if rendersValue(op) {
				add(op.ValueFrom.Template)
			}
		}
	}
	return out
}

// rendersValue reports whether an operation needs a value, and has a template as its only source.
func rendersValue(op clusterv1.JSONPatch) bool {
	if op.Op != "add" && op.Op != "replace" {
		return false
	}
	return op.Value == nil && op.ValueFrom != nil && op.ValueFrom.Variable == "" && op.ValueFrom.Template != ""
}

// render executes a template on the variables, which are a JSON object, and reads the output as YAML.
func (v valueTemplates) render(text string, variables []byte) (*apiextensionsv1.JSON, error) {
	parsed, err := v[text]()
	if err != nil {
		return nil, err
	}
	var data Object // decoded for each template, since sprig's set and merge write into it
	if err := json.Unmarshal(variables, &data); err != nil {
		return nil, err
	}
	var output bytes.Buffer
	if err := parsed.Execute(&output, data); err != nil {
		return nil, err
	}
	result := recentOutputs.Get(output.String(), parseOutput)
	return result.value.DeepCopy(), result.err
}

// templateOutput is the parsed output of a template. It is cached, because the old and the new side of
// a change mostly produce the same text.
type templateOutput struct {
	value apiextensionsv1.JSON
	err   error
}

var recentOutputs memo.Cache[templateOutput]

func parseOutput(text string) (out templateOutput) {
	out.err = yaml.Unmarshal([]byte(text), &out.value)
	return out
}

// evaluate returns the JSON patch that the definitions produce for one generated object (item), or nil
// if enabledIf is false. It renders the templates itself, and leaves the rest to Cluster API's generator.
func (p cachedPatch) evaluate(definitions []clusterv1.PatchDefinition, global []hooksv1.Variable, item hooksv1.GeneratePatchesRequestItem) (jsonpatch.Patch, error) {
	merged, err := topologymutation.MergeVariableMaps(topologymutation.ToMap(global), topologymutation.ToMap(item.Variables))
	if err != nil {
		return nil, err
	}
	variables, err := json.Marshal(merged)
	if err != nil {
		return nil, err
	}

	if p.patch.EnabledIf != "" {
		enabled, err := p.templates.render(p.patch.EnabledIf, variables)
		if err != nil || string(enabled.Raw) != "true" {
			return nil, err
		}
	}

	rendered := slices.Clone(definitions)
	for i := range rendered {
		if rendered[i].JSONPatches, err = p.templates.renderAll(rendered[i].JSONPatches, variables); err != nil {
			return nil, err
		}
	}

	items, err := runGenerator(rendered, global, item)
	if err != nil {
		return nil, err
	}
	return decodeOperations(items)
}

func decodeOperations(items []hooksv1.GeneratePatchesResponseItem) (jsonpatch.Patch, error) {
	var out jsonpatch.Patch
	for _, generated := range items {
		operations, err := jsonpatch.DecodePatch(generated.Patch)
		if err != nil {
			return nil, err
		}
		out = append(out, operations...)
	}
	return out, nil
}

// renderAll replaces the templates in operations by their values, and makes the paths relative to the spec.
func (v valueTemplates) renderAll(operations []clusterv1.JSONPatch, variables []byte) ([]clusterv1.JSONPatch, error) {
	out := slices.Clone(operations)
	for i, op := range out {
		out[i].Path = strings.TrimPrefix(op.Path, templateSpecPath)
		if !rendersValue(op) {
			continue
		}
		value, err := v.render(op.ValueFrom.Template, variables)
		if err != nil {
			return nil, err
		}
		out[i].Value = value
		out[i].ValueFrom = nil
	}
	return out, nil
}

func runGenerator(definitions []clusterv1.PatchDefinition, global []hooksv1.Variable, item hooksv1.GeneratePatchesRequestItem) ([]hooksv1.GeneratePatchesResponseItem, error) {
	request := &hooksv1.GeneratePatchesRequest{Variables: global, Items: []hooksv1.GeneratePatchesRequestItem{item}}
	response, err := inline.NewGenerator(&clusterv1.ClusterClassPatch{Definitions: definitions}).Generate(quietContext(), nil, request)
	if err != nil {
		return nil, err
	}
	return response.Items, nil
}
