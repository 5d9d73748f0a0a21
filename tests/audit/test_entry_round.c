/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Entries that belong to no roll are verified at every keeper: damaged, missing and altered copies
 * are found, a round continues within its budget, and an unplugged disk is never damage.
 */
#include "audit/check_journal.h"
#include "audit/entry_round.h"
#include "audit/packs.h"
#include "audit/repair.h"

#define UNKNOWN_KIND 1000u
#define OTHERS       4u /* entries of the second session: opened, a body, an unknown kind, closed */
#define OF_ROLL      3u

struct world {
    struct packs p;
    struct sl_os stopped; /* its clock stands still, so that an entry can be signed twice alike */
    struct sl_session_writer *session;
    struct sl_entry_args with_body;
    struct sl_session_writer before_body; /* the session as it was before it wrote entry 1 */
};

/* Writes entry 1. Each call encrypts the body anew, under the same signed hash. */
static void write_body(struct world *w, struct sl_session_writer *session, uint32_t to)
{
    SL_AUTO_CLEAR(buf) sealed = sl_buf_upto(4096);
    uint8_t hash[SL_SHA256_BYTES];

    CHECK_EQ(sl_stored_entry_encrypt_body(sl_view_of("a statement"),
                                          &w->p.writer.vault->lockers[0].recipient, 1, &sealed,
                                          hash, NULL),
             SL_OK);
    if (session == w->session)
        memcpy(w->with_body.body_hash, hash, sizeof hash);
    w->with_body.encrypted_body = sl_buf_view(&sealed);
    writer_raw(&w->p.writer, session, &w->with_body, to, NULL);
}

static int same_time(void *self, struct timespec *ret)
{
    (void)self;
    *ret = (struct timespec){ .tv_sec = 1800000000 };
    return 0;
}

static void begin(struct world *w)
{
    *w = (struct world){ .with_body.kind = UNKNOWN_KIND + 1 };
    packs_new(&w->p, SL_VERDICT_ALL);
    w->stopped = *sl_os_real();
    w->stopped.clock = same_time;
    CHECK_EQ(sl_session_writer_new(&w->stopped, w->p.writer.vault, &w->session, NULL), SL_OK);
    writer_opened(&w->p.writer, w->session, WRITER_ALL);
    w->before_body = *w->session;
    write_body(w, w->session, WRITER_ALL);
    writer_care(&w->p.writer, w->session, UNKNOWN_KIND, sl_view_of("from the future"), WRITER_ALL);
    writer_closed(&w->p.writer, w->session, WRITER_ALL);
    packs_read(&w->p);
}

static void end(struct world *w)
{
    sl_session_writer_free(w->session);
    packs_end(&w->p);
}

static void rot(const struct world *w, uint64_t number, unsigned place)
{
    const struct sl_keeper_info *at = &w->p.writer.vault->keepers[place];
    char text[SL_OBJECT_TEXT], id[SL_ID_TEXT], path[FOLDER_TEXT * 3];
    struct sl_object o;

    sl_object_derive_name(&w->session->name_key, SL_OBJECT_ENTRY, &at->id, number, 0, 0, &o);
    sl_object_name_text(&o, text);
    sl_id_text(&at->id, id);
    (void)snprintf(path, sizeof path, "%.500s/%s/%s", at->url, id, text);
    CHECK_EQ(chmod(path, 0600), 0);
    const int fd = open(path, O_WRONLY | O_CLOEXEC);
    CHECK_EQ(pwrite(fd, "rottenness", 10, SL_STORED_ENTRY_BYTES / 2), 10);
    CHECK_EQ(close(fd), 0);
}

static sl_rc check(struct world *w, struct sl_checked_journal *ret)
{
    const struct sl_audit_args in = packs_in(&w->p);

    *ret = (struct sl_checked_journal){ 0 };
    return sl_audit_check_journal(&in, ret, NULL);
}

static void check__finds_damage_in_entries_of_any_kind(void)
{
    struct sl_checked_journal found;
    struct world w;

    begin(&w);
    CHECK_EQ(check(&w, &found), SL_OK);
    CHECK_EQ(found.entries, OTHERS);
    rot(&w, 1, 0);
    writer_lose(&w.p.writer, w.session, 2, 1u << 2);
    CHECK_EQ(check(&w, &found), SL_E_UNSAFE);
    CHECK_EQ(found.weak, 2);
    CHECK(found.keepers[0].lied_entries == 1 && found.keepers[0].missing_entries == 0);
    CHECK(found.keepers[1].lied_entries == 0 && found.keepers[1].missing_entries == 0);
    CHECK(found.keepers[2].lied_entries == 0 && found.keepers[2].missing_entries == 1);
    rot(&w, 1, 1);
    rot(&w, 1, 2);
    CHECK_EQ(check(&w, &found), SL_E_BROKEN);
    CHECK_EQ(found.lost, 1);
    packs_read(&w.p); /* now only the gap in its session shows that the entry existed */
    CHECK_EQ(check(&w, &found), SL_E_BROKEN);
    CHECK_EQ(found.lost, 1);
    end(&w);
}

static void check__does_not_call_an_unplugged_disk_damage(void)
{
    char away[FOLDER_TEXT];
    struct sl_checked_journal found;
    struct world w;

    begin(&w);
    writer_lose(&w.p.writer, w.session, 2, 3);
    (void)snprintf(away, sizeof away, "%s", folder_path(w.p.writer.dir, "away"));
    CHECK_EQ(rename(w.p.writer.vault->keepers[2].url, away), 0);
    packs_read(&w.p);
    CHECK_EQ(check(&w, &found), SL_OK);
    CHECK(found.keepers[2].unreachable && found.lost == 0 && found.keepers[2].missing_entries == 0);
    end(&w);
}

/* SESSION-10: a holder of the journal key can store another body under a true signature. */
static void check__blames_no_keeper_for_bodies_that_differ(void)
{
    struct sl_checked_journal found;
    struct world w;

    begin(&w);
    writer_lose(&w.p.writer, w.session, 1, 1);
    write_body(&w, &w.before_body, 1);
    packs_read(&w.p);
    CHECK_EQ(check(&w, &found), SL_E_BROKEN);
    CHECK_EQ(found.disputed, 1);
    for (unsigned i = 0; i < KEEPER_SLOTS; i++)
        CHECK_EQ(found.keepers[i].lied_entries, 0);
    end(&w);
}

static void repair(struct world *w, struct sl_repaired *ret)
{
    packs_read(&w->p);
    const struct sl_audit_args in = packs_in(&w->p);
    *ret = (struct sl_repaired){ 0 };
    CHECK_EQ(sl_audit_repair(&in, &(struct sl_repair){ 0 }, ret, NULL), SL_OK);
}

static void repair__puts_back_a_rotten_statement_and_an_entry_of_unknown_kind(void)
{
    static struct sl_repaired done;
    struct sl_checked_journal found;
    struct world w;

    begin(&w);
    rot(&w, 1, 0);
    rot(&w, 1, 1);
    writer_lose(&w.p.writer, w.session, 2, 1u << 2);
    repair(&w, &done);
    for (unsigned i = 0; i < KEEPER_SLOTS; i++)
        CHECK_EQ(done.keepers[i].copied_entries, 1);
    rot(&w, 1, 2);
    packs_read(&w.p);
    CHECK_EQ(check(&w, &found), SL_E_UNSAFE);
    CHECK(found.weak == 1 && found.keepers[0].lied_entries + found.keepers[1].lied_entries == 0);
    end(&w);
}

/* REPAIR-4 */
static void repair_and_fill__copy_no_entry_whose_bodies_differ(void)
{
    static struct sl_repaired done;
    struct sl_filled filled = { 0 };
    char away[FOLDER_TEXT];
    struct world w;

    begin(&w);
    writer_lose(&w.p.writer, w.session, 1, 1 | 4);
    write_body(&w, &w.before_body, 1);
    repair(&w, &done);
    CHECK(done.disputed_entries == 1 && done.written_bytes == 0);
    const struct sl_audit_args in = packs_in(&w.p);
    CHECK_EQ(sl_audit_fill_keeper(&in, 2, false, &filled, NULL), SL_E_BROKEN);
    CHECK(filled.disputed_entries == 1 && filled.entries == 0);
    (void)snprintf(away, sizeof away, "%s", folder_path(w.p.writer.dir, "away"));
    CHECK_EQ(rename(w.p.writer.vault->keepers[1].url, away), 0);
    repair(&w, &done);
    CHECK(done.waiting_entries == 1 && done.written_bytes == 0);
    end(&w);
}

struct visits {
    unsigned count;
    uint64_t last;
};

static sl_rc visited(struct audit *c, void *who, const struct sl_entry_copies *copies,
                     struct sl_err *err)
{
    struct visits *v = who;

    (void)c;
    (void)err;
    CHECK(v->count++ == 0 || copies->position > v->last);
    CHECK_EQ(copies->good, 7);
    v->last = copies->position;
    return SL_OK;
}

static void round__continues_in_a_later_load_and_visits_each_entry_once(void)
{
    struct visits v = { 0 };
    struct sl_entry_round round = { .to = UINT64_MAX,
                                    .budget = UINT64_C(2) * KEEPER_SLOTS * SL_STORED_ENTRY_BYTES,
                                    .on_entry = visited,
                                    .ctx = &v };
    static struct audit c;
    unsigned runs = 0;
    struct world w;

    begin(&w);
    for (; !round.finished && runs < 10; runs++) {
        packs_read(&w.p);
        const struct sl_audit_args in = packs_in(&w.p);
        memset(&c, 0, sizeof c);
        CHECK_EQ(sl_audit_start(&c, &in, NULL), SL_OK);
        CHECK_EQ(sl_entry_round_verify(&c, &round, NULL), SL_OK);
        CHECK(round.bytes > 0 && round.bytes <= round.budget);
        sl_audit_finish(&c);
    }
    CHECK_EQ(v.count, OTHERS + OF_ROLL);
    CHECK_EQ(runs, (OTHERS + OF_ROLL + 1) / 2);
    end(&w);
}

int main(void)
{
    static const struct check_case cases[] = {
        CASE(check__finds_damage_in_entries_of_any_kind),
        CASE(check__does_not_call_an_unplugged_disk_damage),
        CASE(check__blames_no_keeper_for_bodies_that_differ),
        CASE(repair__puts_back_a_rotten_statement_and_an_entry_of_unknown_kind),
        CASE(repair_and_fill__copy_no_entry_whose_bodies_differ),
        CASE(round__continues_in_a_later_load_and_visits_each_entry_once),
    };

    return check_run(cases, sizeof cases / sizeof *cases);
}
