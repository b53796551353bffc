package cases

import (
	"strings"
	"testing"
)

const (
	decisionGenerator = "{clusterDecisionResource: {configMapRef: decisions, labelSelector: {matchLabels: {cluster.open-cluster-management.io/placement: sites}}}}"
	dependsOnObject   = "the Applications of ApplicationSet argocd/set (argo/set.yaml) may depend on this object"
	takesName         = "ApplicationSet argocd/set (argo/set.yaml) may generate an Application of this name"
)

const hubObjects = `-- hub/placement.yaml --
apiVersion: cluster.open-cluster-management.io/v1beta1
kind: Placement
metadata: {name: sites, namespace: argocd, annotations: {owner: old}}
spec:
  clusterSets: [all]
  predicates: [{requiredClusterSelector: {labelSelector: {matchExpressions: [{key: retired, operator: DoesNotExist}]}}}]
-- hub/other-placement.yaml --
apiVersion: cluster.open-cluster-management.io/v1beta1
kind: Placement
metadata: {name: monitoring, namespace: argocd}
spec: {clusterSets: [all]}
-- hub/policy-placement.yaml --
apiVersion: cluster.open-cluster-management.io/v1beta1
kind: Placement
metadata: {name: sites, namespace: policies}
spec: {clusterSets: [all]}
-- hub/binding.yaml --
apiVersion: cluster.open-cluster-management.io/v1beta2
kind: ManagedClusterSetBinding
metadata: {name: all, namespace: argocd}
spec: {clusterSet: all}
-- hub/cluster-set.yaml --
apiVersion: cluster.open-cluster-management.io/v1beta2
kind: ManagedClusterSet
metadata: {name: all}
-- hub/east.yaml --
apiVersion: cluster.open-cluster-management.io/v1
kind: ManagedCluster
metadata: {name: east, labels: {region: eu, tier: gold}}
spec: {hubAcceptsClient: true}
-- hub/decisions.yaml --
apiVersion: v1
kind: ConfigMap
metadata: {name: decisions, namespace: argocd}
data: {kind: placementdecisions, statusListKey: decisions, matchKey: clusterName}
`

const clusterSecret = `-- hub/secret.yaml --
apiVersion: v1
kind: Secret
metadata: {name: west, namespace: argocd, labels: {argocd.argoproj.io/secret-type: cluster}}
stringData: {name: west, server: "https://west.example.com", config: old}
`

func sitesWithPools(generator, more string) string {
	return "-- sites/east/pool.yaml --\n" + deliveredPool("a", "small") + argoSet(generator, `path: "sites/{{name}}"`, more)
}

func TestObjectsOfADecisionGenerator(t *testing.T) {
	testEdits(t, hubObjects+clusterSecret+sitesWithPools(decisionGenerator, ""),
		deliveryEdit{"its Placement is edited", "hub/placement.yaml", "[all]", "[eu]", dependsOnObject},
		deliveryEdit{"its Placement is removed", "hub/placement.yaml", "", "", dependsOnObject},
		deliveryEdit{"an annotation of its Placement", "hub/placement.yaml", "owner: old", "owner: new", ""},
		deliveryEdit{"another Placement", "hub/other-placement.yaml", "[all]", "[eu]", dependsOnObject},
		deliveryEdit{"a Placement in another namespace", "hub/policy-placement.yaml", "", "", dependsOnObject},
		deliveryEdit{"the binding is removed", "hub/binding.yaml", "", "", dependsOnObject},
		deliveryEdit{"the cluster set is removed", "hub/cluster-set.yaml", "", "", dependsOnObject},
		deliveryEdit{"a cluster is removed", "hub/east.yaml", "", "", dependsOnObject},
		deliveryEdit{"a cluster is added", "hub/north.yaml", "", "{apiVersion: cluster.open-cluster-management.io/v1, kind: ManagedCluster, metadata: {name: north}}", ""},
		deliveryEdit{"a label that no selector uses", "hub/east.yaml", "region: eu", "region: us", dependsOnObject},
		deliveryEdit{"the cluster is no longer accepted", "hub/east.yaml", "hubAcceptsClient: true", "hubAcceptsClient: false", dependsOnObject},
		deliveryEdit{"the lease of a cluster", "hub/east.yaml", "spec: {", "spec: {leaseDurationSeconds: 30, ", ""},
		deliveryEdit{"a new label that the Placement excludes", "hub/east.yaml", "region:", "retired: 'true', region:", dependsOnObject},
		deliveryEdit{"a new label for another cluster set", "hub/east.yaml", "region:", "cluster.open-cluster-management.io/clusterset: eu, region:", dependsOnObject},
		deliveryEdit{"another new label", "hub/east.yaml", "region:", "backup: daily, region:", dependsOnObject},
		deliveryEdit{"a chart's label", "hub/east.yaml", "region:", "helm.sh/chart: hub-2.0.0, region:", ""},
		deliveryEdit{"a label of a Placement", "hub/placement.yaml", "annotations:", "labels: {team: a}, annotations:", dependsOnObject},
		deliveryEdit{"a first manifest with a taint", "hub/north.yaml", "", "{apiVersion: cluster.open-cluster-management.io/v1, kind: ManagedCluster, metadata: {name: north}, spec: {taints: [{key: old, effect: NoSelect}]}}", dependsOnObject},
		deliveryEdit{"its ConfigMap", "hub/decisions.yaml", "clusterName", "name", dependsOnObject},
		deliveryEdit{"a cluster Secret is removed", "hub/secret.yaml", "", "", dependsOnObject},
		deliveryEdit{"a cluster is renamed", "hub/secret.yaml", "stringData: {name: west", "stringData: {name: south", dependsOnObject},
		deliveryEdit{"a cluster's credentials", "hub/secret.yaml", "config: old", "config: new", ""},
	)
	testEdits(t, hubObjects+sitesWithPools("{matrix: {generators: [{clusterDecisionResource: {name: sites-decision-1}}, {list: {elements: [{a: b}]}}]}}", ""),
		deliveryEdit{"a decision named in a matrix", "hub/placement.yaml", "[all]", "[eu]", dependsOnObject},
		deliveryEdit{"not the named decision", "hub/other-placement.yaml", "[all]", "[eu]", dependsOnObject},
	)
	testEdits(t, hubObjects+sitesWithPools(decisionGenerator, "  syncPolicy: {preserveResourcesOnDeletion: true}\n"),
		deliveryEdit{"a set that preserves its resources", "hub/placement.yaml", "[all]", "[eu]", ""},
	)
	testEdits(t, hubObjects+deliveredChart("charts/web", addOn)+argoSet(decisionGenerator, "path: charts/web", ""),
		deliveryEdit{"the Placement of an add-on", "hub/placement.yaml", "[all]", "[eu]", ""},
		deliveryEdit{"a cluster with only add-ons", "hub/east.yaml", "", "", ""},
	)
}

func TestGeneratorInTheNamespaceOfATeam(t *testing.T) {
	const blocked = "may depend on this object"
	set := strings.Replace(sitesWithPools(decisionGenerator, ""), "namespace: argocd", "namespace: team", 1)
	testEdits(t, hubObjects+clusterSecret+set,
		deliveryEdit{"its Placement is edited", "hub/placement.yaml", "[all]", "[eu]", blocked},
		deliveryEdit{"the binding is removed", "hub/binding.yaml", "", "", blocked},
		deliveryEdit{"its ConfigMap", "hub/decisions.yaml", "clusterName", "name", blocked},
		deliveryEdit{"a cluster Secret is removed", "hub/secret.yaml", "", "", blocked},
		deliveryEdit{"another Placement", "hub/other-placement.yaml", "[all]", "[eu]", blocked},
		deliveryEdit{"a label that no selector uses", "hub/east.yaml", "gold", "silver", blocked},
	)
}

func TestOtherFormsOfAGeneratorsObjects(t *testing.T) {
	const placement = "apiVersion: cluster.open-cluster-management.io/v1beta1\nkind: Placement\nmetadata: {name: sites, namespace: argocd}\nspec: {clusterSets: [all]}\n"
	const externalSecret = `-- hub/external.yaml --
apiVersion: external-secrets.io/v1
kind: ExternalSecret
metadata: {name: west, namespace: argocd}
spec:
  refreshInterval: 1h
  target:
    template:
      metadata: {labels: {argocd.argoproj.io/secret-type: cluster}}
      data: {name: west, server: "https://west.example.com"}
`
	const decision = `-- hub/decision.yaml --
apiVersion: cluster.open-cluster-management.io/v1beta1
kind: PlacementDecision
metadata: {name: sites-decision-1, namespace: argocd, labels: {cluster.open-cluster-management.io/placement: sites}}
`
	sites := sitesWithPools(decisionGenerator, "")
	// A set in each folder makes them two targets, which are still evaluated together because they repeat no pool.
	secondSet := strings.Replace(argoSet(decisionGenerator, `path: "sites/{{name}}"`, ""), "argo/", "staging/", 1)
	const blocked = "may depend on this object"
	testEdits(t, "-- prod/p.yaml --\n"+placement+"-- staging/p.yaml --\n"+placement+strings.Replace(sites, "argo/", "prod/", 1)+secondSet,
		deliveryEdit{"the first of two copies is edited", "prod/p.yaml", "[all]", "[eu]", blocked},
		deliveryEdit{"the second is edited", "staging/p.yaml", "[all]", "[eu]", blocked},
		deliveryEdit{"the first is removed", "prod/p.yaml", "", "", blocked},
		deliveryEdit{"the second is removed", "staging/p.yaml", "", "", blocked},
		deliveryEdit{"a comment in one of them", "staging/p.yaml", "spec:", "# All sites.\nspec:", ""},
	)
	testEdits(t, "-- hub/p.yaml --\n"+strings.Replace(placement, ", namespace: argocd", "", 1)+externalSecret+decision+sites,
		deliveryEdit{"a Placement without a namespace", "hub/p.yaml", "[all]", "[eu]", dependsOnObject},
		deliveryEdit{"a PlacementDecision is removed", "hub/decision.yaml", "", "", dependsOnObject},
		deliveryEdit{"an ExternalSecret renames its cluster", "hub/external.yaml", "data: {name: west", "data: {name: south", dependsOnObject},
		deliveryEdit{"it no longer registers a cluster", "hub/external.yaml", "secret-type: cluster", "secret-type: repository", dependsOnObject},
		deliveryEdit{"its interval", "hub/external.yaml", "1h", "2h", ""},
	)
	const preserve = "  syncPolicy: {preserveResourcesOnDeletion: true}\n"
	testEdits(t, sites+preserve+"---\n"+placement,
		deliveryEdit{"the set stops preserving in the same change", "argo/set.yaml", preserve + "---\n" + placement, "", dependsOnObject},
	)
}

func TestObjectsOfAClusterGenerator(t *testing.T) {
	const generator = "{clusters: {selector: {matchLabels: {region: eu}}}}"
	const registration = `-- hub/gitops.yaml --
apiVersion: apps.open-cluster-management.io/v1beta1
kind: GitOpsCluster
metadata: {name: all, namespace: argocd}
spec: {placementRef: {kind: Placement, name: sites}}
`
	testEdits(t, hubObjects+sitesWithPools(generator, ""),
		deliveryEdit{"a cluster is removed", "hub/east.yaml", "", "", dependsOnObject},
		deliveryEdit{"the selected label", "hub/east.yaml", "region: eu", "region: us", dependsOnObject},
		deliveryEdit{"another label", "hub/east.yaml", "gold", "silver", dependsOnObject},
		deliveryEdit{"a Placement that registers no cluster", "hub/placement.yaml", "[all]", "[eu]", dependsOnObject},
	)
	testEdits(t, hubObjects+registration+sitesWithPools(generator, ""),
		deliveryEdit{"the GitOpsCluster is removed", "hub/gitops.yaml", "", "", dependsOnObject},
		deliveryEdit{"the Placement that registers the clusters", "hub/placement.yaml", "[all]", "[eu]", dependsOnObject},
		deliveryEdit{"another Placement", "hub/other-placement.yaml", "[all]", "[eu]", dependsOnObject},
	)
	for _, value := range []string{"{{metadata.labels.tier}}", `{{index .metadata.labels "tier"}}`, "{{toJson .metadata.labels}}"} {
		testEdits(t, hubObjects+sitesWithPools("{clusters: {values: {size: '"+value+"'}}}", "  syncPolicy: {preserveResourcesOnDeletion: true}\n"),
			deliveryEdit{"a label in " + value, "hub/east.yaml", "gold", "silver", dependsOnObject},
		)
	}
	testEdits(t, hubObjects+sitesWithPools("{pullRequest: {}}", ""),
		deliveryEdit{"a generator that needs no cluster", "hub/east.yaml", "", "", ""},
	)
}

func TestApplicationWithAGeneratedName(t *testing.T) {
	addApplication := func(title, metadata, blocked string) deliveryEdit {
		return deliveryEdit{title, "argo/new.yaml", "", `apiVersion: argoproj.io/v1alpha1
kind: Application
metadata: {` + metadata + `}
spec:
  destination: {server: "https://kubernetes.default.svc"}
  syncPolicy: {automated: {prune: true}}
  source: {repoURL: "https://git.example.com/fleet.git", path: charts/web}
`, blocked}
	}
	chart := deliveredChart("charts/web", addOn)
	testEdits(t, chart+sitesWithPools("{clusters: {}}", ""),
		addApplication("the name fits the template", "name: app-east, namespace: argocd", takesName),
		addApplication("no namespace", "name: app-east", takesName),
		addApplication("another name", "name: wiki, namespace: argocd", ""),
		addApplication("another namespace", "name: app-east, namespace: team", ""),
	)
	testEdits(t, chart+strings.Replace(sitesWithPools("{clusters: {}}", ""), "app-{{name}}", "{{name}}", 1),
		addApplication("a bare parameter and the name of a folder", "name: east, namespace: argocd", takesName),
		addApplication("a bare parameter and another name", "name: wiki, namespace: argocd", ""),
	)
	testEdits(t, chart+sitesWithPools("{list: {elements: [{name: east}]}}", ""),
		addApplication("a listed Application", "name: app-east, namespace: argocd", takesName),
		addApplication("a name that the list lacks", "name: app-west, namespace: argocd", ""),
	)
	testEdits(t, chart+argoSet("{clusters: {}}", "path: charts/web", ""),
		addApplication("a set of add-ons", "name: app-east, namespace: argocd", ""),
	)
}
