package fetch

import (
	"encoding/json"
	"fmt"
	"maps"
	"net/http"
	"path"
	"slices"
	"strconv"
	"strings"
	"testing"

	"github.com/opencontainers/go-digest"
	ocispec "github.com/opencontainers/image-spec/specs-go/v1"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"helm.sh/helm/v4/pkg/registry"
)

const (
	helmLayer = registry.ChartLayerMediaType
	fluxLayer = "application/vnd.cncf.flux.content.v1.tar+gzip"
)

type layer struct {
	mediaType string
	data      []byte
}

// fakeRegistry serves artifacts that `helm push` cannot make, by tag.
type fakeRegistry map[string][]layer

func (f fakeRegistry) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	answers := map[string][]byte{}
	answers["list"], _ = json.Marshal(map[string][]string{"tags": slices.Collect(maps.Keys(f))})
	for tag, layers := range f {
		manifest := ocispec.Manifest{MediaType: ocispec.MediaTypeImageManifest}
		for _, l := range layers {
			id := digest.FromBytes(l.data)
			manifest.Layers = append(manifest.Layers, ocispec.Descriptor{MediaType: l.mediaType, Digest: id, Size: int64(len(l.data))})
			answers[id.String()] = l.data
		}
		answers[tag], _ = json.Marshal(manifest)
		answers[digest.FromBytes(answers[tag]).String()] = answers[tag]
	}
	answer, ok := answers[path.Base(r.URL.Path)]
	if !ok {
		http.NotFound(w, r)
		return
	}
	w.Header().Set("Content-Type", ocispec.MediaTypeImageManifest)
	w.Header().Set("Content-Length", strconv.Itoa(len(answer)))
	_, _ = w.Write(answer)
}

func TestTagsAsEachControllerReadsThem(t *testing.T) {
	isolate(t)
	r := fakeRegistry{}
	for _, tag := range []string{"1.0.0", "v1.1.0", "v1.2.0-rc.1", "v1.2.0-test.1", "1.3", "2.0.0_build", "latest"} {
		r[tag] = []layer{{helmLayer, chartArchive(t, strings.NewReplacer("_", "+", "latest", "9.0.0").Replace(tag))}}
	}
	s := serve(t, r.ServeHTTP)
	url := "oci://" + Host(s.URL) + "/charts"
	for _, c := range []*Client{online(s), New(Options{UseCacheInOutage: true})} {
		assertChart(t, c, url, "1.x", "1.0.0")
		data, err := c.Chart(t.Context(), url+"/pool", "", "1.x")
		require.NoError(t, err)
		assert.Equal(t, chartArchive(t, "v1.1.0"), data, "Argo CD")

		for _, test := range []struct{ version, filter, want string }{
			{"semver:1.x", "", "v1.1.0"},
			{"semver:1.1.0", "", "v1.1.0"},
			{"semver:*", "", "v1.1.0"},
			{"semver:>=1.0.0-0", "", "v1.2.0-test.1"},
			{"semver:>=1.0.0-0", ".*-rc.*", "v1.2.0-rc.1"},
			{"1.3", "", "1.3"},
			{"", "", "9.0.0"},
		} {
			data, err := c.Artifact(t.Context(), Artifact{URL: url + "/pool", Version: test.version, TagFilter: test.filter, Chart: true})
			require.NoError(t, err, test)
			assert.Equal(t, chartArchive(t, test.want), data, test)
		}
	}
	data, err := online(s).Artifact(t.Context(), Artifact{URL: url + "/pool", Version: "semver:*", MediaType: helmLayer, Chart: true})
	require.NoError(t, err)
	assert.Equal(t, chartArchive(t, "2.0.0+build"), data, "Flux reads _ as + if the source selects Helm's layer")

	for want, a := range map[string]Artifact{
		"no such chart":         {Version: "1.1"},
		"invalid version range": {Version: "semver:latest"},
		"invalid semverFilter":  {Version: "semver:*", TagFilter: "("},
	} {
		a.URL = url + "/pool"
		_, err := online(s).Artifact(t.Context(), a)
		assert.ErrorContains(t, err, want)
	}
}

func TestLayers(t *testing.T) {
	isolate(t)
	one, two := chartArchive(t, "1.0.0"), chartArchive(t, "2.0.0")
	s := serve(t, fakeRegistry{
		"1.0.0": {{fluxLayer, one}, {"other", two}},
		"2.0.0": {{registry.ProvLayerMediaType, []byte("signature")}, {helmLayer, two}},
		"3.0.0": {{"text/plain", []byte("no archive")}},
	}.ServeHTTP)
	url := "oci://" + Host(s.URL) + "/charts/pool"
	for _, isChart := range []bool{false, true} {
		get := func(version, mediaType string) ([]byte, error) {
			return online(s).Artifact(t.Context(), Artifact{URL: url, Version: version, MediaType: mediaType, Chart: isChart})
		}
		for _, test := range []struct {
			version, mediaType string
			want               []byte
		}{{"1.0.0", "", one}, {"1.0.0", "other", two}, {"2.0.0", "", two}} {
			data, err := get(test.version, test.mediaType)
			require.NoError(t, err)
			assert.Equal(t, test.want, data)
		}
		_, err := get("1.0.0", "missing")
		assert.ErrorContains(t, err, "no layer of the media type missing")
		_, err = get("3.0.0", "")
		assert.ErrorContains(t, err, "archive")
	}
}

func TestFiles(t *testing.T) {
	isolate(t)
	text := "first"
	s := serve(t, func(w http.ResponseWriter, r *http.Request) {
		switch r.URL.Path {
		case "/missing.yaml":
			http.NotFound(w, r)
		case "/v1.0.0/login.yaml":
			fmt.Fprint(w, "\n<!DOCTYPE html>")
		default:
			fmt.Fprint(w, text+r.URL.Query().Get("ref"))
		}
	})
	get := func(c *Client, name string) string {
		data, err := c.File(t.Context(), s.URL+name)
		if err != nil {
			return err.Error()
		}
		return string(data)
	}
	assert.Contains(t, get(New(Options{}), "/main/a.yaml"), ErrDisabled.Error())
	assert.Contains(t, get(online(), "/main/a.yaml"), "--fetch-allow")
	assert.Zero(t, s.connections.Load())
	assert.Contains(t, get(online(s), "/missing.yaml"), "404 Not Found")
	assert.Contains(t, get(online(s), "/v1.0.0/login.yaml"), "a web page")
	assert.Empty(t, cachedFiles(t))

	c := online(s)
	assert.Equal(t, "first", get(c, "/v1.0.0/a.yaml"))
	assert.Equal(t, "first", get(c, "/main/a.yaml"))
	assert.Equal(t, "first1", get(c, "/a.yaml?ref=1&token="+password))
	assert.Equal(t, "first2", get(c, "/a.yaml?ref=2&token="+password))
	assertPasswordNotCached(t)
	text = "second"
	assert.Equal(t, "first", get(c, "/main/a.yaml"), "both sides get the same")
	assert.Equal(t, "first", get(online(s), "/v1.0.0/a.yaml"))
	assert.Equal(t, "second", get(online(s), "/main/a.yaml"))
	assert.Equal(t, "second", get(New(Options{UseCacheInOutage: true}), "/main/a.yaml"))

	local := t.TempDir() + "/copy.yaml"
	write(t, local, "copy")
	assert.Equal(t, "copy", get(New(Options{Local: map[string]string{s.URL + "/b.yaml": local}}), "/b.yaml"))
}
