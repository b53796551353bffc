package approval

import (
	"bytes"
	"cmp"
	"errors"
	"fmt"
	"regexp"
	"slices"
	"strings"

	"go.yaml.in/yaml/v3"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
)

const (
	formatVersion = "v1"
	dataKey       = "approvals"
)

// Kind is the kind of the manifests.
var Kind = model.GroupKind{Kind: "ConfigMap"}

// IsManifest reports whether an object holds approvals.
func IsManifest(o *model.Object) bool {
	return manifest.IsApproval(o) && o.GroupKind() == Kind
}

// Decode reads the entries of a manifest. Unknown fields are errors: a misspelt "until" would approve for ever.
func Decode(o *model.Object) ([]Entry, error) {
	data := o.Get("data", dataKey)
	at := o.At(data)
	fail := func(err error) ([]Entry, error) {
		err = fmt.Errorf("approval ConfigMap %s: %w", o.Name, err)
		if at.File != "" {
			err = fmt.Errorf("%s:%d: %w", at.File, at.Line, err)
		}
		return nil, err
	}
	if version, _ := o.Label(manifest.ApprovalLabel); version != formatVersion {
		return fail(fmt.Errorf("format %q is not supported: upgrade rollout-pin", version))
	}
	remedy := "correct it, or " + restoreAdvice("FILE")
	var entries []Entry
	decoder := yaml.NewDecoder(strings.NewReader(withoutRepeats(data.Text())))
	decoder.KnownFields(true)
	if err := decoder.Decode(&entries); err != nil {
		return fail(fmt.Errorf("data.%s is not a list of approvals (%s): %s", dataKey, strings.Join(strings.Fields(err.Error()), " "), remedy))
	}
	for i := range entries {
		entries[i].Position = at
		if err := entries[i].Validate(); err != nil {
			return fail(fmt.Errorf("entry %d: %w: %s", i+1, err, remedy))
		}
	}
	return entries, nil
}

var notInName = regexp.MustCompile(`[^a-z0-9]+`)

// ManifestName names the ConfigMap, and the file, for one Cluster or unit. A hash makes the name
// unique, since the readable part is normalized and truncated.
func ManifestName(target, namespace, owner string) string {
	readable := notInName.ReplaceAllString(strings.ToLower("approval-"+namespace+"-"+owner), "-")
	return strings.TrimRight(readable[:min(len(readable), 54)], "-") + "-" + hash(target, namespace, owner)[:8]
}

// NewManifest returns a ConfigMap without entries, for Encode to fill.
func NewManifest(namespace, name string) []byte {
	return fmt.Appendf(nil, `# Written by kubectl rollout-pin approve.
apiVersion: v1
kind: ConfigMap
metadata:
  name: %s
  namespace: %q
  labels:
    %s: %s
data:
  %s: "[]"
`, name, namespace, manifest.ApprovalLabel, formatVersion, dataKey)
}

// escapeExpansion escapes, inside double quotes, what Helm or Flux would expand when they deliver the manifest.
var escapeExpansion = strings.NewReplacer("{", `\x7b`, "$", `\x24`)

// Encode replaces the entries of a manifest and keeps its metadata and comments.
func Encode(manifest []byte, entries []Entry) ([]byte, error) {
	return EncodeInNamespace(manifest, entries, "")
}

// EncodeInNamespace is like Encode, and also moves the ConfigMap to a namespace, unless that is "".
func EncodeInNamespace(manifest []byte, entries []Entry, namespace string) ([]byte, error) {
	var document, list yaml.Node
	sorted := slices.SortedFunc(slices.Values(entries), func(a, b Entry) int {
		return cmp.Or(cmp.Compare(a.Subject, b.Subject), cmp.Compare(a.Target, b.Target))
	})
	if err := errors.Join(yaml.Unmarshal([]byte(withoutRepeats(string(manifest))), &document), list.Encode(sorted)); err != nil {
		return nil, err
	}
	quoteExpandable(&list)
	text, err := marshal(&list)
	if err != nil {
		return nil, err
	}
	for _, root := range document.Content {
		if value := mappingValue(mappingValue(root, "metadata"), "namespace"); value != nil && namespace != "" {
			value.Value = namespace
		}
		if value := mappingValue(mappingValue(root, "data"), dataKey); value != nil {
			value.Value, value.Style = escapeExpansion.Replace(string(text)), yaml.LiteralStyle
			return marshal(&document)
		}
	}
	return nil, errors.New("the manifest has no data." + dataKey)
}

func quoteExpandable(n *yaml.Node) {
	if strings.ContainsAny(n.Value, "{$\n") {
		n.Style = yaml.DoubleQuotedStyle
	}
	for _, c := range n.Content {
		quoteExpandable(c)
	}
}

func mappingValue(n *yaml.Node, key string) *yaml.Node {
	for i := 0; n != nil && i+1 < len(n.Content); i += 2 {
		if n.Content[i].Value == key {
			return n.Content[i+1]
		}
	}
	return nil
}

func marshal(n *yaml.Node) ([]byte, error) {
	var b bytes.Buffer
	encoder := yaml.NewEncoder(&b)
	encoder.SetIndent(2)
	err := errors.Join(encoder.Encode(n), encoder.Close())
	return b.Bytes(), err
}
