package cases

import (
	"cmp"
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/e2e/casetest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/e2e/sweep"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// TestReportInvariants reads the text and Markdown reports of each run as a person would. None may repeat its
// advice, or contradict itself.
func TestReportInvariants(t *testing.T) {
	for _, found := range sweep.Sample(t, casetest.Select(t, 1, anyCase), casetest.Case.String) {
		t.Run(found.Name, func(t *testing.T) {
			t.Parallel()
			c, err := load(found.Dir)
			require.NoError(t, err)

			for _, r := range reportingRuns(c) {
				for _, report := range printReports(t, found.Dir, c, r) {
					for _, invariant := range invariants {
						if breach := invariant.findBreach(report); breach != "" {
							t.Errorf("%s, but found %q\n%s\n%s", invariant.name, breach, strings.Join(r.Args, " "), report.body)
						}
					}
				}
			}
		})
	}
}

var reportingCommand = regexp.MustCompile(`^(check|explain|lint|render-version (check|diff)|report merge)\b`)

// reportingRuns returns the runs whose command writes a report, changed so that they print it as text. Runs that
// differed only in their format become one.
func reportingRuns(c testCase) []run {
	var runs []run
	seen := map[string]bool{}
	for _, r := range c.Runs {
		r.Args = slices.DeleteFunc(slices.Clone(r.Args), func(arg string) bool { return arg == "--json" || arg == "--no-headers" })
		if i := slices.Index(r.Args, "-o"); i >= 0 && r.Args[i+1] != "wide" {
			r.Args = slices.Delete(r.Args, i, i+2)
		}
		key := fmt.Sprint(r.First, r.Args, r.Stdin)
		if reportingCommand.MatchString(strings.Join(r.Args, " ")) && !slices.Contains(r.Args, "--help") && !seen[key] {
			seen[key] = true
			runs = append(runs, r)
		}
	}
	return runs
}

// printReports gets both formats from one run. Bad input gives none.
func printReports(t *testing.T, dir string, c testCase, r run) []printedReport {
	file := filepath.Join(t.TempDir(), "report.md")
	command := prepareRun(t, dir, c, r)
	// The flag goes before a "--", after which the command line of a renderer follows.
	end := slices.Index(slices.Concat(r.Args, []string{"--"}), "--")
	command.Args = slices.Insert(slices.Clone(r.Args), end, "--report", "markdown="+file)
	a, err := pool.run(command)
	require.NoError(t, err)

	if strings.Contains(string(a.Stderr), "the format markdown cannot show") { // The page of a Secret is only text.
		a, err = pool.run(request{command.Dir, r.Args, command.Stdin})
		require.NoError(t, err)
		return []printedReport{readText(string(a.Stdout), string(a.Stderr))}
	}

	markdown, err := os.ReadFile(file)
	if mayBeBadInput := r.Exit == nil || strings.Contains(fmt.Sprint(r.Exit), "2"); err != nil && a.Code == 2 && mayBeBadInput {
		return nil
	}
	require.NoError(t, err, "%s", a.Stderr)
	return []printedReport{readText(string(a.Stdout), string(a.Stderr)), readMarkdown(string(markdown))}
}

// invariants each find the words of a report that break them, or "". Their examples do break them.
var invariants = []struct {
	name       string
	findBreach func(printedReport) string
	examples   []printedReport
}{
	{
		name:       "no advice appears twice",
		findBreach: findRepeatedAdvice,
		examples: []printedReport{
			readText("  fix: pin the pool to its version first, and wait\n    -> or pin the pool to its version first, and retry\n", ""),
			readText("  what to do instead, in this order:\n    1. use a version that the ClusterClass lists now\n\nerror  a/b\n  fix: use a version that the ClusterClass lists now\n", ""),
			readMarkdown("Next: kubectl get nodepool -n a b -o yaml\n| Check | What to do |\n|---|---|\n| c | add it: kubectl get nodepool -n a b -o yaml |\n"),
		},
	},
	{
		name:       "no section repeats a fact about an object",
		findBreach: findRepeatedFact,
		examples: []printedReport{
			readText("error  a/b\n  NodePool a/web\n  the release is too old, so the operator stops for now\n\nNodePool a/web  update\n  - the release is too old, so the operator stops (a.yaml:3)\n", ""),
			readText("Verdict: machines may roll: one of the scripts was assumed to be unchanged\n\nnot evaluated\n  checksums  Secret a/b\n    one of the scripts was assumed to be unchanged\n", ""),
		},
	},
	{
		name:       "no line repeats the next step or its reason",
		findBreach: findRepeatedNextStep,
		examples: []printedReport{
			readText("  next: an annotation of the pool changes, with unknown effect on nodes; use --base live\n  - An annotation of the pool changes, with unknown effect on nodes (a.yaml:3:7)\n", ""),
			readMarkdown("Next: an annotation of the pool changes, with unknown effect on nodes; wait\n- cause: an annotation of the pool changes, with unknown effect on nodes\n"),
		},
	},
	{
		name:       "each reference to a section has its target",
		findBreach: findDanglingReference,
		examples:   []printedReport{readText("Verdict: nothing rolls\n  fix: see \"next\" above\n", ""), readMarkdown("| see \"pin the pool...\" above |\n")},
	},
	{
		name:       "advice names no absent section",
		findBreach: findAbsentSection,
		examples:   []printedReport{readText("  next: wait\n  fix: follow the advice under \"next\" or \"not evaluated\"\n", "")},
	},
	{
		name:       "the first five lines have a step or a finding, unless there is nothing to do or the cause is long",
		findBreach: findLateStep,
		examples: []printedReport{
			readText("Verdict: not allowed: rolls 1 machine\n\nCluster a/b\n  rolls 1 machine\n\nerror  a/b\n\nHelp: blocked.md\n", ""),
			readText("Verdict: rolls 1 machine\n\nCluster a/b\n  rolls 1 machine\n    for an edit\n\nwarning  a/b\n", "0 errors, 1 warning, 0 infos"),
			readText("verdict: the version cannot be read\n\n\n\n\nerror  a/b\n", "1 error, 0 warnings, 0 infos"),
			readText("NodePool a/b  Stuck\nIt has 1 machine.\n\nCause\n  it is paused\n\nWhat to do\n  Resume it.\n", ""),
		},
	},
	{
		name:       "a Progressing pool says whether to wait",
		findBreach: findSilentProgress,
		examples:   []printedReport{readText("NodePool a/b  Progressing\n2 of 3 machines are available.\n\nWaiting  It boots.\n", "")},
	},
	{
		name:       "no unchanged object rolls",
		findBreach: findPattern(`(?m)^\S.* unchanged\b.*\n(  .*\n)*  (.*; )?(rolls|may roll|deletes|may delete|unknown whether it rolls)\b`),
		examples:   []printedReport{readText("NodePool a/b  unchanged\n  rolls 6 machines (Replace)\n", "")},
	},
	{
		name:       "a report with an error has findings",
		findBreach: findPattern(`(?s)No findings.*(\*\*error\*\*|\nerror  )`),
		examples:   []printedReport{readMarkdown("No findings.\n\n| **error** | a/b |\n")},
	},
	{
		name:       "each counted severity is shown",
		findBreach: findHiddenSeverity,
		examples: []printedReport{
			readText("Findings\n  warning  a/b  it is late\n", "1 pool: 0 errors, 1 warning, 1 info\n"),
			readMarkdown("1 error, 0 warnings, 0 infos\n"),
		},
	},
	{
		name:       "a Healthy pool is not failing",
		findBreach: findPattern(`  Healthy\b.*\n(.*\n)*Waiting .*\bfail`),
		examples:   []printedReport{readText("NodePool a/b  Healthy for 3d\n\nWaiting  One of its conditions is failing.\n", "")},
	},
	{
		name:       "the numbers of machines agree",
		findBreach: findUncountedMachines,
		examples: []printedReport{
			readText("3 of 3 machines are available.\n\nCause\n  1 of 4 machines are not ready\n", ""),
			readMarkdown("| 3 of 3 machines are available.<br>1 of 4 machines are not ready |\n"),
		},
	},
}

func TestInvariantsFindTheirExamples(t *testing.T) {
	for _, invariant := range invariants {
		t.Run(invariant.name, func(t *testing.T) {
			for _, example := range invariant.examples {
				assert.NotEmpty(t, invariant.findBreach(example), example.body)
			}
		})
	}
}

func findPattern(pattern string) func(printedReport) string {
	expression := regexp.MustCompile(pattern)
	return func(r printedReport) string { return expression.FindString(r.body) }
}

// findRepeatedAdvice looks for eight words in a row in two pieces of advice.
func findRepeatedAdvice(r printedReport) string {
	firstAdvice := map[string]int{}
	for i, advice := range r.advice {
		for _, phrase := range phrasesOf(advice) {
			if first, seen := firstAdvice[phrase]; seen && first != i {
				return phrase
			}
			firstAdvice[phrase] = i
		}
	}
	return ""
}

// sentenceStart matches a capital that does not make a word the name of a kind, as that of Cluster does.
var sentenceStart = regexp.MustCompile(`(^|\. )[A-Z]`)

// phrasesOf returns each run of eight words. A command at the end counts only as a whole, because the same
// command for another object must be printed in full to be of use.
func phrasesOf(advice string) []string {
	const length = 8
	var phrases []string
	prose, arguments, _ := strings.Cut(": "+advice, ": kubectl ")
	if command := "kubectl " + arguments; len(strings.Fields(command)) >= length {
		phrases = append(phrases, command)
	}

	prose = sentenceStart.ReplaceAllStringFunc(strings.TrimPrefix(prose, ": "), strings.ToLower)
	words := lists.Map(strings.Fields(prose), func(word string) string { return strings.TrimRight(word, ".,;:") })
	for i := 0; i+length <= len(words); i++ {
		phrases = append(phrases, strings.Join(words[i:i+length], " "))
	}
	return phrases
}

var (
	countedSeverity = regexp.MustCompile(`\b[1-9][\d,]* (error|warning|info)`)
	// A severity is shown if a rule follows it: in a finding's heading, in a row of a table, or in brackets.
	shownSeverity = regexp.MustCompile(`\b(error|warning|info)s?(  +[\w-]+| \([\w-]+/|(\*\*)? \| )`)
)

func findHiddenSeverity(r printedReport) string {
	shown := lists.Map(shownSeverity.FindAllStringSubmatch(r.body, -1), func(match []string) string { return match[1] })
	for _, counted := range countedSeverity.FindAllStringSubmatch(r.counts, -1) {
		if !slices.Contains(shown, counted[1]) {
			return counted[0]
		}
	}
	return ""
}

// machineCounts matches within a page, or within a cell of a table.
var machineCounts = regexp.MustCompile(`(\d+) of (\d+) machines? (?:is|are) available(?:; (\d+) exist)?[^|]*?\d+ of (\d+) machines are not `)

func findUncountedMachines(r printedReport) string {
	for _, match := range machineCounts.FindAllStringSubmatch(r.body, -1) {
		available, existing, inCondition := match[1], cmp.Or(match[3], match[2]), match[4]
		if available == existing && existing != inCondition {
			return match[0]
		}
	}
	return ""
}

var (
	nextStep = regexp.MustCompile(`(?m)^ *next: .*`)
	// statement matches a line or cell without its label and position.
	statement = regexp.MustCompile(`(?m)^[ -]*(?:cause: )?(.*?)(?: \(\S+\))?$`)
)

func findRepeatedNextStep(r printedReport) string {
	body := strings.ToLower(r.body)
	step := nextStep.FindString(body)
	if step == "" {
		return ""
	}
	_, below, _ := strings.Cut(body, step)
	for _, match := range statement.FindAllStringSubmatch(strings.NewReplacer(" |", "\n", "<br>", "\n").Replace(below), -1) {
		if len(strings.Fields(match[1])) >= 8 && strings.Contains(step, match[1]) {
			return match[1]
		}
	}
	return ""
}

var (
	namedSections = regexp.MustCompile(`follow the advice under "([^"]+)"(?: or "([^"]+)")?`)
	needsStep     = regexp.MustCompile(`Verdict: not allowed(?s:.*)\nHelp: |\A.+\n.{1,120}\n\nCause.{0,110}\n  .{1,200}\n(  .*\n)*\nWhat to do\n.{1,200}\n`)
	earlyStep     = regexp.MustCompile(`\A(.*\n){1,4}((?i: *(next|to do): )|(error|warning|info)  |What to do\n)|\A(.+\n\n){2,4}\| Severity `)
	// A warning of render-version, such as render/single-bundle, is not about the change.
	countsProblem = regexp.MustCompile(`\A(Verdict: .*\n.*\b[1-9][\d,]* (error|warning)|verdict: .*\n[1-9][\d,]* error)`)
	needsToWait   = regexp.MustCompile(`\A\S+ \S+  Progressing.*\n`)
	whetherToWait = regexp.MustCompile(`\A.*\n.*\n.*(you can wait|see (error|warning|the notes) )|\nWhat to do\n`)
)

func findAbsentSection(r printedReport) string {
	for _, match := range namedSections.FindAllStringSubmatch(r.body, -1) {
		for _, title := range match[1:] {
			if !regexp.MustCompile(`(?im)^[ #]*` + title).MatchString(r.body) {
				return match[0]
			}
		}
	}
	return ""
}

func findLateStep(r printedReport) string {
	headline, _, _ := strings.Cut(r.body, "\n")
	needsAction := needsStep.MatchString(r.body) || countsProblem.MatchString(headline+"\n"+r.counts)
	if !needsAction || earlyStep.MatchString(r.body) {
		return ""
	}
	return headline
}

func findSilentProgress(r printedReport) string {
	if whetherToWait.MatchString(r.body) {
		return ""
	}
	return needsToWait.FindString(r.body)
}

// findRepeatedFact looks for a statement of eight words that another section has made about the same object. The
// verdict is about all objects, and sums up the paragraphs of the pools.
func findRepeatedFact(r printedReport) string {
	const leastWords = 8
	for i, later := range r.sections {
		for _, earlier := range r.sections[:i] {
			followsVerdict := earlier.kind == verdictSection && later.kind != poolSection
			hasSameObject := later.object != "" && later.object == earlier.object && later.title != earlier.title
			if !followsVerdict && !hasSameObject {
				continue
			}
			for _, fact := range later.facts {
				if len(strings.Fields(fact)) >= leastWords && strings.Contains(strings.Join(earlier.facts, "\n"), fact) {
					return fact
				}
			}
		}
	}
	return ""
}

var quotingReference = regexp.MustCompile(`see "([^"]+?)(?:\.\.\.)?" above`)

func findDanglingReference(r printedReport) string {
	body := strings.ToLower(r.body)
	for _, match := range quotingReference.FindAllStringSubmatch(body, -1) {
		if above, _, _ := strings.Cut(body, match[0]); !strings.Contains(above, match[1]) {
			return match[0]
		}
	}
	return ""
}
