package cases

import (
	"bytes"
	"cmp"
	"crypto/sha256"
	"encoding/json"
	"fmt"
	"maps"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"k8s.io/utils/ptr"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/e2e/casetest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/e2e/sweep"
)

// This file runs the gate on the pull requests that the laws derive from a case.

const lawSettings = ".rollout-pin.yaml"

// lawCase is a case that compares two revisions.
type lawCase struct {
	t             *testing.T
	name          string
	before, after revisionFiles
	// inputFlags tell the plugin what to read. The laws set the gate's own flags.
	inputFlags []string
	// whyExcepted is set if the case is known to break the law.
	whyExcepted      string
	trials, breaches *atomic.Int64
}

// testLaw checks a law on the selected cases, and on the named ones, which are known to need the law.
func testLaw(t *testing.T, law func(lawCase), named ...string) {
	all := shuffledLawCases(t, fmt.Sprint(*seed))
	exceptions := exceptionsOf(t)
	for _, name := range slices.AppendSeq(slices.Clone(named), maps.Keys(exceptions)) {
		require.True(t, slices.ContainsFunc(all, func(c casetest.Case) bool { return c.Name == name }), "no case %s", name)
	}

	var total atomic.Int64
	t.Cleanup(func() { t.Logf("%d trials", total.Load()) })
	for _, found := range all {
		isNamed, whyExcepted := slices.Contains(named, found.Name), exceptions[found.Name]
		if !isNamed && whyExcepted == "" && !isSelectedForLaws(found) {
			continue
		}
		t.Run(found.Name, func(t *testing.T) {
			t.Parallel()
			c := readLawCase(t, found)
			c.whyExcepted = whyExcepted
			// This also runs if the law skips the case.
			defer func() {
				total.Add(c.trials.Load())
				if isNamed {
					assert.Positive(t, c.trials.Load(), "the law no longer applies to this case")
				}
				if whyExcepted != "" && *seed == seedOfExceptions {
					assert.Positive(t, c.breaches.Load(), "the law holds, so remove the case from %s", exceptionsFile)
				}
			}()
			law(c)
		})
	}
}

// shuffledLawCases returns the cases that compare two revisions, in an order that depends on the key.
func shuffledLawCases(t *testing.T, key string) []casetest.Case {
	all := casetest.Select(t, 200, func(c casetest.Case) bool { return c.Git && baseRefArgs(c) != nil })
	return sweep.Shuffled(key, all, casetest.Case.String)
}

// baseRefArgs returns the first command line that checks the work tree against a revision, or nil.
func baseRefArgs(c casetest.Case) []string {
	for _, r := range c.Runs {
		if slices.Contains(r.Args, "--base-ref") && r.Args[0] == "check" && r.Stdin == "" {
			return r.Args
		}
	}
	return nil
}

func readLawCase(t *testing.T, found casetest.Case) lawCase {
	c := lawCase{
		t: t, name: found.Name, trials: new(atomic.Int64), breaches: new(atomic.Int64),
		before: readFiles(t, filepath.Join(found.Dir, "before")),
		after:  readFiles(t, filepath.Join(found.Dir, "after")),

		inputFlags: inputFlagsOf(found),
	}
	definition, err := load(found.Dir)
	require.NoError(t, err)
	if len(definition.Symlinks) > 0 {
		t.Skip("the derived revisions have no symbolic links")
	}
	for name := range c.before.with(c.after) {
		if strings.Contains(name, ".rollout-pin.") && strings.Contains(c.before[name]+c.after[name], "fetch") {
			t.Skip("a derived revision could turn on downloads")
		}
	}
	return c
}

func inputFlagsOf(found casetest.Case) []string {
	var flags []string
	args := baseRefArgs(found)
	for i, arg := range args {
		switch arg {
		case "-f", "-k", "--source", "--unrelated", "--ignore", "--set", "--crds", "--lookup", "--now":
			flags = append(flags, arg, args[i+1])
		}
	}
	return flags
}

// expect counts one trial of a law.
func (c lawCase) expect(holds bool, format string, args ...any) {
	c.t.Helper()
	c.trials.Add(1)
	if holds {
		return
	}
	c.breaches.Add(1)
	if c.whyExcepted == "" {
		c.t.Errorf(format, args...)
	} else {
		c.t.Logf("a listed exception (%s): %s", c.whyExcepted, fmt.Sprintf(format, args...))
	}
}

// commandResult is the answer of a command, and the work tree that it left.
type commandResult struct {
	answer
	files revisionFiles
}

// commandResults saves time, because the laws ask many of the same questions.
var commandResults sync.Map

// run runs a command in a new repository, in which base is committed and head is the work tree.
func (c lawCase) run(base, head revisionFiles, args ...string) commandResult {
	args = slices.Concat(args, []string{"--base-ref", "HEAD"}, c.inputFlags)
	key := sha256.Sum256(fmt.Appendf(nil, "%q %q %q", args, base, head))
	if known, ok := commandResults.Load(key); ok {
		return known.(commandResult)
	}

	// A derived revision can be empty, which git would not commit.
	const keep = ".gitkeep"
	dir := commitAndEdit(c.t, base.with(revisionFiles{keep: ""}), head.with(revisionFiles{keep: ""}))
	a, err := pool.run(request{dir, args, nil})
	require.NoError(c.t, err)
	require.NoError(c.t, os.RemoveAll(filepath.Join(dir, ".git")))

	result := commandResult{a, readFiles(c.t, dir)}
	delete(result.files, keep)
	commandResults.Store(key, result)
	return result
}

// finalRules are about the team's own limits or the text of its files, so no approval lifts their errors.
// The list is independent of the rules' declarations, so that a wrong declaration breaks a law.
var finalRules = regexp.MustCompile(`^(config/|render/|rollout/(too-many|defined-twice|gate-weakened)|pin/max-minor-skew)`)

// windowRule holds an approved change until its window opens. It predicts nothing, and ends by itself.
const windowRule = "rollout/window-not-open"

// gateAnswer is what check says about a pull request.
type gateAnswer struct {
	answer
	// These are the ids of the rules that report an error.
	errors, predictions []string
	// These are pools and other subjects, as "Kind/name".
	unapproved, replaced, deleted []string
	// machines is the size of the pools that roll or may roll, which counts towards --max-machines.
	machines int
	// hasUncountedPool is true if the report does not show the size of such a pool.
	hasUncountedPool bool
	// manualFolders are the folders that no Flux or Argo CD object applies.
	manualFolders []string
}

func (a gateAnswer) passes() bool { return a.Code == 0 }

// onlyWaits reports whether the change is approved, and the report says that it passes when its window opens.
func (a gateAnswer) onlyWaits() bool {
	return slices.Equal(slices.Compact(slices.Clone(a.errors)), []string{windowRule}) && a.mentions("run the job again when the window opens")
}

func (a gateAnswer) isFinal() bool {
	return a.Code > 1 || slices.ContainsFunc(a.errors, finalRules.MatchString)
}

func (a gateAnswer) blocksReplacement() bool {
	return slices.ContainsFunc(a.replaced, func(name string) bool { return slices.Contains(a.unapproved, name) })
}

// onlyDeletes reports whether the deletion of pools is all that needs an approval.
func (a gateAnswer) onlyDeletes() bool {
	return len(a.deleted) > 0 && len(a.replaced) == 0 && len(a.unapproved) == len(a.deleted)
}

func (a gateAnswer) mentions(text string) bool { return bytes.Contains(a.Stdout, []byte(text)) }

func (c lawCase) check(base, head revisionFiles) gateAnswer {
	return parseGateAnswer(c.t, c.run(base, head, "check", "--require-approval", "-o", "json").answer)
}

func parseGateAnswer(t *testing.T, printed answer) gateAnswer {
	result := gateAnswer{answer: printed}
	if len(result.Stdout) == 0 {
		return result
	}
	var report struct {
		Rollouts, NodePools []struct {
			Kind, Name, Pool, Rolls, How string
			Machines                     *int
		}
		Units    []struct{ Kind, Name string }
		Findings []struct {
			Rule, Severity, Subject string
			Suppressed              any
			Object                  struct{ Kind, Name string }
		}
	}
	require.NoError(t, json.Unmarshal(result.Stdout, &report))

	for _, f := range report.Findings {
		if f.Severity != "error" || f.Suppressed != nil && f.Suppressed != false {
			continue
		}
		result.errors = append(result.errors, f.Rule)
		switch {
		case f.Rule == "rollout/not-allowed" || f.Rule == "rollout/not-known":
			result.unapproved = append(result.unapproved, cmp.Or(f.Subject, f.Object.Kind+"/"+f.Object.Name))
		case f.Rule != windowRule && !finalRules.MatchString(f.Rule) && !slices.Contains(result.predictions, f.Rule):
			result.predictions = append(result.predictions, f.Rule)
		}
	}
	for _, verdict := range slices.Concat(report.Rollouts, report.NodePools) {
		name := cmp.Or(verdict.Kind, "NodePool") + "/" + cmp.Or(verdict.Pool, verdict.Name)
		switch {
		case verdict.How == "Deleted":
			result.deleted = append(result.deleted, name)
		case verdict.How == "Replace" && verdict.Rolls == "yes":
			result.replaced = append(result.replaced, name)
		}
		if verdict.Rolls != "no" {
			result.machines += ptr.Deref(verdict.Machines, 0)
			result.hasUncountedPool = result.hasUncountedPool || verdict.Machines == nil
		}
	}
	slices.Sort(result.deleted)
	for _, unit := range report.Units {
		if (unit.Kind == "Manifests" || unit.Kind == "Kustomize") && !slices.Contains(result.manualFolders, unit.Name) {
			result.manualFolders = append(result.manualFolders, unit.Name)
		}
	}
	return result
}

// approve returns head after one approve command.
func (c lawCase) approve(base, head revisionFiles, rules ...string) revisionFiles {
	return c.run(base, head, append([]string{"approve", "--reason", "reviewed"}, rules...)...).files
}

// approveAll approves the rollouts, and each prediction once by name. An edit is judged only after its
// refusal is accepted, which can reveal the error of another rule.
func (c lawCase) approveAll(base, head revisionFiles) revisionFiles {
	var named []string
	rules := c.check(base, head).predictions
	for {
		head = c.approve(base, head, rules...)
		named = append(named, rules...)
		rules = slices.DeleteFunc(c.check(base, head).predictions, func(rule string) bool { return slices.Contains(named, rule) })
		if len(rules) == 0 {
			return head
		}
	}
}

// partialChanges returns up to four different revisions between those of the case.
func (c lawCase) partialChanges() []partialChange {
	candidates := slices.Concat(singleEdits(c.before, c.after, " first"), singleEdits(c.after, c.before, " last"))
	candidates = sweep.Shuffled(fmt.Sprint(*seed), candidates, func(part partialChange) string { return part.name })

	var parts []partialChange
	seen := []revisionFiles{c.before, c.after}
	for _, part := range candidates {
		// The settings change last, because merging a weaker setting first is meant to let a change pass.
		part.files.takeFile(lawSettings, c.before)
		if len(parts) < 4 && !slices.ContainsFunc(seen, func(files revisionFiles) bool { return maps.Equal(files, part.files) }) {
			parts = append(parts, part)
			seen = append(seen, part.files)
		}
	}
	return parts
}
