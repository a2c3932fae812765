# shellcheck shell=bash
# The environment of the checks. Source it from the repository's root.

# Lets rustc's allocator, jemalloc, use huge pages, which saves some compile time.
if [ -d /sys/kernel/mm/transparent_hugepage ]; then
  export MALLOC_CONF=thp:always,metadata_thp:always
fi

# Where the suites find what is not in the repository.
export PATH=$PWD/target/tools/bin:$PATH # filled by tests/install.sh
export TEST_SHARED_DATA=${TEST_SHARED_DATA:-$PWD/../shared/data}
export TEST_RELEASES=${TEST_RELEASES:-$PWD/../shared/released}
