other: a
script: |
  echo one
  echo two
  echo four
