package provider

import (
	"cmp"
	"maps"
	"slices"
	"strings"

	apiversion "k8s.io/apimachinery/pkg/version"
	"sigs.k8s.io/yaml"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
)

// State is a provider's object before or after a change, with the objects around it.
type State struct {
	// Object is the provider's object. For a pool it is nil when it is not known.
	Object Object
	// MachinePool, BootstrapConfig and Cluster surround a pool. Cluster is the managed
	// control plane if there is one, else the Cluster's infrastructure.
	MachinePool, BootstrapConfig, Cluster Object
}

// normalize returns a copy of a state's spec in the form that the controller compares, so that an edit
// which only changes the notation predicts no rollout. The kind's description in data/ drives each step:
//
//	Moved     machineTemplate.infrastructureRef becomes machineTemplate.spec.infrastructureRef.
//	Inherits  An AWSMachinePool gets the additionalTags of its AWSCluster.
//	Defaults  An RKE2ControlPlane without agentConfig.format gets cloud-config.
//	Formats   A MachinePool's version gets its leading "v".
func (k *Kind) normalize(s State) Object {
	spec, ok := clone(valueAt(s.Object, k.root())).(Object)
	if !ok {
		spec = Object{}
	}
	setField(spec, "MachinePool", s.MachinePool["spec"]) // so that a description can name fields of the related objects
	setField(spec, "BootstrapConfig", s.BootstrapConfig["spec"])

	k.renameMovedFields(spec, s.Object)
	k.inheritFromCluster(spec, s.Cluster)
	k.fillDefaults(spec)
	k.unifyFormats(spec)
	return spec
}

// root returns the field that the paths in the kind's description are relative to.
func (k *Kind) root() string {
	if k.Role == RoleTemplate {
		return "spec.template.spec"
	}
	return "spec"
}

// GroupKind returns the API group and the kind of an object.
func GroupKind(o Object) (group, kind string) {
	group, _, _ = strings.Cut(stringAt(o, "apiVersion"), "/")
	return group, stringAt(o, "kind")
}

func apiVersion(o Object) string {
	_, version, _ := strings.Cut(stringAt(o, "apiVersion"), "/")
	return version
}

// hasTooOldAPIVersion reports whether an object's API version is older than any that the kind's description covers.
func (k *Kind) hasTooOldAPIVersion(o Object) bool {
	return o != nil && k.since != "" && apiversion.CompareKubeAwareVersionStrings(apiVersion(o), k.since) < 0
}

func (k *Kind) renameMovedFields(spec, original Object) {
	for _, description := range k.ownAndContract() {
		for _, m := range description.Moved {
			m.apply(spec, apiVersion(original))
		}
	}
}

func (k *Kind) inheritFromCluster(spec, cluster Object) {
	for field, clusterField := range k.Inherits {
		updateField(spec, splitField(field), func(current any) any { return inherit(current, clone(valueAt(cluster, "spec."+clusterField))) })
	}
}

func (k *Kind) fillDefaults(spec Object) {
	for _, field := range slices.Sorted(maps.Keys(k.Defaults)) {
		updateField(spec, splitField(field), func(current any) any {
			emptyMeansUnset := !slices.Contains(k.Nullable, field)
			if current == nil || (current == "" && emptyMeansUnset) {
				return clone(k.Defaults[field])
			}
			return current
		})
	}
}

func (k *Kind) unifyFormats(spec Object) {
	for _, description := range k.ownAndContract() {
		for field, format := range description.Formats {
			updateField(spec, splitField(field), normalizers[format])
		}
	}
	if version := stringAt(spec, "version"); version != "" && !strings.Contains(version, "+") {
		spec["version"] = version + k.VersionSuffix // such as +k0s.0
	}
}

// apply moves the field in a spec of the given API version. An empty version matches every move.
func (m Move) apply(spec Object, version string) {
	value := valueAt(spec, m.From)
	versionHasOldField := version == "" || len(m.In) == 0 || slices.Contains(m.In, version)
	if value == nil || !versionHasOldField {
		return
	}
	setField(spec, m.From, nil)
	if isZero(valueAt(spec, m.To)) || m.Overwrites && !isZero(value) {
		setField(spec, m.To, value)
	}
	if !isZero(value) { // the provider's conversion then sets other fields too
		for field, implied := range m.Implies {
			setField(spec, field, implied)
		}
	}
}

// aliases lists a field and its names in other API versions, by precedence.
func (k *Kind) aliases(field string) []string {
	out := []string{field}
	for _, description := range k.ownAndContract() {
		for _, m := range description.Moved {
			if m.To == field && !slices.Contains(out, m.From) {
				out = append(out, m.From)
			}
		}
	}
	return out
}

// inherit fills in a pool's empty value from its cluster. Maps are merged, and the pool's keys win.
func inherit(current, inherited any) any {
	keys, isMap := current.(Object)
	if merged, ok := inherited.(Object); ok && isMap {
		maps.Copy(merged, keys)
		return merged
	}
	if isZero(current) {
		return inherited
	}
	return current
}

// normalizers reduce equivalent spellings of a value to one. They leave values of another type alone.
var normalizers = map[string]func(any) any{
	// The "v" is optional.
	"version": forType(func(s string) any {
		if s == "" {
			return nil
		}
		return "v" + strings.TrimPrefix(s, "v")
	}),
	// Anything after the patch number is ignored.
	"release": forType(func(s string) any {
		release, _, _ := strings.Cut(s, "-")
		return release
	}),
	"caseless": forType(func(s string) any { return strings.ToLower(s) }),
	"unordered": forType(func(items []any) any {
		slices.SortFunc(items, func(a, b any) int { return cmp.Compare(model.PlainJSON(a), model.PlainJSON(b)) })
		return items
	}),
	// Raw JSON, in which empty values count.
	"json": forType(func(v any) any { return model.PlainJSON(v) }),
	// A string of YAML that a webhook reformats.
	"yaml": forType(func(s string) any {
		if data, err := yaml.YAMLToJSON([]byte(s)); err == nil && (data[0] == '{' || data[0] == '[') {
			return string(data)
		}
		return s
	}),
	"reference":      forType(normalizeReference),
	"azureDataDisks": forType(withAzureDiskDefaults),
	// Cluster API fills dataSecretName in when there is a configRef.
	"bootstrap": forType(func(b Object) any {
		if ref, ok := b["configRef"].(Object); ok && len(ref) > 0 {
			b["configRef"] = normalizeReference(ref)
			delete(b, "dataSecretName")
		}
		return b
	}),
}

func forType[T any](reduce func(T) any) func(any) any {
	return func(v any) any {
		if typed, ok := v.(T); ok {
			return reduce(typed)
		}
		return v
	}
}

// normalizeReference drops the API version of a reference, because changing it replaces no machine.
func normalizeReference(ref Object) any {
	group, kind := GroupKind(ref)
	return Object{"apiGroup": cmp.Or(stringAt(ref, "apiGroup"), group), "kind": kind, "name": ref["name"]}
}

// withAzureDiskDefaults fills in each data disk as the Azure provider's webhook does. managedFields cannot show
// that these values are defaults, because the applier owns the whole list.
func withAzureDiskDefaults(disks []any) any {
	lowestUnusedLUN := func() float64 {
		lun := 0.0
		for slices.ContainsFunc(disks, func(disk any) bool { return valueAt(disk, "lun") == lun }) {
			lun++
		}
		return lun
	}
	for _, item := range disks {
		disk, isMap := item.(Object)
		if !isMap {
			continue
		}
		if disk["lun"] == nil {
			disk["lun"] = lowestUnusedLUN()
		}
		if isZero(disk["cachingType"]) {
			disk["cachingType"] = "ReadWrite"
			if stringAt(disk, "managedDisk.storageAccountType") == "UltraSSD_LRS" {
				disk["cachingType"] = "None"
			}
		}
	}
	return disks
}
