package tree

import (
	"errors"
	"io"
	"strconv"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
	"go.yaml.in/yaml/v3"
)

// samples are shapes that kubectl, kustomize, helm and people write.
var samples = map[string]string{
	"kubectl": `apiVersion: v1
kind: Pod
metadata:
  annotations:
    a.b/c: "true"
    kubectl.kubernetes.io/last-applied-configuration: |
      {"apiVersion":"v1","kind":"Pod"}
  creationTimestamp: null
  managedFields:
  - apiVersion: v1
    fieldsType: FieldsV1
    fieldsV1:
      f:status:
        f:conditions:
          .: {}
          k:{"type":"Ready"}:
            .: {}
    manager: kubelet
    time: "2026-09-20T09:00:00Z"
  name: x
  labels: {}
spec:
  containers:
  - args: ["--a=b", '--c', d]
    command:
    - sh
    - -c
    - |
      set -e

      if a; then
        b
      fi
    image: registry:5000/a/b:v1.30
    port: 8080
    ratio: 1.5
  tolerations: []
status: {phase: Running, ip: 10.0.0.1, ready: true, n: {a: [1, -2, 3.5]}}
`,
	"people": `# a comment
apiVersion: cluster.x-k8s.io/v1beta2   # another
kind:   Cluster

spec:
    list:
      - a
      -  b: c
         d: 'it''s'
      - - 1
        - 2
      -
        e: f
    empty:
    # inside
    text: "a\tb \"c\" \\"
    wide: größer ☃
    folded: >
      a
      b
  # less
other: a#b
url: http://a.b/c?d=e
`,
	"chomping": "a: |-\n  x\n\n\nb: |+\n  y\n  \n\nc: |\n  z\n   \n  \nd: |\n\n  q\n  # no comment\n # comment\ne: 1\n",
	"owned": `kind: A
metadata:
  managedFields:
  - apiVersion: v1
    fieldsV1:
      f:spec:
        f:a: {}
    manager: x
  - fieldsV1:
      f:b: {}
    manager: y
    fieldsV1:
      f:spec:
        f:a: {}
  name: z
spec:
 fieldsV1:
      f:spec:
        f:a: {}
`,
	"no map":     "kind: Machine\nmetadata:\n - managedFields:\n   - a: b\n   c: d\n",
	"twice":      "a: 1\nb: 2\na: 3\n",
	"alias":      "a: &x 1\nb: *x\n",
	"merge":      "a: &x {b: c}\nd:\n  <<: *x\n",
	"helm":       "a:\n  b: {{ .Values.x }}\n",
	"continued":  "a: b\n  c\nd: \"e\n  f\"\n",
	"crlf":       "a: b\r\nc: d\r\n",
	"tab":        "a:\tb\nc: d\te\n",
	"tab first":  "a: |\n  \tb\n",
	"no newline": "a:\n- b: |\n    c",
	"list":       "# items\n- a: b\n  c:\n  - d\n-\n- - e\n- |\n  f\n",
	"after list": "- a\nb: c\n",
	"same level": "a:\n- b\n- c\nd: e\n",
	"null items": "a:\n-\n- b\n-\nc: {a: ~, b: null}\nd: - e\n",
	"quotes":     "\"a\": b\n'c': \"d\" # e\nf: \"g\"h\n",
	"numbers":    "a: 0x1F\nb: 0o7\nc: 1_000\nd: 2026-09-20\ne: .5\nf: 1e3\ng: yes\n1: 2\nnull: 3\n",
	"brackets":   "a: [b, c: d, {e}, f, ]\ng: {h: 'i', \"j\":k}\nl: [m n, o:p]\n",
}

func parse(text string) (*yaml.Node, error) {
	var doc, more yaml.Node
	dec := yaml.NewDecoder(strings.NewReader(text))
	if err := dec.Decode(&doc); err != nil {
		return nil, err
	}
	if err := dec.Decode(&more); !errors.Is(err, io.EOF) {
		return nil, errors.New("more than one document")
	}
	return clean(doc.Content[0]), nil
}

func clean(n *yaml.Node) *yaml.Node {
	n.HeadComment, n.LineComment, n.FootComment, n.Tag = "", "", "", n.ShortTag()
	for _, c := range n.Content {
		clean(c)
	}
	return n
}

// used has read every text before: it must have learnt nothing wrong.
var used Scanner

// compare demands that a text is left to the parser, or read as the parser
// reads it.
func compare(t *testing.T, text string) bool {
	t.Helper()
	for _, o := range []Options{{Line: 1, Depth: 100}, {Line: 1, Depth: 100, Managers: func(string) bool { return false }}} {
		var fresh Scanner
		want, wanted := fresh.Scan([]byte(text), o)
		for range 2 {
			got, ok := used.Scan([]byte(text), o)
			require.Equal(t, wanted, ok, "%q", text)
			if ok {
				require.Equal(t, want.Node(0), got.Node(0), "%q", text)
			}
		}
	}
	var s Scanner
	got, ok := s.Scan([]byte(text), Options{Line: 1, Depth: 100})
	if !ok {
		got, ok = ScanList(&s, []byte(text), Options{Line: 1, Depth: 100})
	}
	if !ok {
		return false
	}
	want, err := parse(text)
	if err != nil && strings.Contains(text, "managedFields:") {
		return false // what is left out is not checked
	}
	require.NoError(t, err, "%q", text)
	require.Equal(t, want, got.Node(0), "%q", text)
	if got.Kind(0) == List {
		return true
	}

	drop, replace, _ := someOf(got)
	shorter, _ := NewScanner().Scan([]byte(text), Options{Line: 1, Depth: 100, Excess: someOf})
	require.Equal(t, got.Trim(drop, replace, nil).Node(0), shorter.Node(0), "%q", text)

	if without, ok := s.Scan([]byte(text), Options{Line: 1, Depth: 100, Managers: func(string) bool { return false }}); ok {
		if removeManagers(want) {
			require.Equal(t, want, without.Node(0), "%q", text)
		}
	}
	return true
}

// someOf is an Excess that leaves out every fourth entry of a map and ends every other
// text with its length.
func someOf(t *Tree) (drop []int, replace []Replacement, ok bool) {
	n := 0
	var visit func(int)
	visit = func(i int) {
		for k := i + 1; t.nodes[i].kind == Map && k < t.Next(i); k = t.Next(k + 1) {
			switch n++; {
			case n%4 == 0:
				drop = append(drop, k+1)
			case n%2 == 0 && t.nodes[k+1].kind == Scalar:
				text := t.Text(k + 1)
				replace = append(replace, Replacement{k + 1, strings.Clone(text[:len(text)/2]) + strconv.Itoa(len(text))})
			default:
				visit(k + 1)
			}
		}
	}
	visit(0)
	return drop, replace, true
}

// removeManagers reports whether something is left of the metadata: a map without
// anything stands nowhere.
func removeManagers(root *yaml.Node) (left bool) {
	for i := 0; i < len(root.Content); i += 2 {
		meta := root.Content[i+1]
		if root.Content[i].Value == "metadata" && !hasKind(root.Content[:i]) {
			return true
		}
		if root.Content[i].Value != "metadata" || meta.Kind != yaml.MappingNode {
			continue
		}
		for k := 0; k < len(meta.Content); k += 2 {
			if meta.Content[k].Value == "managedFields" {
				meta.Content = append(meta.Content[:k:k], meta.Content[k+2:]...)
				if len(meta.Content) == 0 {
					return false
				}
				meta.Line, meta.Column = meta.Content[0].Line, meta.Content[0].Column
				return true
			}
		}
	}
	return true
}

// hasKind reports whether the kind is known before the managers come.
func hasKind(pairs []*yaml.Node) bool {
	for i := 0; i < len(pairs); i += 2 {
		if pairs[i].Value == "kind" {
			return true
		}
	}
	return false
}

func TestScannerReadsWhatTheParserReads(t *testing.T) {
	plain := map[string]bool{"kubectl": true, "no map": true, "chomping": true, "same level": true, "crlf": true, "list": true, "continued": true, "quotes": false, "numbers": true}
	for name, text := range samples {
		t.Run(name, func(t *testing.T) {
			require.Equal(t, plain[name], compare(t, text))
			for line := range strings.Lines(text) {
				compare(t, line)
			}
		})
	}
}

// The text of one document can be the beginning of a line in the next.
func TestScannerRemembersWholeLines(t *testing.T) {
	compare(t, "metadata:\n  managedFields:\n  - a: b\n    fieldsV1:\n      f")
	compare(t, "metadata:\n  managedFields:\n  - a: b\n    fieldsV1:\n      f:a: {}\n")
}

func FuzzScanner(f *testing.F) {
	for _, text := range samples {
		f.Add(text)
	}
	f.Fuzz(func(t *testing.T, text string) { compare(t, text) })
}

func TestScannerReadsCRLFWhereItReadsLF(t *testing.T) {
	for name, text := range samples {
		t.Run(name, func(t *testing.T) {
			withLF := strings.ReplaceAll(text, "\r\n", "\n")
			require.Equal(t, compare(t, withLF), compare(t, strings.ReplaceAll(withLF, "\n", "\r\n")))
			require.False(t, compare(t, strings.ReplaceAll(withLF, "\n", "\r\r\n")))
		})
	}
}
