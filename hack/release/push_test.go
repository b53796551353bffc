package main

import (
	"bytes"
	"cmp"
	"encoding/base64"
	"fmt"
	"io"
	"log"
	"net/http"
	"net/http/httptest"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	"github.com/google/go-containerregistry/pkg/authn"
	"github.com/google/go-containerregistry/pkg/name"
	"github.com/google/go-containerregistry/pkg/registry"
	"github.com/google/go-containerregistry/pkg/v1/remote"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

const (
	registryUser     = "builder"
	registryPassword = "right-password"
)

// startRegistry starts a registry on loopback that needs a login, and returns its address.
func startRegistry(t *testing.T) string {
	t.Helper()
	images := registry.New(registry.Logger(log.New(io.Discard, "", 0)))
	server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		user, password, _ := r.BasicAuth()
		if user != registryUser || password != registryPassword {
			w.Header().Set("WWW-Authenticate", `Basic realm="registry"`)
			w.WriteHeader(http.StatusUnauthorized)
			return
		}
		images.ServeHTTP(w, r)
	}))
	t.Cleanup(server.Close)
	return strings.TrimPrefix(server.URL, "http://")
}

// logIn stores credentials as `docker login` does.
func logIn(t *testing.T, address, password string) {
	t.Helper()
	dir := t.TempDir()
	auth := base64.StdEncoding.EncodeToString([]byte(registryUser + ":" + password))
	config := fmt.Sprintf(`{"auths": {%q: {"auth": %q}}}`, address, auth)
	require.NoError(t, os.WriteFile(filepath.Join(dir, "config.json"), []byte(config), 0o600))
	t.Setenv("DOCKER_CONFIG", dir)
}

// makeImage runs `make image` as a user does.
func makeImage(t *testing.T, variables ...string) (stdout, stderr string, err error) {
	t.Helper()
	var out, errOut bytes.Buffer
	cmd := exec.CommandContext(t.Context(), "make", append([]string{"--no-print-directory", "image"}, variables...)...)
	cmd.Dir = "../.."
	cmd.Stdout = &out
	cmd.Stderr = &errOut
	err = cmd.Run()
	return out.String(), errOut.String(), err
}

func TestMakeImagePushesAndPrintsTheDigest(t *testing.T) {
	if testing.Short() {
		t.Skip("left out with -short")
	}
	address := startRegistry(t)
	logIn(t, address, registryPassword)
	tagged := address + "/platform/rollout-pin:1"

	stdout, stderr, err := makeImage(t, "IMAGE="+tagged)
	require.NoError(t, err, stderr)

	tag, err := name.NewTag(tagged)
	require.NoError(t, err)
	image, err := remote.Image(tag, remote.WithAuth(&authn.Basic{Username: registryUser, Password: registryPassword}))
	require.NoError(t, err)
	digest, err := image.Digest()
	require.NoError(t, err)
	assert.Equal(t, tagged+"@"+digest.String()+"\n", stdout)

	config, err := image.ConfigFile()
	require.NoError(t, err)
	assert.Equal(t, "linux/amd64", config.Platform().String())
	assert.Equal(t, []string{"/" + imageProgram}, config.Config.Entrypoint)
	version := config.Config.Labels["org.opencontainers.image.version"]
	assert.NotEmpty(t, version)
	assert.NotContains(t, version, snapshotPrefix, "the plugin of the same commit reports no snapshot")
}

func TestMakeImageRefusesBeforeItBuilds(t *testing.T) {
	address := startRegistry(t)
	image := "IMAGE=" + address + "/platform/rollout-pin:1"

	for _, c := range []struct {
		name       string
		loggedInTo string
		variables  []string
		want       string
	}{
		{name: "a wrong password", variables: []string{image}, want: "docker login " + address},
		{name: "no login", loggedInTo: "other.example.com", variables: []string{image}, want: "docker login " + address},
		{name: "no image", variables: []string{"IMAGE="}, want: "make image IMAGE=REGISTRY/NAME:TAG"},
		{name: "no tag", variables: []string{"IMAGE=" + address + "/rollout-pin"}, want: "registry.example.com/platform/rollout-pin:1"},
		{name: "not Linux", variables: []string{image, "PLATFORM=darwin/arm64"}, want: "PLATFORM"},
		{name: "two platforms", variables: []string{image, "PLATFORM=linux/amd64,linux/arm64"}, want: "PLATFORM"},
	} {
		t.Run(c.name, func(t *testing.T) {
			logIn(t, cmp.Or(c.loggedInTo, address), "wrong-password")

			stdout, stderr, err := makeImage(t, c.variables...)

			require.Error(t, err)
			assert.Empty(t, stdout)
			assert.Contains(t, stderr, c.want)
			for line := range strings.Lines(stderr) {
				if !strings.Contains(line, c.want) {
					assert.NotContains(t, line, "linux/", "a build announces its platform")
				}
			}
			assert.NotContains(t, stderr, "wrong-password")
		})
	}
}

func TestImageWithoutARegistryIsRefused(t *testing.T) {
	// Without targets, nothing is pushed even if the name is accepted.
	_, err := new(release).pushImage(t.Context(), "platform/rollout-pin:1")

	require.ErrorContains(t, err, "registry.example.com/platform/rollout-pin:1")
}
