package render

import (
	"errors"
	"path"
	"slices"
	"strings"

	"github.com/bmatcuk/doublestar/v4"

	"github.com/rollout-pin/kubectl-rollout-pin/checks"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/manifest"
)

var errRearranged = errors.New("its source is assembled by an ArtifactGenerator, which is not evaluated")

// generatedArtifact records the ArtifactGenerator behind an ExternalArtifact. The files of
// s, which may be nil, stand for the artifact only if it copies folders of this repository
// to their own paths. Otherwise it returns an error, and the unit depends on what is copied.
func (r *recipe) generatedArtifact(ref checks.Reference, s *origin) error {
	if ref.Kind != "ExternalArtifact" {
		return nil
	}
	key := checks.Reference{GroupKind: manifest.ArtifactGenerator, Namespace: ref.Namespace}
	generators := r.graph.find(r.node, key)
	r.lookups = append(r.lookups, lookup{key, generators})
	var copies []artifactCopy
	for _, generator := range generators {
		for _, artifact := range generator.Find("spec", "artifacts").Items() {
			// With a pathPattern, the name is a template.
			if name := artifact.Find("name").Text(); name == ref.Name || strings.Contains(name, "{") {
				copies = append(copies, r.artifactCopies(generator.Object, artifact)...)
			}
		}
	}
	if len(copies) == 0 || s != nil && !slices.ContainsFunc(copies, func(c artifactCopy) bool { return !c.inPlace }) {
		return nil
	}
	r.readCopies(copies)
	return errRearranged
}

// artifactCopy is one copy operation of an ArtifactGenerator.
type artifactCopy struct {
	// from is nil unless the source is at hand.
	from  *origin
	files []string
	// inPlace is true if a whole folder of this repository keeps its path.
	inPlace bool
}

func (r *recipe) artifactCopies(generator *Object, artifact checks.Value) []artifactCopy {
	const input = "the ArtifactGenerator of its source"
	spec := generator.Find("spec")
	r.unmodeledInput(input, generator.public(artifact, "revision", "originRevision")+generator.public(spec, "sources", "artifacts", "commonMetadata"))
	var copies []artifactCopy
	for _, operation := range artifact.Find("copy").Items() {
		alias, pattern, _ := strings.Cut(strings.TrimPrefix(operation.Find("from").Text(), "@"), "/")
		folder, rest := doublestar.SplitPattern(pattern)
		var c artifactCopy
		for _, source := range spec.Find("sources").Items() {
			if source.Find("alias").Text() != alias {
				continue
			}
			ref := sourceRef(generator, source)
			if ref.Kind != "ExternalArtifact" { // generators could refer to each other without end
				trial := r.trial(r.node.def)
				c.from, _ = trial.artifact(ref, folder) // what is not at hand is not in place
				r.lookups = append(r.lookups, trial.lookups...)
			}
			r.unmodeledInput(input, generator.public(source)+r.sourceIdentity(ref))
		}
		if c.from != nil {
			c.files = c.from.tree.Files(c.from.path(folder))
			whole := rest == "**" && operation.Find("exclude").Blank() && operation.Find("strategy").Blank()
			c.inPlace = whole && c.from.own && path.Clean(operation.Find("to").Text()) == path.Join("@artifact", folder)
		}
		copies = append(copies, c)
	}
	return copies
}

// sourceIdentity is the spec of a Flux source, without when and how it is read.
func (r *recipe) sourceIdentity(ref checks.Reference) string {
	found := r.graph.find(r.node, ref)
	r.lookups = append(r.lookups, lookup{ref, found})
	except := lists.Filter(scheduling, func(field string) bool { return field != "ignore" })
	return strings.Join(lists.Map(found, func(p provided) string { return p.public(p.Find("spec"), except...) }), "")
}

// readCopies makes the unit depend on the copied files if they can make machines. They
// are not claimed, so that plain manifests among them still get verdicts.
func (r *recipe) readCopies(copies []artifactCopy) {
	machines := false
	for _, c := range copies {
		machines = machines || c.from == nil || slices.ContainsFunc(c.files, func(name string) bool {
			text, _ := c.from.tree.ReadFile(name) // a file that cannot be read is not copied
			return manifest.Mentioned(string(text)).Has(manifest.Clusters | manifest.Machines)
		})
	}
	for _, c := range copies {
		if machines && c.from != nil {
			unclaimed := *c.from
			unclaimed.own = false
			r.read(&unclaimed, lists.Filter(c.files, configures)...)
		}
	}
}
