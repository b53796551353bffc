package apiserver

import (
	"encoding/json"
	"flag"
	"fmt"
	"maps"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	yamlv3 "go.yaml.in/yaml/v3"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/yaml"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/e2e/sweep"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/crd"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline/apiserver"
)

var (
	seed  = flag.Uint64("seed", 1, "seed of the random edits")
	count = flag.Int("edits", 500, "number of random edits")
)

// With the CRDs our refusals equal the server's. The built-in table refuses nothing that
// the server accepts.
func (s *server) testRandomEdits(t *testing.T) {
	var definitions []*model.Object
	schemas := map[string]props{}
	for _, d := range s.crds {
		definitions = append(definitions, object(t, d))
		schemas[d.Spec.Names.Kind] = d.Spec.Versions[len(d.Spec.Versions)-1].Schema.OpenAPIV3Schema.Properties["spec"]
	}
	var manifests, stored []*unstructured.Unstructured
	for text := range strings.SplitSeq(allManifests(t), "---\n") {
		manifest := new(unstructured.Unstructured)
		require.NoError(t, yaml.Unmarshal([]byte(text), manifest))
		manifest.SetNamespace("default")
		created := manifest.DeepCopy()
		require.NoError(t, s.client.Create(t.Context(), created))
		manifests, stored = append(manifests, manifest), append(stored, created)
	}
	withCRDs, builtin := crd.NewCatalog(definitions), crd.NewCatalog(nil)
	random := rand.New(rand.NewPCG(*seed, 0))
	var refused, refusedByTable int
	edits := sweep.Size(*count)
	for range edits {
		i := random.IntN(len(manifests))
		edited := manifests[i].DeepCopy()
		fields := editable("spec", edited.Object["spec"], schemas[edited.GetKind()])
		what := edited.GetKind() + " " + edited.GetName() + ": " + fields[random.IntN(len(fields))].edit(random)
		metadata, found, _ := unstructured.NestedMap(edited.Object, "spec", "template", "metadata")
		if found && len(metadata) == 0 && edited.GetKind() == "MachineDeployment" {
			continue // A webhook adds labels there, and this server runs none.
		}
		// Both sides as in a repository, where the manifest is the whole object.
		change := apiserver.Change{Desired: snapshot(object(t, edited)), Base: snapshot(object(t, manifests[i]))}

		edited.SetResourceVersion(stored[i].GetResourceVersion())
		err := s.client.Update(t.Context(), edited, client.DryRunAll)
		require.True(t, err == nil || apierrors.IsInvalid(err), "%s: %v", what, err)
		ours, table := apiserver.Apply(change, withCRDs), apiserver.Apply(change, builtin)
		assert.Equal(t, err != nil, len(ours.Rejected) > 0, "%s\nserver: %v\nours: %v", what, err, ours.Rejected)
		if err != nil {
			refused, refusedByTable = refused+1, refusedByTable+min(len(table.Rejected), 1)
			continue
		}
		assert.Empty(t, table.Rejected, what)
		for _, out := range []apiserver.Outcome{ours, table} {
			assert.True(t, crd.Equal(object(t, edited).Get("spec"), out.Desired.All()[0].Get("spec")), "%s: other defaults than the server's", what)
		}
	}
	t.Logf("the server refused %d of %d edits, the built-in table %d of those", refused, edits, refusedByTable)
	assert.Empty(t, withCRDs.Invalid)
	assert.InDelta(t, edits/2, refused, float64(edits)/4, "both answers must be common")
}

func object(t *testing.T, data any) *model.Object {
	t.Helper()
	text, err := json.Marshal(data)
	require.NoError(t, err)
	var node yamlv3.Node
	require.NoError(t, yamlv3.Unmarshal(text, &node))
	return model.NewObject(&node, model.Origin{})
}

func snapshot(o *model.Object) *model.Snapshot { return model.NewBuilder().Snapshot().With(o) }

// field is one that a manifest has, or could have beside those.
type field struct {
	parent    map[string]any
	key, path string
	schema    props
}

func editable(path string, value any, s props) []field {
	var out []field
	switch value := value.(type) {
	case map[string]any:
		for _, key := range slices.Sorted(maps.Keys(s.Properties)) {
			if key != "selector" && key != "rollout" { // a webhook fills them in, and this server runs none
				out = append(out, field{value, key, path + "." + key, s.Properties[key]})
				out = append(out, editable(path+"."+key, value[key], s.Properties[key])...)
			}
		}
	case []any:
		return editable(path+"[0]", value[0], *s.Items.Schema)
	}
	return out
}

// edit removes the field, or gives it a value of its own type or of another.
func (f field) edit(random *rand.Rand) string {
	switch roll := random.IntN(10); {
	case roll < 3 && f.parent[f.key] != nil:
		delete(f.parent, f.key)
		return f.path + " removed"
	case roll == 9:
		f.parent[f.key] = pick[any](random, true, int64(7), "text", nil)
	default:
		f.parent[f.key] = generate(random, f.schema)
	}
	return fmt.Sprintf("%s = %v", f.path, f.parent[f.key])
}

func generate(random *rand.Rand, s props) any {
	switch {
	case len(s.Enum) > 0 && random.IntN(5) > 0:
		return strings.Trim(string(pick(random, s.Enum...).Raw), `"`)
	case s.Type == "boolean":
		return pick(random, true, false)
	case s.Type == "integer":
		return pick[int64](random, -1, 0, 1, 3, 200, 100000)
	case s.Type == "array":
		return []any{generate(random, *s.Items.Schema)}
	case s.Type == "object":
		out := map[string]any{}
		for _, key := range s.Required {
			out[key] = generate(random, s.Properties[key])
		}
		return out
	}
	return pick(random, "other", "other", "Upper Case", "", "2", "true", "16Gi", "10.0.0.0/16", strings.Repeat("a", 300))
}

func pick[T any](random *rand.Rand, values ...T) T { return values[random.IntN(len(values))] }
