package kinds

import (
	"bytes"
	"encoding/base64"
	"regexp"
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/wellknown"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/words"
)

// EmbedsMachineManifest reports whether an object contains the manifest of a pool, control plane,
// cluster, class or template, as a value, as text or in base64. Examples are a Kyverno policy that generates a
// MachineDeployment, and a ConfigMap that holds one. A controller may apply that manifest, so an edit of
// the outer object can replace machines. A mere reference has no spec, and does not count.
func EmbedsMachineManifest(o *model.Object) bool { return len(EmbeddedManifests(o)) > 0 }

// EmbeddedManifests returns a Link (group, kind and name) for each manifest that EmbedsMachineManifest
// looks for. A templated name is left empty, which matches any name.
func EmbeddedManifests(o *model.Object) []Link {
	return embeddedManifests(o, manifestsInPlainOrEncodedText)
}

// EmbedsPlainManifest is EmbedsMachineManifest without base64, except in a Secret.
func EmbedsPlainManifest(o *model.Object) bool {
	if o.Kind == "Secret" {
		return EmbedsMachineManifest(o)
	}
	return len(embeddedManifests(o, ManifestsInText)) > 0
}

func embeddedManifests(o *model.Object, inText func(string) []Link) []Link {
	if holdsOnlyExamples(o) {
		return nil
	}
	var out []Link
	for key, field := range o.Fields() {
		if key != "metadata" && key != "status" {
			out = appendManifests(out, field, inText)
		}
	}
	return out
}

func holdsOnlyExamples(o *model.Object) bool {
	return o.Kind == "CustomResourceDefinition" || slices.Contains(weaveTemplateKinds, o.GroupKind())
}

// EncodedAPIVersion is "apiVersion" in base64, for each of the three positions that it can have in a group of bytes.
var EncodedAPIVersion = words.New("YXBpVmVyc2lv", "FwaVZlcnNpb2", "hcGlWZXJzaW9u")

func manifestsInPlainOrEncodedText(text string) []Link { return ManifestsInText(DecodedText(text)) }

// DecodedText decodes a text if it is a manifest in base64.
func DecodedText(text string) string {
	if joined := strings.ReplaceAll(text, "\n", ""); words.In(EncodedAPIVersion, joined) {
		if decoded, err := base64.StdEncoding.DecodeString(joined); err == nil {
			return string(decoded)
		}
	}
	return text
}

// weaveTemplateKinds are templates from which Weave GitOps writes a pull request. No controller applies
// their manifests.
var weaveTemplateKinds = []model.GroupKind{
	{Group: "capi.weave.works", Kind: "CAPITemplate"},
	{Group: "templates.weave.works", Kind: "GitOpsTemplate"},
}

// DecodeData decodes a value of a Secret's data. ok is false for other kinds, and for a value that is
// not base64, such as an encrypted one.
func DecodeData(o *model.Object, value model.Value) (text string, ok bool) {
	if o.Kind != "Secret" {
		return "", false
	}
	decoded, err := base64.StdEncoding.DecodeString(value.Text())
	return string(decoded), err == nil
}

func appendManifests(out []Link, v model.Value, inText func(string) []Link) []Link {
	for _, part := range v.Walk() {
		if part.IsScalar() {
			out = append(out, inText(part.Text())...)
			continue
		}
		gk := model.GroupKind{Group: model.GroupOf(part.Find("apiVersion").Text()), Kind: part.Find("kind").Text()}
		if hasSpec(part) && isMachineManifest(gk) {
			out = append(out, manifestLink(gk, part.Find("metadata", "name").Text()))
		}
	}
	return out
}

// hasSpec also accepts a generate rule of Kyverno, which has the spec below data.
func hasSpec(v model.Value) bool { return v.Find("spec").Exists() || v.Find("data", "spec").Exists() }

func isMachineManifest(gk model.GroupKind) bool {
	switch RoleOf(gk) {
	case Unrelated, Auxiliary, Unclassified, NodeManager: // kinds that do not define machines of Cluster API or HyperShift
		return false
	}
	return true
}

var literalName = regexp.MustCompile(`^[a-z0-9.-]+$`)

func manifestLink(gk model.GroupKind, name string) Link {
	if !literalName.MatchString(name) {
		name = ""
	}
	return Link{Group: gk.Group, Kind: gk.Kind, Name: name}
}

// apiVersionMarkers are in the apiVersion of every kind that can affect machines.
var apiVersionMarkers = words.New(machineAPIMarkers()...)

func machineAPIMarkers() []string {
	out := []string{wellknown.ClusterAPIGroup + "/v", wellknown.HyperShiftGroup + "/v"}
	for _, m := range managers {
		if m.role == Product { // such as Rancher, which generates Cluster API objects from its own
			out = append(out, m.group+"/v")
		}
	}
	return out
}

// MentionsMachineAPI reports whether text that cannot be parsed, such as a template, names the API of a
// kind that can affect machines. A false result proves nothing if the text computes an apiVersion.
func MentionsMachineAPI(text string) bool {
	return words.In(apiVersionMarkers, text) && words.In(apiVersionMarkers, strings.ReplaceAll(text, sizingAPI, ""))
}

// sizingAPI ends like the API of NodePools, but only sizes the pods of hosted control planes. Charts
// that install the HyperShift operator use it.
const sizingAPI = "scheduling." + wellknown.HyperShiftGroup + "/v"

// MayEmbed is a quick test of a manifest's text: if it returns false, the manifest embeds no machine
// manifest.
func MayEmbed(text []byte) bool {
	return bytes.Count(text, []byte("apiVersion")) > 1 && words.In(apiVersionMarkers, text) || words.In(EncodedAPIVersion, text)
}
