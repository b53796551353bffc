package helm

import (
	"context"
	"fmt"
	"reflect"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/render/partial"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/shortcut"
)

const printsItsInputs = `apiVersion: v1
kind: ConfigMap
data:
  release: {{ .Release.Name }} {{ .Chart.Version }} {{ randAlpha 3 }}
  value: {{ .Values.a }} {{ kindOf .Values.a }}
  file: {{ .Files.Get "a.txt" }}
  served: {{ .Capabilities.APIVersions.Has "example.com/v1" }}
  found: {{ (lookup "v1" "ConfigMap" "ns" "facts").size }}
{{ if eq .Release.Name "bad" }}{{ fail "bad name" }}{{ end }}`

func answersWithSize(size string) func(partial.Call) partial.Answer {
	return func(partial.Call) partial.Answer {
		return partial.Answer{Known: true, Object: map[string]any{"size": size}}
	}
}

func TestCacheGivesWhatARenderGives(t *testing.T) {
	releases := []Release{
		{},
		{Name: "other"},
		{Name: "bad"},
		{Version: "2.0.0"},
		{Values: map[string]any{"a": 1}},
		{Values: map[string]any{"a": 1.0}},
		{Values: map[string]any{"a": "1"}},
		{Values: map[string]any{"a": uint8(1)}},
		{Values: map[string]any{"a": uint8(2)}},
		{Values: map[string]any{"a": []any{[]any{1}, nil}}},
		{Values: map[string]any{"a": []any{[]any{1, nil}}}},
		{Overrides: map[string]any{}},
		{APIVersions: []string{"example.com/v1"}},
		{OtherAPIs: ProbablyNotServed, Serves: func(string) bool { return true }},
		{OtherAPIs: ProbablyNotServed, Serves: func(string) bool { return false }},
		{OtherAPIs: ProbablyNotServed},
		{Lookup: answersWithSize("small")},
		{Lookup: noAnswer},
		{Lookup: answersWithSize("large")},
	}
	cache := NewCache(KeepAll)
	for _, tc := range []struct{ name, folder, template, file string }{
		{name: "the first chart", folder: "c"},
		{name: "the same chart", folder: "c"},
		{name: "another folder", folder: "d"},
		{name: "another template", folder: "c", template: "  more: true"},
		{name: "another file", folder: "c", file: "edited"},
	} {
		content := files{"Chart.yaml": chartYAML("pool"), "templates/a.yaml": printsItsInputs + tc.template, "a.txt": tc.file}
		c, err := Load(t.Context(), content.in(tc.folder+"/"), tc.folder, nil)
		require.NoError(t, err)
		for i, release := range releases {
			t.Run(fmt.Sprint(tc.name, ", release ", i), func(t *testing.T) {
				results := func() []any {
					output, err := cache.Render(t.Context(), c, release)
					untraced, ok := cache.RenderUntraced(t.Context(), c, release)
					return []any{output, err, &untraced, ok}
				}
				var want []any
				shortcut.Without(func() { want = results() })
				for range 3 {
					got := results()
					require.Equal(t, want, got)
					for _, result := range got {
						eraseAll(reflect.ValueOf(result)) // No later caller may notice.
					}
				}
			})
		}
	}
}

// eraseAll zeroes all that a caller can reach, except for the sentinel errors behind interfaces.
func eraseAll(v reflect.Value) {
	switch v.Kind() {
	case reflect.Pointer:
		eraseAll(v.Elem())
	case reflect.Struct:
		for i := range v.NumField() {
			eraseAll(v.Field(i))
		}
	case reflect.Slice:
		for i := range v.Len() {
			eraseAll(v.Index(i))
		}
	case reflect.Map:
		v.Clear()
	}
	if v.CanSet() {
		v.SetZero()
	}
}

func TestWhichResultsTheCacheKeeps(t *testing.T) {
	const (
		pastLimit = `{{ until 999999999 }}`
		looksUp   = `a: {{ lookup "v1" "Secret" "ns" "name" }}`
	)
	for name, tc := range map[string]struct {
		retention           Retention
		template            string
		release             Release
		isFull, isCancelled bool
		wantRenders         int
	}{
		"output":                     {retention: KeepAll, template: "a: 1", wantRenders: 1},
		"a fault":                    {retention: KeepAll, template: `{{ fail "no" }}`, wantRenders: 1},
		"a lookup without an answer": {retention: KeepAll, template: looksUp, release: Release{Lookup: noAnswer}, wantRenders: 1},
		"a lookup with an answer":    {retention: KeepAll, template: looksUp, release: Release{Lookup: answersWithSize("small")}, wantRenders: 2},
		"a cancellation":             {retention: KeepAll, template: "a: 1", isCancelled: true, wantRenders: 2},
		"output in a full cache":     {retention: KeepAll, template: "a: 1", isFull: true, wantRenders: 2},
		"a limit in a full cache":    {retention: KeepAll, template: pastLimit, isFull: true, wantRenders: 1},
		"output by default":          {retention: KeepLimits, template: "a: 1", wantRenders: 2},
		"a limit by default":         {retention: KeepLimits, template: pastLimit, wantRenders: 1},
	} {
		t.Run(name, func(t *testing.T) {
			cache := NewCache(tc.retention)
			if tc.isFull {
				cache.freeBytes = 0
			}
			renders := 0
			for range 2 {
				c := load(t, files{"templates/a.yaml": tc.template})
				ctx, cancel := context.WithCancel(t.Context())
				cache.resultOf(ctx, c, tc.release, withTracing, func(release Release) cachedResult {
					renders++
					if tc.isCancelled {
						cancel()
					}
					output, err := c.Render(ctx, release)
					return cachedResult{output: output, err: err}
				})
				cancel()
			}
			assert.Equal(t, tc.wantRenders, renders)
		})
	}
}

func TestCacheStopsGrowing(t *testing.T) {
	c := load(t, files{"templates/a.yaml": `a: {{ repeat 10000 "x" }}`})
	cache := NewCache(KeepAll)
	cache.freeBytes = 35_000
	for i := range 10 {
		_, err := cache.Render(t.Context(), c, Release{Name: fmt.Sprint("cluster-", i)})
		require.NoError(t, err)
	}
	assert.Len(t, cache.entries, 3)
}

// The calls of `lookup` enter the digests of a release.
func TestAReusedResultStillCallsLookup(t *testing.T) {
	c := load(t, files{"templates/a.yaml": `a: {{ lookup "v1" "Secret" "ns" "second" }}{{ lookup "v1" "Secret" "ns" "first" }}`})
	cache := NewCache(KeepAll)
	_, err := cache.Render(t.Context(), c, Release{Lookup: noAnswer})
	require.NoError(t, err)

	var asked []string
	_, err = cache.Render(t.Context(), c, Release{Lookup: func(call partial.Call) partial.Answer {
		asked = append(asked, call.Name)
		return partial.Answer{}
	}})
	require.NoError(t, err)
	assert.Equal(t, []string{"second", "first"}, asked)
}
