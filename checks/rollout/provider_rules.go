package rollout

// providerRules are about edits that replace machines without being meant to.
var providerRules = []Rule{}
