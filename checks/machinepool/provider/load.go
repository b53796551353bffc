package provider

import (
	"bytes"
	"fmt"
	"slices"
	"strings"
	"sync"

	"go.yaml.in/yaml/v3"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/internal/table"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/embedded"
)

// Table answers questions about resource types.
type Table struct {
	files     []*File
	resources map[string]entry
	data      map[string]entry
}

type entry struct {
	row  *Row
	file *File
}

// Known returns the built-in table, which it parses on first use.
func Known() *Table { return known() }

var known = sync.OnceValue(func() *Table {
	t, err := load()
	if err != nil {
		// The files are embedded, and a test parses all of them.
		panic(err)
	}
	return t
})

func load() (*Table, error) {
	entries, err := table.Files.ReadDir("data")
	if err != nil {
		return nil, fmt.Errorf("read resource table: %w", err)
	}
	t := &Table{resources: map[string]entry{}, data: map[string]entry{}}
	for _, e := range entries {
		data, err := table.Files.ReadFile("data/" + e.Name())
		if err != nil {
			return nil, fmt.Errorf("read resource table: %w", err)
		}
		f := &File{}
		dec := yaml.NewDecoder(bytes.NewReader(data))
		dec.KnownFields(true)
		if err := dec.Decode(f); err != nil {
			return nil, fmt.Errorf("read resource table %s: %w", e.Name(), err)
		}
		if err := embedded.CheckNotEmpty(e.Name(), slices.Concat(f.Resources, f.Data)); err != nil {
			return nil, err
		}
		t.add(f)
	}
	return t, nil
}

func (t *Table) add(f *File) {
	t.files = append(t.files, f)
	for _, list := range []struct {
		rows  []*Row
		index map[string]entry
	}{{f.Resources, t.resources}, {f.Data, t.data}} {
		for _, r := range list.rows {
			list.index[r.Type] = entry{r, f}
			for _, same := range r.Same {
				list.index[same] = entry{r, f}
			}
		}
	}
}

// Resource returns the row of a managed resource type and the file it is in.
func (t *Table) Resource(typ string) (*Row, *File) {
	e := t.resources[typ]
	return e.row, e.file
}

// DataSource returns the row of a data source and the file it is in.
func (t *Table) DataSource(typ string) (*Row, *File) {
	e := t.data[typ]
	return e.row, e.file
}

// Files lists the providers of the table.
func (t *Table) Files() []*File { return t.files }

// Describes reports whether the file is about the provider with this local name and source address. An
// empty source means the default for that name.
func (f *File) Describes(name, source string) bool {
	if source == "" && name == f.Provider {
		return true
	}
	if source == "" {
		source = "hashicorp/" + name
	}
	// Drop the registry host of a source such as registry.terraform.io/hashicorp/aws.
	if _, rest, ok := strings.Cut(source, "/"); ok && strings.Contains(rest, "/") {
		source = rest
	}
	return len(f.Sources) == 0 || slices.ContainsFunc(f.Sources, func(s string) bool { return strings.EqualFold(s, source) })
}
