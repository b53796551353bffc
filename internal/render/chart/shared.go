package chart

import (
	"crypto/sha256"
	"reflect"
	"sync"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/render"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render/helm"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/shortcut"
)

// Many clusters install an add-on with the same values, and its CRDs are the same with any. This
// file shares such work between releases, where all of its input is equal.

// renderResult is what a chart gives for a release. Units may share it, so they do not modify it.
type renderResult struct {
	rendered *helm.Output
	// otherAPIs is what was assumed about the APIs that the cluster is not known to serve.
	otherAPIs helm.Availability
	err       error
}

// firstRelease is the one release of a chart whose result is kept. Keeping all would hold the
// text of every Cluster in a fleet.
type firstRelease struct {
	options helm.Release
	result  func() renderResult
}

type firstReleaseKey struct{ chart *helm.Chart }

// renderShared renders a release, unless it equals the first one of its chart.
func renderShared(g *render.Graph, c *helm.Chart, options helm.Release) renderResult {
	renderUnshared := func() renderResult { return renderAssumingAPIs(g, c, options) }
	if options.Lookup != nil || !shortcut.Allowed() { // the answers to `lookup` differ between units
		return renderUnshared()
	}
	first := render.OncePerRenderer(g, firstReleaseKey{c}, func() firstRelease {
		return firstRelease{options, sync.OnceValue(renderUnshared)}
	})
	if sameRelease(first.options, options) {
		return first.result()
	}
	return renderUnshared()
}

// sameRelease reports whether all options are equal. An option that is a function makes releases differ
// unless it is cleared here, which is the safe default.
func sameRelease(a, b helm.Release) bool {
	a.Serves, b.Serves = nil, nil // setCapabilities sets the same function, together with OtherAPIs
	return reflect.DeepEqual(a, b)
}

// largeOutput is the size from which parsing the output of a template costs more than remembering it.
const largeOutput = 16 << 10

type outputKey struct {
	template string
	digest   [sha256.Size]byte
}

// parseOutput parses what a template gives. The objects may be shared.
func parseOutput(g *render.Graph, template string, text []byte) *manifest.File {
	parse := func() *manifest.File { return g.Parse(template, text, 0) }
	if len(text) < largeOutput || !shortcut.Allowed() {
		return parse()
	}
	return render.OncePerRenderer(g, outputKey{template, sha256.Sum256(text)}, parse)
}

type sharedTextKey [sha256.Size]byte

// sharedText returns one copy for all equal texts.
func sharedText(g *render.Graph, text []byte) []byte {
	return render.OncePerRenderer(g, sharedTextKey(sha256.Sum256(text)), func() []byte { return text })
}
