package fetch

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"net/url"
	"path"
	"strings"

	"github.com/Masterminds/semver/v3"
	"helm.sh/helm/v4/pkg/registry"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/render/helm"
)

// Chart returns the archive of a chart in an HTTP repository or an OCI registry. name is
// empty if the URL names the chart. version is a version or a range, or for a registry
// also a tag or a "sha256:" digest. The caller must not modify the result.
func (c *Client) Chart(ctx context.Context, repoURL, name, version string) ([]byte, error) {
	ref, err := parseChartRef(repoURL, name, version)
	if err != nil {
		return nil, request{kind: "chart", source: name, version: version}.wrap(err)
	}
	return c.chart(ctx, ref)
}

// chart tries the local copy of --source first, and then the cache or the network.
func (c *Client) chart(ctx context.Context, ref chartRef) ([]byte, error) {
	if c.options.Enabled && IsOffline(ctx) {
		return c.offline().chart(ctx, ref)
	}

	helm.SilenceLog()
	r := ref.request()
	data, err := c.contents.get(r, func() ([]byte, error) {
		localPath, ok := c.localCopyOfChart(ref)
		if !ok {
			return c.remoteChart(ctx, ref)
		}

		data, err := c.localChart(ctx, localPath, ref)
		if !errors.Is(err, ErrNotInCopy) {
			return data, err
		}

		data, remoteErr := c.remoteChart(ctx, ref)
		if errors.Is(remoteErr, ErrDisabled) {
			// Omit the remote error's text: it would recommend --source, which the user has already given.
			return nil, &sourceError{err.Error(), errors.Join(err, remoteErr)}
		}
		if remoteErr != nil {
			return nil, fmt.Errorf("%w; %w", err, remoteErr)
		}
		return data, nil
	})
	return data, r.wrap(err)
}

type chartRef struct {
	repository    *url.URL
	name, version string
	// The rest applies to a registry.
	tagSyntax            tagSyntax
	tagFilter, mediaType string
}

// semverPrefix marks a version as a range, as Flux's spec.ref.semver does.
const semverPrefix = "semver:"

func parseChartRef(repoURL, name, version string) (chartRef, error) {
	repoURL, err := expandAlias(repoURL)
	if err != nil {
		return chartRef{}, err
	}
	u, ok := parse(repoURL)
	if !ok || u.Scheme == "ssh" || u.Scheme == "git" {
		return chartRef{}, errors.New("its repository is not a valid http://, https:// or oci:// URL")
	}

	tags := tagsWithUnderscore
	u.Path = strings.TrimRight(u.Path, "/")
	if name == "" || name == "." {
		// The URL's last segment names the chart.
		tags = tagsWithEither
		u.Path, name = path.Split(u.Path)
		u.Path = strings.TrimRight(u.Path, "/")
	}
	u.RawPath = strings.TrimRight(u.RawPath, "/")

	if i := strings.IndexAny(name, ":@"); i >= 0 && u.Scheme == "oci" {
		version = cmp.Or(version, name[i+1:])
		name = name[:i]
	}
	// In TAG@DIGEST, the digest decides.
	version = version[strings.LastIndex(version, "@")+1:]
	return chartRef{repository: u, name: name, version: cmp.Or(strings.TrimSpace(version), "*"), tagSyntax: tags}, nil
}

// request returns the cache key. Its variant separates references that name the same version, but can
// select another tag or layer.
func (r chartRef) request() request {
	out := request{kind: "chart", source: withoutCredentials(r.repository.String()) + "/" + r.name, version: r.version}
	switch {
	case r.tagFilter != "", r.mediaType != "" && r.mediaType != registry.ChartLayerMediaType:
		out.variant = fmt.Sprintf(" %q %q", r.tagFilter, r.mediaType)
	case r.repository.Scheme == "oci" && r.tagSyntax == tagsWithEither && r.isMutable():
		out.variant = " any tags"
	case r.mediaType == registry.ChartLayerMediaType && r.isMutable():
		out.variant = " tags with build metadata"
	}
	return out
}

func (r chartRef) isDigest() bool { return strings.HasPrefix(r.version, "sha256:") }

// isMutable reports whether the reference is neither an exact version nor a digest.
func (r chartRef) isMutable() bool {
	_, err := semver.StrictNewVersion(strings.TrimPrefix(strings.ReplaceAll(r.version, "_", "+"), "v"))
	return err != nil && !r.isDigest()
}

func (r chartRef) resolvedIfMutable(resolved string) string {
	if !r.isMutable() {
		return ""
	}
	return resolved
}

func (c *Client) remoteChart(ctx context.Context, ref chartRef) ([]byte, error) {
	download := c.downloadChart
	if ref.repository.Scheme == "oci" {
		download = c.pull
	}
	return c.cachedOrDownloadedContent(ctx, ref.request(), func(ctx context.Context) ([]byte, string, error) {
		data, version, err := download(ctx, ref)
		if err != nil {
			return nil, "", err
		}
		// Without a digest to check, a proxy's login page would stay in the cache for good.
		if _, err := archiveMetadata(data); err != nil {
			return nil, "", fmt.Errorf("the download is not a chart archive: %w", err)
		}
		resolved := ref.resolvedIfMutable(version)
		if resolved != "" {
			// Also cache it under its exact version.
			exact := ref
			exact.version = version
			exact.tagFilter = ""
			err = c.cache.storeEntry(exact.request(), cacheEntry{Digest: digestOf(data), Resolved: exact.resolvedIfMutable(version)})
		}
		return data, resolved, err
	})
}
