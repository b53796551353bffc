package citest

import (
	"cmp"
	"fmt"
	"net/http"
	"os"
	"path/filepath"
	"strings"
	"sync/atomic"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/e2e/sourcetest"
)

const (
	// splitPool leaves a second worker pool in a file of its own.
	splitPool = `perl -0777 -ne 'print((split /^---\n/m)[2])' clusters/shop.yaml | sed s/shop-md-0$/shop-md-2/ >clusters/other.yaml`
	// listedApprovals makes approve add its file to a kustomization, whose last line has no end.
	listedApprovals = "printf 'resources: [shop.yaml]' >clusters/kustomization.yaml; echo 'approvalsDir: clusters' >.rollout-pin.yaml\n"
	tooMuchToPaste  = "more than three files or remove one"
)

// write returns a script that writes a file.
func write(name, text string) string { return "cat >" + name + " <<'END'\n" + text + "\nEND\n" }

func TestIntegrationOfferedApprovalPassesTheGate(t *testing.T) {
	const (
		karpenter = `{apiVersion: karpenter.k8s.aws/v1, kind: EC2NodeClass, metadata: {name: default}, spec: {amiSelectorTerms: [{alias: al2023@v20250101}]}}`
		provider  = `{apiVersion: operator.cluster.x-k8s.io/v1alpha2, kind: InfrastructureProvider, metadata: {name: aws, namespace: capa}, spec: {version: v2.9.0}}`
		hookOfApp = `{apiVersion: argoproj.io/v1alpha1, kind: Application, metadata: {name: fleet, namespace: argocd}, spec: {
  destination: {server: "https://kubernetes.default.svc"},
  sources: [{repoURL: "https://git.example.com/fleet", path: clusters}, {repoURL: "https://git.example.com/fleet", path: rollout-pin/fleet/hook}]}}`
	)
	tests := []struct {
		name, onMain, onBranch, path, args string
		// wantOffered is a part of approve's output, and wantFile a glob for a file that the approval's commit has.
		wantOffered, wantFile string
		cannotBePasted        bool
		// onlyBox saves time where the forms do not differ.
		onlyBox bool
	}{
		{name: "an upgrade", onBranch: "perl -pi -e 's/v1.32.1/v1.32.2/' clusters/shop.yaml", wantOffered: "replace KubeadmControlPlane/default/shop-cp"},
		{name: "a scale to zero", onBranch: "perl -pi -e 's/replicas: 4/replicas: 0/' clusters/shop.yaml", wantOffered: "scale-down MachineDeployment/default/shop-md-0 (new size: 0)"},
		{name: "a deletion", onMain: splitPool, onBranch: "rm clusters/other.yaml", args: "--compact", wantOffered: "delete MachineDeployment/default/shop-md-2"},
		{name: "Karpenter", onMain: write("clusters/nodes.yaml", karpenter), onBranch: "perl -pi -e 's/v20250101/v20250202/' clusters/nodes.yaml", wantOffered: "apply EC2NodeClass/default"},
		{name: "a provider", onMain: write("clusters/aws.yaml", provider), onBranch: "perl -pi -e 's/v2.9.0/v2.99.0/' clusters/aws.yaml", wantOffered: "apply InfrastructureProvider/capa/aws"},
		{name: "an unknown chart", onBranch: addApplication("new", "addon"), args: "--fetch=false", wantOffered: "apply Application/argocd/new-addon"},
		{
			name: "a NodePool that is upgraded in place", onlyBox: true, onBranch: "perl -pi -e 's/4.19.5/4.19.6/' clusters/h-*", wantOffered: "replace NodePool/clusters/shop-web",
			onMain: `for f in "$ROOT"/examples/hypershift/clusters/*.yaml; do sed 's/upgradeType: Replace/upgradeType: InPlace/' "$f" >"clusters/h-${f##*/}"; done`,
		},
		{name: "a kustomization", onMain: listedApprovals, onBranch: moveZone, wantOffered: "  clusters/kustomization.yaml"},
		{
			name: "a removed file", onMain: approveEarlierRollout("clusters") + "mv clusters/approval-*.yaml clusters/approval-by-hand-00000000.yaml",
			onBranch: "perl -pi -e 's/echo two/echo three/' clusters/shop.yaml", wantOffered: "approval-by-hand-00000000.yaml (removed)", cannotBePasted: true,
		},
		{
			name: "a kept window", onBranch: "perl -pi -e 's/failureDomain: a/failureDomain: b/' clusters/shop.yaml",
			onMain: `perl -pi -e 's/failureDomain: c/failureDomain: a/' clusters/shop.yaml
				kubectl rollout-pin preflight init flux --kustomization flux-system/clusters --image rp:1 --offline --write
				kubectl rollout-pin approve --base-ref HEAD --reason earlier --not-before 2040-03-02T22:00:00Z --until 4h`,
			wantOffered: "Would keep these maintenance windows, which have not opened yet:\n  MachineDeployment/default/shop-md-0 from 2040-03-02T22:00:00Z",
		},
		{
			name: "40 clusters", onMain: "for i in $(seq 39); do sed s/shop/shop$i/g clusters/shop.yaml >clusters/shop$i.yaml; done",
			onBranch: "perl -pi -e 's/v1.32.1/v1.32.2/' clusters/*.yaml", wantOffered: "replace MachineDeployment/default/shop9-md-0", cannotBePasted: true,
		},
		{
			name: "the Flux preflight", path: ".", onBranch: "perl -pi -e 's/m6i/m7i/' clusters/shop.yaml",
			onMain: `cp -R "$ROOT"/examples/fleet/* .
				kubectl rollout-pin preflight init flux --kustomization flux-system/clusters --image rp:1 --offline --write`,
			wantOffered: "replace MachineDeployment/prod/shop-web", wantFile: "rollout-approvals/approval-prod-shop-*.yaml",
		},
		{
			name: "the Argo CD preflight", path: ".", onBranch: moveZone,
			onMain:      write("fleet.yaml", hookOfApp) + "kubectl rollout-pin preflight init argocd --application fleet --image rp:1 --offline --write",
			wantOffered: "replace MachineDeployment/default/shop-md-0", wantFile: "rollout-pin/fleet/hook/approval-*.yaml",
		},
		{
			name: "CRLF", onBranch: moveZone, wantOffered: "  clusters/kustomization.yaml",
			onMain: listedApprovals + `echo >>clusters/kustomization.yaml; perl -pi -e 's/\n/\r\n/' clusters/*.yaml`,
		},
		{
			name: "git converts line ends", onlyBox: true, onMain: listedApprovals + "echo >>clusters/kustomization.yaml; echo '*.yaml text eol=crlf' >.gitattributes; git add .; rm clusters/*; git checkout -q .",
			onBranch: moveZone, wantOffered: "  clusters/kustomization.yaml",
		},
		{
			name: "an annotation allows another pool", onlyBox: true, args: "--require-approval=false", wantOffered: "replace MachineDeployment/default/shop-md-0",
			onMain:   splitPool + `; perl -pi -e 's/^metadata:/metadata:\n  annotations: {rollout-pin.dev\/allow-rollout: test}/' clusters/other.yaml`,
			onBranch: "perl -pi -e 's/failureDomain: c/failureDomain: b/' clusters/*.yaml",
		},
	}
	for _, tt := range tests {
		for _, form := range forms {
			if tt.onlyBox && form != boxForm {
				continue
			}
			t.Run(tt.name+"/"+string(form), func(t *testing.T) {
				p := newPullRequest(t, tt.onMain, tt.onBranch)
				p.use(form)
				p.inputs["path"], p.inputs["args"] = cmp.Or(tt.path, "clusters"), "--require-approval "+tt.args
				if form == pasteForm && tt.cannotBePasted {
					p.requireNoOffer(tooMuchToPaste)
					return
				}

				assert.Contains(t, p.approve(), tt.wantOffered)
				assert.NotEmpty(t, p.must(`git diff --name-only "$BOT_BRANCH^" "$BOT_BRANCH" -- '`+cmp.Or(tt.wantFile, "*approval-*.yaml")+"'"))
			})
		}
	}
}

func TestIntegrationPastedApprovalPassesTheGate(t *testing.T) {
	const branchInURL = "renovate/a%281%29%23b"
	p := newPullRequest(t, "", moveZone)
	p.inputs["args"] = "--require-approval --report junit=rollout-pin.xml --report=table=rollout-pin.txt"

	files := p.offer()
	require.Len(t, files, 1)
	path := files[0].path
	assert.Equal(t, "/org/fleet/new/"+branchInURL+"?filename="+path, files[0].editor)
	assert.Contains(t, files[0].content, "reason: Pull request 7\n")
	assert.Contains(t, p.report(), "Checked commit "+p.context["github.event.pull_request.head.sha"])
	for _, report := range []string{"rollout-pin.sarif", "rollout-pin.xml", "rollout-pin.txt"} {
		assert.Contains(t, p.must("cat "+report), "rollout/not-allowed", "the second check has overwritten %s", report)
	}
	p.paste(files, "\r\n")

	// The bot pushes another version, so the pasted file needs an edit.
	p.commit(botBranch, "perl -pi -e 's/failureDomain: b/failureDomain: d/' clusters/shop.yaml")
	files = p.offer()
	assert.Equal(t, "/org/fleet/edit/"+branchInURL+"/"+path, files[0].editor)
	p.paste(files, "\n")

	// A later pull request reverts the change.
	p.commit("main", `git merge -q "$BOT_BRANCH"`)
	p.commit(botBranch, "git merge -q main; perl -pi -e 's/failureDomain: d/failureDomain: c/' clusters/shop.yaml")
	p.paste(p.offer(), "\n")
}

func TestIntegrationCommentIsNeverEditedIntoOtherFilesToPaste(t *testing.T) {
	p := newPullRequest(t, "", moveZone)
	p.requireBlock()
	first := p.api.reportComment().ID

	p.commit(botBranch, "echo notes >README.md")
	p.requireBlock()
	assert.Equal(t, first, p.api.reportComment().ID, "the same offer notifies nobody again")
	assert.Contains(t, p.report(), "Checked commit "+p.api.head())

	p.commit(botBranch, "perl -pi -e 's/replicas: 4/replicas: 0/' clusters/shop.yaml")
	p.requireBlock()
	assert.NotEqual(t, first, p.api.reportComment().ID)
	assert.Len(t, p.api.comments, 1)
}

func TestIntegrationOfferedTextStaysText(t *testing.T) {
	const folder = "a <b> (c)#_*'d"
	p := newPullRequest(t, `echo "approvalsDir: \"`+folder+`\"" >.rollout-pin.yaml; git mv clusters "it's here"; git add .; git commit -qm settings
		perl -pi -e 's/failureDomain: c/failureDomain: a/' it*/shop.yaml
		kubectl rollout-pin approve --base-ref HEAD --reason 'see `+"````"+`'`,
		"perl -pi -e 's/v1.32.1/v1.32.2/ if $. < 30' it*/shop.yaml")
	p.inputs["path"] = "it's here"

	files := p.offer()
	require.Len(t, files, 1)
	assert.Equal(t, folder, filepath.Dir(files[0].path))
	aboveOutput, rest, _ := strings.Cut(p.report(), "\n```text\n")
	_, belowOutput, _ := strings.Cut(rest, "\n```\n")
	assert.NotContains(t, aboveOutput+belowOutput, "<b> (c)")
	assert.Contains(t, files[0].editor, "/a%20%3Cb%3E%20%28c%29%23_%2A%27d/")
	assert.Contains(t, p.report(), "\n`````yaml\n")
	p.paste(files, "\n")
}

// approveEarlierRollout leaves an approval of the control plane in a folder.
func approveEarlierRollout(folder string) string {
	return `perl -pi -e 's/echo one/echo two/ if $. < 50' clusters/shop.yaml
		kubectl rollout-pin approve --base-ref HEAD --reason earlier --dir ` + folder + "\n"
}

func TestIntegrationTextBesideTheBoxStaysText(t *testing.T) {
	const folder = "a ``` <!-- @b $(touch c)"
	p := newPullRequest(t, write(".rollout-pin.yaml", "approvalsDir: '"+folder+"'"), moveZone)
	p.use(boxForm)

	assert.Regexp(t, "(?s)\n````text\nWould approve:.*\n  a ``` <!-- @b .*\n````\n", p.approve())
	assert.Contains(t, p.must(`git ls-tree --name-only "$BOT_BRANCH"`), folder+"\n")
}

func TestIntegrationNothingIsOffered(t *testing.T) {
	const (
		stillFails = "the check would still fail"
		otherFile  = "neither an approval nor a kustomization"
		// noBlockToEnd is only in the log, because the report does not ask for an approval either.
		noBlockToEnd = "An approval does not end this block."
	)
	tests := []struct {
		name, onMain, onBranch, beforeAction, args string
		// wantReason must be in the comment and in the log.
		wantReason, wantInLog string
	}{
		{name: "check cannot read the input", onBranch: "echo 'a: [' >>clusters/shop.yaml"},
		{name: "an error", onBranch: "perl -pi -e 's/replicas: 3/replicas: many/' clusters/shop.yaml", wantInLog: noBlockToEnd},
		{name: "an error beside a rollout", onBranch: moveZone + "; perl -pi -e 's/replicas: 3/replicas: many/' clusters/shop.yaml", wantReason: stillFails},
		{name: "the flag --max-machines", onBranch: moveZone, args: "--max-machines 1", wantReason: stillFails},
		{name: "the setting maxMachines", onMain: "echo 'maxMachines: 1' >.rollout-pin.yaml", onBranch: moveZone, wantReason: stillFails},
		{
			name: "a warning still fails the check", args: "--fail-on warning", wantReason: stillFails,
			onBranch: moveZone + "; echo 'maxMachines: 9' >.rollout-pin.yaml", onMain: "echo 'maxMachines: 8' >.rollout-pin.yaml",
		},
		{
			name:     "the report cannot name every pool",
			onMain:   splitPool + `; for i in $(seq 400); do echo ---; sed "s/shop-md-2$/shop-with-a-long-name-$i/" clusters/other.yaml; done >clusters/many.yaml`,
			onBranch: "perl -pi -e 's/v1.32.1/v1.32.0/' clusters/many.yaml", wantReason: "does not show every cause and pool",
		},
		{
			name: "the comment would be too long", onBranch: moveZone, wantReason: "too long",
			onMain: approveEarlierRollout("rollout-approvals") + `perl -pi -e 'srand 1, print map { "# " . join(" ", map { int rand 1e9 } 1..4) . "\n" } 1..4000 if $. == 1' rollout-approvals/*`,
		},
		{
			name: "the Argo CD preflight looks elsewhere", onBranch: moveZone, wantReason: "may not see the approval",
			onMain: "for app in north south; do kubectl rollout-pin preflight init argocd --application $app --image rp:1 --offline --write; done",
		},
		{name: "the command has a placeholder", onBranch: moveZone, args: "--set PASSWORD=sunshine", wantReason: "placeholder"},
		{
			name: "approve hides a secret", onBranch: moveZone, wantReason: "may contain a secret",
			onMain: "echo 'approvalsDir: ghp_" + strings.Repeat("a1B2", 9) + "' >.rollout-pin.yaml",
		},
		{
			name: "the kustomization has a secret", onBranch: moveZone, wantReason: "seems to contain a secret",
			onMain: listedApprovals + `printf '\nsecretGenerator:\n- name: db\n  literals:\n  - password=Zq7vK2pX9mT4wL8n\n' >>clusters/kustomization.yaml`,
		},
		{
			name: "an earlier step has edited the file", onMain: approveEarlierRollout("rollout-approvals"), onBranch: moveZone,
			beforeAction: "echo '# edited' | tee -a rollout-approvals/*", wantReason: "an earlier step",
		},
		{
			name: "an approval has another name", onMain: approveEarlierRollout("clusters") + "mv clusters/approval-*.yaml clusters/mine.yaml",
			onBranch: "perl -pi -e 's/echo two/echo three/' clusters/shop.yaml", wantReason: otherFile,
		},
		{name: "the folder is in .github", onMain: "echo 'approvalsDir: .github/workflows' >.rollout-pin.yaml", onBranch: moveZone, wantReason: otherFile},
		{name: "the folder is a link", onMain: "mkdir real; touch real/keep; ln -s real rollout-approvals", onBranch: moveZone, wantReason: "No approval in the browser"},
		{
			name: "the step fails", onBranch: moveZone, wantInLog: "the step failed",
			beforeAction: `printf '#!/bin/sh\nexit 7\n' >"${PATH%%:*}/base64"; chmod +x "${PATH%%:*}/base64"`,
		},
	}
	for _, tt := range tests {
		t.Run(tt.name, func(t *testing.T) {
			p := newPullRequest(t, tt.onMain, tt.onBranch)
			p.use(boxForm)
			p.inputs["args"], p.beforeAction = "--require-approval "+tt.args, tt.beforeAction

			assert.Contains(t, p.requireNoOffer(tt.wantReason), tt.wantInLog)
			if tt.wantReason == "" {
				assert.NotContains(t, p.report(), "in the browser")
			}
		})
	}
}

func TestIntegrationOfferRevealsNoValueOfASecret(t *testing.T) {
	const flux = `{apiVersion: kustomize.toolkit.fluxcd.io/v1, kind: Kustomization, metadata: {name: clusters, namespace: flux-system}, spec: {
  path: ./clusters, sourceRef: {kind: GitRepository, name: flux-system}, postBuild: {substituteFrom: [{kind: Secret, name: site}]}}}
---
{apiVersion: v1, kind: Secret, metadata: {name: site, namespace: flux-system}, stringData: {TENANT: northwind}}`
	p := newPullRequest(t, write("flux.yaml", flux)+`perl -pi -e 's/^  name: shop-md-0/  name: \${TENANT}-md-0/ if $. < 60' clusters/shop.yaml`, moveZone)
	p.inputs["path"] = "."

	log := p.requireNoOffer("seems to contain a secret")

	assert.NotContains(t, log+p.report(), "northwind")
	assert.Contains(t, p.must("kubectl rollout-pin approve --base-ref main --reason test --dry-run"), "replace MachineDeployment/default/${TENANT}-md-0")
}

func TestIntegrationNothingIsOfferedToPaste(t *testing.T) {
	for _, tt := range []struct {
		name                   string
		form                   form
		onMain, args, wantText string
	}{
		{
			name: "the comment would be too long", form: pasteForm, wantText: "too long",
			onMain: approveEarlierRollout("rollout-approvals") + `perl -pi -e 'print "# a long comment\n" x 4000 if $. == 1' rollout-approvals/*`,
		},
		{name: "a limit is exceeded on GitHub", form: pasteForm, args: "--max-machines 1", wantText: "would still fail"},
		{name: "a limit is exceeded on GitLab", form: logForm, args: "--max-machines 1", wantText: "would still fail"},
		{name: "a placeholder on GitLab", form: logForm, args: "--set PASSWORD=sunshine", wantText: "placeholder"},
	} {
		t.Run(tt.name, func(t *testing.T) {
			p := newPullRequest(t, tt.onMain, moveZone)
			p.use(tt.form)
			p.inputs["args"] = "--require-approval " + tt.args

			p.requireNoOffer(tt.wantText)
		})
	}
}

// The branch moves a pool into a chart. Without that chart, the pool seems to be deleted.
func TestIntegrationOfferCoversOnlyWhatTheReportShowed(t *testing.T) {
	const helmRelease = `{apiVersion: source.toolkit.fluxcd.io/v1, kind: HelmRepository, metadata: {name: charts, namespace: default}, spec: {url: %q}}
---
{apiVersion: helm.toolkit.fluxcd.io/v2, kind: HelmRelease, metadata: {name: shop, namespace: default},
  spec: {chart: {spec: {chart: shop, version: 1.0.0, sourceRef: {kind: HelmRepository, name: charts}}}}}`
	for _, tt := range []struct {
		name                           string
		form                           form
		checkHasChart, approveHasChart bool
		wantInReport                   string
	}{
		{name: "approve lacks the chart/box", form: boxForm, checkHasChart: true, wantInReport: "rolls 4 machines"},
		{name: "approve lacks the chart/paste", form: pasteForm, checkHasChart: true, wantInReport: "rolls 4 machines"},
		{name: "approve lacks the chart/log", form: logForm, checkHasChart: true, wantInReport: "rolls 4 machines"},
		{name: "check lacks the chart", form: boxForm, approveHasChart: true, wantInReport: "may delete 4 machines"},
	} {
		t.Run(tt.name, func(t *testing.T) {
			p := newPullRequest(t, "", "")
			p.use(tt.form)
			shop := p.must("sed 's/failureDomain: c/failureDomain: b/' clusters/shop.yaml")
			charts := sourcetest.Handler(t, map[string]map[string]string{"shop": {"shop/Chart.yaml": "{apiVersion: v2, name: shop, version: 1.0.0}", "shop/templates/a.yaml": shop}})
			var isServed atomic.Bool
			url := serve(t, http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
				_, err := os.Stat(filepath.Join(p.dir, "rollout-pin.txt")) // The first check writes this report.
				if isFirstCheck := err != nil; isFirstCheck && tt.checkHasChart || !isFirstCheck && tt.approveHasChart {
					isServed.Store(true)
					charts.ServeHTTP(w, r)
				} else {
					http.NotFound(w, r)
				}
			}))
			p.commit(botBranch, removeShop+"\n"+write("clusters/release.yaml", fmt.Sprintf(helmRelease, url)))
			p.inputs["args"] = "--require-approval --fetch --fetch-allow " + url + " --report table=rollout-pin.txt"
			p.beforeEachCommand(`export ROLLOUT_PIN_CACHE=$(mktemp -d)`) // The cache would otherwise stand in for the server.

			p.requireNoOffer("approve sees another change than this report shows")
			assert.Contains(t, p.must("cat rollout-pin.txt"), tt.wantInReport)
			assert.True(t, isServed.Load())
		})
	}
}

func TestIntegrationOlderPluginOffersNothing(t *testing.T) {
	for _, form := range forms {
		t.Run(string(form), func(t *testing.T) {
			p := newPullRequest(t, "", moveZone)
			p.use(form)
			p.beforeEachCommand(`if [[ $1 == approve && $* == *offer* ]]; then echo 'error: unknown flag' >&2; exit 2; fi`)

			reason := "approve failed"
			if form == logForm {
				reason = ""
			}
			p.requireNoOffer(reason)
		})
	}
}

func TestIntegrationIgnoredApprovalLeavesTheCheckout(t *testing.T) {
	p := newPullRequest(t, "echo /rollout-approvals >.gitignore", moveZone)

	_, passed := p.check() // It compares the files before and after.

	assert.False(t, passed)
	assert.NoDirExists(t, filepath.Join(p.dir, "rollout-approvals"))
}

func TestIntegrationOfferStoresNoFileOfAnEarlierStepInGit(t *testing.T) {
	p := newPullRequest(t, "", moveZone)
	p.beforeAction = "echo 'password: sunshine' >decrypted.yaml"

	p.offer()

	assert.Contains(t, p.must("git hash-object decrypted.yaml | git cat-file --batch-check"), "missing")
}

func TestIntegrationOutdatedBranchGetsNoOffer(t *testing.T) {
	for _, form := range forms {
		t.Run(string(form), func(t *testing.T) {
			p := newPullRequest(t, "", moveZone)
			p.use(form)
			p.commit("main", approveEarlierRollout("rollout-approvals"))
			p.requireNoOffer("so update this branch")

			p.commit(botBranch, "git merge -q -m update main")
			p.approve()
			assert.Contains(t, p.must("cat rollout-approvals/*"), "reason: earlier")
		})
	}
}

func TestIntegrationForkGetsNoOffer(t *testing.T) {
	p := newPullRequest(t, "", moveZone)
	p.use(boxForm)
	p.context["github.event.pull_request.head.repo.full_name"] = "somebody/fleet"

	log, passed := p.check()
	require.False(t, passed, log)
	assert.Empty(t, p.api.comments)
	assert.NotContains(t, log+p.must(`cat "$GITHUB_STEP_SUMMARY"`), "in the browser")
}

func TestIntegrationGitLabBranchPipelinePrintsTheFiles(t *testing.T) {
	j := newJob(t, release(t))
	j.edit("failureDomain: a", "failureDomain: b")
	j.must("git commit -qam move")

	log, err := j.gitlabWith(values{"RELEASE_URL": j.releaseURL, "CI_PIPELINE_ID": "12"})

	require.ErrorContains(t, err, "exit status 1")
	require.Len(t, filesInLog(log), 1, log)
	assert.Contains(t, filesInLog(log)[0].content, "reason: Pipeline 12\n")
	assert.NotContains(t, j.must("cat rollout-pin.md"), "in the browser")
}

func TestIntegrationGitLabLogShowsEveryCauseAboveTheFiles(t *testing.T) {
	const clusters = 30
	p := newPullRequest(t,
		fmt.Sprintf("for i in $(seq %d); do sed s/shop/shop$i/g clusters/shop.yaml >clusters/shop$i.yaml; done", clusters),
		fmt.Sprintf(`for i in $(seq %d); do perl -pi -e "s/failureDomain: c/failureDomain: zone-$i-b/" clusters/shop$i.yaml; done`, clusters))
	p.use(logForm)

	require.Len(t, p.offer(), clusters)

	for i := range clusters {
		assert.Contains(t, p.log, fmt.Sprintf("zone-%d-b", i+1))
	}
}
