### Log levels and support bundles.
