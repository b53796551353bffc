package apply

import (
	"strings"

	"k8s.io/apimachinery/pkg/util/validation"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/wording"
)

// Reword replaces the text of the reason for the object's deletion. It keeps the key, which baselines store.
func (u *Unpruned) Reword(why wording.Reason) wording.Reason {
	application := u.object.RenderedInBase[0].Unit
	event := " no longer includes the object"
	if head := u.object.RenderedInHead; application.OtherSide == nil || len(head) > 0 && head[0].Unit == application.OtherSide {
		event = " is removed"
	}
	return wording.New(why.Key(), application.String()+event+", but Argo CD deletes the object only if "+u.owner.Kind+" "+u.owner.Name+" does not own it")
}

// Advice says in whole sentences what becomes of the object, and what the user must do about it.
func (u *Unpruned) Advice() string {
	ref := u.object.Reference
	stays := wording.Object(ref.Kind, ref.Namespace, ref.Name) + " normally has an owner, so it keeps running"
	switch u.purpose {
	case stillInGit:
		return stays + ". Before you approve, confirm that it has metadata.ownerReferences in the cluster."
	case stillReferenced:
		return stays + ". Restore its manifest, or remove " + u.owner.Kind + " " + u.owner.Name + " too."
	default:
		return stays + ", even beside a replacement. To remove its machines, wait for the sync, and then " + DeleteByHand(ref)
	}
}

// DeleteByHand ends a sentence with the command that deletes an object. The kind has its group, because
// Karpenter has a NodePool too. A name that is not valid, such as a placeholder, gives no command.
func DeleteByHand(ref model.Reference) string {
	resource := strings.ToLower(ref.Kind) + "." + ref.Group
	for _, word := range []string{resource, ref.Name, ref.Namespace} {
		if len(validation.IsDNS1123Subdomain(word)) > 0 {
			return "delete it by hand."
		}
	}
	return "delete it by hand: `kubectl delete " + resource + " " + ref.Name + " -n " + ref.Namespace + "`"
}
