package gitops

import (
	"cmp"
	"fmt"
	"os"
	"regexp"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
)

// guideCommands returns the commands in a section of the guide, for another name than its own.
func guideCommands(t *testing.T, heading, name string) string {
	return strings.ReplaceAll(strings.Join(shellBlocksOf(t, "argocd.md", heading), ""), "fleet", name)
}

// requireRemoved follows the guide, once the hook is out of the Applications.
func (r *repo) requireRemoved(t *testing.T, login, name string, applications ...string) {
	blocks := shellBlocksOf(t, "argocd.md", "Remove the preflight")
	require.Len(t, blocks, 2)
	endSync, deleteObjects := blocks[0], blocks[1]
	for _, application := range applications {
		r.shell(t, login+strings.ReplaceAll(endSync, "fleet", application))
	}
	r.shell(t, login+strings.ReplaceAll(deleteObjects, "fleet", name))

	left := r.shell(t, `kubectl get -A -o name jobs,secrets,serviceaccounts,networkpolicies,clusterroles,clusterrolebindings,$(
		kubectl api-resources --api-group admissionregistration.k8s.io -o name | paste -sd,)
		kubectl get appproject default -o 'jsonpath={.spec.roles}'`)
	require.NotRegexp(t, `rollout-pin(-|\.\w+\.)`+name, left)
}

// TestArgoCDGuide has self-heal on, and both policies.
func TestArgoCDGuide(t *testing.T) {
	p, login := startArgoCD(t)
	p.startArgoComponent(t, "applicationset-controller", "--argocd-repo-server=127.0.0.1:8081",
		"--metrics-addr=127.0.0.1:8087", "--probe-addr=127.0.0.1:8088", "--webhook-addr=127.0.0.1:8089")

	t.Run("a first installation", func(t *testing.T) {
		testFirstInstallation(t, argoCD{newRepo(t, p), "first"}, login)
	})
	t.Run("an Application with the hook of v0.9.0", func(t *testing.T) {
		testReleasedHook(t, argoCD{newRepo(t, p), "clusters"}, login, "hook-ee3c21fc.yaml")
	})
	t.Run("an Application with the hook of v0.10.0", func(t *testing.T) {
		testReleasedHook(t, argoCD{newRepo(t, p), "clusters"}, login, "hook-72be0792.yaml")
	})
	t.Run("an ApplicationSet", func(t *testing.T) {
		testApplicationSet(t, &applicationSet{repo: newRepo(t, p), name: "fleet", sites: []string{"a", "b", longSite}}, login)
	})
	t.Run("a set with the chart of v0.10.0", func(t *testing.T) {
		testReleasedChart(t, &applicationSet{repo: newRepo(t, p), name: "released", sites: []string{"old"}}, login)
	})
	t.Run("a set with a shared chart", func(t *testing.T) {
		testSharedChart(t, &applicationSet{repo: newRepo(t, p), name: "shared", sites: []string{"north", "south"}}, login)
	})
	t.Run("a set with a chart from a Helm repository", func(t *testing.T) {
		testRemoteChart(t, &applicationSet{repo: newRepo(t, p), name: "remote", sites: []string{"east", "west"}}, login)
	})
}

// releasedFile reads what an earlier release wrote, and fills in the address of this Argo CD.
func releasedFile(t *testing.T, name string) string {
	text, err := os.ReadFile("testdata/" + name)
	require.NoError(t, err)
	return strings.ReplaceAll(string(text), "argocd-server.argocd.svc", argoServer)
}

func testReleasedHook(t *testing.T, a argoCD, login, recording string) {
	const hookSource = ", {REPO, path: rollout-pin/clusters/hook}"
	a.install(t, login, "sources: [{REPO, path: clusters}"+hookSource+"]")
	a.shell(t, "sed -i 's/prune: true/prune: true, selfHeal: true/' apps/app.yaml")
	a.write(t, "rollout-pin/clusters/hook/job.yaml", releasedFile(t, recording))

	g := gated{a.repo, a}
	a.write(t, "clusters/web.yaml", pool("web", approvedVersion, "1"))
	g.requireApplied(t)
	a.doctorOf(t, "clusters").requireNoProblem(t)

	a.write(t, "clusters/web.yaml", pool("web", unapprovedVersion, "1"))
	require.False(t, g.push(t))
	require.Equal(t, approvedVersion+" 1", a.livePool(t, "web"))

	a.shell(t, login+guideCommands(t, "In an emergency", "clusters"))
	require.Equal(t, unapprovedVersion+" 1", a.livePool(t, "web"))

	a.shell(t, `sed -i 's|, {[^{]*/hook}||' apps/app.yaml; kubectl apply -f apps/app.yaml`)
	a.requireRemoved(t, login, "clusters", a.name)
	a.write(t, "clusters/web.yaml", pool("web", approvedVersion, "1"))
	g.requireApplied(t)

	// The test of the next release uses the same names.
	a.shell(t, "kubectl delete -f apps/app.yaml; kubectl delete -n clusters -f clusters")
}

// longSite gives an Application's name 63 characters.
var longSite = strings.Repeat("c", 63-len("fleet-"))

// applicationSet has no goTemplate. Each site has an Application and a pool.
type applicationSet struct {
	*repo
	name  string
	sites []string
	// sources deliver the pools. If it is empty, each site has a folder.
	sources string
	// hook is the source that init printed.
	hook     string
	preserve bool
}

func (s *applicationSet) app(site string) argoCD { return argoCD{s.repo, s.name + "-" + site} }

func (s *applicationSet) writePool(t *testing.T, site, version, replicas string) {
	s.write(t, "sites/"+site+"/pool.yaml", cluster(site)+inCluster(site, pool(site, version, replicas)))
}

// deliver applies the set, and waits until it has generated its Applications.
func (s *applicationSet) deliver(t *testing.T) {
	sources := cmp.Or(s.sources, `{REPO, path: "sites/{{site}}"}`)
	sources = strings.ReplaceAll(sources, "REPO", `repoURL: "file://`+s.dir+`", targetRevision: main`)
	s.write(t, "apps/set.yaml", fmt.Sprintf(`
apiVersion: argoproj.io/v1alpha1
kind: ApplicationSet
metadata: {name: %s, namespace: argocd}
spec:
  generators: [{list: {elements: [{site: %s}]}}]
  syncPolicy: {preserveResourcesOnDeletion: %t}
  template:
    metadata: {name: "%[1]s-{{site}}"}
    spec:
     project: default
     destination: {server: "https://kubernetes.default.svc", namespace: clusters}
     syncPolicy: {automated: {prune: true, selfHeal: true}, retry: {limit: 2, backoff: {duration: 3s}}}
     sources:
     - %[4]s
%[5]s`, s.name, strings.Join(s.sites, "}, {site: "), s.preserve, sources, s.hook))
	s.commit(t)
	s.shell(t, "kubectl apply -f apps/set.yaml")

	eventually(t, "the set's Applications", func() bool {
		apps := s.shell(t, `kubectl get applications -o 'jsonpath={range .items[?(@.metadata.ownerReferences[0].name=="`+s.name+`")]}{.spec.sources[*].path} {.metadata.finalizers};{end}'`)
		hooksAgree := strings.Count(apps, "/hook") == len(s.sites)*min(len(s.hook), 1)
		return hooksAgree && strings.Count(apps, ";") == len(s.sites) && strings.Contains(apps, "resources-finalizer") != s.preserve
	})
}

// addHook adds the source that init printed to the set's template.
func (s *applicationSet) addHook(t *testing.T, instructions string) {
	s.hook = regexp.MustCompile(`(?s) +- repoURL: .*?\n\n`).FindString(instructions)
	s.hook = strings.Replace(s.hook, "URL_OF_THIS_REPOSITORY", "file://"+s.dir, 1)
	s.deliver(t)
}

// approveAsLogged runs one of the commands in the log of a Job, and returns its output.
func (s *applicationSet) approveAsLogged(t *testing.T, log string, which int) string {
	commands := regexp.MustCompile(`kubectl rollout-pin approve .*`).FindAllString(log, 2)
	require.Len(t, commands, 2, log)
	return s.shell(t, strings.Replace(commands[which-fromGit], "'WHY'", "planned", 1))
}

func (s *applicationSet) push(t *testing.T) (commit string) {
	commit = s.commit(t)
	for _, site := range s.sites {
		s.app(site).refresh(t)
	}
	return commit
}

func (s *applicationSet) awaitPool(t *testing.T, site, want string) {
	eventually(t, "pool "+site+" to be "+want, func() bool { return s.app(site).read(t).isIdle() && s.livePool(t, site) == want })
}

// awaitBlocked returns the log of the Application's Job.
func (s *applicationSet) awaitBlocked(t *testing.T, site, commit string) (log string) {
	eventually(t, "the sync to fail", func() bool {
		state := s.app(site).status(t).OperationState
		return state.Phase == "Failed" && state.hasBegun(commit)
	})
	return s.kubelet.jobLog(t, s.app(site).status(t).OperationState.SyncResult.Resources[0].Name)
}

func testApplicationSet(t *testing.T, s *applicationSet, login string) {
	step(t, "the printed steps install one hook for three Applications", func(t *testing.T) {
		for _, site := range s.sites {
			s.writePool(t, site, approvedVersion, "1")
		}
		s.deliver(t)
		for _, site := range s.sites {
			s.awaitPool(t, site, approvedVersion+" 1")
		}

		instructions := s.followInstructions(t, login, "fleet")
		require.Len(t, s.doctorOf(t, "fleet").mentioning("application", "ApplicationSet fleet"), 3)
		s.addHook(t, instructions)
	})
	step(t, "one is blocked while the others sync, and its approval releases it", func(t *testing.T) {
		s.writePool(t, "a", unapprovedVersion, "2")
		s.writePool(t, "b", approvedVersion, "2")
		s.writePool(t, longSite, approvedVersion, "2")
		commit := s.push(t)
		s.awaitPool(t, "b", approvedVersion+" 2")
		s.awaitPool(t, longSite, approvedVersion+" 2")
		log := s.awaitBlocked(t, "a", commit)
		require.Regexp(t, `^BLOCKED.*argocd/fleet-a`, log)
		require.Equal(t, approvedVersion+" 1", s.livePool(t, "a"))

		require.Contains(t, s.approveAsLogged(t, log, fromGit), "rollout-pin/fleet/hook/approvals/fleet-a/")
		s.push(t)
		s.awaitPool(t, "a", unapprovedVersion+" 2")
	})
	step(t, "doctor checks each", func(t *testing.T) {
		report := s.doctorOf(t, "fleet")
		report.requireNoProblem(t)
		for _, check := range []string{"races", "policies", "application"} {
			require.Len(t, report.mentioning(check).withStatus("ok"), 3, report)
		}
		require.Len(t, report.mentioning("removal", "preserveResourcesOnDeletion"), 3, report)
	})
	step(t, "the emergency steps work, with a name of 63 characters", func(t *testing.T) {
		s.writePool(t, longSite, unapprovedVersion, "2")
		require.Contains(t, s.awaitBlocked(t, longSite, s.push(t)), "rollout/not-allowed")
		s.shell(t, login+guideCommands(t, "In an emergency", s.app(longSite).name))
		require.Equal(t, unapprovedVersion+" 2", s.livePool(t, longSite))
	})
	step(t, "removing an element deletes its cluster and pool, unless the set has doctor's fix", func(t *testing.T) {
		s.sites = []string{"a", "b"}
		s.deliver(t)
		eventually(t, "the deletion", func() bool { return s.livePool(t, longSite) == "" })

		s.preserve = true
		s.deliver(t)
		s.doctorOf(t, "fleet").require(t, "ok", "removal")
		original := s.poolIdentity(t, "b")
		s.sites = []string{"a"}
		s.deliver(t)
		s.shell(t, "kubectl get cluster b -n clusters") // A deleted Cluster would be gone before its Application.
		require.Equal(t, original, s.poolIdentity(t, "b"))
		require.Equal(t, approvedVersion+" 2", s.livePool(t, "b"))
	})
	step(t, "the printed steps remove it", func(t *testing.T) {
		s.hook = ""
		s.deliver(t)
		s.requireRemoved(t, login, "fleet", s.app("a").name)
		s.writePool(t, "a", approvedVersion, "2")
		s.push(t)
		s.awaitPool(t, "a", approvedVersion+" 2")
	})
}
