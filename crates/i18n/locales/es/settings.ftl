### Reloading settings and rotating identity keys.
