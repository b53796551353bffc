package helm

import (
	"context"
	"crypto/sha256"
	"encoding/json"
	"errors"
	"fmt"
	"io/fs"
	"path"
	"slices"
	"strings"

	"helm.sh/helm/v4/pkg/chart/common"
	chart "helm.sh/helm/v4/pkg/chart/v2"
	chartutil "helm.sh/helm/v4/pkg/chart/v2/util"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/panics"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/parallel"
)

// Dependency is a chart that another chart requires. Version comes from Chart.lock
// when that counts; otherwise it may be a range.
type Dependency struct{ Name, Version, Repository string }

// Resolver returns the archive of a remote dependency that is not vendored. It is called
// concurrently, and more than once for a dependency.
type Resolver func(ctx context.Context, d Dependency) (archive []byte, err error)

// ErrNotVendored is wrapped by Load when it needs a Resolver and has none.
var ErrNotVendored = errors.New("it is not in the charts folder; run `helm dependency build`")

// addDependencies does what `helm dependency build` does. Like that command, it does
// not build the dependencies of dependencies.
func (l *chartLoader) addDependencies(ctx context.Context, c *chart.Chart, dir string, remote Resolver) error {
	// Asking for all at once lets the resolver download them in parallel, and learn of every failure.
	// It caches the results, which the loop below then takes in order.
	missing := missingDependencies(c, l.followsStaleLock)
	parallel.Each(len(missing), missing, func(_ int, d Dependency) {
		if remote != nil && d.Repository != "" && !strings.HasPrefix(d.Repository, "file://") {
			_ = panics.Catch(func() { _, _ = remote(ctx, d) })
		}
	})
	for _, d := range missing {
		sub, err := l.loadDependency(ctx, d, dir, remote)
		if err != nil {
			return fmt.Errorf("dependency %s of chart %s: %w", strings.TrimSpace(d.Name+" "+d.Version), c.Name(), err)
		}
		if sub.Name() != d.Name || d.Version != "" && !chartutil.IsCompatibleRange(d.Version, sub.Metadata.Version) {
			return NewFault(path.Join(dir, "Chart.yaml"), fmt.Sprintf(
				"the chart requires %s %s, but its repository has %s %s; correct the dependency or run `helm dependency update`",
				d.Name, d.Version, sub.Name(), sub.Metadata.Version))
		}
		c.AddDependency(sub)
		for _, f := range sub.Raw { // so that Archive and Digest include the dependency
			c.Raw = append(c.Raw, &common.File{Name: path.Join("charts", sub.Name()+"-"+sub.Metadata.Version, f.Name), Data: f.Data})
		}
	}
	return nil
}

func (l *chartLoader) loadDependency(ctx context.Context, d Dependency, dir string, remote Resolver) (*chart.Chart, error) {
	if relative, ok := strings.CutPrefix(d.Repository, "file://"); ok {
		target := path.Join(dir, relative)
		if path.IsAbs(relative) || !fs.ValidPath(target) {
			return nil, NewFault(path.Join(dir, "Chart.yaml"), d.Repository+" is outside the repository")
		}
		return l.loadPath(ctx, target)
	}
	if remote == nil || d.Repository == "" {
		return nil, ErrNotVendored
	}
	data, err := remote(ctx, d)
	if err != nil {
		return nil, err
	}
	return l.loadArchive(data, path.Join(dir, "charts"))
}

// missingDependencies lists the dependencies that are not vendored. It matches by name alone, as Helm
// does: a vendored chart of another version is still what gets installed.
func missingDependencies(c *chart.Chart, followsStaleLock bool) []Dependency {
	var missing []Dependency
	for _, d := range requiredDependencies(c, followsStaleLock) {
		isVendored := dependencyNamed(c, d.Name) != nil
		if !isVendored && !slices.Contains(missing, d) {
			missing = append(missing, d)
		}
	}
	return missing
}

// requiredDependencies reads Chart.yaml, with the versions of Chart.lock if that is up to date. With
// followsStaleLock it reads any valid Chart.lock instead, as Flux does.
func requiredDependencies(c *chart.Chart, followsStaleLock bool) []Dependency {
	convert := func(d *chart.Dependency) Dependency {
		return Dependency{Name: d.Name, Version: d.Version, Repository: d.Repository}
	}
	if followsStaleLock && c.Lock != nil && !slices.Contains(c.Lock.Dependencies, nil) {
		return lists.Map(c.Lock.Dependencies, convert)
	}

	required := lists.Map(c.Metadata.Dependencies, convert)
	if lockInSync(c) {
		for i := range required {
			required[i].Version = c.Lock.Dependencies[i].Version
		}
	}
	return required
}

// lockInSync recomputes the digest in Chart.lock; Helm's function for it is internal.
func lockInSync(c *chart.Chart) bool {
	if c.Lock == nil || len(c.Lock.Dependencies) != len(c.Metadata.Dependencies) || slices.Contains(c.Lock.Dependencies, nil) {
		return false
	}
	data, err := json.Marshal([][]*chart.Dependency{c.Metadata.Dependencies, c.Lock.Dependencies})
	return err == nil && c.Lock.Digest == fmt.Sprintf("sha256:%x", sha256.Sum256(data))
}

// countInstances counts a chart and its subcharts, once per alias, until it passes the limit.
func countInstances(c *chart.Chart) int {
	aliases := map[string]int{}
	for _, d := range c.Metadata.Dependencies {
		aliases[d.Name]++
	}
	n := 1
	for _, sub := range c.Dependencies() {
		n = min(n+max(1, aliases[sub.Name()])*countInstances(sub), maxSubcharts+1)
	}
	return n
}
