package flux

import (
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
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

	helmReleaseFields = slices.Concat(lists.Prefixed("chart.spec.", helmChartFields), lists.Prefixed("install.", helmActionFields), lists.Prefixed("upgrade.", helmActionFields), strings.Fields(`
		chartRef kubeConfig releaseName targetNamespace storageNamespace values valuesFrom postRenderers commonMetadata suspend
		upgrade.preserveValues upgrade.chartNameChangeStrategy upgrade.force upgrade.cleanupOnFail
		install.replace install.skipCRDs install.createNamespace rollback uninstall test chart.metadata chart.kind
		interval timeout dependsOn maxHistory serviceAccountName persistentClient driftDetection waitStrategy healthCheckExprs`))

	helmActionFields = strings.Fields(`
		timeout strategy remediation crds serverSideApply
		disableTakeOwnership disableWait disableWaitForJobs disableHooks disableOpenAPIValidation disableSchemaValidation`)

	sourceFields = strings.Fields(`
		url bucketName ref.branch ref.tag ref.semver ref.name ref.commit ref.digest ignore include sparseCheckout suspend
		interval timeout type provider secretRef certSecretRef proxySecretRef serviceAccountName sts passCredentials insecure verify
		accessFrom gitImplementation`)

	// These further fields are modeled only if the artifact is downloaded from its registry.
	downloadedSourceFields = slices.Concat(sourceFields, []string{"ref.semverFilter", "layerSelector.mediaType"})
	chartSourceFields      = slices.Concat(downloadedSourceFields, []string{"layerSelector.operation"})

	inlineOCIReleaseFields = slices.Concat(helmReleaseFields, lists.Prefixed("chart.spec.", chartSourceFields))

	fluxInstanceFields = strings.Fields(`
		sync.name sync.kind sync.url sync.ref sync.path sync.interval sync.pullSecret sync.provider kustomize.patches
		distribution components cluster sharding storage commonMetadata wait migrateResources`)

	artifactGeneratorFields = strings.Fields(`sources artifacts commonMetadata`)
)
