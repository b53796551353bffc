script: x
