package main

import (
	"fmt"
	"strings"
)

func deployment(i int) string {
	return fmt.Sprintf(`apiVersion: apps/v1
kind: Deployment
metadata:
  name: shop-%[1]d
  namespace: apps-%[2]d
  labels:
    app.kubernetes.io/name: shop-%[1]d
    app.kubernetes.io/part-of: shop
spec:
  replicas: %[3]d
  selector:
    matchLabels: {app.kubernetes.io/name: shop-%[1]d}
  template:
    metadata:
      labels: {app.kubernetes.io/name: shop-%[1]d}
    spec:
      serviceAccountName: shop
      containers:
      - name: server
        image: registry.example.com/shop/server:1.%[3]d.0
        args: ["--port=8080", "--verbose"]
        ports:
        - containerPort: 8080
          name: http
        env:
        - name: DATABASE
          valueFrom:
            secretKeyRef: {name: shop-%[1]d, key: url}
        readinessProbe:
          httpGet: {path: /ready, port: http}
        resources:
          requests: {cpu: 100m, memory: 128Mi}
          limits: {memory: 256Mi}
`, i, i%50, i%5+1)
}

func cluster(i, pools int) string {
	var b strings.Builder
	fmt.Fprintf(&b, `apiVersion: cluster.x-k8s.io/v1beta2
kind: Cluster
metadata:
  name: site-%d
  namespace: region-%d
spec:
  clusterNetwork:
    pods:
      cidrBlocks: ["10.0.0.0/16"]
  topology:
    classRef:
      name: metal
    version: v1.34.1
    controlPlane:
      replicas: 3
    workers:
      machineDeployments:
`, i, i%25)
	for p := range pools {
		fmt.Fprintf(&b, "      - class: worker\n        name: pool-%d\n        replicas: 3\n        version: v1.%d.1\n", p, 33+p%2)
	}
	return b.String()
}

// managers are the managedFields that three controllers leave.
func managers(fields int) string {
	var b strings.Builder
	b.WriteString("  managedFields:\n")
	for _, name := range []string{"hypershift-operator-manager", "manager", "kubectl-edit"} {
		b.WriteString("  - apiVersion: v1\n    fieldsType: FieldsV1\n    fieldsV1:\n      f:metadata:\n        f:annotations:\n          .: {}\n          f:example.com/owner: {}\n      f:spec:\n")
		for i := range fields {
			fmt.Fprintf(&b, "        f:setting%d:\n          .: {}\n          f:value: {}\n", i)
		}
		fmt.Fprintf(&b, "    manager: %s\n    operation: Update\n    time: \"2026-09-20T09:00:00Z\"\n", name)
	}
	return b.String()
}

// wrappedCondition ends a status. kubectl wraps its message at column 80.
const wrappedCondition = `  conditions:
  - lastTransitionTime: "2026-09-20T09:00:00Z"
    message: 'The controller has compared the object with its machines: all agree,
      and nothing is left to do'
    reason: AsExpected
    status: "True"
    type: Reconciled
`

// eachObject makes HostedClusters of twelve pools each, with the workload, the
// machines and the secrets that belong to a pool.
func eachObject(pools int, do func(text string) error) error {
	fields := managers(20)
	object := func(apiVersion, kind, namespace, name, rest string) error {
		return do("apiVersion: " + apiVersion + "\nkind: " + kind + "\nmetadata:\n" + fields + "  name: " + name + "\n  namespace: " + namespace + "\n" + rest)
	}
	const image = "quay.io/openshift-release-dev/ocp-release:4.18.6-x86_64"
	for p := range pools {
		hosted, name, hash := fmt.Sprintf("site-%d", p/12), fmt.Sprintf("pool-%d", p), fmt.Sprintf("%08x", uint32(p)*2654435761)
		space, owner := "clusters-"+hosted, "  annotations:\n    hypershift.openshift.io/nodePool: clusters/"+name+"\n"
		var err error
		add := func(apiVersion, kind, namespace, name, rest string) {
			if err == nil {
				err = object(apiVersion, kind, namespace, name, rest)
			}
		}
		if p%12 == 0 {
			add("hypershift.openshift.io/v1beta1", "HostedCluster", "clusters", hosted, "spec:\n  platform:\n    type: AWS\n  release:\n    image: "+image+"\n")
		}
		add("hypershift.openshift.io/v1beta1", "NodePool", "clusters", name,
			"  annotations:\n    hypershift.openshift.io/nodePoolCurrentConfigVersion: \""+hash+"\"\nspec:\n  clusterName: "+hosted+
				"\n  management:\n    upgradeType: Replace\n  platform:\n    type: AWS\n  release:\n    image: "+image+"\n  replicas: 3\nstatus:\n  replicas: 3\n  version: 4.18.6\n"+wrappedCondition)
		template := "      bootstrap:\n        dataSecretName: user-data-" + name + "-" + hash + "\n      clusterName: " + hosted + "\n      version: 4.18.6\n"
		add("cluster.x-k8s.io/v1beta1", "MachineDeployment", space, name, owner+"spec:\n  clusterName: "+hosted+"\n  replicas: 3\n  template:\n    spec:\n"+template+"status:\n  readyReplicas: 3\n  replicas: 3\n  updatedReplicas: 3\n"+wrappedCondition)
		for m := range 3 {
			add("cluster.x-k8s.io/v1beta1", "Machine", space, fmt.Sprintf("%s-%d", name, m), "spec:\n"+strings.ReplaceAll(template, "\n    ", "\n")[4:]+"status:\n  phase: Running\n"+wrappedCondition)
		}
		for i, kind := range []string{"token", "user-data"} {
			add("v1", "Secret", space, kind+"-"+name+"-"+hash, owner+"data:\n  value: "+strings.Repeat(hash[i:i+4], 600)+"\ntype: Opaque\n")
		}
		if err != nil {
			return err
		}
	}
	return nil
}

// module is a pool of the smallest kind that keeps the contract.
const module = `variable "machinepool_name" {
  type = string
}

variable "replicas" {
  type = number
}

variable "bootstrap_data" {
  type      = string
  sensitive = true
}

locals {
  ids = [for i in range(var.replicas) : "noop:///${var.machinepool_name}/${i}"]
}

resource "terraform_data" "pool" {
  input = local.ids
}

output "provider_id" {
  value = "noop-group:///${var.machinepool_name}"
}

output "provider_id_list" {
  value = sort(local.ids)
}

output "replicas" {
  value = var.replicas
}
`
