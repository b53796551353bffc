package chart

import (
	"cmp"
	"fmt"
	"path"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"sync"

	"go.yaml.in/yaml/v3"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/kinds"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/poolspec"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render/helm"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render/partial"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// This file turns what depends on hidden values, on `lookup` and on capabilities into opaque
// fields of the objects that are rendered, and into gaps for those that are not.

// unsettled are the causes for which the rendered output is not even probable. A lookup also makes
// a field unknown whenever anything in the release changes: the cluster may have changed since the
// last upgrade, and the next one applies that.
const unsettled = partial.Lookup | partial.EncryptedBranch

type unknownMarker struct {
	*render.Recipe
	rel      *Release
	rendered *helm.Output
	// limits are those of the chart and its visible values.
	limits func() limits
	out    *render.Output
	// reaching are the unsettled causes that can reach a field that rolls.
	reaching partial.Causes
	// encrypted is true if an encrypted value can reach such a field.
	encrypted bool
	// effects identify the values of the fields that either of them reaches.
	effects []string
	// alternatives are the pools that hidden values may give in another form; see alternatives.go.
	alternatives map[string]*render.Object
}

func markUnknown(r *render.Recipe, rel *Release, c *helm.Chart, options helm.Release, rendered *helm.Output, out *render.Output) {
	u := &unknownMarker{Recipe: r, rel: rel, rendered: rendered, out: out}
	u.limits = sync.OnceValue(func() limits { return limitsOf(r.Graph, c, visibleTexts(rel, options)) })
	u.findAlternatives()
	for _, m := range rendered.Manifests {
		for _, d := range m.Documents {
			u.document(m.Template, d)
		}
	}
	if u.reaching.Has(unsettled) {
		gap := render.Gap{Reason: "a field that can replace machines " + u.reason(u.reaching), Cause: render.Latent, Extent: render.OnlyFields}
		u.advise(&gap, u.reaching)
		if !u.reaching.Has(partial.Lookup) && u.reaching.Has(partial.Encrypted|partial.Assumed) {
			gap.Missing = r.Unreadable()
		}
		if !u.reaching.Has(partial.Lookup) {
			gap.Effect = u.effect("branches")
		}
		out.Gaps = append(out.Gaps, gap)
	}
	// The approval of a pool holds only stand-ins, so it must not cover new ciphertext.
	if u.encrypted {
		digest := manifest.Hash(lists.Set(ciphertext.FindAllString(fmt.Sprint(options.Values), -1))...)
		out.Gaps = append(out.Gaps, render.Gap{
			Reason: "a field that can replace machines takes encrypted values", How: render.ReviewIt, MayBeUnrelated: true,
			Digest: digest, Effect: u.effect("values"), Cause: render.Latent, Extent: render.OnlyFields,
		})
	}
	if rendered.Undetermined != "" {
		gap := render.Gap{Reason: "it is unknown what depends on its hidden inputs: " + rendered.Undetermined, How: render.ReviewIt, MayBeUnrelated: true, Cause: render.Latent}
		if rel.ReadOverrides != nil {
			u.advise(&gap, partial.Causes{Sources: partial.Assumed})
		}
		gap = u.limits().bound(gap, hidingOf(r, rel, options))
		out.Gaps = append(out.Gaps, gap)
		out.Unbounded = out.Unbounded || gap.Extent != render.OnlyListed
	}
}

var ciphertext = regexp.MustCompile(`ENC\[[^\]]*\]`)

// effect is the Effect of one of the gaps for encrypted values.
func (u *unknownMarker) effect(gap string) string {
	return manifest.Hash(append(lists.Set(u.effects), gap)...)
}

func (u *unknownMarker) document(template string, d partial.Document) {
	if !d.Uncertain() {
		return
	}
	objects := u.objectsOf(template, d)
	for _, o := range objects {
		u.object(o, d)
	}
	if pool := u.poolOf(d); pool != nil {
		u.markAlternative(pool, template, d)
		return
	}
	if d.Text == "" || len(objects) == 0 || len(lists.Distinct(kindsOf(d))) > 1 || reachOf(d) == reachesByType {
		u.missing(template, d, allFields(d))
	}
}

func (u *unknownMarker) objectsOf(template string, d partial.Document) []*render.Object {
	if d.Text == "" {
		return nil
	}
	ofKind := lists.Filter(u.out.Objects, func(o *render.Object) bool {
		return o.Origin.Template == template && slices.ContainsFunc(d.Kinds, func(kind partial.Scalar) bool { return kind.Text == o.Kind })
	})
	if named := lists.Filter(ofKind, func(o *render.Object) bool { return o.Name == d.Name.Text }); len(named) > 0 {
		return named
	}
	return ofKind
}

func (u *unknownMarker) object(o *render.Object, d partial.Document) {
	u.out.Unbounded = u.out.Unbounded || kinds.MachineRelated(o.Object)
	var standIns [][]string
	for i, field := range append([]partial.Field{d.Guard}, d.Fields...) {
		at := manifest.Get(o.Value, field.Path)
		mark := render.Opaque{Field: fieldName(field.Path), Token: field.Token, Layout: field.Layout, Reason: u.reason(field.Causes), Computed: true, Guard: i == 0}
		mark.Remedy = u.valuesRemedy(field.Causes)
		mark.Unanswered = field.Causes.Has(partial.Lookup)
		if field.Causes.Has(partial.EncryptedBranch) {
			render.MarkConditional(&mark)
		}
		if field.Causes.Has(partial.Lookup) { // a chart keeps a random value by looking it up
			o.Opaque = slices.DeleteFunc(o.Opaque, func(old render.Opaque) bool { return old.Random && old.Field == mark.Field })
		} else if field.Causes.Sources == partial.Random {
			continue // markUnstable has seen that
		}
		if field.Causes.Sources == 0 {
			continue
		}
		// Pausing replaces nothing, and a chart may let hidden values tie it to any other value.
		if field.Causes.Sources == partial.Assumed && mark.Field == "spec.paused" {
			continue
		}
		// A name that differs between two stand-ins differs because of what is known.
		mark.Masked = field.StandIn && at.Present() && !at.IsMap() && !at.IsList() && !identifies(field.Path)
		mark.Assumed = !field.Causes.Has(^(partial.Assumed | partial.Capability)) && !mark.Masked
		if mark.Masked && kinds.Describes(o.GroupKind()) {
			standIns = append(standIns, field.Path)
		}
		if field.Causes.Has(unsettled|partial.Encrypted) && render.AffectsMachines(field.Path) && u.reachesMachines(o) {
			u.encrypted = u.encrypted || field.Causes.Has(partial.Encrypted)
			u.effects = append(u.effects, manifest.Hash(o.Kind, o.Namespace, o.Name, mark.Field, field.Token, field.Layout))
			if field.Causes.Has(unsettled) {
				u.reaching = u.reaching.With(field.Causes)
				mark.Token, mark.Layout = u.unsettledToken(o, field)
			}
		}
		if field.Causes.Has(unsettled) && render.AffectsMachines(field.Path) && render.MayBeInHouse(o.GroupKind()) {
			mark.Token = u.Digest()
		}
		o.Opaque = append(o.Opaque, mark)
	}
	if len(standIns) > 0 {
		o.Object = manifest.Edited(o.Object, func(root *yaml.Node) {
			for _, keys := range standIns {
				manifest.Set(root, keys, manifest.String(notKnown))
			}
		})
	}
	// The rules parse a version unless it is a variable.
	for _, keys := range standIns {
		if v := manifest.Get(o.Value, keys); keys[len(keys)-1] == "version" {
			o.Placeholders = append(slices.Clip(o.Placeholders), model.Placeholder{Use: model.Open, Text: notKnown, Field: v.Path(), Position: o.At(v)})
		}
	}
}

// unsettledToken identifies the value of a field with an unsettled cause. After a branch on an
// encrypted value, its own token does, but must stay out of what stored approvals hold. Those of a
// unit that takes values from the object hold the digest.
func (u *unknownMarker) unsettledToken(o *render.Object, field partial.Field) (token, layout string) {
	if field.Causes.Has(partial.Lookup) || manifest.ContentOf(o.GroupKind()) == manifest.Values {
		return u.Digest(), field.Layout
	}
	return "", field.Token + field.Layout
}

// notKnown replaces a stand-in before the rules see it. They do not validate ciphertext.
const notKnown = "ENC[not known]"

func identifies(field []string) bool {
	return len(field) > 0 && slices.Contains([]string{"apiVersion", "apiGroup", "kind", "name", "namespace", "clusterName"}, field[len(field)-1])
}

// reachesMachines reports whether a change of an object that a chart renders can replace machines.
func (u *unknownMarker) reachesMachines(o *render.Object) bool {
	switch gk := o.GroupKind(); {
	case manifest.DefinesUnit(gk):
		return deliversLocally(o)
	case manifest.ContentOf(gk) == manifest.Values:
		return u.readByMachines(o.Name)
	}
	return kinds.MachineRelated(o.Object) && kinds.RoleOf(o.GroupKind()) != kinds.Auxiliary
}

// deliversLocally reports whether a unit sends its objects to the management cluster. Any other
// is an add-on of a workload cluster.
func deliversLocally(unit *render.Object) bool {
	config := unit.Find("spec", "kubeConfig") // as a Giant Swarm App has it
	if poolspec.Text(config.Find("inCluster")) == "false" && config.Find("secret", "name").Text() != "" {
		return false
	}
	return render.DestinationOf(unit.Object) == ""
}

// readByMachines reports whether the content of a ConfigMap or Secret can replace machines.
// Cluster API never replaces any for that, but HyperShift and units may.
func (u *unknownMarker) readByMachines(name string) bool {
	showsClusterAPI := false
	for _, o := range u.out.Objects {
		localUnit := manifest.DefinesUnit(o.GroupKind()) && deliversLocally(o)
		reads := localUnit || o.Group() == kinds.HyperShift
		if reads && o.Mentions(name) {
			return true
		}
		showsClusterAPI = showsClusterAPI || kinds.Describes(o.GroupKind())
	}
	// A chart without machines may hold the configuration of another one's pool.
	return !showsClusterAPI && slices.ContainsFunc(u.out.Objects, func(o *render.Object) bool { return o.Name == name && holdsNodeConfig(o) })
}

func holdsNodeConfig(o *render.Object) bool {
	if o.GroupKind() != manifest.ConfigMap {
		return false
	}
	return o.Find("data", "config").Exists() || o.Find("data", "tuning").Exists()
}

// allFields joins the fields of a document that can replace machines.
func allFields(d partial.Document) partial.Field {
	all, tokens, layouts := d.Guard, []string{d.Guard.Token}, d.Guard.Layout
	for _, field := range d.Fields {
		if render.AffectsSpec(field.Path) {
			tokens, all.Causes = append(tokens, field.Token), all.Causes.With(field.Causes)
			layouts += field.Layout
		}
	}
	all.Token, all.Layout = manifest.Hash(tokens...), layouts
	return all
}

// reachByType decides about a document of which it is not known what it is.
func (u *unknownMarker) reachByType(d partial.Document) (r reach, assumption string) {
	causes := typeCauses(d)
	switch {
	case causes.Has(partial.Encrypted | partial.Lookup), u.limits().unbounded:
		return reachesMachines, ""
	case !causes.Has(partial.Assumed) && !d.Guard.Causes.Has(partial.Assumed) && len(d.Kinds) > 0:
		return reachesByName, "" // only visible text gives its type
	case u.rel.ReadOverrides != nil && u.limits().hasWorkloads:
		return reachesByName, noPoolInValues
	}
	return reachesMachines, ""
}

// missing records a document that other values may give, or give as another kind.
func (u *unknownMarker) missing(template string, d partial.Document, content partial.Field) {
	gap := render.Gap{Digest: content.Token, Cause: render.Latent}
	u.advise(&gap, content.Causes)
	// The approval of a chart without a definition holds this digest. What it hides are capabilities.
	if content.Layout != "" && (u.Definition() != nil || content.Causes.Has(^partial.Capability)) {
		gap.Digest = manifest.Hash(content.Token, content.Layout)
	}
	if u.rel.Source != nil {
		gap.Position = model.Position{File: template, Line: 1}
	}
	what, reach := "an object", reachOf(d)
	if len(d.Kinds) > 0 && !d.Kinds[0].Computed {
		what = "a " + d.Kinds[0].Text
	}
	gap.Reason = path.Base(template) + " may give " + what + " that is not rendered: it " + u.reason(content.Causes)
	if reach == reachesByType {
		reach, gap.Assumption = u.reachByType(d)
	}
	switch reach {
	case reachesNothing:
		return
	case reachesByName:
		gap.Extent, gap.Holds = render.OnlyListed, linksOf(d)
		if content.Causes.Has(unsettled) && slices.ContainsFunc(kindsOf(d), render.MayBeInHouse) {
			gap.Digest = u.Digest()
		}
	case reachesMachines:
		if content.Causes.Has(unsettled) {
			u.reaching = u.reaching.With(content.Causes)
			u.effects = append(u.effects, manifest.Hash(content.Token, content.Layout))
		}
	}
	u.out.Unbounded = u.out.Unbounded || gap.Extent != render.OnlyListed
	u.out.Gaps = append(u.out.Gaps, gap)
}

// fieldName writes a path as model.Value does. The whole document counts as its spec.
func fieldName(keys []string) string {
	var name strings.Builder
	for _, key := range keys {
		_, err := strconv.Atoi(key)
		switch {
		case err == nil, key == "-":
			name.WriteString("[" + key + "]")
		case key == "" || strings.ContainsAny(key, `.[]"`):
			name.WriteString("[" + strconv.Quote(key) + "]")
		default:
			name.WriteString("." + key)
		}
	}
	return cmp.Or(strings.TrimPrefix(name.String(), "."), "spec")
}

// reason completes a sentence about what has the causes.
func (u *unknownMarker) reason(causes partial.Causes) string {
	switch {
	case causes.Has(partial.Lookup):
		return "depends on a `lookup` of " + lists.Few(lists.Distinct(lists.Map(causes.Among(u.rendered.Unanswered), describeCall)), 3)
	case causes.Has(partial.Encrypted):
		return "depends on a value that is encrypted or not in the repository"
	case causes.Has(partial.Assumed):
		return "depends on values that an encrypted or missing source may override"
	case causes.Has(partial.Capability):
		return "depends on the version or the APIs of the cluster"
	}
	return "depends on a random value or the clock"
}

func (u *unknownMarker) advise(gap *render.Gap, causes partial.Causes) {
	gap.MayBeUnrelated = false

	commands := lists.Distinct(lists.Pick(causes.Among(u.rendered.Unanswered), supplyingCommand))
	switch {
	case len(commands) > 0:
		gap.How = "save the output of `" + strings.Join(commands, "` and `") + "`, and name it with --lookup"
	case causes.Sources == partial.Capability:
		gap.How = "describe the cluster with --kube-version and --api-versions, or use --base live"
	case u.valuesRemedy(causes) != "":
		gap.How = u.valuesRemedy(causes) + ", or review the change and approve it"
	default:
		gap.How = render.ReviewIt
		gap.MayBeUnrelated = true
	}
}

// valuesRemedy is empty unless a source of values that cannot be read is among the causes.
func (u *unknownMarker) valuesRemedy(causes partial.Causes) string {
	if !causes.Has(partial.Assumed) {
		return ""
	}
	return u.rel.ValuesRemedy
}
