package checks

// IgnoreAnnotation is the prefix of the annotations that suppress findings.
//
// Deprecated: Use suppress.IgnoreAnnotation.
const IgnoreAnnotation = "rollout-pin.dev/ignore."
