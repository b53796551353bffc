package render_test

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
)

func TestWhichURLsMeanThisRepository(t *testing.T) {
	const fork, mirror = "https://git.example.com/someone/fleet", "https://mirror.example.com/team/fleet"
	// The path of this Application exists here, whatever its URL is.
	reads := func(url string) string { return file("app.yaml", argoApp("u", url, "pools")) }
	using := func(url string) string { return file("known.yaml", argoApp("known", url, "pools")) }
	syncs := func(name, folder string) string {
		return file("prod/sync.yaml", gitSource("s", fleetURL), fluxUnit(name, "sourceRef: {name: s}, path: "+folder))
	}
	for name, tc := range map[string]struct {
		files, remote, url string
		want               bool
	}{
		"that of a remote":                          {"", fleetURL, fleetURL + ".git", true},
		"one whose path exists here":                {reads(otherURL), "", otherURL, true},
		"not one whose path is missing":             {file("app.yaml", argoApp("u", otherURL, "absent")), "", otherURL, false},
		"not one whose path is the root":            {file("app.yaml", argoApp("u", otherURL, ".")), "", otherURL, false},
		"a fork, whatever its path":                 {file("app.yaml", argoApp("u", fork, "absent")), fleetURL, fork, true},
		"another, while no definition has a remote": {reads(otherURL), fleetURL, otherURL, true},
		"no other once one has a remote":            {using(fleetURL) + reads(otherURL), fleetURL, otherURL, false},
		"no other once one has a fork":              {using(fork) + reads(otherURL), fleetURL, otherURL, false},
		"no fork once one has a remote":             {using(fleetURL) + reads(fork), fleetURL, fork, false},
		"a mirror on another host even then":        {using(fleetURL) + reads(mirror), fleetURL, mirror, true},
		"an OCI artifact even then":                 {using(fleetURL) + reads("oci://registry.example.com/a"), fleetURL, "oci://registry.example.com/a", true},
		"a URL with a variable even then":           {using(fleetURL) + reads(otherURL+"-${env}"), fleetURL, otherURL + "-${env}", true},
		"that of a unit that delivers itself":       {syncs("sync", "./prod"), "", fleetURL, true},
		"no other beside that unit":                 {syncs("sync", "./prod") + reads(otherURL), "", otherURL, false},
		"another beside a unit of other files":      {syncs("sync", "./pools") + reads(otherURL), "", otherURL, true},
		"another beside a unit of the root":         {syncs("sync", "./") + reads(otherURL), "", otherURL, true},
		"no other if flux bootstrap made that unit": {syncs("flux-system", "./") + reads(otherURL), "", otherURL, false},
	} {
		t.Run(name, func(t *testing.T) {
			g := repository{files: tc.files + file("pools/a.yaml", anyPool), remotes: strings.Fields(tc.remote)}.graph(t)
			assert.Equal(t, tc.want, g.IsOwnURL(tc.url))
		})
	}
}
