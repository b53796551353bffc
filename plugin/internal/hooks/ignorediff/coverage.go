package ignorediff

import (
	"context"
	"encoding/json"
	"fmt"
	"reflect"
	"slices"
	"strings"
	"time"

	jsonpatch "github.com/evanphx/json-patch/v5"
	"github.com/itchyny/gojq"
	"go.yaml.in/yaml/v3"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/kinds"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/ownership"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
)

// jqTimeout stops an expression that does not end. Argo CD allows one second.
const jqTimeout = 10 * time.Second

// coverage says whether an ignoreDifferences rule of Argo CD hides a field that sets a number of machines.
// Lists are told apart because RespectIgnoreDifferences=true can only keep a list as a whole.
type coverage int

const (
	notCovered coverage = iota
	// covered is for a rule that hides /spec/replicas, or all of /spec/topology/workers/machineDeployments.
	covered
	// coveredInsideList is for a rule that hides /spec/topology/workers/machineDeployments/0/replicas,
	// but not the rest of that list.
	coveredInsideList
)

// coverageOf decides whether the rule hides a change of a field. It removes the ignored fields, as
// Argo CD does, from the pool and from a copy with another size, and compares the results.
func (r Rule) coverageOf(ctx context.Context, pool Pool, field sizeField) (coverage, error) {
	resized := model.EditedCopy(pool.object, func(root *yaml.Node) {
		size, _ := manifest.ValueAt(pool.object.Value, field.path).Int()
		manifest.SetAt(root, field.path, &yaml.Node{Kind: yaml.ScalarNode, Tag: "!!int", Value: fmt.Sprint(size + 1)})
	})

	before, err := r.withoutIgnoredFields(ctx, pool.object, pool.isSample)
	if err != nil {
		return notCovered, err
	}
	after, err := r.withoutIgnoredFields(ctx, resized, pool.isSample)
	if err != nil {
		return notCovered, err
	}
	isHiddenByPath := reflect.DeepEqual(before, after)
	if !isHiddenByPath && !r.trustsManagerOf(pool, field) {
		return notCovered, nil
	}

	if field.listPath == nil {
		return covered, nil
	}
	if entries, _, _ := unstructured.NestedSlice(before, field.listPath...); len(entries) == 0 {
		return covered, nil // The rule has removed the whole list.
	}
	return coveredInsideList, nil
}

// withoutIgnoredFields applies the JSON pointers and jq expressions of the rule. Like Argo CD, it
// skips those that do not fit the object.
func (r Rule) withoutIgnoredFields(ctx context.Context, object *model.Object, isSample bool) (map[string]any, error) {
	document, err := manifest.ToJSON(object.Value)
	if err != nil {
		return nil, err
	}
	for _, pointer := range r.JSONPointers {
		if shorter, err := removePointer(document, pointer); err == nil {
			document = shorter
		}
	}

	var fields map[string]any
	if err := json.Unmarshal(document, &fields); err != nil {
		return nil, err
	}
	for _, expression := range r.JQPathExpressions {
		program := "del(" + expression + ")"
		if isSample && strings.Contains(expression, "replicas") {
			// The object is a made-up stand-in for a pool that could not be read. It lacks the real names
			// and labels, so redefine jq's select to match everything.
			program = "def select(condition): .; " + program
		}
		if fields, err = runJQ(ctx, program, fields); err != nil {
			return nil, err
		}
	}
	return fields, nil
}

func removePointer(document []byte, pointer string) ([]byte, error) {
	text, err := json.Marshal([]map[string]string{{"op": "remove", "path": pointer}})
	if err != nil {
		return nil, err
	}
	patch, err := jsonpatch.DecodePatch(text)
	if err != nil {
		return nil, err
	}
	return patch.Apply(document)
}

// runJQ returns the result of a program, or its input if the program fails on that input.
func runJQ(ctx context.Context, program string, input map[string]any) (map[string]any, error) {
	query, err := gojq.Parse(program)
	if err != nil {
		return nil, fmt.Errorf("a jq expression is not valid: %w", err)
	}
	code, err := gojq.Compile(query)
	if err != nil {
		return nil, fmt.Errorf("a jq expression is not valid: %w", err)
	}

	ctx, cancel := context.WithTimeout(ctx, jqTimeout)
	defer cancel()
	result, _ := code.RunWithContext(ctx, input).Next()
	if ctx.Err() != nil {
		return nil, fmt.Errorf("a jq expression did not finish: %w", ctx.Err())
	}

	switch result := result.(type) {
	case map[string]any:
		return result, nil
	case nil: // The expression deletes the whole object.
		return map[string]any{}, nil
	}
	return input, nil
}

// trustsManagerOf reports whether managedFieldsManagers names a manager of the field. An autoscaler
// counts before it has scaled a pool for the first time.
func (r Rule) trustsManagerOf(pool Pool, field sizeField) bool {
	isWorkerReplicas := kinds.RoleOf(pool.object.GroupKind()) != kinds.ControlPlane && slices.Equal(field.path, []string{"spec", "replicas"})
	for _, name := range r.ManagedFieldsManagers {
		if isWorkerReplicas && strings.Contains(name, "autoscaler") {
			return true
		}
	}

	path := field.path
	if field.listPath != nil {
		// managedFields identifies an entry of a list by its key, not by its index.
		path = append(slices.Clone(field.listPath), fmt.Sprintf(`k:{"name":%q}`, field.entryName), "replicas")
	}
	return slices.ContainsFunc(ownership.Managers(pool.object), func(manager ownership.Manager) bool {
		return slices.Contains(r.ManagedFieldsManagers, manager.Name) && manager.Get(path...).Owned()
	})
}
