package conditions

// These methods are part of the released API, through nodepool.Condition.

// Open is the same as IsAbnormal.
func (c Condition) Open() bool { return IsAbnormal(c) }

// Fault is the same as IsFailure.
func (c Condition) Fault() bool { return IsFailure(c) }

// Generic is the same as HasGenericReason.
func (c Condition) Generic() bool { return HasGenericReason(c) }

// Goal is the same as IsReadinessType.
func (c Condition) Goal() bool { return IsReadinessType(c) }

// Activity is the same as IsActivityType.
func (c Condition) Activity() bool { return IsActivityType(c) }

// Work is the same as TracksRolloutOrScaling.
func (c Condition) Work() bool { return TracksRolloutOrScaling(c) }

// EndsPass is the same as StopsNodePoolReconcile.
func (c Condition) EndsPass() bool { return StopsNodePoolReconcile(c) }

// Words is the same as UsefulMessage.
func (c Condition) Words() string { return UsefulMessage(c) }

// Mirrors is the same as MessageQuotes.
func (c Condition) Mirrors(typ string) bool { return MessageQuotes(c, typ) }
