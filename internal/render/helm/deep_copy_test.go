package helm

import (
	"fmt"
	"math/rand/v2"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"helm.sh/helm/v4/pkg/chart/common"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/shortcut"
)

// chartFiles is declared like the type of .Files.
type chartFiles map[string][]byte

// generatedContext returns equal values for equal seeds. It has few keys, so that merges overlap.
func generatedContext(seed uint64) map[string]any {
	random := rand.New(rand.NewPCG(seed, 0))
	key := func() string { return fmt.Sprint("k", random.IntN(3)) }
	newFiles := func() chartFiles { return chartFiles{key(): []byte(key()), key(): nil, key(): []byte(key())} }
	var value func(depth int) any
	value = func(depth int) any {
		choices := []any{
			nil, "", key(), true, 1, int64(2), 3.5,
			[]string{key()},
			[]int{1},
			[]byte(key()),
			map[string]string{key(): key()},
			map[string]any(nil),
			map[string]any{},
			[]any(nil),
			[]any{},
			common.Values(nil), chartFiles(nil), newFiles(),
			&common.KubeVersion{Version: key()},
			common.VersionSet{key()},
			time.Unix(1, 0).UTC(),
		}
		if depth > 0 && random.IntN(4) > 0 {
			entries := map[string]any{key(): value(depth - 1), key(): value(depth - 1)}
			choices = []any{entries, common.Values(entries), []any{entries, value(depth - 1)}}
		}
		return choices[random.IntN(len(choices))]
	}
	return map[string]any{"Files": newFiles(), "Values": common.Values{key(): value(3), key(): value(3)}}
}

func TestDeepCopyEqualsSprigs(t *testing.T) {
	for seed := range uint64(300) {
		t.Run(fmt.Sprint("seed ", seed), func(t *testing.T) {
			original := generatedContext(seed)
			want, err := copyWithSprig(original)
			require.NoError(t, err)
			got := deepCopy(original)
			require.Equal(t, want, got)

			for _, name := range []string{"merge", "mergeOverwrite"} {
				merge := sprigFunctions()[name].(func(map[string]any, ...map[string]any) any)
				for _, copied := range []any{want, got} {
					merge(copied.(map[string]any), map[string]any{
						"Files":  chartFiles{"k0": []byte(name), name: []byte("new")},
						"Values": common.Values{"k0": name, name: true},
					})
				}
				assert.Equal(t, want, got, name)
			}
			assert.Contains(t, got.(map[string]any)["Files"], "merge")
			clearAll(got)
			assert.Equal(t, generatedContext(seed), original)
		})
	}
}

// clearAll empties every map and list that a template could modify.
func clearAll(value any) {
	switch value := value.(type) {
	case common.Values:
		clearAll(map[string]any(value))
	case map[string]any:
		for _, entry := range value {
			clearAll(entry)
		}
		clear(value)
	case []any:
		for _, item := range value {
			clearAll(item)
		}
		clear(value)
	case chartFiles:
		clear(value)
	case []string:
		clear(value)
	}
}

func TestDeepCopySharesTheBytesOfFiles(t *testing.T) {
	content := []byte("text")
	copied := deepCopy(common.Values{"Files": chartFiles{"a": content}}).(common.Values)
	assert.Same(t, &content[0], &copied["Files"].(chartFiles)["a"][0])
}

func TestACopyOfTheRootContextRendersAsWithSprig(t *testing.T) {
	for _, function := range []string{"deepCopy", "mustDeepCopy"} {
		t.Run(function, func(t *testing.T) {
			c := load(t, files{
				"own.txt": "own", "charts/sub/Chart.yaml": chartYAML("sub"), "charts/sub/sub.txt": "sub",
				"templates/a.yaml": `{{ $copy := ` + function + ` $ }}{{ $_ := merge $copy (dict "Files" .Subcharts.sub.Files) }}
files: {{ $copy.Files.Get "own.txt" }}/{{ $copy.Files.Get "sub.txt" }}/{{ .Files.Get "sub.txt" }}
all: {{ toJson $copy }}`,
			})
			got, err := c.Render(t.Context(), Release{})
			require.NoError(t, err)
			assert.Contains(t, string(got.Manifests[0].Text), "files: own/sub/\n")
			ofNil := files{"templates/a.yaml": "{{ " + function + " .Values.absent }}"}
			gotErr := renderError(t, ofNil, Release{})

			shortcut.Without(func() {
				want, err := c.Render(t.Context(), Release{})
				require.NoError(t, err)
				assert.Equal(t, want, got)
				assert.Equal(t, renderError(t, ofNil, Release{}), gotErr)
			})
		})
	}
}
