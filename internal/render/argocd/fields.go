package argocd

import (
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// The fields of Applications and sets that rendering models, or that cannot change what is
// applied. A change of any other field makes the unit unknown.
var (
	applicationFields = strings.Fields(`
		source sources sourceHydrator.drySource destination project syncPolicy ignoreDifferences info revisionHistoryLimit`)

	argoSourceFields = slices.Concat(
		strings.Fields(`repoURL path targetRevision chart ref name plugin`),
		lists.Prefixed("directory.", strings.Fields(`recurse include exclude disableExtensionFilter jsonnet`)),
		lists.Prefixed("helm.", strings.Fields(`
			releaseName namespace valueFiles ignoreMissingValueFiles values valuesObject parameters fileParameters
			kubeVersion apiVersions skipCrds skipSchemaValidation skipTests passCredentials version`)),
		lists.Prefixed("kustomize.", strings.Fields(`
			namePrefix nameSuffix namespace images patches components ignoreMissingComponents replicas
			commonLabels forceCommonLabels labelWithoutSelector labelIncludeTemplates
			commonAnnotations forceCommonAnnotations commonAnnotationsEnvsubst`)),
	)

	applicationSetFields = strings.Fields(`
		generators template templatePatch goTemplate goTemplateOptions syncPolicy ignoreApplicationDifferences strategy preservedFields`)
)
