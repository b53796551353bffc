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

// MayEmbed is a quick test of a manifest's text: without it, Embeds is false.
func MayEmbed(text []byte) bool {
	return bytes.Count(text, []byte("apiVersion")) > 1 && Mentioned(string(text))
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
	hasSpec := v.Find("spec").Exists() || v.Find("data", "spec").Exists() // as in a generate rule of Kyverno
	if hasSpec && describesMachines(v.Find("apiVersion").Text(), v.Find("kind").Text()) {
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
	apiVersionField = regexp.MustCompile(`apiVersion["']?\s*:\s*["']?([\w.-]+/v\w+)`)
	kindField       = regexp.MustCompile(`\bkind["']?\s*:\s*["']?(\w+)`)
	specField       = regexp.MustCompile(`\bspec["']?\s*:`)
)

// mapping is what the lines at one indentation say so far.
type mapping struct {
	indentation      int
	apiVersion, kind string
	hasSpec          bool
}

func textHoldsManifest(text string) bool {
	if !strings.Contains(text, "apiVersion") || !Mentioned(text) {
		return false
	}
	var open []mapping
	for line := range strings.Lines(text) {
		content := strings.TrimLeft(line, " \t-")
		indentation := len(line) - len(content)
		switch {
		case strings.HasPrefix(strings.TrimSpace(line), "---"):
			open = nil
			continue
		case strings.TrimSpace(content) == "", strings.HasPrefix(content, "{{"), strings.HasPrefix(content, "{%"), content[0] == '#':
			continue
		}
		keep := indentation
		if strings.Contains(line[:indentation], "-") {
			keep-- // the next item of a list
		}
		for len(open) > 0 && open[len(open)-1].indentation > keep {
			open = open[:len(open)-1]
		}
		if len(open) == 0 || open[len(open)-1].indentation < indentation {
			open = append(open, mapping{indentation: indentation})
		}
		if open[len(open)-1].add(content) {
			return true
		}
	}
	return false
}

// add takes a line, which in flow style may be a whole manifest, and reports whether the
// mapping is now that of a machine-related object.
func (m *mapping) add(line string) bool {
	for _, match := range apiVersionField.FindAllStringSubmatch(line, -1) {
		if m.apiVersion = match[1]; Mentioned(m.apiVersion) {
			break
		}
	}
	m.hasSpec = m.hasSpec || specField.MatchString(line)
	for _, match := range kindField.FindAllStringSubmatch(line, -1) {
		if m.kind = match[1]; describesMachines(m.apiVersion, m.kind) {
			break
		}
	}
	return m.hasSpec && describesMachines(m.apiVersion, m.kind)
}

func describesMachines(apiVersion, kind string) bool {
	switch RoleOf(checks.GroupKind{Group: checks.GroupOf(apiVersion), Kind: kind}) {
	case Unrelated, Auxiliary, Unclassified, NodeManager:
		return false
	}
	return true
}
