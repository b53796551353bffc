package hooks

import (
	"context"
	"fmt"
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/revision"
)

// liveSources serves a render from the cluster. It reads everything once.
type liveSources struct {
	*Reconciliation
	ctx   context.Context
	trust func(url string)

	objects cache[*model.Object]
	trees   cache[*revision.Tree]
	charts  cache[[]byte]
}

type cache[T any] struct {
	results manifest.Memo[model.Reference, func() (T, error)]
}

func (c *cache[T]) get(ref model.Reference, load func() (T, error)) (T, error) {
	return c.results.Get(ref, func() func() (T, error) {
		value, err := load()
		return func() (T, error) { return value, err }
	})()
}

func (s *liveSources) get(ref model.Reference) (*model.Object, error) {
	return s.objects.get(ref, func() (*model.Object, error) {
		object, err := s.read(s.ctx, ref)
		if object != nil && ref.Group == manifest.FluxSource {
			s.trust(object.Get("spec", "url").Text())
		}
		return object, err
	})
}

// current returns a live source if it is up to date with the given spec, and otherwise nil.
func (s *liveSources) current(ref model.Reference, spec model.Value) (*model.Object, error) {
	live, err := s.get(ref)
	if live == nil || !sameSpec(spec, live.Find("spec")) {
		return nil, err
	}
	// An OCI HelmRepository has no status.
	if observed, _ := live.Get("status", "observedGeneration").Int(); observed > 0 && fmt.Sprint(observed) != live.Get("metadata", "generation").Text() {
		return nil, nil
	}
	return live, nil
}

func (s *liveSources) artifact(ref model.Reference, next *model.Object) (*revision.Tree, error) {
	if ref == s.source {
		return s.Files, nil
	}
	if next == nil {
		return nil, fmt.Errorf("%s cannot be read", describe(ref))
	}
	live, err := s.current(ref, next.Find("spec"))
	if err != nil {
		return nil, err
	} else if live == nil {
		return nil, fmt.Errorf("%s is new or changed, so its artifact does not exist yet", describe(ref))
	}
	return s.trees.get(ref, func() (*revision.Tree, error) { return downloadFiles(s.ctx, live) })
}

// chart returns the artifact of a release's chart, or nil if the release asks for another one.
func (s *liveSources) chart(release, source *model.Object) (*render.LiveChart, error) {
	if source == nil {
		return nil, nil
	}
	live, err := s.current(source.Reference(), source.Find("spec"))
	if template := release.Find("spec", "chart", "spec"); live != nil && template.Exists() {
		live, err = s.current(reference(manifest.FluxSource, "HelmChart", source.Namespace, release.Namespace+"-"+release.Name), template)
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

// installedVersion returns the chart version of a release that was last made from a source's
// present artifact. A feature gate decides whether helm-controller adds the artifact's digest
// to that version, so it is read and not computed.
func (s *liveSources) installedVersion(release, source *model.Object) string {
	installed, _ := s.get(release.Reference()) // without it, the version stays unknown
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

// specDefaults are the values that Flux's CRDs fill in, or that its controllers omit.
var specDefaults = []string{
	"version=*", "reconcileStrategy=ChartVersion", "provider=generic", "provider=cosign", "mode=HEAD", "force=false", "optional=false", "suspend=false",
	"deletionPropagation=background", "ignoreMissingValuesFiles=false",
}

// sameSpec compares the specs of Flux objects, apart from timing and defaults.
func sameSpec(a, b model.Value) bool {
	// A HelmChart is in the namespace of its source, and repeats neither that nor its apiVersion.
	isChart := a.Find("chart").IsScalar()
	skip := func(key string, value model.Value) bool {
		if key == "namespace" || key == "apiVersion" {
			return isChart
		}
		return strings.HasSuffix(strings.ToLower(key), "interval") || key == "timeout" || slices.Contains(specDefaults, key+"="+value.Text())
	}
	exact := func(keys ...string) bool {
		return manifest.Canonical(a.Find(keys...)) == manifest.Canonical(b.Find(keys...))
	}
	return a.Canonical(skip) == b.Canonical(skip) && exact("values") && exact("postBuild", "substitute")
}
