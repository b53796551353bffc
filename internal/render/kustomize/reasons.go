package kustomize

import (
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/wording"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render/fetch"
)

// These are the reasons why a part of a kustomization is omitted. Users' approvals store a hash of the
// first string of each, so reword only the second, which reports show.

var pluginNotRun = wording.New(
	"it uses a kustomize plugin, which is not run",
	"it uses a kustomize plugin, which is not run",
)

// NotFetched describes a URL without its credentials and query.
func NotFetched(url string) wording.Reason {
	url, _, _ = strings.Cut(url, "?")
	return wording.Format(
		"the remote resource %s is not downloaded",
		"the remote resource %s is not downloaded",
		fetch.NormalizeURL(url),
	)
}

func missingResource(name string) wording.Reason {
	return wording.Format(
		"it names a file or directory that does not exist: %s",
		"it names a file or directory that does not exist: %s",
		name,
	)
}

func encryptedResource(name string) wording.Reason {
	return wording.Format(
		"SOPS encrypted all of %s, including its kind",
		"SOPS encrypted all of %s, including its kind",
		name,
	)
}

func unsupportedChart(name string) wording.Reason {
	return wording.Format(
		"its chart %s cannot be rendered: a values file is remote or missing, or it uses helmChartInflationGenerator or nameTemplate",
		"its chart %s cannot be rendered: a values file is remote or missing, or it uses helmChartInflationGenerator or nameTemplate",
		name,
	)
}
