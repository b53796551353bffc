package argocd

import (
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/render"
)

// The fields of Applications and sets that rendering models, or that cannot change what is
// applied. A change of any other field makes the unit unknown.
var (
	applicationFields = strings.Fields(`
		source sources sourceHydrator.drySource destination project syncPolicy ignoreDifferences info revisionHistoryLimit`)

	argoSourceFields = slices.Concat(
		strings.Fields(`repoURL path targetRevision chart ref name plugin`),
		render.PrefixFields("directory", strings.Fields(`recurse include exclude disableExtensionFilter jsonnet`)),
		render.PrefixFields("helm", strings.Fields(`
			releaseName namespace valueFiles ignoreMissingValueFiles values valuesObject parameters fileParameters
			kubeVersion apiVersions skipCrds skipSchemaValidation skipTests passCredentials version`)),
		render.PrefixFields("kustomize", strings.Fields(`
			namePrefix nameSuffix namespace images patches components ignoreMissingComponents replicas
			commonLabels forceCommonLabels labelWithoutSelector labelIncludeTemplates
			commonAnnotations forceCommonAnnotations commonAnnotationsEnvsubst`)),
	)

	applicationSetFields = strings.Fields(`
		generators template templatePatch goTemplate goTemplateOptions syncPolicy ignoreApplicationDifferences strategy preservedFields`)
)
