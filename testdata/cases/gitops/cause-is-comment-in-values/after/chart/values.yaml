other: bb
script: |
  echo one
  echo two
  # new
  echo four
