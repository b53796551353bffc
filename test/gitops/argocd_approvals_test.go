package gitops

import (
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
)

// testReleasedChart shows that the Job does not name a folder which the installed chart leaves out.
func testReleasedChart(t *testing.T, s *applicationSet, login string) {
	site := s.sites[0]
	s.writePool(t, site, approvedVersion, "1")
	s.deliver(t)
	s.awaitPool(t, site, approvedVersion+" 1")

	instructions := s.followInstructions(t, login, s.name)
	hook := "rollout-pin/" + s.name + "/hook/"
	s.shell(t, "rm -r "+hook)
	for _, name := range []string{"Chart.yaml", "job.yaml", "templates/jobs.yaml"} {
		s.write(t, hook+name, strings.ReplaceAll(releasedFile(t, "hook-chart-72be0792/"+name), "fleet-all", s.name))
	}
	s.addHook(t, instructions)

	s.writePool(t, site, unapprovedVersion, "1")
	log := s.awaitBlocked(t, site, s.push(t))
	require.Contains(t, s.approveAsLogged(t, log, fromGit), "sites/"+site+"/approval-")
	s.push(t)
	s.awaitPool(t, site, unapprovedVersion+" 1")
	s.doctorOf(t, s.name).requireNoProblem(t)
}

// writeSiteChart writes a chart with one pool. The pools of all sites belong to one Cluster, so their
// approvals have the same name.
func (r *repo) writeSiteChart(t *testing.T) {
	r.write(t, "chart/Chart.yaml", "apiVersion: v2\nname: site\nversion: 1.0.0")
	r.write(t, "chart/templates/pool.yaml", pool("{{ .Values.site }}", "{{ .Values.version }}", "1"))
}

const siteParameter = `parameters: [{name: site, value: "{{site}}"}]`

func testSharedChart(t *testing.T, s *applicationSet, login string) {
	s.writeSiteChart(t)
	s.sources = `{REPO, path: chart, helm: {valueFiles: [/values.yaml], ` + siteParameter + `}}`
	s.testApprovals(t, login, "", fromGit)

	step(t, "the chart delivers only approvals, and evaluates none", func(t *testing.T) {
		folder := "rollout-pin/shared/hook/approvals/shared-north/"
		s.write(t, folder+"pool.yaml", pool("smuggled", approvedVersion, "1"))
		s.write(t, folder+"plain.yaml", "{apiVersion: v1, kind: ConfigMap, metadata: {name: smuggled}}")
		s.write(t, folder+"broken.yaml", `{{ fail "evaluated" }}`)
		s.write(t, folder+"README.md", "smuggled")
		s.write(t, folder+"approval-edited.yaml", `apiVersion: v1
kind: ConfigMap
metadata: {name: edited, labels: {rollout-pin.dev/approval: v1}, annotations: {smuggled: "true"}}
data: {approvals: '[] # {{ fail "evaluated" }}'}
---
{apiVersion: v1, kind: Secret, metadata: {name: smuggled}}`)
		manifests := s.shell(t, login+"argocd app manifests shared-north --source-positions 2 --revisions "+s.commit(t))
		require.Contains(t, manifests, `{{ fail "evaluated" }}`)
		require.NotContains(t, manifests, "smuggled")
	})
}

func testRemoteChart(t *testing.T, s *applicationSet, login string) {
	charts := newRepo(t, s.plane)
	server := httptest.NewServer(http.FileServer(http.Dir(charts.dir)))
	t.Cleanup(server.Close)
	charts.writeSiteChart(t)
	charts.run(t, "", tool(t, "helm", "helm"), "package", charts.dir+"/chart", "--destination", charts.dir)
	charts.run(t, "", tool(t, "helm", "helm"), "repo", "index", charts.dir)

	s.sources = `{REPO, ref: fleet}
     - {repoURL: "` + server.URL + `", chart: site, targetRevision: 1.0.0, helm: {valueFiles: [$fleet/values.yaml], ` + siteParameter + `}}`
	s.testApprovals(t, login, " --fetch", byDigest)
}

// testApprovals rolls the pools of two Applications with one commit, and approves one after the other.
// The second is approved with secondCommand of those in its Job's log.
func (s *applicationSet) testApprovals(t *testing.T, login, checkFlags string, secondCommand int) {
	first := s.sites[0]
	second := s.sites[1]
	s.write(t, "values.yaml", "version: "+approvedVersion)
	s.deliver(t)
	s.awaitPool(t, first, approvedVersion+" 1")
	s.awaitPool(t, second, approvedVersion+" 1")
	s.addHook(t, s.followInstructions(t, login, s.name))
	base := s.commit(t)

	s.write(t, "values.yaml", "version: "+unapprovedVersion)
	rollout := s.push(t)
	firstLog := s.awaitBlocked(t, first, rollout)
	s.awaitBlocked(t, second, rollout)
	var secondLog string

	step(t, "the printed command releases one Application, also in CI", func(t *testing.T) {
		s.approveAsLogged(t, firstLog, fromGit)
		commit := s.push(t)
		s.awaitPool(t, first, unapprovedVersion+" 1")
		secondLog = s.awaitBlocked(t, second, commit)
		require.Equal(t, approvedVersion+" 1", s.livePool(t, second))

		report := s.check(t, 1, "--require-approval --base-ref "+base+checkFlags)
		require.Equal(t, []string{"MachineDeployment/" + second}, report.objectsOf("error", "rollout/not-allowed"))
	})

	step(t, "the approval of the second does not sync the first again", func(t *testing.T) {
		syncs := len(s.app(first).status(t).History)
		// The log says that --base-ref is the last applied commit.
		s.approveAsLogged(t, strings.ReplaceAll(secondLog, "HEAD~1", base), secondCommand)
		s.push(t)
		s.awaitPool(t, second, unapprovedVersion+" 1")

		// Applications that own the same ConfigMap would take it from each other at each poll.
		for range 2 {
			s.awaitSynced(t, s.push(t))
		}
		require.Len(t, s.app(first).status(t).History, syncs)
		require.Len(t, s.app(second).status(t).History, syncs)
	})
}

func (s *applicationSet) awaitSynced(t *testing.T, commit string) {
	for _, site := range s.sites {
		eventually(t, site+" to be synced", func() bool {
			app := s.app(site).read(t)
			return app.isIdle() && app.Status.Sync.Status == "Synced" && app.Status.Sync.Revisions[0] == commit
		})
	}
}
