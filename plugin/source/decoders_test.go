package source

import (
	"encoding/json"
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
	kubeyaml "k8s.io/apimachinery/pkg/util/yaml"
	"sigs.k8s.io/kustomize/api/provider"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
)

// decodedByKubectl runs the decoder of kubectl, Helm and Argo CD on one object, or on a List of one.
func decodedByKubectl(t *testing.T, text string) string {
	t.Helper()
	var object map[string]json.RawMessage
	require.NoError(t, kubeyaml.NewYAMLOrJSONDecoder(strings.NewReader(text), 4096).Decode(&object), text)
	if items, isList := object["items"]; isList {
		return strings.Trim(string(items), "[]")
	}
	decoded, err := json.Marshal(object)
	require.NoError(t, err)
	return string(decoded)
}

// decodedByKustomize runs the decoder of kustomize and Flux.
func decodedByKustomize(t *testing.T, text string) string {
	t.Helper()
	resources, err := provider.NewDefaultDepProvider().GetResourceFactory().SliceFromBytes([]byte(text))
	require.NoError(t, err, text)
	require.Len(t, resources, 1)
	decoded, err := resources[0].MarshalJSON()
	require.NoError(t, err, text)
	return string(decoded)
}

// compareWithDecoders reads a text as a stream and as a file of a repository. It reports whether the decoders differ.
func compareWithDecoders(t *testing.T, text string) (isDisputed bool) {
	t.Helper()
	asJSON := func(o *model.Object) string {
		encoded, err := manifest.ToJSON(o.Value)
		require.NoError(t, err)
		return string(encoded)
	}
	kubectl, kustomize := decodedByKubectl(t, text), decodedByKustomize(t, text)
	objects := slices.Concat(newFileParser(nil, nil, Limits{})("a.yaml", []byte(text), 1).Objects, loadText(t, text).All())
	require.Len(t, objects, 2, text)
	for _, o := range objects {
		require.JSONEq(t, kustomize, asJSON(o), "as parsed:\n%s", text)
		require.JSONEq(t, kubectl, asJSON(manifest.AsKubectlReads(o)), "as kubectl reads it:\n%s", text)
		require.JSONEq(t, kustomize, asJSON(manifest.AsKustomizeReads(manifest.AsKubectlReads(o))), "back again:\n%s", text)
	}
	return len(model.Disputes(objects[0])) > 0
}

const widgetHeader = "apiVersion: example.com/v1\nkind: Widget\nmetadata: {name: a}\n"

func asOnlyItem(text string) string {
	return "apiVersion: v1\nkind: List\nitems:\n- " + strings.ReplaceAll(text, "\n", "\n  ")
}

func TestTheEndOfAFileIsReadAsBothDecodersDo(t *testing.T) {
	disputed := 0
	for _, header := range []string{"|", "|-", "|+", ">", ">-", ">+", "|2", "&a |", "!!str |", "| # note"} {
		for _, body := range []string{"", "\n", "\n  a", "\n  a\n", "\n  a\n  b", "\n  a\n\n  b ", "\n  a\n ", "\n  a\n  ", "\n  a\n    ", "\n  a\n# note", "\n  a\nlast: b", "\r\n  a\r\n  b"} {
			text := widgetHeader + "content: " + header + body
			compareWithDecoders(t, asOnlyItem(text))
			if compareWithDecoders(t, text) {
				disputed++
			}
		}
	}
	require.Greater(t, disputed, 20)
}

// mergeWriter writes mappings with anchors, aliases and merge keys at random places.
type mergeWriter struct {
	*rand.Rand
	anchors int
}

func (w *mergeWriter) alias() string { return fmt.Sprint("*m", w.IntN(w.anchors)) }

func (w *mergeWriter) mapping(depth int) string {
	var pairs []string
	for _, key := range []string{"a", "b", "c", "<<"} {
		switch isLeftOut := w.IntN(4) == 0; {
		case isLeftOut, key == "<<" && w.anchors == 0:
			continue
		case key == "<<" && w.IntN(3) == 0:
			pairs = append(pairs, "<<: ["+w.alias()+", "+w.alias()+"]")
		case key == "<<":
			pairs = append(pairs, "<<: "+w.alias())
		default:
			pairs = append(pairs, key+": "+w.value(depth))
		}
	}
	w.Shuffle(len(pairs), func(i, j int) { pairs[i], pairs[j] = pairs[j], pairs[i] })
	return "{" + strings.Join(pairs, ", ") + "}"
}

func (w *mergeWriter) value(depth int) string {
	switch choice := w.IntN(6); {
	case depth > 0 && choice == 0:
		return w.mapping(depth - 1)
	case depth > 0 && choice == 1:
		return "[" + w.mapping(depth-1) + "]"
	case w.anchors > 0 && choice == 2:
		return w.alias() + " "
	}
	return fmt.Sprint("v", w.IntN(3))
}

func TestMergeKeysAreReadAsBothDecodersDo(t *testing.T) {
	disputed := 0
	for seed := range uint64(300) {
		w := &mergeWriter{Rand: rand.New(rand.NewPCG(seed, 1))}
		text := widgetHeader
		for ; w.anchors < 3; w.anchors++ {
			text += fmt.Sprintf("field%d: &m%[1]d %s\n", w.anchors, w.mapping(1))
		}
		if seed%2 == 0 {
			text = asOnlyItem(text)
		}
		if compareWithDecoders(t, text) {
			disputed++
		}
	}
	require.Greater(t, disputed, 100)
}

func TestAMergeKeyThatRepeatsAValueIsNoDispute(t *testing.T) {
	require.False(t, compareWithDecoders(t, widgetHeader+"a: &a {type: object}\nb: {type: object, <<: *a}\n"))
}
