package explain

import (
	"net/http"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/e2e/casetest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/e2e/fakekube"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/e2e/manifests"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/e2e/waittest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/e2e/internal/fixture"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/e2e/internal/program"
)

// wait ends in the same way, whatever words, reasons and conditions a later release of Cluster API adds.
func TestLawWaitEndsAlikeOnANewerRelease(t *testing.T) {
	const goesOn = -1
	clusterAPIKinds := fixture.ClusterAPIServer(t).Kinds
	for _, scene := range []struct {
		name, dump, pool, now string
		kinds                 []fakekube.Kind
		want                  int
	}{
		{
			name: "a finished pool of k0s", dump: casetest.Dir(t, "new-wording-a") + "/dump.yaml",
			pool: "md/shop/web", now: "2026-11-20T13:00:00Z", kinds: clusterAPIKinds, want: program.ExitOK,
		},
		{
			name: "an image with the previous kubelet", dump: casetest.Dir(t, "new-wording-harmful-guard") + "/dump.yaml",
			pool: "md/shop/web", now: "2026-11-20T13:00:00Z", kinds: clusterAPIKinds, want: program.ExitFindings,
		},
		{
			name: "that kubelet has just joined", dump: casetest.Dir(t, "new-wording-harmful-guard") + "/dump.yaml",
			pool: "md/shop/web", now: "2026-11-20T09:01:00Z", kinds: clusterAPIKinds, want: goesOn,
		},
		{
			name: "a finished NodePool", dump: casetest.Dir(t, "np-kubelet-version-healthy-a") + "/input.yaml",
			pool: "np/clusters/pears", now: "2026-11-04T12:00:00Z", kinds: fakekube.Kinds(), want: program.ExitOK,
		},
	} {
		s, err := manifests.Read(fixture.Read(t, scene.dump))
		require.NoError(t, err)
		now, err := time.Parse(time.RFC3339, scene.now)
		require.NoError(t, err)

		for _, edit := range append(manifests.NewerReleaseEdits(), manifests.StatusEdit{Name: "no edit"}) {
			t.Run(scene.name+"/"+edit.Name, func(t *testing.T) {
				t.Parallel()
				run := startWait(t, serverWith(t, scene.kinds, edit, s.All()), scene.pool, now)
				require.Equal(t, scene.want == goesOn, run.Running(), run.Output())
				if scene.want != goesOn {
					run.Exits(scene.want)
				}
			})
		}
	}
}

func TestWaitGoesOnIfOnlyUnknownWordsCouldDecide(t *testing.T) {
	s, err := manifests.Read(fixture.Read(t, casetest.Dir(t, "new-wording-a")+"/dump.yaml"))
	require.NoError(t, err)
	objects := lists.Filter(s.All(), func(o *model.Object) bool { return o.Kind != "Machine" })
	kinds := lists.Filter(fixture.ClusterAPIServer(t).Kinds, func(k fakekube.Kind) bool { return k.Kind != "Machine" })
	otherWords := manifests.NewerReleaseEdits()[0]

	run := startWait(t, serverWith(t, kinds, otherWords, objects), "md/shop/web", time.Date(2026, 11, 20, 13, 0, 0, 0, time.UTC))
	require.True(t, run.Running(), run.Output())
	run.Prints("Unknown")
}

func serverWith(t *testing.T, kinds []fakekube.Kind, edit manifests.StatusEdit, objects []*model.Object) *fakekube.Server {
	t.Helper()
	text, err := edit.Stream(objects)
	require.NoError(t, err)
	server := fakekube.New(t)
	server.Kinds = kinds
	server.Add(t, text)
	// The dumps have no Secrets, which must not look like missing ones.
	server.Fail = func(resource, _ string, _ *http.Request) int {
		if resource == "secrets" {
			return http.StatusForbidden
		}
		return 0
	}
	return server
}

// startWait runs wait against a server whose clock shows now, and lets the grace period of a failure pass.
func startWait(t *testing.T, server *fakekube.Server, pool string, now time.Time) *waittest.Run {
	t.Helper()
	clock := waittest.NewClock()
	cluster := &waittest.Cluster{URL: server.URL, Transport: shiftedDates(time.Until(now)), Lockstep: true, Clock: clock}
	run := waittest.Start(t, plugin.Main, cluster, "wait", pool, "--interval", "100ms", "--timeout", "1h")
	if run.Running() {
		clock.Advance(time.Minute)
	}
	return run
}
