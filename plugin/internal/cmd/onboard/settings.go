package onboard

import (
	"fmt"
	"strconv"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/plural"
)

// settings returns the text of the .rollout-pin.yaml that `init --write` creates. What only the user can
// confirm is written as a comment, for the user to uncomment.
func (s Setup) settings() string {
	var b strings.Builder
	b.WriteString(`# Settings of kubectl rollout-pin. "kubectl rollout-pin config print" lists all of them.

# Fail a change that may replace or delete machines, until "kubectl rollout-pin approve" has recorded it.
requireApproval: true

# Download remote charts and sources, from the hosts that the base revision uses.
fetch: true
`)
	if s.ReleaseWithoutPins != "" {
		fmt.Fprintf(&b, "\n# Cluster API %s does not support worker version pins. Remove this when you install a release that does.\nprofile: released\n", s.ReleaseWithoutPins)
	}
	if len(s.Releases) > 0 {
		writeReleases(&b, s.Releases)
	}
	if s.UnusedValuesFile != "" {
		fmt.Fprintf(&b, `
# Helm releases that are installed by hand or by a script. Fill in an entry for each cluster.
# releases:
# - name: NAME
#   namespace: NAMESPACE
#   repository: URL
#   chart: CHART
#   version: VERSION
#   values: [%q]
`, s.UnusedValuesFile)
	}
	writeList(&b, "fetchAllow", s.FetchAllow)
	writeList(&b, "ignorePaths", s.IgnorePaths)
	s.writeIgnoreProposals(&b)
	writeList(&b, "unrelated", s.Unrelated)
	if len(s.Proposals) == 0 {
		return b.String()
	}
	b.WriteString(`
# The entries below could not be rendered, so any change to them fails the gate. Uncomment an entry
# only if you know that it creates no machines. The gate then passes its changes unexamined.
`)
	if len(s.Unrelated) == 0 {
		b.WriteString("# unrelated:\n")
	}
	for _, p := range s.Proposals {
		fmt.Fprintf(&b, "# - %s%s\n", strconv.Quote(p.Glob), p.trailingComment())
	}
	return b.String()
}

// writeIgnoreProposals writes the proposed entries of ignorePaths as comments. They must directly follow that list, so
// that an uncommented entry extends it.
func (s Setup) writeIgnoreProposals(b *strings.Builder) {
	if len(s.IgnoreProposals) == 0 {
		return
	}
	b.WriteString(`
# No Flux or Argo CD object installs the charts or templates below, and they could not be rendered.
# Uncomment an entry only if nothing else installs it. The gate then no longer reads that folder.
`)
	if len(s.IgnorePaths) == 0 {
		b.WriteString("# ignorePaths:\n")
	}
	for _, p := range s.IgnoreProposals {
		fmt.Fprintf(b, "# - %s%s\n", strconv.Quote(p.Glob), p.trailingComment())
	}
}

func writeList(b *strings.Builder, name string, items []string) {
	if len(items) > 0 {
		fmt.Fprintf(b, "\n%s:\n", name)
	}
	for _, item := range items {
		fmt.Fprintf(b, "- %s\n", strconv.Quote(item))
	}
}

func (p Proposal) trailingComment() string {
	var parts []string
	if p.Blocked > 0 {
		parts = append(parts, "blocked "+plural.Count(p.Blocked, "commit"))
	}
	if p.NeedsDownload {
		parts = append(parts, "needed only if it cannot be downloaded")
	}
	if len(parts) == 0 {
		return ""
	}
	return " # " + strings.Join(parts, "; ")
}
