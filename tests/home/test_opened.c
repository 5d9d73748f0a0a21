/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Lockers that were opened in a home: their keys lie in the drawer and not in the vault file, a
 * closed one stays closed, and keys that earlier versions left in that file move.
 */
#include "home/locker_keys.h"

#include "fake/quorum_vault.h"
#include "home/fixture.h"
#include "home/keys.h"

#define VAULT "productions/film/vault.txt"
#define KEY   "AGE-SECRET-KEY-1"

static struct sl_age_identity *camera, *sound; /* the keys of the two lockers */

/* How many identities the vault file has besides the person's and care's. */
static int strays(void)
{
    static char text[1 << 16];
    FILE *f = fopen(folder_path(dir, VAULT), "re");
    int count = -2;

    memset(text, 0, sizeof text);
    CHECK(f != NULL && fread(text, 1, sizeof text - 1, f) > 0);
    if (f != NULL)
        (void)fclose(f);
    for (const char *at = text; (at = strstr(at, KEY)) != NULL; at++)
        count++;
    return count;
}

static void begin(void)
{
    sl_vault_free(vault);
    vault = fake_vault("/d", 3, 2);
    sl_age_identity_free(camera);
    sl_age_identity_free(sound);
    camera = SL_TAKE(vault->locker_identities[0]);
    sound = SL_TAKE(vault->locker_identities[1]);
    fake_quorum(vault, SL_ROLE_MEMBER);
    folder_remove(folder_path(dir, "productions"));
    (void)remove(folder_path(dir, "identity.txt"));
    sl_home_free(home);
    CHECK_EQ(sl_home_open(sl_os_real(), dir, true, &home, NULL), SL_OK);
    CHECK_EQ(sl_home_store_new_vault(home, vault, NULL, true, NULL), SL_OK);
}

/* The file as earlier versions left it: with camera's key at the end of its line. */
static void leave_stray(void)
{
    SL_AUTO_FREE(secret) *key = NULL;
    SL_AUTO_FREE(secret) *text = NULL;
    char recipient[SL_AGE_RECIPIENT_TEXT];
    static char old[1 << 16], new[1 << 16];

    CHECK_EQ(sl_vault_encode(vault, &text, NULL), SL_OK);
    CHECK_EQ(sl_age_identity_to_text(camera, &key, NULL), SL_OK);
    (void)snprintf(old, sizeof old, "%.*s", (int)sl_secret_expose(text).len,
                   (const char *)sl_secret_expose(text).at);
    sl_age_recipient_to_text(&vault->lockers[0].recipient, recipient);
    char *end = strstr(strstr(old, "\nlocker "), recipient) + strlen(recipient);
    int len = snprintf(new, sizeof new, "%.*s %s%s", (int)(end - old), old,
                       (const char *)sl_secret_expose(key).at, end);
    CHECK_EQ(folder_write(folder_path(dir, VAULT), new, (size_t)len), 0);
    CHECK_EQ(strays(), 1);
}

/* As every command begins. */
static void load(void)
{
    sl_vault_free(vault);
    vault = NULL;
    CHECK_EQ(sl_home_load_vault_no_prompt(home, "film", NULL, &vault, NULL), SL_OK);
    CHECK_EQ(sl_locker_keys_migrate_legacy(home, vault, NULL, NULL), SL_OK);
    CHECK(vault->locker_identities[0] == NULL && vault->locker_identities[1] == NULL);
    CHECK_EQ(strays(), 0);
}

static bool is_open(int locker)
{
    SL_AUTO_FREE(age_identity) *got = NULL;

    return sl_locker_keys_load(home, vault, locker, &got, NULL) == SL_OK && got != NULL;
}

/* VAULT-8 */
static void opened__is_written_into_no_vault_file(void)
{
    begin();
    CHECK_EQ(sl_locker_keys_store_unless_locked(home, vault, 0, camera, NULL), SL_OK);
    CHECK_EQ(sl_locker_keys_store_unless_locked(home, vault, 1, camera, NULL), SL_E_BROKEN);
    CHECK_EQ(sl_locker_keys_load(home, vault, 0, &vault->locker_identities[0], NULL), SL_OK);
    CHECK(vault->locker_identities[0] != NULL);
    CHECK_EQ(sl_home_overwrite_vault(home, vault, NULL, NULL), SL_OK);
    CHECK_EQ(strays(), 0);
}

static void closed__stays_so_until_its_person_wants_it(void)
{
    begin();
    CHECK_EQ(sl_locker_keys_store_unless_locked(home, vault, 0, camera, NULL), SL_OK);
    CHECK_EQ(sl_locker_keys_replace_with_lock_mark(home, vault, 0, NULL), SL_OK);
    CHECK(sl_locker_keys_has_lock_mark(home, vault, 0) &&
          !sl_locker_keys_has_lock_mark(home, vault, 1));
    CHECK_EQ(sl_locker_keys_store_unless_locked(home, vault, 0, camera, NULL), SL_OK);
    CHECK(!is_open(0));
    CHECK_EQ(sl_locker_keys_remove_lock_mark(home, vault, 0, NULL), SL_OK);
    CHECK_EQ(sl_locker_keys_store_unless_locked(home, vault, 0, camera, NULL), SL_OK);
    /* what is open stays so */
    CHECK_EQ(sl_locker_keys_remove_lock_mark(home, vault, 0, NULL), SL_OK);
    CHECK(is_open(0) && !sl_locker_keys_has_lock_mark(home, vault, 0));
}

/* A home abroad had its keys in that file alone. */
static void stray__of_a_copy_is_open_as_it_was(void)
{
    begin();
    leave_stray();
    load();
    CHECK(is_open(0) && !is_open(1));
    CHECK_EQ(sl_locker_keys_store_unless_locked(home, vault, 1, sound, NULL), SL_OK);
    CHECK_EQ(sl_locker_keys_replace_with_lock_mark(home, vault, 0, NULL), SL_OK);
    CHECK(!is_open(0) && is_open(1));
}

/* Whatever else was opened there since: nothing in it could close what it was made with. */
static void stray__of_a_copy_stays_open_beside_another(void)
{
    begin();
    CHECK_EQ(sl_locker_keys_store_unless_locked(home, vault, 1, sound, NULL), SL_OK);
    leave_stray();
    load();
    CHECK(is_open(0) && is_open(1));
}

static void stray__of_a_locker_that_was_closed_is_gone(void)
{
    begin();
    CHECK_EQ(sl_home_identity_store(home, "Ed", vault->person, NULL, true, NULL), SL_OK);
    CHECK_EQ(sl_locker_keys_store_unless_locked(home, vault, 1, sound, NULL), SL_OK);
    leave_stray();
    load();
    CHECK(!is_open(0) && sl_locker_keys_has_lock_mark(home, vault, 0));
    CHECK(is_open(1));
}

static void stray__goes_when_the_passphrase_is_changed(void)
{
    struct sl_home_passphrase_change none = { NULL, NULL, true };
    unsigned files = 0;

    begin();
    leave_stray();
    CHECK_EQ(sl_home_reencrypt_for_new_passphrase(home, &none, &files, NULL), SL_OK);
    CHECK_EQ(strays(), 0);
    CHECK(is_open(0));
}

int main(void)
{
    static const struct check_case cases[] = {
        CASE(opened__is_written_into_no_vault_file),
        CASE(closed__stays_so_until_its_person_wants_it),
        CASE(stray__of_a_copy_is_open_as_it_was),
        CASE(stray__of_a_copy_stays_open_beside_another),
        CASE(stray__of_a_locker_that_was_closed_is_gone),
        CASE(stray__goes_when_the_passphrase_is_changed),
    };

    int rc = home_run(NULL, cases, sizeof cases / sizeof *cases);
    sl_age_identity_free(camera);
    sl_age_identity_free(sound);
    return rc;
}
