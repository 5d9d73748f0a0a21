/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Keepers that the maker added or moved: taken up by another home when it reads the journal, kept
 * there, and left where they stand in another's way (DEED-15).
 */
#include "entry_writing/entry_writer.h"
#include "fake/world.h"
#include "format/control_bodies.h"
#include "format/keep_protocol.h"
#include "keeper/credentials.h"
#include "keepers/raids.h"
#include "open_production/open.h"
#include "open_production/sync_journal.h"
#include "production/credentials.h"
#include "rotation/rotation.h"

static struct sl_key_location at(const struct world *w, const char *home)
{
    return (struct sl_key_location){ .key_folder = world_path(w, home), .from = { .fd = -1 } };
}

static void say(const struct world *w, struct sl *sl, uint32_t kind, const struct sl_buf *body)
{
    SL_AUTO_CLEAR(production) open = { 0 };
    SL_AUTO_FREE(journal) *j = NULL;
    struct sl_entry_content says = { .kind = kind, .journal_body = sl_buf_view(body) };
    struct sl_key_location home = at(w, "abroad");
    struct sl_err err = { 0 };

    CHECK_EQ(sl_production_open(sl, &home, &open, &err), SL_OK);
    CHECK_EQ(sl_production_sync_journal(sl, &open, false, &j, &err), SL_OK);
    CHECK_EQ(sl_entries_publish(sl, &open, j, &says, 1, &err), SL_OK);
    if (err.text[0] != '\0')
        printf("# %s\n", err.text);
}

static struct sl_id say_keeper_at(const struct world *w, struct sl *sl, const char *alias,
                                  const char *url, uint8_t shard, const char *words)
{
    SL_AUTO_CLEAR(buf) body = sl_buf_upto(SL_STORED_ENTRY_BYTES);
    struct sl_keeper_body deed = { .keeper = { .shard = shard } };

    (void)usleep(1100000); /* what is claimed has seconds: who came first shall be told apart */
    sl_id_generate(&deed.keeper.id);
    (void)snprintf(deed.keeper.alias, sizeof deed.keeper.alias, "%s", alias);
    (void)snprintf(deed.keeper.url, sizeof deed.keeper.url, "%s", url);
    deed.credentials = (struct sl_view){ (const uint8_t *)words, strlen(words) };
    CHECK_EQ(sl_keeper_body_write(&deed, &body, NULL), SL_OK);
    say(w, sl, SL_ENTRY_KEEPER, &body);
    return deed.keeper.id;
}

static void say_keeper(const struct world *w, struct sl *sl, const char *alias, uint8_t shard,
                       const char *words)
{
    char url[64];

    (void)snprintf(url, sizeof url, "dav://127.0.0.1:1/%s", alias);
    (void)say_keeper_at(w, sl, alias, url, shard, words);
}

/* DEED-14, DEED-15 */
static void keeper__that_was_added_is_taken_up_and_kept(void)
{
    struct world w;
    struct sl_key_location abroad;
    struct sl_err err = { 0 };

    world_new(&w, 2, 1);
    struct sl *sl = world_start(&w, NULL);
    CHECK_EQ(world_home(&w, NULL, SL_KEY_FOLDER_ABROAD, "reader"), SL_OK);
    abroad = at(&w, "reader"); /* who says it knows it already */
    say_keeper(&w, sl, "barn", 200, "read=R\n");
    say_keeper(&w, sl, "loft", 201, "write=W\n"); /* words of another part */
    say_keeper(&w, sl, "barn", 202, "");          /* the name of another */
    say_keeper(&w, sl, "shed", 200, "");          /* the shard number of another */
    for (int i = 0; i < 2; i++) {                 /* shown, and not called; then in the home */
        SL_AUTO_CLEAR(production) open = { 0 };
        SL_AUTO_FREE(journal) *j = NULL;
        struct sl_view word;
        CHECK_EQ(sl_production_open(sl, &abroad, &open, &err), SL_OK);
        size_t before = open.vault->keeper_count;
        if (i == 0)
            CHECK_EQ(sl_production_sync_journal(sl, &open, false, &j, &err), SL_OK);
        const struct sl_vault *v = open.vault;
        size_t n = v->keeper_count;
        CHECK_EQ(n, before);
        CHECK_EQ(open.has_deferred_keepers, i == 0);
        if (i == 0) {
            CHECK(strstr(w.heard,
                         "the administrator added keeper 'barn': dav://127.0.0.1:1/barn") != NULL);
            CHECK_EQ(n, 2);
            continue;
        }
        CHECK(n >= 4 && strcmp(v->keepers[n - 2].alias, "barn") == 0);
        CHECK_EQ(v->keepers[n - 2].shard, 200);
        CHECK(sl_credentials_get(v->credentials[n - 2], SL_ACCESS_READ, "read", &word) &&
              word.len == 1);
        CHECK(strcmp(v->keepers[n - 1].alias, "loft") == 0 && v->credentials[n - 1] == NULL);
    }
    sl_end(sl);
    world_end(&w);
}

#define TOKEN_TEXT "cccccccccccccccccccccccccccccccccccccccccccccccccccccccccccccccc"

static void say_right(const struct world *w, struct sl *sl, const struct sl_id *keeper)
{
    SL_AUTO_CLEAR(buf) body = sl_buf_upto(SL_STORED_ENTRY_BYTES);
    uint8_t token[SL_KEEP_TOKEN_BYTES];
    struct sl_entry_token_body deed = { *keeper, { token, sizeof token } };

    memset(token, 0xcc, sizeof token);
    CHECK_EQ(sl_entry_token_body_write(&deed, &body, NULL), SL_OK);
    say(w, sl, SL_ENTRY_TOKEN, &body);
}

/* Who was invited before there was such a right finds it in the journal, and keeps it. */
static void right__is_taken_up_for_a_keeper_that_has_one(void) /* DEED-19 */
{
    struct world w;
    struct sl_key_location reader;
    struct sl_id nobody;

    world_new(&w, 2, 1);
    struct sl *sl = world_start(&w, NULL);
    CHECK_EQ(world_home(&w, NULL, SL_KEY_FOLDER_ABROAD, "reader"), SL_OK);
    reader = at(&w, "reader");
    struct sl_id box = say_keeper_at(&w, sl, "box", "keep://127.0.0.1:1/" TOKEN_TEXT, 200,
                                     "read=" TOKEN_TEXT "\n");
    for (int i = 0; i < 3; i++) { /* the keeper is met; then the right; then both are in the home */
        SL_AUTO_CLEAR(production) open = { 0 };
        SL_AUTO_FREE(journal) *j = NULL;
        struct sl_view word;
        CHECK_EQ(sl_production_open(sl, &reader, &open, NULL), SL_OK);
        if (i < 2)
            CHECK_EQ(sl_production_sync_journal(sl, &open, false, &j, NULL), SL_OK);
        const struct sl_vault *v = open.vault;
        CHECK_EQ(v->keeper_count, i == 0 ? 2 : 3);
        if (i == 0) {
            sl_id_generate(&nobody);
            say_right(&w, sl, &nobody);
            say_right(&w, sl, &v->keepers[0].id); /* a folder */
            say_right(&w, sl, &box);
            continue;
        }
        CHECK(v->credentials[0] == NULL && v->credentials[1] == NULL);
        CHECK(sl_credentials_get(v->credentials[2], SL_ACCESS_ENTRY, "entry", &word) &&
              memcmp(word.at, TOKEN_TEXT, word.len) == 0);
    }
    sl_end(sl);
    world_end(&w);
}

/* ---- keepers that moved ---- */

static void say_moved(const struct world *w, struct sl *sl, const struct sl_keeper_info *keeper,
                      const char *url)
{
    SL_AUTO_CLEAR(buf) body = sl_buf_upto(SL_STORED_ENTRY_BYTES);
    struct sl_keeper_body deed = { .keeper = *keeper };

    (void)usleep(1100000); /* as above */
    (void)snprintf(deed.keeper.url, sizeof deed.keeper.url, "%s", url);
    CHECK_EQ(sl_keeper_moved_body_write(&deed, &body, NULL), SL_OK);
    say(w, sl, SL_ENTRY_MOVED, &body);
}

/* A home opens and reads the journal: where is the first keeper for it, and does it answer? */
static bool lies_at(const struct world *w, struct sl *sl, const char *home, const char *url)
{
    SL_AUTO_CLEAR(production) open = { 0 };
    SL_AUTO_FREE(journal) *j = NULL;
    struct sl_key_location where = at(w, home);

    CHECK_EQ(sl_production_open(sl, &where, &open, NULL), SL_OK);
    CHECK_EQ(sl_production_sync_journal(sl, &open, false, &j, NULL), SL_OK);
    return strcmp(open.vault->keepers[0].url, url) == 0 && !j->keepers[0].unreachable;
}

/* The maker says where it is; another home follows a folder at once, and keeps it (DEED-26). */
static void keeper__that_moved_is_shown_and_taken_up(void)
{
    struct world w;
    struct sl_err err = { 0 };

    world_new(&w, 3, 2);
    struct sl *sl = world_start(&w, NULL);
    CHECK_EQ(world_home(&w, NULL, SL_KEY_FOLDER_ABROAD, "reader"), SL_OK);
    const char *before = world_keeper(&w, 1), *after = world_path(&w, "elsewhere");
    const struct sl_keeper_move job = { .at = at(&w, "abroad"), .alias = "k1", .address = after };
    CHECK(sl_keeper_move(sl, &job, &err) != SL_OK); /* it does not lie there yet */
    CHECK(lies_at(&w, sl, "abroad", before));
    world_must(rename(before, after) == 0, after);
    CHECK_EQ(sl_keeper_move(sl, &job, &err), SL_OK);
    CHECK(lies_at(&w, sl, "abroad", after));
    CHECK_EQ(sl_keeper_move(sl, &job, &err), SL_OK); /* the same words again */
    CHECK(lies_at(&w, sl, "reader", after));
    CHECK(strstr(w.heard, "keeper 'k1' answers at its new address") != NULL);
    w.heard[0] = '\0';
    CHECK(lies_at(&w, sl, "reader", after));
    CHECK(strstr(w.heard, "moved") == NULL); /* it stands in the home */
    sl_end(sl);
    world_end(&w);
}

static sl_rc make_kit(struct world *w)
{
    const char *const lockers[] = { "camera" };
    const struct sl_kit_make job = { .at = at(w, "reader"),
                                     .lockers = lockers,
                                     .locker_count = 1,
                                     .out = world_path(w, "cam.kit"),
                                     .new_no_passphrase = true };
    struct sl_kit_made made;
    struct sl *sl = world_start(w, NULL);

    return world_finish(w, sl, sl_kit_make(sl, &job, &made, &w->err));
}

/* DEED-26 */
static void new_server__is_shown_before_a_kit_or_a_copy_gets_it(void)
{
    SL_AUTO_CLEAR(production) open = { 0 };
    struct world w;

    world_new(&w, 2, 1);
    struct sl *sl = world_start(&w, NULL);
    CHECK_EQ(world_home(&w, NULL, SL_KEY_FOLDER_ABROAD, "reader"), SL_OK);
    const struct sl_id attic = say_keeper_at(&w, sl, "attic", "/nowhere/attic", 200, "");
    say_keeper(&w, sl, "barn", 201, "");
    CHECK_EQ(world_home(&w, NULL, SL_KEY_FOLDER_ABROAD, "copy"), SL_E_RETRY);
    CHECK_EQ(world_home(&w, NULL, SL_KEY_FOLDER_ABROAD, "copy"), SL_OK);
    const struct sl_key_location copy = at(&w, "copy");
    CHECK_EQ(sl_production_open(sl, &copy, &open, NULL), SL_OK);
    CHECK_EQ(open.vault->keeper_count, 4);
    CHECK_EQ(make_kit(&w), SL_E_RETRY);
    const char *shown = strstr(w.heard, "added keeper 'barn'");
    CHECK(shown != NULL && strstr(shown + 1, "added keeper 'barn'") == NULL);
    say_moved(&w, sl, &(struct sl_keeper_info){ .id = attic, .shard = 200, .alias = "attic" },
              "dav://127.0.0.1:1/attic");
    CHECK_EQ(make_kit(&w), SL_E_RETRY);
    CHECK(strstr(w.heard, "the administrator says that keeper 'attic' has moved") != NULL);
    CHECK(access(world_path(&w, "cam.kit"), F_OK) != 0);
    CHECK_EQ(make_kit(&w), SL_OK);
    sl_end(sl);
    world_end(&w);
}

static void keeper__moves_to_no_place_of_another(void)
{
    struct world w;
    struct sl_err err = { 0 };

    world_new(&w, 3, 2);
    struct sl *sl = world_start(&w, NULL);
    struct sl_keeper_move job = { .at = at(&w, "abroad"), .alias = "k1" };
    const char *second = world_keeper(&w, 2);
    world_folder(&w, "bare");
    const struct {
        const char *alias, *place, *says;
        sl_rc rc;
    } wrong[] = {
        { "k1", second, "found keeper 'k2' in", SL_E_MISSING },
        { "k1", world_path(&w, "bare"), "found no data of keeper 'k1' in", SL_E_MISSING },
        { "k9", second, "the keepers are: k1 k2 k3", SL_E_MISSING },
        { "k1", "@file", "reading the credentials of keeper 'k1'", SL_E_MISSING },
        { "k1", world_path(&w, "nowhere"), "nothing was changed", SL_E_RETRY },
    };
    for (size_t i = 0; i < sizeof wrong / sizeof *wrong; i++) {
        job.alias = wrong[i].alias;
        job.address = wrong[i].place;
        CHECK_EQ(sl_keeper_move(sl, &job, &err), wrong[i].rc);
        CHECK(strstr(err.text, wrong[i].says) != NULL);
    }
    CHECK(lies_at(&w, sl, "abroad", world_keeper(&w, 1)));
    sl_end(sl);
    world_end(&w);
}

/* DEED-21, DEED-22: nothing there, and a folder of the right name with nothing in it. */
static void keeper__keeps_its_address_until_the_new_one_has_answered(void)
{
    static const char *const wrong[] = { "nowhere", "empty" };
    SL_AUTO_CLEAR(production) open = { 0 };
    struct world w;
    char inside[64] = "empty/", id[SL_ID_TEXT];

    world_new(&w, 3, 2);
    struct sl *sl = world_start(&w, NULL);
    struct sl_key_location maker = at(&w, "abroad");
    CHECK_EQ(world_home(&w, NULL, SL_KEY_FOLDER_ABROAD, "reader"), SL_OK);
    CHECK_EQ(sl_production_open(sl, &maker, &open, NULL), SL_OK);
    const struct sl_keeper_info keeper = open.vault->keepers[0];
    sl_id_text(&keeper.id, id);
    (void)snprintf(inside, sizeof inside, "empty/%s", id);
    world_folder(&w, inside);
    for (size_t i = 0; i < 2; i++) {
        say_moved(&w, sl, &keeper, world_path(&w, wrong[i]));
        for (int run = 0; run < 3; run++)
            CHECK(lies_at(&w, sl, "reader", world_keeper(&w, 1)));
    }
    world_copy(world_keeper(&w, 1), world_path(&w, "right"));
    say_moved(&w, sl, &keeper, world_path(&w, "right")); /* the last word counts */
    for (int run = 0; run < 3; run++) /* a copy takes no way in where the keeper still answers */
        CHECK(lies_at(&w, sl, "reader", world_keeper(&w, 1)));
    folder_remove(world_keeper(&w, 1));
    CHECK(lies_at(&w, sl, "reader", world_path(&w, "right")));
    sl_end(sl);
    world_end(&w);
}

/* By the rule of the verdict: a box that the third keeper shows to be that of the first two. */
static void raids__take_a_server_by_all_its_names(void)
{
    static const char *const disks[] = { "net:nas.local+net:fd00::5", "net:192.168.1.5", "sda",
                                         "net:nas.local+net:192.168.1.5" };
    static struct sl_status_raid raids[SL_RAIDS_MAX];
    struct sl_keeper_line lines[4] = { 0 };
    struct sl_keeper_location where[4] = { 0 };
    SL_AUTO_FREE(vault) *v = NULL;
    unsigned count = 0;

    CHECK_EQ(sl_vault_new(&v, NULL), SL_OK);
    v->keeper_count = 4;
    v->need = 1;
    for (size_t i = 0; i < 4; i++) {
        lines[i].remote = i != 2;
        (void)snprintf(lines[i].kind, sizeof lines[i].kind, "sftp");
        (void)snprintf(lines[i].disk, sizeof lines[i].disk, "%s", disks[i]);
        (void)snprintf(where[i].disk, sizeof where[i].disk, "%s", disks[i]);
    }
    sl_keepers_group_by_shared_risk(v, lines, where, raids, &count);
    CHECK_EQ(count, 3); /* this machine with its disk, the box, the disk */
    CHECK_EQ(raids[1].keepers, 1u | 2u | 8u);
    CHECK_EQ(raids[2].keepers, 4u);
}

/* Four keepers, two suffice; what each roll has where, and who is there. */
static void left__is_who_has_everything_now(void)
{
    static const struct {
        const char *why;
        uint32_t away, lies, full[2]; /* of two rolls */
        unsigned left, after_raid;    /* that takes keepers 0 and 1 */
        bool suffice;
    } rows[] = {
        { "nothing is lost", 0, 0, { 15, 15 }, 4, 2, true },
        { "two are away", 3, 0, { 15, 15 }, 2, 2, true },
        { "of the others, two are away", 12, 0, { 15, 15 }, 2, 0, false },
        { "one lies", 0, 4, { 15, 15 }, 3, 1, false },
        { "one holds nothing", 0, 0, { 7, 7 }, 3, 1, false },
        { "one lacks something of one roll", 0, 0, { 15, 7 }, 3, 1, false },
        { "a roll that is lost already hides no raid", 0, 0, { 15, 1 }, 4, 2, true },
        { "too few are there", 7, 0, { 15, 15 }, 1, 1, false },
        { "nobody is there", 15, 0, { 15, 15 }, 0, 0, false },
    };

    for (size_t i = 0; i < sizeof rows / sizeof *rows; i++) {
        struct sl_copies_row rolls[] = { { .verified = rows[i].full[0] },
                                         { .copied = rows[i].full[1] } };
        struct sl_status_disks disks = { .copies = { .rows = rolls, .row_count = 2 } };
        static struct sl_status s;
        s = (struct sl_status){ .need = 2, .keeper_count = 4, .raid_count = 1, .roll_count = 2 };
        s.raids[0].keepers = 3;
        for (unsigned k = 0; k < 4; k++) {
            s.keepers[k].unreachable = (rows[i].away >> k & 1) != 0;
            s.keepers[k].lied_entries = rows[i].lies >> k & 1;
        }
        s.here = sl_keepers_find_usable(&s);
        sl_keepers_count_raid_survivors(&s, &disks);
        if (s.left != rows[i].left || s.raids[0].left != rows[i].after_raid)
            printf("# %s: %u, %u\n", rows[i].why, s.left, s.raids[0].left);
        CHECK_EQ(s.left, rows[i].left);
        CHECK_EQ(s.raids[0].left, rows[i].after_raid);
        CHECK_EQ(s.raids[0].suffice, rows[i].suffice);
        disks.unplugged = rows[i].away;
        sl_keepers_count_raid_survivors(&s, &disks);
        CHECK_EQ(s.left, rows[i].left);
        CHECK_EQ(s.raids[0].left, rows[i].away != 0 ? 2 : rows[i].after_raid);
        CHECK_EQ(disks.left_answering[0], rows[i].after_raid);
        disks.copies.row_count = 0; /* Without rolls, all that answer count. */
        sl_keepers_count_raid_survivors(&s, &disks);
        CHECK_EQ(s.left, 4 - __builtin_popcount(rows[i].away | rows[i].lies));
    }
}

int main(void)
{
    static const struct check_case cases[] = {
        CASE(keeper__that_was_added_is_taken_up_and_kept),
        CASE(right__is_taken_up_for_a_keeper_that_has_one),
        CASE(keeper__that_moved_is_shown_and_taken_up),
        CASE(new_server__is_shown_before_a_kit_or_a_copy_gets_it),
        CASE(keeper__moves_to_no_place_of_another),
        CASE(keeper__keeps_its_address_until_the_new_one_has_answered),
        CASE(raids__take_a_server_by_all_its_names),
        CASE(left__is_who_has_everything_now),
    };

    return check_run(cases, sizeof cases / sizeof *cases);
}
