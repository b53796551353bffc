package payload

import (
	"strconv"
	"strings"

	"go.yaml.in/yaml/v3"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
)

const (
	separator = "\n---\n"
	// apiProxyDocumentKey identifies the document of the API server proxy on the nodes. The operator renders it,
	// and leaves it out of the rollout hash if it has one.
	apiProxyDocumentKey = "MachineConfig/20-apiserver-haproxy"
)

// document is one manifest of a payload.
type document struct {
	// key is Kind/name, or #N where neither can be read.
	key   string
	text  string
	value model.Value
}

// splitDocuments splits a payload at the operator's separators. It never expands YAML aliases, so that
// a document cannot grow without bound.
func splitDocuments(text string) []document {
	var out []document
	for i, part := range strings.Split(text, separator) {
		if strings.TrimSpace(part) == "" {
			continue
		}

		d := document{key: "#" + strconv.Itoa(i), text: part}
		var node yaml.Node
		if err := yaml.Unmarshal([]byte(part), &node); err == nil {
			o := model.NewObject(&node, model.Origin{})
			d.value = o.Value
			if o.Kind != "" && o.Name != "" {
				d.key = o.Kind + "/" + o.Name
			}
		}
		out = append(out, d)
	}
	return out
}
