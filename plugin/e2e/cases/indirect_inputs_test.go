package cases

import (
	"strings"
	"testing"
)

// nodeGroup is an EKS node group with a launch template, whose MachinePool has the given bootstrap section.
func nodeGroup(bootstrap string) string {
	return `-- pools/workers.yaml --
apiVersion: cluster.x-k8s.io/v1beta2
kind: MachinePool
metadata: {name: workers, namespace: fleet}
spec:
  clusterName: shop
  replicas: 3
  template:
    spec:
      clusterName: shop
      version: v1.33.4
      bootstrap: ` + bootstrap + `
      infrastructureRef: {apiGroup: infrastructure.cluster.x-k8s.io, kind: AWSManagedMachinePool, name: workers}
---
apiVersion: infrastructure.cluster.x-k8s.io/v1beta2
kind: AWSManagedMachinePool
metadata: {name: workers, namespace: fleet}
spec: {awsLaunchTemplate: {instanceType: m6i.large}}
`
}

func TestUserDataOfANodeGroup(t *testing.T) {
	const (
		file    = "secrets/boot.yaml"
		header  = "-- " + file + " --\nmetadata: {name: boot, namespace: fleet}\n"
		secret  = header + "apiVersion: v1\nkind: Secret\n"
		rolls   = `"rolls": "yes"`
		mayRoll = `"rolls": "unknown"`
	)
	byName := nodeGroup("{dataSecretName: boot}")
	testEdits(t, byName+secret+"stringData: {value: old, note: a}\n",
		deliveryEdit{"the user data", file, "old", "new", rolls},
		deliveryEdit{"another key", file, "note: a", "note: b", ""},
		deliveryEdit{"the same value in base64", file, "stringData: {value: old, note: a}", "data: {value: b2xk}", ""},
	)
	testEdits(t, byName+secret+"stringData: {value: 'ENC[AES256_GCM,data:old,iv:a,tag:b,type:str]'}\nsops: {version: 3.9.0}\n",
		deliveryEdit{"a value that SOPS encrypts", file, "data:old", "data:new", mayRoll},
		deliveryEdit{"only the metadata of SOPS", file, "3.9.0", "3.9.1", ""},
	)
	testEdits(t, byName+header+"apiVersion: bitnami.com/v1alpha1\nkind: SealedSecret\nspec: {encryptedData: {value: AgOld, note: AgA}}\n",
		deliveryEdit{"a sealed value", file, "AgOld", "AgNew", mayRoll},
		deliveryEdit{"another sealed key", file, "AgA", "AgB", ""},
	)
	testEdits(t, byName+header+"apiVersion: external-secrets.io/v1\nkind: ExternalSecret\nspec: {refreshInterval: 1h, data: [{secretKey: value, remoteRef: {key: old}}]}\n",
		deliveryEdit{"the source of an ExternalSecret", file, "key: old", "key: new", mayRoll},
		deliveryEdit{"its interval", file, "1h", "2h", ""},
	)

	byConfig := nodeGroup("{configRef: {apiGroup: bootstrap.cluster.x-k8s.io, kind: NodeadmConfig, name: workers}}") + `---
apiVersion: bootstrap.cluster.x-k8s.io/v1beta2
kind: NodeadmConfig
metadata: {name: workers, namespace: fleet}
spec: {files: [{path: /etc/mirror, contentFrom: {secret: {name: boot, key: mirror}}}]}
`
	testEdits(t, byConfig+secret+"stringData: {mirror: old, value: a}\n",
		deliveryEdit{"a file of the bootstrap configuration", file, "old", "new", rolls},
		deliveryEdit{"a key that it does not read", file, "value: a", "value: b", ""},
	)
}

func TestCopiedValues(t *testing.T) {
	const (
		file     = "mgmt/values.yaml"
		mayBeOne = "may be a copy of this object"
	)
	release := func(name, chart, valuesFrom string) string {
		return "-- mgmt/" + name + `.yaml --
apiVersion: helm.toolkit.fluxcd.io/v2
kind: HelmRelease
metadata: {name: ` + name + `, namespace: ` + name + `}
spec:
  chart: {spec: {chart: ./charts/` + chart + `, sourceRef: {kind: GitRepository, name: flux-system, namespace: flux-system}}}
  valuesFrom: [{kind: ConfigMap, name: ` + valuesFrom + "}]\n"
	}
	repository := `-- mgmt/sync.yaml --
apiVersion: source.toolkit.fluxcd.io/v1
kind: GitRepository
metadata: {name: flux-system, namespace: flux-system}
spec: {url: "https://git.example.com/fleet.git"}
---
apiVersion: kustomize.toolkit.fluxcd.io/v1
kind: Kustomization
metadata: {name: flux-system, namespace: flux-system}
spec: {path: ./mgmt, prune: true, sourceRef: {kind: GitRepository, name: flux-system}}
-- mgmt/values.yaml --
apiVersion: v1
kind: ConfigMap
metadata: {name: images, namespace: platform}
data: {values.yaml: "machineImage: old", other.yaml: "os: a"}
` + deliveredChart("charts/pools", deliveredPool("a", "small")) + deliveredChart("charts/web", addOn)

	testEdits(t, repository+release("edge", "pools", "copy"),
		deliveryEdit{"keys that suggest machines", file, "old", "new", mayBeOne},
		deliveryEdit{"other keys", file, "os: a", "os: b", ""},
	)
	testEdits(t, repository+release("edge", "pools", "images"),
		deliveryEdit{"a copy of the same name", file, "os: a", "os: b", mayBeOne},
	)
	testEdits(t, repository+release("edge", "pools", "copy")+release("platform", "web", "images"),
		deliveryEdit{"an add-on reads the original", file, "old", "new", ""},
	)
	testEdits(t, repository+release("web", "web", "copy")+"-- mgmt/pool.yaml --\n"+deliveredPool("b", "small"),
		deliveryEdit{"only an add-on lacks its values", file, "old", "new", ""},
	)
	testEdits(t, repository+strings.Replace(release("edge", "pools", "copy"), "kind: ConfigMap", "kind: Secret", 1),
		deliveryEdit{"the pool lacks only a Secret", file, "old", "new", ""},
	)
}

func TestSecretWithTheNameOfMissingValues(t *testing.T) {
	const (
		file     = "mgmt/secret.yaml"
		mayBeOne = "may be a copy of this object"
		secret   = "apiVersion: v1\nkind: Secret\n"
		sealed   = "apiVersion: bitnami.com/v1alpha1\nkind: SealedSecret\n"
		external = "apiVersion: external-secrets.io/v1\nkind: ExternalSecret\n"
	)
	for _, c := range []struct{ name, valuesFrom, manifest, blocked string }{
		{name: "it lacks values.yaml", manifest: secret + "stringData: {password: old}"},
		{name: "it has values.yaml", manifest: secret + "stringData: {password: old, values.yaml: 'a: b'}", blocked: mayBeOne},
		{name: "the release names its key", valuesFrom: ", valuesKey: password, targetPath: a", manifest: secret + "stringData: {password: old}", blocked: mayBeOne},
		{name: "a variable names the key", valuesFrom: ", valuesKey: '${KEY}'", manifest: secret + "stringData: {password: old}", blocked: mayBeOne},
		{name: "its key is read from another Secret", valuesFrom: "}, {kind: Secret, name: other, valuesKey: password, targetPath: a", manifest: secret + "stringData: {password: old}"},
		{name: "a SealedSecret lacks the key", manifest: sealed + "spec: {encryptedData: {password: old}}"},
		{name: "its template has the key", manifest: sealed + "spec: {encryptedData: {password: old}, template: {data: {values.yaml: '{{ .password }}'}}}", blocked: mayBeOne},
		{name: "an ExternalSecret lacks the key", manifest: external + "spec: {data: [{secretKey: password, remoteRef: {key: old}}]}"},
		{name: "an ExternalSecret has any keys", manifest: external + "spec: {dataFrom: [{extract: {key: old}}]}", blocked: mayBeOne},
	} {
		repository := `-- mgmt/sync.yaml --
apiVersion: source.toolkit.fluxcd.io/v1
kind: GitRepository
metadata: {name: flux-system, namespace: flux-system}
spec: {url: "https://git.example.com/fleet.git"}
---
apiVersion: kustomize.toolkit.fluxcd.io/v1
kind: Kustomization
metadata: {name: flux-system, namespace: flux-system}
spec: {path: ./mgmt, prune: true, sourceRef: {kind: GitRepository, name: flux-system}}
---
apiVersion: helm.toolkit.fluxcd.io/v2
kind: HelmRelease
metadata: {name: edge, namespace: edge}
spec:
  chart: {spec: {chart: ./charts/pools, sourceRef: {kind: GitRepository, name: flux-system, namespace: flux-system}}}
  valuesFrom: [{kind: Secret, name: credentials` + c.valuesFrom + `}]
-- ` + file + ` --
metadata: {name: credentials, namespace: shop}
` + c.manifest + "\n" + deliveredChart("charts/pools", deliveredPool("a", "small"))
		testEdits(t, repository, deliveryEdit{c.name, file, "old", "new", c.blocked})
	}
}
