package main

import (
	"fmt"
	"path/filepath"
)

// fluxInstallationWorks has two small changes that must not be taken for an upgrade of Flux, because that makes
// check render the whole repository.
func (s suite) fluxInstallationWorks() []work {
	check := func(account, branch string) command {
		c := s.plugin("check", "-f", ".", "--base-ref", "main", "--no-rollout", "--changed-only")
		c.dir, c.exits = filepath.Join(s.dir, "installation-"+account+"-"+branch), []int{0}
		c.prepare = func() error {
			if err := ensure(c.dir, func(dir string) error { return writeFluxInstallation(dir, account) }); err != nil {
				return err
			}
			return git(c.dir, "switch "+branch)
		}
		return c
	}
	return []work{
		{
			id: "installation/account", name: "image bump with serviceAccountName: helm-controller; the same with another account", ratio: 1.3,
			ours: check("helm-controller", "image"), peer: check("deployer", "image"),
		},
		{
			id: "installation/deletion", name: "deletion of a file beside flux-system; an edit of that file", ratio: 1.3,
			ours: check("deployer", "deletion"), peer: check("deployer", "edit"),
		},
	}
}

const (
	helmControllerManifest = `apiVersion: apps/v1
kind: Deployment
metadata: {name: helm-controller, namespace: flux-system}
spec: {template: {spec: {containers: [{name: manager, image: "registry.example.com/fluxcd/helm-controller:v1.6.3"}]}}}
`
	applicationSync = `apiVersion: kustomize.toolkit.fluxcd.io/v1
kind: Kustomization
metadata: {name: %[1]s, namespace: flux-system}
spec: {path: ./apps/%[1]s, prune: true, sourceRef: {kind: GitRepository, name: flux-system}}
`
	applicationRelease = `apiVersion: helm.toolkit.fluxcd.io/v2
kind: HelmRelease
metadata: {name: %s, namespace: flux-system}
spec:
  serviceAccountName: %s
  chart: {spec: {chart: ./charts/app, sourceRef: {kind: GitRepository, name: flux-system}}}
  values: {port: %d}
`
	applicationWorkload = `apiVersion: apps/v1
kind: Deployment
metadata: {name: "%s", namespace: apps}
spec: {template: {spec: {containers: [{name: app, image: app}]}}}
`
)

// writeFluxInstallation writes a repository that installs Flux, one pool and many applications.
func writeFluxInstallation(dir, account string) error {
	files := map[string]string{
		"management/flux-system/sync.yaml":       addOnSync,
		"management/flux-system/components.yaml": helmControllerManifest,
		"management/pool.yaml":                   addOnPool,
		"management/viewer.yaml":                 "apiVersion: v1\nkind: ServiceAccount\nmetadata: {name: viewer, namespace: apps}\n",
		"charts/app/Chart.yaml":                  chartFile("app", "1.0.0"),
		"charts/app/templates/app.yaml":          fmt.Sprintf(applicationWorkload, "{{ .Release.Name }}-{{ .Values.port }}"),
	}
	for i := range 100 {
		name := fmt.Sprint("app-", i)
		files["management/"+name+".yaml"] = fmt.Sprintf(applicationSync, name)
		files["apps/"+name+"/kustomization.yaml"] = "resources: [release.yaml, worker.yaml]\nimages: [{name: app, newTag: v1}]\n"
		files["apps/"+name+"/release.yaml"] = fmt.Sprintf(applicationRelease, name, account, 8000+i)
		files["apps/"+name+"/worker.yaml"] = fmt.Sprintf(applicationWorkload, name)
	}
	err := commitBranches(dir, files, []pullRequest{
		{"image", "apps/app-0/kustomization.yaml", "newTag: v1", "newTag: v2"},
		{"edit", "management/viewer.yaml", "name: viewer", "name: reader"},
	})
	if err != nil {
		return err
	}
	return git(dir, "switch -c deletion main", "rm management/viewer.yaml", "commit -m deletion")
}
