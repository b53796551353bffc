package compare

import (
	"net/netip"
	"regexp"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
)

// dnsLabel matches names that are valid wherever Cluster API writes them.
var dnsLabel = regexp.MustCompile(`^[a-z]([-a-z0-9]{0,61}[a-z0-9])?$`)

// newClusterFingerprint is equal for new Clusters that differ only in their names and network ranges,
// so that admission and generation need to run for only one of them. It is nil if the Cluster must be
// evaluated by itself. The next call overwrites the result.
func (t *topology) newClusterFingerprint() []byte {
	cluster := t.new
	class := t.after.blueprint
	if t.assessment.Base.Objects() != 0 {
		return nil
	}
	hasVariables := len(cluster.Placeholders) > 0
	if hasVariables || !dnsLabel.MatchString(cluster.Name) {
		return nil
	}
	// A patch or naming template of the class may compute something from the Cluster's name or network.
	classMayTellClustersApart := class != nil && class.variesByCluster
	if classMayTellClustersApart || t.isRefusedByOtherRules() {
		return nil
	}

	// Equal manifests in two namespaces may refer to different classes of the same name.
	prefix := t.assessment.fingerprintBuffer[:0]
	if class != nil {
		prefix = append(prefix, classOf(cluster).namespace...)
	}
	prefix = append(prefix, 0) // a separator

	ignored := cidrsIn(cluster.Get("spec", "clusterNetwork"))
	// Mark appends the manifest without its name, its namespace and the ignored values. It fails if findings
	// depend on more than that text, such as the files from which kustomize built it.
	fingerprint, ok := cluster.Mark(prefix, ignored...)
	t.assessment.fingerprintBuffer = fingerprint // reused for the next Cluster
	if !ok {
		return nil
	}
	return fingerprint
}

func cidrsIn(v model.Value) []model.Value {
	var found []model.Value
	for _, field := range v.Walk() {
		if isCIDR(field.Text()) {
			found = append(found, field)
		}
	}
	return found
}

func isCIDR(text string) bool {
	_, err := netip.ParsePrefix(text)
	return err == nil
}
