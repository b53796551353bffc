// Package mask decides which values are secret, by key name and by content. Every
// command and output format uses it.
//
// A value passes three stages on its way into a report:
//
//  1. A rule asks IsPrintable, IsSecretValue, IsSecretKey or ContainsSecret before it shows the value.
//     They prefer a false alarm to a leak. Replace and Objects clean the messages of libraries.
//  2. Secrets holds the secret values of the whole input, and hides their copies. Message
//     hides the credentials in the free text of another program, and Report those in ours.
//  3. Text hides what its shape gives away, in the finished output.
//
// In free text, a value's context matters more than its appearance. A name has a class (names.go),
// and some syntax joins a value to it (mention.go). The more certain these two are, the less the
// appearance counts: password=x is always hidden, "token x" only if x is not a word or name.
// command.go and data_patterns.go list the contexts without a name, and percent.go decodes
// percent-encoding.
// Prefer a rule about the document's structure (structure.go) to another pattern.
//
// # What is recognised
//
// A secret is recognised by:
//
//   - name: fields, Helm values and variables such as password, apiToken, registryAuth, bindpw or
//     sshKey; Azure protectedSettings.
//   - an adjacent name: "{name: DB_PASS, value: ...}", "{flag: --password, value: ...}", the path of a
//     patch. In a variable, any field that names a credential hides the values beside it.
//   - its place in a text, such as a message, or a command that is written as a list: secret_id=,
//     LUKS_KEY=, "token": , "X-Api-Key: ", <password>, signed URLs, user:password@host, "--creds
//     user:password", "-u user -p password", "echo ... | docker login", "openssl enc -k"; also
//     percent-encoded, as in password%3D.
//   - address: the path of a webhook of Slack, Discord, Teams, Zapier, Telegram, Mattermost or
//     Rocket.Chat.
//   - location: commands, scripts and file contents; the data of a ConfigMap, but not a small number,
//     a version, an address, a path, a word of up to 5 characters, or one under the key of a known setting;
//     a topology variable that a ClusterClass patches into them, unless it is a
//     version, a small number, or an ordinary value that also sets another field.
//   - looks: in a message that quotes a command of any program: a run of 8 letters and digits in both
//     cases, or of 16 in one, and words such as Harbour_2026!. Digests, UUIDs and the ids of AWS
//     resources stay.
//   - content: PEM private keys, kubeconfigs, bootstrap tokens, JSON web tokens and URLs with
//     credentials, also inside base64, gzip and data URLs.
//   - prefix: in a message or a snapshot: the tokens of GitHub, GitLab, Slack, OpenShift, Vault and
//     Tailscale, and the keys of age.
//
// Where the place leaves no doubt, the value may be anything, even a plain word. Where a name or a
// sentence could follow, only a UUID, a long number, or a word that looks generated or chosen is
// hidden:
//
//   - "role_id=nodes secret_id=sunshine" is shown as "role_id=nodes secret_id=REDACTED".
//   - "token 6f1c2a9e-41d7-4b0a-93c5-7de20b8a51f4 expired" is shown as "token REDACTED expired".
//   - "token expired", secret "pull-secret" not found and a UID stay.
//
// # What a snapshot keeps
//
// Of the values that reports hide, a snapshot keeps:
//
//   - one line of plain words and numbers, such as "format: ignition", unless it is a recognised
//     secret, a variable of the environment, or the value of a flag that Kubernetes does not have.
//   - the templates of a ClusterClass, unless they hold a recognised value.
//   - of a Talos patch, a KubeletConfiguration patch or a k3s or RKE2 drop-in: names of flags, feature
//     gates, admission plugins, node labels, the cloud provider, image versions, and values that are
//     judged, such as numbers and policies, unless they hold a recognised value, or the file is
//     encoded.
package mask
