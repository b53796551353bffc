package topology

import (
	"fmt"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/version"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/wellknown"
)

// MostPinned is how many pinned pools of a Cluster fit the API server's CEL cost budget, with a margin.
const MostPinned = 500

// CELVariables returns the variables of an admission policy that enforces the rules for pins (worker
// pools' own versions). The cel functions in this file return CEL source, in which [x].map(v, ...)[0]
// binds v to x. "from" and "to" are the old and new topology version, "persisted" maps each old pool to
// its pin, and "pools" has a record for each pool that has or had a pin:
//
//	id               "MachineDeployment/md-0"
//	set, text        whether the version field is set, and its text
//	pin, old         the new and the old pin, empty if absent or invalid
//	kept             whether the old Cluster has the pool
//	keeper           the defer or hold annotations of the pool, if any
//	above            whether the pin is above a version of the control plane (a ceiling)
//	down             whether the pin is below the old pin
//	minor, oldMinor  celMinor of both pins
//	lowest           the lowest minor that the pool has during the change
func CELVariables(profile Profile) []model.Variable {
	return []model.Variable{
		{Name: "updates", CEL: "oldObject != null && has(oldObject.spec.topology)"},
		{Name: "to", CEL: celTopologyVersion("object")},
		{Name: "from", CEL: "variables.updates ? " + celTopologyVersion("oldObject") + " : ''"},
		{Name: "toMinor", CEL: celMinor("variables.to")},
		{Name: "fromMinor", CEL: celMinor("variables.from")},
		{Name: "change", CEL: "variables.from == '' || variables.from == variables.to ? variables.to : variables.from + ' -> ' + variables.to"},
		{Name: "ceilings", CEL: "([variables.to, variables.from] + " + celStatusVersions("controlPlane") + ").filter(v, v != '')"},
		{Name: "persisted", CEL: "(variables.updates ? " + celMapPools("oldObject", "[lane + '/' + string(p.name), has(p.version) ? "+celVersion("string(p.version)")+" : '']") + " : []).transformMapEntry(i, p, {p[0]: p[1]})"},
		{Name: "pinned", CEL: celPools("object") + ".filter(p, p.set || variables.persisted[?string(p.id)].orValue('') != '')"},
		{Name: "tooMany", CEL: fmt.Sprintf("size(variables.pinned) > %d", MostPinned)},
		{Name: "pools", CEL: "(variables.tooMany ? [] : variables.pinned)" +
			// CEL has no local variables, so tuples carry the intermediate values. p becomes [pool, old pin].
			".map(p, [dyn(p), dyn(variables.persisted[?string(p.id)].orValue(''))])" +
			// Then p[2] is minor, p[3] oldMinor, p[4] kept, and p[5] the list from celComparisons.
			".map(p, [p[0], p[1], dyn(" + celMinor("string(p[0].pin)") + "), dyn(" + celMinor("string(p[1])") + "), dyn(p[0].id in variables.persisted), dyn(" + celComparisons(profile) + ")])" +
			".map(p, {'id': p[0].id, 'set': p[0].set, 'text': p[0].text, 'keeper': p[0].keeper, 'pin': p[0].pin, " +
			// p[5][0] compares the pin with the old pin, and the later items compare it with the ceilings.
			"'old': p[1], 'minor': p[2], 'oldMinor': p[3], 'kept': p[4], 'down': dyn(p[5][0] == '<'), 'above': dyn(p[5].exists(i, o, i > 0 && o == '>')), " +
			// An existing pool without an old pin runs the old topology version. -1 means no version.
			"'lowest': dyn([int(p[2]), int(p[3]), p[4] && p[1] == '' ? variables.fromMinor : -1].filter(n, n >= 0 || (p[2] == -1 && p[3] == -1)).min())})"},
		{Name: "unsettled", CEL: celUnsettled},
	}
}

// CELPinned is true when a pool has or had a pin.
const CELPinned = "[object, oldObject].exists(c, c != null && [c.?spec.?topology.?workers.?machineDeployments, c.?spec.?topology.?workers.?machinePools]" +
	".exists(l, l.orValue([]).exists(p, has(p.version))))"

// CELChanges returns an expression that is true if a write changes a version, a pin or a deferral.
// Scaling, labels and status updates are not checked.
func CELChanges() string {
	relevantFields := func(cluster string) string {
		return celMapPools(cluster, "string(p.name) + ' ' + string(p.?version.orValue('')) + ' ' + "+celHoldingAnnotations)
	}
	version := ".?spec.?topology.?version"
	return fmt.Sprintf("oldObject == null || object%[1]s != oldObject%[1]s || %[2]s != %[3]s", version, relevantFields("object"), relevantFields("oldObject"))
}

// celPools lists the pools of a Cluster.
func celPools(cluster string) string {
	return celMapPools(cluster, "{'id': dyn(lane + '/' + string(p.name)), 'set': dyn(has(p.version)), 'text': dyn(string(p.?version.orValue(''))), "+
		"'pin': dyn("+celVersion("string(p.?version.orValue(''))")+"), 'keeper': dyn("+celHoldingAnnotations+")}")
}

// celMapPools evaluates the CEL expression record for each worker entry p of a Cluster. The word lane
// in record is replaced by the entry's kind (its Lane): 'MachineDeployment' or 'MachinePool'.
func celMapPools(cluster, record string) string {
	var lists []string
	for _, kind := range workerKinds {
		lists = append(lists, fmt.Sprintf("%s.?spec.?topology.?workers.?%s.orValue([]).map(p, %s)", cluster, kind.listField, strings.ReplaceAll(record, "lane +", "'"+kind.Lane.String()+"' +")))
	}
	return "(" + strings.Join(lists, " + ") + ")"
}

const celHoldingAnnotations = "['" + wellknown.DeferUpgradeAnnotation + "', '" + wellknown.HoldUpgradeSequenceAnnotation + "'].filter(a, a in p.?metadata.?annotations.orValue({})).join(' and ')"

// celTopologyVersion returns the topology version with its "v" prefix, or empty if it is invalid.
func celTopologyVersion(cluster string) string {
	return "[string(" + cluster + ".?spec.?topology.?version.orValue(''))].map(v, " + celVersion("(v.startsWith('v') ? v : 'v' + v)") + ")[0]"
}

// celVersion returns text if it is a "v" and a strict semantic version with 32-bit numbers, and else empty.
func celVersion(text string) string {
	return fmt.Sprintf("[%s].map(t, t.startsWith('v') && size(t) <= %d && isSemver(t.substring(1)) && "+
		"[semver(t.substring(1))].all(s, [s.major(), s.minor(), s.patch()].all(n, n >= 0 && n <= 2147483647)) ? t : '')[0]", text, maxVersionLength)
}

// celMinor encodes a version as major * 2^32 + minor, or -1 if it is empty. A difference of two such
// numbers counts minors, or exceeds 2147483647 if the majors differ.
func celMinor(v string) string {
	return "[" + v + "].map(v, v == '' ? -1 : semver(v.substring(1)).major() * 4294967296 + semver(v.substring(1)).minor())[0]"
}

// celStatusVersions lists the versions in the Cluster's status for "controlPlane" or "workers".
func celStatusVersions(part string) string {
	return "(variables.updates ? oldObject.?status.?" + part + ".?versions.orValue([]) : []).map(r, string(r.?version.orValue(''))).map(v, " + celVersion("v") + ")"
}

// celComparisons lists how the new pin (p[0].pin) compares with the old pin (p[1]), then with each
// ceiling. Cluster API's draft implementation of pins ignores pre-releases and builds for the ceilings.
func celComparisons(profile Profile) string {
	pin := "string(p[0].pin)"
	v := "v"
	if profile == DraftImpl {
		core := func(v string) string { return "(i == 0 ? " + v + " : " + v + ".find('^v[0-9]+[.][0-9]+[.][0-9]+'))" }
		pin = core(pin)
		v = core(v)
	}
	return fmt.Sprintf("([string(p[1])] + variables.ceilings).transformList(i, v, [[%s, %s]].map(o, %s)[0])", pin, v, celCompare)
}

// celCompare compares o[0] with o[1], and gives '<', '=', '>', or '?' for no order. Build identifiers
// break ties: numbers compare by value and sort before text, two texts have no order, and a prefix is
// lower. Each identifier is turned into a string that sorts in that order.
const celCompare = "o[0] == '' || o[1] == '' ? '' : o[0] == o[1] ? '=' : " +
	"[semver(o[0].substring(1)).compareTo(semver(o[1].substring(1)))].map(c, c < 0 ? '<' : c > 0 ? '>' : " +
	"[o.map(x, x.contains('+') ? x.substring(x.indexOf('+') + 1).split('.').map(id, " +
	"id.matches('^[0-9]+$') ? [id.find('[1-9][0-9]*$')].map(n, string(1000 + size(n)) + n)[0] : 'x' + id) : [])].map(b, " +
	"[b[0].transformList(i, id, i < size(b[1]) && id != b[1][i], [id, b[1][i]])].map(d, " +
	"size(d) == 0 ? (size(b[0]) < size(b[1]) ? '<' : size(b[0]) > size(b[1]) ? '>' : '=') : " +
	"d[0].all(id, id.startsWith('x')) ? '?' : d[0][0] < d[0][1] ? '<' : '>')[0])[0])[0]"

// celUnsettled lists the signs of an unfinished upgrade on the Cluster itself. A policy cannot see the
// pools' objects, so it also reads the TopologyReconciled condition.
var celUnsettled = "!variables.updates ? [] : ([" +
	"'" + afterClusterUpgrade + "' in " + celHooks + ".split(',') ? 'the hook " + afterClusterUpgrade + " is pending' : '', " +
	"[object, oldObject].exists(o, '" + stepAnnotation + "' in o.?metadata.?annotations.orValue({})) ? 'an upgrade is in progress' : '', " +
	"size(oldObject.?status.?controlPlane.?upgradePlan.orValue([])) > 0 ? 'the control plane has steps left' : '', " +
	"size(oldObject.?status.?workers.?upgradePlan.orValue([])) > 0 ? 'the workers have steps left' : ''" +
	"] + " + celStatusVersions("controlPlane") + ".map(v, " + celOlder + ", 'the control plane still runs ' + v) + " +
	"(variables.persisted.all(id, variables.persisted[id] == '') ? " + celStatusVersions("workers") + ".map(v, " + celOlder + ", 'workers still run ' + v) : []) + " +
	"oldObject.?status.?conditions.orValue([]).map(c, c.type == 'TopologyReconciled' && c.status == 'False' && c.reason.matches('" + unsettledReasons.String() + "'), " +
	"'the topology is not reconciled (' + string(c.reason) + ')')).filter(s, s != '')"

const celOlder = "v != '' && variables.from != '' && semver(v.substring(1)).isLessThan(semver(variables.from.substring(1)))"

// celHooks falls back to the old annotation, because a write without it does not complete the hook.
const celHooks = "string(object.?metadata.?annotations[?'" + hooksAnnotation + "'].orValue(oldObject.?metadata.?annotations[?'" + hooksAnnotation + "'].orValue('')))"

// celForEachPinnedPool returns a CEL expression that lists a message for each pool that meets the condition.
func celForEachPinnedPool(condition, sentence string) string {
	return "variables.pools.map(p, " + condition + ", string(p.id) + ': ' + " + sentence + ")"
}

// celTooFar is true if a worker has another major than the control plane, or is too many minors behind.
func celTooFar(controlPlane, worker string) string {
	return fmt.Sprintf("%[1]s - %[2]s > %[3]d || %[2]s - %[1]s > 2147483647", controlPlane, worker, version.MaxSkew)
}

// celLeftBehind is true if the new topology version is too far above the pool's lowest version, within
// one major.
var celLeftBehind = fmt.Sprintf("(variables.to != '' && variables.from != '' && variables.to != variables.from && (p.pin != '' || p.old != '') && "+
	"variables.toMinor - p.lowest > %d && variables.toMinor - p.lowest <= 2147483647)", version.MaxSkew)

// celSkewed is true if versions that coexist during the change are too far apart.
var celSkewed = "(p.pin != '' && (" +
	"(variables.to != '' && variables.fromMinor - variables.toMinor <= 2147483647 && (" + celTooFar("variables.toMinor", "p.minor") + ")) || " +
	"(variables.from != '' && (" + celTooFar("variables.fromMinor", "p.minor") + ")) || " +
	"(variables.to != '' && p.old != '' && (" + celTooFar("variables.toMinor", "p.oldMinor") + " || (p.oldMinor > variables.toMinor && !p.above)))))"

// Enforced lists the rules that an admission policy can enforce, with their CEL for the profile (a
// version of Cluster API's rules for pins). There are none for Released, in which pins do not exist.
func Enforced(profile Profile) []model.Meta {
	if profile == Released {
		return nil
	}

	var out []model.Meta
	for _, m := range model.Metas(Rules()) {
		if profile == DraftImpl {
			m.CEL = celForDraftProfile(m)
		}
		if m.CEL != "" {
			out = append(out, m)
		}
	}
	return out
}
