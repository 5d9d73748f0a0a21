/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * The daemon's own side: identity, invitations, addresses. What it says over the wire is tried from
 * outside (tests/servers/keep_wire.py).
 */
#include "keepd/keepd.h"

#include "check.h"
#include "fake/folder.h"

static void invitations__have_names_of_their_own(void)
{
    char folder[FOLDER_TEXT];
    struct sl_keepd_invite_result a = { 0 }, b = { 0 };

    folder_new(NULL, folder);
    const char *root = folder_path(folder, "root");
    CHECK_EQ(sl_keepd_invite(sl_os_real(), root, "one", 0, &a, NULL), SL_OK);
    CHECK_EQ(sl_keepd_invite(sl_os_real(), root, "one", 0, &b, NULL), SL_E_USAGE);
    CHECK_EQ(sl_keepd_invite(sl_os_real(), root, "a/b", 0, &b, NULL), SL_E_USAGE);
    CHECK_EQ(sl_keepd_invite(sl_os_real(), root, "two", 0, &b, NULL), SL_OK);
    CHECK(memcmp(a.fingerprint, b.fingerprint, sizeof a.fingerprint) == 0);
    CHECK(!sl_secret_equal(a.credentials, b.credentials));
    sl_keepd_invite_result_clear(&a);
    sl_keepd_invite_result_clear(&b);
    CHECK_EQ(sl_keepd_revoke_invitation(sl_os_real(), root, "three", NULL), SL_E_MISSING);
    CHECK_EQ(sl_keepd_revoke_invitation(sl_os_real(), root, "two", NULL), SL_OK);
    CHECK_EQ(sl_keepd_revoke_invitation(sl_os_real(), root, "two", NULL), SL_OK);
    folder_remove(folder);
}

static void daemon__starts_stops_and_starts_again_with_one_identity(void)
{
    char folder[FOLDER_TEXT];
    struct sl_keepd_state first, again;
    struct sl_keepd *k = NULL, *second = NULL;

    folder_new(NULL, folder);
    CHECK_EQ(sl_keepd_start(sl_os_real(), folder, "127.0.0.1:0", 0, &k, NULL), SL_OK);
    CHECK_EQ(sl_keepd_start(sl_os_real(), folder, "127.0.0.1:0", 0, &second, NULL), SL_E_REFUSED);
    sl_keepd_run_periodic_checks(k);
    sl_keepd_get_status(k, &first);
    CHECK(first.healthy && first.objects == 0 && first.used == 0);
    sl_keepd_free(k);
    CHECK_EQ(sl_keepd_start(sl_os_real(), folder, "[::1]:0", 0, &k, NULL), SL_OK);
    sl_keepd_get_status(k, &again);
    CHECK(memcmp(first.fingerprint, again.fingerprint, sizeof first.fingerprint) == 0);
    sl_keepd_free(k);
    folder_remove(folder);
}

/* The address without its port, which is another at each start here. */
static void page_secret(const char *root, char ret[SL_KEEPD_PAGE_URL_TEXT])
{
    char text[SL_KEEPD_PAGE_URL_TEXT] = "";

    CHECK_EQ(sl_keepd_get_status_page_url(sl_os_real(), root, text, NULL), SL_OK);
    CHECK(strncmp(text, "https://127.0.0.1:", 18) == 0 && strrchr(text, '/') != NULL);
    (void)snprintf(ret, SL_KEEPD_PAGE_URL_TEXT, "%s", strrchr(text, '/') + 1);
    CHECK_EQ(strlen(ret), 64);
}

static void run_once(const char *root, const char *listen)
{
    struct sl_keepd *k = NULL;

    CHECK_EQ(sl_keepd_start(sl_os_real(), root, listen, 0, &k, NULL), SL_OK);
    sl_keepd_free(k);
}

static void page__keeps_its_address_and_gets_one_where_there_is_none(void)
{
    char folder[FOLDER_TEXT], first[SL_KEEPD_PAGE_URL_TEXT], again[SL_KEEPD_PAGE_URL_TEXT];
    struct sl_keepd_invite_result one = { 0 };

    folder_new(NULL, folder);
    CHECK_EQ(sl_keepd_get_status_page_url(sl_os_real(), folder, first, NULL), SL_E_MISSING);
    CHECK_EQ(sl_keepd_invite(sl_os_real(), folder, "one", 0, &one, NULL), SL_OK);
    sl_keepd_invite_result_clear(&one);
    CHECK_EQ(sl_keepd_get_status_page_url(sl_os_real(), folder, first, NULL), SL_E_MISSING);
    run_once(folder, "127.0.0.1:0");
    page_secret(folder, first);
    run_once(folder, "0.0.0.0:0");
    page_secret(folder, again);
    CHECK(strcmp(first, again) == 0);
    CHECK_EQ(folder_write(folder_path(folder, "page"), "junk", 4), 0);
    run_once(folder, "127.0.0.1:0"); /* nobody but its owner uses it: no reason to stay down */
    page_secret(folder, again);
    CHECK(strcmp(first, again) != 0);
    folder_remove(folder);
}

static void daemon__refuses_a_damaged_identity(void)
{
    char folder[FOLDER_TEXT];
    struct sl_keepd *k = NULL;

    folder_new(NULL, folder);
    CHECK_EQ(folder_write(folder_path(folder, "identity.pem"), "junk", 4), 0);
    CHECK_EQ(sl_keepd_start(sl_os_real(), folder, "127.0.0.1:0", 0, &k, NULL), SL_E_BROKEN);
    CHECK(k == NULL);
    folder_remove(folder);
}

static void listen__takes_numbers_only(void)
{
    static const char *const bad[] = { "",       "7443",  "localhost:7443", "1.2.3:80",
                                       "::1:80", "[::1]", "[::1]:x",        "1.2.3.4:",
                                       ":80",    "[]:1",  "1.2.3.4:65536" };
    static const char *const good[] = { "0.0.0.0:7443", "[::]:7443", "[::1]:0", "127.0.0.1:0" };

    for (size_t i = 0; i < sizeof bad / sizeof *bad; i++)
        CHECK_EQ(sl_httpd_check_listen_address(bad[i], NULL), SL_E_USAGE);
    for (size_t i = 0; i < sizeof good / sizeof *good; i++)
        CHECK_EQ(sl_httpd_check_listen_address(good[i], NULL), SL_OK);
}

int main(void)
{
    static const struct check_case cases[] = {
        CASE(invitations__have_names_of_their_own),
        CASE(daemon__starts_stops_and_starts_again_with_one_identity),
        CASE(page__keeps_its_address_and_gets_one_where_there_is_none),
        CASE(daemon__refuses_a_damaged_identity),
        CASE(listen__takes_numbers_only),
    };

    if (sl_crypto_init(sl_os_real(), NULL) != SL_OK)
        return EXIT_FAILURE;
    return check_run(cases, sizeof cases / sizeof *cases);
}
