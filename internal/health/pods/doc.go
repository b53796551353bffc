// Package pods adds to a diagnosis what only the pods and budgets of the workload cluster show.
//
// MachineDrainRules come from the files, or from the management cluster if the user may list them.
// Since rules can be missing, an obstacle counts only if the Machine's message agrees with it. An
// obstacle of another drain than the diagnosed one becomes a note.
//
// An unready or Pending pod uses up a budget. A Node's Warning Event counts only while the Node is
// unhealthy, and its machineconfiguration.openshift.io annotations say whether it is updated in place.
package pods
