// Package ruleid has the ids of rules in public packages that other packages need too. A constant beside the
// rule would become part of the public API.
package ruleid

// TooMany is the rule of --max-machines.
const TooMany = "rollout/too-many"
