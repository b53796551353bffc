// Package check holds the report of `check`, computes its overall verdict, and writes it as text.
//
// `check` compares a change with its base, which is a git revision, a set of files or a live cluster. It
// says for each pool of machines whether the change replaces them. With a limit such as --no-rollout,
// the run is a gate: it fails on a rollout that nobody has approved.
//
// The report is built in three layers:
//
//   - [Check] holds the results: a rollout.Rollout for each pool, whether or not it rolls, the findings of
//     the rules, and a "not evaluated" note for each check that lacked input. JSON prints this.
//   - [Verdict] reduces those results to the one line with which each format for people begins.
//   - Below that line, the plan has a row for each changed pool, and the pools are listed by Cluster ([ClusterSummary]) or by cause ([Section]).
//
// Each format for people has one order: the verdict, the pools, the findings, what was not evaluated, the
// notes, and [NextSteps]. No line refers to another.
package check
