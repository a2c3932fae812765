name: Set up
description: Adds to the Rust image what the .ci scripts do not install themselves.
runs:
  using: composite
  steps:
    - uses: actions/setup-node@v6
      with:
        node-version: 26
    - uses: mamba-org/setup-micromamba@v2
      with:
        micromamba-binary-path: /usr/local/bin/micromamba
        init-shell: none
    - shell: bash
      run: |
        git config --global --add safe.directory "$GITHUB_WORKSPACE"
        git config --global --add safe.directory "$GITHUB_WORKSPACE/.git"
        rustup component add clippy rustfmt
        apt-get -qq update
        apt-get -qq install --no-install-recommends iproute2 python3-venv
