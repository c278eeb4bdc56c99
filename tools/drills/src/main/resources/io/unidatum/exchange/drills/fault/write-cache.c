/*
 * A disk with a write cache that loses its power: write-cache IMAGE DEVICE SEED. The file DEVICE shows IMAGE, for a
 * loop device to lie on. What is written goes to IMAGE at once, and what stood there is kept until the next flush.
 *
 * After SIGUSR1 the power fails in one of the next flushes, when most is at stake: all sectors that were written since
 * the last flush, or some, get their old content back. The program prints how many, and answers no more. Whoever waits
 * for the disk goes on waiting until the program is killed.
 */
#define FUSE_USE_VERSION 31
#include <errno.h>
#include <fcntl.h>
#include <fuse.h>
#include <signal.h>
#include <stdint.h>
#include <stdio.h>
#include <stdlib.h>
#include <unistd.h>

#define SECTOR 512
#define PAGE 4096

struct overwritten {
    struct overwritten *before;
    off_t offset;
    size_t length;
    char bytes[];
};

static int image;
static struct overwritten *newest;
static volatile sig_atomic_t is_failing;

static void on_signal(const int number) {
    (void) number;
    is_failing = 1;
}

/* The same answer for each write to a place, so that it gets back what the last flush left there. */
static int is_lost(const uint64_t salt, const uint64_t place, const unsigned percent) {
    const uint64_t mixed = (place + salt) * 0x9E3779B97F4A7C15ULL;
    return ((mixed ^ mixed >> 32) * 0xBF58476D1CE4E5B9ULL >> 32) % 100 < percent;
}

static void lose_power(void) {
    static const unsigned percents[] = {100, 50, 50, 10};
    const unsigned percent = percents[random() % 4];
    const off_t unit = random() % 2 ? SECTOR : PAGE;
    const uint64_t salt = (uint64_t) random();
    long written = 0;
    long lost = 0;
    for (const struct overwritten *old = newest; old != NULL; old = old->before) {
        for (size_t at = 0; at < old->length; at += SECTOR, written++) {
            const off_t offset = old->offset + (off_t) at;
            /* The first page stays in one piece: ext4 does not mount a superblock that is torn. */
            if (is_lost(salt, offset < PAGE ? 0 : (uint64_t) (offset / unit), percent)) {
                if (pwrite(image, old->bytes + at, SECTOR, offset) != SECTOR) {
                    exit(1);
                }
                lost++;
            }
        }
    }
    printf("%ld %ld\n", lost, written);
    fflush(stdout);
    while (1) {
        pause();
    }
}

static int on_getattr(const char *path, struct stat *status, struct fuse_file_info *file) {
    return fstat(image, status) == 0 ? 0 : -errno;
}

static int on_open(const char *path, struct fuse_file_info *file) {
    file->direct_io = 1;
    return 0;
}

static int on_read(const char *path, char *bytes, size_t length, off_t offset, struct fuse_file_info *file) {
    const ssize_t done = pread(image, bytes, length, offset);
    return done < 0 ? -errno : (int) done;
}

static int on_write(const char *path, const char *bytes, size_t length, off_t offset, struct fuse_file_info *file) {
    struct overwritten *old = malloc(sizeof(*old) + length);
    if (old == NULL || length % SECTOR != 0 || pread(image, old->bytes, length, offset) != (ssize_t) length) {
        free(old);
        return -EIO;
    }
    old->before = newest;
    old->offset = offset;
    old->length = length;
    newest = old;
    const ssize_t done = pwrite(image, bytes, length, offset);
    return done < 0 ? -errno : (int) done;
}

static int on_fsync(const char *path, int data_only, struct fuse_file_info *file) {
    if (is_failing && random() % 2) {
        lose_power();
    }
    while (newest != NULL) {
        struct overwritten *old = newest;
        newest = old->before;
        free(old);
    }
    return 0;
}

int main(int count, char **words) {
    if (count != 4 || (image = open(words[1], O_RDWR)) < 0) {
        return 2;
    }
    srandom((unsigned) atol(words[3]));
    signal(SIGUSR1, on_signal);
    const struct fuse_operations operations = {
        .getattr = on_getattr, .open = on_open, .read = on_read, .write = on_write, .fsync = on_fsync};
    /* In the foreground, on one thread. */
    char *options[] = {words[0], "-f", "-s", words[2]};
    return fuse_main(4, options, &operations, NULL);
}
