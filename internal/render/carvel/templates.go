package carvel

import (
	"regexp"
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/kinds"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// This file guesses from the text alone whether a ytt template writes machine-related objects, since ytt
// is never run. If it does, an edit of the template or of its inputs needs a review.

var (
	// kindInCode matches Starlark such as {"kind": "Cluster"} and doc["kind"] == "Cluster".
	kindInCode   = regexp.MustCompile(`\bkind["']?\]?\s*(?::|==?)\s*["'](\w+)`)
	typeField    = regexp.MustCompile(`^(apiVersion|kind):\s*["']?([\w./-]+)`)
	computedKind = regexp.MustCompile(`^kind:.*(#@|\(@)`)
)

// writesMachines reports whether a source holds or selects a machine-related object.
func (p *Project) writesMachines(s *source) bool {
	// The apiVersion may be in code or in the YAML, or a kapp-controller App may fetch the objects.
	if kinds.MentionsMachineAPI(s.code) || len(kinds.ManifestsInText(s.text)) > 0 || len(p.appsWithPools(s)) > 0 {
		return true
	}

	kindsWithoutGroup := lists.Map(kindInCode.FindAllStringSubmatch(s.code, -1), func(match []string) string { return match[1] })
	for _, gk := range s.documentKinds() {
		if gk.Group == unknownGroup {
			kindsWithoutGroup = append(kindsWithoutGroup, gk.Kind)
		} else if isMachineKind(gk) || p.configuresNodePools(s, gk) {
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

// documentKinds lists the kinds of the objects in a source. A key "kind" in data values is none.
func (s *source) documentKinds() []model.GroupKind {
	if s.isValues() {
		return nil
	}
	return s.kindsInText()
}

// kindsInText pairs the apiVersion and kind lines of each document, which may have a kind in each branch
// of an `if`. `#@ end` after a kind also closes a document, as it may end a function that returns one.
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

// isMachineKind is true for a vendor's kind that makes pools (Product), and for the kinds of Cluster API and
// HyperShift, except those that roll nothing (Auxiliary), such as ClusterResourceSet.
func isMachineKind(gk model.GroupKind) bool {
	role := kinds.RoleOf(gk)
	return role == kinds.Product || kinds.IsMachineAPIGroup(gk.Group) && role != kinds.Auxiliary
}

// mayBeMachineKind reports whether a kind without a group may be machine-related. Add-ons have kinds
// like Cluster too, so the repository's own objects of that kind decide, if there are any.
func (p *Project) mayBeMachineKind(kind string) bool {
	switch {
	case kind == unknownKind: // it may be any kind that the repository has
		return len(p.machineKinds()) > 0
	case p.machineKinds()[kind]:
		return true
	case !kinds.MaySelectMachineKind("", kind): // no machine API has such a kind
		return false
	case strings.Contains(kind, "Machine"), strings.HasPrefix(kind, "Kubeadm"):
		return true
	}

	for _, name := range p.g.ManifestsWith("kind: " + kind) {
		for _, gk := range p.sourceOf(name).documentKinds() {
			if gk.Kind == kind && gk.Group != unknownGroup {
				return isMachineKind(gk)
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
		if f.Ytt || f.Relevant { // a template may not parse, or have no name
			all = append(all, p.sourceOf(name).documentKinds()...)
		}
		for _, gk := range lists.Filter(all, isMachineKind) {
			found[gk.Kind] = true
		}
	}
	return found
}

func (p *Project) appsWithPools(s *source) []*model.Object {
	if !strings.Contains(s.text, manifest.KappApp.Group) {
		return nil
	}
	return lists.Filter(p.g.Parse(s.file, []byte(s.text), 0).Objects, func(o *model.Object) bool {
		return o.GroupKind() == manifest.KappApp && Fetches(p.g, o) == Pools
	})
}
