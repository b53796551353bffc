pool: {join: one}
