package rules

import (
	"cmp"
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout/internal/compare"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout/internal/sample"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/kinds"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/ownership"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/wording"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

var missingSecret = Rule{Meta: model.Meta{
	ID: "rollout/missing-secret", Severity: model.Error, Assumes: model.AssumesState, IfStanding: model.WarnsUnlessRolled,
	Title: "The bootstrap configuration reads a Secret, ConfigMap or key that is missing",
	Why: "The bootstrap provider reads the referenced Secrets and ConfigMaps each time it prepares a new machine. " +
		"If one of them is deleted or lacks the referenced key, the existing machines keep running, but the pool cannot scale up or replace any machine. " +
		"The Terraform provider likewise applies no module while a source in `variablesFrom` is missing or lacks the label `captf.io/variables=true`, unless the source is optional. " +
		"Its pools then get no new join token. " +
		"Removing the pull secret of a HostedCluster stops its NodePools too, and gets a warning. " +
		"A SealedSecret or ExternalSecret counts as the Secret that it creates. " +
		"If your manifests contain the Secret neither before nor after the change, the rule reports nothing, because something else may create that Secret.",
	Fix:    "Keep the Secret and its key until no pool reads them, or correct the reference in the bootstrap configuration.",
	Source: "the bootstrap controllers of kubeadm, RKE2, k3s, k0smotron and EKS, and the controllers of the Terraform provider",
	Fails:  sample.Update([]string{exampleControlPlaneWithFile, exampleMirrorSecret("config")}, []string{exampleControlPlaneWithFile, exampleMirrorSecret("hosts")}),
	Passes: sample.Update([]string{exampleControlPlaneWithFile, exampleMirrorSecret("hosts")}, []string{exampleControlPlaneWithFile, exampleMirrorSecret("hosts")}),
}, Check: func(change *compare.Change, out *model.Sink) {
	s := secretsCheck{change: change, before: secretsAndConfigMapsIn(change.Before), after: secretsAndConfigMapsIn(change.After), referencesOf: oncePerSpec(contentReferences)}
	if len(s.before)+len(s.after) == 0 {
		return
	}

	s.reportLostVariables(out)

	var removed []missingContent
	for p := range change.AffectedPools() {
		for _, found := range s.findMissing(p) {
			if found.removedByChange {
				removed = append(removed, found)
			} else {
				out.Report(s.alreadyMissingFinding(found))
			}
		}
	}

	// Pools that the change does not touch may read the removed content too.
	if s.removesAnything() {
		inAnyNamespace := func(string) bool { return true }
		for p := range change.OtherPools(inAnyNamespace) {
			removed = append(removed, lists.Filter(s.findMissing(p), func(found missingContent) bool { return found.removedByChange })...)
		}
	}

	// Report each removed Secret or key once, with all the pools that read it.
	for _, readers := range lists.GroupBy(removed, func(found missingContent) contentRef { return found.contentRef }) {
		if s.isSelected(readers) {
			out.Report(s.removalFinding(readers))
		}
	}
}}

var exampleControlPlaneWithFile = sample.ControlPlane{Config: "{files: [{path: /etc/mirror.toml, contentFrom: {secret: {name: mirror, key: hosts}}}]}"}.YAML()

func exampleMirrorSecret(key string) string {
	return model.ExampleObject("v1", "Secret", "mirror", "stringData:\n  "+key+": registry.example.com\n")
}

// manifestOf returns the object that loses a key, or its old version if it is deleted.
func (s secretsCheck) manifestOf(lost contentRef) *model.Object {
	return cmp.Or(s.after[lost.Reference].object, s.before[lost.Reference].object)
}

// isSelected reports whether the user's filters select the removed content, or a pool that reads it.
func (s secretsCheck) isSelected(readers []missingContent) bool {
	return s.change.Selects(s.manifestOf(readers[0].contentRef)) ||
		slices.ContainsFunc(readers, func(r missingContent) bool { return s.change.Selects(r.pool.Object) })
}

// removalFinding reports one removed Secret, ConfigMap or key. readers has an item for each pool that reads it.
func (s secretsCheck) removalFinding(readers []missingContent) model.Finding {
	lost := readers[0].contentRef
	o := s.manifestOf(lost)
	names := lists.Map(readers, func(r missingContent) string { return shortPoolName(r.pool) })
	slices.Sort(names)

	f := model.Finding{
		Message: "the change removes " + lost.String() + ", which the bootstrap configuration of " + abbreviateList(names) + " reads, so no new machine could be created",
		Object:  o.Ref(), Subject: lost.key, Position: o.At(o.Get("metadata", "name")),
	}
	if source := readers[0].pool.After().Bootstrap.Manifest; source != nil {
		f.Related = []model.Related{{Subject: source.Kind + "/" + source.Name, Position: source.At(source.Follow(readers[0].field)), Message: "the reference"}}
	}

	// If the old state is a live Secret, others may have written the key, and applying a manifest keeps it.
	keyOfLiveObject := lost.key != "" && ownership.IsFromCluster(s.before[lost.Reference].object)
	isSealedOrExternalSecret := kinds.MakesSecret(o.GroupKind())
	keyMayStay := keyOfLiveObject && !isSealedOrExternalSecret
	// An external patch may remove the reference.
	certainlyRead := slices.ContainsFunc(readers, func(r missingContent) bool { return !r.pool.HasExternalPatches() })
	if keyMayStay || !certainlyRead {
		f.Severity = model.Warning
	}
	return f
}

// alreadyMissingFinding reports a pool that reads a key which was already missing before the change.
// That is an error if the change adds the reference, and otherwise a warning.
func (s secretsCheck) alreadyMissingFinding(found missingContent) model.Finding {
	p := found.pool
	data := s.after[found.Reference]
	keys := slices.Sorted(slices.Values(data.keys))

	message := "new machines of " + p.Title() + " cannot be created: the bootstrap configuration reads " + found.String() + ", but the " + found.Kind + " has only these keys: " + abbreviateList(keys)
	f := p.Finding(cmp.Or(p.Entry(), p.Object.Get("spec")), message)
	f.Subject = strings.TrimSpace(f.Subject + " " + found.Name + "/" + found.key)
	f.Related = []model.Related{{Subject: data.object.Kind + "/" + data.object.Name, Position: data.object.At(data.object.Get("metadata", "name")), Message: "lacks the key"}}

	if source := p.After().Bootstrap.Manifest; source != nil {
		at := source.Follow(found.field)
		f.Position = source.At(at)
		if source == p.Object {
			f.Field = at.Path()
		}
	}

	if !s.changeAddsReference(found) {
		f.Severity = model.Warning
	}
	return f
}

// changeAddsReference reports whether it is certain that the change makes the pool read a missing key.
func (s secretsCheck) changeAddsReference(found missingContent) bool {
	p := found.pool
	before := p.Before()
	switch {
	case p.HasExternalPatches():
		return false // A runtime extension may remove the reference.
	case p.IsCreated():
		return true
	case !before.Bootstrap.Known(), before.IncompleteClass:
		return false // The old configuration may have had it too.
	}

	for _, ref := range s.referencesOf(before) {
		if contentOf(p, before, ref) == found.contentRef {
			return false
		}
	}
	return true
}

// shortPoolName is NAMESPACE/NAME, or CLUSTER/ENTRY for a pool in a topology.
func shortPoolName(p compare.Pool) string {
	if p.InTopology() {
		return wording.Pool(p.Cluster, p.Label())
	}
	return p.Namespace + "/" + p.Name
}
