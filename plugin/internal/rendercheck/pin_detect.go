package rendercheck

import (
	"bytes"
	"context"
	"regexp"
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/render"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render/discover"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/revision"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/source"
)

var pinKind = regexp.MustCompile(`(?m)^kind: *["']?` + render.PinKind + `\b`)

// HoldsPin reports whether a file of a tree has a RenderPin, even a damaged one.
func HoldsPin(tree *revision.Tree, name string) bool {
	if !discover.IsManifest(name) {
		return false
	}
	text, err := tree.ReadFile(name)
	if err != nil || !bytes.Contains(text, []byte(render.PinKind)) {
		return false
	}
	docs, err := source.ParseDocuments(name, text)
	if err != nil {
		return pinKind.Match(text)
	}
	return slices.ContainsFunc(docs, func(d source.Document) bool { return render.IsPin(d.Value) })
}

// isForKRMFunction reports whether a pin is meant for the KRM function: it names no renders, or shares its
// file with other manifests.
func (f PinFile) isForKRMFunction(ctx context.Context) bool {
	text, _ := f.Reader.readFile(ctx, f.Name) // an unreadable file fails both tests below
	if _, err := render.ParseItemsPin(f.Name, text); err == nil {
		return true
	}
	docs, _ := source.ParseDocuments(f.Name, text)
	return slices.ContainsFunc(docs, func(d source.Document) bool { return !render.IsPin(d.Value) })
}
