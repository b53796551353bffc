package evaluate

import (
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/kinds"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/modulevars"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/provider"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/evaluate/internal/management"
)

// The Terraform provider applies a module as soon as a ConfigMap or Secret in its variablesFrom changes. The verdict of
// a plain MachinePool shows an edit of such a source. This file covers the rest: a source that is added or removed,
// and one that a TerraformCluster or the template of a ClusterClass reads.

// variableReader is an existing object that names a source of variables after the change.
type variableReader struct {
	*model.Object
	optional bool
}

// variableReaders indexes the readers in one management cluster.
type variableReaders struct {
	// bySource has no namespace in its keys, because a template is read in the namespace of each Cluster.
	bySource map[model.Reference][]variableReader
	// patchingClasses may name any source.
	patchingClasses []variableReader
}

func findVariableReaders(mgmt management.Cluster) variableReaders {
	readers := variableReaders{bySource: map[model.Reference][]variableReader{}}
	for _, old := range mgmt.Existing().All() {
		isClass := old.GroupKind() == model.ClusterClassKind
		if !isClass && !provider.AppliesVariables(old.Kind) {
			continue
		}
		if o := mgmt.Scope.Outcome(old.Reference()); o != nil && len(o.Desired) == 0 && o.MayBeDeleted() {
			continue // The gate judges that deletion.
		}
		latest := mgmt.Latest(old.Reference())
		if isClass && provider.PatchesVariableSources(latest) {
			readers.patchingClasses = append(readers.patchingClasses, variableReader{Object: latest})
		}
		for _, source := range provider.AppliedVariableSources(latest) {
			name := source.Holder("")
			readers.bySource[name] = append(readers.bySource[name], variableReader{latest, source.Optional})
		}
	}
	return readers
}

// of returns the readers of a ConfigMap or Secret, or of the Secret that the object makes.
func (r variableReaders) of(c *objectChange) []variableReader {
	var found []variableReader
	for _, o := range []*model.Object{c.old, c.new} { // An edit may rename the Secret of an ExternalSecret.
		if o == nil {
			continue
		}
		name := kinds.SecretOf(o)
		name.Namespace = ""
		found = append(found, lists.Filter(r.bySource[name], func(reader variableReader) bool {
			return reader.Namespace == o.Namespace || strings.HasSuffix(reader.Kind, "Template") && modulevars.HasLabel(o)
		})...)
		if modulevars.HasLabel(o) {
			found = append(found, r.patchingClasses...)
		}
	}
	return found
}

// accountForVariables sets the hazard of a change that gives a module other variables, unless verdicts show its effect.
func (f *objectExaminer) accountForVariables(c *objectChange, mgmt management.Cluster) {
	if c.hazard != "" || !slices.Contains(kinds.SecretAndConfigMapKinds, c.object().GroupKind()) {
		return
	}
	readers := f.variableReaders.Get(mgmt.Scope, func() variableReaders { return findVariableReaders(mgmt) }).of(c)
	readers = lists.Filter(readers, func(reader variableReader) bool { return changesVariables(c, reader, mgmt) })
	if len(readers) == 0 {
		return
	}

	lacksVerdict := func(reader variableReader) bool {
		return c.action != updated || c.coverage != verdictInput || kinds.RoleOf(reader.GroupKind()) != kinds.InfrastructurePool
	}
	i := slices.IndexFunc(readers, lacksVerdict)
	if i < 0 {
		c.renderedBy = "a MachinePool"
		return
	}
	takes := " takes"
	if readers[i].GroupKind() == model.ClusterClassKind {
		takes = " may take"
	}
	effect := "and the Terraform module decides whether the change replaces machines"
	if c.action == deleted && !readers[i].optional {
		effect = "and the provider does not apply the Terraform module while a required source is missing"
	}
	c.hazard = readers[i].Kind + " " + readers[i].Name + takes + " variables from this object, " + effect
	c.hazardousLabels = []string{provider.VariablesLabel()}
}

func changesVariables(c *objectChange, reader variableReader, mgmt management.Cluster) bool {
	switch c.action {
	case updated:
		return !c.comparesTwoDumps && (len(modulevars.Edits(c.old, c.new)) > 0 || c.mayChangeInvisibly() && c.base != clusterBase)
	case deleted:
		return !kinds.SecretOutlives(c.old) && (!reader.optional || !modulevars.IsEmpty(c.old))
	case created:
		if modulevars.IsEmpty(c.new) {
			return false
		}
		// A dump may lack the source, and a cluster is asked only for ConfigMaps. A required one may only be restored.
		wasRead := mgmt.Change.Live && c.new.GroupKind() == manifest.ConfigMap && modulevars.HasLabel(c.new) &&
			!slices.ContainsFunc(mgmt.Base.Problems(), func(p model.Problem) bool { return p.Kind == manifest.ConfigMap })
		return !mgmt.Change.BaseIsPlain() || wasRead && reader.optional
	default:
		return false
	}
}
