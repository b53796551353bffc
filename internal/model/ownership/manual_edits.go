package ownership

import (
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// An apply usually keeps a field that a person has set. It does not if it replaces the list around the field.
// And Helm 3 removes whatever its previous release had, whoever owns it:
//
//	Monday     kubectl patch adds a command to a control plane, and so gets the record of that field.
//	Tuesday    The chart gets the same command. No value changes, so Helm gets no record.
//	Wednesday  The chart drops the command. Helm removes it, and the control plane rolls.
//
// The object looks the same on all three days, so under Helm 3 such a field counts as removed if the chart lacks it.
// The size of a pool and the fields of holds.go are exempt.

// manualRecord is a part of the entry of managedFields that a person's edits have left:
//
//	manager: kubectl-patch
//	fieldsV1:
//	  f:spec:                    "f:" names a field
//	    f:extraArgs:
//	      k:{"name":"v"}:        "k:" names an item of a list by its key
//	        .: {}                "." stands for the item itself, which this manager has added
//	        f:value: {}
//	    f:commands: {}           an empty record covers a scalar, or an atomic list or map
type manualRecord struct {
	manager string
	fields  model.Value
}

// manualRecords returns the records of kubectl and consoles, unless they apply the object or have created it.
// Whoever restores an object from a backup also owns its defaults, and what controllers had written.
func manualRecords(managers []model.Value) []manualRecord {
	own := appliers(managers)
	return lists.FilterMap(managers, func(m model.Value) (manualRecord, bool) {
		name := managerName(m)
		isManual := (isKubectl(name) || isConsole(name)) && writesSpec(m) && !slices.Contains(own, m)
		createdSpec := m.Find("fieldsV1", "f:spec", ".").Present()
		return manualRecord{name, m.Find("fieldsV1")}, isManual && !createdSpec
	})
}

// manualRecordsBelow follows the records to the member that matches. An empty record covers an atomic list or map.
func (f Fields) manualRecordsBelow(matches func(member string) bool) []manualRecord {
	return lists.FilterMap(f.manual, func(r manualRecord) (manualRecord, bool) {
		for member, below := range r.fields.Fields() {
			if matches(member) {
				return manualRecord{r.manager, below}, true
			}
		}
		return r, r.fields.Blank()
	})
}

func (f Fields) manualRecordsOfField(key string) []manualRecord {
	if key == "replicas" || key == "autoScaling" {
		// Scaling by hand is routine, and must not block every sync. See HidesRemovals. If a NodePool's
		// autoScaling counted as removed, a chart with replicas would pass, although the two exclude each other.
		return nil
	}
	// kubectl edits extraArgs as the list of v1beta2, although a v1beta1 manifest has a map.
	return f.manualRecordsBelow(func(member string) bool {
		return member == "f:"+key || strings.HasPrefix(member, `k:{"name":"`+key+`"`)
	})
}

// manualEditor names the manager that has set the field by hand, if an apply that omits the field may remove it.
func (f Fields) manualEditor() string {
	if len(f.manual) == 0 || !f.appliedByHelm3 && !f.inReplacedList {
		return ""
	}
	return f.manual[0].manager
}

// lacksManualItem reports whether a manifest's list may omit an item that a person has added.
func (f Fields) lacksManualItem(desired model.Value) bool {
	return slices.ContainsFunc(f.manual, func(r manualRecord) bool {
		return r.fields.Blank() || len(absentFrom(r.fields, desired, nil)) > 0
	})
}

// ManualEdit is a field that a person has set, and that counts as removed because the manifest lacks it.
type ManualEdit struct {
	Path, Manager string
	// AppliedByHelm3 is false if the field goes only because an apply replaces the list around it.
	AppliedByHelm3 bool
}

// ManualEdits lists such fields in the spec of an object from a cluster.
func ManualEdits(stored, manifest *model.Object) []ManualEdit {
	omitted := Of(stored, nil).Get("spec").omissions(stored.Find("spec"), manifest.Find("spec"))
	return lists.FilterMap(omitted, func(o omission) (ManualEdit, bool) {
		manager := o.owners.manualEditor()
		return ManualEdit{Path: o.Path(), Manager: manager, AppliedByHelm3: o.owners.appliedByHelm3}, manager != ""
	})
}
