/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Refuses a locker or a person whose key may be stolen, and says what to do instead.
 */
#include "base/message.h"
#include "context/exposure.h"
#include "context/recipients.h"
#include "journal/roles.h"

static void describe_revoked_reader(const struct sl_journal *j, const char *locker,
                                    const uint8_t *key, struct sl_err *ret)
{
    char alias[SL_ALIAS_MAX + 1] = "";

    (void)sl_journal_role_of(j, key, alias);
    (void)sl_fail_as(ret, SL_E_REFUSED,
                     SL_TAG("revoked-key-reads", .name = sl_printable(alias).text),
                     _("the revoked key of '%s' can read locker '%s', including new footage\n"
                       "  the administrator replaces the locker with: safelight seized %s"),
                     sl_printable(alias).text, locker, sl_shell_quoted(alias).text);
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

    if (s->known == NULL)
        return SL_OK;
    SL_TRY(sl_exposure_find_replacement(s->known, &l->id, &successor, err));
    const uint8_t *reader = sl_exposure_find_revoked_reader(s->known, &l->id);
    if (successor != NULL && s->prod->vault->role == SL_ROLE_ADMIN)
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
              "  the old key may be stolen; go on, and ask the administrator for a new kit"),
            l->alias, successor->local_name);
    else if (reader != NULL)
        describe_revoked_reader(s->known, l->alias, reader, ret);
    return SL_OK;
}

sl_rc sl_recipient_check_not_exposed(struct sl *sl, const struct sl_production_state *s, int locker,
                                     struct sl_err *err)
{
    const struct sl_locker_info *l = &s->prod->vault->lockers[locker];
    const struct sl_journal_later_locker *successor = NULL;
    const uint8_t *reader = NULL;
    struct sl_err warning = { 0 };

    if (s->known == NULL)
        return SL_OK;
    SL_TRY(sl_exposure_find_replacement(s->known, &l->id, &successor, err));
    if (successor != NULL)
        return fail_locker_replaced(s->prod->vault, l->alias, successor->local_name, err);
    SL_TRY(sl_exposure_find_seized_reader(s->known, &l->id, &reader, err));
    if (reader != NULL) {
        describe_revoked_reader(s->known, l->alias, reader, err);
        return sl_set_error_kind(err, SL_E_REFUSED, "locker-exposed");
    }
    reader = sl_exposure_find_revoked_reader(s->known, &l->id);
    if (reader != NULL) {
        describe_revoked_reader(s->known, l->alias, reader, &warning);
        sl_warn(sl, SL_CAUSE(&warning), "%s", warning.text);
    }
    return sl_journal_io_status(s->known, err);
}

sl_rc sl_recipient_check_not_revoked(struct sl *sl, const struct sl_production_state *s,
                                     const uint8_t key[SL_SIGN_PUBLIC_BYTES], struct sl_err *err)
{
    char alias[SL_ALIAS_MAX + 1] = "";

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
