stuckAfter: 4h
