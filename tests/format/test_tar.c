/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * A tar as every system writes it, in pieces of any length.
 */
#include "base/os.h"
#include "base/own.h"
#include "check.h"
#include "format/tar_reader.h"

struct seen {
    char names[1200], bytes[4000];
    size_t used;
};

static sl_rc begin(void *who, const struct sl_tar_member *member, struct sl_err *err)
{
    struct seen *s = who;
    size_t used = strlen(s->names);

    (void)err;
    (void)snprintf(s->names + used, sizeof s->names - used, "%s%s%ju ", member->path,
                   member->type == SL_TAR_FILE     ? ":"
                   : member->type == SL_TAR_FOLDER ? "/"
                                                   : "?",
                   (uintmax_t)member->bytes);
    return SL_OK;
}

static sl_rc put(void *who, struct sl_view bytes, struct sl_err *err)
{
    struct seen *s = who;

    (void)err;
    CHECK(s->used + bytes.len < sizeof s->bytes);
    memcpy(s->bytes + s->used, bytes.at, bytes.len);
    s->used += bytes.len;
    return SL_OK;
}

static sl_rc end(void *who, struct sl_err *err)
{
    (void)err;
    return put(who, (struct sl_view){ (const uint8_t *)"|", 1 }, NULL);
}

/* A folder, a long text, an empty file, a picture. */
#define TESTIMONY                                                                                  \
    "mkdir x && printf 'It happened.' >text.txt && head -c 600 /dev/zero | tr '\\0' y >1.jpg && "  \
    ": >2.ogg && tar --format=ustar -cf - x text.txt 2.ogg 1.jpg"

static size_t make(const char *script, uint8_t *ret, size_t room)
{
    struct sl_buf out = sl_buf_upto(room);
    const char *const argv[] = { "sh", "-c", "d=$(mktemp -d) && cd $d && eval \"$0\"; rm -r $d",
                                 script, NULL };

    CHECK_EQ(sl_os_real()->run(sl_os_real()->self, argv, &out), 0);
    memcpy(ret, out.at, out.len);
    size_t len = out.len;
    sl_buf_clear(&out);
    return len;
}

static uint8_t file[40960];

static void tar__gives_its_files_whatever_the_pieces(void)
{
    size_t len = make(TESTIMONY, file, sizeof file);
    static const size_t steps[] = { 1, 7, 511, 512, 513, 40960 };

    for (size_t i = 0; i < sizeof steps / sizeof *steps; i++) {
        struct seen s = { 0 };
        struct sl_tar_reader t = { .sink = { &s, begin, put, end } };
        for (size_t at = 0; at < len; at += steps[i])
            CHECK_EQ(sl_tar_reader_put(
                         &t,
                         (struct sl_view){ file + at, len - at < steps[i] ? len - at : steps[i] },
                         NULL),
                     SL_OK);
        CHECK_EQ(sl_tar_reader_finish(&t, NULL), SL_OK);
        CHECK(strcmp(s.names, "x/0 text.txt:12 2.ogg:0 1.jpg:600 ") == 0);
        CHECK(s.used == 615 && memcmp(s.bytes, "It happened.||yyy", 17) == 0);
    }
}

static void tar__is_refused_where_it_is_damaged_or_cut_short(void)
{
    struct seen s = { 0 };
    struct sl_tar_reader t = { .sink = { &s, begin, put, end } };

    (void)make(TESTIMONY, file, sizeof file);
    CHECK_EQ(sl_tar_reader_put(&t, (struct sl_view){ file, 1030 }, NULL), SL_OK);
    CHECK_EQ(sl_tar_reader_finish(&t, NULL), SL_E_BROKEN);
    t = (struct sl_tar_reader){ .sink = { &s, begin, put, end } };
    file[0] ^= 1;
    CHECK_EQ(sl_tar_reader_put(&t, (struct sl_view){ file, 1024 }, NULL), SL_E_BROKEN);
}

static void tar__reads_what_is_handed_over(void)
{
    const struct sl_tar_entry e = { .path = sl_view_of("1/text.txt"), .mode = 0600, .bytes = 3 };
    struct seen s = { 0 };
    struct sl_tar_reader t = { .sink = { &s, begin, put, end } };
    SL_AUTO_CLEAR(buf) head = sl_buf_upto(4 * SL_TAR_BLOCK);

    CHECK_EQ(sl_tar_write_headers(&e, &head, NULL), SL_OK);
    CHECK_EQ(sl_tar_reader_put(&t, sl_buf_view(&head), NULL), SL_OK);
    CHECK_EQ(sl_tar_reader_put(&t, (struct sl_view){ (const uint8_t *)"abc", 3 }, NULL), SL_OK);
    CHECK(strcmp(s.names, "1/text.txt:3 ") == 0 && memcmp(s.bytes, "abc|", 4) == 0);
}

static sl_rc read_all(size_t len, struct seen *s)
{
    struct sl_tar_reader t = { .sink = { s, begin, put, end } };

    SL_TRY(sl_tar_reader_put(&t, (struct sl_view){ file, len }, NULL));
    return sl_tar_reader_finish(&t, NULL);
}

static void tar__gives_long_names_of_each_format_and_tells_links_from_files(void)
{
    static const char *const formats[] = { "ustar", "pax", "gnu" };
    char script[400], want[400];

    (void)snprintf(want, sizeof want, "%090d/صدا%080d:2 link?0 ", 1, 2);
    for (size_t i = 0; i < sizeof formats / sizeof *formats; i++) {
        struct seen s = { 0 };
        (void)snprintf(
            script, sizeof script,
            "a=$(printf %%090d 1) b=صدا$(printf %%080d 2) && mkdir $a && echo x >$a/$b && "
            "ln -s $b link && tar --format=%s -cf - ./$a/$b link",
            formats[i]);
        CHECK_EQ(read_all(make(script, file, sizeof file), &s), SL_OK);
        CHECK(strcmp(s.names, want) == 0);
    }
}

static void tar__gives_sizes_over_8_gib(void)
{
    static const char *const scripts[] = {
        "truncate -s 9G big && tar --format=pax -cf - big | head -c 1536",
        "truncate -s 9G big && tar --format=gnu -cf - big | head -c 512",
    };

    for (size_t i = 0; i < sizeof scripts / sizeof *scripts; i++) {
        struct seen s = { 0 };
        CHECK_EQ(read_all(make(scripts[i], file, sizeof file), &s), SL_E_BROKEN);
        CHECK(strcmp(s.names, "big:9663676416 ") == 0);
    }
}

static void tar__calls_nothing_whole_that_it_leaves_out(void)
{
    static const char *const scripts[] = {
        ": >a && tar -b 1 -cf - a && tar -b 1 -cf - a",    /* a second archive */
        ": >a && tar --format=pax -cf - a | head -c 1024", /* a pax header without its file */
    };
    struct seen s = { 0 };

    for (size_t i = 0; i < sizeof scripts / sizeof *scripts; i++)
        CHECK_EQ(read_all(make(scripts[i], file, sizeof file), &s), SL_E_BROKEN);
    s = (struct seen){ 0 };
    CHECK_EQ(read_all(make("truncate -s 1M a && tar --format=pax -Scf - a", file, sizeof file), &s),
             SL_OK);
    CHECK(strchr(s.names, '?') != NULL && s.used == 0);
}

int main(void)
{
    static const struct check_case cases[] = {
        CASE(tar__gives_its_files_whatever_the_pieces),
        CASE(tar__is_refused_where_it_is_damaged_or_cut_short),
        CASE(tar__reads_what_is_handed_over),
        CASE(tar__gives_long_names_of_each_format_and_tells_links_from_files),
        CASE(tar__gives_sizes_over_8_gib),
        CASE(tar__calls_nothing_whole_that_it_leaves_out),
    };

    return check_run(cases, sizeof cases / sizeof *cases);
}
