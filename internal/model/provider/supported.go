package provider

import (
	"bytes"
	"fmt"
	"maps"
	"slices"
	"sync"

	"sigs.k8s.io/yaml"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/version"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/embedded"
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
	// Releases are in ascending order. Each row applies up to the release of the next row.
	Releases []Support `json:"releases"`
}

// Support is the range of Kubernetes v1 minors that a release supports. A limit is 0 if it is not known.
type Support struct {
	// From is the first release with these limits.
	From   string `json:"from"`
	Oldest int    `json:"oldest"`
	Newest int    `json:"newest"`
}

var supportTables = sync.OnceValue(func() (tables map[Product]supportTable) {
	content, err := dataFiles.ReadFile("supported.yaml")
	if err == nil {
		err = yaml.UnmarshalStrict(content, &tables)
	}
	if err != nil {
		panic(fmt.Errorf("supported.yaml: %w", err)) // the file is embedded, and the tests load it
	}
	return embedded.MustHaveEntries("supported.yaml", tables)
})

// Supports returns the Kubernetes versions that a release supports, or zero if the release is unknown
// or older than the table. A minor that the table lacks inherits only the lower limit.
func (p Product) Supports(release version.Version) Support {
	if release.Major() != 1 {
		return Support{}
	}

	for _, row := range slices.Backward(supportTables()[p].Releases) {
		from := version.ParseOrZero(row.From)
		if version.Older(release, from, version.CoreOnly) {
			continue
		}
		if release.Minor() > from.Minor() {
			row.Newest = 0 // unknown
		}
		return row
	}
	return Support{}
}

// FirstToSupport returns the oldest release that is known to support a version, or "" if there is none.
func (p Product) FirstToSupport(kubernetes version.Version) string {
	for _, row := range supportTables()[p].Releases {
		if !row.TooOld(kubernetes) && !row.TooNew(kubernetes) {
			return row.From
		}
	}
	return ""
}

// TooOld reports whether a known version is below the supported range.
func (s Support) TooOld(kubernetes version.Version) bool {
	return kubernetes.Major() == 1 && kubernetes.Minor() < s.Oldest
}

// TooNew reports whether a known version is above the supported range.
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

// writeSupportDocs writes the section of docs/providers.md.
func writeSupportDocs(b *bytes.Buffer) {
	b.WriteString("\n## Supported versions of Kubernetes\n\n`check` [warns](rules/rollout/unsupported-version.md) if a pool uses a Kubernetes version that your release of Cluster API or Talos does not support. Each row applies from the release that it names until the release in the next row.\n")
	for _, product := range slices.Sorted(maps.Keys(supportTables())) {
		table := supportTables()[product]
		fmt.Fprintf(b, "\n| [%s](%s) release | Supported Kubernetes versions |\n|---|---|\n", product, table.Source)
		for _, row := range table.Releases {
			fmt.Fprintf(b, "| %s | %s |\n", row.From, row)
		}
	}
}
