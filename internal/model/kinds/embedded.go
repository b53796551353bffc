package kinds

import (
	"bytes"
	"encoding/base64"
	"regexp"
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/words"
)

// markers are in the apiVersion of every object that is machine-related by its kind.
var markers = words.New(findMarkers()...)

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
func Mentioned(text string) bool { return words.In(markers, text) }

// MayEmbed is a quick test of a manifest's text: without it, Embeds is false for any kind but Secret.
func MayEmbed(text []byte) bool {
	return bytes.Count(text, []byte("apiVersion")) > 1 && words.In(markers, text)
}

// Embeds reports whether an object carries the manifest of a pool, control plane, cluster,
// class or template, as a value or as text. A reference to one has no spec, and does not count.
func Embeds(o *model.Object) bool { return len(Embedded(o)) > 0 }

// blueprints are the forms from which Weave GitOps writes a pull request. No controller applies them.
var blueprints = []model.GroupKind{
	{Group: "capi.weave.works", Kind: "CAPITemplate"},
	{Group: "templates.weave.works", Kind: "GitOpsTemplate"},
}

// Embedded lists those manifests. A name that is filled in later is left empty.
func Embedded(o *model.Object) []Link {
	if o.Kind == "CustomResourceDefinition" || slices.Contains(blueprints, o.GroupKind()) {
		return nil
	}
	var out []Link
	for _, value := range o.Find("data").Fields() {
		if text, ok := DecodeData(o, value); ok {
			out = append(out, ManifestsInText(text)...)
		}
	}
	for key, field := range o.Fields() {
		if key != "metadata" && key != "status" {
			out = appendManifests(out, field)
		}
	}
	return out
}

// DecodeData decodes a value in the field data. It is not ok unless the object is a Secret
// and the value is base64, which an encrypted one is not.
func DecodeData(o *model.Object, value model.Value) (text string, ok bool) {
	if o.Kind != "Secret" {
		return "", false
	}
	decoded, err := base64.StdEncoding.DecodeString(value.Text())
	return string(decoded), err == nil
}

func appendManifests(out []Link, v model.Value) []Link {
	if v.IsScalar() {
		return append(out, ManifestsInText(v.Text())...)
	}
	hasSpec := v.Find("spec").Exists() || v.Find("data", "spec").Exists() // as in a generate rule of Kyverno
	if apiVersion, kind := v.Find("apiVersion").Text(), v.Find("kind").Text(); hasSpec && isMachineManifest(apiVersion, kind) {
		out = append(out, manifestLink(apiVersion, kind, v.Find("metadata", "name").Text()))
	}
	for _, field := range v.Fields() {
		out = appendManifests(out, field)
	}
	for _, item := range v.Items() {
		out = appendManifests(out, item)
	}
	return out
}

var literalName = regexp.MustCompile(`^[a-z0-9.-]+$`)

func manifestLink(apiVersion, kind, name string) Link {
	if !literalName.MatchString(name) {
		name = ""
	}
	return Link{Group: model.GroupOf(apiVersion), Kind: kind, Name: name}
}

// Embedded text is often a template, so it is searched and not parsed.
var (
	apiVersionField = regexp.MustCompile(`apiVersion["']?\s*:\s*["']?([\w.-]+/v\w+)`)
	kindField       = regexp.MustCompile(`\bkind["']?\s*:\s*["']?(\w+)`)
	specField       = regexp.MustCompile(`\bspec["']?\s*:`)
)

// mapping is what the lines at one indentation say. In flow style, or in a script that
// writes one manifest after another, it has several kinds.
type mapping struct {
	indentation               int
	apiVersions, kinds, names []string
	hasSpec                   bool
	// inMetadata is true while the lines below it are its metadata.
	inMetadata bool
}

// ManifestsInText is Embedded for one text.
func ManifestsInText(text string) []Link {
	if !strings.Contains(text, "apiVersion") || !Mentioned(text) {
		return nil
	}
	var open, all []*mapping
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
			m := &mapping{indentation: indentation}
			open, all = append(open, m), append(all, m)
		}
		open[len(open)-1].add(content)
		if name, isName := strings.CutPrefix(content, "name:"); isName && len(open) > 1 && open[len(open)-2].inMetadata {
			owner := open[len(open)-2]
			owner.names = append(owner.names, strings.Trim(name, " \t\r\n\"'"))
		}
	}
	var out []Link
	for _, m := range all {
		out = append(out, m.manifests()...)
	}
	return out
}

// add takes a line, which in flow style may be a whole manifest.
func (m *mapping) add(line string) {
	for _, match := range apiVersionField.FindAllStringSubmatch(line, -1) {
		if Mentioned(match[1]) {
			m.apiVersions = append(m.apiVersions, match[1])
		}
	}
	for _, match := range kindField.FindAllStringSubmatch(line, -1) {
		m.kinds = append(m.kinds, match[1])
	}
	m.hasSpec = m.hasSpec || specField.MatchString(line)
	m.inMetadata = strings.TrimSpace(line) == "metadata:"
}

// maxKinds bounds the pairs of an apiVersion and a kind that one mapping is taken for.
const maxKinds = 1000

func (m *mapping) manifests() []Link {
	if !m.hasSpec {
		return nil
	}
	apiVersions, kinds := lists.Set(m.apiVersions), lists.Set(m.kinds)
	if len(apiVersions)*len(kinds) > maxKinds {
		return []Link{{}} // it may be anything
	}
	name := ""
	if len(m.names) == 1 && len(m.kinds) == 1 {
		name = m.names[0]
	}
	var out []Link
	for _, apiVersion := range apiVersions {
		for _, kind := range kinds {
			if isMachineManifest(apiVersion, kind) {
				out = append(out, manifestLink(apiVersion, kind, name))
			}
		}
	}
	return out
}

func isMachineManifest(apiVersion, kind string) bool {
	switch RoleOf(model.GroupKind{Group: model.GroupOf(apiVersion), Kind: kind}) {
	case Unrelated, Auxiliary, Unclassified, NodeManager:
		return false
	}
	return true
}
