package mask

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
)

func TestMessageHidesTheCredentialsOfCommands(t *testing.T) {
	for _, form := range []string{
		`kubeadm join 192.0.2.1:6443 --control-plane --certificate-key % --v=5`,
		`subscription-manager register --org 1 --activationkey=%`,
		`rhc connect -o 1 -a %`,
		`tailscale up --authkey % --ssh`,
		`tailscale up --auth-key='%'`,
		`TS_AUTHKEY=% tailscale up`,
		`curl -sf -u deploy:% https://example.com/a`,
		`curl -sfu "deploy:%" https://example.com/a`,
		`curl --user=deploy:% -U proxy:% https://example.com/a`,
		`curl "https://example.com/a?b=1&c=2" -u deploy:%`,
		`curl -H "Content-Type: text/xml; charset=utf-8" -u deploy:% https://example.com/a`,
		"curl -sf \\\n  -u deploy:% https://example.com/a",
		`curl -u %: https://example.com/a`,
		`bash -c \"curl -u \"deploy:%\" https://example.com/a\"`,
		`docker login -u robot -p % registry.example.com`,
		`az login --service-principal -u id -p=% --tenant t`,
		`oc login -p'%'`,
		`ipmitool -I lanplus -p 623 -U admin -P % power on`,
		`openssl enc -d -aes-256-cbc -k % -in a.enc`,
		`openssl aes-256-cbc -K '%' -iv 00`,
		`["openssl","enc","-d","-k","%"]`,
		`openssl enc -d -pass % -in a.enc`,
		`openssl pkcs12 -passin % -passout %`,
		`openssl dgst -sha256 -hmac % a.txt`,
		`openssl mac -macopt hexkey:% HMAC`,
		`openssl passwd -6 -salt abc %`,
		`sshpass -p % ssh -p 22 node`,
		`Command: ['kubeadm', 'join', '--certificate-key', '%', '--v=5']`,
		`["tailscale","up","--authkey","%"]`,
		`[\"curl\", \"-sf\", \"-u\", \"deploy:%\"]`,
		`["docker","login","-u","robot","-p","%"]`,
		`['ipmitool', '-U', 'admin', '-P', '%']`,
		`['sshpass', '-p', '%', 'ssh', '-p', '22']`,
		`cannot reach admin:%@bmc-1.example.com:623`,
		`dial "root:%@tcp(192.0.2.1:3306)/kine"`,
		`<Login><userName>a</userName><password>%</password></Login>`,
		`<ns:AdminPassword type="text">%</ns:AdminPassword>`,
		`\u003cpassword\u003e%\u003c/password\u003e`,
		`<Login><password>%`,
	} {
		for _, value := range []string{"Zq3c8eacf9ecee37Kx", "hunter", "p@ss/w0rd!"} {
			got := Message(strings.ReplaceAll(form, "%", value))
			assert.Equal(t, strings.ReplaceAll(form, "%", Redacted), got)
			assert.Equal(t, got, Message(got), "a second pass changes nothing")
		}
	}
}

func TestMessageKeepsTheRestOfCommands(t *testing.T) {
	for _, text := range []string{
		`pull registry.example.com/pause:3.10@sha256:abab failed, and so did pause:3.10@sha256:abab`,
		`serviceAccount:nodes@project.iam.gserviceaccount.com lacks a role`,
		`curl -sf https://example.com/a | sort -u a:b`,
		`curl -u deploy:${PASSWORD} https://example.com/a`,
		`docker login --password-stdin; mkdir -p /etc/a`,
		`login failed: ssh -p 22 root@node`,
		`openssl enc -d -kfile /etc/a -in a.enc`,
		`openssl enc -d -k "$PHRASE" | curl -k https://example.com/a`,
		`openssl req -new -key tls.key -keyout new.key`,
		`openssl passwd -6 -stdin`,
		`openssl is missing, so curl -k https://example.com/a failed`,
		`ipmitool -p 623 power status`,
		`set the flag to <user>:<password>@<host>`,
		`give a <password> or a <token>`,
	} {
		assert.Equal(t, text, Message(text))
	}
}

func TestReportHidesThePathOfAWebhook(t *testing.T) {
	for _, marked := range []string{
		`Post "https://hooks.slack.com/services/«T0/B0/fake»": timeout`,
		`{"url":"https:\/\/hooks.slack.com\/workflows\/«T0\/A0\/1\/fake»"}`,
		`https://discord.com/api/webhooks/«1/fake»?wait=true`,
		`https://example.webhook.office.com/webhookb2/«0@0/IncomingWebhook/fake/0»`,
		`https://api.telegram.org/bot1:«fake/sendMessage»`,
		`https://chat.example.com/hooks/«fakefakefakefakefakefake00»`,
	} {
		assertHidesMarked(t, marked)
	}

	for _, text := range []string{
		`https://hooks.slack.com/services/${HOOK}`,
		`https://api.slack.com/messaging/webhooks`,
		`https://example.com/hooks/before-cluster-upgrade`,
		`https://capi-webhook-service.capi-system.svc:443/mutate-cluster-x-k8s-io-v1beta2-cluster`,
	} {
		assert.Equal(t, text, Report(text))
	}
}

// The fingerprints of baselines hold the values that causes show, so only the report may hide these.
func TestCausesKeepWhatOnlyTheReportHides(t *testing.T) {
	for _, text := range []string{"https://hooks.slack.com/services/T0/B0/fake", "password%3Dfake"} {
		assert.True(t, IsPrintable("spec.notify", text), text)
		assert.True(t, Field{Path: []string{"spec", "notify"}, Text: text}.Private(), text)
	}
}
