/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Creates a person's identity in a home, and writes and reads the public contact file.
 */
#include "members/identity.h"

#include <safelight.h>
#include <stdio.h>
#include <string.h>

#include "base/message.h"
#include "crypto/verification_code.h"
#include "home/keys.h"
#include "home/work_factor.h"
#include "members/contact.h"
#include "members/new_passphrase.h"
#include "production/production.h"
#include "user_files/files.h"
#include "user_files/private_path.h"

void sl_identity_warn_weak_kdf(struct sl *sl, const struct sl_secret *passphrase,
                               unsigned work_factor)
{
    if (passphrase == NULL || work_factor > SL_WORK_FACTOR_LOW_MEMORY || sl->warned_of_work_factor)
        return;
    sl->warned_of_work_factor = true;
    sl_warn(sl, SL_TAG("passphrase-weak"),
            _("with --low-memory, a thief can guess this passphrase 8 times faster than usual\n"
              "  use six random words, or change the passphrase later without --low-memory"));
}

void sl_identity_warn_weak_home_kdf(struct sl *sl, const struct sl_secret *passphrase,
                                    struct sl_home *home)
{
    unsigned work_factor = 0;

    if (passphrase != NULL && sl_home_choose_work_factor(home, true, &work_factor, NULL) == SL_OK)
        sl_identity_warn_weak_kdf(sl, passphrase, work_factor);
}

int64_t sl_members_unix_time(const struct sl *sl)
{
    const struct sl_os *os = sl_context_os(sl);
    struct timespec now = { 0 };

    return os->clock(os->self, &now) == 0 ? now.tv_sec : 0;
}

/* ---- Converting a verification code from words to numbers ---- */

static unsigned find_in_word_list(const char *word, size_t len)
{
    unsigned index = 0;

    while (index < SL_WORD_COUNT && (strlen(sl_bip39_get_word(index)) != len ||
                                     memcmp(sl_bip39_get_word(index), word, len) != 0))
        index++;
    return index;
}

/* Converts a verification code from six words to six numbers. `ret` is empty if a word is
 * unknown. */
void sl_code_as_numbers(const char *code, char ret[SL_CODE_TEXT])
{
    size_t used = 0;

    ret[0] = '\0';
    for (unsigned i = 0; i < SL_VERIFICATION_CODE_WORDS; i++) {
        size_t len = strcspn(code, " ");
        unsigned index = find_in_word_list(code, len);
        if (index == SL_WORD_COUNT) {
            ret[0] = '\0';
            return;
        }
        used +=
            (size_t)snprintf(ret + used, SL_CODE_TEXT - used, "%s%u", i > 0 ? " " : "", index + 1);
        code += len + (code[len] == ' ' ? 1 : 0);
    }
}

/* ---- Identities and contact files ---- */

sl_rc sl_identity_open_home(const struct sl *sl, const struct sl_key_location *at, bool create,
                            struct sl_home **ret, struct sl_err *err)
{
    char path[SL_PATH_MAX];

    SL_TRY(sl_production_home_path(at, path, sizeof path, err));
    if (create)
        SL_TRY(sl_private_path_check(sl, path, err));
    return sl_home_open(sl_context_os(sl), path, create, ret, err);
}

sl_rc sl_identity_parse_name(const char *name, char ret[SL_PERSON_NAME_MAX + 1], struct sl_err *err)
{
    SL_AUTO_FREE(age_identity) *dummy_identity = NULL;
    SL_AUTO_CLEAR(buf) encoded = sl_buf_upto(SL_CONTACT_BYTES_MAX);

    if (name == NULL)
        return sl_fail(err, SL_E_USAGE,
                       _("a contact file needs a name: give the person's name with --name NAME"));
    SL_TRY(sl_age_identity_new(&dummy_identity, err));
    SL_TRY(sl_contact_file_create(name, dummy_identity, &encoded, err));
    (void)snprintf(ret, SL_PERSON_NAME_MAX + 1, "%s", name);
    return SL_OK;
}

sl_rc sl_identity_load_or_create(struct sl *sl, struct sl_home *home,
                                 const struct sl_key_location *at, const char *name,
                                 struct sl_identity *ret, struct sl_err *err)
{
    char checked_name[SL_PERSON_NAME_MAX + 1];

    *ret = (struct sl_identity){ 0 };
    if (sl_home_has_identity(home)) {
        ret->existed = true;
        if (sl->passphrase != NULL &&
            sl_home_identity_load_no_prompt(home, sl->passphrase, &ret->person, NULL) == SL_OK)
            return sl_secret_copy(sl_secret_expose(sl->passphrase), &ret->passphrase, err);
        SL_TRY(sl_home_identity_load(home, &at->from, &ret->passphrase, &ret->person, err));
        sl_library_cache_passphrase(sl, ret->passphrase);
        return SL_OK;
    }
    SL_TRY(sl_identity_parse_name(name, checked_name, err));
    SL_TRY(sl_new_passphrase_ask_first(sl, &at->from, at->no_passphrase, &ret->passphrase, err));
    sl_library_cache_passphrase(sl, ret->passphrase);
    SL_TRY(sl_age_identity_new(&ret->person, err));
    SL_TRY(sl_home_identity_store(home, name, ret->person, ret->passphrase, at->low_memory, err));
    sl_identity_warn_weak_home_kdf(sl, ret->passphrase, home);
    return SL_OK;
}

void sl_identity_clear(struct sl_identity *identity)
{
    sl_secret_free(identity->passphrase);
    sl_age_identity_free(identity->person);
    *identity = (struct sl_identity){ 0 };
}

static void describe_contact(const struct sl_contact_info *contact, struct sl_view bytes,
                             struct sl_contact_shown *ret)
{
    (void)snprintf(ret->person.name, sizeof ret->person.name, "%s", contact->name);
    sl_verification_code_compute("card", bytes, ret->person.code);
    sl_age_recipient_to_text(&contact->recipient, ret->person.recipient);
    sl_verification_code_compute(
        "key", (struct sl_view){ contact->sign_key, sizeof contact->sign_key }, ret->key_code);
}

static sl_rc write_contact_file(struct sl *sl, const struct sl_person_new *job,
                                const struct sl_age_identity *person, struct sl_contact_shown *ret,
                                struct sl_err *err)
{
    SL_AUTO_CLEAR(buf) bytes = sl_buf_upto(SL_CONTACT_BYTES_MAX);
    struct sl_contact_info contact;

    SL_TRY(sl_contact_file_create(job->name, person, &bytes, err));
    SL_TRY(sl_contact_file_parse(sl_buf_view(&bytes), &contact, err));
    SL_TRY(sl_file_write_armored(sl, job->out, SL_ARMOR_TEXT_CONTACT, sl_buf_view(&bytes), err));
    describe_contact(&contact, sl_buf_view(&bytes), ret);
    return SL_OK;
}

sl_rc sl_identity_write_contact(struct sl *sl, const struct sl_person_new *job,
                                const struct sl_age_identity *person, struct sl_person_shown *ret,
                                struct sl_err *err)
{
    struct sl_contact_shown result = { .person.found = ret->found };

    SL_TRY(write_contact_file(sl, job, person, &result, err));
    *ret = result.person;
    return SL_OK;
}

sl_rc sl_contact_make_file(struct sl *sl, const struct sl_person_new *job,
                           struct sl_contact_shown *ret, struct sl_err *err)
{
    SL_AUTO_FREE(home) *home = NULL;
    SL_AUTO_CLEAR(identity) me = { 0 };
    char checked_name[SL_PERSON_NAME_MAX + 1];

    *ret = (struct sl_contact_shown){ 0 };
    if (job->out == NULL)
        return sl_fail(err, SL_E_USAGE, _("specify where to write the contact file: --out FILE"));
    SL_TRY(sl_identity_parse_name(job->name, checked_name, err));
    SL_TRY(sl_file_must_be_new(sl, job->out, err));
    SL_TRY(sl_identity_open_home(sl, &job->at, true, &home, err));
    SL_TRY(sl_identity_load_or_create(sl, home, &job->at, job->name, &me, err));
    ret->person.found = me.existed;
    return write_contact_file(sl, job, me.person, ret, err);
}

sl_rc sl_contact_read(struct sl *sl, const char *path, struct sl_contact_info *contact,
                      struct sl_contact_shown *ret, struct sl_err *err)
{
    SL_AUTO_CLEAR(buf) bytes = sl_buf_upto(SL_CONTACT_BYTES_MAX);

    *ret = (struct sl_contact_shown){ 0 };
    SL_TRY(sl_file_read_armored(sl, path, SL_ARMOR_TEXT_CONTACT, &bytes, err));
    sl_rc rc = sl_contact_file_parse(sl_buf_view(&bytes), contact, err);
    if (rc != SL_OK)
        return sl_note(err, rc == SL_E_BROKEN ? SL_E_USAGE : rc, _("reading the contact file '%s'"),
                       sl_printable(path).text);
    describe_contact(contact, sl_buf_view(&bytes), ret);
    return SL_OK;
}

/* Reads a contact file, and returns its name, recipient and verification codes. */
sl_rc sl_contact_read_file(struct sl *sl, const char *path, struct sl_contact_shown *ret,
                           struct sl_err *err)
{
    struct sl_contact_info contact;

    return sl_contact_read(sl, path, &contact, ret, err);
}
