package evaluate

import (
	"cmp"
	"regexp"
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout/gate"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/kinds"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/provider"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/wellknown"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/wording"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/evaluate/internal/size"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/poolplan"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/verdict"
)

// A pool that does not roll still gets a row if the definition of its machines changes. This file names those edits:
//
//	stay; only new machines get `instanceType`   the rules say that the running machines do not get the edit
//	stay; the provider ignores `rootVolume.size`  not even new machines get it, until the provider has another reason
//	stay; changes `metadata.labels`              any other edit

// withEdits adds the edits of a pool that replace no machine, and whether any edit is refused.
func (p *planner) withEdits(facts poolplan.Facts, pool verdict.Pool, compared size.Comparison) poolplan.Facts {
	r := pool.Rollout
	definition := verdict.DefinitionOf(r)
	parts := p.partsOf(r)
	if isWrittenInCluster(r) {
		judged := p.holds.topologies[definition]
		facts.Refused = (judged.Refused && judged.Stuck == "" || p.refused[definition]) && (facts.Size.Changes || facts.Version.Changes)
		facts.OnlyClusterRefused = r.Rolls == rollout.Refused && !facts.IsNew && len(r.Because) == 0 && !editsEntry(compared)
	} else {
		facts.Refused = slices.ContainsFunc(append(parts, definition), func(ref model.Reference) bool { return p.refused[ref] && p.edited.all[ref] })
		facts.Unevaluated = slices.ContainsFunc(append(parts, definition), func(ref model.Reference) bool {
			return p.edited.unevaluated[ref] && !p.mgmt.IsUnaffected(ref)
		})
	}
	if compared.Before.Object == nil || facts.Hosted {
		return facts
	}

	facts.IgnoredFields = shortPaths(lists.Map(r.IgnoredEdits, func(e provider.IgnoredEdit) string { return e.Path }))
	if r.How == gate.NewNodesOnly {
		for _, e := range pool.NodePool().Effects {
			if e.MayRoll {
				facts.NewMachineFields = append(facts.NewMachineFields, lists.Map(e.Edits, func(edit wording.Edit) string { return edit.Path })...)
			}
		}
	}
	if pool.IsNodePool() && (r.Rolls == rollout.No || r.How == gate.NewNodesOnly) {
		facts.NewMachineFields = append(facts.NewMachineFields, pool.NodePool().NewNodeFields...)
	}
	if r.Rolls == rollout.No {
		facts.NewMachineFields = append(facts.NewMachineFields, p.unappliedEdits(r, parts)...)
		facts.OtherFields = shortPaths(p.otherEdits(r, parts, compared))
	}
	facts.NewMachineFields = shortPaths(facts.NewMachineFields)
	return facts
}

func editsEntry(compared size.Comparison) bool {
	return manifest.Canonical(compared.Before.Entry) != manifest.Canonical(compared.After.Entry)
}

// partsOf returns the templates, the infrastructure and the bootstrap configuration of a standalone pool.
func (p *planner) partsOf(r *rollout.Rollout) []model.Reference {
	pool := p.mgmt.Latest(verdict.DefinitionOf(r))
	if r.Group == "" || pool == nil {
		return nil
	}
	return lists.Map(kinds.Parts(pool), func(part kinds.Part) model.Reference { return part.Reference })
}

// unappliedEdits names the edits of templates, Secrets and ConfigMaps that a machine reads only when it is created.
func (p *planner) unappliedEdits(r *rollout.Rollout, parts []model.Reference) []string {
	if len(p.unapplied) == 0 || r.Group == "" {
		return nil
	}
	var edits []string
	for _, ref := range append(parts, verdict.DefinitionOf(r)) {
		isCopiedToMachines := kinds.IsTemplate(ref.GroupKind) || strings.HasPrefix(ref.Group, "bootstrap.")
		if isCopiedToMachines && p.unapplied[ref] {
			edits = append(edits, p.editedPaths(ref, "spec")...)
		}
		if o := p.mgmt.Latest(ref); o != nil {
			edits = append(edits, p.editedContentOf(o)...)
		}
	}
	return edits
}

// editedContentOf names the edited Secrets and ConfigMaps from which a configuration makes bootstrap data.
func (p *planner) editedContentOf(config *model.Object) []string {
	return lists.FilterMap(provider.ContentReferencesOf(config), func(read provider.ContentReference) (string, bool) {
		ref := model.Reference{GroupKind: model.GroupKind{Kind: read.Kind}, Namespace: cmp.Or(read.Namespace, config.Namespace), Name: read.Name}
		old := p.mgmt.Base.Find(ref)
		if !p.unapplied[ref] || old == nil {
			return "", false
		}
		readsEdit := read.Key == "" || slices.Contains(kinds.EditedKeys(old, p.mgmt.Desired.Find(ref)), read.Key)
		return ref.Kind + " " + ref.Name, readsEdit
	})
}

// rowsOfUnjudgedReaders returns the rows of standalone pools whose new machines get an edit. A pool has no verdict if
// only its Secret is edited, or if the input has only its template.
func (p *planner) rowsOfUnjudgedReaders(hasVerdict map[model.Reference]bool, repeats repeatFinder) []poolplan.Row {
	if len(p.unapplied) == 0 || p.mgmt.Base == nil {
		return nil
	}
	return lists.FilterMap(p.mgmt.Base.All(), func(o *model.Object) (poolplan.Row, bool) {
		_, isGenerated := o.Label(wellknown.TopologyOwnedLabel)
		if !isPoolOrControlPlane(o.GroupKind()) || isGenerated || hasVerdict[o.Reference()] || !p.mgmt.Selects(o) {
			return poolplan.Row{}, false
		}
		r := &rollout.Rollout{Group: o.Group(), Kind: o.Kind, Namespace: o.Namespace, Name: o.Name, Cluster: o.Find("spec", "clusterName").Text(), Rolls: rollout.No}
		if p.mgmt.Scope.Ambiguous(o.Reference()) {
			r.Folder = p.mgmt.Scope.Folder
		}
		row, isTouched := p.rowOf(verdict.Of(r))
		row.LacksVerdict = true
		return row, isTouched && row.Has(poolplan.NewMachinesOnly) && !repeats.isRepeat(p.mgmt.Scope.Outcome(o.Reference()))
	})
}

// machineFields are the parts of a pool's own manifest that describe its machines.
var machineFields = []string{
	"spec.template", "spec.machineTemplate", "spec.kubeadmConfigSpec", "spec.agentConfig", "spec.serverConfig", "spec.controlPlaneConfig", "spec.k0sConfigSpec",
	"spec.platform", "spec.config", "spec.tuningConfig", "spec.nodeLabels", "spec.taints",
}

// otherEdits names the edited fields of a pool's machines, apart from those that have a column of their own.
func (p *planner) otherEdits(r *rollout.Rollout, parts []model.Reference, compared size.Comparison) []string {
	edits := lists.Map(r.Because, func(c rollout.Cause) string { return c.Path })
	definition := verdict.DefinitionOf(r)
	if entry := compared.After.Entry; isWrittenInCluster(r) && entry.Exists() && p.edited.all[definition] {
		for _, key := range []string{"class", "failureDomain", "failureDomains", "metadata.labels", "taints"} {
			// editedPaths misses a removed field, and one that is added with its parent.
			keys, old := strings.Split(key, "."), compared.Before.Entry
			isAddedOrRemoved := old.Exists() && hasContent(old.Find(keys...)) != hasContent(entry.Find(keys...))
			if isAddedOrRemoved || len(p.editedPaths(definition, entry.Path()+"."+key)) > 0 {
				edits = append(edits, key)
			}
		}
	} else if !isWrittenInCluster(r) {
		edits = append(edits, p.editedPaths(definition, machineFields...)...)
	}
	for _, ref := range parts {
		edits = append(edits, p.editedPaths(ref, "spec")...)
	}
	return slices.DeleteFunc(edits, func(path string) bool {
		return strings.HasSuffix(path, ".version") || slices.Contains(compared.LimitPaths, path) || setByConversion.MatchString(path)
	})
}

// setByConversion matches the fields of a reference that a cluster rewrites when it serves another API version.
var setByConversion = regexp.MustCompile(`Ref\.(apiVersion|namespace)$`)

func hasContent(v model.Value) bool {
	return v.Text() != "" || len(v.Items()) > 0 || len(model.Keys(v)) > 0
}

// editedPaths lists the changed fields of an object that are at or below some paths.
func (p *planner) editedPaths(ref model.Reference, below ...string) []string {
	if !p.edited.all[ref] {
		return nil
	}
	fields, isKnown := p.fields[ref]
	if old, changed := p.mgmt.Base.Find(ref), p.mgmt.Desired.Find(ref); !isKnown && old != nil && changed != nil {
		if old.APIVersion == changed.APIVersion { // Otherwise, a field may only have moved.
			fields = changedFields(old, changed)
		}
		p.fields[ref] = fields
	}
	return pathsBelow(fields, below...)
}

func pathsBelow(fields []field, below ...string) []string {
	return lists.FilterMap(fields, func(f field) (string, bool) {
		path := strings.TrimSuffix(strings.ReplaceAll(strings.Join(f.path, "."), ".*", "[]"), "[]")
		if f.new.Present() {
			path = f.new.Path()
		}
		return path, slices.ContainsFunc(below, func(parent string) bool {
			rest, found := strings.CutPrefix(path, parent)
			return found && (rest == "" || rest[0] == '.' || rest[0] == '[')
		})
	})
}

// belowListOrMap matches the end of a path from its first list, or from a map whose keys the user chooses.
var belowListOrMap = regexp.MustCompile(`\[.*|((?:[lL]abels|[aA]nnotations|[tT]ags|Args))\..*`)

// shortPaths leaves out the keys that say little alone, as in files[2].content.
func shortPaths(paths []string) []string {
	return lists.Distinct(lists.Map(paths, func(path string) string { return belowListOrMap.ReplaceAllString(path, "$1") }))
}
