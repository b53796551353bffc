config: x
