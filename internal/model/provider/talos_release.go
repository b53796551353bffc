package provider

import (
	"regexp"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/version"
)

// TalosRelease is the minor of Talos that a machine runs.
type TalosRelease struct {
	// Version is zero if it is not known.
	Version version.Version
	// FoundIn says where the version was found.
	FoundIn string
	// IsLowerBound is true if Version comes from talosVersion, which only selects a configuration format
	// that later releases read too.
	IsLowerBound bool
}

// talosInName finds the minor in the name or URL of a disk image. Minors up to 19 cannot be confused
// with Kubernetes.
var talosInName = regexp.MustCompile(`talos.*?[^0-9a-z.](?:v1[.-]|1\.)(1?\d)(?:\D|$)`)

// TalosRelease returns the release of Talos that the machine runs. A disk image takes precedence,
// because a machine that boots from one does not run the installer.
func (m *NewMachine) TalosRelease() TalosRelease {
	config := builtinCatalog().configurations[m.Bootstrap.Kind]
	if !strings.HasPrefix(m.Bootstrap.Kind, "Talos") || config == nil || !m.Bootstrap.isKnown() {
		return TalosRelease{}
	}

	for _, name := range m.imageNames() {
		if match := talosInName.FindStringSubmatch(strings.ToLower(name)); match != nil {
			return TalosRelease{Version: version.ParseOrZero("v1." + match[1] + ".0"), FoundIn: "the name of its image"}
		}
	}

	r := newArgumentReader(config, m.Bootstrap.Kind, m.Bootstrap.Read)
	patchedConfig := r.document("machine configuration").content
	if installer := stringAt(patchedConfig, "machine.install.image"); installer != "" {
		return TalosRelease{Version: imageVersion(installer), FoundIn: "machine.install.image"}
	}
	return TalosRelease{Version: version.ParseOrZero(stringAt(m.bootstrapConfig(), "talosVersion")), FoundIn: "talosVersion", IsLowerBound: true}
}

func (m *NewMachine) imageNames() []string {
	if !m.Infrastructure.isKnown() {
		return nil
	}

	var names []string
	for _, field := range builtinCatalog().imageNames[m.Infrastructure.Kind] {
		for _, found := range valuesAt(m.Infrastructure.Read, SpecOf(m.Infrastructure.Kind)+"."+field) {
			names = append(names, stringsIn(found.value, "")...)
		}
	}
	return names
}
