package engine

import (
	"slices"
	"strings"
	"sync"

	jsonpatch "github.com/evanphx/json-patch/v5"
	"k8s.io/utils/lru"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	hooksv1 "sigs.k8s.io/cluster-api/api/runtime/hooks/v1alpha1"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/patchvars"
)

const maxCachedResults = 1024

// cachedPatch is a ClusterClass patch that caches its output. Most patches read a few variables, whose
// values many Clusters share.
type cachedPatch struct {
	patch *clusterv1.ClusterClassPatch
	// reads are the variables that the patch reads.
	reads []patchvars.Read
	// operationsByInput caches JSON patches by target and variable values. It is nil if the patch may
	// read builtin variables, which differ for every pool.
	operationsByInput *lru.Cache
	// definitionsByTarget caches the result of matchingDefinitions, by targetKey.
	definitionsByTarget *sync.Map
	templates           valueTemplates
}

func variablesReadBy(patch clusterv1.ClusterClassPatch) []patchvars.Read {
	reads := patchvars.OfTemplate(patch.EnabledIf)
	for _, d := range patch.Definitions {
		for _, op := range d.JSONPatches {
			if op.ValueFrom == nil {
				continue
			}
			reads = append(reads, patchvars.OfTemplate(op.ValueFrom.Template)...)
			if op.ValueFrom.Variable != "" {
				reads = append(reads, patchvars.OfVariable(op.ValueFrom.Variable))
			}
		}
	}
	return reads
}

func newCachedPatch(patch clusterv1.ClusterClassPatch) cachedPatch {
	p := cachedPatch{patch: &patch, reads: variablesReadBy(patch), definitionsByTarget: new(sync.Map), templates: newValueTemplates(patch)}
	if !p.mayRead(hooksv1.BuiltinsName) {
		p.operationsByInput = lru.New(maxCachedResults)
	}
	return p
}

// generate returns the JSON patch for one generated object (the target), with paths relative to its
// spec. global are the variables of the whole Cluster, and t.item has those of the target.
func (p cachedPatch) generate(global []hooksv1.Variable, t *patchTarget) (jsonpatch.Patch, error) {
	definitions, err := p.matchingDefinitions(t)
	if err != nil || len(definitions) == 0 {
		return nil, err
	}
	if p.operationsByInput == nil {
		return p.evaluate(definitions, global, t.item)
	}

	global = p.filterVariables(global)
	parts := []string{t.key.holder, t.key.field, t.key.class}
	for _, v := range slices.Concat(global, p.filterVariables(t.item.Variables)) {
		parts = append(parts, v.Name, string(v.Value.Raw))
	}
	key := strings.Join(parts, "\x00")
	if operations, ok := p.operationsByInput.Get(key); ok {
		return operations.(jsonpatch.Patch), nil
	}

	operations, err := p.evaluate(definitions, global, t.item)
	if err == nil {
		p.operationsByInput.Add(key, operations)
	}
	return operations, err
}

func (p cachedPatch) matchingDefinitions(t *patchTarget) ([]clusterv1.PatchDefinition, error) {
	if definitions, ok := p.definitionsByTarget.Load(t.key); ok {
		return definitions.([]clusterv1.PatchDefinition), nil
	}

	var definitions []clusterv1.PatchDefinition
	for _, d := range p.patch.Definitions {
		// Test the selector by running Cluster API's generator on a definition without operations: it
		// returns an item only if the selector matches.
		items, err := runGenerator([]clusterv1.PatchDefinition{{Selector: d.Selector}}, nil, t.item)
		if err != nil {
			return nil, err
		}
		if len(items) > 0 {
			definitions = append(definitions, d)
		}
	}
	p.definitionsByTarget.Store(t.key, definitions)
	return definitions, nil
}

// filterVariables keeps the variables that the patch may read.
func (p cachedPatch) filterVariables(all []hooksv1.Variable) []hooksv1.Variable {
	return slices.DeleteFunc(slices.Clone(all), func(v hooksv1.Variable) bool { return !p.mayRead(v.Name) })
}

func (p cachedPatch) mayRead(variable string) bool {
	return slices.ContainsFunc(p.reads, func(r patchvars.Read) bool { return r.Touches(variable) })
}
