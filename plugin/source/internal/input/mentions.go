package input

import (
	"regexp"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/install"
	machine "github.com/rollout-pin/kubectl-rollout-pin/internal/model/kinds"
)

var (
	groupVersion = regexp.MustCompile(`[a-z0-9][a-z0-9.-]*\.[a-z0-9-]+/v[0-9][a-z0-9]*`)
	kindWord     = regexp.MustCompile(`\bkind["']?\s*:\s*["']?([A-Za-z]+)`)
)

// Mentions reports whether a text that does not parse may hold a wanted object. A repository has much
// YAML that is not meant to parse, so an error matters only if the text names, for example,
// "cluster.x-k8s.io/v1beta1" and "kind: MachineDeployment". If drop is nil, every kind is wanted.
//
// Built-in kinds do not count, because a rule reports a reference to a missing one. The objects that
// install the HyperShift operator are the exception, because no other object refers to them.
func Mentions(text []byte, drop DropFunc) bool {
	if drop == nil || isBrokenInstaller(string(text)) {
		return true
	}

	// Without a parser, it is unknown which kind goes with which apiVersion, so try every pair.
	kinds := mentionedKinds(text)
	for _, apiVersion := range mentionedCustomAPIVersions(text) {
		for _, kind := range kinds {
			if !drop(apiVersion, kind, nil) && !isOtherNodeManager(apiVersion, kind) {
				return true
			}
		}
	}
	return false
}

// unknownKind stands for a kind that the text does not spell out. It is wanted if its whole group is.
const unknownKind = "?"

// mentionedKinds leaves out lists, which a DropFunc keeps whatever their items are.
func mentionedKinds(text []byte) []string {
	kinds := []string{unknownKind}
	for _, match := range kindWord.FindAllSubmatch(text, -1) {
		if kind := string(match[1]); !strings.HasSuffix(kind, "List") {
			kinds = append(kinds, kind)
		}
	}
	return kinds
}

func mentionedCustomAPIVersions(text []byte) []string {
	var apiVersions []string
	seen := map[string]bool{}
	for _, match := range groupVersion.FindAll(text, -1) {
		apiVersion := string(match)
		group, _, _ := strings.Cut(apiVersion, "/")
		if !seen[apiVersion] && !strings.HasSuffix(group, ".k8s.io") {
			seen[apiVersion] = true
			apiVersions = append(apiVersions, apiVersion)
		}
	}
	return apiVersions
}

// isOtherNodeManager matches the kinds of node managers other than Cluster API and HyperShift. The gate
// judges those too, but finds a broken file of theirs through its text.
func isOtherNodeManager(apiVersion, kind string) bool {
	group, _, _ := strings.Cut(apiVersion, "/")
	return machine.RoleOf(model.GroupKind{Group: group, Kind: kind}) == machine.NodeManager
}

// isBrokenInstaller reports whether a manifest installs the HyperShift operator. Templates do not count,
// because they are not meant to parse.
func isBrokenInstaller(text string) bool {
	if strings.Contains(text, "{{") || strings.Contains(text, "{%") {
		return false
	}
	return install.MentionsInstaller(text)
}
