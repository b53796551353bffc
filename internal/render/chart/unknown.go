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
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/wellknown"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/wording"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render/helm"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render/partial"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// This file records what depends on hidden (unreadable) values, on `lookup` and on capabilities.
// Package partial renders a chart with a stand-in for each unknown value, and reports the causes of
// each affected field. Such a field gets a mark (render.Opaque), whose token changes when the field's
// inputs do. An object that may exist but was not rendered becomes a gap, which needs an approval if
// its digest changes.

// unpredictable are the causes for which the rendered output is not even probable: a `lookup`, or a
// branch on an encrypted value. A `lookup` also makes a field unknown whenever anything in the release
// changes: the cluster may have changed since the last upgrade, and the next one applies that.
const unpredictable = partial.Lookup | partial.EncryptedBranch

// unknownMarker marks what depends on unknown inputs in the output of one release.
type unknownMarker struct {
	*render.Recipe
	rel      *Release
	rendered *helm.Output
	bounds   func() outputBounds
	out      *render.Output
	// rolloutCauses are the unpredictable causes that affect a field that can replace machines.
	rolloutCauses partial.Causes
	// encryptedMayRoll is true if an encrypted value affects such a field.
	encryptedMayRoll bool
	// effectDigests identify the values of those fields.
	effectDigests []string
	// alternatives are the pools that hidden values may give in another form; see alternatives.go.
	alternatives map[string]*render.Object
}

// markUnknown marks the unknown fields in out, and adds a gap for each way in which they may roll a pool.
func markUnknown(r *render.Recipe, rel *Release, c *helm.Chart, options helm.Release, rendered *helm.Output, out *render.Output) {
	u := &unknownMarker{Recipe: r, rel: rel, rendered: rendered, out: out}
	u.bounds = sync.OnceValue(func() outputBounds { return boundsOf(r.Graph, c, visibleTexts(rel, options)) })
	u.indexAlternatives()
	for _, m := range rendered.Manifests {
		for _, d := range m.Documents {
			u.markDocument(m.Template, d)
		}
	}
	if u.rolloutCauses.Has(unpredictable) {
		gap := render.Gap{
			Reason: "a field that can replace machines " + u.reason(u.rolloutCauses).String(),
			Cause:  render.MattersIfChanged,
			Bounds: render.Bounds{Extent: render.OnlyFields},
		}
		gap.Advice = u.advice(u.rolloutCauses)
		if !u.rolloutCauses.Has(partial.Lookup) && u.rolloutCauses.Has(partial.Encrypted|partial.Assumed) {
			gap.Detail = r.Unreadable()
		}
		if !u.rolloutCauses.Has(partial.Lookup) {
			gap.Digests.Effect = u.effectDigest("branches")
		}
		out.Gaps = append(out.Gaps, gap)
	}
	// A pool's approval covers only stand-ins, so new ciphertext needs a gap of its own.
	if u.encryptedMayRoll {
		digest := manifest.Hash(lists.SortedUnique(ciphertext.FindAllString(fmt.Sprint(options.Values), -1))...)
		gap := render.ReviewGap("a field that can replace machines depends on encrypted values")
		gap.Digests.Inputs = digest
		gap.Digests.Effect = u.effectDigest("values")
		gap.Extent = render.OnlyFields
		out.Gaps = append(out.Gaps, gap)
	}
	if rendered.Undetermined != "" { // the partial evaluation gave up, for this reason
		gap := render.ReviewGap("it is unknown which fields depend on the inputs that cannot be read: " + rendered.Undetermined)
		if rel.ReadOverrides != nil {
			gap.Advice = u.advice(partial.Causes{Sources: partial.Assumed})
		}
		gap.Bounds = u.bounds().gapBounds(hiddenInputsOf(r, rel, options))
		out.Gaps = append(out.Gaps, gap)
		out.Unbounded = out.Unbounded || gap.Extent != render.OnlyListed
	}
}

var ciphertext = regexp.MustCompile(`ENC\[[^\]]*\]`)

// effectDigest returns a digest of the unknown fields that can replace machines. label tells gaps apart.
func (u *unknownMarker) effectDigest(label string) string {
	return manifest.Hash(append(lists.SortedUnique(u.effectDigests), label)...)
}

// markDocument marks the objects rendered from d, and adds a gap if d may also give other objects.
func (u *unknownMarker) markDocument(template string, d partial.Document) {
	if !d.Uncertain() {
		return
	}
	objects := u.objectsOf(template, d)
	for _, o := range objects {
		u.markObject(o, d)
	}
	if pool := u.renderedPoolFor(d); pool != nil {
		u.markAlternative(pool, template, d)
		return
	}
	isUnrendered := d.Text == "" || len(objects) == 0
	if isUnrendered || len(lists.Distinct(kindsOf(d))) > 1 || impactOf(d) == impactByType {
		u.addUnrenderedGap(template, d, combinedFields(d))
	}
}

// objectsOf finds the rendered objects of a document: by template and kind, and by name if one matches.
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

// markObject adds an opaque field for each field of d that has an unknown cause, and masks the stand-ins.
func (u *unknownMarker) markObject(o *render.Object, d partial.Document) {
	u.out.Unbounded = u.out.Unbounded || kinds.MachineRelated(o.Object)
	object := objectFacts{
		kind:               o.GroupKind(),
		value:              o.Value,
		changeDigest:       u.StepState.ChangeDigest(),
		mayReplaceMachines: func() bool { return u.mayReplaceMachines(o) },
	}

	var maskedPaths [][]string
	for i, field := range append([]partial.Field{d.Guard}, d.Fields...) {
		class, isUnknown := classifyField(field, object)
		if !isUnknown {
			continue
		}

		mark := class.mark
		mark.Guard = i == 0 // d.Guard stands for the conditions under which the object exists
		mark.Reason = u.reason(field.Causes)
		mark.Remedy = u.valuesRemedy(field.Causes)
		if mark.Unanswered {
			// A chart may keep a random value stable by looking it up, so the `lookup` is the real cause.
			o.Opaque = slices.DeleteFunc(o.Opaque, func(old render.Opaque) bool { return old.Random && old.Field == mark.Field })
		}
		o.Opaque = append(o.Opaque, mark)

		if class.mayRoll {
			u.notePossibleRollout(o, field)
		}
		if class.needsMask {
			maskedPaths = append(maskedPaths, field.Path)
		}
	}
	maskStandIns(o, maskedPaths)
}

// notePossibleRollout collects an unknown field that can replace machines, for the gaps that markUnknown adds.
func (u *unknownMarker) notePossibleRollout(o *render.Object, field partial.Field) {
	u.effectDigests = append(u.effectDigests, manifest.Hash(o.Kind, o.Namespace, o.Name, fieldName(field.Path), field.Token, field.Layout))
	if field.Causes.Has(partial.Encrypted) {
		u.encryptedMayRoll = true
	}
	if field.Causes.Has(unpredictable) {
		u.rolloutCauses = u.rolloutCauses.With(field.Causes)
	}
}

// maskStandIns replaces the values at some paths of an object by notKnown.
func maskStandIns(o *render.Object, maskedPaths [][]string) {
	if len(maskedPaths) == 0 {
		return
	}
	o.Object = manifest.EditedCopy(o.Object, func(root *yaml.Node) {
		for _, keys := range maskedPaths {
			manifest.SetAt(root, keys, manifest.StringNode(notKnown))
		}
	})

	// The rules would parse the masked text as a version, unless it is marked as a variable.
	for _, keys := range maskedPaths {
		if v := manifest.ValueAt(o.Value, keys); keys[len(keys)-1] == "version" {
			o.Placeholders = append(slices.Clip(o.Placeholders), model.Placeholder{Use: model.Unsubstituted, Text: notKnown, Field: v.Path(), Position: o.At(v)})
		}
	}
}

// notKnown replaces a stand-in before the rules see it. It looks like ciphertext, which they do not
// validate.
const notKnown = "ENC[not known]"

func isIdentifyingField(field []string) bool {
	return len(field) > 0 && slices.Contains([]string{"apiVersion", "apiGroup", "kind", "name", "namespace", "clusterName"}, field[len(field)-1])
}

// mayReplaceMachines reports whether a change of an object that a chart renders can replace machines.
func (u *unknownMarker) mayReplaceMachines(o *render.Object) bool {
	switch gk := o.GroupKind(); {
	case manifest.DefinesUnit(gk):
		return deliversLocally(o)
	case manifest.ContentOf(gk) == manifest.Values:
		return u.isReadByMachines(o.Name)
	}
	return kinds.MachineRelated(o.Object) && kinds.RoleOf(o.GroupKind()) != kinds.Auxiliary
}

// deliversLocally reports whether a unit delivers to the management cluster, and not to a workload cluster.
func deliversLocally(unit *render.Object) bool {
	config := unit.Find("spec", "kubeConfig") // as a Giant Swarm App has it
	if poolspec.Text(config.Find("inCluster")) == "false" && config.Find("secret", "name").Text() != "" {
		return false
	}
	return render.DestinationOf(unit.Object) == ""
}

// isReadByMachines reports whether the content of a ConfigMap or Secret can replace machines.
// Cluster API never replaces any for that, but HyperShift and units may.
func (u *unknownMarker) isReadByMachines(name string) bool {
	showsClusterAPI := false
	for _, o := range u.out.Objects {
		localUnit := manifest.DefinesUnit(o.GroupKind()) && deliversLocally(o)
		reads := localUnit || o.Group() == wellknown.HyperShiftGroup
		if reads && o.Mentions(name) {
			return true
		}
		showsClusterAPI = showsClusterAPI || kinds.DescribesMachines(o.GroupKind())
	}
	// A chart without machines may hold the configuration of a NodePool from another chart.
	return !showsClusterAPI && slices.ContainsFunc(u.out.Objects, func(o *render.Object) bool { return o.Name == name && holdsNodeConfig(o) })
}

func holdsNodeConfig(o *render.Object) bool {
	if o.GroupKind() != manifest.ConfigMap {
		return false
	}
	return o.Find("data", "config").Exists() || o.Find("data", "tuning").Exists()
}

// combinedFields joins the fields of a document that can replace machines.
func combinedFields(d partial.Document) partial.Field {
	all := d.Guard
	tokens := []string{d.Guard.Token}
	layouts := d.Guard.Layout
	for _, field := range d.Fields {
		if render.AffectsSpec(field.Path) {
			tokens = append(tokens, field.Token)
			all.Causes = all.Causes.With(field.Causes)
			layouts += field.Layout
		}
	}
	all.Token, all.Layout = manifest.Hash(tokens...), layouts
	return all
}

// impactOfUnknownType estimates the impact of a document whose apiVersion or kind is unknown.
func (u *unknownMarker) impactOfUnknownType(d partial.Document) (r impact, assumption string) {
	causes := typeCauses(d)
	switch {
	case causes.Has(partial.Encrypted | partial.Lookup), u.bounds().unbounded:
		return impactOnMachines, ""
	case !causes.Has(partial.Assumed) && !d.Guard.Causes.Has(partial.Assumed) && len(d.Kinds) > 0:
		return impactByName, "" // only visible text gives its type
	case u.rel.ReadOverrides != nil && u.bounds().hasWorkloads:
		return impactByName, noPoolInValues
	}
	return impactOnMachines, ""
}

// addUnrenderedGap adds a gap for a document that other values may produce, or produce with another kind.
func (u *unknownMarker) addUnrenderedGap(template string, d partial.Document, content partial.Field) {
	gap := render.Gap{Digests: render.GapDigests{Inputs: content.Token}, Cause: render.MattersIfChanged}
	gap.Advice = u.advice(content.Causes)
	// Stored approvals of a standalone chart hold this digest without the layout, if only capabilities
	// are unknown.
	if content.Layout != "" && (u.Definition() != nil || content.Causes.Has(^partial.Capability)) {
		gap.Digests.Inputs = manifest.Hash(content.Token, content.Layout)
	}
	if u.rel.Source != nil {
		gap.Position = model.Position{File: template, Line: 1}
	}
	documentImpact := impactOf(d)
	what := "an object"
	if len(d.Kinds) > 0 && !d.Kinds[0].Computed {
		what = "a " + d.Kinds[0].Text
	}
	gap.Reason = path.Base(template) + " may produce " + what + " that was not rendered, because the template " + u.reason(content.Causes).String()
	if documentImpact == impactByType {
		documentImpact, gap.Assumption = u.impactOfUnknownType(d)
	}
	switch documentImpact {
	case noImpact:
		return
	case impactByName:
		gap.Extent, gap.Listed = render.OnlyListed, linksOf(d)
		if content.Causes.Has(unpredictable) && slices.ContainsFunc(kindsOf(d), render.IsUnknownCustomKind) {
			gap.Digests.Inputs = u.StepState.ChangeDigest()
		}
	case impactOnMachines:
		if content.Causes.Has(unpredictable) {
			u.rolloutCauses = u.rolloutCauses.With(content.Causes)
			u.effectDigests = append(u.effectDigests, manifest.Hash(content.Token, content.Layout))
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

// reason words the causes as the end of a sentence about a field.
func (u *unknownMarker) reason(causes partial.Causes) wording.Reason {
	switch {
	case causes.Has(partial.Lookup):
		return dependsOnLookup.With(describeCalls(causes.CallsIn(u.rendered.Unanswered)))
	case causes.Has(partial.Encrypted):
		return dependsOnHiddenValue
	case causes.Has(partial.Assumed):
		return dependsOnAssumedValues
	case causes.Has(partial.Capability):
		return dependsOnCapabilities
	}
	return dependsOnChance
}

// advice says how the user can supply the unknown inputs, or else asks for a review.
func (u *unknownMarker) advice(causes partial.Causes) render.Advice {
	commands := lists.Distinct(lists.FilterMap(causes.CallsIn(u.rendered.Unanswered), kubectlCommandFor))
	switch {
	case len(commands) > 0:
		return render.Advice{Remedy: "save the output of `" + strings.Join(commands, "` and `") + "` to a file, and pass that file with --lookup"}
	case causes.Sources == partial.Capability:
		return render.Advice{Remedy: "describe the cluster with --kube-version and --api-versions, or use --base live"}
	case u.valuesRemedy(causes) != "":
		return render.Advice{Remedy: u.valuesRemedy(causes) + ", or review the change and approve it"}
	}
	return render.Advice{Remedy: render.ReviewIt, MayBeUnrelated: true}
}

// valuesRemedy is empty unless a source of values that cannot be read is among the causes.
func (u *unknownMarker) valuesRemedy(causes partial.Causes) string {
	if !causes.Has(partial.Assumed) {
		return ""
	}
	return u.rel.ValuesRemedy
}
