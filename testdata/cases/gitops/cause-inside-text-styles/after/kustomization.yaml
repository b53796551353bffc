resources: [comment.yaml, folded.yaml, shorter.yaml]
