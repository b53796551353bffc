unrelated: [x]
