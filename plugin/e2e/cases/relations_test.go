package cases

import (
	"encoding/json"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

const renderPin = `# why this pin exists: see the team page
apiVersion: rollout-pin.dev/v1alpha1
kind: RenderPin
metadata:
  name: node-config
spec:
  versionFrom:
    goConst: {file: version.go, name: Version} # raised by hand
  cases:
  - name: controlplane
    renders: [cp-a.yaml, cp-b.yaml]
  - name: worker
    renders: [w-a.yaml, w-b.yaml]
`

var renderSecrets = []string{"s3cretAA", "s3cretBB", "s3cretCC", "s3cretDD", "caAAAA", "caBBBB", "caCCCC", "caDDDD"}

func bundle(role, token, ca string) string {
	return `apiVersion: example.com/v1
kind: MachineConfig
metadata:
  name: ` + role + `
spec:
  hostname: ` + role + `-1
  token: ` + token + `
  nested:
    ca: ` + ca + `
    ports: [6443, 10250]
  maxPods: 110
`
}

// renders is a folder with a pin, the version and two bundles for each of two roles.
type renders struct {
	t   *testing.T
	dir string
}

func newRenders(t *testing.T) renders {
	r := renders{t, t.TempDir()}
	for name, text := range map[string]string{
		"renderpin.yaml": renderPin,
		"version.go":     "package render\n\nconst Version = 7\n",
		"cp-a.yaml":      bundle("cp", "s3cretAA", "caAAAA"),
		"cp-b.yaml":      bundle("cp", "s3cretBB", "caBBBB"),
		"w-a.yaml":       bundle("worker", "s3cretCC", "caCCCC"),
		"w-b.yaml":       bundle("worker", "s3cretDD", "caDDDD"),
	} {
		r.write(name, text)
	}
	return r
}

func (r renders) write(name, text string) {
	r.t.Helper()
	require.NoError(r.t, os.WriteFile(filepath.Join(r.dir, name), []byte(text), 0o644))
}

func (r renders) read(name string) string {
	r.t.Helper()
	text, err := os.ReadFile(filepath.Join(r.dir, name))
	require.NoError(r.t, err)
	return string(text)
}

// replace changes files; each has to contain the old text.
func (r renders) replace(from, to string, names ...string) {
	r.t.Helper()
	for _, name := range names {
		text := r.read(name)
		require.Contains(r.t, text, from, name)
		r.write(name, strings.ReplaceAll(text, from, to))
	}
}

// comparison is what a report says.
type comparison struct {
	Verdict     string
	Fingerprint struct{ Head string }
	Changes     []struct{ Path, Change, Case, From, To string }
}

func (r renders) run(command string, args ...string) (int, comparison, string) {
	r.t.Helper()
	args = append([]string{"render-version", command, "-c", "renderpin.yaml", "-o", "json"}, args...)
	a, err := pool.run(request{r.dir, args, nil})
	require.NoError(r.t, err)
	for _, secret := range renderSecrets {
		assert.NotContains(r.t, string(a.Stdout)+string(a.Stderr), secret)
	}
	var c comparison
	if a.Code < 2 && command == "check" {
		require.NoError(r.t, json.Unmarshal(a.Stdout, &c), "%s", a.Stderr)
	}
	return a.Code, c, string(a.Stdout)
}

func (r renders) pin() {
	r.t.Helper()
	code, _, out := r.run("pin")
	require.Zero(r.t, code, out)
}

// wants checks and returns the fingerprint.
func (r renders) wants(verdict string, code int) string {
	r.t.Helper()
	got, c, out := r.run("check")
	assert.Equal(r.t, verdict, c.Verdict, out)
	assert.Equal(r.t, code, got, out)
	return c.Fingerprint.Head
}

func TestPinKeepsTheFileAndHoldsNoSecret(t *testing.T) {
	r := newRenders(t)
	fingerprint := r.wants("unpinned", 0)
	r.pin()
	pinned := r.read("renderpin.yaml")
	for _, text := range []string{"# why this pin exists: see the team page", "# raised by hand", "version: 7", fingerprint} {
		assert.Contains(t, pinned, text)
	}
	for _, secret := range renderSecrets {
		assert.NotContains(t, pinned, secret)
	}
	assert.Equal(t, fingerprint, r.wants("ok", 0))
	r.pin()
	assert.Equal(t, pinned, r.read("renderpin.yaml"), "the same state is pinned again")
	_, _, one := r.run("check")
	_, _, two := r.run("check")
	assert.Equal(t, one, two)
}

// TestFingerprintStays changes what is no change of the rendered content.
func TestFingerprintStays(t *testing.T) {
	controlPlane := []string{"cp-a.yaml", "cp-b.yaml"}
	for name, change := range map[string]func(renders){
		"bundles in the other order": func(r renders) {
			r.replace("[cp-a.yaml, cp-b.yaml]", "[cp-b.yaml, cp-a.yaml]", "renderpin.yaml")
		},
		"other secrets": func(r renders) {
			r.write("w-a.yaml", bundle("worker", "s3cretBB", "caAAAA"))
			r.write("w-b.yaml", bundle("worker", "s3cretAA", "caBBBB"))
		},
		"a third bundle that differs in the same paths": func(r renders) {
			r.write("cp-c.yaml", bundle("cp", "s3cretDD", "caDDDD"))
			r.replace("[cp-a.yaml, cp-b.yaml]", "[cp-a.yaml, cp-b.yaml, cp-c.yaml]", "renderpin.yaml")
		},
		"byte order mark, CRLF and a comment": func(r renders) {
			for _, name := range controlPlane {
				r.write(name, "\ufeff# generated\r\n"+strings.ReplaceAll(r.read(name), "\n", "\r\n"))
			}
		},
		"another order of keys": func(r renders) {
			r.replace("  maxPods: 110\n", "", controlPlane...)
			r.replace("spec:\n", "spec:\n  maxPods: 110\n", controlPlane...)
		},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			r := newRenders(t)
			r.pin()
			before := r.wants("ok", 0)
			change(r)
			assert.Equal(t, before, r.wants("ok", 0))
		})
	}
}

func TestVersionAlone(t *testing.T) {
	r := newRenders(t)
	r.pin()
	before := r.wants("ok", 0)
	r.replace("7", "8", "version.go")
	assert.Equal(t, before, r.wants("needless-bump", 0))
	r.replace("8", "6", "version.go")
	assert.Equal(t, before, r.wants("version-lowered", 1))
}

// TestContentNeedsABump follows each change through a missing bump, a pin that
// refuses, the bump, and the new pin.
func TestContentNeedsABump(t *testing.T) {
	worker := func(from, to string) func(renders) {
		return func(r renders) { r.replace(from, to, "w-a.yaml", "w-b.yaml") }
	}
	for name, change := range map[string]func(renders){
		"a value":           worker("110", "250"),
		"the order of list": worker("[6443, 10250]", "[10250, 6443]"),
		"a new key":         worker("  maxPods: 110\n", "  maxPods: 110\n  swap: false\n"),
		"a lost secret key": worker("  token: s3cret", "  unused: s3cret"),
		"a kind":            worker("maxPods: 110", `maxPods: "110"`),
		"a secret that became the same everywhere": func(r renders) {
			r.write("w-b.yaml", strings.ReplaceAll(r.read("w-a.yaml"), "caCCCC", "caDDDD"))
		},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			r := newRenders(t)
			r.pin()
			before, pinned := r.wants("ok", 0), r.read("renderpin.yaml")
			change(r)
			assert.NotEqual(t, before, r.wants("missing-bump", 1))
			code, _, out := r.run("pin")
			assert.Equal(t, 1, code, out)
			assert.Equal(t, pinned, r.read("renderpin.yaml"), "a pin refuses while the bump is missing")
			r.replace("7", "8", "version.go")
			assert.NotEqual(t, before, r.wants("stale-pin", 1))
			r.pin()
			assert.NotEqual(t, before, r.wants("ok", 0))
		})
	}
}

func TestLostCaseNeedsABump(t *testing.T) {
	r := newRenders(t)
	r.pin()
	before := r.wants("ok", 0)
	r.replace("  - name: worker\n    renders: [w-a.yaml, w-b.yaml]\n", "", "renderpin.yaml")
	assert.NotEqual(t, before, r.wants("missing-bump", 1))
}

func TestBaseRefNamesChangesWithoutSecrets(t *testing.T) {
	r := newRenders(t)
	r.pin()
	for _, args := range [][]string{{"init", "-q"}, {"add", "."}, {"commit", "-q", "-m", "base"}} {
		cmd := exec.Command("git", append([]string{"-c", "user.name=t", "-c", "user.email=t@example.com"}, args...)...)
		cmd.Dir = r.dir
		out, err := cmd.CombinedOutput()
		require.NoError(t, err, string(out))
	}
	r.replace("worker-1", "worker-2", "w-a.yaml", "w-b.yaml")
	for _, otherSecrets := range []bool{false, true} {
		if otherSecrets {
			r.replace("caCCCC", "caAAAA", "w-a.yaml")
			r.replace("caDDDD", "caBBBB", "w-b.yaml")
		}
		code, c, out := r.run("check", "--base-ref", "HEAD")
		assert.Equal(t, 1, code)
		assert.Equal(t, "missing-bump", c.Verdict)
		var told []string
		for _, change := range c.Changes {
			told = append(told, strings.Join([]string{change.Case, change.Change, change.Path, change.From, change.To}, " "))
		}
		assert.Equal(t, []string{"worker changed /spec/hostname worker-1 worker-2"}, told, out)
	}
}
