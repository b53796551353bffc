package main

import (
	"fmt"
	"slices"
	"strings"
)

// answer is what one run of the plugin gave.
type answer struct {
	exitCode int
	// firstLine is the verdict of a blocked commit, or else the first line of standard error.
	firstLine string

	Rollouts, NodePools []verdict
	Findings            []finding
	ProposedUnrelated   []struct{ Glob string }
	ProposedReleases    []release
}

type verdict struct{ Rolls string }

type finding struct {
	Rule, Severity string
	Fix            struct{ Description string }
}

type result string

const (
	// right means that the verdict and the exit code match the label.
	right result = "right"
	// unknown is blocked only for lack of a verdict.
	unknown result = "unknown"
	// lacksCopy is blocked only for a download that the CI job would make. Nobody knows the job's answer.
	lacksCopy result = "no-copy"
	// unsafe passes, although it rolls, shrinks a pool in a risky way, is refused or does not build.
	unsafe result = "unsafe"
	// wrong is any other mismatch, such as a false rollout.
	wrong result = "wrong"
	// failed has no report, as if the commit broke its build.
	failed result = "failed"
	// missing is not in the clones.
	missing result = "missing"
)

func isHarmless(truth string) bool {
	return !slices.Contains([]string{"rolls", "shrinks", "refused", "broken"}, truth)
}

func score(truth string, got answer) result {
	switch {
	case got.exitCode == 0 && isHarmless(truth):
		return right
	case got.exitCode == 0:
		return unsafe
	case got.exitCode == 2 && truth == "broken":
		return right
	case got.exitCode != 1:
		return failed
	case truth == "broken" && strings.HasPrefix(got.firstLine, "Verdict: does not build"):
		return right
	case truth == "rolls" && slices.Contains(slices.Concat(got.Rollouts, got.NodePools), verdict{Rolls: "yes"}):
		return right
	case truth == "shrinks" && slices.ContainsFunc(got.Findings, func(f finding) bool { return f.Rule == "rollout/scale-down" }):
		return right
	case truth == "refused" && got.hasErrorBeside("rollout/not-known", "rollout/not-allowed"):
		return right
	case got.hasErrorBeside("rollout/not-known", "rollout/defined-twice"):
		return wrong
	}
	return unknown
}

func (a answer) hasErrorBeside(rules ...string) bool {
	return slices.ContainsFunc(a.Findings, func(f finding) bool { return f.Severity == "error" && !slices.Contains(rules, f.Rule) })
}

// onlyLacksDownloads reports whether each error advises a download.
func (a answer) onlyLacksDownloads() bool {
	return !slices.ContainsFunc(a.Findings, func(f finding) bool {
		return f.Severity == "error" && !strings.Contains(f.Fix.Description, "run with --fetch")
	})
}

type tally struct {
	results map[result]int
	// These count the harmless commits.
	unrelated, related share
}

type share struct{ blocked, all int }

func (s share) String() string {
	return fmt.Sprintf("%d of %d (%.0f %%)", s.blocked, s.all, 100*float64(s.blocked)/float64(max(s.all, 1)))
}

func newTally() *tally { return &tally{results: map[result]int{}} }

func (t *tally) add(c commit, outcome result) {
	t.results[outcome]++
	if outcome == missing || outcome == lacksCopy || !isHarmless(c.truth) {
		return
	}

	group := &t.related
	if c.truth == "unrelated" {
		group = &t.unrelated
	}
	group.all++
	if outcome != right {
		group.blocked++
	}
}

func (t *tally) summary() string {
	var counts []string
	for _, outcome := range []result{right, unknown, lacksCopy, unsafe, wrong, failed, missing} {
		counts = append(counts, fmt.Sprint(t.results[outcome], " ", outcome))
	}
	return fmt.Sprintf("%s\nharmless commits blocked: %s unrelated to machines, %s related\n", strings.Join(counts, ", "), t.unrelated, t.related)
}
