// Package controllers holds `check` and `explain` to the controllers of Cluster
// API: the real reconcilers and webhooks work on a real API server, machines are
// played, and what becomes of them is compared with what the plugin says.
//
// Reconcilers are called one after the other, each reading the API server itself,
// until a whole round changes nothing. So no test waits or depends on time.
package controllers
