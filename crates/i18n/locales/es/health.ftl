### Health checks.
