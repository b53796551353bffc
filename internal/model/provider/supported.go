package provider

import (
	"bytes"
	"fmt"
	"maps"
	"regexp"
	"slices"
	"strings"
	"sync"

	"sigs.k8s.io/yaml"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/version"
)

// Product is a key of supported.yaml.
type Product string

// The products.
const (
	ClusterAPI Product = "Cluster API"
	Talos      Product = "Talos"
)

// supportTable is the entry of a product.
type supportTable struct {
	Source string `json:"source"`
	// Releases are in ascending order. A row holds until the next one.
	Releases []Support `json:"releases"`
}

// Support is the minors of Kubernetes v1 that a release supports. A limit is 0 if it is not known.
type Support struct {
	// From is the first release with these limits.
	From   string `json:"from"`
	Oldest int    `json:"oldest"`
	Newest int    `json:"newest"`
}

var supportTables = sync.OnceValue(func() (tables map[Product]supportTable) {
	content, err := files.ReadFile("supported.yaml")
	if err == nil {
		err = yaml.UnmarshalStrict(content, &tables)
	}
	if err != nil {
		panic(fmt.Errorf("supported.yaml: %w", err)) // the file is embedded, and the tests load it
	}
	return tables
})

// Supports is zero for a release that is not known, or older than the table. One of a later minor
// than the table has keeps the lower limit: what was dropped stays dropped.
func (p Product) Supports(release version.Version) Support {
	if release.Major() != 1 {
		return Support{}
	}

	for _, row := range slices.Backward(supportTables()[p].Releases) {
		from := version.Read(row.From)
		if version.Older(release, from, version.CoreOnly) {
			continue
		}
		if release.Minor() > from.Minor() {
			row.Newest = 0
		}
		return row
	}
	return Support{}
}

// FirstToSupport is the oldest release in the table that supports a version, empty if there is none.
func (p Product) FirstToSupport(kubernetes version.Version) string {
	for _, row := range supportTables()[p].Releases {
		if !row.TooOld(kubernetes) && !row.TooNew(kubernetes) {
			return row.From
		}
	}
	return ""
}

// TooOld is false for a version that is not known.
func (s Support) TooOld(kubernetes version.Version) bool {
	return kubernetes.Major() == 1 && kubernetes.Minor() < s.Oldest
}

// TooNew is false for a version that is not known.
func (s Support) TooNew(kubernetes version.Version) bool {
	return kubernetes.Major() == 1 && s.Newest != 0 && kubernetes.Minor() > s.Newest
}

// String is the range, as in "v1.24 to v1.30".
func (s Support) String() string {
	if s.Newest == 0 {
		return "no minor before " + version.MinorOf(1, s.Oldest)
	}
	return version.MinorOf(1, s.Oldest) + " to " + version.MinorOf(1, s.Newest)
}

// TalosRelease is the minor of Talos that a machine runs.
type TalosRelease struct {
	// Version is zero if nothing shows it.
	Version version.Version
	// Basis names what shows it.
	Basis string
	// AtLeast is true for talosVersion. That chooses the format of the configuration, which later releases read too.
	AtLeast bool
}

// talosInName finds the minor in the name or URL of a disk image. Up to 19, it is none of Kubernetes.
var talosInName = regexp.MustCompile(`talos.*?[^0-9a-z.](?:v1[.-]|1\.)(1?\d)(?:\D|$)`)

// TalosRelease asks the disk image first: a machine that boots one does not run the installer.
func (m *NewMachine) TalosRelease() TalosRelease {
	config := builtin().configurations[m.Bootstrap.Kind]
	if !strings.HasPrefix(m.Bootstrap.Kind, "Talos") || config == nil || m.Bootstrap.Read == nil {
		return TalosRelease{}
	}

	for _, name := range m.imageNames() {
		if match := talosInName.FindStringSubmatch(strings.ToLower(name)); match != nil {
			return TalosRelease{Version: version.Read("v1." + match[1] + ".0"), Basis: "the name of its image"}
		}
	}

	r := &argumentReader{Configuration: config, spec: SpecOf(m.Bootstrap.Kind), read: m.Bootstrap.Read}
	if installer := text(r.document("machine configuration").content, "machine.install.image"); installer != "" {
		return TalosRelease{Version: imageVersion(installer), Basis: "machine.install.image"}
	}
	return TalosRelease{Version: version.Read(text(m.config(), "talosVersion")), Basis: "talosVersion", AtLeast: true}
}

func (m *NewMachine) imageNames() []string {
	if m.Infrastructure.Read == nil {
		return nil
	}

	var names []string
	for _, field := range builtin().imageNames[m.Infrastructure.Kind] {
		for _, found := range valuesAt(m.Infrastructure.Read, SpecOf(m.Infrastructure.Kind)+"."+field) {
			names = append(names, texts(found.value, "")...)
		}
	}
	return names
}

// documentSupport writes the section of docs/providers.md.
func documentSupport(b *bytes.Buffer) {
	b.WriteString("\n## Supported versions of Kubernetes\n\nA version outside of these is [a warning](rules/rollout/unsupported-version.md).\n")
	for _, product := range slices.Sorted(maps.Keys(supportTables())) {
		table := supportTables()[product]
		fmt.Fprintf(b, "\n| [%s](%s) from | Kubernetes |\n|---|---|\n", product, table.Source)
		for _, row := range table.Releases {
			fmt.Fprintf(b, "| %s | %s |\n", row.From, row)
		}
	}
}
