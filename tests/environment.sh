# shellcheck shell=bash
# Where the suites find what is not in the repository. Source it from the repository's root.
export PATH=$PWD/target/tools/bin:$PATH # filled by tests/install.sh
export TEST_SHARED_DATA=${TEST_SHARED_DATA:-$PWD/../shared/data}
export TEST_RELEASES=${TEST_RELEASES:-$PWD/../shared/released}
