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
	if o.Kind == "CustomResourceDefinition" || slices.Contains(weaveTemplateKinds, o.GroupKind()) {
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

// EncodedAPIVersion is "apiVersion" in base64, for each of the three positions that it can have in a group of bytes.
var EncodedAPIVersion = words.New("YXBpVmVyc2lv", "FwaVZlcnNpb2", "hcGlWZXJzaW9u")

func manifestsInPlainOrEncodedText(text string) []Link {
	if joined := strings.ReplaceAll(text, "\n", ""); words.In(EncodedAPIVersion, joined) {
		if decoded, err := base64.StdEncoding.DecodeString(joined); err == nil {
			return ManifestsInText(string(decoded))
		}
	}
	return ManifestsInText(text)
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
		// A generate rule of Kyverno has the spec below data.
		hasSpec := part.Find("spec").Exists() || part.Find("data", "spec").Exists()
		if apiVersion, kind := part.Find("apiVersion").Text(), part.Find("kind").Text(); hasSpec && isMachineManifest(apiVersion, kind) {
			out = append(out, manifestLink(apiVersion, kind, part.Find("metadata", "name").Text()))
		}
	}
	return out
}

func isMachineManifest(apiVersion, kind string) bool {
	switch RoleOf(model.GroupKind{Group: model.GroupOf(apiVersion), Kind: kind}) {
	case Unrelated, Auxiliary, Unclassified, NodeManager: // kinds that do not define machines of Cluster API or HyperShift
		return false
	}
	return true
}

var literalName = regexp.MustCompile(`^[a-z0-9.-]+$`)

func manifestLink(apiVersion, kind, name string) Link {
	if !literalName.MatchString(name) {
		name = ""
	}
	return Link{Group: model.GroupOf(apiVersion), Kind: kind, Name: name}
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
