size: small
count: 3
