package gitops

import (
	"encoding/json"
	"fmt"
	"os"
	"slices"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
)

const (
	approvedVersion   = "v1.32.2"
	unapprovedVersion = "v1.32.9"
	preflightJob      = "rollout-pin-clusters"
	firstBarrier      = "barrier-" + preflightJob
	secondBarrier     = "second-" + firstBarrier
	barrierJobs       = "job/" + firstBarrier + " job/" + secondBarrier
)

// race forces Argo CD into the orders of events in which it can apply an unchecked commit.
type race struct {
	argoCD
	login string
	// replicas grows with every commit, so that each one needs a sync.
	replicas int
}

// TestArgoCDRaces also runs each race on a setup that loses it, which proves that it is forced.
func TestArgoCDRaces(t *testing.T) {
	p, login := startArgoCD(t)
	r := &race{argoCD: argoCD{newRepo(t, p), "clusters"}, login: login}
	r.install(t, login, "source: {REPO, path: clusters}")
	r.shell(t, "kubectl delete -k rollout-pin/clusters/policies") // TestArgoCDPolicies has those
	r.writeNote(t, r.name, "first")

	step(t, "a stale Job passes for the hook of 46caf007", func(t *testing.T) {
		released, err := os.ReadFile("testdata/hook-46caf007.yaml")
		require.NoError(t, err)
		r.settleWith(t, strings.ReplaceAll(string(released), "argocd-server.argocd.svc", argoServer))
		r.doctor(t).require(t, "problem", "races", "hook/job.yaml")
		require.True(t, r.pushWithStaleJobs(t))
	})
	step(t, "the barrier holds the sync until the cache is current", func(t *testing.T) {
		r.settle(t)
		r.doctor(t).require(t, "ok", "races")
		require.False(t, r.pushWithStaleJobs(t))
	})
	step(t, "a stale barrier does not pass", func(t *testing.T) {
		r.settle(t)
		r.leaveBarriers(t)
		r.lag.jobs.hold(t)
		r.shell(t, "kubectl delete -n clusters "+barrierJobs)
		require.False(t, r.pushWithStaleJobs(t))
	})
	step(t, "a barrier that a terminated sync left costs a retry", func(t *testing.T) {
		r.settle(t)
		r.leaveBarriers(t)
		require.True(t, r.await(t, r.push(t, approvedVersion)))
	})
	step(t, "after a termination one barrier is not enough", func(t *testing.T) {
		hook := r.generatedHook(t)
		r.settleWith(t, hook[:strings.LastIndex(hook, "---")])
		r.doctor(t).require(t, "problem", "races", "hook/job.yaml")
		require.True(t, r.pushAfterTermination(t, firstBarrier))
	})
	for _, barrier := range []string{firstBarrier, secondBarrier} {
		step(t, "two hold after a termination at "+barrier, func(t *testing.T) {
			r.settle(t)
			require.False(t, r.pushAfterTermination(t, barrier))
		})
	}
	step(t, "a forced sync fails at stale barriers that are gone", func(t *testing.T) {
		r.settleAndKeepCache(t)
		require.False(t, r.pushAndForce(t))
	})
	step(t, "a forced sync passes those that a terminated sync left, as the guide says", func(t *testing.T) {
		r.settleAndKeepCache(t)
		r.leaveBarriers(t)
		require.True(t, r.pushAndForce(t))
	})
	step(t, "doctor reports a template in the wave of the Job", func(t *testing.T) {
		// A pool would hold its wave: no controller makes it healthy here.
		objects := pool("early", approvedVersion, "1")
		template := objects[strings.LastIndex(objects, "---"):]
		r.write(t, "clusters/early.yaml", template)
		r.write(t, "clusters/early.yaml", r.shell(t, "kubectl annotate --local -o yaml -f clusters/early.yaml argocd.argoproj.io/sync-wave=-100"))
		r.settle(t)
		r.doctor(t).require(t, "problem", "races", "clusters/early")
	})
	step(t, "a commit during a sync is checked", func(t *testing.T) {
		r.settle(t)
		require.False(t, r.pushDuringSync(t))
	})
	step(t, "self-heal applies it without hooks", func(t *testing.T) {
		r.settle(t)
		r.shell(t, "sed -i 's/prune: true/prune: true, selfHeal: true/' apps/app.yaml")
		require.True(t, r.pushDuringSync(t))
		r.doctor(t).require(t, "problem", "policies", "selfHeal")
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
func (r *race) settle(t *testing.T) { r.settleWith(t, r.generatedHook(t)) }

func (r *race) generatedHook(t *testing.T) string {
	return r.shell(t, "cat rollout-pin/clusters/hook/job.yaml")
}

func (r *race) settleWith(t *testing.T, hook string) {
	r.write(t, "clusters/job.yaml", hook)
	if r.rolled(t) {
		r.shell(t, "kubectl delete machinedeployment web -n clusters")
	}
	require.True(t, r.await(t, r.push(t, approvedVersion)), r.kubelet.lastMessage())
	r.shell(t, "kubectl wait --for=delete --timeout=10m -n clusters "+barrierJobs)
	r.awaitJobs(t)
}

// markerJob belongs to the Application, but as a hook it does not make that OutOfSync.
const markerJob = `apiVersion: batch/v1
kind: Job
metadata:
  name: marker
  namespace: clusters
  annotations: {argocd.argoproj.io/tracking-id: "clusters:batch/Job:clusters/marker", argocd.argoproj.io/hook: SyncFail}
spec: {suspend: true, template: {spec: {restartPolicy: Never, containers: [{name: none, image: none}]}}}`

// awaitJobs returns once Argo CD has seen every earlier write of a Job, or their watch is held. One watch
// reports them in order, so it is enough that the Application shows a later Job come and go.
func (a argoCD) awaitJobs(t *testing.T) {
	awaitMarker := func(want bool) {
		eventually(t, "Argo CD's cache of Jobs", func() bool {
			return a.lag.jobs.isReached() || slices.Contains(a.status(t).Resources, resourceStatus{"marker"}) == want
		})
	}
	a.apply(t, markerJob)
	awaitMarker(true)
	a.shell(t, "kubectl delete -n clusters job/marker")
	awaitMarker(false)
}

// letCacheCatchUp outlasts the batches in which Argo CD handles what it watches.
func letCacheCatchUp() { time.Sleep(time.Second) }

func (r *race) rolled(t *testing.T) bool {
	return strings.HasPrefix(r.livePool(t, "web"), unapprovedVersion)
}

func (r *race) doctor(t *testing.T) doctorResults { return r.doctorOf(t, r.name) }

// leaveBarriers creates completed barriers that belong to the Application.
func (r *race) leaveBarriers(t *testing.T) {
	r.shell(t, "sed '1,/^---/d' clusters/job.yaml | kubectl create -f -")
	for _, name := range []string{firstBarrier, secondBarrier} {
		r.shell(t, fmt.Sprintf("kubectl annotate -n clusters job/%[1]s argocd.argoproj.io/tracking-id=clusters:batch/Job:clusters/%[1]s", name))
	}
	r.shell(t, "kubectl wait --for=condition=Complete --timeout=10m -n clusters "+barrierJobs)
	r.awaitJobs(t)
}

// refreshUntil waits for a state of a commit's sync. Without news of Jobs, only a refresh moves the operation on.
func (r *race) refreshUntil(t *testing.T, commit, what string, reached func(operationState) bool) {
	eventually(t, what, func() bool {
		r.notify(t, commit)
		state := r.status(t).OperationState
		return state.SyncResult.Revision == commit && reached(state)
	})
}

// runOnStaleJobs lets a sync get as far as it can with what the cache has.
func (r *race) runOnStaleJobs(t *testing.T, commit string) {
	r.refreshUntil(t, commit, "Argo CD to take the stale result", func(state operationState) bool {
		// A retry, after a failure at a barrier, clears the results.
		return state.RetryCount > 0 || slices.Contains(state.SyncResult.Resources, resourceResult{preflightJob, "Succeeded"})
	})
	lastRound := r.lag.operationRounds.Load() + 12
	eventually(t, "further rounds of the sync", func() bool {
		r.refresh(t)
		return r.lag.operationRounds.Load() > lastRound || r.status(t).OperationState.Phase != "Running"
	})
}

func (r *race) finish(t *testing.T, commit string) (rolled bool) {
	r.runOnStaleJobs(t, commit)
	r.lag.jobs.release()
	r.await(t, commit)
	return r.rolled(t)
}

// pushWithStaleJobs pushes an unapproved rollout while Argo CD's cache has the Job that passed.
func (r *race) pushWithStaleJobs(t *testing.T) (rolled bool) {
	r.lag.jobs.hold(t)
	return r.finish(t, r.push(t, unapprovedVersion))
}

// jobEvent is what a watch reports of a Job.
type jobEvent struct{ metav1.ObjectMeta }

func parseJobEvent(message []byte) jobEvent {
	var event struct{ Object metav1.PartialObjectMetadata }
	_ = json.Unmarshal(message, &event) // anything else names no Job
	return jobEvent{event.Object.ObjectMeta}
}

// releases reports whether Argo CD has taken its finalizer from a hook that has ended. A cache must
// stop before that to get past the second run: Argo CD removes a finalizer only if the cache shows
// one, and would wait for the deletion of the first run.
func (e jobEvent) releases(name string) bool {
	return e.Name == name && len(e.Finalizers) == 0 && !e.deletes(name)
}

func (e jobEvent) deletes(name string) bool { return e.Name == name && e.DeletionTimestamp != nil }

// settleAndKeepCache leaves all Jobs of a sync that passed in the cache.
func (r *race) settleAndKeepCache(t *testing.T) {
	r.settle(t)

	var behindBarriers atomic.Bool
	r.lag.jobs.holdFrom(t, func(message []byte) bool {
		event := parseJobEvent(message)
		if event.releases(secondBarrier) {
			behindBarriers.Store(true)
		}
		return behindBarriers.Load() && event.releases(preflightJob)
	})
	r.settle(t)
}

// pushAndForce syncs an unapproved rollout by hand.
func (r *race) pushAndForce(t *testing.T) (rolled bool) {
	r.shell(t, "sed -i 's/automated: {/&enabled: false, /' apps/app.yaml; kubectl apply -f apps/app.yaml")
	defer r.shell(t, "sed -i 's/enabled: false, //' apps/app.yaml")

	commit := r.push(t, unapprovedVersion)
	r.shell(t, r.login+"argocd app sync clusters --force --async --revision "+commit)
	return r.finish(t, commit)
}

// pushAfterTermination terminates a harmless sync at a barrier that the cache has not seen yet.
// The cache shows that barrier complete during the next sync, which has an unapproved rollout.
func (r *race) pushAfterTermination(t *testing.T, barrier string) (rolled bool) {
	previous := map[string]string{firstBarrier: preflightJob, secondBarrier: firstBarrier}[barrier]
	r.lag.jobs.holdFrom(t, func(message []byte) bool { return parseJobEvent(message).releases(previous) })
	r.refreshUntil(t, r.push(t, approvedVersion), barrier, func(state operationState) bool {
		return slices.Contains(state.SyncResult.Resources, resourceResult{barrier, "Running"})
	})
	r.shell(t, r.login+fmt.Sprintf(`kubectl wait --for=condition=Complete --timeout=10m -n clusters job/%[1]s
		argocd app terminate-op clusters
		kubectl wait --for=delete --timeout=2m -n clusters job/%[1]s`, barrier))

	commit := r.push(t, unapprovedVersion)
	r.runOnStaleJobs(t, commit)
	r.lag.jobs.holdFrom(t, func(message []byte) bool { return parseJobEvent(message).deletes(barrier) })
	return r.finish(t, commit)
}

// pushDuringSync lets Argo CD see an unapproved rollout while it syncs the commit before.
func (r *race) pushDuringSync(t *testing.T) (rolled bool) {
	commit := r.commitDuringSync(t,
		func() string { return r.push(t, approvedVersion) },
		func() string { return r.push(t, unapprovedVersion) })
	r.await(t, commit)
	return r.rolled(t)
}

// commitDuringSync lets Argo CD see a second commit while it syncs the first. Its first
// comparison after that sync is no poll, and so finds no new revision.
func (a argoCD) commitDuringSync(t *testing.T, first, second func() (commit string)) string {
	a.shell(t, "kubectl delete job -n clusters --ignore-not-found rollout-pin-"+a.name)
	letCacheCatchUp()
	a.lag.jobs.hold(t)
	a.lag.completion.hold(t)
	harmless := first()
	eventually(t, "the sync to begin", func() bool { return a.status(t).OperationState.hasBegun(harmless) })

	commit := second()
	eventually(t, "Argo CD to see the commit", func() bool { return a.status(t).Sync.Revision == commit })
	a.lag.jobs.release()
	eventually(t, "the sync to end", func() bool {
		state := a.status(t).OperationState
		return state.Phase != "Running" || !state.hasBegun(harmless)
	})

	for range 5 {
		a.compareWithoutPoll(t)
		letCacheCatchUp()
	}
	a.lag.completion.release()
	return commit
}
