package drain

import (
	"cmp"
	"path"
	"regexp"
	"strings"

	"k8s.io/apiserver/pkg/storage/names"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/util/labels/format"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/kinds"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/wellknown"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/workloadcluster"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/verdict"
)

type node = workloadcluster.Node

const (
	machine           = "Machine"
	machineSet        = "MachineSet"
	machineDeployment = "MachineDeployment"
	machinePool       = "MachinePool"

	// randomSuffix matches the random part of a generated name in a glob.
	randomSuffix = "?????"
)

var templateField = regexp.MustCompile(`\{\{-?\s*([.\w]+)\s*-?\}\}`)

// findNodes returns the Nodes of the pool. A Node does not name its MachineDeployment. Unless the base has
// its Machine, the only link is the generated name of the MachineSet:
//
//	cluster.x-k8s.io/owner-name: prod-md-0-x7k2p
//
// That matches the pattern prod-md-0-????? of the pool prod-md-0. If the pattern of a sibling pool matches
// too, the one with more literal characters wins.
func (p *pool) findNodes(c *workloadcluster.Cluster) ([]*node, *unavailableError) {
	ownPattern := p.ownerPattern(p.namePattern())
	siblings := p.siblingPatterns()

	var nodes []*node
	for _, n := range c.Nodes {
		belongs, known := p.provablyOwns(n)
		if !known && p.ownerMatches(n, ownPattern) {
			siblingPattern := bestMatch(siblings, n.Annotations[clusterv1.OwnerNameAnnotation])
			if siblingPattern == ownPattern {
				return nil, &unavailableError{Because: "the pool's Nodes cannot be identified, because the generated names in their annotations match another pool too", How: "use --base live, or add the Machines to the base"}
			}
			belongs = specificity(ownPattern) > specificity(siblingPattern)
		}
		if belongs {
			nodes = append(nodes, n)
		}
	}

	switch {
	case len(nodes) > 0:
		return nodes, nil
	case p.Machines != nil && *p.Machines+p.ScaledDown == 0:
		return nil, nil // the pool had no machines
	case p.IsNodePool():
		return nil, &unavailableError{Because: "no Node has the label " + wellknown.NodePoolAnnotation + "=" + p.Name, How: "check that --workload names the right cluster, and that its dump is current"}
	}
	return nil, &unavailableError{
		Because: "no Node names the pool in the annotation " + clusterv1.OwnerNameAnnotation,
		How:     "check that --workload names the right cluster and that its dump is current, or use --base live",
	}
}

func inWorkerPool(n *node) bool {
	switch n.Annotations[clusterv1.OwnerKindAnnotation] {
	case machineSet, machinePool:
		return true
	}
	return n.Labels[wellknown.NodePoolAnnotation] != ""
}

// machineOf returns the Machine of a Node. It is absent unless the base has it.
func (p *pool) machineOf(n *node) model.Value {
	kind := model.GroupKind{Group: wellknown.ClusterAPIGroup, Kind: machine}
	if o := p.objects.latest(model.Reference{GroupKind: kind, Namespace: p.machineNamespace(), Name: n.Annotations[clusterv1.MachineAnnotation]}); o != nil {
		return o.Value
	}
	return model.Value{}
}

// provablyOwns decides from labels and annotations whether a Node belongs to the pool. If only
// generated names could tell, known is false.
func (p *pool) provablyOwns(n *node) (belongs, known bool) {
	switch {
	case p.IsNodePool():
		return n.Labels[wellknown.NodePoolAnnotation] == p.Name, true
	case p.IsControlPlane():
		return kinds.NamedLikeControlPlane(n.Annotations[clusterv1.OwnerKindAnnotation]), true
	case p.Kind == machine:
		return n.Annotations[clusterv1.MachineAnnotation] == p.Name, true
	case p.Kind != machineDeployment:
		return false, false
	}

	labels := p.machineOf(n).Find("metadata", "labels")
	if p.inTopology() {
		entry := labels.Find(clusterv1.ClusterTopologyMachineDeploymentNameLabel)
		return entry.Text() == p.topologyName(), entry.Exists()
	}
	deployment := labels.Find(clusterv1.MachineDeploymentNameLabel)
	return format.MustEqualValue(p.Name, deployment.Text()), deployment.Exists()
}

func (p *pool) ownerMatches(n *node, pattern string) bool {
	kind := p.Kind
	if kind == machineDeployment {
		kind = machineSet
	}
	return n.Annotations[clusterv1.OwnerKindAnnotation] == kind && matches(pattern, n.Annotations[clusterv1.OwnerNameAnnotation])
}

func matches(pattern, name string) bool {
	matched, _ := path.Match(pattern, name) // a malformed pattern matches nothing
	return matched
}

// specificity is the number of literal characters in a pattern.
func specificity(pattern string) int { return len(pattern) - strings.Count(pattern, "?") }

func bestMatch(patterns []string, name string) string {
	best := ""
	for _, pattern := range patterns {
		if specificity(pattern) > specificity(best) && matches(pattern, name) {
			best = pattern
		}
	}
	return best
}

// namePattern returns a glob for the name of the pool's object. In a topology, only a live base shows
// the exact name.
func (p *pool) namePattern() string {
	if p.Name != "" {
		return p.Name
	}
	return p.entryPattern(p.TopologyEntry(p.definition))
}

// entryPattern turns the naming template of the class into a glob. A template with functions matches no Node.
func (p *pool) entryPattern(entry model.Value) string {
	values := map[string]string{
		".cluster.name":                   p.Cluster,
		".machineDeployment.topologyName": entry.Find("name").Text(),
		".machinePool.topologyName":       entry.Find("name").Text(),
		".random":                         randomSuffix,
	}

	template := firstValue(p.classEntry(entry), "naming.template", "namingStrategy.template").Text()
	template = cmp.Or(template, "{{ .cluster.name }}-{{ .machineDeployment.topologyName }}-{{ .random }}")
	name := templateField.ReplaceAllStringFunc(template, func(field string) string {
		return cmp.Or(values[templateField.FindStringSubmatch(field)[1]], field)
	})

	if len(name) > names.MaxGeneratedNameLength+len(randomSuffix) {
		return generatedNamePattern(name)
	}
	return name
}

// ownerPattern returns a glob for the owner-name annotation on the Nodes of the named pool.
func (p *pool) ownerPattern(name string) string {
	if p.Kind == machineDeployment {
		return generatedNamePattern(name + "-")
	}
	return name
}

func generatedNamePattern(prefix string) string {
	return prefix[:min(len(prefix), names.MaxGeneratedNameLength)] + randomSuffix
}

// siblingPatterns are the owner patterns of the cluster's other pools of the same kind.
func (p *pool) siblingPatterns() []string {
	var patterns []string
	for _, o := range p.objects.listBefore(model.GroupKind{Group: wellknown.ClusterAPIGroup, Kind: p.Kind}, p.Namespace) {
		if o.Name == p.Name || o.Find("spec", "clusterName").Text() != p.Cluster {
			continue
		}
		if _, fromTopology := o.Label(clusterv1.ClusterTopologyOwnedLabel); !fromTopology {
			patterns = append(patterns, p.ownerPattern(o.Name))
		}
	}
	if !p.inTopology() {
		return patterns
	}

	for _, entry := range p.objects.before(verdict.ClusterOf(p.Rollout)).Find("spec", "topology", "workers", model.WorkerListOf(p.Kind).Field).Items() {
		if entry.Find("name").Text() != p.topologyName() {
			patterns = append(patterns, p.ownerPattern(p.entryPattern(entry)))
		}
	}
	return patterns
}
