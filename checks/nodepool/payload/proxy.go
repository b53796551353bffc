package payload

import (
	"encoding/base64"
	"maps"
	"net/url"
	"slices"
	"strings"

	"go.yaml.in/yaml/v3"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// FileChange is a difference in one file of the API server proxy (HAProxy) that HyperShift installs on
// nodes.
type FileChange struct {
	// Path on the node.
	Path string `json:"path"`
	// Change is added, removed or changed.
	Change string `json:"change"`
	Class  Class  `json:"class"`
	// Container, From and To describe a changed container image.
	Container string `json:"container,omitempty"`
	From      string `json:"from,omitempty"`
	To        string `json:"to,omitempty"`
}

// maxFileSize bounds one decompressed file; the proxy's files are a few kB.
const maxFileSize = 1 << 20

// podPath is the static pod of the proxy; its images are the operator's choice.
const podPath = "/etc/kubernetes/manifests/kube-apiserver-proxy.yaml"

// endpointPaths are the files that carry the API server's address.
var endpointPaths = []string{
	"/etc/kubernetes/apiserver-proxy-config/haproxy.cfg",
	"/usr/local/bin/setup-apiserver-ip.sh",
	"/usr/local/bin/teardown-apiserver-ip.sh",
}

// compareProxyDocuments compares two versions of the proxy's MachineConfig file by file. The overall
// class is Unknown if any difference is unexplained, or else Endpoint if the API server's address
// changed, or else Management.
func compareProxyDocuments(before, after model.Value) ([]FileChange, Class) {
	a := ignitionFiles(before)
	b := ignitionFiles(after)
	var out []FileChange
	for _, path := range lists.SortedKeyUnion(a, b) {
		out = append(out, compareFile(path, a[path], b[path])...)
	}

	if encodeWithoutFiles(before) != encodeWithoutFiles(after) || len(out) == 0 {
		return out, Unknown
	}

	class := Management
	for _, f := range out {
		switch f.Class {
		case Unknown:
			return out, Unknown
		case Endpoint:
			class = Endpoint
		}
	}
	return out, class
}

// ignitionFile is a file in an ignition config.
type ignitionFile struct {
	present, readable bool
	content           string
	// attributes is the text of everything but the content.
	attributes string
}

func ignitionFiles(v model.Value) map[string]ignitionFile {
	out := map[string]ignitionFile{}
	for _, f := range v.Get("spec", "config", "storage", "files").Items() {
		content, ok := decodeDataURL(f.Get("contents", "source").Text(), f.Get("contents", "compression").Text())
		out[f.Get("path").Text()] = ignitionFile{present: true, readable: ok, content: content, attributes: encodeWithout(f, "source")}
	}
	return out
}

func decodeDataURL(source, compression string) (string, bool) {
	rest, ok := strings.CutPrefix(source, "data:")
	if !ok {
		return "", false
	}

	media, data, ok := strings.Cut(rest, ",")
	if !ok {
		return "", false
	}

	text, err := url.PathUnescape(data)
	if err != nil {
		return "", false
	}
	if strings.HasSuffix(media, ";base64") {
		raw, err := base64.StdEncoding.DecodeString(text)
		if err != nil {
			return "", false
		}
		text = string(raw)
	}

	if compression == "gzip" {
		text, err = gunzip([]byte(text), maxFileSize)
	}
	return text, err == nil
}

func compareFile(path string, before, after ignitionFile) []FileChange {
	c := FileChange{Path: path, Change: "changed", Class: Unknown}
	if slices.Contains(endpointPaths, path) {
		c.Class = Endpoint
	}

	bothReadable := before.readable && after.readable
	switch {
	case !before.present:
		c.Change = "added"
	case !after.present:
		c.Change = "removed"
	case !bothReadable || before.attributes != after.attributes:
		c.Class = Unknown
	case before.content == after.content:
		return nil
	case path == podPath:
		return comparePod(c, before.content, after.content)
	}
	return []FileChange{c}
}

// comparePod classifies a change of the proxy's static pod as Management if only its images differ.
func comparePod(c FileChange, before, after string) []FileChange {
	imagesBefore, restBefore, okBefore := extractImages(before)
	imagesAfter, restAfter, okAfter := extractImages(after)
	bothReadable := okBefore && okAfter
	if !bothReadable || restBefore != restAfter {
		return []FileChange{c}
	}

	c.Class = Management
	var out []FileChange
	for _, name := range slices.Sorted(maps.Keys(imagesBefore)) {
		if imagesBefore[name] != imagesAfter[name] {
			c.Container = name
			c.From = imagesBefore[name]
			c.To = imagesAfter[name]
			out = append(out, c)
		}
	}

	if len(out) == 0 {
		out = append(out, c)
	}
	return out
}

// extractImages returns the image of each container and the pod without them.
func extractImages(text string) (byContainer map[string]string, rest string, ok bool) {
	var node yaml.Node
	if err := yaml.Unmarshal([]byte(text), &node); err != nil {
		return nil, "", false
	}

	pod := model.NewValue(&node)
	byContainer = map[string]string{}
	for _, list := range []string{"initContainers", "containers"} {
		for _, c := range pod.Get("spec", list).Items() {
			byContainer[c.Get("name").Text()] = c.Get("image").Text()
		}
	}
	return byContainer, encodeWithout(pod, "image"), len(byContainer) > 0
}
