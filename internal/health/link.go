package health

import (
	"fmt"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/health/internal/chain"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
)

// Link is what one object reports, in the chain from the root cause to the pool. Credentials are masked.
type Link struct {
	Object *model.Object
	// Type and Status are those of a condition, or empty.
	Type, Status    string
	Reason, Message string
	// Alike is how many other objects of the kind report the same.
	Alike int
}

func newLink(l chain.Link) Link {
	return Link{Object: l.Object, Type: l.Type, Status: l.Status, Reason: l.Reason, Message: l.Message, Alike: l.SimilarCount}
}

// Subject is "Kind/name".
func (l Link) Subject() string { return l.Object.Kind + "/" + l.Object.Name }

// Text is the link without its object.
func (l Link) Text() string {
	return chain.Link{Type: l.Type, Status: l.Status, Reason: l.Reason, Message: l.Message}.Text()
}

// String is the link on one line.
func (l Link) String() string {
	who := l.Object.Kind + " " + l.Object.Name
	if l.Alike > 0 {
		who += fmt.Sprintf(" and %d more", l.Alike)
	}
	return who + ": " + l.Text()
}
