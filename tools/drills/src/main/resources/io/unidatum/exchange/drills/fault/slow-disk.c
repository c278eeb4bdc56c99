/*
 * The disk of one process, to be slowed down by a drill without touching the machine's: LD_PRELOAD. The file that
 * SLOW_DISK names begins with three numbers of eight bytes: the delays in nanoseconds of each write, of each byte
 * written, and of each flush. Only writes to a position count, which are those of the archive: log, journal and
 * snapshots. Flushes of any file count.
 */
#define _GNU_SOURCE
#include <dlfcn.h>
#include <fcntl.h>
#include <stdlib.h>
#include <sys/mman.h>
#include <time.h>
#include <unistd.h>

/* How often a delayed call checks whether the disk is quick again. */
#define GLANCE_NS 20000000LL

enum cost { EACH_WRITE, EACH_BYTE, EACH_FLUSH, COSTS };

static const volatile long long quick[COSTS];
static const volatile long long *costs = quick;

__attribute__((constructor)) static void begin(void) {
    const char *name = getenv("SLOW_DISK");
    const int file = name == NULL ? -1 : open(name, O_RDONLY | O_CLOEXEC);
    if (file >= 0) {
        void *page = mmap(NULL, sizeof(quick), PROT_READ, MAP_SHARED, file, 0);
        if (page != MAP_FAILED) {
            costs = page;
        }
        close(file);
    }
}

static void take_time(const enum cost call, const size_t length) {
    long long waited = 0;
    while (1) {
        const long long rest = costs[call] + costs[EACH_BYTE] * (long long) length - waited;
        if (rest <= 0) {
            return;
        }
        const struct timespec pause = {0, rest < GLANCE_NS ? rest : GLANCE_NS};
        nanosleep(&pause, NULL);
        waited += pause.tv_nsec;
    }
}

ssize_t pwrite64(int file, const void *bytes, size_t length, off64_t position) {
    static ssize_t (*real_write)(int, const void *, size_t, off64_t);
    if (real_write == NULL) {
        real_write = dlsym(RTLD_NEXT, "pwrite64");
    }
    take_time(EACH_WRITE, length);
    return real_write(file, bytes, length, position);
}

ssize_t pwrite(int file, const void *bytes, size_t length, off_t position) {
    return pwrite64(file, bytes, length, position);
}

int fsync(int file) {
    static int (*real_flush)(int);
    if (real_flush == NULL) {
        real_flush = dlsym(RTLD_NEXT, "fsync");
    }
    take_time(EACH_FLUSH, 0);
    return real_flush(file);
}

int fdatasync(int file) {
    static int (*real_flush)(int);
    if (real_flush == NULL) {
        real_flush = dlsym(RTLD_NEXT, "fdatasync");
    }
    take_time(EACH_FLUSH, 0);
    return real_flush(file);
}

int msync(void *address, size_t length, int flags) {
    static int (*real_flush)(void *, size_t, int);
    if (real_flush == NULL) {
        real_flush = dlsym(RTLD_NEXT, "msync");
    }
    take_time(EACH_FLUSH, 0);
    return real_flush(address, length, flags);
}
