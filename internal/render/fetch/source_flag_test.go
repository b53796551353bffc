package fetch

import (
	"testing"

	"github.com/stretchr/testify/assert"
)

func TestSourceFlagNamesOnlyURLsWithoutTokens(t *testing.T) {
	for _, address := range []string{
		"https://charts.k8s-01.example.com/stable",
		"oci://registry.example.com/cluster-api-provider-aws",
		"https://git.example.com/team/fleet.git",
	} {
		assert.Equal(t, "--source "+address+"=PATH", SourceFlag(address))
	}
	for _, token := range []string{"3f2a9c1e-7b4d-4e8a-9c21-5d6e7f8a9b0c", "aB3dE-fG7hJ9kLm2", "abcdefghijklmnop"} {
		assert.Equal(t, "--source URL=PATH", SourceFlag("https://charts.example.com/"+token+"/helm"))
	}
}

func TestTokensInPathsAreToldFromNames(t *testing.T) {
	for _, name := range []string{"cluster-api-provider-k3s", "GoogleCloudPlatform", "k8s-infrastructure-2024.git", "chart-1.33.2-rc1.tgz", "fleet@sha256:3f9a1c07be5d42e8a63f9a1c07be5d42"} {
		assert.False(t, HasTokenInPath("https://git.example.com/team/"+name), name)
	}
	for _, token := range []string{"Hn4sWd8Yc2KfQ7tM", "qWxZrTbNmKpLvHgF", "3f2a9c1e-7b4d-4e8a-9c21-5d6e7f8a9b0c", "ab3de-fg7hj-k9lm2", "abcdefghijkl1234"} {
		address := "https://charts.example.com/" + token + "/helm"
		assert.True(t, HasTokenInPath(address), token)
		assert.True(t, HasTokenInPath("git@git.example.com:"+token+"/fleet.git"), token)
		assert.Equal(t, `Get "https://charts.example.com/REDACTED/helm": refused`, printable(`Get "`+address+`": refused`))
	}
}

func TestOnlyHosts(t *testing.T) {
	assert.Equal(t, "a.example/...: not in (b.example/...), REDACTED.", OnlyHosts("https://ci@a.example/x?y: not in (me@b.example:x/y.git), file:///x."))
}

func TestWithoutLogin(t *testing.T) {
	for given, want := range map[string]string{
		"https://token@a.example/x":   "https://a.example/x",
		"oci://ci:secret@a.example/x": "oci://a.example/x",
		"token@a.example:x.git":       "git@a.example:x.git",
		"git@a.example:x.git":         "git@a.example:x.git",
		"ssh://git@a.example/x.git":   "ssh://git@a.example/x.git",
	} {
		assert.Equal(t, want, WithoutLogin(given))
		assert.Equal(t, NormalizeURL(given), NormalizeURL(want))
	}
}
