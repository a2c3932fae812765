// Shifts a file's modification time by the seconds in FAKETIME, for tests/dates.sh. Rust reads it
// with statx, which libfaketime 0.9.10 does not intercept, so a file that was just saved looks old.

#define _GNU_SOURCE
#include <stdlib.h>
#include <sys/stat.h>
#include <sys/syscall.h>
#include <unistd.h>

int statx(int directory, const char *path, int flags, unsigned int mask, struct statx *status) {
    int result = syscall(SYS_statx, directory, path, flags, mask, status);
    const char *offset = getenv("FAKETIME");
    if (result == 0 && offset != NULL) {
        status->stx_mtime.tv_sec += atoll(offset);
    }
    return result;
}

// A time that a test sets is already shifted, so subtract what statx will add.
int futimens(int file, const struct timespec times[2]) {
    const char *offset = getenv("FAKETIME");
    if (times == NULL || offset == NULL) {
        return syscall(SYS_utimensat, file, NULL, times, 0);
    }

    struct timespec real[2] = {times[0], times[1]};
    real[1].tv_sec -= atoll(offset);
    return syscall(SYS_utimensat, file, NULL, real, 0);
}
