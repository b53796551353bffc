package fetch

import (
	"context"
	"errors"
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/render/helm"
)

// DependencyError says that a clone has the tag of a chart, but that one of the chart's dependencies is
// not available. Unlike a published archive, a tag does not contain them.
type DependencyError struct {
	// Repository is the URL of the dependency's repository, without credentials.
	Repository string

	detail string
}

func (e *DependencyError) Error() string { return "its tag in the local copy needs the " + e.detail }

// Unwrap returns ErrNotInCopy, so that the caller falls back to the published archive.
func (e *DependencyError) Unwrap() error { return ErrNotInCopy }

// parentChartsKey is the context key of the charts whose dependencies are being loaded.
type parentChartsKey struct{}

// dependencyOfTag returns the archive of a dependency of the chart called parent.
func (c *Client) dependencyOfTag(ctx context.Context, parent string, d helm.Dependency) ([]byte, error) {
	parents, _ := ctx.Value(parentChartsKey{}).([]string)
	parents = append(slices.Clip(parents), parent)
	if slices.Contains(parents, d.Name) {
		return nil, errors.New("it depends on itself")
	}

	data, err := c.Chart(context.WithValue(ctx, parentChartsKey{}, parents), d.Repository, d.Name, d.Version)
	if err == nil {
		return data, nil
	}

	// Report only the innermost dependency, which is the one that the user must supply.
	if inner, ok := errors.AsType[*DependencyError](err); ok {
		return nil, inner
	}

	missing := &DependencyError{Repository: printable(d.Repository), detail: err.Error()}
	if errors.Is(err, ErrDisabled) && !errors.Is(err, ErrNotInCopy) {
		missing.detail = printable("chart " + d.Name + " " + d.Version)
	}
	return nil, missing
}
