/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Restores a person's home on a new machine from their recovery phrase and, if a keeper is given,
 * their recovery records.
 */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/message.h"
#include "crypto/verification_code.h"
#include "home/keys.h"
#include "join/accept.h"
#include "members/new_passphrase.h"
#include "members/recovery_phrase.h"
#include "user_files/files.h"

/* Maximum number of productions that one person can recover from one folder. */
#define RECORDS_MAX 64u

/* The state of one `person restore` command. */
struct recovery {
    struct sl *sl;
    const struct sl_person_restore *job;
    struct sl_home *home;
    struct sl_identity me;
    char name[SL_PERSON_NAME_MAX + 1]; /* for the contact file */
    struct sl_recovery_record *records;
    size_t record_count;
};

static void recovery_clear(struct recovery *recovery)
{
    for (size_t i = 0; i < recovery->record_count; i++)
        sl_secret_free(recovery->records[i].plain);
    free(recovery->records);
    sl_identity_clear(&recovery->me);
    sl_home_free(recovery->home);
}
#define AUTO_RECOVERY __attribute__((cleanup(recovery_clear))) struct recovery

/* ---- Saving the recovered identity in the home ---- */

/* A home belongs to one person, so another person's identity is never overwritten. */
static sl_rc check_home_is_own(struct recovery *recovery, struct sl_err *err)
{
    SL_AUTO_FREE(age_identity) *owner = NULL;
    uint8_t owner_key[SL_SIGN_PUBLIC_BYTES], own_key[SL_SIGN_PUBLIC_BYTES];

    SL_TRY(sl_home_identity_load(recovery->home, &recovery->job->at.from, &recovery->me.passphrase,
                                 &owner, err));
    SL_TRY(sl_contact_derive_sign_public(owner, owner_key, err));
    SL_TRY(sl_contact_derive_sign_public(recovery->me.person, own_key, err));
    /* Compare signing keys, because the age recipient ignores some bits of the phrase (WORDS-4). */
    if (sl_constant_time_equal(owner_key, own_key, sizeof own_key))
        return SL_OK;
    return sl_fail_as(err, SL_E_REFUSED, SL_TAG("folder-not-empty"),
                      _("this key folder belongs to another person: nothing was changed\n"
                        "  name a new key folder: --home FOLDER"));
}

static sl_rc install_identity(struct recovery *recovery, struct sl_err *err)
{
    const struct sl_key_location *at = &recovery->job->at;

    SL_TRY(sl_identity_open_home(recovery->sl, at, true, &recovery->home, err));
    if (sl_home_has_identity(recovery->home))
        return check_home_is_own(recovery, err);
    SL_TRY(sl_new_passphrase_ask_first(recovery->sl, &at->from, at->no_passphrase,
                                       &recovery->me.passphrase, err));
    SL_TRY(sl_home_identity_store(recovery->home, recovery->name, recovery->me.person,
                                  recovery->me.passphrase, at->low_memory, err));
    sl_identity_warn_weak_home_kdf(recovery->sl, recovery->me.passphrase, recovery->home);
    return SL_OK;
}

/* ---- Writing the recovered person's contact file ---- */

static sl_rc choose_contact_name(struct recovery *recovery, struct sl_err *err)
{
    const char *name = recovery->job->name;
    struct sl_contact_shown contact = { 0 };
    char file_stem[SL_PATH_MAX + 1];

    if (name == NULL && recovery->job->phrase.contact != NULL) {
        SL_TRY(sl_contact_read_file(recovery->sl, recovery->job->phrase.contact, &contact, err));
        name = contact.person.name;
    }
    if (name == NULL && recovery->job->out == NULL)
        name = "me"; /* Without a contact file, the name is only stored as a comment in the home. */
    if (name == NULL) {
        const char *slash = strrchr(recovery->job->out, '/');
        (void)snprintf(file_stem, sizeof file_stem, "%s",
                       slash != NULL ? slash + 1 : recovery->job->out);
        char *end = strrchr(file_stem, '.');
        if (end != NULL && end != file_stem)
            *end = '\0';
        name = file_stem;
    }
    return sl_identity_parse_name(name, recovery->name, err);
}

static sl_rc write_contact_file(struct recovery *recovery, struct sl_person_shown *ret,
                                struct sl_err *err)
{
    const struct sl_person_new job = { .at = recovery->job->at,
                                       .name = recovery->name,
                                       .out = recovery->job->out };

    return sl_identity_write_contact(recovery->sl, &job, recovery->me.person, ret, err);
}

/* ---- Rejoining productions from their recovery records ---- */

/* Several keepers in one folder may each have a record of the same production. Only the newest
 * record is kept. */
static sl_rc keep_newest_per_production(void *ctx, struct sl_recovery_record *record,
                                        struct sl_err *err)
{
    struct recovery *recovery = ctx;
    size_t i = 0;

    while (i < recovery->record_count && memcmp(recovery->records[i].production, record->production,
                                                sizeof record->production) != 0)
        i++;
    if (i < recovery->record_count && recovery->records[i].number >= record->number)
        return SL_OK;
    if (i == RECORDS_MAX)
        return sl_fail(err, SL_E_REFUSED,
                       _("that keeper's folder has more than %u records for restoring people's "
                         "keys from their recovery phrases, too many to search"),
                       RECORDS_MAX);
    sl_secret_free(recovery->records[i].plain);
    recovery->records[i] = *record;
    recovery->records[i].plain = SL_TAKE(record->plain);
    recovery->record_count += i == recovery->record_count ? 1 : 0;
    return SL_OK;
}

static sl_rc find_recovery_records(struct recovery *recovery, struct sl_err *err)
{
    if (recovery->job->keeper == NULL)
        return SL_OK;
    recovery->records = calloc(RECORDS_MAX, sizeof *recovery->records);
    SL_TRY(sl_check_alloc(recovery->records, err));
    return sl_recovery_record_find(recovery->sl, recovery->job->keeper, recovery->me.person,
                                   keep_newest_per_production, recovery, err);
}

/* A name given with --production applies only to the first production that is recovered. */
static sl_rc rejoin_productions(struct recovery *recovery, struct sl_person_restored *ret,
                                struct sl_err *err)
{
    struct sl_accept job = { .at = recovery->job->at, .proxy = recovery->job->proxy };

    for (size_t i = 0; i < recovery->record_count; i++) {
        struct sl_accepted accepted;
        SL_TRY(sl_accept_with_identity(recovery->sl, &job, &recovery->me, &recovery->records[i],
                                       &accepted, err));
        job.at.production = NULL;
        ret->films++;
        if (recovery->job->film != NULL)
            SL_TRY(recovery->job->film(recovery->job->ctx, &accepted, err));
    }
    return SL_OK;
}

/* Runs `person restore`: recreates a person's identity from the recovery phrase, and rejoins the
 * productions that have a recovery record. */
sl_rc sl_person_restore(struct sl *sl, const struct sl_person_restore *job,
                        struct sl_person_restored *ret, struct sl_err *err)
{
    AUTO_RECOVERY recovery = { .sl = sl, .job = job };

    *ret = (struct sl_person_restored){ 0 };
    if (job->out == NULL && job->keeper == NULL)
        return sl_fail(
            err, SL_E_USAGE,
            _("specify where a keeper's folder is: --keeper PLACE\n"
              "  or, if you have none, where to write your contact file: --out CONTACT"));
    if (job->out != NULL)
        SL_TRY(sl_file_must_be_new(sl, job->out, err));
    SL_TRY(choose_contact_name(&recovery, err));

    /* Nothing is saved until the phrase has been checked and the recovery records have been
     * found. */
    SL_TRY(
        sl_recovery_phrase_read_identity(sl, &job->phrase, job->keeper, &recovery.me.person, err));
    SL_TRY(find_recovery_records(&recovery, err));
    SL_TRY(install_identity(&recovery, err));
    SL_TRY(rejoin_productions(&recovery, ret, err));
    return job->out != NULL ? write_contact_file(&recovery, &ret->contact, err) : SL_OK;
}
