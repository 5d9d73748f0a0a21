/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Records the result of the one call with each person, and restarts a setup with new keys.
 *
 * The call compares only the invitation's code. An invitation names the key of the contact file for
 * which it was made, and every other key refuses it, so that code confirms both files.
 */
#include <stdio.h>
#include <string.h>

#include "checklist/internal.h"
#include "keeper/keeper.h"
#include "text/phrase_input.h"

static sl_rc find_invited(struct sl_setup *s, struct sl_list_person **ret, struct sl_err *err)
{
    *ret = sl_list_person(s->list, s->job->subject);
    if (*ret == NULL || (*ret)->role == SL_LIST_CREW)
        return sl_setup_no_such_row(s->job->subject, err);
    if ((*ret)->progress.invitation_code[0] != '\0')
        return SL_OK;
    return SL_FAIL_AS("not-ready", err, SL_E_REFUSED,
                      _("'%s' has no invitation yet, so there is no code to compare"),
                      (*ret)->name);
}

static sl_rc compare_code(const char *typed, const struct sl_list_person *p, struct sl_err *err)
{
    struct sl_typed_word heard[SL_WORDS_SPOKEN], ours[SL_WORDS_SPOKEN];
    size_t count = 0;

    SL_TRY(sl_typed_words(sl_view_of(p->progress.invitation_code), SL_WORDS_SPOKEN, ours, &count,
                          err));
    SL_TRY(sl_typed_words(sl_view_of(typed), SL_WORDS_SPOKEN, heard, &count, err));
    if (count != SL_WORDS_SPOKEN)
        return sl_fail(err, SL_E_USAGE, _("a verification code is six words or six numbers"));
    for (size_t i = 0; i < SL_WORDS_SPOKEN; i++)
        if (heard[i].number != ours[i].number)
            return SL_FAIL_AS("code-differs", err, SL_E_REFUSED,
                              _("that is not the code of the invitation for '%s'\n"
                                "  have it read again; if it still differs, run: safelight "
                                "setup differ %s"),
                              p->name, sl_typed(p->name).text);
    return SL_OK;
}

sl_rc sl_setup_check_not_compromised(const struct sl_list *l, struct sl_err *err)
{
    if (!l->compromised)
        return SL_OK;
    return SL_FAIL_AS("not-ready", err, SL_E_REFUSED,
                      _("two verification codes differed, so this setup cannot go on\n"
                        "  begin again with new keys: safelight setup restart"));
}

sl_rc sl_setup_confirm(struct sl_setup *s, struct sl_err *err)
{
    struct sl_list_person *p = NULL;

    SL_TRY(sl_setup_check_not_compromised(s->list, err));
    SL_TRY(find_invited(s, &p, err));
    if (s->job->code != NULL)
        SL_TRY(compare_code(s->job->code, p, err));
    if (p->progress.confirmed)
        return SL_OK;
    p->progress.sent = p->progress.confirmed = true;
    if (sl_setup_request_is_ready(s, p))
        sl_list_ask_trustees_again(s->list);
    return SL_OK;
}

sl_rc sl_setup_differ(struct sl_setup *s, struct sl_err *err)
{
    struct sl_list_person *p = NULL;

    SL_TRY(find_invited(s, &p, err));
    if (p->has_contact)
        memcpy(p->rejected, p->contact.sign, sizeof p->rejected);
    p->has_contact = p->asked = p->progress.confirmed = false;
    s->list->compromised = true;
    return SL_OK;
}

/* A friend's invitation serves only one production. Other credentials were in every invitation,
 * so they are kept only if no stranger may have had one. */
static void reset_keeper(struct sl_list_keeper *k, struct sl_secret **credentials, bool compromised)
{
    if (strncmp(k->info.url, "keep://", strlen("keep://")) == 0) {
        k->info.url[0] = '\0';
        k->asked = false;
    } else if (compromised) {
        k->exposed = *credentials != NULL;
    } else {
        k->credentials = SL_TAKE(*credentials);
    }
}

/* A production that was ever free of its hold may have footage, so its keys must stay. */
static void keep_previous(struct sl_setup *s)
{
    struct sl_list *l = s->list;

    memcpy(l->previous, l->production, sizeof l->previous);
    for (unsigned n = 2; sl_home_knows(s->home, l->production); n++)
        sl_setup_numbered_name(l->previous, n, l->production);
    sl_tell(s->sl, SL_SAY_WARNING,
            _("production '%s' is kept, because it may have footage; the new one is called '%s'\n"
              "  old kits still write to the old production: give every crew a new kit"),
            l->previous, l->production);
}

sl_rc sl_setup_restart(struct sl_setup *s, struct sl_err *)
{
    struct sl_list *l = s->list;

    if (!l->created)
        return SL_OK;
    for (size_t i = 0; i < l->keeper_count; i++)
        reset_keeper(&l->keepers[i], &s->open.vault->access[i], l->compromised);
    for (size_t i = 0; i < l->person_count; i++) {
        struct sl_list_person *p = &l->people[i];
        if (p->progress.revoked && p->has_contact) {
            memcpy(p->rejected, p->contact.sign, sizeof p->rejected);
            p->has_contact = p->asked = false;
        }
        p->progress = (struct sl_list_progress){ 0 };
    }
    l->proxied = s->open.vault->net.proxy[0] != '\0';
    sl_journal_free(SL_TAKE(s->journal));
    sl_vault_open_clear(&s->open);
    if (l->released)
        keep_previous(s);
    l->discarding = !l->released;
    l->created = l->released = l->compromised = l->unreachable = false;
    l->answer_count = 0;
    l->restarts++;
    return SL_OK;
}
