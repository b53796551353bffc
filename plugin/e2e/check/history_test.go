package check

import (
	"flag"
	"fmt"
	"math/rand/v2"
	"path"
	"slices"
	"testing"

	"github.com/stretchr/testify/require"
	"k8s.io/apimachinery/pkg/util/sets"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/e2e/sweep"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/e2e/internal/fixture"
)

// A history is a series of pull requests, one a day. These laws hold after each of them:
//
//	harm        A pool that loses machines is blocked, whatever approvals the repository has or had.
//	harmless    No other pool is blocked.
//	way         The command that the report prints makes the check pass.
//	stable      A second `approve` changes no file, and `approve` never makes a passing check fail.
//	named       Only the pools that the report named get new approvals.
//	generation  A new approval has a higher generation than every merged one of its pool.
//	size        An approval does not grow with the history.
//	together    Several merged commits pass against an older base, as far as docs/approvals.md promises.
//	preflight   A sync that gives a pool new machines passes only with its approval, and within its window.

var (
	historySeed   = flag.Uint64("history-seed", 1, "seed of the first random history")
	historyCount  = flag.Uint64("histories", 3, "number of random histories")
	historyLength = flag.Int("pull-requests", 10, "number of pull requests in each random history")
)

func TestHistoryOfRandomPullRequests(t *testing.T) {
	forms := []repositoryForm{withClusterClass, withChart, withHyperShift}
	for seed := *historySeed; seed < *historySeed+sweep.Size(*historyCount); seed++ {
		form := forms[seed%uint64(len(forms))]
		t.Run(fmt.Sprintf("seed %d with %s", seed, form), func(t *testing.T) {
			h, random := newHistory(t, form), rand.New(rand.NewPCG(seed, 0))
			for range *historyLength {
				h.merge(h.randomPullRequest(random))
				h.checkTogether(2 + random.IntN(6))
			}
		})
	}
}

func TestHistoryAfterAControllerUpgrade(t *testing.T) {
	h := newHistory(t, withHyperShift)
	h.merge(h.editOfEast(func(c *managementCluster) { c.mirror++ }))
	for range 4 {
		h.merge(h.editOfEast(func(c *managementCluster) { c.pools[0].image++ }))
	}
	h.checkTogether(5)
}

func TestHistoryWithARepeatedDeletion(t *testing.T) {
	h := newHistory(t, withChart)
	h.merge(h.editOfEast(func(c *managementCluster) { c.pools[1].image++ }))
	h.merge(h.editOfEast(func(c *managementCluster) { c.pools[1].deleted = true }))
	h.merge(h.revertTo(1))
	h.merge(h.revertTo(2))
}

func TestHistoryWithARevertedScaleDown(t *testing.T) {
	h := newHistory(t, withClusterClass)
	h.merge(h.editOfEast(func(c *managementCluster) { c.pools[0].image++ }))
	h.merge(h.editOfEast(func(c *managementCluster) { c.pools[0].replicas = 0 }))
	h.merge(h.revertTo(1))
	h.merge(h.editOfEast(func(c *managementCluster) { c.pools[0].image++ }))
	h.checkTogether(2)
}

func TestHistoryWithARepeatedDowngrade(t *testing.T) {
	h := newHistory(t, withClusterClass)
	downgrade := h.editOfEast(func(c *managementCluster) { c.patchVersion--; c.pools[1].deleted = true })
	downgrade.window = approvalWindow{opens: 3, closes: 5}
	h.merge(downgrade)
	h.merge(h.revertTo(0))
	h.merge(h.revertTo(1))
}

type history struct {
	t *testing.T
	// commits are the merged pull requests. The index of each is its day.
	commits []pullRequest
	// generations has the highest merged generation of each pool.
	generations map[string]int
}

type pullRequest struct {
	title     string
	fleet     fleet
	approvals approvalFiles
	// window is what the author asks for, if the change needs an approval.
	window approvalWindow
}

// approvalWindow counts in days of the history. Zero leaves that end open.
type approvalWindow struct{ opens, closes int }

// windowFlags returns the flags with which approve sets exactly this window.
func (h *history) windowFlags(w approvalWindow) []string {
	var flags []string
	if w.opens > 0 {
		flags = append(flags, "--not-before", noonOf(w.opens))
	} else if slices.ContainsFunc(h.commits, func(pr pullRequest) bool { return pr.window.opens > h.today() }) {
		flags = append(flags, "--not-before", "0s") // Otherwise approve keeps the window of a waiting approval.
	}
	if w.closes > 0 {
		flags = append(flags, "--until", noonOf(w.closes))
	}
	return flags
}

func newHistory(t *testing.T, form repositoryForm) *history {
	if testing.Short() {
		t.Skip("a history runs many commands")
	}
	h := &history{t: t, commits: []pullRequest{{fleet: newFleet(form)}}, generations: map[string]int{}}
	t.Chdir(t.TempDir())
	h.writeWorkTree(h.main().fleet, "")
	fixture.CommitOnMain(t, ".")
	return h
}

func (h *history) today() int { return len(h.commits) }

func (h *history) main() pullRequest { return h.commits[len(h.commits)-1] }

func (h *history) editOfEast(edit func(*managementCluster)) pullRequest {
	pr := pullRequest{title: "edit", fleet: h.main().fleet, approvals: h.main().approvals}
	edit(&pr.fleet.clusters[0])
	return pr
}

// revertTo undoes all later commits, with their approvals, as `git revert` does.
func (h *history) revertTo(day int) pullRequest {
	return pullRequest{title: fmt.Sprint("revert to ", day), fleet: h.commits[day].fleet, approvals: h.commits[day].approvals}
}

func (h *history) randomPullRequest(random *rand.Rand) pullRequest {
	pr := pullRequest{fleet: h.main().fleet, approvals: h.main().approvals}
	earlier := max(0, h.today()-[]int{2, 2, 2, 3, 5}[random.IntN(5)])
	switch choice := random.IntN(20); {
	case choice > 6 || h.today() < 3:
		pr.title, pr.fleet = "edit", pr.fleet.withRandomEdit(random)
	case choice < 4:
		pr = h.revertTo(earlier)
	case choice < 6:
		pr.title, pr.fleet = fmt.Sprint("restore the manifests of ", earlier), h.commits[earlier].fleet
	default:
		pr.title, pr.approvals = "remove expired approvals", h.approve([]string{"approve", "--remove-expired"})
	}
	windows := []approvalWindow{{}, {}, {closes: h.today() + 4}, {opens: h.today() + 2, closes: h.today() + 8}}
	pr.window = windows[random.IntN(len(windows))]
	return pr
}

// merge checks a pull request, approves it as its report says, merges it and syncs it.
func (h *history) merge(pr pullRequest) {
	t, base := h.t, h.main()
	t.Logf("day %d: %s, window %v: %v", h.today(), pr.title, pr.window, pr.fleet.clusters)
	want := expectedAnswerFor(base.fleet, pr.fleet)
	h.writeWorkTree(pr.fleet, pr.approvals)

	first := h.check("main")
	require.Equal(t, want.isRefused, first.hasOtherError, "harm: only a downgrade is refused, and each one is\n%s", first.errors)
	require.Equal(t, first.errors == "", first.passes, "harm: an error fails the check")
	require.Empty(t, first.blocked.Difference(want.mayBlock), "harmless:\n%s", first.errors)
	// The pools of a refused Cluster get no findings of their own.
	named := want.mayBlock
	if !want.isRefused {
		require.Empty(t, want.mustBlock.Difference(first.blocked), "harm: these pools pass")
		named = first.blocked
	}
	if first.passes {
		pr.window = approvalWindow{}
	} else {
		require.NotEmpty(t, first.command, "way: the report prints no command")
	}

	approved := h.approve(first.command, h.windowFlags(pr.window)...)
	if !first.passes || approved != pr.approvals {
		second := h.check("main")
		require.True(t, second.passes, "way: blocked after %q:\n%s", first.command, second.errors)
		require.Equal(t, approved, h.approve(nil), "stable: a second approve edits the files")
	}
	h.checkEntries(pr.approvals, approved, named)
	for c := range base.fleet.clusters {
		approved = h.sync(c, pr, approved)
	}

	h.git("add", "-A")
	h.git("commit", "-q", "--allow-empty", "-m", pr.title)
	pr.approvals = approved
	h.commits = append(h.commits, pr)
	for _, entry := range approved.entries(t) {
		if !entry.acceptsError() {
			h.generations[entry.pool()] = max(h.generations[entry.pool()], entry.Generation)
		}
	}
}

// These bounds leave room for all the manifests of a pool, and for one inherited source of each kind.
const maxSourcesOfEntry, maxEntriesOfSubject = 12, 2

func (h *history) checkEntries(before, after approvalFiles, named sets.Set[string]) {
	old := before.entries(h.t)
	entriesOfSubject := map[string]int{}
	for _, entry := range after.entries(h.t) {
		entriesOfSubject[entry.Target+entry.Subject]++
		require.LessOrEqual(h.t, entriesOfSubject[entry.Target+entry.Subject], maxEntriesOfSubject, "size:\n%s", after)
		require.LessOrEqual(h.t, len(entry.Sources), maxSourcesOfEntry, "size:\n%s", after)
		require.Len(h.t, entry.Sources, sets.New(entry.Sources...).Len(), "size: a source is repeated")

		isOld := slices.ContainsFunc(old, func(o storedApproval) bool { return o.pool() == entry.pool() && o.Generation == entry.Generation })
		if !isOld && !entry.acceptsError() {
			require.Contains(h.t, named, entry.pool(), "named")
			require.Greater(h.t, entry.Generation, h.generations[entry.pool()], "generation of %s", entry.pool())
		}
	}
}

// sync takes management cluster c through its preflights, and returns the approvals with any that they asked for.
func (h *history) sync(c int, pr pullRequest, approved approvalFiles) approvalFiles {
	live := pr.fleet
	live.clusters[c] = h.main().fleet.clusters[c]
	want, dayOfSync := expectedAnswerFor(live, pr.fleet), max(h.today(), pr.window.opens)

	if want.isRefused || want.movesPool {
		// A preflight sees more than CI reported: the version that runs, or that its Kustomization does prune the pool.
		for _, blocked := range h.preflights(live, pr.fleet, approved, dayOfSync) {
			approved = h.approve(blocked.command, h.windowFlags(pr.window)...)
		}
	}
	require.Empty(h.t, h.preflights(live, pr.fleet, approved, dayOfSync), "preflight: an approved sync is blocked")

	if slices.ContainsFunc(sets.List(want.mustBlock), func(pool string) bool { return h.getsUnseenMachines(pool, pr.fleet) }) {
		h.checkBlockedSyncs(live, pr, approved)
	}
	return approved
}

func (h *history) checkBlockedSyncs(live fleet, pr pullRequest, approved approvalFiles) {
	require.NotEmpty(h.t, h.preflights(live, pr.fleet, pr.approvals, h.today()), "preflight: an unapproved sync passes with these approvals:\n%s", pr.approvals)
	if pr.window.opens > 0 {
		require.NotEmpty(h.t, h.preflights(live, pr.fleet, approved, h.today()), "preflight: a sync passes before its window")
	}
	if pr.window.closes > 0 {
		require.NotEmpty(h.t, h.preflights(live, pr.fleet, approved, pr.window.closes+1), "preflight: a sync passes after its window")
	}
}

// getsUnseenMachines is false if a pool of this name had the same machines before. A preflight has no git
// history, so docs/limits/all.md says that it accepts the old approval again.
func (h *history) getsUnseenMachines(pool string, head fleet) bool {
	next := head.machines()[pool].spec
	next.kustomization = 0
	for _, commit := range h.commits {
		for _, cluster := range managementClusterNames {
			seen := commit.fleet.machines()[path.Join(cluster, path.Base(pool))].spec
			repeatsDeletion := next == machineSpec{} && seen.kustomization != 0 // A move was approved as a deletion.
			seen.kustomization = 0
			if seen == next || repeatsDeletion {
				return false
			}
		}
	}
	return true
}

// checkTogether checks the last commits as one change, as their promotion to another branch does.
func (h *history) checkTogether(count int) {
	if count >= len(h.commits) {
		return
	}
	commits := h.commits[len(h.commits)-count-1:]
	answer := h.check(fmt.Sprint("main~", count))
	for pool := range answer.blocked {
		require.False(h.t, h.passesTogether(commits, pool), "together: the last %d commits are blocked for %s:\n%s", count, pool, answer.errors)
	}
}

// passesTogether reports whether the manual promises that a pool passes between the first commit and the last.
func (h *history) passesTogether(commits []pullRequest, pool string) bool {
	promised := path.Base(pool) != operatorName
	for i, commit := range commits[1:] {
		previous := commits[i]
		before := previous.fleet.machines()[pool]
		after, exists := commit.fleet.machines()[pool]
		hasExpired := commit.window.closes > 0 && commit.window.closes <= h.today()
		switch {
		case hasExpired && expectedAnswerFor(previous.fleet, commit.fleet).mayBlock.Has(pool):
			return false
		case commit.approvals.generationOf(h.t, pool) < previous.approvals.generationOf(h.t, pool):
			// A revert has revoked the pool's approval.
			promised = false
		case before.spec != after.spec:
			// An edit of an empty or absent pool has no approval that could cover the machines of the first commit.
			promised = before.count > 0 && (after.count > 0 || !exists)
		}
	}

	// The approval of a scale-down names one size. After 9, 0 and 2 replicas, nobody has approved the step from 9 to 2.
	sizeIn := func(commit pullRequest) int { return commit.fleet.machines()[pool].count }
	first, last := sizeIn(commits[0]), sizeIn(commits[len(commits)-1])
	grewBack := slices.ContainsFunc(commits, func(c pullRequest) bool { return sizeIn(c) < last })
	if grewBack && isLargeScaleDown(first, last) {
		return false
	}
	return promised
}
