package mask

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
)

func inVariable(value string) string {
	return "{kind: Cluster, spec: {topology: {variables: [{name: agent, value: " + value + "}]}}}"
}

func TestListIsHiddenLikeItsJoinedCommand(t *testing.T) {
	const secret = "maple-orbit41"
	for _, command := range []string{
		"vault login X", "vault operator unseal X", "pro attach X", "htpasswd -b /etc/users robot X", "wpa_passphrase office X",
		"k3s agent -t X", "net ads join -U admin%X", "mysql -pX", "env DB_PASSWORD=X run", "agent --token=X",
		"htpasswd -bc users robot X", "htpasswd -nb robot X",
	} {
		command = strings.Replace(command, "X", secret, 1)
		assert.NotContains(t, Message(command), secret)

		program, arguments, _ := strings.Cut(strings.ReplaceAll(command, " ", ", "), ", ")
		for _, form := range []string{
			"[" + program + ", " + arguments + "]",
			"{command: [" + program + "], args: [" + arguments + "]}",
			"[sh, -c, '" + command + "']",
		} {
			assert.True(t, collected(t, inVariable(form)).Hides(secret), form)
		}
	}
}

func TestValuesBesideTheNameOfACredential(t *testing.T) {
	for document, hidden := range map[string]bool{
		inVariable("{flag: --password, value: orbit-41}"):              true,
		inVariable("{header: X-Api-Key, values: [orbit-41]}"):          true,
		inVariable("[{env: DB_PASS, text: orbit-41}]"):                 true,
		inVariable("{prompt: 'Enter password:', answer: orbit-41}"):    true,
		inVariable("{param: client_secret, in: {prod: orbit-41}}"):     true,
		inVariable("{path: /etc/agent/token, content: orbit-41}"):      true,
		inVariable("{env: DB_PASS, from: {name: orbit-41}}"):           false,
		inVariable("{flag: --region, value: orbit-41}"):                false,
		inVariable("{flag: --token-file, value: orbit-41}"):            false,
		inVariable("{name: orbit-41, key: password}"):                  false,
		inVariable("{secretName: registry-token, zone: orbit-41}"):     false,
		inVariable("{tier: basic, size: orbit-41}"):                    false,
		inVariable("[zone-a, orbit-41]"):                               false,
		"{kind: Pool, spec: {header: Authorization, value: orbit-41}}": true,
		"{kind: Pool, spec: {method: token, image: orbit-41}}":         false,
	} {
		assert.Equal(t, hidden, collected(t, document).Hides("orbit-41"), document)
	}
}

func TestFilesOfAConfigMap(t *testing.T) {
	for _, c := range []struct {
		path, text string
		hidden     bool
	}{
		{"data/snmpd", "rocommunity sunshine", true},
		{"data/users", "robot\nsunshine\n", true},
		{"data/.pgpass", "db:5432:kine:kine:sunshine", true},
		{"data/pgpass", "db:5432:kine:kine:sunshine", true},
		{"data/community", "sunshine", true},
		{"data/config", "sunshine", true},
		{"data/agent.yaml/enroll", "sunshine", true},
		{"data/clusterDNS", "10.96.0.10", false},
		{"data/AWS_REGION", "eu-west-1", false},
		{"data/reserved", "1024Mi", false},
		{"binaryData/blob", "c3Vuc2hpbmU=", true},
		{"data/maxPods", "110", false},
		{"data/VIP", "10.0.0.1", false},
		{"data/pods", "fd00:10::/56", false},
		{"data/api", "10.0.0.1:6443", false},
		{"data/ntp", "0.pool.ntp.org", false},
		{"data/disk", "/dev/nvme0n1", false},
		{"data/grace", "1h10m0s", false},
		{"data/mirror", "https://mirror.example.com", false},
		{"data/config/kernelArguments/0", "isolcpus=0-3,8-11", false},
		{"data/config/systemReserved/memory", "1.25Gi", false},
		{"data/config/allowedUnsafeSysctls/0", "net.core.somaxconn", false},
		{"data/config/kernelArguments/0", "enroll=sunshine", true},
		{"data/config/peers/0", "sunshine", true},
		{"data/env", "password=1234", true},
		{"data/ping", "https://example.com/sunshine", true},
		{"data/words", "maple.orbit.sunshine", true},
		{"data/code", "123-456-789", true},
		{"data/blob", "/c3Vuc2hp/bmU", true},
		{"data/log.level", "debug", false},
		{"data/image", "registry.example.com/pause:3.10", false},
		{"data/sandbox", "registry.k8s.io/pause:3.10", false},
		{"data/proxy", "nginx:1.27-alpine", false},
		{"data/agent", "mirror.local:5000/team/agent@sha256:" + strings.Repeat("0a", 32), false},
		{"data/login", "robot:sunshine", true},
		{"data/login", "robot:4821", true},
		{"data/login", "example.com/robot:sunshine", true},
		{"data/hook", "hooks.example.com/services/sunshine", true},
		{"data/kubelet.yaml/cgroupDriver", "systemd", false},
		{"metadata/annotations/note", "two words", false},
	} {
		assert.Equal(t, c.hidden, Field{Kind: "ConfigMap", Path: strings.Split(c.path, "/"), Text: c.text}.Hidden(), c.path)
	}
}
