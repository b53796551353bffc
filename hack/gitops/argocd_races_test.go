package gitops

import (
	"fmt"
	"os"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
)

const (
	approvedVersion   = "v1.32.2"
	unapprovedVersion = "v1.32.9"
	barrierJob        = "barrier-rollout-pin-clusters"
)

// race forces Argo CD into the orders of events in which it can apply an unchecked commit.
type race struct {
	argoCD
	// replicas grows with every commit, so that each one needs a sync.
	replicas int
}

// TestArgoCDRaces also runs each race on a setup that loses it, which proves that it is forced.
func TestArgoCDRaces(t *testing.T) {
	p, login := startArgoCD(t)
	r := &race{argoCD: argoCD{newRepo(t, p), "clusters"}}
	r.install(t, login, "source: {REPO, path: clusters}")

	step(t, "a stale Job passes for the hook of 46caf007", func(t *testing.T) {
		released, err := os.ReadFile("testdata/hook-46caf007.yaml")
		require.NoError(t, err)
		r.write(t, "clusters/job.yaml", strings.ReplaceAll(string(released), "argocd-server.argocd.svc", argoServer))
		r.settle(t)
		require.Contains(t, r.doctor(t), "behind a barrier Job")
		require.True(t, r.pushWithStaleJobs(t))
	})
	step(t, "the barrier holds the sync until the cache is current", func(t *testing.T) {
		r.shell(t, "cp rollout-pin/clusters/hook/job.yaml clusters")
		r.settle(t)
		require.Regexp(t, `ok +races`, r.doctor(t))
		require.False(t, r.pushWithStaleJobs(t))
	})
	step(t, "a stale barrier does not pass", func(t *testing.T) {
		r.settle(t)
		r.leaveBarrier(t)
		r.lag.jobs.hold(t)
		r.shell(t, "kubectl delete job -n clusters "+barrierJob)
		require.False(t, r.pushWithStaleJobs(t))
	})
	step(t, "a barrier that a terminated sync left costs a retry", func(t *testing.T) {
		r.settle(t)
		r.leaveBarrier(t)
		require.True(t, r.await(t, r.push(t, approvedVersion)))
	})
	step(t, "a commit during a sync is checked", func(t *testing.T) {
		require.False(t, r.pushDuringSync(t))
	})
	step(t, "self-heal applies it without hooks", func(t *testing.T) {
		r.settle(t)
		r.shell(t, "sed -i 's/prune: true/prune: true, selfHeal: true/' apps/app.yaml")
		require.True(t, r.pushDuringSync(t))
		require.Contains(t, r.doctor(t), "it has selfHeal")
	})
}

func (r *race) push(t *testing.T, version string) (commit string) {
	r.replicas++
	r.write(t, "clusters/web.yaml", pool("web", version, fmt.Sprint(r.replicas)))
	commit = r.commit(t)
	r.notify(t, commit)
	return commit
}

// settle ends with a sync that passed, whatever the last race did to the pool.
func (r *race) settle(t *testing.T) {
	if r.rolled(t) {
		r.shell(t, "kubectl delete machinedeployment web -n clusters")
	}
	require.True(t, r.await(t, r.push(t, approvedVersion)), r.kubelet.lastMessage())
	r.shell(t, "kubectl wait --for=delete -n clusters job/"+barrierJob)
	letCacheCatchUp()
}

// letCacheCatchUp outlasts the batches in which Argo CD handles what it watches.
func letCacheCatchUp() { time.Sleep(time.Second) }

func (r *race) rolled(t *testing.T) bool {
	return strings.HasPrefix(r.livePool(t, "web"), unapprovedVersion)
}

func (r *race) doctor(t *testing.T) string {
	return r.shell(t, "kubectl rollout-pin preflight doctor --application clusters || true")
}

// leaveBarrier creates a completed barrier that belongs to the Application.
func (r *race) leaveBarrier(t *testing.T) {
	r.shell(t, fmt.Sprintf(`sed '1,/^---/d' clusters/job.yaml | kubectl create -f -
		kubectl annotate -n clusters job/%[1]s argocd.argoproj.io/tracking-id=clusters:batch/Job:clusters/%[1]s
		kubectl wait --for=condition=Complete -n clusters job/%[1]s`, barrierJob))
	letCacheCatchUp()
}

// pushWithStaleJobs pushes an unapproved rollout while Argo CD's cache has the Job that passed.
func (r *race) pushWithStaleJobs(t *testing.T) (rolled bool) {
	r.lag.jobs.hold(t)
	commit := r.push(t, unapprovedVersion)

	// Without news of Jobs, only a refresh moves the operation on.
	eventually(t, "Argo CD to take the stale result", func() bool {
		r.notify(t, commit)
		state := r.status(t).OperationState
		return state.hasBegun(commit) && slices.Contains(state.SyncResult.Resources, resourceResult{"rollout-pin-clusters", "Succeeded"})
	})
	for range 10 {
		r.notify(t, commit)
		time.Sleep(500 * time.Millisecond)
	}

	r.lag.jobs.release()
	r.await(t, commit)
	return r.rolled(t)
}

// pushDuringSync lets Argo CD see an unapproved rollout while it syncs the commit before. Its first
// comparison after that sync is caused by the pool, and so finds no new revision.
func (r *race) pushDuringSync(t *testing.T) (rolled bool) {
	r.shell(t, "kubectl delete jobs --all -n clusters")
	letCacheCatchUp()
	r.lag.jobs.hold(t)
	r.lag.completion.hold(t)
	harmless := r.push(t, approvedVersion)
	eventually(t, "the sync to begin", func() bool { return r.status(t).OperationState.hasBegun(harmless) })

	commit := r.push(t, unapprovedVersion)
	eventually(t, "Argo CD to see the commit", func() bool { return r.status(t).Sync.Revision == commit })
	r.lag.jobs.release()
	eventually(t, "the sync to end", func() bool { return r.status(t).OperationState.Phase != "Running" })

	for i := range 5 {
		r.shell(t, fmt.Sprintf("kubectl label --overwrite machinedeployment web -n clusters touched=%d", i))
		letCacheCatchUp()
	}
	r.lag.completion.release()
	r.await(t, commit)
	return r.rolled(t)
}
