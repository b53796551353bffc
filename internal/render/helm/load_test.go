package helm

import (
	"archive/tar"
	"bytes"
	"compress/gzip"
	"context"
	"errors"
	"io/fs"
	"testing"
	"testing/fstest"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

func packaged(t *testing.T, f files) []byte {
	var out bytes.Buffer
	zipped := gzip.NewWriter(&out)
	archive := tar.NewWriter(zipped)
	require.NoError(t, errors.Join(archive.AddFS(f.in("chart/")), archive.Close(), zipped.Close()))
	return out.Bytes()
}

func smallChart(name string) files {
	return files{"Chart.yaml": chartYAML(name), "templates/a.yaml": "a: 1"}
}

func templatePaths(t *testing.T, c *Chart) []string {
	out, err := c.Render(t.Context(), Release{})
	require.NoError(t, err)
	var paths []string
	for _, m := range out.Manifests {
		paths = append(paths, m.Template)
	}
	return paths
}

func TestLoadFindsEveryKindOfDependency(t *testing.T) {
	fsys := files{
		"c/Chart.yaml": chartYAML("pool") + `dependencies:
- {name: local, version: "*", repository: "file://../local"}
- {name: packed, version: 1.0.0, repository: "https://charts.example"}
- {name: remote, version: 1.x, repository: "https://charts.example"}`,
		"c/.helmignore":             "*.bak\n",
		"c/templates/a.bak":         "{{",
		"c/charts/packed-1.0.0.tgz": string(packaged(t, smallChart("packed"))),
		"local/Chart.yaml":          chartYAML("local"),
		"local/templates/a.yaml":    "a: 1",
	}.in("")
	fsys["c/templates/linked"] = &fstest.MapFile{Mode: fs.ModeSymlink, Data: []byte("../../local/templates")}
	c, err := Load(t.Context(), fsys, "c", func(_ context.Context, d Dependency) ([]byte, error) {
		assert.Equal(t, Dependency{"remote", "1.x", "https://charts.example"}, d)
		return packaged(t, smallChart("remote")), nil
	})
	require.NoError(t, err)
	assert.Equal(t, []string{
		"local/templates/a.yaml", "c/charts/packed/templates/a.yaml", "c/charts/remote/templates/a.yaml", "c/templates/linked/a.yaml",
	}, templatePaths(t, c))

	_, err = Load(t.Context(), fsys, "c", nil)
	assert.ErrorIs(t, err, ErrNotVendored)
	_, err = Load(t.Context(), fsys, "c", func(context.Context, Dependency) ([]byte, error) { return nil, assert.AnError })
	assert.ErrorIs(t, err, assert.AnError)
}

func TestLoadArchive(t *testing.T) {
	data := packaged(t, smallChart("pool"))
	c, err := LoadArchive(data)
	require.NoError(t, err)
	assert.Equal(t, []string{"pool/templates/a.yaml"}, templatePaths(t, c))
	source, _ := c.File("templates/a.yaml")
	assert.Equal(t, "a: 1", string(source))

	_, err = LoadArchive(data[:len(data)/2])
	assert.ErrorContains(t, err, "cannot read the chart archive")
}

func TestLoadErrors(t *testing.T) {
	for want, f := range map[string]files{
		"c/Chart.yaml: file does not exist": {"values.yaml": ""},
		"c/values.yaml:2: mapping values":   {"Chart.yaml": chartYAML("pool"), "values.yaml": "a: 1\nb: c: d"},
		"version is required":               {"Chart.yaml": "name: pool"},
		"outside the repository":            {"Chart.yaml": chartYAML("pool") + `dependencies: [{name: x, repository: "file://../../x"}]`},
	} {
		_, err := Load(t.Context(), f.in("c/"), "c", nil)
		assert.ErrorContains(t, err, want)
	}
	loop := smallChart("pool").in("c/")
	loop["c/templates/loop"] = &fstest.MapFile{Mode: fs.ModeSymlink, Data: []byte("..")}
	_, err := Load(t.Context(), loop, "c", nil)
	assert.ErrorContains(t, err, "symbolic link")
}
