package provider

import (
	"encoding/json"
	"strings"
	"time"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/wellknown"
)

// Machine is a control plane's Machine with its bootstrap configuration and its
// infrastructure machine. Those two are nil if they were not observed.
type Machine struct{ Machine, Config, Infra Object }

// Outdated lists why a control plane of kind k would replace or update one of its Machines. It rebuilds
// the spec that the Machine was created from, and judges the step to today's spec like any other edit.
//
// The values of bootstrap fields are left out, as they may be secret. complete is false if a part of the
// old spec could not be rebuilt. An empty list then does not mean that the Machine is up to date.
func (k *Kind) Outdated(controlPlane Object, m Machine, now time.Time) (changes []Change, complete bool) {
	original, complete := k.specAtCreation(controlPlane, m)
	// A Machine's recorded configuration keeps the field names of the release that wrote it. So both objects go
	// without an apiVersion, for which Compare accepts the names of all versions.
	old := Object{"metadata": m.Machine["metadata"], "spec": original}
	current := Object{"spec": controlPlane["spec"]}
	for _, c := range k.Compare(State{Object: old}, State{Object: current}, now).Changes {
		if c.Effect != Replace && c.Effect != InPlace {
			continue
		}
		if c.Topic == Bootstrap {
			c.From, c.To = nil, nil
		}
		c.Path = k.pathInManifest(controlPlane, c.Path)
		changes = append(changes, c)
	}
	return changes, complete
}

// specAtCreation reconstructs the control plane's spec from which a Machine was created. Fields that
// the Machine does not record keep their current values.
func (k *Kind) specAtCreation(controlPlane Object, m Machine) (spec Object, complete bool) {
	spec, ok := clone(controlPlane["spec"]).(Object)
	if !ok {
		return nil, false
	}

	if current := stringAt(spec, "version"); current != "" {
		spec["version"] = k.machineVersion(m, current)
	}

	// The infrastructure machine records the template that it was cloned from.
	name, hasName := annotation(m.Infra, wellknown.ClonedFromNameAnnotation)
	groupKind, hasKind := annotation(m.Infra, "cluster.x-k8s.io/cloned-from-groupkind")
	knowsOldTemplate := hasName && hasKind
	if knowsOldTemplate && k.refersToMachineTemplate(controlPlane) {
		kind, group, _ := strings.Cut(groupKind, ".")
		for _, name := range k.aliases(templateRefField) {
			setField(spec, name, nil) // Another name of the field may overwrite it.
		}
		setField(spec, templateRefField, Object{"apiGroup": group, "kind": kind, "name": name})
	}

	// A field such as rolloutAfter must look newly set, so that its time is compared with the Machine's age.
	const wholeSpec = ""
	for _, field := range k.Fields(Scheduled, wholeSpec) {
		setField(spec, field, nil)
	}

	// Only a provider's data file says where its Machines keep copies of the other fields.
	hasDataFile := k.Described()
	complete = hasDataFile && knowsOldTemplate
	for _, record := range k.ConfigRecords {
		if !record.restore(spec, m) {
			complete = false
		}
	}
	return spec, complete
}

func (k *Kind) refersToMachineTemplate(controlPlane Object) bool {
	return valueAt(k.normalize(State{Object: controlPlane}), templateRefField) != nil
}

// machineVersion returns a Machine's version as its control plane writes it. The Machine may lack the
// provider's suffix, such as +k0s.0.
func (k *Kind) machineVersion(m Machine, controlPlaneVersion string) string {
	version := stringAt(m.Machine, "spec.version")
	_, suffix, hasSuffix := strings.Cut(controlPlaneVersion, "+")
	if hasSuffix && k.VersionSuffix != "" && !strings.Contains(version, "+") {
		return version + "+" + suffix
	}
	return version
}

// read returns the Machine's copy of a part of the control plane's spec. RKE2, for example, copies
// serverConfig to an annotation of the Machine, and agentConfig to its bootstrap configuration.
func (r Record) read(m Machine) (recorded Object, found bool) {
	if _, mutated := annotation(m.Config, r.MutatedIf); mutated {
		return nil, false // a webhook has edited it, so it is no longer a copy
	}
	if r.Annotation == "" {
		recorded, found = m.Config["spec"].(Object)
		return recorded, found
	}

	data, _ := annotation(m.Machine, r.Annotation)
	err := json.Unmarshal([]byte(data), &recorded)
	return recorded, err == nil
}

// restore writes the Machine's copy back into spec, and reports whether there is one. The copy is either the
// value of one field (r.Field), or has several top-level fields of the spec (r.Inline).
func (r Record) restore(spec Object, m Machine) bool {
	recorded, found := r.read(m)
	if !found {
		return false
	}
	if r.Field != "" {
		setField(spec, r.Field, recorded)
	}
	for _, field := range r.Inline {
		setField(spec, field, recorded[field])
	}
	return true
}

// pathInManifest returns a field's path as the manifest writes it. If a field has moved between API versions,
// Compare reports its new path (To), while the manifest may still use the old one (From).
func (k *Kind) pathInManifest(o Object, field string) string {
	for _, description := range k.ownAndContract() {
		for _, m := range description.Moved {
			if rest, ok := strings.CutPrefix(field, "spec."+m.To); ok && !isZero(valueAt(o, "spec."+m.From)) {
				return "spec." + m.From + rest
			}
		}
	}
	return field
}

func annotation(o Object, key string) (string, bool) {
	annotations, _ := valueAt(o, "metadata.annotations").(Object)
	value, ok := annotations[key].(string)
	return value, ok
}
