template: small
