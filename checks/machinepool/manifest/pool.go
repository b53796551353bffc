package manifest

import (
	"cmp"
	"fmt"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/poolspec"
)

// pool is a machine pool wherever it is declared: a MachinePool, an entry of a
// Cluster topology, or a class of a ClusterClass.
type pool struct {
	object *model.Object
	// subject names the part of the object, "" for a MachinePool.
	subject string
	// order is the pool's index among the object's workers, for sorting findings.
	order      int
	declaredIn declarationKind
	// entry is the pool's declaration. Findings about inherited values point to it.
	entry model.Value
	// annotations holds the pool's own map first, then any inherited from its class.
	annotations    []model.Value
	labels         model.Value
	replicas       model.Value
	failureDomains model.Value
	taints         model.Value
	// template is spec.template.spec of a MachinePool.
	template model.Value
	// infraKind is the kind of the infrastructure, "" when it is not known.
	infraKind string
}

type declarationKind int

const (
	inMachinePool declarationKind = iota
	inTopology
	inClass
)

func newMachinePool(o *model.Object) *pool {
	template := o.Get("spec", "template")
	return &pool{
		object: o, declaredIn: inMachinePool, entry: o.Value,
		annotations:    []model.Value{o.Get("metadata", "annotations")},
		labels:         template.Get("metadata", "labels"),
		replicas:       poolspec.SizeOf(o).Replicas,
		failureDomains: o.Get("spec", "failureDomains"),
		taints:         template.Get("spec", "taints"),
		template:       template.Get("spec"),
		infraKind:      template.Get("spec", "infrastructureRef", "kind").Text(),
	}
}

// topologyPools returns the machine pools of a Cluster's topology. Each inherits the annotations of its
// class, which its own annotations override.
func topologyPools(cluster *model.Object, in *Input) []*pool {
	workers := cluster.Get("spec", "topology", "workers")
	offset := len(workers.Get("machineDeployments").Items())
	classes := map[string]*pool{}
	if class := classOf(cluster, in); class != nil {
		for _, p := range classPools(class) {
			classes[p.subject] = p
		}
	}
	var out []*pool
	for i, entry := range workers.Get("machinePools").Items() {
		p := &pool{
			object: cluster, declaredIn: inTopology, order: offset + i, entry: entry,
			subject:        "MachinePool/" + entry.Get("name").Text(),
			annotations:    []model.Value{entry.Get("metadata", "annotations")},
			labels:         entry.Get("metadata", "labels"),
			replicas:       entry.Get("replicas"),
			failureDomains: entry.Get("failureDomains"),
			taints:         entry.Get("taints"),
		}
		if class := classes[classSubject(entry)]; class != nil {
			p.annotations = append(p.annotations, class.annotations...)
			p.infraKind = class.infraKind
		}
		out = append(out, p)
	}
	return out
}

// classOf returns the ClusterClass of a Cluster from the new manifests, or else from the base (the
// state before the change).
func classOf(cluster *model.Object, in *Input) *model.Object {
	topology := cluster.Get("spec", "topology")
	name, namespace := topology.Get("classRef", "name").Text(), topology.Get("classRef", "namespace").Text()
	if cluster.Version() == "v1beta1" {
		name, namespace = topology.Get("class").Text(), topology.Get("classNamespace").Text()
	}
	namespace = cmp.Or(namespace, cluster.Namespace)
	for _, snapshot := range []*model.Snapshot{in.New, in.Base} {
		if o := snapshot.Find(model.Reference{GroupKind: model.ClusterClassKind, Namespace: namespace, Name: name}); o != nil && len(o.Duplicates) == 0 {
			return o
		}
	}
	return nil
}

func classPools(class *model.Object) []*pool {
	workers := class.Get("spec", "workers")
	offset := len(workers.Get("machineDeployments").Items())
	var out []*pool
	for i, entry := range workers.Get("machinePools").Items() {
		metadata, ref := entry.Get("metadata"), entry.Get("infrastructure", "templateRef")
		if class.Version() == "v1beta1" {
			metadata, ref = entry.Get("template", "metadata"), entry.Get("template", "infrastructure", "ref")
		}
		out = append(out, &pool{
			object: class, declaredIn: inClass, order: offset + i, subject: classSubject(entry), entry: entry,
			annotations:    []model.Value{metadata.Get("annotations")},
			labels:         metadata.Get("labels"),
			failureDomains: entry.Get("failureDomains"),
			taints:         entry.Get("taints"),
			infraKind:      ref.Get("kind").Text(),
		})
	}
	return out
}

func classSubject(entry model.Value) string { return "MachinePoolClass/" + entry.Get("class").Text() }

// annotation returns the pool's own annotation, or else the inherited one.
func (p *pool) annotation(key string) model.Value {
	for _, a := range p.annotations {
		if v := a.Get(key); v.Present() {
			return v
		}
	}
	return model.Value{}
}

func (p *pool) ownAnnotation(key string) model.Value { return p.annotations[0].Get(key) }

// annotationLocation returns where a finding about an annotation points: to the annotation, or to the
// pool's declaration if the annotation is inherited.
func (p *pool) annotationLocation(key string) model.Value {
	if v := p.ownAnnotation(key); v.Present() {
		return v
	}
	return p.entry
}

// usesOtherProvider reports whether the pool's infrastructure is known not to be Terraform.
func (p *pool) usesOtherProvider() bool {
	return p.infraKind != "" && p.infraKind != terraformPool && p.infraKind != terraformTemplate
}

func (p *pool) newFinding(at model.Value, format string, args ...any) model.Finding {
	return model.Finding{
		Message: fmt.Sprintf(format, args...),
		Object:  p.object.Ref(), Subject: p.subject, Order: p.order,
		Field: at.Path(), Position: p.object.At(at),
	}
}
