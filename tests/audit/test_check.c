/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * A roll that care cannot read, checked: who proves, who lacks, who lies, what cannot be rebuilt,
 * and what the offloading machine has to have said.
 */
#include "audit/packs.h"
#include "journal/entry_copies.h"

static sl_rc check(struct packs *p, struct sl_checked *ret)
{
    struct sl_audit_args in = packs_in(p);
    struct sl_err err = { 0 };

    CHECK_EQ(p->journal->locked_count, 1);
    if (p->journal->locked_count != 1)
        return SL_E_MISSING;
    return sl_audit_check_roll(&in, COPY(sl_journal_roll_at(p->journal, p->journal->roll_count)),
                               ret, &err);
}

static void spoil(const struct packs *p, unsigned place, uint64_t pack)
{
    int fd = open(packs_path(p, place, pack, (uint8_t)place), O_WRONLY | O_CLOEXEC);

    if (fd < 0) { /* objects are kept read-only */
        CHECK_EQ(chmod(packs_path(p, place, pack, (uint8_t)place), 0600), 0);
        fd = open(packs_path(p, place, pack, (uint8_t)place), O_WRONLY | O_CLOEXEC);
    }
    CHECK_EQ(pwrite(fd, "x", 1, SL_SHARD_BYTES / 2), 1);
    CHECK_EQ(close(fd), 0);
}

static void lose(const struct packs *p, unsigned place, uint64_t pack)
{
    CHECK_EQ(unlink(packs_path(p, place, pack, (uint8_t)place)), 0);
}

static void check__is_safe_once_all_have_proved(void)
{
    struct sl_checked c;
    struct packs p;

    packs_new(&p, SL_VERDICT_ALL);
    CHECK_EQ(check(&p, &c), SL_OK);
    CHECK(c.verdict.safe && c.has_findings && c.whole && !c.readable);
    CHECK_EQ(c.verdict.may_be_lost, KEEPER_SLOTS - NEED);
    for (unsigned i = 0; i < KEEPER_SLOTS; i++) {
        CHECK(c.keepers[i].verified);
        CHECK_EQ(c.keepers[i].verified_shards, PACKS);
    }
    packs_end(&p);
}

static void check__tells_who_lies_from_who_lacks(void)
{
    struct sl_checked c;
    struct packs p;

    packs_new(&p, SL_VERDICT_ALL);
    spoil(&p, 0, 0);
    lose(&p, 2, 1);
    CHECK_EQ(check(&p, &c), SL_E_UNSAFE);
    CHECK_EQ(c.keepers[0].lied_shards, 1);
    CHECK_EQ(c.keepers[0].missing_shards, 0);
    CHECK_EQ(c.keepers[2].missing_shards, 1);
    CHECK_EQ(c.keepers[2].lied_shards, 0);
    CHECK(!c.keepers[0].verified && c.keepers[1].verified && !c.keepers[2].verified);
    CHECK_EQ(c.unbuilt, 0);
    packs_end(&p);
}

static void check__says_what_cannot_be_rebuilt(void)
{
    struct sl_checked c;
    struct packs p;

    packs_new(&p, SL_VERDICT_ALL);
    spoil(&p, 0, 1);
    lose(&p, 1, 1);
    CHECK_EQ(check(&p, &c), SL_E_BROKEN);
    CHECK_EQ(c.unbuilt, 1);
    CHECK(!c.verdict.safe && strstr(c.verdict.sentence, "do not format") != NULL);
    packs_end(&p);
}

/* Care has not seen the card: without the word of the machine that has, nothing is safe. */
static void check__is_never_safe_without_the_offloading_machines_word(void)
{
    static const uint32_t said[] = { SL_VERDICT_READS_AGREE, SL_VERDICT_PACKS_CHECKED,
                                     SL_VERDICT_NOTHING_SKIPPED, SL_VERDICT_COMPLETE };

    for (size_t i = 0; i < sizeof said / sizeof *said; i++) {
        struct sl_checked c;
        struct packs p;
        packs_new(&p, SL_VERDICT_ALL & ~said[i]);
        CHECK_EQ(check(&p, &c), SL_E_UNSAFE);
        CHECK_EQ(c.verdict.reason_count, 1);
        CHECK_EQ(c.verdict.may_be_lost, KEEPER_SLOTS - NEED); /* keepers are not to blame */
        writer_lose(&p.writer, p.writer.maker, 2, 7);         /* the verdict itself */
        packs_read(&p);
        CHECK_EQ(check(&p, &c), SL_E_UNSAFE);
        CHECK(!c.has_findings && !c.verdict.safe);
        packs_end(&p);
    }
}

int main(void)
{
    static const struct check_case cases[] = {
        CASE(check__is_safe_once_all_have_proved),
        CASE(check__tells_who_lies_from_who_lacks),
        CASE(check__says_what_cannot_be_rebuilt),
        CASE(check__is_never_safe_without_the_offloading_machines_word),
    };

    return check_run(cases, sizeof cases / sizeof *cases);
}
