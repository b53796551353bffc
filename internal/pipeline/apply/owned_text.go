package apply

import (
	"cmp"
	"strings"

	"k8s.io/apimachinery/pkg/util/validation"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/wording"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/shell"
)

const (
	keepsRunning          = ", but the machines most likely keep running"
	runsBesideReplacement = ", so it keeps running, even beside a replacement. "
	// A pool that moves to another repository, or into a chart that is not rendered, looks removed too.
	deleteAfterSync = "Unless its manifest has only moved, wait for the sync and for any replacement, and then delete it by hand"
)

// Reword replaces the text of the reason for the object's deletion. It keeps the key, which baselines store.
func (u *Unpruned) Reword(why wording.Reason) wording.Reason {
	application := u.object.RenderedInBase[0].Unit
	event := " no longer includes the object"
	if head := u.object.RenderedInHead; application.OtherSide == nil || len(head) > 0 && head[0].Unit == application.OtherSide {
		event = " is removed"
	}
	outlook := keepsRunning
	if u.purpose == abandoned {
		outlook += " until you delete the " + u.object.Kind + " by hand"
	}
	return wording.New(why.Key(), application.String()+event+outlook)
}

// Advice says in whole sentences what becomes of the object, and what the user must do about it. folder is
// that of its management cluster, or empty.
func (u *Unpruned) Advice(folder string) string {
	ref := u.object.Reference
	stays := "Argo CD does not delete " + wording.Object(ref.Kind, ref.Namespace, ref.Name) + " while " + u.owner.Kind + " " + u.owner.Name + " owns it"
	if name := cmp.Or(folder, u.object.Target.Destination); name != "" {
		stays = "In management cluster " + name + ", " + stays // Another may have a pool of the same name.
	}
	switch u.purpose {
	case stillInGit:
		return stays + ". Before you approve, confirm that it has metadata.ownerReferences in the cluster."
	case stillReferenced:
		return stays + ". Restore its manifest, or remove " + u.owner.Kind + " " + u.owner.Name + " too if you mean to delete all its machines."
	case formerInstances: // See deleteRetiredNodes in Cluster API's MachinePool controller.
		return stays + ". Once the new instances are ready, Cluster API deletes the old Nodes without a drain, but their instances still cost money. " + DeletionAdvice(ref)
	case formerClusterPart:
		return stays + ", but Cluster API cannot move a running cluster to another one, so the cluster may break. Restore the manifest and the reference to it."
	default:
		return stays + runsBesideReplacement + DeletionAdvice(ref)
	}
}

// DeletionAdvice is a sentence with the command that deletes an object. The kind has its group, because
// Karpenter has a NodePool too. A name that is not valid, such as a placeholder, gives no command.
func DeletionAdvice(ref model.Reference) string {
	resource := strings.ToLower(ref.Kind) + "." + ref.Group
	for _, word := range []string{resource, ref.Name, ref.Namespace} {
		if len(validation.IsDNS1123Subdomain(word)) > 0 {
			return deleteAfterSync + "."
		}
	}
	return deleteAfterSync + shell.Command(": `kubectl delete %s %s -n %s`", resource, ref.Name, ref.Namespace)
}
