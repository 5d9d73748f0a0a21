/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Makes the daily key: a member without grants, with which the administrator repairs and updates
 * her disks after she has destroyed her own key.
 */
#include "base/message.h"
#include "context/context.h"
#include "context/memory_files.h"
#include "entrust/internal.h"
#include "join/accept.h"
#include "members/new_passphrase.h"
#include "open_production/open.h"
#include "user_files/private_path.h"

#define DAILY_KEY_NAME "daily-key"

static sl_rc open_empty_home(const struct sl_giving *g, const char *out, struct sl_home **ret,
                             struct sl_err *err)
{
    const struct sl_os *os = sl_context_os(g->sl);
    bool is_on_stick = true;

    SL_TRY(sl_stick_contains(os, g->film_at.key_folder, out, &is_on_stick, err));
    if (is_on_stick)
        return sl_fail_as(err, SL_E_REFUSED, SL_TAG("entrust-same-stick", .code = "same-stick"),
                          _("'%s' would be destroyed with your key\n"
                            "  choose another USB stick"),
                          sl_printable(out).text);
    SL_TRY(sl_private_path_check(g->sl, out, err));
    SL_TRY(sl_home_open(os, out, true, ret, err));
    return sl_home_check_empty(*ret, err);
}

static sl_rc generate_contact(struct sl_age_identity **person, struct sl_contact_info *ret,
                              struct sl_err *err)
{
    SL_AUTO_CLEAR(buf) bytes = sl_buf_upto(SL_CONTACT_BYTES_MAX);

    SL_TRY(sl_age_identity_new(person, err));
    SL_TRY(sl_contact_file_create(DAILY_KEY_NAME, *person, &bytes, err));
    return sl_contact_file_parse(sl_buf_view(&bytes), ret, err);
}

sl_rc sl_giving_make_daily_key(const struct sl_giving *g, const struct sl_key_folder_make *job,
                               const char *invitation, uint8_t ret[SL_SIGN_PUBLIC_BYTES],
                               struct sl_err *err)
{
    SL_AUTO_CLEAR(production) film = { 0 };
    SL_AUTO_CLEAR(identity) daily = { 0 };
    SL_AUTO_FREE(home) *home = NULL;
    SL_AUTO_FREE(vault) *stored = NULL;
    struct sl_accept accept = { .at = g->film_at, .invitation = invitation };
    struct sl_contact_info contact;
    struct sl_accepted accepted;

    SL_TRY(sl_production_open(g->sl, &g->film_at, &film, err));
    SL_TRY(open_empty_home(g, job->out, &home, err));
    SL_TRY(sl_new_passphrase_ask(g->sl, &job->new_from, job->new_no_passphrase,
                                 _("passphrase for the new key folder"), NULL, &daily.passphrase,
                                 err));
    SL_TRY(generate_contact(&daily.person, &contact, err));
    SL_TRY(sl_giving_invite(g, &contact, DAILY_KEY_NAME, invitation, err));
    accept.at.key_folder = job->out;
    /* The new key must not connect directly where hers used a network proxy. */
    const struct sl_memory_file files[] = {
        { .path = "proxy", .bytes = sl_view_of(film.vault->net.proxy) }, { 0 }
    };
    SL_AUTO_CLEAR(memory_files) registered = sl_memory_files_register(g->sl, files);
    accept.proxy = files[0].bytes.len > 0 ? "@proxy" : NULL;
    SL_TRY(sl_accept_with_identity(registered.sl, &accept, &daily, NULL, &accepted, err));
    SL_TRY(sl_home_load_vault_no_prompt(home, accepted.production, daily.passphrase, &stored, err));
    sl_sign_get_public_key(&stored->sign_key, ret);
    return SL_OK;
}
