package kubeflags

import (
	"flag"
	"fmt"
	"maps"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/e2e/realtest"
)

var binaries = flag.String("binaries", "", "folders with one release of Kubernetes each, as in PATH, the oldest first")

// TestIntegrationTablesAgainstBinaries checks the release that `make test` builds, or those of -binaries.
// What a release lists must have a row, which must say so if the next one lacks it.
// Every run ends in --help or --version, so nothing is started.
//
// A run names only the first unknown flag or gate, so each removal costs one. Without -binaries,
// removals before the release's own minor are therefore compared only with its --help.
func TestIntegrationTablesAgainstBinaries(t *testing.T) {
	folders := filepath.SplitList(*binaries)
	if len(folders) == 0 {
		folders = []string{realtest.Kube(t)}
	}
	previous := map[Component]binary{}
	for _, folder := range folders {
		checked := 0
		for _, c := range Components() {
			if _, err := os.Stat(filepath.Join(folder, string(c))); err != nil {
				continue
			}
			b := open(t, folder, c)
			if *binaries == "" {
				previous[c] = binary{minor: b.minor - 1}
			}
			t.Run(fmt.Sprintf("v1.%d/%s", b.minor, c), func(t *testing.T) {
				require.LessOrEqual(t, b.minor, Newest, "raise Newest")
				if b.minor >= Oldest {
					b.checkFlags(t, previous[c])
					b.checkGates(t, previous[c])
					b.checkPlugins(t)
					b.checkForms(t)
				}
			})
			previous[c], checked = b, checked+1
		}
		assert.NotZero(t, checked, "%s has no component", folder)
	}
}

// binary is a real component, with what its --help lists. That leaves out hidden and deprecated
// flags, and locked gates.
type binary struct {
	Component
	path         string
	minor        int
	flags, gates []string
	plugins      []string
	help         string
}

var (
	release     = regexp.MustCompile(`v1\.(\d+)\.`)
	listedFlag  = regexp.MustCompile(`(?m)^ +(?:-\w, )?--([\w-]+)`)
	listedGate  = regexp.MustCompile(`([A-Z]\w+)=true\|false`)
	pluginList  = regexp.MustCompile(`--enable-admission-plugins strings.*list of admission plugins: ([\w, ]+)`)
	unknownGate = regexp.MustCompile(`unrecognized feature gate: (\w+)`)
	lockedGate  = regexp.MustCompile(`cannot set feature gate (\w+) to \w+, feature is locked`)
)

func all(pattern *regexp.Regexp, text string) []string {
	var out []string
	for _, match := range pattern.FindAllStringSubmatch(text, -1) {
		out = append(out, match[1])
	}
	return out
}

func open(t *testing.T, folder string, c Component) binary {
	t.Helper()
	b := binary{Component: c, path: filepath.Join(folder, string(c))}
	version, help := []string{"--version"}, []string{"--help"}
	if c == Kubeadm {
		version, help = []string{"version"}, []string{"init", "--help"}
	}
	minors := all(release, b.run(t, version...))
	require.NotEmpty(t, minors, "%s names no version", b.path)
	b.minor, _ = strconv.Atoi(minors[0])
	text := b.run(t, help...)
	b.help = text
	if b.gates = all(listedGate, text); c != Kubeadm {
		b.flags = all(listedFlag, text)
	}
	for _, list := range all(pluginList, text) {
		b.plugins = strings.Split(list, ", ")
	}
	return b
}

func (b binary) run(t *testing.T, arguments ...string) string {
	t.Helper()
	out, err := exec.CommandContext(t.Context(), b.path, arguments...).CombinedOutput()
	require.NotEmpty(t, out, "%s: %v", b.path, err) // a refusal is an answer too
	return string(out)
}

// checkFlags tries each flag that --help does not list.
func (b binary) checkFlags(t *testing.T, previous binary) {
	assert.Subset(t, flags().namesIn(b.Component, b.minor), b.flags)
	names := slices.Clone(previous.flags)
	for k, r := range flags() {
		if k.owner != b.Component || strings.HasPrefix(k.name, "windows-") {
			continue
		}
		if !hasHappenedBy(previous.minor, r.removed) {
			names = append(names, k.name)
		}
	}
	slices.Sort(names)
	for _, name := range slices.Compact(names) {
		refused := !slices.Contains(b.flags, name) && strings.Contains(b.run(t, "--"+name+"=1", "--help"), "unknown flag: --"+name)
		assert.Equal(t, refused, !flags()[tableKey{b.Component, name}].existsIn(b.minor), "is --%s refused?", name)
	}
}

// typesOfForms are what --help prints after the name of a flag. That of a boolean depends on the version of pflag.
var typesOfForms = map[string]string{"boolean": `(\[=true\|false\]|  | $)`, "integer": " (int|int32|Level) ", "duration": " duration "}

func (b binary) checkForms(t *testing.T) {
	for _, name := range b.flags {
		f := formatByFlag()[name]
		if f == nil || typesOfForms[f.Form] == "" {
			continue
		}
		typed := regexp.MustCompile(`(?m)^ +(-\w, )?--` + name + typesOfForms[f.Form])
		assert.True(t, typed.MatchString(b.help), "is --%s a %s?", name, f.Form)
	}
}

func (b binary) checkPlugins(t *testing.T) {
	assert.ElementsMatch(t, plugins().namesIn(b.Component, b.minor), b.plugins)
}

func (b binary) checkGates(t *testing.T, previous binary) {
	assert.Subset(t, gates().namesIn(b.gateTableKey(), b.minor), b.gates)
	rows := map[string]nameHistory{}
	for _, name := range previous.gates {
		rows[name] = nameHistory{}
	}
	for k, r := range gates() {
		if k.owner == b.gateTableKey() {
			rows[k.name] = r
		}
	}
	for _, name := range b.gates {
		assert.False(t, hasHappenedBy(b.minor, rows[name].removed) || hasHappenedBy(b.minor, rows[name].locked), "--help lists %s", name)
	}
	// kube-controller-manager has every shared gate, and reads them before it prints its version.
	if b.Component != ControllerManager {
		return
	}
	maps.DeleteFunc(rows, func(name string, r nameHistory) bool {
		return slices.Contains(b.gates, name) || hasHappenedBy(previous.minor, r.removed)
	})
	unknown, locked := b.tryGates(t, rows)
	for name, r := range rows {
		// A row may give an earlier minor than the one that added its gate.
		existed := b.minor == Newest || slices.Contains(previous.gates, name) || hasHappenedBy(b.minor, r.locked)
		removed := hasHappenedBy(b.minor, r.removed)
		if existed || removed {
			assert.Equal(t, slices.Contains(unknown, name), removed, "is %s removed?", name)
		}
		assert.Equal(t, slices.Contains(locked, name), !removed && hasHappenedBy(b.minor, r.locked), "is %s locked to %t?", name, r.lockedTo)
	}
}

// tryGates gives each gate the value that its lock refuses. Some releases name only the first
// gate that they refuse.
func (b binary) tryGates(t *testing.T, rows map[string]nameHistory) (unknown, locked []string) {
	t.Helper()
	for {
		var entries []string
		for name, r := range rows {
			if !slices.Contains(unknown, name) && !slices.Contains(locked, name) {
				entries = append(entries, fmt.Sprintf("%s=%t", name, !r.lockedTo))
			}
		}
		out := b.run(t, "--feature-gates="+strings.Join(entries, ","), "--version")
		moreUnknown, moreLocked := all(unknownGate, out), all(lockedGate, out)
		if len(moreUnknown)+len(moreLocked) == 0 {
			return unknown, locked
		}
		unknown, locked = append(unknown, moreUnknown...), append(locked, moreLocked...)
	}
}
