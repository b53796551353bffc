package source_test

import (
	"archive/tar"
	"archive/zip"
	"bytes"
	"compress/gzip"
	"context"
	"errors"
	"fmt"
	"io"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
	"go.yaml.in/yaml/v3"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/source"
)

// load is the list of objects of a stream with their places.
func load(text []byte, o source.Options) ([]string, error) {
	o.Filenames, o.Stdin = []string{"-"}, bytes.NewReader(text)
	s, err := source.Load(context.Background(), o)
	if err != nil {
		return nil, err
	}
	return listed(s), nil
}

func listed(s *model.Snapshot) []string {
	objects := []string{}
	for _, o := range s.All() {
		objects = append(objects, fmt.Sprintf("%q %s %s/%s %s:%d", o.Kind, o.Group(), o.Namespace, o.Name, o.Origin.File, o.Line()))
	}
	return objects
}

const pool = "apiVersion: hypershift.openshift.io/v1beta1\nkind: NodePool\nmetadata: {name: a}\n"

func isPool(gk model.GroupKind) bool { return gk.Kind == "NodePool" }

// FuzzLoad holds every short cut of reading to the long way: objects that are
// asked for by kind are those of the whole stream, and they are what a plain
// YAML decoder finds.
func FuzzLoad(f *testing.F) {
	for _, seed := range []string{
		pool, pool + "---\n" + pool, "---\nkind: ConfigMap\napiVersion: v1\n---\n" + pool + "...\n", "\ufeff" + strings.ReplaceAll(pool, "\n", "\r\n"),
		"apiVersion: v1\nkind: List\nitems:\n- apiVersion: hypershift.openshift.io/v1beta1\n  kind: NodePool\n  metadata: {name: b}\n- {apiVersion: v1, kind: Pod}\n",
		`{"apiVersion":"hypershift.openshift.io/v1beta1","kind":"NodePool","metadata":{"name":"a"}}` + "\n" + `{"apiVersion":"v1","kind":"Pod"}`,
		"apiVersion: v1\nkind: ConfigMap\ndata:\n  x: |\n    kind: NodePool\n  ? kind\n  : NodePool\n", "a: &a {kind: NodePool}\n<<: *a\napiVersion: v1\n",
		"apiVersion: hypershift.openshift.io/v1beta1\nkind: NodePoolList\nitems: [{metadata: {name: x}}]\n",
	} {
		f.Add([]byte(seed))
	}
	f.Fuzz(func(t *testing.T, text []byte) {
		whole, err := load(text, source.Options{})
		if err != nil {
			require.Less(t, len(err.Error()), 300, "an error quotes the input")
			return
		}
		one, err := load(text, source.Options{Workers: 1})
		require.NoError(t, err)
		require.Equal(t, whole, one)
		pools := []string{}
		for _, object := range whole {
			if strings.HasPrefix(object, `"NodePool" `) {
				pools = append(pools, object)
			}
		}
		some, err := load(text, source.Options{Kinds: isPool})
		require.NoError(t, err)
		require.Subset(t, some, pools)
		require.Subset(t, whole, some, "an object whose kind appears twice is kept")
		if plain, ok := decoded(text); ok {
			require.Len(t, whole, plain)
		}
	})
}

// decoded counts the objects that a plain decoder finds in a stream; ok is false
// for streams with lists, repeated names and whatever else it reads otherwise.
func decoded(text []byte) (count int, ok bool) {
	seen := map[string]bool{}
	for dec := yaml.NewDecoder(bytes.NewReader(text)); ; {
		var object struct {
			APIVersion any `yaml:"apiVersion"`
			Kind       any
			Metadata   struct{ Name, Namespace any }
			Items      yaml.Node
		}
		switch err := dec.Decode(&object); {
		case errors.Is(err, io.EOF):
			return len(seen), true
		case err != nil:
			return 0, false
		}
		kind, _ := object.Kind.(string)
		version, _ := object.APIVersion.(string)
		id := fmt.Sprint(kind, object.Metadata)
		if kind == "" || version == "" || seen[id] || strings.HasSuffix(kind, "List") {
			return 0, false
		}
		seen[id] = true
	}
}

// FuzzArchive reads any bytes as an archive: nothing hangs or panics, and what
// is packed is read as it is read unpacked.
func FuzzArchive(f *testing.F) {
	for _, name := range []string{"a.yaml", "../a.yaml", "/etc/a.yaml", "a/b/c.json", ".hidden.yaml", "inner.tar.gz"} {
		f.Add(tarOf(f, name, []byte(pool)), name, []byte(pool))
		f.Add(zipOf(f, name, []byte(pool)), name, []byte(pool))
	}
	f.Fuzz(func(t *testing.T, archive []byte, name string, member []byte) {
		limits := source.Limits{TotalBytes: 1 << 20, Files: 100}
		_, err := load(archive, source.Options{Limits: limits})
		if err != nil {
			require.Less(t, len(err.Error()), 600)
		}
		if name != "a.yaml" {
			return
		}
		want, wantErr := load(member, source.Options{Limits: limits})
		for _, packed := range [][]byte{tarOf(t, name, member), zipOf(t, name, member)} {
			got, err := load(packed, source.Options{Limits: limits})
			require.Equal(t, wantErr == nil, err == nil, "%v, %v", wantErr, err)
			require.Len(t, got, len(want))
		}
	})
}

func tarOf(t testing.TB, name string, text []byte) []byte {
	t.Helper()
	var b bytes.Buffer
	z := gzip.NewWriter(&b)
	w := tar.NewWriter(z)
	require.NoError(t, w.WriteHeader(&tar.Header{Name: name, Mode: 0o644, Size: int64(len(text)), Typeflag: tar.TypeReg}))
	_, err := w.Write(text)
	require.NoError(t, err)
	require.NoError(t, w.Close())
	require.NoError(t, z.Close())
	return b.Bytes()
}

func zipOf(t testing.TB, name string, text []byte) []byte {
	t.Helper()
	var b bytes.Buffer
	w := zip.NewWriter(&b)
	m, err := w.Create(name)
	require.NoError(t, err)
	_, err = m.Write(text)
	require.NoError(t, err)
	require.NoError(t, w.Close())
	return b.Bytes()
}
