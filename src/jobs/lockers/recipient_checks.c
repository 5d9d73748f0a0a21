/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Refuses a locker or a person whose key may be stolen, and says what to do instead.
 */
#include "base/message.h"
#include "home/kit_notices.h"
#include "home/later_lockers.h"
#include "journal/decisions.h"
#include "journal/roles.h"
#include "lockers/exposure.h"
#include "lockers/member_lockers.h"
#include "lockers/recipients.h"

static void describe_revoked_reader(const struct sl_journal *j, const char *locker,
                                    const uint8_t *key, struct sl_err *ret)
{
    char alias[SL_ALIAS_MAX + 1] = "";

    (void)sl_journal_role_of(j, key, alias);
    (void)sl_fail_as(ret, SL_E_REFUSED,
                     SL_TAG("revoked-key-reads", .name = sl_printable(alias).text),
                     _("the blocked key of '%s' can read locker '%s', including new footage\n"
                       "  the administrator replaces the locker with: safelight seized %s"),
                     sl_printable(alias).text, locker, sl_shell_quoted(alias).text);
}

void sl_recipient_format_paused_reader(const struct sl_production_state *s, int locker,
                                       bool even_unproved, struct sl_err *ret)
{
    const struct sl_locker_info *l = &s->prod->vault->lockers[locker];
    const uint8_t *key =
        s->known != NULL ? sl_exposure_find_paused_reader(s->known, even_unproved ? NULL : &l->id)
                         : NULL;
    char alias[SL_ALIAS_MAX + 1] = "";

    if (key == NULL)
        return;
    (void)sl_journal_role_of(s->known, key, alias);
    (void)sl_fail_as(ret, SL_E_REFUSED,
                     SL_TAG("paused-key-reads", .name = sl_printable(alias).text),
                     _("the key of '%s' may be stolen, and may be able to read locker '%s': its "
                       "revocation is unconfirmed\n"
                       "  the administrator answers with: safelight confirm"),
                     sl_printable(alias).text, l->alias);
}

/* With trustees, the journal does not show a request that was sent as a file. Only the
 * administrator can act on such a suspicion, so members are not told. */
static sl_rc warn_of_readers(struct sl *sl, const struct sl_production_state *s, int locker,
                             struct sl_err *err)
{
    const struct sl_locker_info *l = &s->prod->vault->lockers[locker];
    const bool is_admin = s->prod->vault->role == SL_ROLE_ADMIN;
    const uint8_t *suspect = NULL;
    struct sl_err paused = { 0 };
    char alias[SL_ALIAS_MAX + 1] = "";

    if (is_admin)
        SL_TRY(sl_exposure_find_possible_reader(s->known, &l->id, &suspect, err));
    if (suspect != NULL && sl_journal_role_of(s->known, suspect, alias) != 0)
        sl_warn(sl, SL_TAG("revoked-key-reads", .name = sl_printable(alias).text),
                _("the blocked key of '%s' may have unlocked locker '%s', and could then read new "
                  "footage\n"
                  "  if that key may be stolen, run: safelight seized %s\n"
                  "  then make new kits and pages"),
                sl_printable(alias).text, l->alias, sl_shell_quoted(alias).text);
    sl_recipient_format_paused_reader(s, locker, is_admin, &paused);
    if (paused.rc != SL_OK)
        sl_warn(sl, SL_CAUSE(&paused), "%s", paused.text);
    return sl_journal_io_status(s->known, err);
}

sl_rc sl_recipient_check_locker_not_paused(const struct sl_production_state *s,
                                           const struct sl_id *locker, struct sl_err *err)
{
    const struct sl_journal_entry *pause = sl_journal_find_locker_pause(s->known, locker);

    if (pause == NULL)
        return SL_OK;
    const char *name = sl_journal_locker_name(s->known, locker);
    return sl_fail_as(
        err, SL_E_REFUSED, SL_TAG("locker-paused", .locker = name, .code = "locker-paused"),
        _("the key of locker '%s' may be stolen: a replacement by the former administrator '%s' is "
          "unconfirmed\n"
          "  the administrator makes a new locker: safelight locker new --instead-of %s"),
        name, sl_printable(pause->fields->author.alias).text, sl_shell_quoted(name).text);
}

/* Finds the locker's replacement. If the locker is replaced or paused, and this member can change
 * to another, *advice says how. */
static sl_rc find_replacement_and_advice(const struct sl_production_state *s, int locker,
                                         const struct sl_journal_later_locker **successor,
                                         struct sl_err *advice, struct sl_err *err)
{
    const struct sl_vault *v = s->prod->vault;

    SL_TRY(sl_exposure_find_replacement(s->known, &v->lockers[locker].id, successor, err));
    if (*successor == NULL &&
        sl_journal_find_locker_pause(s->known, &v->lockers[locker].id) == NULL)
        return SL_OK;
    return sl_member_lockers_format_advice(s->known, sl_later_locker_original_locker_id(v, locker),
                                           advice, err);
}

static sl_rc fail_locker_replaced(const struct sl_vault *v, const char *old, const char *successor,
                                  struct sl_err *err)
{
    if (v->role == SL_ROLE_ADMIN)
        (void)sl_fail_as(
            err, SL_E_REFUSED, SL_TAG("locker-exposed"),
            _("the key of locker '%s' may be stolen, and this key folder cannot write to "
              "its replacement '%s'\n"
              "  first run: safelight locker new --instead-of %s"),
            old, successor, sl_shell_quoted(old).text);
    else
        (void)sl_fail_as(
            err, SL_E_REFUSED, SL_TAG("locker-exposed"),
            _("the key of locker '%s' may be stolen, and this key folder cannot write to "
              "its replacement '%s'\n"
              "  ask the administrator for a new kit or page, or to add a witness's "
              "file for you"),
            old, successor);
    return sl_set_error_kind(err, SL_E_REFUSED, "locker-replaced");
}

sl_rc sl_recipient_format_exposure_warning(const struct sl_production_state *s, int locker,
                                           struct sl_err *ret, struct sl_err *err)
{
    const struct sl_locker_info *l = &s->prod->vault->lockers[locker];
    const struct sl_journal_later_locker *successor = NULL;
    struct sl_err advice = { 0 };

    if (s->known == NULL)
        return SL_OK;
    SL_TRY(find_replacement_and_advice(s, locker, &successor, &advice, err));
    const uint8_t *reader = sl_exposure_find_revoked_reader(s->known, &l->id);
    if (advice.rc != SL_OK)
        (void)sl_fail_as(ret, SL_E_REFUSED, SL_CAUSE(&advice),
                         _("locker '%s' was replaced, but this computer still writes to the old "
                           "one, whose key may be stolen\n  %s"),
                         l->alias, advice.text);
    else if (successor != NULL && s->prod->vault->role == SL_ROLE_ADMIN)
        (void)sl_fail_as(
            ret, SL_E_REFUSED, SL_TAG("locker-exposed"),
            _("locker '%s' was replaced by '%s', but this computer still writes to the old one\n"
              "  the old key may be stolen; before the next card, run: safelight locker new "
              "--instead-of %s"),
            l->alias, successor->local_name, sl_shell_quoted(l->alias).text);
    else if (successor != NULL)
        (void)sl_fail_as(
            ret, SL_E_REFUSED, SL_TAG("locker-exposed"),
            _("locker '%s' was replaced by '%s', but this computer still writes to the old one\n"
              "  the old key may be stolen; ask the administrator for a new kit"),
            l->alias, successor->local_name);
    else if (sl_recipient_check_locker_not_paused(s, &l->id, ret) == SL_OK && reader != NULL)
        describe_revoked_reader(s->known, l->alias, reader, ret);
    return SL_OK;
}

/* NOTICE-3. Testimony is safer encrypted than waiting for a kit, unless a thief could read it. */
static sl_rc check_notices(struct sl *sl, const struct sl_production *prod, int locker,
                           struct sl_err *err)
{
    struct sl_kit_news news = sl_kit_notices_read(prod->home, prod->vault, &prod->reporter);

    if ((news.stolen_lockers >> locker & 1) != 0)
        return sl_fail_as(err, SL_E_REFUSED, SL_TAG("locker-exposed", .code = "locker-replaced"),
                          _("locker '%s' was replaced, because its key may be stolen\n  %s"),
                          prod->vault->lockers[locker].alias,
                          _("call the administrator for a new kit"));
    news.stolen_lockers = 0;
    if (sl_kit_notices_sum_up(prod->vault, news) != SL_KIT_STATE_CURRENT)
        sl_warn(sl, SL_TAG("kit-out-of-date"),
                _("this kit is out of date, so the film may leave out what it stores\n"
                  "  keep the original, and call the administrator for a new kit"));
    return SL_OK;
}

sl_rc sl_recipient_check_not_exposed(struct sl *sl, const struct sl_production_state *s, int locker,
                                     struct sl_err *err)
{
    const struct sl_locker_info *l = &s->prod->vault->lockers[locker];
    const struct sl_journal_later_locker *successor = NULL;
    struct sl_err advice = { 0 };

    if (s->known == NULL)
        return check_notices(sl, s->prod, locker, err);
    SL_TRY(find_replacement_and_advice(s, locker, &successor, &advice, err));
    if (advice.rc != SL_OK) {
        (void)sl_fail_as(err, SL_E_REFUSED, SL_CAUSE(&advice),
                         _("locker '%s' was replaced, because its key may be stolen\n  %s"),
                         l->alias, advice.text);
        return sl_set_error_kind(err, SL_E_REFUSED, "locker-replaced");
    }
    if (successor != NULL)
        return fail_locker_replaced(s->prod->vault, l->alias, successor->local_name, err);
    SL_TRY(sl_recipient_check_locker_not_paused(s, &l->id, err));
    const uint8_t *reader = sl_exposure_find_revoked_reader(s->known, &l->id);
    if (reader != NULL) {
        describe_revoked_reader(s->known, l->alias, reader, err);
        return sl_set_error_kind(err, SL_E_REFUSED, "locker-exposed");
    }
    return warn_of_readers(sl, s, locker, err);
}

sl_rc sl_recipient_check_not_revoked(struct sl *sl, const struct sl_production_state *s,
                                     const uint8_t key[SL_SIGN_PUBLIC_BYTES], struct sl_err *err)
{
    char alias[SL_ALIAS_MAX + 1] = "";
    const struct sl_journal_entry *pause = sl_decision_find_pause(s->known, key);

    if (pause != NULL)
        return sl_fail_as(
            err, SL_E_REFUSED, SL_TAG("contact-paused", .code = "key-paused"),
            _("the key in this contact file may be stolen, so nothing is encrypted "
              "to it: its revocation by the former administrator '%s' is unconfirmed\n"
              "  the administrator answers with: safelight confirm"),
            sl_printable(pause->fields->author.alias).text);
    if (s->known == NULL || !sl_journal_is_key_revoked(s->known, key)) {
        sl_production_warn_unreachable(sl, s);
        return s->known != NULL ? sl_journal_io_status(s->known, err) : SL_OK;
    }
    (void)sl_journal_role_of(s->known, key, alias);
    return sl_fail_as(
        err, SL_E_REFUSED, SL_TAG("contact-revoked", .code = "contact-revoked"),
        _("the key in this contact file was revoked, so nothing is encrypted to '%s'\n"
          "  ask the person for a new contact file, made with a new key"),
        sl_printable(alias).text);
}
