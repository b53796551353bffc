package main

import (
	"encoding/json"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	cdx "github.com/CycloneDX/cyclonedx-go"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

func TestEveryComponentHasItsLicence(t *testing.T) {
	dir := sharedRelease(t)
	out, err := exec.Command("tar", "-xzOf", filepath.Join(dir, "rollout-pin_linux_amd64.tar.gz"), noticesFile).Output()
	require.NoError(t, err)
	notices := string(out)
	text, err := os.ReadFile(filepath.Join(dir, "rollout-pin_linux_amd64.cdx.json"))
	require.NoError(t, err)
	var bom cdx.BOM
	require.NoError(t, json.Unmarshal(text, &bom))

	ids := map[string][]string{}
	for _, c := range *bom.Components {
		require.NotNil(t, c.Licenses, c.Name)
		for _, choice := range *c.Licenses {
			ids[c.Name] = append(ids[c.Name], choice.License.ID)
		}
		assert.True(t, strings.Contains(notices, "\n"+c.Name+" "+c.Version+": "), "the notices lack %s", c.Name)
	}
	for name, want := range map[string][]string{
		stdlib:                                {"BSD-3-Clause"},
		"github.com/davecgh/go-spew":          {"ISC"},
		"github.com/hashicorp/go-version":     {"MPL-2.0"},
		"github.com/opencontainers/go-digest": {"Apache-2.0"},
		"go.yaml.in/yaml/v3":                  {"Apache-2.0", "MIT"},
	} {
		assert.Equal(t, want, ids[name], name)
	}
	assert.True(t, strings.Contains(notices, ": NOTICE\n"), "the Apache licence requires these files")
	assert.True(t, strings.Contains(notices, ": third_party/forked/golang/LICENSE\n"), "copied code has a licence of its own")
	assert.False(t, strings.Contains(notices, "stretchr/testify"), "only what the linker took")
}

func TestModuleWithoutLicenceStopsTheRelease(t *testing.T) {
	dir := t.TempDir()
	require.NoError(t, os.WriteFile(filepath.Join(dir, "license.go"), []byte("package a\n"), 0o600))
	d := &dependency{Path: "example.com/a", Version: "v1.0.0", Dir: dir, folders: map[string]bool{dir: true}}
	err := writeNotices(filepath.Join(dir, "program"), map[string]*dependency{d.Path: d})
	require.ErrorContains(t, err, "example.com/a v1.0.0 has no licence file")
}
