package provider

import (
	"encoding/json"
	"strings"
	"time"
)

// Machine is a control plane's Machine with its bootstrap configuration and its
// infrastructure machine. Those two are nil if they were not observed.
type Machine struct{ Machine, Config, Infra Object }

// Outdated lists how a Machine differs from its control plane, without the values of
// Bootstrap changes. Unless complete, an empty list does not mean up to date.
func (k *Kind) Outdated(plane Object, m Machine, now time.Time) (changes []Change, complete bool) {
	built, complete := k.asBuilt(plane, m)
	// Neither side gets an API version, so all moves apply: a record keeps the field
	// names of the release that wrote it.
	old := Object{"metadata": m.Machine["metadata"], "spec": built}
	for _, c := range k.Compare(State{Object: old}, State{Object: Object{"spec": plane["spec"]}}, now).Changes {
		if c.Effect != Replace && c.Effect != InPlace {
			continue
		}
		if c.Topic == Bootstrap {
			c.From, c.To = nil, nil
		}
		c.Path = k.asWritten(plane, c.Path)
		changes = append(changes, c)
	}
	return changes, complete
}

// asBuilt reconstructs the spec that a Machine was created from. What was not observed
// stays as the control plane has it.
func (k *Kind) asBuilt(plane Object, m Machine) (spec Object, complete bool) {
	spec, ok := clone(plane["spec"]).(Object)
	if !ok {
		return nil, false
	}
	version := text(m.Machine, "spec.version")
	if _, suffix, found := strings.Cut(text(spec, "version"), "+"); found && k.VersionSuffix != "" && !strings.Contains(version, "+") {
		version += "+" + suffix
	}
	if text(spec, "version") != "" {
		spec["version"] = version
	}
	name, named := annotation(m.Infra, "cluster.x-k8s.io/cloned-from-name")
	from, typed := annotation(m.Infra, "cluster.x-k8s.io/cloned-from-groupkind")
	if named && typed && get(k.normalize(State{Object: plane}), templateRef) != nil {
		kind, group, _ := strings.Cut(from, ".")
		set(spec, templateRef, Object{"apiGroup": group, "kind": kind, "name": name})
	}
	for _, field := range k.Fields(Scheduled, "") {
		set(spec, field, nil) // so that the time is compared with the Machine's age
	}
	complete = k.Described() && named && typed
	for _, r := range k.Recorded {
		complete = r.restore(spec, m) && complete
	}
	return spec, complete
}

// restore writes a Machine's copy into a spec, and reports whether it has one.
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
		set(spec, r.Field, recorded)
	}
	for _, field := range r.Inline {
		set(spec, field, recorded[field])
	}
	return true
}

// asWritten undoes the move that led to a path.
func (k *Kind) asWritten(o Object, field string) string {
	for _, layer := range k.layers() {
		for _, m := range layer.Moved {
			if rest, ok := strings.CutPrefix(field, "spec."+m.To); ok && !isZero(get(o, "spec."+m.From)) {
				return "spec." + m.From + rest
			}
		}
	}
	return field
}

func annotation(o Object, key string) (string, bool) {
	annotations, _ := get(o, "metadata.annotations").(Object)
	value, ok := annotations[key].(string)
	return value, ok
}
