package carvel

import (
	"regexp"
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/kinds"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// This file guesses from the text alone whether a ytt template writes machine-related objects, since ytt
// is never run. If it does, an edit of the template or of its inputs needs a review.

var (
	// kindInCode matches Starlark such as {"kind": "Cluster"} and doc["kind"] == "Cluster".
	kindInCode = regexp.MustCompile(`\bkind["']?\]?\s*(?::|==?)\s*["'](\w+)`)
	// typeField captures the key and the value of a line such as `kind: Cluster`.
	typeField = regexp.MustCompile(`^(apiVersion|kind):\s*["']?([\w./-]+)`)
	// computedKind matches `kind: #@ expression` and `kind: (@= expression @)`.
	computedKind = regexp.MustCompile(`^kind:.*(#@|\(@)`)
)

// writesMachines reports whether a source holds or selects a machine-related object, or holds a HelmRelease or the
// like whose values suggest machines.
func (p *Project) writesMachines(s *source) bool {
	// s.code is the Starlark after each "#@", and s.text is the whole file.
	if kinds.MentionsMachineAPI(s.code) || len(kinds.ManifestsInText(s.text)) > 0 || len(p.g.Kinds.OtherManifestsIn(s.text)) > 0 {
		return true
	}
	if len(p.appsWithPools(s)) > 0 {
		return true
	}

	kindsWithoutGroup := lists.Map(kindInCode.FindAllStringSubmatch(s.code, -1), func(match []string) string { return match[1] })
	for _, gk := range s.documentKinds() {
		if gk.Group == unknownGroup {
			kindsWithoutGroup = append(kindsWithoutGroup, gk.Kind)
		} else if p.g.Kinds.Matters(gk) || p.configuresNodePools(s, gk) || manifest.DefinesUnit(gk) && render.HasMachineValues(s.text) {
			return true
		}
	}
	return slices.ContainsFunc(kindsWithoutGroup, p.mayBeMachineKind)
}

// configuresNodePools reports whether a document may be a ConfigMap with a MachineConfig or the like.
func (p *Project) configuresNodePools(s *source, gk model.GroupKind) bool {
	return gk == manifest.ConfigMap && p.machineKinds()["NodePool"] && strings.Contains(s.text, ".openshift.io/v")
}

// unknownKind stands for a kind that code computes.
const unknownKind = "?"

// unknownGroup is that of a fragment without an apiVersion, or with a computed one.
const unknownGroup = "?"

// documentKinds lists the kinds of the objects in a source. A file of ytt's data values has no objects,
// even if it has a key "kind".
func (s *source) documentKinds() []model.GroupKind {
	if s.isValues() {
		return nil
	}
	return s.kindsInText()
}

// kindsInText pairs the apiVersion and kind lines of each document. A document may have several kinds, one
// in each branch of an `#@ if`. It ends at "---", or at an `#@ end` after its kind, because it may be the
// body of a function.
func (s *source) kindsInText() []model.GroupKind {
	var found []model.GroupKind
	group := unknownGroup
	var names []string
	endOfLastDocument := line{text: "---"}
	for _, l := range append(slices.Clip(s.lines), endOfLastDocument) {
		switch match := typeField.FindStringSubmatch(l.text); {
		case l.startsDocument(), l.code == "end" && len(names) > 0:
			for _, kind := range names {
				found = append(found, model.GroupKind{Group: group, Kind: kind})
			}
			group = unknownGroup
			names = nil
		case computedKind.MatchString(l.text):
			names = append(names, unknownKind)
		case match == nil: // the line sets neither apiVersion nor kind
		case match[1] == "kind":
			names = append(names, match[2])
		default:
			group = model.GroupOf(match[2])
		}
	}
	return found
}

// mayBeMachineKind reports whether a kind without a group may be machine-related. Add-ons have kinds
// like Cluster too, so the repository's own objects of that kind decide, if there are any.
func (p *Project) mayBeMachineKind(kind string) bool {
	_, isOfOtherManager := p.g.Kinds.OtherManagerKind("", kind)
	switch {
	case kind == unknownKind: // it may be any kind that the repository has
		return len(p.machineKinds()) > 0
	case p.machineKinds()[kind], isOfOtherManager:
		return true
	case !kinds.MaySelectMachineKind("", kind): // no machine API has such a kind
		return false
	case strings.Contains(kind, "Machine"), strings.HasPrefix(kind, "Kubeadm"):
		return true
	}

	for _, name := range p.g.ManifestsWith("kind: " + kind) {
		for _, gk := range p.sourceOf(name).documentKinds() {
			if gk.Kind == kind && gk.Group != unknownGroup {
				return p.g.Kinds.Matters(gk)
			}
		}
	}
	return true
}

// findMachineKinds collects the machine-related kinds that occur anywhere in the revision.
func (p *Project) findMachineKinds() map[string]bool {
	found := map[string]bool{}
	for _, name := range p.manifests {
		f := p.g.Manifests(name)
		all := lists.Map(f.Objects, (*model.Object).GroupKind)
		hasBrokenObject := f.Relevant
		if f.Ytt || hasBrokenObject { // Objects lacks the documents that do not parse, or have no name
			all = append(all, p.sourceOf(name).documentKinds()...)
		}
		for _, gk := range lists.Filter(all, p.g.Kinds.Matters) {
			found[gk.Kind] = true
		}
	}
	return found
}

// appsWithPools returns the kapp-controller Apps in a source that may fetch and deploy machine pools.
func (p *Project) appsWithPools(s *source) []*model.Object {
	if !strings.Contains(s.text, manifest.KappApp.Group) {
		return nil
	}
	parsed := p.g.Parse(s.file, []byte(s.text), manifest.WithoutPositions)
	return lists.Filter(parsed.Objects, func(o *model.Object) bool {
		return o.GroupKind() == manifest.KappApp && Fetches(p.g, o) == Pools
	})
}
