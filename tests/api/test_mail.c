/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Mail files that Safelight would not write: a member's key signs a selection of the journal, or a
 * reply with entries that do not belong there. tests/story/81-journal-file.sh has the ordinary use.
 */
#include <safelight.h>

#include "api/dishonest_member.h"
#include "check.h"
#include "open_production/mail_copy.h"

static struct team team;
static unsigned files;

/* Returns false to leave the entry out; may change it. */
typedef bool change(struct sl_mail_entry *e, const struct sl_entry_record *r, struct inside *in);

static const char *new_file(void)
{
    char name[32];

    (void)snprintf(name, sizeof name, "mail%u", ++files);
    return world_path(&team.w, name);
}

static sl_rc write_as(sl_rc (*call)(struct sl *, const struct sl_key_location *, const char *,
                                    struct sl_mail_report *, struct sl_err *),
                      const char *who, const char *path, struct sl_mail_report *ret)
{
    struct sl *sl = world_start(&team.w, NULL);
    const struct sl_key_location at = world_at(&team.w, who);

    return world_finish(&team.w, sl, call(sl, &at, path, ret, &team.w.err));
}

static sl_rc open_as(const char *who, const char *path, bool store, struct sl_mail_report *ret)
{
    struct sl *sl = world_start(&team.w, NULL);
    const struct sl_mail_open job = { .at = world_at(&team.w, who), .in = path, .dry_run = !store };

    return world_finish(&team.w, sl, sl_mail_open(sl, &job, ret, &team.w.err));
}

/* Writes a changed copy of a file, signed by `who`. */
static const char *forge(const char *from, enum sl_mail_kind kind, const char *who, change *each)
{
    SL_AUTO_CLEAR(mail) m = { 0 };
    SL_AUTO_CLEAR(mail_writer) w = { 0 };
    uint8_t digest[SL_SHA256_BYTES];
    uint64_t bytes = 0;
    struct inside in;

    inside_enter(&in, &team, who);
    inside_must(&in,
                sl_mail_file_load(in.sl, world_path(&team.w, from), in.o.vault, kind, &m, &in.err),
                "read");
    inside_must(&in, sl_mail_writer_begin(&w, &m.header, &in.err), "begin");
    for (size_t i = 0; i < m.count; i++) {
        struct sl_mail_entry e = m.entries[i];
        struct sl_entry_record r;
        inside_must(
            &in,
            sl_entry_record_read((struct sl_view){ e.stored.record_bytes, SL_ENTRY_RECORD_BYTES },
                                 &r, &in.err),
            "record");
        if (each == NULL || each(&e, &r, &in))
            inside_must(&in, sl_mail_writer_add(&w, &e, &in.err), "add");
    }
    const char *path = new_file();
    inside_must(&in,
                sl_mail_file_sign_encrypt_write(in.sl, path, in.o.vault, sl_buf_view(&w.content),
                                                digest, &bytes, &in.err),
                "write");
    inside_leave(&in);
    return path;
}

static const char *forge_journal(change *each)
{
    return forge("journal", SL_MAIL_JOURNAL, TEAM_EDITOR, each);
}

static bool refused_as(sl_rc rc, const char *kind)
{
    return rc == SL_E_REFUSED && strcmp(team.w.err.kind, kind) == 0;
}

/* A roll by the administrator; the editor asks, and is revoked; then the file "journal". */
static void prepare(void)
{
    struct sl_mail_report made;
    struct sl_member_revoked revoked;
    struct sl_verdict verdict;

    team_whole(&team, 2, 3);
    struct sl_offload job = world_offload_job(&team.w);
    job.at = world_at(&team.w, "maker");
    world_file(&team.w, "card/CLIP/C1.MXF", 1, 5000);
    team_must(&team, world_offload_as(&team.w, NULL, &job, "A001", &verdict), "offload");
    team_must(&team, team_open(&team, NULL, "the cut", NULL), "request");
    struct sl *sl = world_start(&team.w, NULL);
    const struct sl_key_location at = world_at(&team.w, "maker");
    const struct sl_key_revoke revocation = { .at = at, .name = TEAM_EDITOR };
    team_must(&team,
              world_finish(&team.w, sl, sl_key_revoke(sl, &revocation, &revoked, &team.w.err)),
              "revoke");
    team_must(&team, write_as(sl_mail_make, "t3", world_path(&team.w, "journal"), &made), "make");
}

/* ---- journal files ---- */

static unsigned parts, bodies, skipped;

static bool count_rolls(struct sl_mail_entry *e, const struct sl_entry_record *r, struct inside *)
{
    parts += r->kind == SL_ENTRY_PART ? 1 : 0;
    bodies += r->kind == SL_ENTRY_PART && e->stored.body.len > 0 ? 1 : 0;
    skipped += e->skipped;
    return true;
}

/* MAIL-5, MAIL-6 */
static void a_roll__is_abridged_and_nothing_counts_as_missing(void)
{
    struct sl_mail_report got;

    (void)forge_journal(count_rolls);
    CHECK_EQ(parts, 1);
    CHECK_EQ(bodies, 0);
    CHECK(skipped >= 2);
    CHECK_EQ(open_as("t1", world_path(&team.w, "journal"), false, &got), SL_OK);
    CHECK_EQ(got.missing, 0);
    CHECK(got.newest > 0 && got.newest <= got.made);
}

static bool drop_revocation(struct sl_mail_entry *, const struct sl_entry_record *r,
                            struct inside *)
{
    return r->kind != SL_ENTRY_REVOKED;
}

static bool skip_revocation(struct sl_mail_entry *e, const struct sl_entry_record *r,
                            struct inside *)
{
    static bool follows;

    e->skipped += follows ? 1 : 0;
    follows = r->kind == SL_ENTRY_REVOKED;
    return !follows;
}

/* MAIL-6, MAIL-8 */
static void a_revocation__that_is_left_out_or_skipped_counts_as_missing(void)
{
    struct sl_mail_report got;

    CHECK(refused_as(open_as("t1", forge_journal(drop_revocation), true, &got), "mail-incomplete"));
    CHECK_EQ(got.missing, 1);
    CHECK(refused_as(open_as("t1", forge_journal(skip_revocation), true, &got), "mail-incomplete"));
    CHECK(!world_is_there(&team.w, "t1/productions/film/seen/mail.age"));
}

static bool alter_revocation(struct sl_mail_entry *e, const struct sl_entry_record *r,
                             struct inside *)
{
    e->stored.journal_body.len -= r->kind == SL_ENTRY_REVOKED ? 1 : 0;
    return true;
}

static bool drop_request_body(struct sl_mail_entry *e, const struct sl_entry_record *r,
                              struct inside *)
{
    e->stored.body.len = r->kind == SL_ENTRY_REQUEST ? 0 : e->stored.body.len;
    return true;
}

/* MAIL-3 */
static void an_altered_entry__makes_the_file_invalid(void)
{
    struct sl_mail_report got;

    CHECK_EQ(open_as("t1", forge_journal(alter_revocation), true, &got), SL_E_BROKEN);
    CHECK_EQ(open_as("t1", forge_journal(drop_request_body), true, &got), SL_E_BROKEN);
}

/* The same record and signature, under a session block that the forger certified. */
static bool claim_revocation(struct sl_mail_entry *e, const struct sl_entry_record *r,
                             struct inside *in)
{
    static uint8_t bytes[SL_SESSION_BLOCK_MAX];
    struct sl_buf block = sl_buf_fixed(bytes, sizeof bytes);
    struct sl_session s;

    if (r->kind != SL_ENTRY_REVOKED)
        return true;
    inside_must(in, sl_session_read(e->stored.session, r->production, r->session, &s, &in->err),
                "s");
    sl_session_certify(&s, &in->o.vault->sign_key);
    inside_must(in, sl_session_write(&s, &block, &in->err), "block");
    e->stored.session = sl_buf_view(&block);
    return true;
}

/* MAIL-4, MAIL-7 */
static void a_revocation__that_was_seen_once_cannot_be_hidden_or_replaced(void)
{
    struct sl_mail_report got;

    CHECK_EQ(open_as("t2", world_path(&team.w, "journal"), true, &got), SL_OK);
    CHECK(refused_as(open_as("t2", forge_journal(drop_revocation), true, &got), "mail-revoked"));
    CHECK(refused_as(open_as("t2", forge_journal(claim_revocation), true, &got), "mail-revoked"));
}

static uint8_t revoking[SL_SESSION_BYTES];
static bool as_stranger; /* otherwise as the sender */

static bool find_revoking(struct sl_mail_entry *, const struct sl_entry_record *r, struct inside *)
{
    if (r->kind == SL_ENTRY_REVOKED)
        memcpy(revoking, r->session, sizeof revoking);
    return true;
}

/* Every entry of the revoking session, under a block that names another author. */
static bool usurp(struct sl_mail_entry *e, const struct sl_entry_record *r, struct inside *in)
{
    static uint8_t bytes[SL_SESSION_BLOCK_MAX];
    static struct sl_buf block;
    struct sl_sign_key stranger = { 0 };
    struct sl_session s;

    if (memcmp(r->session, revoking, sizeof revoking) != 0)
        return true;
    if (r->number == 0) {
        block = sl_buf_fixed(bytes, sizeof bytes);
        inside_must(in, sl_session_read(e->stored.session, r->production, r->session, &s, &in->err),
                    "session");
        inside_must(in, sl_sign_key_new(&stranger, &in->err), "key");
        sl_session_certify(&s, as_stranger ? &stranger : &in->o.vault->sign_key);
        sl_secret_free(stranger.bytes);
        inside_must(in, sl_session_write(&s, &block, &in->err), "block");
    }
    e->stored.session = sl_buf_view(&block);
    return true;
}

/* MAIL-12. The third trustee has read the revocation at the keepers. Without the signed copy
 * that it remembers, it still notices that the entry is missing. */
static void a_revocation__under_another_authors_name_counts_as_missing(void)
{
    struct sl_mail_report got;

    (void)forge_journal(find_revoking);
    CHECK(refused_as(open_as("t3", forge_journal(usurp), false, &got), "mail-revoked"));
    CHECK_EQ(unlink(world_path(&team.w, "t3/productions/film/seen/remembered.age")), 0);
    CHECK(refused_as(open_as("t3", forge_journal(usurp), false, &got), "mail-incomplete"));
    as_stranger = true;
    CHECK(refused_as(open_as("t3", forge_journal(usurp), false, &got), "mail-incomplete"));
}

/* MAIL-2 */
static void a_file__with_a_wrong_signature_or_from_a_stranger_is_refused(void)
{
    SL_AUTO_CLEAR(mail) m = { 0 }, again = { 0 };
    SL_AUTO_CLEAR(buf) packed = sl_buf_upto(SL_MAIL_PACKED_MAX);
    uint8_t digest[SL_SHA256_BYTES];
    struct sl_mail_report got;
    struct inside in;
    uint64_t bytes = 0;
    const char *path = new_file();

    inside_enter(&in, &team, "t3");
    CHECK_EQ(sl_mail_file_load(in.sl, world_path(&team.w, "journal"), in.o.vault, SL_MAIL_JOURNAL,
                               &m, &in.err),
             SL_OK);
    sl_secret_free(in.o.vault->sign_key.bytes);
    inside_must(&in, sl_sign_key_new(&in.o.vault->sign_key, &in.err), "key");
    inside_must(&in,
                sl_mail_encode_signed(sl_buf_view(&m.content), &in.o.vault->sign_key, &packed,
                                      digest, &in.err),
                "pack");
    CHECK_EQ(packed.len % 65536, 0);
    memcpy(packed.at + 12, m.sender, sizeof m.sender);
    CHECK_EQ(sl_mail_decode_signed(sl_buf_view(&packed), &again, &in.err), SL_E_BROKEN);
    CHECK_EQ(sl_mail_file_sign_encrypt_write(in.sl, path, in.o.vault, sl_buf_view(&m.content),
                                             digest, &bytes, &in.err),
             SL_OK);
    inside_leave(&in);
    CHECK(refused_as(open_as("t1", path, true, &got), "mail-stranger"));
}

/* ---- replies ---- */

static bool repeat_first(struct sl_mail_entry *e, const struct sl_entry_record *r, struct inside *)
{
    static struct sl_mail_entry first;

    first = r->number == 0 ? *e : first;
    *e = first;
    return true;
}

/* MAIL-10 */
static void a_reply__holds_only_its_senders_entries_each_once(void)
{
    struct sl_mail_report got;

    for (unsigned i = 1; i <= team.w.keepers; i++)
        world_hide(&team.w, i, true);
    CHECK_EQ(team_answer(&team, NULL, "t2", false), SL_E_RETRY);
    CHECK_EQ(write_as(sl_mail_reply, "t2", world_path(&team.w, "reply"), &got), SL_OK);
    for (unsigned i = 1; i <= team.w.keepers; i++)
        world_hide(&team.w, i, false);
    const size_t before = world_count(&team.w, "keepers", "s");
    CHECK(refused_as(
        write_as(sl_mail_carry, "maker", forge("reply", SL_MAIL_REPLY, "t1", NULL), &got),
        "mail-invalid"));
    CHECK(refused_as(
        write_as(sl_mail_carry, "maker", forge("reply", SL_MAIL_REPLY, "t2", repeat_first), &got),
        "mail-invalid"));
    CHECK_EQ(world_count(&team.w, "keepers", "s"), before);
    CHECK_EQ(write_as(sl_mail_carry, "maker", world_path(&team.w, "reply"), &got), SL_OK);
    CHECK_EQ(world_count(&team.w, "keepers", "s"), before + got.added * team.w.keepers);
    CHECK(got.added >= 3);
}

int main(void)
{
    static const struct check_case cases[] = {
        CASE(a_roll__is_abridged_and_nothing_counts_as_missing),
        CASE(a_revocation__that_is_left_out_or_skipped_counts_as_missing),
        CASE(an_altered_entry__makes_the_file_invalid),
        CASE(a_revocation__that_was_seen_once_cannot_be_hidden_or_replaced),
        CASE(a_revocation__under_another_authors_name_counts_as_missing),
        CASE(a_file__with_a_wrong_signature_or_from_a_stranger_is_refused),
        CASE(a_reply__holds_only_its_senders_entries_each_once),
    };

    prepare();
    const int status = check_run(cases, sizeof cases / sizeof *cases);
    team_end(&team);
    return status;
}
