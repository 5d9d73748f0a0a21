/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Whoever finds a kit writes entries as long as its keepers take them. Film comes back all the
 * same, and status says what was too much.
 */
#include "api/hostile_author.h"
#include "journal/session_writer.h"

#define OVER 5u

/* Each session under a key drawn for it; all at one keeper. */
static void flood(struct world *w, unsigned count)
{
    struct insider in;
    struct sl_vault *as = calloc(1, sizeof *as);
    struct sl_entry_args says = { .kind = SL_ENTRY_CLOSED };

    insider_enter(&in, w);
    world_must(as != NULL, "memory");
    *as = *in.vault; /* borrowed */
    for (unsigned i = 0; i < count; i++) {
        SL_AUTO_FREE(session_writer) *session = NULL;
        SL_AUTO_CLEAR(encrypted_entry) out = { 0 };
        char folder[1024];
        insider_must(&in, sl_sign_key_new(&as->sign_key, &in.err), "key");
        insider_must(&in, sl_session_writer_new(sl_os_real(), as, &session, &in.err), "session");
        insider_must(&in, sl_session_writer_make_entry(session, &says, &out, &in.err), "entry");
        const char *path = insider_path(&in, 1, &out.names[0]);
        (void)snprintf(folder, sizeof folder, "%.*s", (int)(strrchr(path, '/') - path), path);
        (void)mkdir(folder, 0700);
        world_must(folder_write(path, out.copies, SL_STORED_ENTRY_BYTES) == 0, "slip");
        sl_secret_free(as->sign_key.bytes);
    }
    free(as);
    insider_end(&in);
}

static void flood__leaves_every_roll_and_is_counted(void)
{
    static const uint8_t bytes[1000] = { 1, 2, 3 };
    struct world w;
    struct hostile h;

    world_new(&w, 2, 1);
    hostile_begin(&h, &w, 0);
    hostile_pack(&h, bytes, sizeof bytes);
    hostile_file(&h, "\"path\":\"a\"", 0, bytes, 0, sizeof bytes);
    hostile_part(&h, "A001", 0, true, false);
    hostile_end(&h);
    flood(&w, SL_UNTRUSTED_SESSIONS_MAX + OVER);
    for (unsigned look = 0; look < 2; look++) { /* the first time, and every other */
        struct sl_key_location at = world_at(&w, "abroad");
        struct sl *sl = world_start(&w, NULL);
        struct sl_status s;
        CHECK_EQ(world_finish(&w, sl, world_get_status(sl, &at, SL_STATUS_LIST_ALL, &s, &w.err)),
                 SL_OK);
        CHECK(world_said(
            &w, "5 runs of Safelight are ignored, because they exceed the limit per author"));
        CHECK_EQ(s.over_sessions, OVER);
        CHECK_EQ(s.over_entries, OVER);
        CHECK(strcmp(s.over_by, "unauthorised keys") == 0);
        CHECK_EQ(s.untrusted, SL_UNTRUSTED_SESSIONS_MAX + OVER);
        CHECK_EQ(s.roll_count, 1);
        CHECK_EQ(s.keepers[0].lied_entries + s.keepers[0].missing_entries, 0);
    }
    CHECK_EQ(world_restore(&w, NULL, "camera/A001", "back", NULL), SL_OK);
    CHECK(world_is_there(&w, "back/a"));

    /* ASK-7: the dropped sessions may be an unconfirmed kit's, until the administrator says no. */
    CHECK_EQ(world_restore(&w, NULL, "camera", "all", NULL), SL_E_RETRY);
    CHECK(strstr(w.err.text, "--reject-unknown") != NULL && world_is_there(&w, "all/A001/a"));
    struct sl_key_location at = world_at(&w, "abroad");
    struct sl *sl = world_start(&w, NULL);
    CHECK_EQ(world_finish(&w, sl, world_decide(sl, &at, NULL, SL_DECISION_REJECT_UNKNOWN, &w.err)),
             SL_OK);
    CHECK_EQ(world_restore(&w, NULL, "camera", "all", NULL), SL_OK);
    world_end(&w);
}

int main(void)
{
    static const struct check_case cases[] = {
        CASE(flood__leaves_every_roll_and_is_counted),
    };

    return check_run(cases, sizeof cases / sizeof *cases);
}
