stuckAfter: soon
