package drain

import (
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
)

var (
	inPlace   = planned(Plan{Outcome: Updated, Drainer: Drainer{Kubectl: true}})
	noSurge   = planned(Plan{})
	local     = volumes(corev1.LabelHostname, "a1", "a2", "a3")
	pinned    = selecting(corev1.LabelHostname, "a1")
	onPool    = selecting("pool", "a")
	skipLabel = labelled(clusterv1.PodDrainLabel, "skip")
	waitLabel = labelled(clusterv1.PodDrainLabel, "wait-completed")
)

func keeping(nodes int) edit { return planned(Plan{Outcome: Removed, KeptNodes: nodes}) }

func rule(behavior clusterv1.MachineDrainRuleDrainBehavior) edit {
	return func(s *scene) {
		s.plan.Rules = make([]clusterv1.MachineDrainRule, 1)
		s.plan.Rules[0].Spec.Drain.Behavior = behavior
	}
}

func cloudNativePG(s *scene) {
	labelled("cnpg.io/cluster", "db")(s)
	guardsFirst("cnpg.io/instanceRole", "primary")(s)
}

func karpenter(s *scene) { s.nodes[3].Labels["karpenter.sh/nodepool"] = "default" }

func strimzi(s *scene) { s.budget.Labels = map[string]string{"strimzi.io/kind": "Kafka"} }

func TestDrainsThatFinish(t *testing.T) {
	for name, s := range map[string]*scene{
		"budget allows one":             newScene("a1 a2 a3", 2),
		"other pool":                    newScene("b1", 1),
		"DaemonSet":                     newScene("a1", 1, ownedBy("DaemonSet"), with(&appsv1.DaemonSet{ObjectMeta: named("db")})),
		"mirror pod":                    newScene("a1", 1, mirrored),
		"skipped by label":              newScene("a1", 1, skipLabel),
		"skipped by rule":               newScene("a1", 1, rule("Skip")),
		"finished pod":                  newScene("a1!", 1, lastFailed, secondBudget(selectsDB())),
		"AlwaysAllow":                   newScene("a1! a2!", 1, alwaysAllow),
		"unready beside enough healthy": newScene("a1! b1", 1),
		"surge takes the Pending pod":   newScene("a1 a2 a3 -", 3, repelling, onPool),
		"no surge, one pod a Node":      newScene("a1 a2 a3", 2, repelling, onPool, noSurge),
		"no surge, room elsewhere":      newScene("a1 a1", 1, noSurge),
		"budget without a selector":     newScene("a1 a2", 1, secondBudget(nil)),
		"zonal volumes":                 newScene("a1 a2 a3", 2, volumes("zone", "1", "2", "3")),
		"local volumes in place":        newScene("a1 a2 a3", 2, local, inPlace),
		"local volumes, no budget":      newScene("a1 a2 a3", 0, local, noBudget),
		"one lost pod is spared":        newScene("a1 b1", 1, ownerless),
		"scale-down loses one":          newScene("a1 a2 a3", 2, local, keeping(2)),
		"unreachable Node":              newScene("a1", 0, finalized, deleted, firstNode(corev1.ConditionUnknown)),
		"finalizer of a running pod":    newScene("a1", 0, finalized),
		"tolerant pod repels its heir":  newScene("a1", 0, tolerant, repelling),
		"new pool":                      newScene("a1 a2 a3", 2, onPool, repelling, keeping(0), adding(Addition{Count: 2})),
		"unknown zone":                  newScene("a2 a2", 1, volumes("zone", "2", "2"), replacedBy(NodeEdit{Zones: []string{""}})),
		"unknown label":                 newScene("a1 a2", 1, onPool, replacedBy(NodeEdit{UnknownLabels: []string{"pool"}})),
		"old Nodes tainted by hand":     newScene("a1 a2 a3", 2, onPool, retired),
		"startup taint":                 newScene("a1 a2", 1, onPool, newTaint("node.cilium.io/agent-not-ready")),
		"autoscaler's startup taint":    newScene("a1 a2", 1, onPool, newTaint("ignore-taint.cluster-autoscaler.kubernetes.io/cni")),
		"enough Nodes stay":             newScene("a1 a2 a3", 2, onPool, repelling, keeping(2)),
		"spread honors the cordon":      newScene(fourEach, 11, onPool, hostSpread(corev1.NodeInclusionPolicyHonor)),
		"just deleted":                  newScene("a1", 0, deleted, readAfter(time.Minute)),
		"in place awaits nothing":       newScene("a1", 0, waitLabel, tolerant, pinned, inPlace),
		"healthy Rook":                  newScene("a1 a2 a3", 2, budgetOf("CephCluster", "rook-ceph-osd")),
		"Strimzi allows one":            newScene("a1 a2 a3", 2, strimzi),
	} {
		assert.Equal(t, Result{}, s.forecast(), name)
	}
}

func TestObstacles(t *testing.T) {
	cleaner := with(&corev1.Pod{ObjectMeta: metav1.ObjectMeta{Name: "cleaner", Labels: map[string]string{"app": "strimzi-drain-cleaner"}}})
	chartCleaner := with(&corev1.Pod{ObjectMeta: metav1.ObjectMeta{Name: "cleaner", Labels: map[string]string{"app.kubernetes.io/name": "strimzi-drain-cleaner"}}})
	eck := budgetOf("Elasticsearch", "logs-es-default")
	oneMaster := func(s *scene) { s.pods[0].Labels["elasticsearch.k8s.elastic.co/node-master"] = "true" }
	launcher := labelled("kubevirt.io", "virt-launcher")

	for name, test := range map[string]struct {
		scene   *scene
		cause   Cause
		outlook Outlook
		says    string
	}{
		"one replica":              {newScene("a1", 1), BudgetNeedsAll, Blocked, "requires 1 available pod, and ReplicaSet db has only 1"},
		"beside a failed pod":      {newScene("a1 a2!", 1, lastFailed), BudgetNeedsAll, Blocked, "only 1"},
		"Job":                      {newScene("a1", 1, ownedBy("Job")), BudgetNeedsAll, AtRisk, "Job db"},
		"workflow":                 {newScene("a1", 9999, ownedBy("Workflow")), BudgetNeedsAll, AtRisk, "Workflow db"},
		"beside a deleted pod":     {newScene("a1 b1!", 1, lastDeleted), BudgetNeedsAll, Blocked, "only 1"},
		"orphan of a DaemonSet":    {newScene("a1", 1, ownedBy("DaemonSet"), with(&appsv1.DaemonSet{})), BudgetNeedsAll, Blocked, "selects only 1"},
		"timeout":                  {newScene("a1", 1, planned(Plan{Timeout: time.Minute})), BudgetNeedsAll, TimesOut, "apps/db"},
		"may not roll":             {newScene("a1", 1, planned(Plan{Tentative: true})), BudgetNeedsAll, AtRisk, "apps/db"},
		"machine may stay":         {newScene("a1 a2", 2, keeping(2)), BudgetNeedsAll, DependsOnMachine, "apps/db"},
		"one of them must go":      {newScene("a1 a2", 2, keeping(1)), BudgetNeedsAll, Blocked, "apps/db"},
		"in place skips nothing":   {newScene("a1", 1, skipLabel, inPlace, rule("Skip")), BudgetNeedsAll, Blocked, "apps/db"},
		"empty selector":           {newScene("a1 a2", 1, secondBudget(&metav1.LabelSelector{})), BudgetsOverlap, Blocked, "apps/db and apps/other"},
		"uncounted pods":           {newScene("a1", 0, ownerless, uncounted), BudgetCountsNone, Blocked, "without a controller"},
		"SyncFailed":               {newScene("a1", 0, uncounted, failsToSync), BudgetNotSynced, AtRisk, "SyncFailed"},
		"old status":               {newScene("a1", 1, func(s *scene) { s.budget.Generation = 2 }), BudgetNotSynced, AtRisk, "an outdated status"},
		"unready elsewhere":        {newScene("a1 b1!", 1), BudgetUsedUp, AtRisk, "db-1 is not ready"},
		"unready, none desired":    {newScene("a1!", 0), BudgetUsedUp, AtRisk, "db-0 is not ready"},
		"Pending, no surge":        {newScene("a1 a2 a3 -", 3, repelling, onPool, noSurge), BudgetUsedUp, AtRisk, "db-3 is Pending"},
		"Pending despite room":     {newScene("a1 -", 1), BudgetUsedUp, AtRisk, "db-1 is Pending"},
		"ownerless":                {newScene("a1 a2 b1", 2, ownerless, inPlace), PodsLost, Blocked, "allows only 1 pod to be unavailable, but 2 pods would be unable"},
		"local volumes":            {newScene("a1 a2 a3", 2, local), PodsLost, Blocked, "volume disk-db"},
		"driver's own label":       {newScene("a1 a2", 1, volumes("csi/node", "a1", "a2")), PodsLost, Blocked, "volume disk-db"},
		"hosts may rejoin":         {newScene("a1 a2 a3", 2, local, bareMetal), NoRoom, AtRisk, "unless the Node's host"},
		"hosts get new names":      {newScene("a1 a2 a3", 2, local, bareMetal, namedAfterMachines), PodsLost, Blocked, "volume disk-db"},
		"hosts are removed":        {newScene("a1 a2 a3", 2, local, bareMetal, keeping(0)), PodsLost, Blocked, "volume disk-db"},
		"order decides":            {newScene("a1 a2", 1, volumes("csi/node", "a1")), NoRoom, AtRisk, "db-0"},
		"new zone":                 {newScene("a2 a2", 1, volumes("zone", "2", "2"), replacedBy(NodeEdit{Zones: []string{"4"}})), PodsLost, Blocked, "in 2, where no Node is left"},
		"new zone before rivals":   {newScene("a1 a2 a3", 2, repelling, volumes("pool", "a", "a", "a"), replacedBy(NodeEdit{AbsentLabels: []string{"pool"}})), PodsLost, Blocked, "has its volume"},
		"new taint":                {newScene("a1 a2", 1, onPool, newTaint("gpu")), PodsLost, Blocked, "the taint gpu:NoSchedule"},
		"new pool is too small":    {newScene("a1 a2 a3", 2, onPool, repelling, keeping(0), adding(Addition{Count: 1})), PodsLost, Blocked, "anti-affinity"},
		"new pool lacks the disks": {newScene("a1 a2", 1, volumes("csi/node", "a1", "a2"), adding(Addition{Count: 3})), PodsLost, Blocked, "volume disk-db"},
		"autoscaler may help":      {newScene("a1 a2", 1, onPool, keeping(0), adding(Addition{Autoscaled: true})), NoRoom, AtRisk, "selects none"},
		"Karpenter may help":       {newScene("a1 a2", 1, onPool, keeping(0), karpenter), NoRoom, AtRisk, "selects none"},
		"Karpenter has no disks":   {newScene("a1 a2 a3", 2, local, karpenter), PodsLost, Blocked, "volume disk-db"},
		"rolls and shrinks":        {newScene("a1 a2 a3", 2, onPool, repelling, planned(Plan{Surge: 1, Growth: -2})), PodsLost, Blocked, "anti-affinity"},
		"strict spread":            {newScene(fourEach, 11, onPool, hostSpread(corev1.NodeInclusionPolicyIgnore)), NoRoom, AtRisk, "counts cordoned"},
		"pods want each other":     {newScene("a1 a1", 1, attracting), NoRoom, AtRisk, "pod affinity"},
		"avoided by another pod":   {newScene("a1 a2", 1, keeping(0), avoidedOn("b1")), NoRoom, AtRisk, "anti-affinity"},
		"pod may return":           {newScene("a1", 0, tolerant), PodReturns, AtRisk, "emptied Node"},
		"overdue pod":              {newScene("a1", 0, deleted, readAfter(time.Hour)), PodOverdue, AtRisk, "db-0 is still terminating"},
		"volume is not attached":   {newScene("a1", 1, volumes("zone", "1"), planned(Plan{Timeout: time.Minute, AwaitsVolumes: true})), BudgetNeedsAll, TimesOut, "apps/db"},
		"scale-down loses two":     {newScene("a1 a2 a3", 2, local, keeping(1)), PodsLost, Blocked, "2 pods would be unable"},
		"pinned pods":              {newScene("a1 a1", 1, pinned), PodsLost, Blocked, "selects none"},
		"only Node of a zone":      {newScene("a2 a2", 1, selecting("zone", "2"), noSurge), NoRoom, AtRisk, "selects none"},
		"deleted pool":             {newScene("a1 a2", 1, onPool, keeping(0)), PodsLost, Blocked, "selects none"},
		"too few Nodes stay":       {newScene("a1 a2 a3", 2, onPool, repelling, keeping(1)), PodsLost, Blocked, "anti-affinity"},
		"awaited by label":         {newScene("a1 a2", 0, waitLabel), PodAwaited, Blocked, "never completes"},
		"awaited Job":              {newScene("a1", 0, rule("WaitCompleted"), ownedBy("Job")), PodAwaited, AtRisk, "MachineDrainRule"},
		"finalizer":                {newScene("a1 a2", 0, finalized, deleted), Finalizer, AtRisk, "example.com/keep"},
		"Node not ready":           {newScene("a1", 0, firstNode(corev1.ConditionFalse)), NodeNotReady, AtRisk, "Node a1"},
		"pod returns":              {newScene("a1", 0, tolerant, pinned), PodReturns, AtRisk, "only Node a1"},

		"CloudNativePG":          {newScene("a1 a2", 1, cloudNativePG), HeldByOperator, AtRisk, "switches over"},
		"CloudNativePG, alone":   {newScene("a1", 1, cloudNativePG), HeldByOperator, Blocked, "only one instance"},
		"CloudNativePG, unready": {newScene("a1 a2!", 1, cloudNativePG), HeldByOperator, Blocked, "no ready replica"},
		"Longhorn":               {newScene("a1", 1, guardsFirst("longhorn.io/component", "instance-manager")), HeldByOperator, AtRisk, "Longhorn"},
		"Zalando":                {newScene("a1", 1, guardsFirst("spilo-role", "master")), HeldByOperator, AtRisk, "Zalando"},
		"Strimzi":                {newScene("a1 a2", 2, strimzi, cleaner), HeldByOperator, AtRisk, "restarts"},
		"Strimzi, Helm chart":    {newScene("a1 a2", 2, strimzi, chartCleaner), HeldByOperator, AtRisk, "restarts"},
		"Strimzi, no cleaner":    {newScene("a1 a2", 2, strimzi), HeldByOperator, Blocked, "no Drain Cleaner"},
		"Strimzi, unready":       {newScene("a1 a2!", 1, strimzi), BudgetUsedUp, AtRisk, "db-1"},
		"Rook":                   {newScene("a1", 1, budgetOf("CephCluster", "rook-ceph-osd-zone-a")), HeldByOperator, AtRisk, "Ceph"},
		"Rook's monitors":        {newScene("a1 a2 a3", 2, local, budgetOf("", "rook-ceph-mon-pdb")), NoRoom, AtRisk, "mon-pdb"},
		"KubeVirt":               {newScene("a1 a2", 0, launcher, noBudget), HeldByOperator, AtRisk, "webhook"},
		"KubeVirt's budget":      {newScene("a1", 1, launcher, budgetOf("VirtualMachineInstance", "kubevirt-disruption-budget-x")), HeldByOperator, AtRisk, "budget-x"},
		"ECK":                    {newScene("a1 a2", 2, eck), HeldByOperator, AtRisk, "green"},
		"ECK, one master":        {newScene("a1 a2", 2, eck, oneMaster), HeldByOperator, Blocked, "only one master"},
	} {
		t.Run(name, func(t *testing.T) {
			obstacles := test.scene.forecast().Obstacles
			require.Len(t, obstacles, 1)
			assert.Equal(t, test.cause, obstacles[0].Cause)
			assert.Equal(t, test.outlook, obstacles[0].Outlook)
			assert.Contains(t, obstacles[0].Reason, test.says)
			assert.NotEmpty(t, obstacles[0].Fix)
		})
	}
}

func TestAwaitedPodThatHasFinished(t *testing.T) {
	s := newScene("a1", 0, rule("WaitCompleted"), ownedBy("Job"), lastFailed)
	obstacles := s.forecast().Obstacles
	require.Len(t, obstacles, 1)
	assert.Contains(t, obstacles[0].Reason, "until the finished pod")

	s.plan.SkipsCompletedPods = true
	assert.Empty(t, s.forecast().Obstacles, "from Cluster API v1.15 on")
}

func TestPoolsShareABudget(t *testing.T) {
	c := newScene("a1 b1", 1, ownerless).cluster()
	for _, result := range Forecast(c, Change{Plans: []Plan{{Nodes: c.Nodes[:3]}, {Nodes: c.Nodes[3:]}}}) {
		require.Len(t, result.Obstacles, 1)
		assert.Equal(t, Blocked, result.Obstacles[0].Outlook)
	}
}

func TestMissingInput(t *testing.T) {
	for says, s := range map[string]*scene{
		"lacks Pods":                        newScene("", 0),
		"lacks DaemonSets":                  newScene("a1", 1, ownedBy("DaemonSet")),
		"lacks PersistentVolumes":           newScene("a1 a2 a3", 1, local, func(s *scene) { s.others = nil }),
		"PersistentVolume of pod apps/db-0": newScene("a1 a2 a3", 1, local, func(s *scene) { s.others = s.others[1:] }),
		"Namespace of pod":                  newScene("a1", 1, func(s *scene) { s.pods[0].Namespace = "other" }),
		"spec.drain.behavior":               newScene("a1", 1, rule("Sometimes")),
	} {
		result := s.forecast()
		require.NotNil(t, result.Unavailable, says)
		assert.Contains(t, result.Unavailable.Because, says)
		assert.Empty(t, result.Obstacles)
	}
}

func TestNowPredictsNothing(t *testing.T) {
	c := newScene("a1 a2 a3", 2, local).cluster()
	assert.Empty(t, CurrentObstacles(c, c.Node("a1"), Drainer{}).Obstacles)

	c = newScene("- a2 a3", 2, volumes(corev1.LabelHostname, "gone", "a2", "a3")).cluster()
	obstacles := CurrentObstacles(c, c.Node("a2"), Drainer{}).Obstacles
	require.Len(t, obstacles, 1)
	assert.Equal(t, "PodDisruptionBudget apps/db allows no more evictions, because pod db-0 is Pending (no Node is left for its volume disk-db-0)", obstacles[0].Reason)
}
