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

// Outdated lists how a Machine differs from its control plane, whose provider k describes. The values
// of changed bootstrap fields are left out, as they may be secret. If complete is false, an empty list
// does not mean that the Machine is up to date.
func (k *Kind) Outdated(controlPlane Object, m Machine, now time.Time) (changes []Change, complete bool) {
	original, complete := k.specAtCreation(controlPlane, m)
	// Neither side gets an API version, so that Compare converts the old field names of all versions. A
	// Machine's recorded configuration keeps the names of the release that wrote it.
	old := Object{"metadata": m.Machine["metadata"], "spec": original}
	for _, c := range k.Compare(State{Object: old}, State{Object: Object{"spec": controlPlane["spec"]}}, now).Changes {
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
	if hasName && hasKind && valueAt(k.normalize(State{Object: controlPlane}), templateRefField) != nil {
		kind, group, _ := strings.Cut(groupKind, ".")
		setField(spec, templateRefField, Object{"apiGroup": group, "kind": kind, "name": name})
	}

	for _, field := range k.Fields(Scheduled, "") {
		setField(spec, field, nil) // so that the time is compared with the Machine's age
	}

	complete = k.Described() && hasName && hasKind
	for _, r := range k.ConfigRecords {
		complete = r.restore(spec, m) && complete
	}
	return spec, complete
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

// restore writes into spec the bootstrap configuration that a Machine was created with: from an
// annotation if r names one, else from its config object. It returns false if that is missing, or if
// the annotation r.MutatedIf shows that a webhook has altered it.
func (r Record) restore(spec Object, m Machine) bool {
	recorded, found := m.Config["spec"].(Object)
	if r.Annotation != "" {
		data, _ := annotation(m.Machine, r.Annotation)
		recorded = nil
		found = json.Unmarshal([]byte(data), &recorded) == nil
	}
	if _, mutated := annotation(m.Config, r.MutatedIf); mutated || !found {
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

// pathInManifest converts a normalized field path back to the path that the manifest uses.
func (k *Kind) pathInManifest(o Object, field string) string {
	for _, layer := range k.ownAndContract() {
		for _, m := range layer.Moved {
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
