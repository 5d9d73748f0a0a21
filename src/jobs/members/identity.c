/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Creates a person's identity in a home, asks for its passphrase, and writes and reads the public
 * contact file.
 */
#include "members/identity.h"

#include <safelight/contact.h>
#include <stdio.h>
#include <string.h>

#include "base/message.h"
#include "context/files.h"
#include "context/production.h"
#include "crypto/verification_code.h"
#include "home/keys.h"
#include "home/passphrase.h"
#include "home/passphrase_strength.h"
#include "home/work_factor.h"
#include "members/contact.h"

/* On the terminal alone: what is said otherwise may end up in a log. `why`: what was wrong with the
 * one before; NULL: none was typed. */
static void offer(const char *why, const char *prompt, char ret[SL_PASSPHRASE_PROMPT])
{
    char words[SL_WORDS_BYTES];

    sl_words_draw(words);
    (void)snprintf(ret, SL_PASSPHRASE_PROMPT,
                   _("%s%s%syou can use these six random words, which nobody can guess:\n"
                     "    %s\n"
                     "%s"),
                   why != NULL ? _("a thief could guess that passphrase: ") : "",
                   why != NULL ? why : "", why != NULL ? "\n  " : "", words, prompt);
    sl_wipe(words, sizeof words);
}

/* `hint`: what helps where nothing can be asked; NULL: the sentence of the home says it. */
static sl_rc ask(const struct sl *sl, const char *prompt, const char *hint, struct sl_secret **ret,
                 struct sl_err *err)
{
    static const struct sl_passphrase_from terminal = { .fd = -1 };
    char shown[SL_PASSPHRASE_PROMPT];
    const char *why = NULL;

    offer(NULL, prompt, shown);
    for (unsigned i = 0; i < SL_PASSPHRASE_TRIES; i++) {
        SL_AUTO_FREE(secret) *typed = NULL;
        sl_rc rc = sl_passphrase_read(sl_os_of(sl), &terminal, shown, true, &typed, err);
        sl_wipe(shown, sizeof shown);
        if (rc != SL_OK)
            return rc == SL_E_USAGE && hint != NULL ? sl_note(err, rc, "%s", hint) : rc;
        why = sl_passphrase_weakness(sl_secret_expose(typed));
        if (why == NULL) {
            *ret = SL_TAKE(typed);
            return SL_OK;
        }
        offer(why, prompt, shown);
    }
    sl_wipe(shown, sizeof shown);
    return sl_fail(err, SL_E_USAGE, _("this passphrase is too weak: %s"), why);
}

static sl_rc choose(const struct sl *sl, const struct sl_passphrase_from *from, const char *prompt,
                    const char *hint, struct sl_secret **ret, struct sl_err *err)
{
    if (!sl_passphrase_named(from))
        return ask(sl, prompt, hint, ret, err);
    SL_TRY(sl_passphrase_read(sl_os_of(sl), from, prompt, true, ret, err));
    const char *why = sl_passphrase_weakness(sl_secret_expose(*ret));
    if (why != NULL)
        sl_tell(sl, SL_SAY_WARNING,
                _("the new passphrase is weak, and a thief could guess it: %s\n"
                  "  six random words are better; Safelight suggests some if you type the "
                  "passphrase at a terminal"),
                why);
    return SL_OK;
}

sl_rc sl_people_passphrase(const struct sl *sl, const struct sl_passphrase_from *from, bool none,
                           const char *prompt, struct sl_secret **ret, struct sl_err *err)
{
    return none ? SL_OK : choose(sl, from, prompt, NULL, ret, err);
}

sl_rc sl_people_new_passphrase(struct sl *sl, const struct sl_passphrase_from *from, bool none,
                               const char *prompt, struct sl_secret **ret, struct sl_err *err)
{
    const char *hint = _("asking for the new passphrase: without a terminal, use "
                         "--new-passphrase-file or a similar option, or --new-no-passphrase");

    return none ? SL_OK : choose(sl, from, prompt, hint, ret, err);
}

void sl_warn_work_factor(struct sl *sl, const struct sl_secret *passphrase, unsigned work)
{
    if (passphrase == NULL || work > SL_WORK_LOW_MEMORY || sl->warned_of_work_factor)
        return;
    sl->warned_of_work_factor = true;
    sl_tell(sl, SL_SAY_WARNING,
            _("with --low-memory, a thief can guess this passphrase 8 times faster than usual\n"
              "  use six random words, or change the passphrase later without --low-memory"));
}

void sl_warn_home_work_factor(struct sl *sl, const struct sl_secret *passphrase,
                              struct sl_home *home)
{
    unsigned work = 0;

    if (passphrase != NULL && sl_home_work_factor(home, true, &work, NULL) == SL_OK)
        sl_warn_work_factor(sl, passphrase, work);
}

int64_t sl_people_now(const struct sl *sl)
{
    const struct sl_os *os = sl_os_of(sl);
    struct timespec now = { 0 };

    return os->clock(os->self, &now) == 0 ? now.tv_sec : 0;
}

/* ---- six words ---- */

static unsigned place_of(const char *word, size_t letters)
{
    unsigned place = 0;

    while (place < SL_WORD_COUNT &&
           (strlen(sl_word(place)) != letters || memcmp(sl_word(place), word, letters) != 0))
        place++;
    return place;
}

void sl_words_numbers(const char *words, char ret[SL_WORDS_TEXT])
{
    size_t used = 0;

    ret[0] = '\0';
    for (unsigned i = 0; i < SL_WORDS_SPOKEN; i++) {
        size_t letters = strcspn(words, " ");
        unsigned place = place_of(words, letters);
        if (place == SL_WORD_COUNT) {
            ret[0] = '\0';
            return;
        }
        used +=
            (size_t)snprintf(ret + used, SL_WORDS_TEXT - used, "%s%u", i > 0 ? " " : "", place + 1);
        words += letters + (words[letters] == ' ' ? 1 : 0);
    }
}

/* ---- who somebody is ---- */

sl_rc sl_people_home(const struct sl *sl, const struct sl_home_at *at, bool create,
                     struct sl_home **ret, struct sl_err *err)
{
    char path[SL_PATH_MAX];

    SL_TRY(sl_vault_home_path(at, path, sizeof path, err));
    return sl_home_open(sl_os_of(sl), path, create, ret, err);
}

sl_rc sl_people_name(const char *name, char ret[SL_PERSON_NAME_MAX + 1], struct sl_err *err)
{
    SL_AUTO_FREE(age_identity) *nobody = NULL;
    SL_AUTO_CLEAR(buf) card = sl_buf_upto(SL_CARD_BYTES_MAX);

    if (name == NULL)
        return sl_fail(err, SL_E_USAGE,
                       _("a contact file needs a name: give the person's name with --name NAME"));
    SL_TRY(sl_age_identity_new(&nobody, err));
    SL_TRY(sl_card_write(name, nobody, &card, err));
    (void)snprintf(ret, SL_PERSON_NAME_MAX + 1, "%s", name);
    return SL_OK;
}

sl_rc sl_people_identity(struct sl *sl, struct sl_home *home, const struct sl_home_at *at,
                         const char *name, struct sl_person_here *ret, struct sl_err *err)
{
    char fits[SL_PERSON_NAME_MAX + 1];

    *ret = (struct sl_person_here){ 0 };
    if (sl_home_has_person(home)) {
        ret->found = true;
        if (sl->words != NULL && sl_home_person_with(home, sl->words, &ret->person, NULL) == SL_OK)
            return sl_secret_copy(sl_secret_expose(sl->words), &ret->words, err);
        SL_TRY(sl_home_person(home, &at->from, &ret->words, &ret->person, err));
        sl_words_keep(sl, ret->words);
        return SL_OK;
    }
    SL_TRY(sl_people_name(name, fits, err));
    SL_TRY(sl_people_passphrase(sl, &at->from, at->no_passphrase, _("your new passphrase"),
                                &ret->words, err));
    sl_words_keep(sl, ret->words);
    SL_TRY(sl_age_identity_new(&ret->person, err));
    SL_TRY(sl_home_person_store(home, name, ret->person, ret->words, at->low_memory, err));
    sl_warn_home_work_factor(sl, ret->words, home);
    return SL_OK;
}

void sl_person_here_clear(struct sl_person_here *p)
{
    sl_secret_free(p->words);
    sl_age_identity_free(p->person);
    *p = (struct sl_person_here){ 0 };
}

static void show_card(const struct sl_person_card *card, struct sl_view bytes,
                      struct sl_contact_shown *ret)
{
    (void)snprintf(ret->person.name, sizeof ret->person.name, "%s", card->name);
    sl_words_of("card", bytes, ret->person.words);
    sl_age_recipient_text(&card->recipient, ret->person.recipient);
    sl_words_of("key", (struct sl_view){ card->sign, sizeof card->sign }, ret->key_words);
}

static sl_rc write_card(struct sl *sl, const struct sl_person_new *job,
                        const struct sl_age_identity *person, struct sl_contact_shown *ret,
                        struct sl_err *err)
{
    SL_AUTO_CLEAR(buf) bytes = sl_buf_upto(SL_CARD_BYTES_MAX);
    struct sl_person_card card;

    SL_TRY(sl_card_write(job->name, person, &bytes, err));
    SL_TRY(sl_card_read(sl_buf_view(&bytes), &card, err));
    SL_TRY(sl_file_post_write(sl, job->out, SL_POST_CARD, sl_buf_view(&bytes), err));
    show_card(&card, sl_buf_view(&bytes), ret);
    return SL_OK;
}

sl_rc sl_people_card(struct sl *sl, const struct sl_person_new *job,
                     const struct sl_age_identity *person, struct sl_person_shown *ret,
                     struct sl_err *err)
{
    struct sl_contact_shown shown = { .person.found = ret->found };

    SL_TRY(write_card(sl, job, person, &shown, err));
    *ret = shown.person;
    return SL_OK;
}

sl_rc sl_contact_make(struct sl *sl, const struct sl_person_new *job, struct sl_contact_shown *ret,
                      struct sl_err *err)
{
    SL_AUTO_FREE(home) *home = NULL;
    SL_AUTO_CLEAR(person_here) me = { 0 };
    char fits[SL_PERSON_NAME_MAX + 1];

    *ret = (struct sl_contact_shown){ 0 };
    if (job->out == NULL)
        return sl_fail(err, SL_E_USAGE, _("specify where to write the contact file: --out FILE"));
    SL_TRY(sl_people_name(job->name, fits, err));
    SL_TRY(sl_file_must_be_new(sl, job->out, err));
    SL_TRY(sl_people_home(sl, &job->at, true, &home, err));
    SL_TRY(sl_people_identity(sl, home, &job->at, job->name, &me, err));
    ret->person.found = me.found;
    return write_card(sl, job, me.person, ret, err);
}

sl_rc sl_person_make(struct sl *sl, const struct sl_person_new *job, struct sl_person_shown *ret,
                     struct sl_err *err)
{
    struct sl_contact_shown shown;

    const sl_rc rc = sl_contact_make(sl, job, &shown, err);
    *ret = shown.person;
    return rc;
}

sl_rc sl_contact_read(struct sl *sl, const char *path, struct sl_person_card *card,
                      struct sl_contact_shown *ret, struct sl_err *err)
{
    SL_AUTO_CLEAR(buf) bytes = sl_buf_upto(SL_CARD_BYTES_MAX);

    *ret = (struct sl_contact_shown){ 0 };
    SL_TRY(sl_file_post(sl, path, SL_POST_CARD, &bytes, err));
    sl_rc rc = sl_card_read(sl_buf_view(&bytes), card, err);
    if (rc != SL_OK)
        return sl_note(err, rc == SL_E_BROKEN ? SL_E_USAGE : rc, _("reading the contact file '%s'"),
                       sl_show(path).text);
    show_card(card, sl_buf_view(&bytes), ret);
    return SL_OK;
}

sl_rc sl_contact_look(struct sl *sl, const char *path, struct sl_contact_shown *ret,
                      struct sl_err *err)
{
    struct sl_person_card card;

    return sl_contact_read(sl, path, &card, ret, err);
}

sl_rc sl_card_look(struct sl *sl, const char *path, struct sl_person_shown *ret, struct sl_err *err)
{
    struct sl_contact_shown shown;

    const sl_rc rc = sl_contact_look(sl, path, &shown, err);
    *ret = shown.person;
    return rc;
}
