// Package pipeline runs the stages that turn the input of a check into objects to
// evaluate: revision, discover, render, target and apply.
//
// A change has two sides: the base is the current state, and the head the proposed one. Each side
// consists of units, which are rendered and applied as a whole: a Flux Kustomization, a HelmRelease, an
// Argo CD Application, or a chart, folder or file that none of those applies. The Flux or Argo CD object
// is the unit's definition. A unit is pending until it is rendered, and a part of it that cannot be
// rendered, such as a remote chart, is a gap.
//
// Package target assigns each unit to a target, which is the management cluster that it seems to be for.
// Package apply gives each object an outcome, such as Update or Delete. This package then groups the
// targets that may be one cluster into a scope, which the rules evaluate at once.
//
// The package also gives the evaluation these facts:
//
//   - Which controllers a pool has (controllers.go).
//   - Which files look like Helm values (values_files.go): a YAML mapping without a kind, a file that
//     does not parse, a template such as prod.yaml.gotmpl, or JSON with "values" in its path. A hidden
//     file, or one in a hidden folder, counts only if it shares a key with a chart.
//   - Which commit a unit that does not build is compared with (repair.go).
//
// # Repairs
//
// A repair is a change that makes a broken unit build again, for example by correcting invalid YAML or
// restoring a file. The cluster still has the unit's last successful build, so the repair is compared with
// that commit instead of the base. The unit's children kept syncing, and are compared with the base.
//
// The search goes back 50 first-parent commits. If it finds no build, a note says so, and the repair
// passes only if the unit's files hold nothing machine-related. The limits of this are:
//
//   - A pool whose file was deleted more than 50 commits ago goes unseen.
//   - A shallow or partial clone ends the search early. If a kustomization lists a missing file, the effect
//     of the repair is then unknown, since the file may have held a pool. If no readable one lists it, as
//     when the whole folder was deleted, that pool goes unseen.
//   - A unit that fails only in this clone, as for a missing submodule, is not broken. It stays unknown.
//
// # The setting releases
//
// It lists the releases that a script installs.
//
//   - If a listed file is not in git, list its keys under hiddenValues, or most chart upgrades are
//     unknown.
//   - If you add an entry for values that exist, it is compared with the base, so it cannot hide an
//     upgrade. A new host needs --fetch-allow.
//   - If you add an entry with a new values file, it is a new install, if no shared file changes with
//     it.
//   - If you remove an entry, that needs an approval.
//   - If you edit values that no entry lists, the gate fails. Other YAML, such as a list of tool
//     versions, can be mistaken for values: add it to ignorePaths.
//
// # Unchanged remote sources
//
// Downloads are slow, so --changed-only avoids those that cannot affect the result. When a pool changes, an
// unchanged chart is needed only if its text or values name a machine API, a controller, a unit, or a
// kind that the pool's new machines need:
//
//   - If the pool reads a key of a Secret or ConfigMap that no rendered unit has, or its ClusterClass
//     may patch such a reference in, the kind is Secret, SealedSecret and ExternalSecret, or ConfigMap.
//   - If the pool takes hosts or IP addresses, the kind is that of the hosts and IP pools, such as
//     BareMetalHost.
//
// A remote git source or OCI artifact may define units that read any file of this repository. So
// --changed-only skips it only if its unit is unchanged, and you change nothing but:
//
//   - documentation and hidden files;
//   - built-in kinds such as Deployments, but no ConfigMap, Secret, Namespace, CRD or controller;
//   - HelmReleases, Kustomizations and Applications that render without it, hold no pool, and change
//     none of those four kinds or a controller. This excludes an edited release of a remote chart.
//
// A lookup of such a built-in object in a chart that is not downloaded goes unnoticed. A unit that
// --unrelated names is downloaded only if what is at hand shows pools.
package pipeline
