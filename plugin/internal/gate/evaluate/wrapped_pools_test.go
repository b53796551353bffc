package evaluate_test

import (
	"encoding/base64"
	"strings"
	"testing"
)

// wrapped is a ConfigMap that embeds manifests as text.
func wrapped(manifests string) string {
	return object("v1", "ConfigMap", "bundle", "data:\n  note: one\n  all.yaml: |\n    "+strings.ReplaceAll(strings.TrimSpace(manifests), "\n", "\n    "))
}

const embedsPool = "this object embeds a pool, a cluster or a template"

func TestAnEditOfThePoolsInAWrapper(t *testing.T) {
	bundle := func(manifests string) string { return synced(wrapped(manifests), "") }
	grows := func(files string, more ...string) sides {
		return replacing(files, append([]string{"replicas: 3", "replicas: 4"}, more...)...)
	}
	secret := func(manifests string) string {
		return synced(object("v1", "Secret", "bundle", "data: {all.yaml: "+base64.StdEncoding.EncodeToString([]byte(manifests))+"}"), "")
	}
	larger, variable := with(web, "replicas: 3", "replicas: 4"), with(banner, "hello", "'${greeting}'")
	asValue := synced(object("example.com/v1", "Delivery", "bundle", "spec:\n  manifests:\n  - "+strings.ReplaceAll(strings.TrimPrefix(web, "---\n"), "\n", "\n    ")), "")
	const kept = "the change edits only embedded pools, and replaces none of their machines"
	testScenarios(t, wholeFolders, map[string]scenario{
		"more replicas pass":                       {change: grows(bundle(web + banner)), says: kept},
		"also of a NodePool":                       {change: grows(bundle(nodePool)), says: kept},
		"also in a manifest that is a value":       {change: grows(asValue), says: kept},
		"also in the base64 of a Secret":           {change: sides{secret(web), secret(larger)}, says: kept},
		"also with a new label on the pool":        {change: grows(bundle(web), "annotations: {}", "labels: {team: shop}"), says: kept},
		"also with a new label on the wrapper":     {change: grows(bundle(web), "  name: bundle\n", "  name: bundle\n  labels: {team: shop}\n"), says: kept},
		"a rollout blocks":                         {change: replacing(bundle(web), "image-1", "image-2"), blocked: embedsPool},
		"so does one of a NodePool":                {change: replacing(bundle(nodePool), "4.19.1", "4.19.2"), blocked: embedsPool},
		"fewer replicas block":                     {change: replacing(bundle(web), "replicas: 3", "replicas: 2"), blocked: embedsPool},
		"so do those of a NodePool":                {change: replacing(bundle(nodePool), "replicas: 3", "replicas: 2"), blocked: embedsPool},
		"a new field blocks, as it may be a patch": {change: replacing(bundle(web), "replicas: 3", "replicas: 3\n      paused: false"), blocked: embedsPool},
		"an edit of the rest blocks":               {change: grows(bundle(web), "note: one", "note: two"), blocked: embedsPool},
		"an edit of another manifest blocks":       {change: grows(bundle(web+banner), "hello", "goodbye"), blocked: embedsPool},
		"an annotation for its controller blocks":  {change: grows(asValue, "  name: bundle\n", "  name: bundle\n  annotations: {example.com/force: 'true'}\n"), blocked: embedsPool},
		"a variable blocks":                        {change: grows(bundle(web + variable)), blocked: embedsPool},
		"so does one in base64":                    {change: sides{secret(web + variable), secret(larger + variable)}, blocked: embedsPool},
		"a document that is no manifest blocks":    {change: grows(bundle(web + "---\nrun: install")), blocked: embedsPool},
		"a pool that is embedded twice blocks":     {change: grows(bundle(web + web)), blocked: embedsPool},
		"a pool that is also delivered blocks":     {change: grows(synced(wrapped(web)+web, "")), blocked: embedsPool},
		"a repeated key blocks":                    {change: grows(bundle(with(web, "clusterName: shop", "clusterName: shop\n  clusterName: shop"))), blocked: embedsPool},
		"a refused edit blocks":                    {change: replacing(bundle(web), "clusterName: shop", "clusterName: blog"), blocked: embedsPool},
		"zero replicas block":                      {change: replacing(bundle(web), "replicas: 3", "replicas: 0"), blocked: embedsPool},
		"a new wrapper blocks":                     {change: adding(synced(service, ""), wrapped(web)), blocked: embedsPool},
		"a removed wrapper blocks":                 {change: removing(synced(service, ""), wrapped(web)), blocked: embedsPool},
	})
}

func TestTheTemplatesInAWrapper(t *testing.T) {
	edited := func(beside string) sides { return replacing(synced(wrapped(webImage)+beside, ""), "node-1", "node-2") }
	usingClass := clusterClass + "  workers: {machineDeployments: [{class: worker, infrastructure: {templateRef: {apiVersion: " + infrastructure + ", kind: DockerMachineTemplate, name: image-1}}}]}\n"
	const onlyTemplates = "it embeds only templates that no ClusterClass uses"
	testScenarios(t, wholeFolders, map[string]scenario{
		"an edit passes if a pool uses each":          {change: edited(web), says: onlyTemplates},
		"also beside a class with other templates":    {change: edited(web + clusterClass), says: onlyTemplates},
		"it blocks if no pool uses one":               {change: edited(with(web, "image-1", "image-9")), blocked: embedsPool},
		"it blocks if a class uses one":               {change: edited(web + usingClass), blocked: embedsPool},
		"it blocks if a Cluster's class is not found": {change: edited(web + topologyCluster), blocked: embedsPool},
		"it blocks if a class is in another wrapper":  {change: edited(web + with(wrapped(clusterClass), "bundle", "classes")), blocked: embedsPool},
		"their removal from under a pool blocks":      {change: removing(synced(web, ""), wrapped(webImage)), blocked: embedsPool},
		"a template that moves into one is not deleted": {
			change: replacing(synced(web+webImage, ""), webImage, wrapped(webImage)), says: onlyTemplates, omits: "rollout/",
		},
	})
}
