package secretstate

import (
	"slices"
	"strings"
	"time"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool/internal/references"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/health"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/wellknown"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/shell"
)

// Judgement says whether one Secret of a NodePool can be deleted, and why. It has none of the Secret's
// data. Each ignition payload has a token and a user-data Secret, both named after the payload's hash.
type Judgement struct {
	Namespace string `json:"namespace"`
	Name      string `json:"name"`
	// NodePool is the owner as "namespace/name", and empty for a Secret that is not judged.
	NodePool string              `json:"nodePool,omitempty"`
	Role     nodepool.SecretRole `json:"kind,omitempty"`
	Hash     string              `json:"hash,omitempty"`

	// ReferencedBy lists, as "Kind/name", the objects that reference the token or user-data Secret of
	// the same payload.
	ReferencedBy []string `json:"referencedBy"`
	// Complete is true if the input proves that there are no other references.
	Complete bool `json:"referencesComplete"`

	// Fate, At and Why say what the operator does with it, and when.
	Fate nodepool.Fate `json:"verdict,omitempty"`
	At   string        `json:"at,omitempty"`
	Why  []string      `json:"because,omitempty"`

	// Deletable is Yes only if the operator retires the Secret in every possible state, and nothing
	// references it.
	Deletable nodepool.Answer `json:"deletable"`
	Reason    string          `json:"reason"`
	// Next says how to resolve an Unknown answer. It may be empty.
	Next string `json:"next,omitempty"`
}

// NotOfPool returns the Judgement of a Secret that is not a NodePool's token or user data.
func NotOfPool(namespace, name string) Judgement {
	return Judgement{
		Namespace: namespace, Name: name, ReferencedBy: []string{}, Deletable: nodepool.Unknown,
		Reason: "this is not a token or user data Secret of a NodePool, and explain judges no other Secrets",
	}
}

// Unjudged returns the Judgement of a Secret that belongs to no NodePool in the input.
func Unjudged(secret *model.Object) Judgement {
	j := NotOfPool(secret.Namespace, secret.Name)

	owner, annotated := nodepool.Owner(secret)
	switch {
	case belongsToKarpenter(secret, owner):
		j.Reason = "Karpenter boots nodes from such Secrets. These nodes have no Machines, so no object shows whether Karpenter still needs this Secret"
	case annotated:
		j.Reason = "the Secret's annotation names NodePool " + owner + ", which is not in the input"
		j.Next = "add that NodePool and its HostedCluster, if they still exist"
	}
	return j
}

const labelManagedByKarpenter = "hypershift.openshift.io/managed-by-karpenter"

// belongsToKarpenter reports whether HyperShift's Karpenter operator wrote the Secret. Its owner is then
// a NodePool that exists only in the memory of that operator.
func belongsToKarpenter(secret *model.Object, owner string) bool {
	if secret.Find("metadata", "labels", labelManagedByKarpenter).Text() == "true" {
		return true
	}

	// The command of Pool.ListSecrets saves no labels. A real NodePool is never in the namespace of its
	// own control plane, but Karpenter's is.
	return strings.HasPrefix(owner, secret.Namespace+"/") && strings.HasSuffix(owner, "-karpenter")
}

// Judge evaluates a Secret in the control plane namespace of an explained pool. The Secret need not be
// in the input.
func Judge(p *nodepool.Pool, name string) Judgement {
	role, hash := PayloadOf(p.Name, name)
	if hash == "" {
		return NotOfPool(p.ControlPlaneNamespace, name)
	}

	j := Judgement{Namespace: p.ControlPlaneNamespace, Name: name, Role: role, Hash: hash}
	j.NodePool = p.ID()

	search := references.Find(p.Snapshot, p.ControlPlaneNamespace,
		nodepool.SecretName(nodepool.TokenSecret, p.Name, hash), nodepool.SecretName(nodepool.UserDataSecret, p.Name, hash))
	j.ReferencedBy = referrerNames(search)
	j.Complete = len(search.IncompleteKinds) == 0

	j.Fate = nodepool.UnknownFate

	if i := slices.IndexFunc(p.Verdicts, func(v nodepool.Verdict) bool { return v.Name == name }); i >= 0 {
		j.Fate = p.Verdicts[i].Fate
		j.At = p.Verdicts[i].At
		j.Why = p.Verdicts[i].Because
	}
	if j.Fate == nodepool.UnknownFate {
		j.At = Expiry(p, name)
	}

	j.Deletable, j.Reason, j.Next = decideDeletable(p, j, search)
	return j
}

// PayloadOf returns the role and payload hash in the name of a pool's Secret. The hash is empty for any
// other name.
func PayloadOf(pool, name string) (role nodepool.SecretRole, hash string) {
	const hashLength = 8

	for _, role := range []nodepool.SecretRole{nodepool.TokenSecret, nodepool.UserDataSecret} {
		hash, found := strings.CutPrefix(name, nodepool.SecretName(role, pool, ""))
		if found && len(hash) == hashLength && strings.Trim(hash, "0123456789abcdef") == "" {
			return role, hash
		}
	}
	return "", ""
}

// decideDeletable returns No for any proof of use, and Yes only after every doubt is ruled out.
func decideDeletable(p *nodepool.Pool, j Judgement, search references.Search) (deletable nodepool.Answer, reason, next string) {
	if len(j.ReferencedBy) > 0 {
		return nodepool.No, j.ReferencedBy[0] + " references the payload that this Secret belongs to", ""
	}

	_, observed := p.SecretNamed(j.Name)
	if reason, next := whyPoolMayNeedItLater(p); reason != "" {
		if !observed {
			reason = notInInput + ". Also, " + reason
		}
		return nodepool.Unknown, reason, next
	}

	const notShownAsRetired = "the input does not prove that the HyperShift operator no longer needs this Secret"
	isRetired := slices.Contains(retiredFates, j.Fate)
	switch {
	case j.Fate == nodepool.Kept, j.Fate == nodepool.Created, j.Fate == nodepool.Missing:
		return nodepool.No, "the HyperShift operator still keeps the Secrets of this payload", ""
	case !observed:
		return nodepool.Unknown, notInInput, "add the metadata of the Secrets: " + p.ListSecrets()
	case !isRetired && Settle(p) != "": // The input fits several states of the pool.
		return nodepool.Unknown, notShownAsRetired, Settle(p)
	case !j.Complete:
		return nodepool.Unknown, "the input does not prove that nothing references this Secret", listCommands(p, search.IncompleteKinds)
	case search.HasDuplicateKeys:
		return nodepool.Unknown, "a Machine, MachineSet or MachineDeployment has a key twice, so what it references is not certain", "remove the duplicate key from the file"
	case !isRetired:
		return nodepool.Unknown, notShownAsRetired, ""
	case isNewerThanPool(p, j.Hash):
		return nodepool.Unknown, "the Secret was created after the last recorded change of its pool, so a rollout that needs the Secret may have begun after the pool was read", readAgain
	}
	return nodepool.Yes, "the HyperShift operator no longer needs this Secret, and no Machine, MachineSet or MachineDeployment references its payload", ""
}

const notInInput = "the input lacks the Secret, or its annotation " + wellknown.NodePoolAnnotation

const readAgain = "read the pool's objects and Secrets again, at the same time"

var retiredFates = []nodepool.Fate{nodepool.Expiring, nodepool.ExpiredFate, nodepool.Deleted, nodepool.Leftover}

// whyPoolMayNeedItLater says why the pool may later need a Secret that it does not use now. It returns
// "" if the operator is working normally.
func whyPoolMayNeedItLater(p *nodepool.Pool) (reason, next string) {
	explainPool := shell.Command("kubectl rollout-pin explain np/%s -n %s", p.Name, p.Namespace) + p.Params.InputFlags

	switch {
	case p.State == nodepool.Unsupported:
		return "rollout-pin does not support this HyperShift operator", ""
	case len(p.Unread) > 0, len(p.Contradictions) > 0: // Unread objects have duplicate YAML keys
		return "the pool's objects contradict each other", readAgain
	case p.Paused():
		return "the pool is paused, and may need this Secret when it resumes", "ask again after the pause"
	case isBlocked(p):
		return "the pool is blocked, and may need this Secret when it continues", "see what blocks the pool: " + explainPool
	case !p.ManagesMachines:
		return "HyperShift manages no machines on this platform, so no object shows which nodes boot from this Secret", ""
	case p.UpgradeType == "InPlace" && p.Rolls() != nodepool.No:
		return "an in-place upgrade may be running, which also reads the old payload", "ask again when the upgrade has completed"
	}
	return "", ""
}

func isBlocked(p *nodepool.Pool) bool {
	if _, blocked := p.Blocked(); blocked || len(p.Rollout.BlockedBy) > 0 {
		return true
	}

	r := p.Health()
	if r.Assessment.Health == health.Stuck || r.Assessment.Health == health.Suspended {
		return true
	}
	return slices.ContainsFunc(r.Faults, func(f health.Fault) bool { return f.Step == health.OperatorReconcile })
}

// isNewerThanPool reports whether the payload's Secrets were created after everything that the pool
// records. The pool's objects may then have been saved before a rollout to that payload began.
func isNewerThanPool(p *nodepool.Pool, hash string) bool {
	recorded := lists.Map(p.Conditions, func(c nodepool.Condition) time.Time { return c.Changed })
	for _, s := range p.Secrets {
		if p.Hashes.Deployed.Is(s.Hash) {
			recorded = append(recorded, s.Created)
		}
	}

	for _, s := range p.Secrets {
		if s.Hash != hash {
			continue
		}
		if len(recorded) == 0 || s.Created.After(slices.MaxFunc(recorded, time.Time.Compare)) {
			return true
		}
	}
	return false
}

// referrerNames returns each referrer once, as "Kind/name".
func referrerNames(search references.Search) []string {
	names := []string{}
	for _, o := range search.Referrers {
		if name := o.Kind + "/" + o.Name; !slices.Contains(names, name) {
			names = append(names, name)
		}
	}
	return names
}

// listCommands suggests raw API requests, because the List of kubectl get does not show whether it is
// complete.
func listCommands(p *nodepool.Pool, kinds []model.GroupKind) string {
	version := "v1beta1"
	if p.Workload != nil {
		version = p.Workload.Object.Version()
	}

	commands := lists.Map(kinds, func(kind model.GroupKind) string {
		return shell.Command("kubectl get --raw /apis/%s/%s/namespaces/%s/%ss", kind.Group, version, p.ControlPlaneNamespace, strings.ToLower(kind.Kind)) +
			model.ContextFlag(p.Object)
	})
	return "run explain against the cluster, or add the complete lists, each as a file: " + strings.Join(commands, "; ")
}
