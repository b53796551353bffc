package rules

import "strings"

const (
	hyperShift = "https://github.com/openshift/hypershift/"
	clusterAPI = "https://github.com/kubernetes-sigs/cluster-api/"
	cloudInit  = "https://github.com/canonical/cloud-init/blob/04eacd06ee/doc/rtd/"
	captf      = "https://github.com/captf-io/captf-io.github.io/blob/"
)

// citation is a name in a rule's Source, and where to read it.
type citation struct{ name, url string }

// citations link to files at a fixed commit. A Jira key links to the HyperShift change for it.
var citations = []citation{
	{"NodePool Rollout State Machine", hyperShift + "blob/740ef38f73/docs/content/reference/nodepool-rollout-state-machine.md"},
	{"HyperShift token rotation", hyperShift + "blob/3ee9615567/ignition-server/controllers/tokensecret_controller.go"},
	{"HyperShift versioning support", hyperShift + "blob/3ee9615567/docs/content/reference/versioning-support.md"},
	{"OCPBUGS-36230", hyperShift + "pull/4277"},
	{"OCPBUGS-50860", hyperShift + "pull/5651"},
	{"OCPBUGS-54431", hyperShift + "pull/5942"},
	{"OCPBUGS-77621", hyperShift + "pull/7851"},
	{"OCPBUGS-77922", hyperShift + "commit/f1b235f0af"},
	{"OCPBUGS-105865", hyperShift + "pull/9287"},
	{"CNTRLPLANE-3952", hyperShift + "commit/4020702e01"},
	{"report 1843", hyperShift + "issues/1843"},

	{"Cluster API proposal 20260706", clusterAPI + "blob/ae7ff047db/docs/proposals/20260706-worker-version-pinning.md"},
	{"Cluster API: updating machine templates", clusterAPI + "blob/v1.14.0/docs/book/src/tasks/updating-machine-templates.md"},
	{"Cluster API book, Version Support", clusterAPI + "blob/v1.14.0/docs/book/src/reference/versions.md"},
	{"preflight checks of MachineSets", clusterAPI + "blob/v1.14.0/docs/book/src/tasks/experimental-features/machineset-preflight-checks.md"},
	{"issue 11920", clusterAPI + "issues/11920"},
	{"Cluster API issue 12466", clusterAPI + "issues/12466"},
	{"Cluster API issue 12732", clusterAPI + "issues/12732"},
	{"Cluster API pull request 14083", clusterAPI + "pull/14083"},
	{"Kubernetes version skew policy", "https://kubernetes.io/releases/version-skew-policy/"},

	{"CAPTF MachinePool role", captf + "6fd40f572e/docs/docs/module-author/contract/v1alpha1/machinepool.md"},
	{"tfcapi-lint", captf + "a5e7ed8250/docs/docs/module-author/tfcapi-lint.md"},
	{"cloud-init, User-data formats", cloudInit + "explanation/format/index.rst"},
	{"cloud-init, Merging user data sections", cloudInit + "reference/merging.rst"},
	{"google_container_node_pool", "https://github.com/hashicorp/terraform-provider-google/blob/e03b7622a2/website/docs/r/container_node_pool.html.markdown"},

	{"Ichor's TestRenderVersionMatchesOutput", "https://github.com/maeshinshin/ichor/blob/acddf6cd14/pkg/render/version_test.go"},

	{"docs/controller-upgrades.md", "../../controller-upgrades.md"},
}

// linkSources turns the names in a rule's Source into Markdown links.
func linkSources(text string) string {
	var pairs []string
	for _, c := range citations {
		pairs = append(pairs, c.name, "["+c.name+"]("+c.url+")")
	}
	return strings.NewReplacer(pairs...).Replace(text)
}
