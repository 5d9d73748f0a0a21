/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Clearing cards with a real FAT32 and exFAT, made in an image: afterwards neither film nor a piece
 * of a name stands in the image, and PhotoRec brings nothing back. Others are killed or cut off
 * anywhere, and gone on with. Each is mounted by the kernel's driver, or exFAT by exfat-fuse where
 * the kernel has none: whatever this machine has. That takes root. The seam says of them what would
 * be true of a card in a reader, and mounts them as the desktop would.
 *
 *     RUNS=1000 test_clear_disk_images    so many cards of each kind are killed
 */
#include <fcntl.h>
#include <sys/wait.h>

#include "check.h"
#include "clear/clear.h"
#include "crypto/secret.h"
#include "fake/folder.h"
#include "fake/os_fault.h"

#define SOUND_BYTES 3000000u
#define SMALL_BYTES 300000u
#define PIECE       5u /* letters */
#define SECTOR      512u
#define CLUSTER     4096u
#define CALLS_ABOUT 400u
#define DELETED     3u

static const char *const FILES[] = {
    "Parisa at home, take 2.wav",
    "PRIVATE/M4ROOT/CLIP/C4711.WAV",
    "PRIVATE/M4ROOT/CLIP/C4712.WAV",
    "PRIVATE/M4ROOT/CLIP/C4719.WAV",
    "PRIVATE/a long title that tells of the street and the day.txt",
    "x.txt"
};
#define FILE_COUNT (sizeof FILES / sizeof *FILES)

struct kind {
    const char *name, *type; /* NULL: exfat-fuse */
    enum sl_os_fs_type system;
};
static const struct kind FAT32 = { "FAT32", "vfat", SL_OS_FS_FAT },
                         EXFAT = { "exFAT", "exfat", SL_OS_FS_EXFAT },
                         FUSED = { "exFAT of exfat-fuse", NULL, SL_OS_FS_EXFAT };

static const struct kind *now;
static char top[FOLDER_TEXT], loop[64];
static size_t image_bytes, written, sound_bytes; /* written: of what is looked at, not zero */
static uint64_t left; /* calls that write, before the process ends; 0: it does not */

static bool run(const char *const *argv, struct sl_buf *out)
{
    return sl_os_real()->run(NULL, argv, out) == 0;
}
#define RUN(...) run((const char *const[]){ __VA_ARGS__, NULL }, NULL)

static const char *at(const char *name)
{
    return folder_path(top, name);
}

/* ---- mounting ---- */

static bool mount_card(void)
{
    return now->type != NULL ? RUN("mount", "-t", now->type, loop, at("on"))
                             : RUN("mount.exfat-fuse", loop, at("on"));
}

static bool put_in(void)
{
    SL_AUTO_CLEAR(buf) out = sl_buf_upto(sizeof loop - 1);

    if (!run((const char *const[]){ "losetup", "-f", "--show", at("image"), NULL }, &out))
        return false;
    (void)snprintf(loop, sizeof loop, "%.*s", (int)(out.len > 0 ? out.len - 1 : 0),
                   (const char *)out.at);
    return mount_card();
}

static void take_out(void)
{
    (void)RUN("sh", "-c", "umount \"$1\" 2>/dev/null", "sh", at("on")); /* it may be out by now */
    if (loop[0] != '\0')
        CHECK(RUN("losetup", "-d", loop));
    loop[0] = '\0';
}

/* The power goes: what the medium has now is all that stays. */
static void cut_off(void)
{
    CHECK(RUN("cp", at("image"), at("cut")));
    take_out();
    CHECK(RUN("mv", at("cut"), at("image")));
}

/* What is said of a card that lost its power while it was filled. */
static void format_anew(void)
{
    CHECK(RUN("umount", at("on")));
    CHECK(now->system == SL_OS_FS_FAT ? RUN("mkfs.vfat", "-F", "32", "-s", "8", loop)
                                      : RUN("mkfs.exfat", "-c", "4096", loop));
    CHECK(mount_card() && RUN("touch", at("on/FILL0000.BIN")));
}

/* ---- the seam ---- */

static int fake_medium(void *self, int fd, struct sl_os_medium *ret)
{
    (void)self;
    (void)fd;
    *ret = (struct sl_os_medium){ .fs_type = now->system, .number = 7, .card = true };
    return 0;
}

/* What the kernel's driver would count, of a card that exfat-fuse serves. The image says how many
 * clusters it has: exfat-fuse counts more. */
static int fake_space(void *self, int fd, struct sl_os_space *ret)
{
    SL_AUTO_FD image = { sl_os_real(), open(at("image"), O_RDONLY | O_CLOEXEC) };
    uint32_t clusters = 0;

    if (sl_os_real()->space(self, fd, ret) != 0)
        return -1;
    if (now->type != NULL)
        return 0;
    CHECK_EQ(pread(image.fd, &clusters, sizeof clusters, 92), sizeof clusters);
    uint64_t bitmap = (((uint64_t)clusters + 7) / 8 + CLUSTER - 1) / CLUSTER * CLUSTER;
    ret->used_bytes = (uint64_t)clusters * CLUSTER - ret->free_bytes - bitmap;
    ret->cluster_bytes = CLUSTER;
    ret->has_upcase_table = true;
    return 0;
}

static void step(void)
{
    if (left > 0 && --left == 0)
        _exit(EXIT_SUCCESS);
}

static int fake_run(void *self, const char *const *argv, struct sl_buf *out)
{
    (void)self;
    (void)out;
    step();
    CHECK(strcmp(argv[0], "udisksctl") == 0 && strcmp(argv[3], loop) == 0);
    return (strcmp(argv[1], "mount") == 0 ? mount_card() : RUN("umount", at("on"))) ? 0 : 1;
}

static int fake_open(void *self, int dir, const char *path, int flags, mode_t mode,
                     uint64_t resolve)
{
    if ((flags & O_CREAT) != 0)
        step();
    return sl_os_real()->open(self, dir, path, flags, mode, resolve);
}

/* Who dies while writing has written some. */
static ssize_t fake_pwritev(void *self, int fd, const struct iovec *from, int count, off_t to)
{
    struct iovec some = { from[0].iov_base, from[0].iov_len / 3 };

    if (left == 1)
        (void)sl_os_real()->pwritev(self, fd, &some, 1, to);
    step();
    return sl_os_real()->pwritev(self, fd, from, count, to);
}

static int fake_unlinkat(void *self, int dir, const char *path, int flags)
{
    step();
    return sl_os_real()->unlinkat(self, dir, path, flags);
}

static int fake_syncfs(void *self, int fd)
{
    step();
    return sl_os_real()->syncfs(self, fd);
}

static sl_rc clear(struct sl_clear_snapshot *seen, struct sl_err *err)
{
    static const struct sl_reporter voice;
    struct sl_os os = *sl_os_real();
    bool begun = false;

    os.medium = fake_medium;
    os.space = fake_space;
    os.run = fake_run;
    os.open = fake_open;
    os.pwritev = fake_pwritev;
    os.unlinkat = fake_unlinkat;
    os.syncfs = fake_syncfs;
    const struct sl_clear_args in = { .os = &os, .reporter = &voice, .card = at("on") };
    sl_rc rc = sl_clear_inspect_card(&in, seen, err);
    return rc == SL_OK ? sl_clear_erase_card(&in, seen, &begun, err) : rc;
}

/* ---- the card ---- */

/* Sound, which PhotoRec knows by its head and length; "film" all over it. */
static uint8_t *sound_of(size_t number)
{
    const uint32_t head[] = { 0x46464952,
                              36 + (uint32_t)sound_bytes,
                              0x45564157,
                              0x20746d66,
                              16,
                              0x00010001,
                              48000,
                              96000,
                              0x00100002,
                              0x61746164,
                              (uint32_t)sound_bytes };
    uint8_t *all = calloc(1, sizeof head + sound_bytes + 32);

    if (all == NULL)
        exit(EXIT_FAILURE);
    memcpy(all, head, sizeof head);
    for (size_t i = 0; i < sound_bytes / 25; i++)
        (void)snprintf((char *)all + sizeof head + 25 * i, 26, "film%020u\n",
                       (unsigned)(i * 2654435761u + number));
    return all;
}

static const char *path_of(size_t number)
{
    static char path[200];

    (void)snprintf(path, sizeof path, "on/%s", FILES[number]);
    return at(path);
}

/* 1: it is there, and whole; 0: it is not there; -1: neither. */
static int has_file(size_t number)
{
    FILE *f = fopen(path_of(number), "re");
    uint8_t *want = sound_of(number), *have = calloc(1, sound_bytes + 45);

    if (f == NULL || have == NULL) {
        free(want);
        free(have);
        return 0;
    }
    bool same = fread(have, 1, sound_bytes + 45, f) == sound_bytes + 44 &&
                memcmp(have, want, sound_bytes) == 0;
    (void)fclose(f);
    free(want);
    free(have);
    return same ? 1 : -1;
}

static bool make_card(const struct kind *kind, const char *size, size_t bytes)
{
    if (kind->type == NULL && RUN("grep", "-qw", "exfat", "/proc/filesystems")) {
        check_skip("the kernel has a driver of its own");
        return false;
    }
    now = kind;
    sound_bytes = bytes;
    image_bytes = strtoul(size, NULL, 10) << 20;
    folder_new(NULL, top);
    (void)mkdir(at("on"), 0755);
    bool made = geteuid() == 0 && RUN("truncate", "-s", size, at("image")) &&
                (kind->system == SL_OS_FS_FAT ? RUN("mkfs.vfat", "-F", "32", "-s", "8", at("image"))
                                              : RUN("mkfs.exfat", "-c", "4096", at("image"))) &&
                put_in();
    if (!made) {
        check_skip("this machine mounts no such image: that takes root, a driver, loop devices");
        take_out();
        folder_remove(top);
        return false;
    }
    CHECK(RUN("mkdir", "-p", at("on/PRIVATE/M4ROOT/CLIP")));
    for (size_t i = 0; i < FILE_COUNT; i++) {
        uint8_t *all = sound_of(i);
        FILE *f = fopen(path_of(i), "we");
        CHECK(f != NULL && fwrite(all, sound_bytes + 44, 1, f) == 1 && fclose(f) == 0);
        free(all);
    }
    CHECK(unlink(path_of(DELETED)) == 0);
    CHECK(RUN("sync", "-f", at("on")));
    return true;
}

/* ---- what a finder sees ---- */

/* Whether these letters stand there: in UTF-16, as both write names, or in capitals as FAT does. */
static bool has_letters(const uint8_t *image, const char *letters, size_t count)
{
    uint8_t wide[2 * PIECE], capitals[PIECE];

    for (size_t i = 0; i < count; i++) {
        wide[2 * i] = (uint8_t)letters[i];
        wide[2 * i + 1] = 0;
        capitals[i] =
            (uint8_t)(letters[i] >= 'a' && letters[i] <= 'z' ? letters[i] - 32 : letters[i]);
    }
    return memmem(image, written, wide, 2 * count) != NULL ||
           (count == PIECE && memmem(image, written, capitals, count) != NULL);
}

/* Of so many pieces of names that could be there. FAT cuts them after 5, 11 and 13 letters. */
static unsigned pieces_found(const uint8_t *image, bool tells, unsigned *all)
{
    unsigned found = 0;

    *all = 0;
    for (size_t i = 0; i < FILE_COUNT; i++)
        for (const char *name = FILES[i], *next = NULL; name != NULL; name = next) {
            next = strchr(name, '/');
            size_t len = next != NULL ? (size_t)(next - name) : strlen(name);
            next = next != NULL ? next + 1 : NULL;
            for (size_t from = 0; from == 0 || from + PIECE <= len; from++) {
                ++*all;
                bool has = has_letters(image, name + from, len < PIECE ? len : PIECE);
                found += has ? 1 : 0;
                if (has && tells)
                    printf("# '%.5s' is still found\n", name + from);
            }
        }
    return found;
}

/* Sectors that hold nothing but zeros are not worth a look. */
static size_t drop_zeros(uint8_t *image)
{
    static const uint8_t zeros[SECTOR];
    size_t left_over = 0;

    for (size_t from = 0; from < image_bytes; from += SECTOR)
        if (memcmp(image + from, zeros, SECTOR) != 0) {
            memmove(image + left_over, image + from, SECTOR);
            left_over += SECTOR;
        }
    return left_over;
}

static bool search(unsigned *names, unsigned *all)
{
    SL_AUTO_FD fd = { sl_os_real(), open(at("image"), O_RDONLY | O_CLOEXEC) };
    uint8_t *image = malloc(image_bytes);

    CHECK(image != NULL &&
          sl_os_pread_all(fd.os, fd.fd, image, image_bytes, 0) == (ssize_t)image_bytes);
    written = drop_zeros(image);
    bool film = memmem(image, written, "film0", 5) != NULL;
    *names = pieces_found(image, !film, all);
    free(image);
    return film;
}

/* What PhotoRec brings back; -1: it is not installed here. */
static int recovered(void)
{
    int count = 0;

    if (!RUN("env", "TERM=linux", "photorec", "/d", at("back"), "/cmd", at("image"),
             "partition_none,fileopt,everything,enable,wholespace,search"))
        return -1;
    count = folder_names(at("back.1")) - 1; /* and a report */
    CHECK(RUN("rm", "-r", at("back.1")));
    return count;
}

static void leaves_nothing(const struct kind *kind)
{
    struct sl_clear_snapshot seen;
    struct sl_err err = { 0 };
    unsigned names = 0, all = 0;

    if (!make_card(kind, "48M", SOUND_BYTES))
        return;
    CHECK(search(&names, &all) && names > all / 8);
    int before = recovered();
    CHECK_EQ(clear(&seen, &err), SL_OK);
    if (err.text[0] != '\0')
        printf("# %s\n", err.text);
    CHECK_EQ(folder_names(at("on")), 0);
    take_out();
    CHECK(!search(&names, &all));
    CHECK_EQ(names, 0);
    if (before < 0)
        check_skip("PhotoRec is not installed; all else holds");
    else
        CHECK(before >= (int)FILE_COUNT - 2 && recovered() == 0); /* the deleted one, too */
    folder_remove(top);
}

/* ---- killed ---- */

/* Whatever is listed is whole; and film beneath is marked, or nothing is gone yet. */
static void holds(uint64_t seed)
{
    char name[SL_FILLER_NAME_BYTES];
    bool broken = false, marked = false;
    unsigned there = 0, names = 0, all = 0;

    for (size_t i = 0; i < FILE_COUNT; i++) {
        int has = has_file(i);
        broken |= has < 0;
        there += has > 0 ? 1 : 0;
    }
    for (uint32_t i = 0; i < 2; i++) {
        char path[40];
        sl_card_filler_name(i, name);
        (void)snprintf(path, sizeof path, "on/%s", name);
        marked |= access(at(path), F_OK) == 0;
    }
    bool silent = !marked && there != FILE_COUNT - 1 && search(&names, &all);
    if (broken || silent)
        printf("# seed %ju: there %u, marked %d\n", (uintmax_t)seed, there, marked);
    CHECK(!broken && !silent);
}

static void is_killed(uint64_t seed)
{
    struct sl_clear_snapshot seen;
    struct sl_err err = { 0 };
    unsigned names = 0, all = 0;
    int status = 0;

    for (unsigned life = 0; life < 3; life++) {
        uint64_t calls = 1 + fault_mix(4 * seed + life) % (life > 0 ? 60 : CALLS_ABOUT);
        (void)fflush(stdout);
        pid_t pid = fork();
        if (pid == 0) {
            left = calls;
            (void)clear(&seen, &err);
            _exit(EXIT_SUCCESS);
        }
        CHECK(pid > 0 && waitpid(pid, &status, 0) == pid && status == 0);
        if (fault_mix(seed + life) % 2 == 0)
            cut_off();
        else
            take_out();
        CHECK(put_in());
        holds(seed);
    }
    if (folder_names(at("on")) == 0)
        return; /* cleared before it was killed */
    sl_rc rc = clear(&seen, &err);
    if (rc != SL_OK && strcmp(err.kind, "astray") == 0) {
        format_anew();
        err = (struct sl_err){ 0 };
        rc = clear(&seen, &err);
    }
    if (rc != SL_OK)
        printf("# seed %ju: %s\n", (uintmax_t)seed, err.text);
    CHECK_EQ(rc, SL_OK);
    take_out();
    CHECK(!search(&names, &all) && names == 0);
}

static void outlives_kills(const struct kind *kind)
{
    const char *text = getenv("RUNS");
    uint64_t runs = text != NULL ? strtoull(text, NULL, 10) : 6;
    const uint64_t first = check_seed(1);

    for (uint64_t seed = first; seed - first < runs; seed++) {
        if (!make_card(kind, "6M", SMALL_BYTES))
            return;
        is_killed(seed);
        take_out();
        folder_remove(top);
    }
}

static void fat32__is_left_without_film_and_names(void)
{
    leaves_nothing(&FAT32);
}

static void exfat__is_left_without_film_and_names(void)
{
    leaves_nothing(&EXFAT);
}

static void exfat_fuse__is_left_without_film_and_names(void)
{
    leaves_nothing(&FUSED);
}

static void fat32__is_gone_on_with_after_kills_and_power_cuts(void)
{
    outlives_kills(&FAT32);
}

static void exfat__is_gone_on_with_after_kills_and_power_cuts(void)
{
    outlives_kills(&EXFAT);
}

static void exfat_fuse__is_gone_on_with_after_kills_and_power_cuts(void)
{
    outlives_kills(&FUSED);
}

int main(void)
{
    static const struct check_case cases[] = {
        CASE(fat32__is_left_without_film_and_names),
        CASE(exfat__is_left_without_film_and_names),
        CASE(exfat_fuse__is_left_without_film_and_names),
        CASE(fat32__is_gone_on_with_after_kills_and_power_cuts),
        CASE(exfat__is_gone_on_with_after_kills_and_power_cuts),
        CASE(exfat_fuse__is_gone_on_with_after_kills_and_power_cuts),
    };

    if (sl_crypto_init(sl_os_real(), NULL) != SL_OK)
        return EXIT_FAILURE;
    return check_run(cases, sizeof cases / sizeof *cases);
}
