package cli

import (
	"slices"
	"strings"
)

// Several commands share these descriptions of flags. In the description of any flag, the first line is
// what --help shows. A second line has details, which only the reference in the manual shows.
const (
	// ProfileUsage describes --profile.
	ProfileUsage = "rules for worker version pins: caep, draft-impl or released\n" +
		"These are the Cluster API proposal, its draft implementation, and Cluster API as released, without pins."

	// WorkloadFormsUsage describes the values of --workload.
	WorkloadFormsUsage = "CLUSTER=PATH, CLUSTER=context:NAME or from-secrets\n" +
		"These read saved objects, a kubeconfig context, or the management cluster's kubeconfig Secrets. CLUSTER can be NAMESPACE/NAME."

	// GenerationUsage describes --operator-generation.
	GenerationUsage = "design of the HyperShift operator: auto, A or C\n" +
		"In A, up to v0.1.86, every change of the payload replaces nodes. " +
		"In C, from v0.1.87, HyperShift's own changes wait for the next rollout."

	// AssumeUsage describes --assume.
	AssumeUsage = "supply a NodePool's hash or version that no object stores, as [POOL:]KEY=VALUE\n" +
		"KEY is hash, rolloutHash, rolloutHashWithoutVersion or version."

	// PayloadsUsage describes --payloads.
	PayloadsUsage = "compare the payloads in a NodePool's Secrets\nSecret values are never shown."

	// NowUsage describes --now.
	NowUsage = "RFC 3339 time to treat as the present"
)

// outputUsage describes --output. The help names only the first few formats.
func outputUsage(formats, templates []string) string {
	const namedInHelp = 4
	split := min(namedInHelp, len(formats))
	return "output format, such as " + strings.Join(formats[:split], ", ") +
		"\nThe others are " + strings.Join(slices.Concat(formats[split:], templates), ", ") + "."
}
