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

// Coverage says which digests of a unit cover an input.
type Coverage int

// The coverages. A new input is InDigest.
const (
	// InDigest makes the unit count as changed with the input, which may be secret.
	InDigest Coverage = iota
	// InApproval also makes the input a part of Unit.Approval. Users have stored those digests,
	// so a kind that is released takes no more such inputs: see Kind.Supplement.
	InApproval
	// OnlyInApproval is for what stored approvals hold, although it cannot change the output.
	OnlyInApproval
	// InCacheKey is for what changes the output but not its meaning, such as the paths in its positions.
	InCacheKey
	// Incidental is for what the unit is unlikely to read. If it changes, the unit is rendered to be sure.
	Incidental
)

// Record makes texts an input of the unit. The other methods that record an input call it.
func (r *Recipe) Record(in Coverage, texts ...string) {
	switch in {
	case InDigest:
		r.inDigest = append(r.inDigest, texts...)
	case InApproval:
		r.inApproval = append(r.inApproval, texts...)
	case OnlyInApproval:
		r.inApproval, r.onlyInApproval = append(r.inApproval, texts...), append(r.onlyInApproval, texts...)
	case InCacheKey:
		r.inCacheKey = append(r.inCacheKey, texts...)
	case Incidental:
		r.incidental += strings.Join(texts, "")
	}
}

// OutsideApproval plans a part that a released kind has gained. Its inputs are at most InDigest.
func OutsideApproval(r *Recipe, plan func()) {
	released := len(r.inApproval)
	plan()
	r.inDigest = append(r.inDigest, r.inApproval[released:]...)
	r.inApproval = r.inApproval[:released]
}

// Recorded returns the inputs so far that have a coverage.
func (r *Recipe) Recorded(in Coverage) []string {
	switch in {
	case InApproval:
		return slices.Clip(r.inApproval)
	case InCacheKey:
		return slices.Clip(r.inCacheKey)
	case Incidental:
		return []string{r.incidental}
	}
	return slices.Clip(r.inDigest)
}

// RecordAnswers puts the digest of the answers so far into that of the unit; see Recipe.Answer.
func (r *Recipe) RecordAnswers(answered string) {
	r.digest = r.planned
	if answered != "" {
		r.digest = manifest.Hash(r.planned, answered)
	}
}

// RecordField records a part of the definition, without some of its keys.
func (r *Recipe) RecordField(v model.Value, except ...string) {
	def := r.node.def
	if parts := r.Graph.withParsedValues(v, except); parts != nil {
		r.Record(OnlyInApproval, def.Public(v, except...))
		r.Record(InDigest, parts...)
		return
	}

	r.Record(InApproval, def.Public(v, except...))
	if len(def.Placeholders) > 0 {
		r.Record(InDigest, manifest.Canonical(v, except...))
	}
}

// Read records files of a source that the unit delivers.
func (r *Recipe) Read(s *Source, names ...string) { r.ReadAs((*revision.Tree).ID, s, names) }

// ReadAs is Read for files that count as changed only if their id does.
func (r *Recipe) ReadAs(id func(*revision.Tree, string) string, s *Source, names []string) {
	r.recordFiles(id, s, names)
	r.ListFiles(s, names, names)
}

// Consult is Read for files that remain manifests of their own, and so still get verdicts.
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
		r.claims = append(r.claims, delivered...)
	}
	if s.Label == "" {
		r.inputs = append(r.inputs, read...)
	}
}

// Inputs lists the files of the revision that the unit reads.
func (r *Recipe) Inputs() []string { return r.inputs }

// Supplements has a digest for each input that Approval leaves out, by a name for the user.
// Approval cannot take them in: users have stored it, and a hook does not see them all.
func (u *Unit) Supplements() map[string]string {
	out := map[string]string{}
	maps.Copy(out, u.Unmodeled)
	n := u.node
	if n == nil || n.def == nil {
		return out
	}
	if supplement := n.Graph.Planner.Kind(n.def.GroupKind()).Supplement; supplement != nil {
		supplement(n.Recipe, out)
	}
	return out
}

// IsApproval keeps an approval from changing the digest that it approves.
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

// Scheduling are fields of Flux objects that say when and how something is applied, and
// not what.
var Scheduling = []string{
	"interval", "retryInterval", "refreshInterval", "timeout", "suspend", "dependsOn", "wait", "healthChecks", "healthCheckExprs", "serviceAccountName",
	"prune", "force", "deletionPolicy", "ignore", "decryption", "secretRef", "waitStrategy",
	"install", "upgrade", "rollback", "uninstall", "test", "maxHistory", "driftDetection", "persistentClient",
}

// Configures reports whether a file near an unrendered unit may change its output.
// Documentation and hidden files do not.
func Configures(name string) bool {
	base := path.Base(name)
	switch {
	case base == ".helmignore", strings.HasPrefix(base, ".argocd-source"):
		return true
	case strings.HasPrefix(base, "."), strings.HasPrefix(name, ".git"):
		return false
	case strings.HasPrefix(base, "README"), base == "LICENSE", base == "NOTES.txt":
		return false
	case slices.Contains([]string{".md", ".png", ".svg", ".jpg"}, path.Ext(name)):
		return false
	}
	return !strings.Contains(name, "rollout-approvals/")
}

// MayRead reports whether a file may change the output of a unit. Documentation does not.
func MayRead(name string) bool { return Configures(name) || path.Base(name) == ".sourceignore" }
