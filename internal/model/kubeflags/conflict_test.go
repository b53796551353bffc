package kubeflags

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/kubeflags/flagtable"
)

func TestConflicts(t *testing.T) {
	arg := func(name, value string) Argument { return Argument{Name: name, Value: value} }
	gate := func(list string) Argument { return arg("feature-gates", list) }
	labels := func(list string) []Argument { return []Argument{arg("node-labels", list)} }
	cloud := func(name string, more ...Argument) []Argument { return append(more, arg("cloud-provider", name)) }
	for name, v := range map[string]struct {
		component Component
		minor     int
		arguments []Argument
		want      []string
	}{
		"the last minor with a flag": {APIServer, 32, []Argument{arg("cloud-provider", "external")}, nil},
		"the first without it":       {APIServer, 33, []Argument{arg("cloud-provider", "external")}, []string{"kube-apiserver has no flag --cloud-provider since v1.33"}},
		"another component's flag":   {Kubelet, 37, []Argument{arg("cloud-provider", "external")}, nil},
		"underscores":                {Scheduler, 26, []Argument{arg("log_dir", "/var/log")}, []string{"kube-scheduler has no flag --log-dir since v1.26"}},
		"hidden, but accepted":       {APIServer, 37, []Argument{arg("apiserver-count", "3")}, nil},
		"before the lock":            {Kubelet, 32, []Argument{gate("SidecarContainers=false")}, nil},
		"the locked value":           {Kubelet, 33, []Argument{gate("SidecarContainers=true")}, nil},
		"the other value":            {Kubelet, 33, []Argument{gate("AllBeta=true, SidecarContainers = False")}, []string{"kubelet accepts only SidecarContainers=true"}},
		"the last value wins":        {Kubelet, 33, []Argument{gate("SidecarContainers=false"), gate("SidecarContainers=true")}, nil},
		"a variable":                 {Kubelet, 33, []Argument{gate("SidecarContainers=${ON}")}, nil},
		"a gate without a value":     {Kubelet, 33, []Argument{gate("SidecarContainers")}, []string{"kubelet refuses the feature gate SidecarContainers without a value"}},
		"a value after a space":      {Kubelet, 33, []Argument{arg("max-pods 250", "")}, []string{"kubelet gets --max-pods and its value as one word"}},
		"a removed gate":             {APIServer, 32, []Argument{gate("kube:ValidatingAdmissionPolicy=true")}, []string{"kube-apiserver has no feature gate ValidatingAdmissionPolicy since v1.32"}},
		"emulation lifts only locks": {
			APIServer, 33,
			[]Argument{gate("SidecarContainers=false,ValidatingAdmissionPolicy=true"), arg("emulated-version", "1.32")},
			[]string{"kube-apiserver has no feature gate ValidatingAdmissionPolicy since v1.32"},
		},
		"kubeadm enforces no lock": {Kubeadm, 32, []Argument{gate("EtcdLearnerMode=false")}, nil},
		"kubeadm's own gate":       {Kubeadm, 33, []Argument{gate("EtcdLearnerMode=true")}, []string{"kubeadm has no feature gate EtcdLearnerMode since v1.33"}},

		"not in the table": {
			APIServer, 37,
			[]Argument{arg("vendor-flag", "1"), gate("VendorGate=true")},
			[]string{"kube-apiserver has no flag --vendor-flag", "kube-apiserver has no feature gate VendorGate"},
		},
		"before the tables":        {APIServer, 23, []Argument{arg("insecure-port", "0"), gate("TTLAfterFinished=true")}, nil},
		"a flag of the dockershim": {Kubelet, 24, []Argument{arg("network-plugin", "cni")}, []string{"kubelet has no flag --network-plugin since v1.24"}},
		"not yet":                  {APIServer, 28, []Argument{arg("authentication-config", "f")}, []string{"kube-apiserver has no flag --authentication-config before v1.29"}},
		"names from outside":       {Kubelet, 33, []Argument{arg("${FLAG}", ""), gate("${GATES:=A=true,B=true},,{{ gate }}=true")}, nil},
		"a flag of Windows":        {Kubelet, 33, []Argument{arg("windows-priorityclass", "ABOVE_NORMAL_PRIORITY_CLASS")}, nil},
		"a removed plugin":         {APIServer, 31, []Argument{arg("enable-admission-plugins", "NodeRestriction,PersistentVolumeLabel")}, []string{"kube-apiserver has no admission plugin PersistentVolumeLabel since v1.31"}},
		"also to disable it":       {APIServer, 25, []Argument{arg("disable-admission-plugins", "PodSecurityPolicy")}, []string{"kube-apiserver has no admission plugin PodSecurityPolicy since v1.25"}},
		"before its removal":       {APIServer, 30, []Argument{arg("enable-admission-plugins", "PersistentVolumeLabel")}, nil},
		"a role":                   {Kubelet, 33, labels("a=b,node-role.kubernetes.io/worker"), []string{"kubelet refuses the reserved label node-role.kubernetes.io/worker in --node-labels"}},
		"below k8s.io":             {Kubelet, 33, labels("a.k8s.io/b=${C}"), []string{"kubelet refuses the reserved label a.k8s.io/b in --node-labels"}},
		"allowed labels":           {Kubelet, 33, labels("a.node.kubernetes.io/b=c,topology.kubernetes.io/zone=a,cluster.x-k8s.io/d=,kubernetes.io"), nil},
		"labels from outside":      {Kubelet, 33, labels(`topology.kubernetes.io/${KEY}=a,b={{ c.split("/", 1) }},d=$(cat /e),f=$HOME/g`), nil},
		"a Jinja statement":        {Kubelet, 33, labels("{% if a %}b=c,kubernetes.io/role=d,e=f{% endif %}"), nil},
		"an invalid value":         {Kubelet, 33, labels("team=a/b"), []string{"kubelet refuses the value of the label team in --node-labels"}},

		"the last minor with AWS":  {Kubelet, 26, cloud("aws"), nil},
		"the first without AWS":    {ControllerManager, 27, cloud("aws"), []string{"kube-controller-manager refuses --cloud-provider=aws since v1.27"}},
		"an API server ignores it": {APIServer, 28, cloud("aws"), nil},
		"until v1.29":              {APIServer, 29, cloud("aws"), []string{"kube-apiserver refuses --cloud-provider=aws since v1.29"}},
		"and then lacks the flag":  {APIServer, 33, cloud("aws"), []string{"kube-apiserver has no flag --cloud-provider since v1.33"}},
		"disabled by default":      {Kubelet, 29, cloud("azure"), []string{"kubelet refuses --cloud-provider=azure since v1.29"}},
		"enabled again":            {Kubelet, 30, cloud("gce", gate("DisableCloudProviders=false")), nil},
		"but removed":              {Kubelet, 30, cloud("azure", gate("DisableCloudProviders=false")), []string{"kubelet refuses --cloud-provider=azure since v1.30"}},
		"never in the tree":        {Kubelet, 34, cloud("hcloud"), []string{"kubelet refuses --cloud-provider=hcloud"}},
		"the last provider wins":   {Kubelet, 34, cloud("external", arg("cloud-provider", "aws")), nil},
		"stand-ins of a build":     {Kubelet, 34, cloud("opaque0text", arg("hidden", "1"), gate("opaque0text=true"), arg("node-labels", "a=rollout-pin.dev/unavailable:b")), nil},
		"no provider":              {Kubelet, 34, cloud(""), nil},
		"a provider from outside":  {Kubelet, 34, cloud("${CLOUD}"), nil},
	} {
		var got []string
		for _, c := range Conflicts(v.component, v.arguments, v.minor) {
			got = append(got, c.String())
			assert.NotEmpty(t, c.Advice, name)
		}
		assert.Equal(t, v.want, got, name)
	}
}

func TestForms(t *testing.T) {
	for flag, values := range map[string]struct{ refused, passed []string }{
		"fail-swap-on":            {[]string{"no", "Off"}, []string{"false", "0", "", "SWAP"}},
		"max-pods":                {[]string{"1k", "110.5"}, []string{"110", "MAX_PODS", "maxpods", "${PODS}", `"110"`}},
		"sync-frequency":          {[]string{"60", "7d"}, []string{"0", "1m30s", "{{ period }}"}},
		"container-log-max-size":  {[]string{"50MB"}, []string{"50Mi", "50M"}},
		"eviction-hard":           {[]string{"memory.available=1Gi", "memory.free<1Gi", "pid.available<5%,nodefs.available<1GB"}, []string{"nodefs.available<0%,", "memory.available<LIMIT"}},
		"kube-reserved":           {[]string{"cpu=1,memory=1GB", "storage=1Gi"}, []string{"cpu=100m,pid=1000", "memory=__MEMORY__", "cpu=1 --v=2"}},
		"register-with-taints":    {[]string{"a=b", "a=b:noSchedule"}, []string{"a:NoExecute,b=c:NoSchedule", "a", "a=b:EFFECT"}},
		"tls-cipher-suites":       {[]string{"ECDHE-RSA-AES128-GCM-SHA256", "TLS_DHE_RSA_WITH_AES_128_GCM_SHA256"}, []string{"TLS_AES_128_GCM_SHA256,TLS_RSA_WITH_AES_128_CBC_SHA", "TLS_CIPHERS"}},
		"tls-min-version":         {[]string{"1.2", "TLSv1.2"}, []string{"VersionTLS13", "TLS_VERSION"}},
		"topology-manager-policy": {[]string{"single-numa"}, []string{"best-effort", "POLICY", "hidden", "opaque0text"}},
	} {
		for _, value := range values.refused {
			found := Conflicts(Kubelet, []Argument{{Name: flag, Value: value}}, 34)
			require.Len(t, found, 1, "%s=%s", flag, value)
			assert.Equal(t, "kubelet refuses the value of --"+flag, found[0].String())
			assert.Empty(t, Conflicts(Kubelet, []Argument{{Name: flag, Value: value}, {Name: flag, Value: values.passed[0]}}, 34), "the last value counts")
		}
		for _, value := range values.passed {
			assert.Empty(t, Conflicts(Kubelet, []Argument{{Name: flag, Value: value}}, 34), "%s=%s", flag, value)
		}
	}
}

func TestValuesThatAreNotJudged(t *testing.T) {
	field := OfKubeletConfiguration(map[string]any{"serializeImagePulls": "no"})
	assert.Empty(t, Conflicts(Kubelet, field, 34), "a boolean of YAML 1.1")

	size := []Argument{{Name: "container-log-max-size", Value: "50MB"}}
	assert.Empty(t, Conflicts(Kubelet, size, 23), "the dockershim ignores it")
	assert.Len(t, Conflicts(Kubelet, size, 24), 1)
}

func TestFormsAreValid(t *testing.T) {
	for name, f := range formatByFlag() {
		assert.True(t, flagtable.IsFlag(name), name)
		assert.NotEmpty(t, f.Source, name)
		assert.NotEqual(t, refusesByFormat[f.Form] == nil, len(f.OneOf) == 0, "%s needs a form or oneOf", name)
	}
}

func TestUnknownNamesGetACorrection(t *testing.T) {
	for name, want := range map[string]string{
		"audit-log-max-age": "write audit-log-maxage if you meant that",
		"--profiling":       "write it without the dashes",
		"max-pods":          "move it to the arguments of kubelet",
		"vendor-flag":       "remove it",
	} {
		found := Conflicts(APIServer, []Argument{{Name: name, Field: "here"}}, 34)
		require.Len(t, found, 1, name)
		assert.Equal(t, []string{UnknownArgumentRule, "here", want}, []string{found[0].Rule, found[0].Field, found[0].Advice})
	}
}

func TestRowsAreWithinTheCoveredMinors(t *testing.T) {
	for _, rows := range []table{flags(), gates()} {
		for k, r := range rows {
			assert.LessOrEqual(t, r.removed, Newest, "%v", k) // it may be before Oldest
			for _, minor := range []int{r.added, r.locked} {
				assert.True(t, minor == 0 || minor >= Oldest && minor <= Newest, "%v", k)
			}
			assert.True(t, r.removed == 0 || r.locked < r.removed, "%v", k)
		}
	}
}
