package hazards

import (
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
)

// CELEdited is the variable of the annotations that a write changes and that hold the
// operator's memory.
func CELEdited() model.Variable {
	return model.Variable{Name: "edited", CEL: "['" + strings.Join(ownedOnPool, "', '") + "'].filter(k, object.metadata.?annotations[?k] != oldObject.metadata.?annotations[?k])"}
}

const celHandEdit = "[variables.edited].filter(e, size(e) > 0).map(e, 'NodePool/' + object.metadata.name + ': ' + e.join(', ') + ' holds rollout state, which only the operator may write')"

// CELPool is the variable of the NodePool that a Secret belongs to, "" for none.
func CELPool() model.Variable {
	return model.Variable{Name: "pool", CEL: "oldObject.metadata.?annotations[?'" + nodepool.AnnotationNodePool + "'].orValue('').split('/').filter(part, part != '')" +
		".map(part, string(part)).transformList(i, part, i == 1, part).join('')"}
}

// celDeleted tells of a Secret of that role that is deleted although nobody retired it.
func celDeleted(role string) string {
	return "variables.pool != '' && oldObject.metadata.name.startsWith('" + role + "-' + variables.pool + '-') && " +
		"!('" + nodepool.AnnotationExpiry + "' in oldObject.metadata.?annotations.orValue({})) ? " +
		"['Secret/' + oldObject.metadata.name + ': machines of NodePool ' + variables.pool + ' may boot with it, and the operator deletes it when none does'] : []"
}
