// Package render produces the objects that Flux, Argo CD, kustomize and Helm would apply
// for a revision, unit by unit, and records what each unit read.
//
// This package has the Graph of units and the Recipe of a unit. The packages flux, argocd, chart
// and kustomization fill recipes in, and package units says which of them plans what.
//
// # Terms
//
//   - A unit is rendered and applied as a whole. A gap is a part that could not be rendered.
//   - A definition is the Flux or Argo CD object of a unit. A discovered unit has none: it is a chart,
//     kustomization or manifest that discovery found among the files.
//   - A top unit is defined in a discovered unit, and no other definition delivers it.
//   - The real tool is what delivers a unit in production: Flux, Argo CD, kustomize or Helm.
//
// # From a definition to objects
//
//  1. A planner fills in a [Recipe]: it records the inputs, and adds the steps that will render them.
//  2. [Recipe.Seal] makes a [Job], which has the unit's [Digests].
//  3. [Job.Render] runs the steps if the unit is needed. They give an [Output] of objects and gaps.
//  4. [Graph.Units] presents the result to other packages as a [Unit].
//
// # Design
//
//   - A unit is planned before it is built. Its recipe lists the inputs. Units with equal
//     inputs are built once for both revisions. For the changes that internal/pipeline/changed_only.go
//     lists, --changed-only builds only those that it needs. Kustomize sees only the planned files, so
//     no input can go unrecorded.
//   - A unit that is not fully rendered owns files: those that its definition names, and those in
//     the folder that it builds from. The graph records them, so a planner cannot forget them. See
//     owned.go, owned_digests.go, and referenced_files.go for files that name others.
//   - A file that no unit reads is checked by its content. internal/render/valuesfile compares its
//     keys with those of charts, and plugin/internal/gate/evaluate/unread.go decides.
//   - Add-ons stay pending. The cache has a summary of each release that held nothing machine-related,
//     under its digest. Without one, the text of a chart can show the same.
//     internal/pipeline/unchanged.go lists when an unchanged unit is left out.
//   - A revision that does not build was never applied. internal/render/unbuilt.go says which failures
//     stop a controller too, and internal/pipeline/last_build.go searches the history for that unit's
//     last build.
//   - A kustomization is built without its missing remote parts, and without the patches that need
//     them; see internal/render/kustomize/leave_out.go and part_edits.go.
//   - What is not built is unknown, and so are its children. internal/render/lost_children.go follows
//     the definitions in its files, and internal/pipeline/target/hidden.go marks the children that
//     the other revision has.
//   - Units are found in rounds. A parent patches its children, and one unit delivers another's values.
//     The graph is expanded until nothing changes. A unit from another repository is planned without
//     its source, and again once the comparison needs it.
//   - What cannot be rendered is data. A gap has a position, a digest, a cause and an extent: what it
//     may contain. Only the evaluation decides whether it passes, fails the gate or ends the run.
//   - Charts are rendered as Helm 4 does. A changed unit with pools is rendered as Helm 3 would too, if
//     that may differ; see helm3.go here and in internal/render/helm.
//   - Hidden inputs are evaluated, not guessed. Helm's engine renders a release whose inputs are all
//     known. Otherwise internal/render/partial runs its templates with a placeholder and a digest for
//     each unknown value, through both sides of every branch on one. A field with the same digest in
//     both revisions has the same real value. Each template function has a class in classes.go, which
//     says what it can do with an unknown value.
//
// # What is rendered
//
//   - Flux Kustomization: its own or a generated kustomization; .sourceignore, ignore; patches,
//     components, images, name prefixes, targetNamespace, commonMetadata, postBuild; its parent's
//     patches and variables.
//   - FluxInstance: spec.sync, spec.kustomize.patches.
//   - HelmRelease: chart of either kind, chartRef, valuesFiles, valuesFrom, values, post-renderers.
//   - k0rdent ClusterDeployment, outside a preflight: config, and the chart of its ClusterTemplate. If git
//     lacks that, NAME-1-2-3 is assumed to be a chart that k0rdent ships: give "--source
//     oci://ghcr.io/k0rdent/kcm/charts=PATH" or allow that host.
//   - Argo CD Application: directory, kustomize and Helm options; several sources, $ref, globs of
//     values files, build variables, .argocd-source*.yaml.
//   - ApplicationSet: list, git, matrix, merge and cluster generators.
//   - Entry of releases: its chart and values files.
//   - Top-level kustomization: built-in features, helmCharts.
//   - Chart that no unit installs: "--values FILE", else each ci/*-values.yaml, else its defaults. An
//     archive gets its defaults.
//   - Folder of manifests: its files as they are.
//
// Flux's ssa, reconcile, force and spec.ignore are respected, as are Argo CD's Force, Replace and
// RespectIgnoreDifferences. Ignore rules with managedFieldsManagers, or with more jq than a path, are
// not.
//
// Some settings of a unit make ordinary edits dangerous:
//
//   - With ARGOCD_APP_REVISION in a pool's field, every commit changes that field.
//   - With a pool as an Argo CD hook, or as a Helm install or upgrade hook under Argo CD, every sync
//     recreates it.
//   - With one values file twice in an Application, an edit of the Application is unknown for the
//     fields concerned, since Argo CD 3.5 changed the result.
//   - With upgrade.preserveValues, changing the chart, the set of keys or this setting is unknown,
//     since old values persist.
//   - With "upgrade.remediation.strategy: uninstall", an edit that may be rejected is unknown, since a
//     rejection deletes the pools.
package render
