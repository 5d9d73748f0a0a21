/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * `seized` with journals that the program alone does not write: two keys with one name, and a
 * revoked key that goes on requesting lockers. tests/story/72-replacement-lockers.sh has the
 * ordinary cases.
 */
#include "api/seized.h"
#include "base/hex.h"
#include "open_production/sync_journal.h"
#include "trustees/trustee_history.h"

/* The editor's revoked key requests a later locker, and claims to grant it to itself. */
static void request_and_grant(struct team *c, const char *locker)
{
    SL_AUTO_CLEAR(buf) care = sl_buf_upto(4096);
    SL_AUTO_CLEAR(buf) bytes = { 0 };
    struct sl_journal *j = NULL;
    struct sl_locker_key key;
    struct sl_request request;
    struct inside in;

    inside_enter(&in, c, TEAM_EDITOR);
    inside_must(&in, sl_production_sync_journal(in.sl, &in.o, false, &j, &in.err), "journal");
    inside_must(&in,
                sl_journal_fetch_encrypted_locker_key(j, sl_journal_later_locker_by_name(j, locker),
                                                      &key, &in.err),
                locker);
    sl_journal_free(j);
    inside_ask(&in, &key, &in.o.vault->sign_key, &request, &bytes);
    inside_say_request(&in, &request, &bytes);
    sl_history_request_hash_hex(&request, c->request);

    struct sl_grant_journal_body grant = { .locker = key.locker };
    sl_sign_get_public_key(&in.o.vault->sign_key, grant.grantee);
    inside_must(&in, sl_grant_journal_body_write(&grant, &care, &in.err), "grant");
    inside_say(&in, &(struct sl_entry_content){ .kind = SL_ENTRY_GRANT,
                                                .body = sl_view_of("no key"),
                                                .recipients = &in.o.vault->journal_recipient,
                                                .recipient_count = 1,
                                                .journal_body = sl_buf_view(&care) });
    inside_leave(&in);
}

static void revoked_key__cannot_have_a_new_locker_replaced(void)
{
    SL_AUTO_CLEAR(seized_done) done = { 0 };
    struct team c;

    team_whole(&c, 1, 1);
    CHECK_EQ(team_seized(&c, NULL, TEAM_EDITOR, &done), SL_OK);
    request_and_grant(&c, "sound-2");
    const sl_rc approved = team_answer(&c, NULL, "t1", true);
    CHECK(approved == SL_E_MISSING || approved == SL_E_REFUSED);
    CHECK_EQ(team_seized(&c, NULL, TEAM_EDITOR, &done), SL_OK);
    CHECK(done.again && done.locker_count == 3 && done.lockers[0].again && done.lockers[1].again &&
          strcmp(done.lockers[1].replacement, "sound-2") == 0 &&
          done.lockers[2].state == SL_SEIZED_DOUBTFUL);
    CHECK_EQ(team_later_lockers(&c), 2);
    team_end(&c);
}

static void name_with_two_keys__is_refused_and_the_key_is_accepted(void)
{
    SL_AUTO_CLEAR(seized_done) done = { 0 };
    SL_AUTO_FREE(vault) *stranger = NULL;
    char key[sizeof done.key];
    struct inside in;
    struct team c;

    team_whole(&c, 1, 1);
    CHECK_EQ(team_seized(&c, NULL, "t1", &done), SL_E_REFUSED);
    CHECK_EQ(done.role, SL_SEIZED_TRUSTEE);
    team_must(&c, sl_vault_new(&stranger, &c.w.err), "a kit");
    stranger->role = SL_ROLE_CAPTURE;
    CHECK_EQ(sl_sign_key_new(&stranger->sign_key, NULL), SL_OK);
    inside_enter(&in, &c, "maker");
    inside_must(&in,
                sl_entry_writer_authorise_kit(in.sl, &in.o, NULL, stranger, TEAM_EDITOR, &in.err),
                "kit");
    inside_leave(&in);
    CHECK_EQ(team_seized(&c, NULL, TEAM_EDITOR, &done), SL_E_USAGE);
    CHECK(!done.revoked && done.role == SL_SEIZED_NOBODY);

    uint8_t public[SL_SIGN_PUBLIC_BYTES];
    inside_enter(&in, &c, TEAM_EDITOR);
    sl_sign_get_public_key(&in.o.vault->sign_key, public);
    sl_hex_encode((struct sl_view){ public, sizeof public }, key);
    key[16] = '\0';
    inside_leave(&in);
    CHECK_EQ(team_later_lockers(&c), 0);
    CHECK_EQ(team_seized(&c, NULL, key, &done), SL_OK);
    CHECK(done.revoked && done.role == SL_SEIZED_MEMBER && done.locker_count == 2);
    team_end(&c);
}

int main(void)
{
    static const struct check_case cases[] = {
        CASE(revoked_key__cannot_have_a_new_locker_replaced),
        CASE(name_with_two_keys__is_refused_and_the_key_is_accepted),
    };

    return check_run(cases, sizeof cases / sizeof *cases);
}
