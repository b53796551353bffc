package kinds

import (
	"bytes"
	"regexp"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/checks"
)

// markers are in the apiVersion of every object that is machine-related by its kind.
var markers = findMarkers()

func findMarkers() []string {
	out := []string{ClusterAPI + "/v", HyperShift + "/v"}
	for _, m := range managers {
		if m.role == Product {
			out = append(out, m.group+"/v")
		}
	}
	return out
}

// Mentioned reports whether text that cannot be parsed, such as a template, names the API
// of a machine-related kind. A match adds doubt; its absence proves nothing if the text
// computes an apiVersion.
func Mentioned(text string) bool {
	for _, marker := range markers {
		if strings.Contains(text, marker) {
			return true
		}
	}
	return false
}

// MayEmbed is a quick test of a manifest's text: without it, Embeds is false for the objects
// of Cluster API and HyperShift.
func MayEmbed(text []byte) bool {
	return bytes.Contains(text, []byte(ClusterAPI+"/v")) || bytes.Contains(text, []byte(HyperShift+"/v"))
}

// Embeds reports whether an object carries the manifest of a pool, control plane, cluster,
// class or template, as a value or as text. A reference to one has no spec, and does not count.
func Embeds(o *checks.Object) bool {
	// A Secret is not searched: an approval would have to store a digest of its values.
	if o.Kind == "CustomResourceDefinition" || o.Kind == "Secret" {
		return false
	}
	for key, field := range o.Fields() {
		if key != "metadata" && key != "status" && holdsManifest(field) {
			return true
		}
	}
	return false
}

func holdsManifest(v checks.Value) bool {
	if v.IsScalar() {
		return textHoldsManifest(v.Text())
	}
	if v.Find("spec").Exists() && describesMachines(v.Find("apiVersion").Text(), v.Find("kind").Text()) {
		return true
	}
	for _, field := range v.Fields() {
		if holdsManifest(field) {
			return true
		}
	}
	for _, item := range v.Items() {
		if holdsManifest(item) {
			return true
		}
	}
	return false
}

// Embedded text is often a template, so it is searched and not parsed.
var (
	documentSeparator = regexp.MustCompile(`(?m)^\s*---`)
	apiVersionField   = regexp.MustCompile(`apiVersion["']?\s*:\s*["']?([\w.-]+/v\w+)`)
	kindField         = regexp.MustCompile(`\bkind["']?\s*:\s*["']?(\w+)`)
	specField         = regexp.MustCompile(`\bspec["']?\s*:`)
)

func textHoldsManifest(text string) bool {
	if !strings.Contains(text, "apiVersion") || !Mentioned(text) {
		return false
	}
	for _, document := range documentSeparator.Split(text, -1) {
		if specField.MatchString(document) && namesMachineKind(document) {
			return true
		}
	}
	return false
}

func namesMachineKind(document string) bool {
	apiVersions, names := distinctMatches(apiVersionField, document), distinctMatches(kindField, document)
	for apiVersion := range apiVersions {
		for kind := range names {
			if describesMachines(apiVersion, kind) {
				return true
			}
		}
	}
	return false
}

// maxDistinct bounds the pairs that are tried in one document.
const maxDistinct = 1000

func distinctMatches(pattern *regexp.Regexp, text string) map[string]bool {
	out := map[string]bool{}
	for _, m := range pattern.FindAllStringSubmatch(text, -1) {
		if len(out) < maxDistinct {
			out[m[1]] = true
		}
	}
	return out
}

func describesMachines(apiVersion, kind string) bool {
	switch RoleOf(checks.GroupKind{Group: checks.GroupOf(apiVersion), Kind: kind}) {
	case Unrelated, Auxiliary, Unclassified, NodeManager:
		return false
	}
	return true
}
