package render

import (
	"maps"
	"path"
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/revision"
)

// Coverage says which digests of a unit (something rendered as a whole) include an input. A unit has
// three: a digest that detects changes, an approval digest that users commit to accept a change, and a
// cache key under which revisions share its output.
type Coverage int

// The coverages. Use InChangeDigest for a new input.
const (
	// InChangeDigest makes the unit count as changed when the input changes. The input may be secret.
	InChangeDigest Coverage = iota
	// InApprovalDigest also makes the input a part of Unit.Approval. A new input of this coverage would
	// invalidate the approvals that users have stored: use Kind.Supplement for that.
	InApprovalDigest
	// OnlyInApprovalDigest is for what stored approvals hold, although it cannot change the output.
	OnlyInApprovalDigest
	// InCacheKey is for what changes the output but not its meaning, such as the paths in its positions.
	InCacheKey
	// Incidental is for what the unit is unlikely to read. If it changes, the unit is rendered to be sure.
	Incidental
)

// Record makes texts an input of the unit. The other methods that record an input call it.
func (r *Recipe) Record(coverage Coverage, texts ...string) {
	switch coverage {
	case InChangeDigest:
		r.inDigest = append(r.inDigest, texts...)
	case InApprovalDigest:
		r.inApproval = append(r.inApproval, texts...)
	case OnlyInApprovalDigest:
		r.inApproval = append(r.inApproval, texts...)
		r.onlyInApproval = append(r.onlyInApproval, texts...)
	case InCacheKey:
		r.inCacheKey = append(r.inCacheKey, texts...)
	case Incidental:
		r.incidental += strings.Join(texts, "")
	}
}

// OutsideApproval runs plan, and turns the InApprovalDigest inputs that it records into InChangeDigest inputs. New
// features use it so that stored approvals stay valid.
func OutsideApproval(r *Recipe, plan func()) {
	countBefore := len(r.inApproval)
	plan()
	r.inDigest = append(r.inDigest, r.inApproval[countBefore:]...)
	r.inApproval = r.inApproval[:countBefore]
}

// Recorded returns the inputs that have been recorded with a coverage so far.
func (r *Recipe) Recorded(coverage Coverage) []string {
	switch coverage {
	case InApprovalDigest:
		return slices.Clip(r.inApproval)
	case InCacheKey:
		return slices.Clip(r.inCacheKey)
	case Incidental:
		return []string{r.incidental}
	}
	return slices.Clip(r.inDigest)
}

// RecordAnswers adds the digest of the `lookup` results so far to the unit's digest; see Recipe.Answer.
func (r *Recipe) RecordAnswers(answered string) {
	r.digest = r.plannedDigest
	if answered != "" {
		r.digest = manifest.Hash(r.plannedDigest, answered)
	}
}

// RecordField records a part of the unit's Flux or Argo CD object, without some of its keys. The
// approval digest gets it with secret values left out, while the digest that detects changes sees those too.
func (r *Recipe) RecordField(v model.Value, except ...string) {
	def := r.node.definition
	// Inline values are compared by their parsed content, but stored approvals hold their original text.
	if parts := r.Graph.digestPartsWithValues(v, except); parts != nil {
		r.Record(OnlyInApprovalDigest, def.Public(v, except...))
		r.Record(InChangeDigest, parts...)
		return
	}

	r.Record(InApprovalDigest, def.Public(v, except...))
	if len(def.Placeholders) > 0 {
		r.Record(InChangeDigest, manifest.Canonical(v, except...))
	}
}

// Read records files of a source that the unit delivers.
func (r *Recipe) Read(s *Source, names ...string) { r.ReadAs((*revision.Tree).ID, s, names) }

// ReadAs is Read with a function that computes the digest by which a file counts as changed.
func (r *Recipe) ReadAs(id func(*revision.Tree, string) string, s *Source, names []string) {
	r.recordFiles(id, s, names)
	r.ListFiles(s, names, names)
}

// Consult is Read for files that the unit does not deliver. They are still checked as manifests.
func (r *Recipe) Consult(s *Source, names ...string) {
	r.recordFiles((*revision.Tree).ID, s, names)
	r.ListFiles(s, names, nil)
}

func (r *Recipe) recordFiles(id func(*revision.Tree, string) string, s *Source, names []string) {
	r.inApproval = slices.Grow(r.inApproval, 2*len(names))
	r.inCacheKey = slices.Grow(r.inCacheKey, 2*len(names))
	for _, name := range names {
		if !r.Graph.IsApproval(s.Tree, name) {
			r.Record(s.Coverage(), path.Base(name), id(s.Tree, name))
		}
		r.Record(InCacheKey, name, s.Tree.ID(name))
	}
}

// ListFiles names files whose content has been recorded, for Unit.Inputs and Unit.Delivers.
func (r *Recipe) ListFiles(s *Source, read, delivered []string) {
	if s.Own {
		r.deliveredFiles = append(r.deliveredFiles, delivered...)
	}
	if s.Label == "" {
		r.inputs = append(r.inputs, read...)
	}
}

// Inputs lists the files of the revision that the unit reads.
func (r *Recipe) Inputs() []string { return r.inputs }

// Supplements returns a digest for each input that Approval leaves out, keyed by a name for the user.
// Approval cannot include them: users have stored it, and a preflight does not see them all.
func (u *Unit) Supplements() map[string]string {
	out := map[string]string{}
	maps.Copy(out, u.Unmodeled)
	n := u.node
	if n == nil || n.definition == nil {
		return out
	}
	if supplement := n.Graph.Planner.Kind(n.definition.GroupKind()).Supplement; supplement != nil {
		supplement(n.Recipe, out)
	}
	return out
}

// IsApproval reports whether a file holds only approval ConfigMaps. Such files stay out of digests, or
// an approval would change the digest that it approves.
func (g *Graph) IsApproval(t *revision.Tree, name string) bool {
	if !strings.Contains(name, "approval") {
		return false
	}
	objects := g.store.File(t, name).Objects
	return len(objects) > 0 && !slices.ContainsFunc(objects, func(o *model.Object) bool {
		_, ok := o.Label(manifest.ApprovalLabel)
		return !ok || o.GroupKind() != manifest.ConfigMap
	})
}

// FluxSchedulingFields are the fields of Flux objects that say when and how to apply, and not what.
var FluxSchedulingFields = []string{
	"interval", "retryInterval", "refreshInterval", "timeout", "suspend", "dependsOn", "wait", "healthChecks", "healthCheckExprs", "serviceAccountName",
	"prune", "force", "deletionPolicy", "ignore", "decryption", "secretRef", "waitStrategy",
	"install", "upgrade", "rollback", "uninstall", "test", "maxHistory", "driftDetection", "persistentClient",
}

// MayAffectOutput reports whether a file near an unrendered unit may change its output.
// Documentation and hidden files do not.
func MayAffectOutput(name string) bool {
	fileName := path.Base(name)
	switch {
	case fileName == ".helmignore", strings.HasPrefix(fileName, ".argocd-source"):
		return true
	case strings.HasPrefix(fileName, "."), strings.HasPrefix(name, ".git"):
		return false
	case strings.HasPrefix(fileName, "README"), fileName == "LICENSE", fileName == "NOTES.txt":
		return false
	case slices.Contains([]string{".md", ".png", ".svg", ".jpg"}, path.Ext(name)):
		return false
	}
	return !strings.Contains(name, "rollout-approvals/")
}

// MayRead is MayAffectOutput, but also true for Flux's .sourceignore.
func MayRead(name string) bool { return MayAffectOutput(name) || path.Base(name) == ".sourceignore" }
