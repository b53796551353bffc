package provider

import (
	"embed"
	"errors"
	"fmt"
	"io/fs"
	"maps"
	"slices"
	"strings"
	"sync"

	"sigs.k8s.io/yaml"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/embedded"
)

const groupSuffix = ".cluster.x-k8s.io"

//go:embed contract.yaml incompatible.yaml obstacles.yaml supported.yaml data/*.yaml controllers/*.yaml
var dataFiles embed.FS

type groupKind struct{ group, kind string }

// catalog indexes the embedded YAML files that describe how each provider reacts to edits of its kinds.
type catalog struct {
	providers []Provider
	kinds     map[groupKind]*Kind

	// contract describes what Cluster API requires of all providers. contracts has its entries, such as
	// "Any control plane", which apply where a kind's own description is missing or silent.
	contract  Provider
	contracts map[Role]*Kind

	// templateRefs are the paths at which the various control planes name their machine template.
	templateRefs [][]string

	// These merge the ImageNames, FixedImages and Arguments of all providers, by the name of the kind.
	imageNames     map[string][]string
	fixedImages    map[string][]string
	configurations map[string]*Configuration
}

var builtinCatalog = sync.OnceValue(func() *catalog {
	c, err := loadCatalog(dataFiles)
	if err != nil {
		panic(err) // the files are embedded, and every test loads them
	}
	return c
})

func loadCatalog(fsys fs.FS) (*catalog, error) {
	c := &catalog{
		kinds:          map[groupKind]*Kind{},
		contracts:      map[Role]*Kind{},
		templateRefs:   [][]string{splitField("spec." + templateRefField)},
		imageNames:     map[string][]string{},
		fixedImages:    map[string][]string{},
		configurations: map[string]*Configuration{},
	}

	names, err := fs.Glob(fsys, "data/*.yaml")
	if err != nil {
		return nil, err
	}
	c.contract, err = readProviderFile(fsys, "contract.yaml")
	if err != nil {
		return nil, err
	}
	for _, k := range c.contract.Kinds {
		c.contracts[k.Role] = k
	}

	for _, name := range names {
		p, err := readProviderFile(fsys, name)
		if err != nil {
			return nil, err
		}
		c.providers = append(c.providers, p)
		maps.Copy(c.imageNames, p.ImageNames)
		maps.Copy(c.fixedImages, p.FixedImages)
		for _, config := range p.Arguments {
			for _, kind := range config.Kinds {
				c.configurations[kind] = config
			}
		}
		for _, k := range p.Kinds {
			k.since = p.Since
			if err := c.add(k); err != nil {
				return nil, fmt.Errorf("%s: %s: %w", name, k.Name, err)
			}
		}
	}
	return c, nil
}

func readProviderFile(fsys fs.FS, name string) (p Provider, err error) {
	text, err := fs.ReadFile(fsys, name)
	if err != nil {
		return p, err
	}
	if err := yaml.UnmarshalStrict(text, &p); err != nil {
		return p, fmt.Errorf("%s: %w", name, err)
	}
	return p, embedded.CheckNotEmpty(name, p)
}

func (c *catalog) add(k *Kind) error {
	key := groupKind{k.Group + groupSuffix, k.Name}
	if c.kinds[key] != nil {
		return fmt.Errorf("described twice in group %s", key.group)
	}
	k.contract = c.contracts[k.Role]
	if k.contract == nil {
		return fmt.Errorf("unknown role %q", k.Role)
	}
	if slices.ContainsFunc(k.Scaling, Scaling.isInvalid) {
		return errors.New("scaling needs min, max, and a value of autoscales that fits its switch")
	}
	if len(k.KeepsEmptyLists) > 0 && len(k.Versions) == 0 {
		return errors.New("keepsEmptyLists needs versions")
	}
	c.kinds[key] = k
	for _, name := range k.aliases(templateRefField) {
		path := splitField("spec." + name)
		if !slices.ContainsFunc(c.templateRefs, func(known []string) bool { return slices.Equal(known, path) }) {
			c.templateRefs = append(c.templateRefs, path)
		}
	}
	return nil
}

// Lookup finds the description of a kind.
func Lookup(group, kind string) (*Kind, bool) {
	if !strings.HasSuffix(group, groupSuffix) {
		return nil, false
	}
	k, ok := builtinCatalog().kinds[groupKind{group, kind}]
	return k, ok
}

// ControlPlane returns the description of a control plane kind, or else the generic Cluster API contract.
func ControlPlane(group, kind string) *Kind {
	if k, ok := Lookup(group, kind); ok && (k.Role == RoleControlPlane || k.Role == RoleHosted) {
		return k
	}
	if IsManaged(kind) {
		return builtinCatalog().contracts[RoleHosted]
	}
	return builtinCatalog().contracts[RoleControlPlane]
}

// MachinePool returns the description of a MachinePool's infrastructure kind, or else the generic
// Cluster API contract.
func MachinePool(group, kind string) *Kind {
	if k, ok := Lookup(group, kind); ok && k.Role == RoleMachinePool {
		return k
	}
	return builtinCatalog().contracts[RoleMachinePool]
}

// IsManaged reports whether a kind is the control plane of a cloud service. Such a control
// plane holds the settings that pools otherwise inherit from the Cluster's infrastructure.
func IsManaged(kind string) bool {
	if strings.HasSuffix(kind, "ManagedControlPlane") {
		return true
	}
	k, ok := Lookup("controlplane"+groupSuffix, kind)
	return ok && len(k.ReachesPools) > 0 // pools inherit some of its fields
}

// TemplateRefs lists every path at which a control plane names its machine template.
// Callers must not modify it.
func TemplateRefs() [][]string { return builtinCatalog().templateRefs }

// Described reports whether more than the Cluster API contract is known about the kind.
// An undescribed kind is represented by the contract itself, which has no further fallback.
func (k *Kind) Described() bool { return k.contract != nil }

// HasMachines is false for hosted and managed control planes.
func (k *Kind) HasMachines() bool { return k.Role != RoleHosted }

// ownAndContract returns the descriptions that apply to the kind: its own, then the contract.
func (k *Kind) ownAndContract() []*Kind {
	if k.contract == nil {
		return []*Kind{k}
	}
	return []*Kind{k, k.contract}
}
