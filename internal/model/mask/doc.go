// Package mask decides which values are secret, by key name and by content. Every
// command and output format uses it.
//
// A value passes three stages on its way into a report:
//
//  1. A rule asks IsPrintable, IsSecretKey or ContainsSecret before it shows the value.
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
// README.md describes what is recognised as a secret, and what a snapshot keeps.
package mask
