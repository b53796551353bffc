package check

import (
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/e2e/textedit"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/e2e/internal/program"
)

func (e edits) below(folder string) edits {
	out := edits{}
	for name, text := range e {
		out[folder+"/"+name] = text
	}
	return out
}

var chartOfApplications = edits{
	"clusters/apps/Chart.yaml":           "{apiVersion: v2, name: apps, version: 1.0.0}\n",
	"clusters/apps/templates/pools.yaml": textedit.First(argoApplication, "path: pools", `path: "{{ .Values.folder }}"`),
}

func TestAPathOfAnotherRepositoryDoesNotHideTheTop(t *testing.T) {
	enterHistory(t, plainFleet.and(chartOfApplications).and(edits{
		"clusters/apps/values.yaml":   "folder: pools\n",
		"clusters/guestbook/app.yaml": textedit.First(argoApplication, "name: pools", "name: guestbook", "fleet.git", "examples.git", "path: pools", "path: guestbook"),
	}))
	runGit(t, "remote", "add", "origin", "https://example.com/fork/fleet.git")
	raised.write(t)

	got := program.Run(t, "check", "-f", "clusters", "--base-ref", "HEAD", "--no-rollout")
	assert.Equal(t, 1, got.Code)
	assert.Contains(t, got.Stdout, poolRolls)
}

func TestANamedFolderDoesNotMakeAWrongPathValid(t *testing.T) {
	const path = "clusters/prod"
	kustomization := fluxUnit("pools", "./"+path, "")
	application := textedit.First(argoApplication, "path: pools", "path: "+path)
	set := textedit.First(siteSet, "{clusters: {}}", "{list: {elements: [{name: a, server: b, path: "+path+"}]}}", "sites/{{name}}", "{{path}}")
	for name, tc := range map[string]struct {
		file, text string
		others     edits
		flags      []string
	}{
		"a Kustomization outside the folder":   {file: "hub/pools.yaml", text: kustomization},
		"one in another named folder":          {file: "hub/pools.yaml", text: kustomization, flags: []string{"-f", "hub"}},
		"one in a named file":                  {file: "hub/pools.yaml", text: kustomization, flags: []string{"-f", "hub/pools.yaml"}},
		"the only Kustomization of the folder": {file: "clusters/pools.yaml", text: kustomization},
		"an Application":                       {file: "clusters/pools.yaml", text: application},
		"an ApplicationSet":                    {file: "clusters/pools.yaml", text: set},
		"a child of a Kustomization outside":   {file: "clusters/hub/pools.yaml", text: kustomization, others: edits{"root.yaml": fluxUnit("root", "./clusters/hub", "")}},
		"a value of a chart of Applications":   {file: "clusters/apps/values.yaml", text: "folder: " + path + "\n", others: chartOfApplications},
		"an Application outside":               {file: "hub/pools.yaml", text: application},
		"an ApplicationSet outside":            {file: "hub/pools.yaml", text: set},
		"a value of a chart outside":           {file: "hub/clusters/apps/values.yaml", text: "folder: " + path + "\n", others: chartOfApplications.below("hub")},
		"a patch outside": {
			file:   "hub/kustomization.yaml",
			text:   listing("pools.yaml") + "patches:\n- target: {kind: Kustomization}\n  patch: '- {op: replace, path: /spec/path, value: ./" + path + "}'\n",
			others: edits{"hub/pools.yaml": fluxUnit("pools", "./patched", "")},
		},
		"a patch": {
			file:   "clusters/hub/kustomization.yaml",
			text:   listing("pools.yaml") + "patches:\n- target: {kind: Kustomization}\n  patch: '- {op: replace, path: /spec/path, value: ./" + path + "}'\n",
			others: edits{"clusters/hub/pools.yaml": fluxUnit("pools", "./patched", "")},
		},
	} {
		t.Run(name, func(t *testing.T) {
			check := func(more ...string) program.Result {
				return program.Run(t, slices.Concat([]string{"check", "--base-ref", "HEAD", "--no-rollout"}, more)...)
			}
			inFolder := append([]string{"-f", "clusters"}, tc.flags...)
			right, wrong := edits{tc.file: tc.text}, edits{tc.file: textedit.First(tc.text, path, "prod")}
			enterHistory(t, right.and(tc.others).and(edits{path + "/pool.yaml": poolAt("v1.32.0")}))

			wrong.write(t)
			got := check(inFolder...)
			assert.Equal(t, 1, got.Code, got.Stdout+got.Stderr)

			// The repair must not inherit the root that the mistake suggests.
			runGit(t, "remote", "add", "origin", "https://example.com/fleet.git")
			commitEdits(t, wrong)
			right.write(t)
			got = check(inFolder...)
			assert.Equal(t, check().Code, got.Code, got.Stdout+got.Stderr)
		})
	}
}

func TestPathsOfAGitRemoteStartAtTheTop(t *testing.T) {
	enterHistory(t, plainFleet.below("clusters"))
	runGit(t, "remote", "add", "origin", "https://example.com/fleet.git")
	edits{"clusters/application.yaml": argoApplication}.write(t)

	got := program.Run(t, "check", "-f", "clusters", "--base-ref", "HEAD", "--no-rollout")
	assert.Equal(t, 1, got.Code)
	assert.Contains(t, strings.Join(strings.Fields(got.Stdout), " "), "its path pools does not exist")
}

func TestAFolderMayHoldACopyOfARepository(t *testing.T) {
	// Only a Kustomization that finds its folder can show the effect of this patch.
	patched := edits{"hub/pools.yaml": fluxUnit("pools", "./pools", patchedVersion)}
	withChart := plainFleet.and(chartOfApplications).and(edits{"clusters/apps/values.yaml": "folder: pools\n"})
	withSet := plainFleet.and(edits{"hub/pools.yaml": setOfPools})
	renamed := plainFleet.and(edits{"flux/us.yaml": fluxUnit("us", "./pools", "")})
	twoCopies := fluxFleet.below("eu").and(fluxFleet.below("us"))
	for name, tc := range map[string]struct {
		base, change edits
		dir, args    string
		want         string
	}{
		"one copy":                  {fluxFleet.below("eu"), patched.below("eu"), ".", "-f eu", poolRolls},
		"one of two copies":         {twoCopies, raised.below("eu"), ".", "-f eu", poolRolls},
		"the other copy changes":    {twoCopies, patched.below("us"), ".", "-f eu", nothingRolls},
		"copies with a chart":       {withChart.below("eu").and(withChart.below("us")), raised.below("eu"), ".", "-f eu", poolRolls},
		"copies with a generator":   {withSet.below("eu").and(withSet.below("us")), raised.below("eu"), ".", "-f eu", poolRolls},
		"copies with other names":   {fluxFleet.below("eu").and(renamed.below("us")), raised.below("eu"), ".", "-f eu", poolRolls},
		"the first of two named":    {twoCopies, raised.below("eu"), ".", "-f eu -f us", poolRolls},
		"the second of two named":   {twoCopies, edits{"us/pools/kustomization.yaml": listing()}, ".", "-f eu -f us", poolGoes},
		"the working directory":     {twoCopies, patched.below("eu"), "eu", "-f hub", poolRolls},
		"the top has a path too":    {twoCopies.and(edits{"pools/account.yaml": account}), patched.below("eu"), ".", "-f eu", poolRolls},
		"the top has the original":  {fluxFleet.and(fluxFleet.below("eu")), patched.below("eu"), ".", "-f eu", poolRolls},
		"its definitions are apart": {plainFleet.below("eu").and(edits{"hub/pools.yaml": fluxFleet["hub/pools.yaml"]}), patched, ".", "-f hub -f eu", poolRolls},
	} {
		t.Run(name, func(t *testing.T) {
			enterHistory(t, tc.base)
			tc.change.write(t)
			t.Chdir(tc.dir)
			got := program.Run(t, strings.Fields("check --base-ref HEAD "+tc.args)...)
			verdict, _, _ := strings.Cut(got.Stdout, "\n")
			assert.Contains(t, verdict, tc.want, got.Stdout+got.Stderr)
			assert.NotContains(t, got.Stdout, notEvaluated)
		})
	}
}
