package hazards

import (
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/wellknown"
)

// CELEdited returns a CEL variable that lists the operator-owned annotations that a write changes.
func CELEdited() model.Variable {
	return model.Variable{Name: "edited", CEL: "['" + strings.Join(operatorOwnedAnnotations, "', '") + "'].filter(k, object.metadata.?annotations[?k] != oldObject.metadata.?annotations[?k])"}
}

const celHandEdit = "[variables.edited].filter(e, size(e) > 0).map(e, 'NodePool/' + object.metadata.name + ': ' + e.join(', ') + ' holds rollout state, which only the operator may write')"

// CELPool returns a CEL variable with the name of the NodePool that a Secret belongs to, or "".
func CELPool() model.Variable {
	return model.Variable{Name: "pool", CEL: "oldObject.metadata.?annotations[?'" + wellknown.NodePoolAnnotation + "'].orValue('').split('/').filter(part, part != '')" +
		".map(part, string(part)).transformList(i, part, i == 1, part).join('')"}
}

// celDeleted returns a CEL expression that reports the deletion of a pool's Secret that has no expiry
// annotation. role is the prefix of the Secret's name.
func celDeleted(role string) string {
	return "variables.pool != '' && oldObject.metadata.name.startsWith('" + role + "-' + variables.pool + '-') && " +
		"!('" + nodepool.AnnotationExpiry + "' in oldObject.metadata.?annotations.orValue({})) ? " +
		"['Secret/' + oldObject.metadata.name + ': machines of NodePool ' + variables.pool + ' may boot with it, and the operator deletes it when none does'] : []"
}
