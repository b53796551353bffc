package hooks

import (
	"context"
	"fmt"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/wellknown"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline/apply"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/revision"
)

// liveSources supplies the renderer with what a revision refers to but does not contain: live objects,
// and the artifacts and charts that Flux's source-controller has already fetched. It reads each only once.
//
// A live artifact is usable only if the revision leaves its source as it is. If a commit changes the
// tag of an OCIRepository, the cluster still has the artifact of the old tag.
type liveSources struct {
	read Reader
	// checkedSource is the source whose new revision is being checked, and checkedFiles is that revision.
	checkedSource model.Reference
	checkedFiles  *revision.Tree

	ctx context.Context
	// allowHost permits downloads from the URL of a source that the cluster already uses.
	allowHost func(url string)

	objects cache[*model.Object]
	trees   cache[*revision.Tree]
	charts  cache[[]byte]
}

// cache remembers the value and the error of each load.
type cache[T any] struct {
	results manifest.Memo[model.Reference, loadResult[T]]
}

type loadResult[T any] struct {
	value T
	err   error
}

func (c *cache[T]) get(ref model.Reference, load func() (T, error)) (T, error) {
	result := c.results.Get(ref, func() loadResult[T] {
		value, err := load()
		return loadResult[T]{value: value, err: err}
	})
	return result.value, result.err
}

func (s *liveSources) get(ref model.Reference) (*model.Object, error) {
	return s.objects.get(ref, func() (*model.Object, error) {
		object, err := s.read(s.ctx, ref)
		if object != nil && ref.Group == wellknown.FluxSourceGroup {
			s.allowHost(object.Get("spec", "url").Text())
		}
		return object, err
	})
}

// getOrNil returns nil for an object that cannot be read. If the render needs the object, it reports the error.
func (s *liveSources) getOrNil(ref model.Reference) *model.Object {
	object, _ := s.get(ref)
	return object
}

// sourceIfUpToDate returns a live source if Flux has reconciled it with the given spec, or else nil.
func (s *liveSources) sourceIfUpToDate(ref model.Reference, spec model.Value) (*model.Object, error) {
	live, err := s.get(ref)
	if live == nil || !apply.SameFluxSpec(spec, live.Find("spec")) {
		return nil, err
	}

	observed, _ := live.Get("status", "observedGeneration").Int() // It is 0 for an OCI HelmRepository, which has no status.
	if observed > 0 && fmt.Sprint(observed) != live.Get("metadata", "generation").Text() {
		return nil, nil
	}
	return live, nil
}

// artifact returns the files of a source. desired is the source as the new revision defines it.
func (s *liveSources) artifact(ref model.Reference, desired *model.Object) (*revision.Tree, error) {
	if ref == s.checkedSource {
		return s.checkedFiles, nil
	}
	if desired == nil {
		return nil, fmt.Errorf("%s cannot be read", describeRef(ref))
	}
	live, err := s.sourceIfUpToDate(ref, desired.Find("spec"))
	if err != nil {
		return nil, err
	} else if live == nil {
		return nil, fmt.Errorf("%s is new or changed, so its artifact does not exist yet", describeRef(ref))
	}
	return s.trees.get(ref, func() (*revision.Tree, error) { return downloadFiles(s.ctx, live) })
}

// chart returns the chart that source-controller has fetched for a HelmRelease. release and source are
// as the new revision defines them. It returns nil if they ask for a chart that the cluster lacks.
func (s *liveSources) chart(release, source *model.Object) (*render.LiveChart, error) {
	if source == nil {
		return nil, nil
	}
	live, err := s.sourceIfUpToDate(source.Reference(), source.Find("spec"))
	if template := release.Find("spec", "chart", "spec"); live != nil && template.Exists() {
		// For spec.chart, helm-controller generates a HelmChart, which has the artifact.
		live, err = s.sourceIfUpToDate(reference(wellknown.FluxSourceGroup, "HelmChart", source.Namespace, release.Namespace+"-"+release.Name), template)
	}
	if live == nil || artifactRevision(live) == "" {
		return nil, err
	}
	archive, err := s.charts.get(live.Reference(), func() ([]byte, error) { return downloadArtifact(s.ctx, live) })
	if err != nil {
		return nil, err
	}
	return &render.LiveChart{Archive: archive, Version: s.installedVersion(release, live)}, nil
}

// installedVersion returns the chart version of a release if it was installed from the source's current
// artifact, or else "". The version is read, not computed, because a feature gate decides whether
// helm-controller appends the artifact's digest.
func (s *liveSources) installedVersion(release, source *model.Object) string {
	installed, _ := s.get(release.Reference()) // On an error, the version stays unknown.
	if installed == nil {
		return ""
	}
	history := installed.Get("status", "history").Items()
	if len(history) == 0 {
		return ""
	}
	digest := history[0].Get("ociDigest").Text()
	if digest == "" || !strings.HasSuffix(artifactRevision(source), digest) {
		return ""
	}
	return history[0].Get("chartVersion").Text()
}
