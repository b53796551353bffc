package chart

import (
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/kinds"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render/partial"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// linksOf lists the objects that a document may produce, by kind and, if it is known, by name.
// They are matched against the references of pools.
func linksOf(d partial.Document) (links []kinds.Link) {
	for i, types := range typesOf(d) {
		name := ""
		if i == 0 && !d.Name.Computed { // The first link is that of the document itself.
			name = d.Name.Text
		}
		for _, apiVersion := range types.APIVersions {
			for _, kind := range types.Kinds {
				links = append(links, linksOfType(apiVersion, kind, name)...)
			}
		}
	}
	return lists.Distinct(links)
}

// linksOfType lists the objects that a type may stand for. An empty field of a link matches anything,
// and a computed kind of the core group is taken to be a ConfigMap or a Secret.
func linksOfType(apiVersion, kind partial.Scalar, name string) (links []kinds.Link) {
	gk := model.GroupKind{Group: model.GroupOf(apiVersion.Text), Kind: kind.Text}
	if kind.Computed && !apiVersion.Computed {
		if gk.Group == "" {
			links = append(links, kinds.Link{Kind: manifest.ConfigMap.Kind, Name: name}, kinds.Link{Kind: manifest.Secret.Kind, Name: name})
		} else {
			links = append(links, kinds.Link{Group: gk.Group, Name: name})
		}
	}
	switch {
	case gk.Kind == "":
		return links
	case kinds.MakesSecret(gk): // a SealedSecret may give its Secret any name
		return append(links, kinds.Link{Kind: manifest.Secret.Kind})
	case apiVersion.Computed && !render.BuiltInKind(gk.Kind): // it may be in any group
		return append(links, kinds.Link{Group: gk.Group, Kind: gk.Kind, Name: name}, kinds.Link{Kind: gk.Kind, Name: name})
	}
	return append(links, kinds.Link{Group: gk.Group, Kind: gk.Kind, Name: name})
}
