package evaluate_test

import (
	"strings"
	"testing"
)

func TestAPoolThatAlternativeFilesDefine(t *testing.T) {
	pools := file("site/plain.yaml", web) + file("site/tuned.yaml", with(web, "image-1", "tuned", "replicas: 3", "replicas: 5"))
	nodePools := file("site/plain.yaml", nodePool) + file("site/tuned.yaml", with(nodePool, "replicas: 3", "replicas: 5"))
	testScenarios(t, revisions, map[string]scenario{
		"rolls if it does in each": {
			change: sides{pools, strings.ReplaceAll(pools, "v1.32.1", "v1.32.2")}, blocked: notAllowed, says: "web: rolls yes..., 5 machines",
		},
		"so does a NodePool": {
			change: sides{nodePools, strings.ReplaceAll(nodePools, "4.19.1", "4.19.2")}, blocked: notAllowed, says: "nodes: rolls yes",
		},
		"is unknown if it rolls in one": {change: replacing(pools, "v1.32.1", "v1.32.2"), blocked: notKnown, omits: "rolls yes"},
	})
}
