package yamlscan

import (
	"strconv"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
	"go.yaml.in/yaml/v3"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/tree"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/source/internal/input"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/source/internal/inputtest"
)

func prepared(t testing.TB, text string) (model.Value, error) {
	t.Helper()
	p := parser{limits: input.WithDefaults(input.Limits{})}
	trees, _, err := p.parse(chunk{data: []byte(text), line: 1}, "x.yaml")
	if err != nil {
		return model.Value{}, err
	}
	require.Len(t, trees, 1)
	return trees[0].Value, nil
}

func TestMergeKeys(t *testing.T) {
	for name, test := range map[string]struct {
		text string
		want map[string]string
	}{
		"own keys win":             {"x: &x {a: 1, b: 2}\nv:\n  b: 3\n  <<: *x\n", map[string]string{"a": "1", "b": "3"}},
		"whatever their place":     {"x: &x {a: 1, b: 2}\nv:\n  <<: *x\n  b: 3\n", map[string]string{"a": "1", "b": "3"}},
		"the first of a list wins": {"x: &x {a: 1, b: 2}\ny: &y {b: 4, c: 5}\nv:\n  <<: [*x, *y]\n", map[string]string{"a": "1", "b": "2", "c": "5"}},
		"merges in merged maps":    {"x: &x {a: 1}\ny: &y {<<: *x, b: 2}\nv: {<<: *y}\n", map[string]string{"a": "1", "b": "2"}},
		"maps without an anchor":   {"v: {<<: {a: 1}, b: 2}\n", map[string]string{"a": "1", "b": "2"}},
		"aliases in a merged map":  {"x: &x 1\ny: &y {a: *x}\nv: {<<: *y}\n", map[string]string{"a": "1"}},
		"a quoted key is no merge": {"x: &x {a: 1}\nv: {\"<<\": 2}\n", map[string]string{"<<": "2"}},
		"a tagged key is one":      {"x: &x {a: 1}\nv: {!!merge <<: *x}\n", map[string]string{"a": "1"}},
		"alias as a key":           {"x: &x a\nv: {*x : 1}\n", map[string]string{"a": "1"}},
		"keys that are no strings": {"v: {1: a, true: b, ~: c, 1.50: d}\n", map[string]string{"1": "a", "true": "b", "~": "c", "1.50": "d"}},
	} {
		t.Run(name, func(t *testing.T) {
			root, err := prepared(t, test.text)
			require.NoError(t, err)
			got := map[string]string{}
			for key, v := range root.Get("v").Fields() {
				got[key] = v.Text()
			}
			require.Equal(t, test.want, got)
		})
	}
}

func TestAliasesKeepTheirPlace(t *testing.T) {
	root, err := prepared(t, "a: &v v1.2.3\nb: *v\nm: &m {x: 1}\nn:\n- *m\n")
	require.NoError(t, err)
	b := root.Get("b")
	require.Equal(t, []any{"v1.2.3", 2, 4}, []any{b.Text(), b.Line(), b.Column()})
	item := root.Get("n").Items()[0]
	require.Equal(t, 5, item.Line())
	require.Equal(t, 3, item.Get("x").Line(), "what is below stands at the anchor")
}

func TestCommentsAreLeftOut(t *testing.T) {
	root, err := prepared(t, "# head\na: b # line\n# foot\n")
	require.NoError(t, err)
	_ = walk(root.Node(), func(n *yaml.Node) { require.Empty(t, n.HeadComment+n.LineComment+n.FootComment) })
}

func walk(n *yaml.Node, visit func(*yaml.Node)) (count int) {
	visit(n)
	for _, c := range n.Content {
		count += walk(c, visit)
	}
	return count + 1
}

func TestLimitsOfADocument(t *testing.T) {
	nested := func(n int) string { return "a: " + strings.Repeat("[", n) + strings.Repeat("]", n) }
	chain := "a: &a " + strings.Repeat("[", 150) + strings.Repeat("]", 150) + "\nb: " + strings.Repeat("[", 100) + "*a" + strings.Repeat("]", 100)
	for name, test := range map[string]struct{ text, want string }{
		"deep":                   {nested(200), "x.yaml:1:203: nested more than 200 levels deep"},
		"deep JSON":              {strings.Repeat("[", 201) + strings.Repeat("]", 201), "x.yaml:1:201: nested more than 200 levels deep"},
		"deep by aliases":        {chain, "nested more than 200 levels deep"},
		"bomb":                   {inputtest.AliasBomb(), "x.yaml:6:5: its aliases would make the document more than 10 times larger"},
		"bomb of merges":         {mergeBomb(), "its aliases would make the document more than 10 times larger"},
		"bomb of long texts":     {"a: &a " + strings.Repeat("x", 100_000) + "\nb: [" + strings.Repeat("*a,", 5000) + "*a]\n", "its aliases would make the document more than 10 times larger"},
		"a value in itself":      {"a: &a [b, *a]\n", "x.yaml:1:11: an alias refers to its own anchor"},
		"a merge of itself":      {"a: &a {<<: *a}\n", "x.yaml:1:12: an alias refers to its own anchor"},
		"an anchor used sparely": {"a: &a [" + strings.Repeat("x,", 1000) + "x]\nb: [*a, *a, *a, *a, *a, *a, *a]\n", ""},
		"just below":             {nested(198), ""},
	} {
		t.Run(name, func(t *testing.T) {
			_, err := prepared(t, test.text)
			if test.want == "" {
				require.NoError(t, err)
				return
			}
			require.ErrorContains(t, err, test.want)
			require.ErrorIs(t, err, tree.ErrLimit)
		})
	}
}

// mergeBomb doubles the number of entries with each line.
func mergeBomb() string {
	text := "a0: &a0 {x: y}\n"
	for i := range 20 {
		from := "*a" + strconv.Itoa(i)
		text += "a" + strconv.Itoa(i+1) + ": &a" + strconv.Itoa(i+1) + " {l" + strconv.Itoa(i) + ": " + from + ", r" + strconv.Itoa(i) + ": " + from + ", <<: " + from + "}\n"
	}
	return text
}

// A bomb costs no more than its own text.
func TestAliasBombAllocatesLittle(t *testing.T) {
	text := inputtest.AliasBomb()
	require.Less(t, len(text), 600)
	result := testing.Benchmark(func(b *testing.B) {
		b.ReportAllocs()
		for b.Loop() {
			_, err := prepared(b, text)
			require.Error(b, err)
		}
	})
	require.Less(t, result.AllocedBytesPerOp(), int64(256<<10))
}

func BenchmarkAliasBomb(b *testing.B) {
	text := inputtest.AliasBomb()
	for b.Loop() {
		_, err := prepared(b, text)
		require.Error(b, err)
	}
}

// FuzzPrepare checks what rules rely on: no aliases, no merge keys, a bounded
// tree, and errors that quote nothing.
func FuzzPrepare(f *testing.F) {
	for _, seed := range []string{
		"a: &a [b]\nc: *a\n", "x: &x {a: 1}\ny: {<<: [*x, {b: 2}], a: 3}\n", inputtest.AliasBomb(), mergeBomb(),
		"? [a]\n: b\n", "a: 1\na: 2\n", "a: &a [*a]\n", "{\"a\": [1, 2.5, null]}", "a: |\n  b\n\n  c\n", "a: !!binary aGk=\n", "\"a\": 'b'\n<<: {}\n",
	} {
		f.Add(seed)
	}
	f.Fuzz(func(t *testing.T, text string) {
		limits := input.WithDefaults(input.Limits{})
		p := parser{limits: limits}
		trees, _, err := p.parse(chunk{data: []byte(text), line: 1}, "x.yaml")
		if err != nil {
			require.Less(t, len(err.Error()), 200)
		}
		for _, doc := range trees {
			n := walk(doc.Node(), func(n *yaml.Node) {
				require.NotEqual(t, yaml.AliasNode, n.Kind)
				require.Positive(t, n.Line)
				require.LessOrEqual(t, n.Line, strings.Count(text, "\n")+2, "an absent value at the end stands on the next line")
				if n.Kind == yaml.MappingNode {
					for i := 0; i < len(n.Content); i += 2 {
						require.Equal(t, yaml.ScalarNode, n.Content[i].Kind)
						require.NotEqual(t, "!!merge", n.Content[i].Tag)
					}
				}
			})
			require.LessOrEqual(t, n, max(limits.AliasFactor*(2*len(text)+1), limits.AliasFloor))
		}
	})
}
