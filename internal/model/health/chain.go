package health

import (
	"slices"
	"strings"
	"time"

	"github.com/rollout-pin/kubectl-rollout-pin/checks"
)

const (
	// maxDepth ends a cycle of owner references.
	maxDepth = 6
	// eventLifetime is how long an API server keeps an Event.
	eventLifetime = time.Hour
)

// trace follows a problem down to the last object with a failure of its own. The result
// begins with that object.
func (r *Report) trace(p Problem) []Link {
	start := p.link()
	if !isMachine(p.Object) && p.Object != r.Infrastructure && p.Object.Kind != "MachinePool" && r.isOwner(p.Object) {
		return []Link{r.withWarning(start)} // its machines are blockers themselves
	}
	return append(r.below(p.Object, 0), r.withWarning(start))
}

func (r *Report) isOwner(o *checks.Object) bool {
	return o == r.Cluster || o == r.Parent || slices.Contains(r.owners(), o)
}

func (p Problem) link() Link {
	c := p.Condition
	if c.Type == "" && c.Message == "" {
		c.Message = p.Message
	}
	l := linkOf(p.Object, c)
	if !p.since.IsZero() {
		l.since = p.since
	}
	return l
}

// words is the message of a blocker's condition, or what its reason means where the older
// API version leaves the message empty.
func (b Blocker) words() string {
	c := b.Condition
	switch {
	case c.Message != "":
		return c.Message
	case b.Reason == ByHook:
		return heldBy(b.Object, hookPrefix(c))
	case isMachine(b.Object) && c.Reason == "NodeProvisioning":
		return "its instance exists, but no Node has its provider ID"
	}
	return ""
}

// below is the heaviest chain of failures behind an object, the deepest link first. It
// passes objects that report nothing.
func (r *Report) below(o *checks.Object, depth int) []Link {
	if depth == maxDepth {
		return nil
	}
	var best []Link
	followed := 0
	for _, next := range r.behind(o) {
		own, failing := r.failureOf(next)
		if isMachine(next) {
			if !failing || followed == sampled {
				continue
			}
			followed++
		}
		chain := r.below(next, depth+1)
		if failing {
			chain = append(chain, r.withWarning(own))
		} else if event, ok := r.warning(next, latest(r.Now.Add(-eventLifetime), r.Activity(next))); ok {
			chain = append(chain, event)
		}
		if len(chain) == 0 && r.awaits(o, next) {
			chain = []Link{r.silence(next)}
		}
		chain = trimmed(chain)
		if len(chain) > 0 && (best == nil || chain[0].weight > best[0].weight) {
			best = chain
		}
	}
	return best
}

// awaits reports whether an object has long waited for one behind it: a Machine or MachinePool
// for its infrastructure, or anything for a claim that has no status.
func (r *Report) awaits(o, next *checks.Object) bool {
	if !r.older(created(next), Startup) || deleting(o) {
		return false
	}
	if strings.HasSuffix(next.Kind, "Claim") {
		return next.Find("status").Blank()
	}
	return strings.HasPrefix(next.Group(), "infrastructure.") && r.condition(o, "InfrastructureReady").False()
}

// silence names an object that is not ready and does not say why.
func (r *Report) silence(o *checks.Object) Link {
	l := Link{Object: o, Reason: "NoReasonGiven", Message: "it is not ready after " + r.age(created(o)) + " and does not say why", weight: waitWeight}
	if o.Find("status").Blank() {
		l.Reason, l.Message = "NoStatus", "its controller has written no status in "+r.age(created(o))
	}
	if pool := o.Find("spec", "poolRef"); pool.Exists() {
		l.Message += "; it asks " + pool.Find("kind").Text() + " " + pool.Find("name").Text() + " for an address"
	}
	return l
}

// trimmed drops the deepest links while they only wait, and a later one says why.
func trimmed(chain []Link) []Link {
	first := slices.IndexFunc(chain, func(l Link) bool { return l.weight >= reasonWeight })
	return chain[max(first, 0):]
}

// withWarning adds the words of a Warning Event that the condition lacks.
func (r *Report) withWarning(l Link) Link {
	if l.weight == detailWeight {
		return l
	}
	after := r.Now.Add(-eventLifetime)
	if !l.since.IsZero() {
		after = l.since.Add(-Startup) // an older Event is about a problem that is over
	}
	event, ok := r.warning(l.Object, after)
	if !ok || l.Message != "" && strings.Contains(event.Message, l.Message) {
		return l
	}
	l.Message = strings.TrimPrefix(l.Message+"; "+event.Message, "; ")
	l.weight = max(l.weight, event.weight)
	return l
}

// hostedClusterCauses are the conditions of a HostedCluster that can explain a pool's
// problem, the earliest step first. Others, such as ClusterVersionSucceeding, fail because
// nodes are missing.
var hostedClusterCauses = []string{
	"SupportedHostedCluster", "ValidConfiguration", "ValidReleaseImage", "ValidReleaseInfo", "PlatformCredentialsFound",
	"ValidOIDCConfiguration", "ValidAWSIdentityProvider", "ValidAWSKMSConfig", "ValidAzureKMSConfig", "ValidProxyConfiguration",
	"ValidHostedControlPlaneConfiguration", "ReconciliationSucceeded", "InfrastructureReady",
	"AWSDefaultSecurityGroupCreated", "AWSEndpointServiceAvailable", "AWSEndpointAvailable",
	"EtcdAvailable", "KubeAPIServerAvailable", "ExternalDNSReachable", "IgnitionEndpointAvailable", "Available",
}

// unrelatedToNodes are validations of a HostedCluster that no machine depends on.
var unrelatedToNodes = []string{"ValidIDPConfiguration", "ValidKubeVirtInfraNetworkMTU"}

// above finds a lasting failure of the cluster, the deepest link first.
func (r *Report) above() []Link {
	if r.Parent != nil && r.Parent.Kind == "HostedCluster" {
		if chain := r.aboveInHostedCluster(); len(chain) > 0 {
			return chain
		}
	}
	if r.Cluster == nil {
		return nil
	}
	infra := r.follow(r.Cluster, r.Cluster.Find("spec", "infrastructureRef"))
	if chain := r.aboveIn(infra, "InfrastructureReady"); len(chain) > 0 {
		return chain
	}
	if plane := r.plane(); plane != r.Pool {
		if chain := r.aboveIn(plane, "ControlPlaneInitialized", "ControlPlaneAvailable", "ControlPlaneReady"); len(chain) > 0 {
			return chain
		}
	}
	if c := r.condition(r.Cluster, "RemoteConnectionProbe"); c.False() && r.lasting(c) && r.everJoined() {
		return []Link{linkOf(r.Cluster, c)}
	}
	return nil
}

// everJoined is false for a control plane that has never run, and so cannot be reached.
func (r *Report) everJoined() bool {
	return r.Manager != ControlPlane || slices.ContainsFunc(r.Machines, hasNode)
}

func (r *Report) aboveInHostedCluster() []Link {
	types := slices.Clone(hostedClusterCauses)
	for _, c := range r.of(r.Parent) {
		if strings.HasPrefix(c.Type, "Valid") && !slices.Contains(unrelatedToNodes, c.Type) {
			types = append(types, c.Type)
		}
	}
	for _, typ := range types {
		if c := r.condition(r.Parent, typ); c.False() && r.lasting(c) {
			return []Link{r.withWarning(linkOf(r.Parent, c))}
		}
	}
	// Degraded names the control plane's Deployments that are down.
	c := r.condition(r.Parent, "Degraded")
	for _, component := range hostedComponents {
		if c.True() && r.lasting(c) && strings.Contains(c.Message, component) {
			return []Link{linkOf(r.Parent, c)}
		}
	}
	return nil
}

// aboveIn looks at a part of the Cluster, which may be nil, and at the conditions in which
// the Cluster mirrors it.
func (r *Report) aboveIn(part *checks.Object, mirrors ...string) []Link {
	var chain []Link
	for _, typ := range mirrors {
		if c := r.condition(r.Cluster, typ); c.False() && r.lasting(c) {
			chain = []Link{linkOf(r.Cluster, c)}
			break
		}
	}
	if part == nil || deleting(part) {
		return chain
	}
	own, failing := r.failureOf(part)
	if failing && (chain != nil || own.isError && r.Now.Sub(own.since) >= Startup) {
		chain = slices.Insert(chain, 0, r.withWarning(own))
	}
	if chain == nil {
		return nil
	}
	if event, ok := r.warning(part, r.Now.Add(-eventLifetime)); ok && !failing {
		chain = slices.Insert(chain, 0, event)
	}
	return trimmed(append(r.below(part, 0), chain...))
}
