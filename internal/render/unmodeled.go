package render

import (
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/checks"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
)

// The fields of units and sources that rendering models, or that cannot change what is
// applied. A change of any other field makes the unit unknown.
var (
	kustomizationFields = strings.Fields(`
		path sourceRef kubeConfig targetNamespace namePrefix nameSuffix images components ignoreMissingComponents commonMetadata
		patches patchesStrategicMerge patchesJson6902 postBuild.substitute postBuild.substituteFrom postBuild.substituteStrategy
		prune deletionPolicy force ignore suspend decryption
		interval retryInterval timeout dependsOn wait healthChecks healthCheckExprs serviceAccountName validation buildMetadata`)

	helmChartFields = strings.Fields(`
		chart version sourceRef reconcileStrategy valuesFiles valuesFile ignoreMissingValuesFiles suspend interval verify accessFrom`)

	helmReleaseFields = slices.Concat(below("chart.spec", helmChartFields), below("install", helmActionFields), below("upgrade", helmActionFields), strings.Fields(`
		chartRef kubeConfig releaseName targetNamespace storageNamespace values valuesFrom postRenderers commonMetadata suspend
		upgrade.preserveValues upgrade.chartNameChangeStrategy upgrade.force upgrade.cleanupOnFail
		install.replace install.skipCRDs install.createNamespace rollback uninstall test chart.metadata
		interval timeout dependsOn maxHistory serviceAccountName persistentClient driftDetection waitStrategy healthCheckExprs`))

	helmActionFields = strings.Fields(`
		timeout strategy remediation crds serverSideApply
		disableTakeOwnership disableWait disableWaitForJobs disableHooks disableOpenAPIValidation disableSchemaValidation`)

	sourceFields = strings.Fields(`
		url bucketName ref.branch ref.tag ref.semver ref.name ref.commit ref.digest ignore include sparseCheckout suspend
		interval timeout type provider secretRef certSecretRef proxySecretRef serviceAccountName sts passCredentials insecure verify
		accessFrom gitImplementation`)

	// A download from a registry models two more.
	downloadedSourceFields = slices.Concat(sourceFields, []string{"ref.semverFilter", "layerSelector.mediaType"})
	chartSourceFields      = slices.Concat(downloadedSourceFields, []string{"layerSelector.operation"})

	fluxInstanceFields = strings.Fields(`
		sync.name sync.kind sync.url sync.ref sync.path sync.interval sync.pullSecret sync.provider kustomize.patches
		distribution components cluster sharding storage commonMetadata wait migrateResources`)

	artifactGeneratorFields = strings.Fields(`sources artifacts commonMetadata`)

	applicationFields = strings.Fields(`
		source sources sourceHydrator.drySource destination project syncPolicy ignoreDifferences info revisionHistoryLimit`)

	argoSourceFields = slices.Concat(
		strings.Fields(`repoURL path targetRevision chart ref name plugin`),
		below("directory", strings.Fields(`recurse include exclude disableExtensionFilter jsonnet`)),
		below("helm", strings.Fields(`
			releaseName namespace valueFiles ignoreMissingValueFiles values valuesObject parameters fileParameters
			kubeVersion apiVersions skipCrds skipSchemaValidation skipTests passCredentials version`)),
		below("kustomize", strings.Fields(`
			namePrefix nameSuffix namespace images patches components ignoreMissingComponents replicas
			commonLabels forceCommonLabels labelWithoutSelector labelIncludeTemplates
			commonAnnotations forceCommonAnnotations commonAnnotationsEnvsubst`)),
	)

	applicationSetFields = strings.Fields(`
		generators template templatePatch goTemplate goTemplateOptions syncPolicy ignoreApplicationDifferences strategy preservedFields`)
)

func below(parent string, fields []string) []string {
	out := make([]string, len(fields))
	for i, field := range fields {
		out[i] = parent + "." + field
	}
	return out
}

// noteUnmodeled records the fields below v, a part of an object, that are not among the known ones.
func (r *recipe) noteUnmodeled(o *Object, v checks.Value, known []string) {
	r.noteUnmodeledBelow(o, v, "", known)
}

func (r *recipe) noteUnmodeledBelow(o *Object, v checks.Value, prefix string, known []string) {
	for key, field := range v.Fields() {
		name := prefix + key
		switch {
		case slices.Contains(known, name), field.Blank():
		case field.IsMap() && slices.ContainsFunc(known, func(other string) bool { return strings.HasPrefix(other, name+".") }):
			r.noteUnmodeledBelow(o, field, name+".", known)
		default:
			r.unmodeledField(o, field)
		}
	}
}

func (r *recipe) unmodeledField(o *Object, field checks.Value) {
	name := field.Path()
	if o != r.node.def {
		name += " of its " + o.Kind
	}
	if r.unmodeled == nil {
		r.unmodeled = map[string]string{}
	}
	r.unmodeled[name] = manifest.Hash(r.unmodeled[name], o.public(field))
	r.incidental += r.unmodeled[name]
}
