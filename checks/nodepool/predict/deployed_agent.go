package predict

import (
	"encoding/json"
	"strings"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool/payload"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
)

// deployedAgentTemplateNameMatches reports whether the deployed machine template is the one that NodePool
// o requests. The template's name ends in a hash of its spec, which can be computed for the Agent
// platform, where the spec is only a selector.
func (p *pool) deployedAgentTemplateNameMatches(o *model.Object) bool {
	w := p.basePool.Workload
	if w == nil || p.platformType() != "Agent" {
		return false
	}

	var spec struct {
		Selector *metav1.LabelSelector `json:"agentLabelSelector,omitempty"`
	}
	if block := o.Find("spec", "platform", "agent"); block.Exists() {
		plain, err := block.Plain()
		if err != nil {
			return false
		}

		decoder := json.NewDecoder(strings.NewReader(model.PlainJSON(plain)))
		decoder.DisallowUnknownFields()
		if decoder.Decode(&spec) != nil {
			return false
		}
	}

	text, _ := json.Marshal(spec) // it came from JSON
	hash := payload.SumList([]byte(`{"template":{"spec":` + string(text) + `}}`))
	return strings.HasSuffix(w.Template, "-"+hash.String())
}
