package helm

import (
	"encoding/hex"
	"encoding/json"
	"flag"
	"fmt"
	"maps"
	"reflect"
	"slices"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"sigs.k8s.io/yaml"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/e2e/sweep"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render/partial"
)

var (
	firstChart = flag.Uint64("seed", 1, "the first random chart of TestHiddenValuesHideNoChange")
	chartCount = flag.Uint64("charts", 200, "how many random charts it edits")
)

// editsPerChart is how many single edits of each chart are tried.
const editsPerChart = 6

// randomChart is a chart with the values and the object that it is really rendered with.
type randomChart struct {
	files         files
	hidden, found string
	// encrypted is true if SOPS hides single values, and false if their source is wholly hidden.
	encrypted bool
	// keyed is true if the keys of a wholly hidden source are known.
	keyed bool
	// places are where it can be edited.
	places []uint64
}

func newRandomChart(seed, edited uint64) randomChart {
	d := &derivation{edited: edited}
	expand := func(rule, name string) string { return d.expand(rule, mix(seed, name), 1) }
	c := randomChart{encrypted: seed%2 == 0, files: files{"templates/pool.yaml": expand("template", "pool")}}
	c.places = slices.Clone(d.places) // most edits are to be of the template
	c.files["templates/_helpers.tpl"], c.files["values.yaml"] = expand("helpers", "helpers"), expand("visible", "values")
	for _, name := range []string{"files/a", "files/b", "files/k"} {
		c.files[name] = expand("script", name)
	}
	c.places = append(c.places, d.places...)
	d.edited = 0
	c.hidden, c.found = expand("hidden", "hidden"), expand("found", "found")
	// A template that only a wholly hidden source names is not followed; the manual says so.
	if c.encrypted {
		c.hidden = "{helper: " + expand("name", "helper") + ", " + c.hidden[1:]
	}
	return c
}

func (c randomChart) String() string {
	text := fmt.Sprintf("hidden (by SOPS: %v): %s\nfound: %s\n", c.encrypted, c.hidden, c.found)
	for _, name := range slices.Sorted(maps.Keys(c.files)) {
		text += "-- " + name + " --\n" + c.files[name] + "\n"
	}
	return text
}

func parseMap(t *testing.T, text string) map[string]any {
	values, err := ParseValues([]byte(text))
	require.NoError(t, err, text)
	return values
}

func encrypt(v any) any {
	switch v := v.(type) {
	case map[string]any:
		out := map[string]any{}
		for key, entry := range v {
			out[key] = encrypt(entry)
		}
		return out
	case []any:
		var out []any
		for _, item := range v {
			out = append(out, encrypt(item))
		}
		return out
	}
	kinds := map[reflect.Kind]string{reflect.String: "str", reflect.Bool: "bool", reflect.Float64: "int"}
	return "ENC[AES256_GCM,data:" + hex.EncodeToString(fmt.Append(nil, v)) + ",type:" + kinds[reflect.TypeOf(v).Kind()] + "]"
}

const poolTemplate = "pool/templates/pool.yaml"

// specOf is nil if the text is no YAML.
func specOf(text string) map[string]any {
	var object struct{ Spec map[string]any }
	data, err := yaml.YAMLToJSON([]byte(text))
	if err != nil || json.Unmarshal(data, &object) != nil {
		return nil
	}
	return object.Spec
}

// realSpec is what Helm's engine gives with all inputs. It is nil if the chart fails.
func (c randomChart) realSpec(t *testing.T, chart *Chart) map[string]any {
	answer := func(partial.Call) partial.Answer { return partial.Answer{Known: true, Object: parseMap(t, c.found)} }
	r, err := chart.runEngine(t.Context(), Release{Values: parseMap(t, c.hidden), Lookup: answer}, runOptions{})
	if err != nil {
		return nil
	}
	return specOf(r.texts[poolTemplate])
}

// blindView is what the gate sees of a chart without the hidden inputs.
type blindView struct {
	spec   map[string]any
	fields []partial.Field
}

// blind is nil if the evaluation gives no result, so that every change is unknown.
func (c randomChart) blind(t *testing.T, chart *Chart) *blindView {
	release := Release{Overrides: map[string]any{}, Lookup: noAnswer}
	if c.keyed {
		release.HiddenKeys = [][]string{}
		for _, key := range slices.Sorted(maps.Keys(parseMap(t, c.hidden))) {
			release.HiddenKeys = append(release.HiddenKeys, []string{key})
		}
	}
	if c.encrypted {
		release = Release{Values: encrypt(parseMap(t, c.hidden)).(map[string]any), Decrypted: true, Lookup: noAnswer}
	}
	r, err := chart.evaluate(t.Context(), release, runOptions{})
	if err != nil {
		assert.ErrorIs(t, err, ErrLimit, "the chart renders with its real values\n%s", c)
		assert.NotContains(t, err.Error(), "crashed", c)
		return nil
	}
	require.Len(t, r.documents[poolTemplate], 1, c)
	d := r.documents[poolTemplate][0]
	return &blindView{specOf(d.Text), append(d.Fields, d.Guard)}
}

// tokens are those of the uncertain fields in and around one entry of the spec. Without a
// stand-in that parses, the gate compares those of all fields.
func (v *blindView) tokens(key string) (tokens []string) {
	path := []string{"spec", key}
	for _, f := range v.fields {
		n := min(len(f.Path), len(path))
		if v.spec == nil || f.Causes.Sources != 0 && slices.Equal(f.Path[:n], path[:n]) {
			tokens = append(tokens, f.Token+f.Layout)
		}
	}
	slices.Sort(tokens)
	return tokens
}

func (v *blindView) same(other *blindView, key string) bool {
	return slices.Equal(v.tokens(key), other.tokens(key)) && reflect.DeepEqual(v.spec[key], other.spec[key])
}

var specKeys = []string{"one", "two", "three"}

// soundnessTally counts fields, except for charts and undetermined.
type soundnessTally struct {
	charts, undetermined, known, changed, unchanged, passed int
	// keyed is that of its charts.
	keyed bool
}

// Helm's engine with the real inputs is the truth. Without them, a field that counts as known
// must have its real value, and an edit that changes a field must change what is seen of it.
func TestHiddenValuesHideNoChange(t *testing.T) {
	var tally soundnessTally
	for seed := *firstChart; uint64(tally.charts) < sweep.Size(*chartCount); seed++ {
		tally.try(t, seed)
	}
	t.Logf("%+v", tally)
	if sweep.Size(*chartCount) >= 100 {
		assert.Less(t, tally.undetermined, tally.charts/5)
		assert.Positive(t, tally.known)
		assert.Positive(t, tally.changed)
		assert.Greater(t, tally.passed, tally.unchanged/2, "an evaluation that knows nothing is sound too")
	}
}

// The same holds if only the listed keys of a source are taken to be hidden.
func TestHiddenKeysHideNoChange(t *testing.T) {
	tally := soundnessTally{keyed: true}
	for seed := *firstChart | 1; uint64(tally.charts) < sweep.Size(*chartCount/2); seed += 2 { // even seeds are encrypted
		tally.try(t, seed)
	}
	if sweep.Size(*chartCount) >= 100 {
		assert.Positive(t, tally.known)
		assert.Positive(t, tally.changed)
	}
}

func (tally *soundnessTally) try(t *testing.T, seed uint64) {
	before := newRandomChart(seed, 0)
	before.keyed = tally.keyed
	chart := load(t, before.files)
	truth := before.realSpec(t, chart)
	if truth == nil {
		return
	}
	tally.charts++
	seen := before.blind(t, chart)
	if seen == nil {
		tally.undetermined++
		return
	}
	for _, key := range specKeys {
		if len(seen.tokens(key)) > 0 {
			continue
		}
		tally.known++
		if !reflect.DeepEqual(truth[key], seen.spec[key]) {
			t.Errorf("seed %d: %s counts as known to be %v, but is %v\n%s", seed, key, seen.spec[key], truth[key], before)
			return
		}
	}
	for i := range editsPerChart {
		after := newRandomChart(seed, before.places[mix(seed, fmt.Sprint("edit ", i))%uint64(len(before.places))])
		after.keyed = tally.keyed
		edited := load(t, after.files)
		newTruth := after.realSpec(t, edited)
		// One harmless edit of each chart is enough to show that some pass.
		if newTruth == nil || i > 0 && reflect.DeepEqual(truth, newTruth) {
			continue
		}
		newSeen := after.blind(t, edited)
		for _, key := range specKeys {
			passes := newSeen != nil && seen.same(newSeen, key)
			switch {
			case reflect.DeepEqual(truth[key], newTruth[key]) && passes:
				tally.unchanged, tally.passed = tally.unchanged+1, tally.passed+1
			case reflect.DeepEqual(truth[key], newTruth[key]):
				tally.unchanged++
			case passes && before.variesInHelm(t, key):
				return
			case passes:
				t.Errorf("seed %d: %s changes from %#v to %#v unseen\n%s\nafter the edit:\n%s", seed, key, truth[key], newTruth[key], before, after.differingFrom(before))
				return
			default:
				tally.changed++
			}
		}
	}
}

// variesInHelm reports whether Helm renders a field differently from the same input, so that a difference
// says nothing about an edit. With seed 4267, merge visits two aliases of one map in random order.
func (c randomChart) variesInHelm(t *testing.T, key string) bool {
	t.Helper()
	first := c.realSpec(t, load(t, c.files))[key]
	for range 100 {
		if !reflect.DeepEqual(first, c.realSpec(t, load(t, c.files))[key]) {
			return true
		}
	}
	return false
}

func (c randomChart) differingFrom(other randomChart) (text string) {
	for name, content := range c.files {
		if other.files[name] != content {
			text += "-- " + name + " --\n" + content + "\n"
		}
	}
	return text
}
