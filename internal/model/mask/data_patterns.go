package mask

import "strings"

// dataPatterns find the credentials in the files, addresses and requests that an error message quotes. Each
// row has an expression, the function that finds the credential in its group, and hints: substrings without
// which the expression need not run.
var dataPatterns = []credentialPattern{
	// In .netrc: machine git.example.com login robot password SECRET
	newPattern(`\bmachine \S+\s+login \S+\s+password `+capturedArgument, wholeArgument, "login"),
	// In cloud-init, below chpasswd and list: root:SECRET
	newPattern(`\bchpasswd:(?:\s|\\+n|expire: \w+)+list: ?[|>]?-?((?:(?:\s|\\+n)+(?:- )?[\w.-]+:[^\s\\][^\n\\]*)+)`, afterColon, "chpasswd"),

	// admin:SECRET@bmc-1.example.com, without a scheme
	newPattern(`(?:^|[\s"'=(\[,])([\w.%+-]+:[^\s"'\\/][^\s"'\\]*@[\w\[][\w.-]*:?)`, passwordBeforeHost, "@"),
	// administrator@vsphere.local:SECRET@vcenter.example.com. Unlike in git@host:org/repo@ref, no path follows.
	newPattern(`\b[\w.+-]+@[\w.-]+\.[A-Za-z]+:([^\s"'\\/]+)@[\w.-]+`, wholeGroup, "@"),
	// Parameters that are credentials only in a URL: https://example.com/a?key=SECRET
	newPattern(`(?i)(?:[?&]|\\u0026|&amp;)(?:sig|key|code|hmac)=([\w%+/=.~!*$@-]+)`, wholeGroup, "sig=", "key=", "code=", "hmac="),
	webhook,
	hostedWebhook,
	// <password>SECRET</password>, as in the SOAP requests of vSphere. JSON may have escaped it.
	newPattern(`(?i)(?:<|\\u003c|&lt;)(?:\w+:)?\w*(?:password|passwd|passphrase|secret|token|apikey)(?:\s[^<>]*)?(?:>|\\u003e|&gt;)`+
		`\s*((?:<!\[CDATA\[.*?\]\]>)|[^<\n]+?)\s*(?:</|\\u003c/|&lt;/)`, wholeGroup, "</", `\u003c/`, "&lt;/"),
	// <password>SECRET at the end of a truncated message, but not "give a <password> or a <token>".
	newPattern(`(?i)<(?:\w+:)?\w*password>([^\s<>"'@:,.;)\]][^\s<]*)$`, wholeGroup, "password>"),
	newPattern(`\b(`+vendorToken+`)`, wholeGroup,
		"ghp_", "gho_", "ghu_", "ghs_", "ghr_", "github_pat_", "glpat-", "xox", "sha256~", "hvs.", "tskey-", "age-secret-key-1"),
}

// webhookPaths precede the part of an address that lets anybody post to it.
var webhookPaths = []string{
	`hooks\.slack(?:-gov)?\.com/(?:services|workflows|triggers|commands|actions)/`,
	`discord(?:app)?\.com/api/(?:v\d+/)?webhooks/`,
	`\.office(?:365)?\.com/webhook(?:b2)?/`,
	`hooks\.zapier\.com/hooks/catch/`,
	`api\.telegram\.org/bot\d+:`,
}

// webhook allows for the escaped slashes of JSON.
var webhook = newPattern(`(?:`+strings.ReplaceAll(strings.Join(webhookPaths, "|"), "/", `\\*/`)+`)([\w@-]+(?:\\*/[\w@-]+)*)`, wholeGroup, "hook", "telegram")

// hostedWebhook is that of Mattermost or Rocket.Chat, on any host. Only its length distinguishes it.
var hostedWebhook = newPattern(`://[^\s/]+/hooks/([a-z0-9]{26}|[A-Za-z0-9]{17,24}/[A-Za-z0-9]{48})\b`, wholeGroup, "/hooks/")
