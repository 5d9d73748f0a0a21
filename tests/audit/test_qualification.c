/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * What the entry before a verdict changes in a check, in a home without the roll's locker
 * (SAFE-24).
 */
#include "audit/packs.h"

static struct packs p;
static struct sl_checked checked;

static sl_rc check(void)
{
    packs_read(&p);
    const struct sl_audit_args in = packs_in(&p);
    const struct sl_roll roll = sl_journal_roll_at(p.journal, 0);

    CHECK_EQ(p.journal->locked_count, 1);
    return sl_audit_check_roll(&in, &roll, &checked, NULL);
}

static void qualify(struct sl_session_writer *w, uint32_t flags, uint32_t declared_apart,
                    uint32_t to)
{
    SL_AUTO_CLEAR(buf) body = sl_buf_upto(4096);
    const struct sl_qualification q = { .flags = flags,
                                        .declared_separate = declared_apart,
                                        .declared_flags = SL_VERDICT_DECLARABLE };

    CHECK_EQ(sl_qualification_write(&q, &body, NULL), SL_OK);
    writer_care(&p.writer, w, SL_ENTRY_QUALIFICATION, sl_buf_view(&body), to);
}

/* A later verdict on the roll. */
static void judge(struct sl_session_writer *w, uint32_t flags)
{
    SL_AUTO_CLEAR(buf) body = sl_buf_upto(4096);
    struct sl_verdict_body v = { .flags = flags, .parts = 1, .packs = PACKS, .need = NEED };
    const struct sl_roll roll = sl_journal_roll_at(p.journal, 0);

    memcpy(v.last_part, roll.last_part_hash, sizeof v.last_part);
    CHECK_EQ(sl_verdict_body_write(&v, &body, NULL), SL_OK);
    writer_care(&p.writer, w, SL_ENTRY_VERDICT, sl_buf_view(&body), WRITER_ALL);
}

static bool has_remark(const char *piece)
{
    for (unsigned i = 0; i < checked.verdict.remark_count; i++)
        if (strstr(checked.verdict.remarks[i], piece) != NULL)
            return true;
    return false;
}

/* BODY-23, BODY-24 */
static void folder__is_kept_once_its_verdict_follows(void)
{
    packs_new(&p, SL_VERDICT_ALL);
    qualify(p.writer.maker, SL_QUALIFIED_FOLDER, 0, WRITER_ALL);
    CHECK(check() == SL_OK && !checked.verdict.kept);
    judge(p.writer.maker, SL_VERDICT_ALL);
    CHECK(check() == SL_OK && checked.verdict.kept);
    CHECK(strncmp(checked.verdict.sentence, "kept: ", 6) == 0);
    judge(p.writer.maker, SL_VERDICT_ALL); /* as an earlier version writes it */
    CHECK(check() == SL_OK && checked.verdict.kept);
    judge(p.writer.maker, SL_VERDICT_ALL & ~SL_VERDICT_NOTHING_SKIPPED);
    CHECK(check() == SL_E_UNSAFE && !checked.verdict.kept);
    packs_end(&p);
}

static void proxies__are_kept_and_never_safe(void)
{
    const uint32_t flags = SL_VERDICT_ALL & ~SL_VERDICT_NOTHING_SKIPPED;

    packs_new(&p, flags);
    CHECK(check() == SL_E_UNSAFE && has_remark("may hold only low-resolution proxy clips"));
    qualify(p.writer.maker, SL_QUALIFIED_PROXIES, 0, WRITER_ALL);
    judge(p.writer.maker, flags);
    CHECK(check() == SL_OK && checked.verdict.kept && !checked.verdict.safe);
    CHECK(strstr(checked.verdict.sentence, "format") == NULL);
    CHECK_EQ(unlink(packs_path(&p, 0, 0, 0)), 0);
    CHECK(check() == SL_E_UNSAFE && !checked.verdict.kept);
    packs_end(&p);
}

/* BODY-25 */
static void verdict__is_withheld_where_the_entry_before_it_is_missing_or_malformed(void)
{
    for (unsigned malformed = 0; malformed < 2; malformed++) {
        packs_new(&p, SL_VERDICT_ALL);
        if (malformed)
            writer_care(&p.writer, p.writer.maker, SL_ENTRY_QUALIFICATION, sl_view_of("??"),
                        WRITER_ALL);
        else
            qualify(p.writer.maker, SL_QUALIFIED_FOLDER, 0, 0);
        judge(p.writer.maker, SL_VERDICT_ALL);
        CHECK(check() == SL_E_UNSAFE && !checked.verdict.safe && !checked.verdict.kept);
        CHECK(strcmp(checked.verdict.reason_kinds[0], "unsaid") == 0);
        judge(p.writer.maker, SL_VERDICT_ALL); /* the offload is run again */
        CHECK_EQ(check(), SL_OK);
        packs_end(&p);
    }
}

/* BODY-23 */
static void qualification__of_another_author_changes_nothing(void)
{
    struct sl_sign_key key = { 0 };

    packs_new(&p, SL_VERDICT_ALL & ~SL_VERDICT_NOTHING_SKIPPED);
    struct sl_session_writer *other = writer_author(&p.writer, &key);
    writer_names_author(&p.writer, p.writer.maker, &key, SL_ROLE_CAPTURE);
    writer_opened(&p.writer, other, WRITER_ALL);
    qualify(other, SL_QUALIFIED_PROXIES, 0, WRITER_ALL);
    judge(other, SL_VERDICT_ALL);
    CHECK(check() == SL_E_UNSAFE && !checked.verdict.kept);
    judge(p.writer.maker, SL_VERDICT_ALL);
    qualify(other, SL_QUALIFIED_FOLDER, 0, 0);
    judge(other, SL_VERDICT_ALL);
    CHECK(check() == SL_OK && checked.verdict.safe && !checked.verdict.kept);
    sl_session_writer_free(other);
    sl_secret_free(key.bytes);
    packs_end(&p);
}

/* Each keeper's folder is on a disk that is named after it. */
static int own_disk(void *self, int fd, char ret[SL_OS_DISK_TEXT])
{
    (void)self;
    ret[0] = '\0';
    for (unsigned i = 0; i < KEEPER_SLOTS; i++)
        if (strstr(world_os_path(fd), p.writer.vault->keepers[i].url) != NULL)
            (void)snprintf(ret, SL_OS_DISK_TEXT, "sd%c", 'a' + (char)i);
    return 0;
}

static void declarations__are_repeated(void)
{
    packs_new(&p, SL_VERDICT_ALL);
    p.os.fault.os.disk_names = own_disk;
    CHECK(check() == SL_OK && checked.verdict.declared_disks == 0 && !has_remark("--deleted"));
    qualify(p.writer.maker, SL_QUALIFIED_CARD | SL_QUALIFIED_DELETED, 1, WRITER_ALL);
    judge(p.writer.maker, SL_VERDICT_ALL);
    CHECK(check() == SL_OK && checked.verdict.declared_disks > 0);
    CHECK(has_remark("--deleted") && has_remark("on the card's own disk (1)"));
    packs_end(&p);
}

/* BODY-30 */
static void guided_offload__counts_only_with_its_qualification_and_until_it_is_superseded(void)
{
    const uint32_t seen = SL_VERDICT_ALL & ~SL_VERDICT_DECLARABLE;
    const uint32_t guided = SL_QUALIFIED_CARD | SL_QUALIFIED_UNPLUGGED;

    packs_new(&p, seen);
    CHECK_EQ(check(), SL_E_UNSAFE);
    qualify(p.writer.maker, guided, 0, WRITER_ALL);
    judge(p.writer.maker, seen);
    CHECK(check() == SL_OK && checked.unplugged.card && checked.verdict.declared_disks > 0);
    judge(p.writer.maker, seen);
    CHECK_EQ(check(), SL_E_UNSAFE);
    qualify(p.writer.maker, guided, 0, WRITER_ALL);
    judge(p.writer.maker, seen & ~SL_VERDICT_PACKS_CHECKED); /* nobody can declare that */
    CHECK_EQ(check(), SL_E_UNSAFE);
    judge(p.writer.maker, SL_VERDICT_ALL);
    CHECK(check() == SL_OK && !checked.unplugged.card);
    packs_end(&p);
}

int main(void)
{
    static const struct check_case cases[] = {
        CASE(folder__is_kept_once_its_verdict_follows),
        CASE(proxies__are_kept_and_never_safe),
        CASE(verdict__is_withheld_where_the_entry_before_it_is_missing_or_malformed),
        CASE(qualification__of_another_author_changes_nothing),
        CASE(declarations__are_repeated),
        CASE(guided_offload__counts_only_with_its_qualification_and_until_it_is_superseded),
    };

    return check_run(cases, sizeof cases / sizeof *cases);
}
