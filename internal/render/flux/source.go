package flux

import (
	"cmp"
	"errors"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/poolspec"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/wellknown"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
)

// openSource finds the files that source-controller would publish for the sourceRef of a Kustomization or
// HelmRelease, and records the source as an input. neededPath is a path that will be read from it, which
// helps to decide whether the source is the repository that is being checked.
func openSource(r *render.Recipe, ref model.Reference, neededPath string) (*render.Source, error) {
	source := lookUpSource(r, ref)
	if r.Graph.Live != nil { // The check runs in a cluster.
		return source.openLiveArtifact(r, neededPath)
	}

	// An ExternalArtifact is supported only if its ArtifactGenerator selects a subset of one source.
	copies := artifactCopies(r, ref)
	if root, ok := commonRoot(copies); ok {
		return filteredSource(r, copies, root, neededPath)
	}

	// Opening a source adds it to the digest that users' approvals hold. An unsupported artifact is opened
	// too, so that those approvals keep matching.
	files, err := source.openRepository(r, neededPath)
	if len(copies) > 0 { // The artifact is not supported.
		recordCopies(r, copies)
		return nil, errRearranged
	}
	includes := source.spec.Find("include")
	if err != nil {
		if !includes.Blank() {
			r.UnmodeledField(source.object, includes) // An edit of spec.include must still be reported.
		}
		return nil, err
	}

	for _, include := range includes.Items() {
		source.recordInclude(r, include)
		files.Partial = true // The real artifact also has the included files.
	}
	files.Tree = artifactFiles(r.Graph, files, source.spec)
	return files, nil
}

func sourceRef(def *render.Object, ref model.Value) model.Reference {
	return model.Reference{
		GroupKind: model.GroupKind{Group: wellknown.FluxSourceGroup, Kind: cmp.Or(ref.Find("kind").Text(), "GitRepository")},
		Namespace: cmp.Or(ref.Find("namespace").Text(), def.Namespace), Name: cmp.Or(ref.Find("name").Text(), "flux-system"),
	}
}

// revisionOf reads spec.ref of a GitRepository or OCIRepository, in Flux's order of precedence.
func revisionOf(spec model.Value) (ref string, branch bool) {
	for _, field := range []string{"commit", "digest", "name", "semver", "tag"} {
		switch ref := spec.Find("ref", field).Text(); {
		case ref == "":
			continue
		case field == "semver":
			return "semver:" + ref, false
		default:
			return strings.CutPrefix(ref, "refs/heads/")
		}
	}
	return spec.Find("ref", "branch").Text(), true
}

// MissingSourceError marks the error of a unit whose Flux source was not found. Rendering sees only one revision,
// so it cannot tell whether a change has removed that source.
type MissingSourceError struct {
	Source model.Reference
	Err    error
}

func (e *MissingSourceError) Error() string { return e.Err.Error() }

func (e *MissingSourceError) Unwrap() error { return e.Err }

// sourceObject is a GitRepository, OCIRepository, Bucket or ExternalArtifact.
type sourceObject struct {
	ref model.Reference
	// object is nil if it was not found. spec is then empty, and location has only a name.
	object   *render.Object
	spec     model.Value
	location render.GitSource
}

func lookUpSource(r *render.Recipe, ref model.Reference) sourceObject {
	s := sourceObject{ref: ref, object: r.LookUp(ref).Object, location: render.GitSource{Name: ref.Name}}
	if s.object != nil {
		s.spec = s.object.Find("spec")
		s.location.URL = cmp.Or(s.spec.Find("url").Text(), s.spec.Find("bucketName").Text())
		s.location.Ref, s.location.Branch = revisionOf(s.spec)
		s.location.SkipsSubmodules = !poolspec.IsTrue(s.spec.Find("recurseSubmodules"))
		s.location.Layer = layerSelectionOf(s.spec)
	}
	return s
}

// openLiveArtifact gets the real artifact from source-controller.
func (s sourceObject) openLiveArtifact(r *render.Recipe, neededPath string) (*render.Source, error) {
	g := r.Graph
	var object *model.Object
	if s.object != nil {
		object = s.object.Object
	}
	artifact, err := g.Live.Artifact(s.ref, object)
	if artifact == g.Tree { // It is the revision that is checked.
		return g.WorkTree(), err
	}

	// These are the inputs that openRepository records, so that an approval made in CI matches here.
	r.RecordRemote(s.location, neededPath)
	addIgnoreRulesToApproval(r, s.spec)
	return &render.Source{Tree: artifact, Root: ".", Label: s.ref.Kind + "/" + s.ref.Name + ":"}, err
}

// openRepository returns all files at the source's URL and revision.
func (s sourceObject) openRepository(r *render.Recipe, neededPath string) (*render.Source, error) {
	files, err := r.Open(s.location, neededPath)
	if remote, isRemote := errors.AsType[*render.RemoteError](err); isRemote && s.object == nil {
		remote.Err = &MissingSourceError{Source: s.ref, Err: remote.Err}
	}

	supportedFields := sourceFields
	if err == nil && render.IsOCI(s.location.URL) && files.Exact() { // It is a downloaded OCI artifact.
		supportedFields = downloadedSourceFields
	}
	r.NoteUnmodeled(s.object, s.spec, supportedFields) // a change of any other field is reported

	// In this repository, the files that are read already show the effect of spec.ignore.
	if err != nil || !files.Own { // It is another repository.
		addIgnoreRulesToApproval(r, s.spec)
	}
	return files, err
}

// recordInclude handles an entry of spec.include. The included repository is not read, so a change of the
// entry or of its GitRepository needs a review.
func (s sourceObject) recordInclude(r *render.Recipe, include model.Value) {
	repositoryFingerprint := r.LookUp(sourceRef(s.object, include.Find("repository"))).Token
	fingerprint := repositoryFingerprint + manifest.Canonical(include)
	r.RecordInput(fingerprint)
	gap := render.ReviewGap("its source includes another repository")
	gap.Digests.Inputs = manifest.Hash(fingerprint)
	r.AddGap(gap)
}

func layerSelectionOf(spec model.Value) render.LayerSelection {
	return render.LayerSelection{TagFilter: spec.Find("ref", "semverFilter").Text(), MediaType: spec.Find("layerSelector", "mediaType").Text()}
}
