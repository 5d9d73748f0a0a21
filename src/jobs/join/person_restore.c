/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Restores a person's home on a new machine from their recovery phrase and, if a keeper is given,
 * their recovery records.
 */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/message.h"
#include "context/files.h"
#include "crypto/verification_code.h"
#include "home/keys.h"
#include "join/accept.h"
#include "members/recovery_phrase.h"

#define FOUND_MAX 64u /* productions of one person, in one place */

struct coming { /* somebody who has their words */
    struct sl *sl;
    const struct sl_back *job;
    struct sl_home *home;
    struct sl_person_here me;
    char name[SL_PERSON_NAME_MAX + 1]; /* on the card */
    struct sl_found_back *found;
    size_t found_count;
};

static void coming_clear(struct coming *c)
{
    for (size_t i = 0; i < c->found_count; i++)
        sl_secret_free(c->found[i].plain);
    free(c->found);
    sl_person_here_clear(&c->me);
    sl_home_free(c->home);
}
#define AUTO_COMING __attribute__((cleanup(coming_clear))) struct coming

/* ---- the home ---- */

/* One home is one person: nobody's is written over. */
static sl_rc is_own_home(struct coming *c, struct sl_err *err)
{
    SL_AUTO_FREE(age_identity) *here = NULL;
    uint8_t theirs[SL_SIGN_PUBLIC_BYTES], mine[SL_SIGN_PUBLIC_BYTES];

    SL_TRY(sl_home_person(c->home, &c->job->at.from, &c->me.words, &here, err));
    SL_TRY(sl_person_sign_public(here, theirs, err));
    SL_TRY(sl_person_sign_public(c->me.person, mine, err));
    if (sl_same(theirs, mine, sizeof mine)) /* WORDS-4 */
        return SL_OK;
    return sl_fail(err, SL_E_REFUSED,
                   _("this key folder belongs to another person: nothing was changed\n"
                     "  name a new key folder: --home FOLDER"));
}

static sl_rc keep_person(struct coming *c, struct sl_err *err)
{
    const struct sl_home_at *at = &c->job->at;

    SL_TRY(sl_people_home(c->sl, at, true, &c->home, err));
    if (sl_home_has_person(c->home))
        return is_own_home(c, err);
    SL_TRY(sl_people_passphrase(c->sl, &at->from, at->no_passphrase, _("your new passphrase"),
                                &c->me.words, err));
    SL_TRY(sl_home_person_store(c->home, c->name, c->me.person, c->me.words, at->low_memory, err));
    sl_warn_home_work_factor(c->sl, c->me.words, c->home);
    return SL_OK;
}

/* ---- the card ---- */

static sl_rc find_name(struct coming *c, struct sl_err *err)
{
    const char *from = c->job->name;
    struct sl_person_shown card = { 0 };
    char beside[SL_PATH_MAX + 1];

    if (from == NULL && c->job->words.card != NULL) {
        SL_TRY(sl_card_look(c->sl, c->job->words.card, &card, err));
        from = card.name;
    }
    if (from == NULL && c->job->out == NULL)
        from = "me"; /* a comment in the home, and no more */
    if (from == NULL) {
        const char *slash = strrchr(c->job->out, '/');
        (void)snprintf(beside, sizeof beside, "%s", slash != NULL ? slash + 1 : c->job->out);
        char *end = strrchr(beside, '.');
        if (end != NULL && end != beside)
            *end = '\0';
        from = beside;
    }
    return sl_people_name(from, c->name, err);
}

static sl_rc write_card(struct coming *c, struct sl_person_shown *ret, struct sl_err *err)
{
    const struct sl_person_new job = { .at = c->job->at, .name = c->name, .out = c->job->out };

    return sl_people_card(c->sl, &job, c->me.person, ret, err);
}

/* ---- the films ---- */

/* Several keepers in one place each have a record of the same production: the newest counts. */
static sl_rc take_found(void *who, struct sl_found_back *found, struct sl_err *err)
{
    struct coming *c = who;
    size_t i = 0;

    while (i < c->found_count &&
           memcmp(c->found[i].production, found->production, sizeof found->production) != 0)
        i++;
    if (i < c->found_count && c->found[i].number >= found->number)
        return SL_OK;
    if (i == FOUND_MAX)
        return sl_fail(err, SL_E_REFUSED,
                       _("that keeper's folder has more than %u records for restoring people's "
                         "keys from their recovery phrases, too many to search"),
                       FOUND_MAX);
    sl_secret_free(c->found[i].plain);
    c->found[i] = *found;
    c->found[i].plain = SL_TAKE(found->plain);
    c->found_count += i == c->found_count ? 1 : 0;
    return SL_OK;
}

static sl_rc find_films(struct coming *c, struct sl_err *err)
{
    if (c->job->keeper == NULL)
        return SL_OK;
    c->found = calloc(FOUND_MAX, sizeof *c->found);
    SL_TRY(sl_have(c->found, err));
    return sl_way_back_find(c->sl, c->job->keeper, c->me.person, take_found, c, err);
}

/* A name that was said is the first one's. */
static sl_rc take_up_films(struct coming *c, struct sl_back_come *ret, struct sl_err *err)
{
    struct sl_accept job = { .at = c->job->at, .proxy = c->job->proxy };

    for (size_t i = 0; i < c->found_count; i++) {
        struct sl_accepted film;
        SL_TRY(sl_accept_own(c->sl, &job, &c->me, &c->found[i], &film, err));
        job.at.production = NULL;
        ret->films++;
        if (c->job->film != NULL)
            SL_TRY(c->job->film(c->job->who, &film, err));
    }
    return SL_OK;
}

sl_rc sl_person_back(struct sl *sl, const struct sl_back *job, struct sl_back_come *ret,
                     struct sl_err *err)
{
    AUTO_COMING c = { .sl = sl, .job = job };

    *ret = (struct sl_back_come){ 0 };
    if (job->out == NULL && job->keeper == NULL)
        return sl_fail(
            err, SL_E_USAGE,
            _("specify where a keeper's folder is: --keeper PLACE\n"
              "  or, if you have none, where to write your contact file: --out CONTACT"));
    if (job->out != NULL)
        SL_TRY(sl_file_must_be_new(sl, job->out, err));
    SL_TRY(find_name(&c, err));

    /* Nothing is kept before all of it was found right. */
    SL_TRY(sl_words_person(sl, &job->words, job->keeper, &c.me.person, err));
    SL_TRY(find_films(&c, err));
    SL_TRY(keep_person(&c, err));
    SL_TRY(take_up_films(&c, ret, err));
    return job->out != NULL ? write_card(&c, &ret->card, err) : SL_OK;
}
