// Package evaluate decides what a change does to machines, and whether it passes the gate.
// Nothing after it changes a verdict.
//
// Run passes the change through stages that return values:
//
//	findGaps       lists the gaps, the parts that could not be rendered (gaps.go)
//	prepare        gives both sides of a management cluster as its API server stores them (input.go)
//	evaluateManagementCluster
//	               gives each of its pools a verdict (management_cluster.go)
//	accountFor...  give each changed object, unit and file a disposition (objects.go, units.go, files.go)
//	gatekeeper     checks verdicts and dispositions against the user's limits and approvals (gate.go)
//
// The packages below this one are the steps of evaluateManagementCluster:
//
//	management holds the objects of one management cluster, which every stage reads
//	syncplan   says what a sync does to one of them
//	rules      asks the rules in checks for the first verdicts
//	delivered  amends them for deletions and hidden values
//	references follows the references to templates
//	size       counts machines
//	locate     finds the edited line behind a cause
//
// A fleet has many verdicts, so a stage that returns a list of pools or findings reuses the one
// that it was given.
//
// # Terms
//
// A change has two sides: the base, and the head that replaces it. A scope, here also called the sync
// plan, says what happens to each object of one management cluster. Reports and approvals name that
// cluster by its folder in the repository, and call it a target.
//
// A unit is what is rendered as a whole: a Kustomization, HelmRelease or Application, or else a chart
// or folder that none of those applies. Its Definition is its Flux or Argo CD object, if it has one.
// Its OtherSide is the same unit on the other side, and is nil if the change adds or removes the unit.
// An Outcome says what a sync does to one rendered object, such as updating or pruning it.
//
// A verdict says whether a pool rolls. Verdicts alone cannot show that a change is safe, because they
// cover only what was rendered and compared. So every changed object, unit and file also gets a
// Disposition. For example:
//
//	The change edits                             Disposition
//	the image of a MachineDeployment             Evaluated: the pool's verdict decides
//	a MachineHealthCheck                         NoEffect
//	README.md                                    Outside
//	a HelmRelease whose chart was not fetched    Unaccounted: it needs an approval
//
// That HelmRelease has a gap, a part that could not be rendered. It becomes an approvalRequest: a name
// and a digest, which an approval must match.
//
// A wrapper is an object that embeds manifests. The parts of a pool or Cluster are the templates and
// other objects that it refers to.
//
// # Design
//
//   - The gate and wait compare two versions of an object with the same code, plugin/internal/gate/diff.
//     Each tells it which values count as equal.
//   - Pools of all kinds share one type, verdict.Pool. After the rules, only its method Revise changes an answer.
//
// The remaining sections are a reference of what passes the gate. An edit is "unknown" if its effect on
// machines cannot be determined, so that it needs an approval.
//
// # What is machine-related
//
//   - Machine APIs: HyperShift and *cluster.x-k8s.io; BareMetalHosts and Agents, if you use their
//     provider.
//   - Referenced objects: what a pool or Cluster names as its template, infrastructure or control
//     plane, in any API group, and the CRD of that kind.
//   - Node configuration: HyperShift's ConfigMaps and Secrets, and their SealedSecrets or
//     ExternalSecrets.
//   - Other products: what EKS Anywhere, Rancher, Tanzu, k0rdent, Cozystack or Azimuth turn into
//     Cluster API objects, and what that references; kro and Crossplane instances; kinds in the setting
//     machineKinds.
//   - Wrappers: whatever embeds a pool, control plane, cluster or template, even as text (except Weave
//     GitOps templates, which no controller applies); embedded units.
//   - Inputs: objects that an unrendered release uses.
//
// # Changes without effect
//
// These edits pass:
//
//   - Any object: edit metadata that no controller acts on; remove it from git if it stays in the
//     cluster.
//   - New objects: add what no existing pool references, or a cluster of EKS Anywhere, Rancher, Tanzu
//     or the like.
//   - Health checks, identities, IP pools, add-ons, controllers: edit anything that no rule or advisory
//     objects to.
//   - A ClusterClass: add or remove a worker class; add an optional variable without default or patch;
//     edit descriptions and fields that update in place.
//   - A Cluster whose class is missing: edit health checks, replicas, autoscaler limits, unprefixed
//     labels, and Flux, Argo CD or Helm metadata. A patch could read them, so --require-complete
//     refuses.
//   - A Cluster whose class has external patches: edit health checks, replicas and autoscaler limits.
//     The report states the assumption that no patch reads the size.
//   - A MachineSet without MachineDeployment: edit its size or template.
//   - A BareMetalHost: edit how it is reached, inspected or next provisioned (bmc, architecture, raid,
//     disk hints), but not image, customDeploy, online, consumerRef or externallyProvisioned.
//   - A HetznerBareMetalHost: edit disk hints and description.
//   - An add-on: delete its folder while its Application or Kustomization stays.
//   - A kustomization that fails to build: edit it, if it has no cluster objects and no edited release.
//   - An unrendered chart, ApplicationSet, PolicyGenerator or Fleet bundle: edit it, if it cannot
//     produce anything machine-related. Showing that for a remote chart takes --fetch.
//
// # Units that are not rendered
//
// Such a unit fails the gate when you:
//
//   - edit its definition. Timeouts, retries and intervals are exempt. With valuesFiles the interval
//     counts, as it alters the chart's version.
//   - edit a ConfigMap or Secret that it reads, in any key. Helm values that are only formatted
//     differently do not count.
//   - edit a file that it uses: one that it names, also through scripts and Jsonnet, or one in its
//     folder that no other unit reads. Documentation is exempt.
//   - edit a ClusterClass or its templates in the same management cluster, because the unit may hold
//     Clusters of that class.
//   - remove it. That passes if its objects stay, no Namespace or CRD goes with it, and it syncs no
//     file that you also edit.
//   - compare with a cluster or a dump, where nothing shows that it is unchanged.
//
// A helmfile uses only the files that it leads to, and its lock file. A computed path such as
// "values/{{ .Environment.Name }}.yaml" stands for its whole folder, and "apps/{{ .Release.Name
// }}/values.yaml" for the files of the releases that it lists.
//
// The gate also fails if you change an unrendered add-on that may supply a pool's values, or edit or
// remove a Jinja, Go, Jsonnet or CUE template of pools. Moving such a template passes.
//
// For a chart that no unit installs, these edits are unknown:
//
//   - Editing a disabled part of the chart, which other values may enable. Workloads such as Deployments
//     are exempt.
//   - Any edit of a chart that does not render with its defaults. Its values files are still compared.
//   - Removing a values file, or renaming and editing it in one change.
//   - In one of several values files, editing a value that has no effect with this file alone, editing more
//     than 16 values, or adding or removing a value that another file sets.
//   - Any edit of values-example.yaml, or of a file below examples, docs or tests. Those are not rendered.
//
// For an ApplicationSet that depends on data outside git, a change has these results:
//
//   - An edit of an add-on or its values passes. It is unknown if a pool references the add-on's ConfigMaps
//     or Secrets, or if the add-on may deliver a pool's Namespace.
//   - An edit of a pool, a unit, a chart that can produce one, or that chart's values is unknown.
//   - An edit of the generators or the template is unknown if a matching folder can deliver machines.
//   - A folder or values file that is named after a cluster is evaluated through that cluster's
//     Application, if the cluster's Secret is in the input.
//   - If outside data supplies the set's URL, revision, chart name, directory options or source patch, an
//     edit of any file that the set may read is unknown.
//
// Give an add-on's Namespace a plain name. "name: {{ .Values.namespace }}" is followed, but name: {{
// include "chart.name" . }} could be that of a pool, and makes the edit unknown.
//
// Two inputs make those answers exact:
//
//   - The cluster Secrets. A SealedSecret or ExternalSecret will do, if its template has the labels. If
//     you edit what it encrypts or fetches, check cannot see where the cluster is, and asks for an
//     approval if it may get machines. If its labels come from a secret store, that holds for any edit.
//   - argocd-cmd-params-cm, in the set's namespace. Without it, check takes the stricter style of file
//     globbing, and does not trust create-only or create-update to prevent a deletion.
//
// # Rancher Fleet
//
// A bundle's manifests are evaluated as written, without Fleet's targeting and overlays. So these
// changes are unknown if they can affect a pool or what it uses:
//
//   - editing fleet.yaml, an overlay or .fleetignore, or editing or removing a GitRepo;
//   - renaming a bundle, or moving a pool to another;
//   - changing valuesFrom, or the values of a Fleet Cluster or ClusterGroup.
//
// # Embedded manifests
//
// Some objects apply the manifests inside them. A HelmRelease, Kustomization or Application there is
// rendered like any other, but an edit of an embedded pool is unknown.
//
// Each wrapper has its own destination:
//
//   - ManifestWork, Hive SyncSet: the cluster that its namespace names; local-cluster is the hub.
//   - ManifestWorkReplicaSet, SelectorSyncSet, Policy, ConfigurationPolicy: the clusters that it
//     selects.
//   - Crossplane Object: the cluster of its ProviderConfig; default is the local one.
//
// Edits of a wrapper have these results:
//
//   - Only pools change, and keep their machines, as with more replicas: passes, if the wrapper has no
//     variables or templating.
//   - Editing a machine template, or moving it into a wrapper: passes, if nothing else is embedded and
//     only plain pools in the input use it.
//   - Any edit of a policy whose unit is templated or in object-templates-raw: unknown.
//   - Deleting a pool's Namespace, by pruning or mustnothave: unknown.
package evaluate
