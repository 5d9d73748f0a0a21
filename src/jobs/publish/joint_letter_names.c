/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * The `letter names` command for the publisher: decrypts the names, records whether each is kept or
 * removed, and writes the list once everybody has answered and at least the promised number remain.
 */
#include <stdlib.h>
#include <string.h>

#include "base/message.h"
#include "open_production/open.h"
#include "publish/joint_letter_answers.h"
#include "publish/joint_letter_trustee.h"
#include "publish/letter_files.h"
#include "user_files/files.h"
#include "user_files/private_path.h"

#define ID_PREFIX_MIN 4u

/* ---- names that may be the same person ---- */

static unsigned answer_priority(enum sl_joint_answer answer)
{
    return answer == SL_JOINT_KEPT ? 3 : answer == SL_JOINT_STRUCK ? 1 : 2;
}

/* LETTER-8: among similar names, one that is kept on the letter is preferred, because keeping both
 * could list one person twice. */
static void mark_possible_duplicate_signer(const struct sl_joint_signers *signers,
                                           struct sl_joint_signer *signer)
{
    const struct sl_joint_line *similar = NULL;

    for (const struct sl_joint_signer *other = signers->at; other < signers->at + signers->count;
         other++)
        if (other != signer && sl_duplicate_traits_match(&signer->traits, &other->traits) &&
            (similar == NULL ||
             answer_priority(other->line.answer) > answer_priority(similar->answer)))
            similar = &other->line;
    signer->line.like = similar;
    signer->line.twice =
        signer->line.answer == SL_JOINT_KEPT && similar != NULL && similar->answer == SL_JOINT_KEPT;
}

static unsigned count_remaining_signers(const struct sl_joint_signers *signers)
{
    unsigned count = 0;

    for (size_t i = 0; i < signers->count; i++)
        count += signers->at[i].line.answer != SL_JOINT_STRUCK ? 1 : 0;
    return count;
}

static void tally_signers(const struct sl_joint_signers *signers, struct sl_joint_named *ret)
{
    for (size_t i = 0; i < signers->count; i++) {
        const struct sl_joint_line *line = &signers->at[i].line;
        mark_possible_duplicate_signer(signers, &signers->at[i]);
        ++*(line->answer == SL_JOINT_WAITS    ? &ret->waiting
            : line->answer == SL_JOINT_STRUCK ? &ret->struck
            : line->twice                     ? &ret->twice
                                              : &ret->kept);
    }
    ret->decrypted = true;
}

/* ---- keeping or removing names as the command line says ---- */

static sl_rc find_signer_by_id_prefix(const struct sl_joint_signers *signers, const char *id,
                                      size_t *ret, struct sl_err *err)
{
    size_t len = strlen(id), count = 0;

    /* The message does not repeat the argument, because the user may have typed a signer's name. */
    if (len < ID_PREFIX_MIN || strspn(id, "0123456789abcdef") != len)
        return sl_fail(err, SL_E_USAGE,
                       _("select a signer's name by the first %u or more characters of its id, as "
                         "--list shows it"),
                       ID_PREFIX_MIN);
    for (size_t i = 0; i < signers->count; i++)
        if (strncmp(signers->at[i].line.id, id, len) == 0 && count++ == 0)
            *ret = i;
    if (count == 1)
        return SL_OK;
    return sl_fail(err, count == 0 ? SL_E_MISSING : SL_E_USAGE,
                   count == 0 ? _("no signer of the joint letter has an id that begins with "
                                  "'%.20s': nothing was recorded\n"
                                  "  to see the signers and their ids, use --list")
                              : _("several signers of the joint letter have an id that begins with "
                                  "'%.20s': nothing was recorded\n"
                                  "  type more of the id"),
                   id);
}

static sl_rc set_answer_for_ids(const struct sl_joint_signers *signers,
                                const struct sl_joint_ids *ids, enum sl_joint_answer answer,
                                struct sl_err *err)
{
    for (size_t i = 0; i < ids->count; i++) {
        size_t index = 0;
        SL_TRY(find_signer_by_id_prefix(signers, ids->at[i], &index, err));
        struct sl_joint_signer *signer = &signers->at[index];
        if (signer->given_as_argument &&
            (signer->line.answer == SL_JOINT_STRUCK) != (answer == SL_JOINT_STRUCK))
            return sl_fail(err, SL_E_USAGE,
                           _("the signer with id %s cannot be both kept on the joint letter and "
                             "removed from it: nothing was recorded\n"
                             "  give each id to only one option"),
                           signer->line.id);
        signer->given_as_argument = true;
        signer->line.answer = answer;
    }
    return SL_OK;
}

static sl_rc apply_signer_decisions(const struct sl_joint_signers *signers,
                                    const struct sl_joint_names *job, struct sl_err *err)
{
    SL_TRY(set_answer_for_ids(signers, &job->keep, SL_JOINT_KEPT, err));
    SL_TRY(set_answer_for_ids(signers, &job->another, SL_JOINT_ANOTHER, err));
    SL_TRY(set_answer_for_ids(signers, &job->strike, SL_JOINT_STRUCK, err));
    for (size_t i = 0; job->strike_rest && i < signers->count; i++)
        if (signers->at[i].line.answer == SL_JOINT_WAITS)
            signers->at[i].line.answer = SL_JOINT_STRUCK;
    return sl_joint_save_signer_confirmations(signers, err);
}

/* ---- asking the user which names to keep ---- */

/* The first pass asks about undecided names, and the second about kept names that may be
 * duplicates. It stops once too few names remain for the letter to be published, so that nobody is
 * contacted in vain. */
static sl_rc ask_which_signers_to_keep(const struct sl_joint_signers *signers,
                                       const struct sl_joint_names *job, unsigned promised,
                                       struct sl_err *err)
{
    for (size_t step = 0; step < 2 * signers->count && count_remaining_signers(signers) >= promised;
         step++) {
        bool first_pass = step < signers->count;
        struct sl_joint_signer *signer = &signers->at[first_pass ? step : step - signers->count];
        enum sl_joint_answer answer = signer->line.answer;
        mark_possible_duplicate_signer(signers, signer);
        if (first_pass ? answer != SL_JOINT_WAITS : !signer->line.twice)
            continue;
        SL_TRY(job->ask(job->ctx, &signer->line, &answer, err));
        if ((unsigned)answer > SL_JOINT_STRUCK)
            return sl_fail(err, SL_E_USAGE,
                           _("invalid answer: a signer's name can only be kept on the joint "
                             "letter, removed, or left undecided"));
        signer->line.answer = answer;
        SL_TRY(sl_joint_save_signer_confirmations(signers, err));
    }
    return SL_OK;
}

/* ---- writing the list of names ---- */

static sl_rc require_all_decided(const struct sl_joint_named *counts, struct sl_err *err)
{
    /* LETTER-3: the list is written only when every name is confirmed or removed. */
    if (counts->waiting > 0)
        return sl_fail(err, SL_E_RETRY,
                       N_("the joint letter's list of signers is not written yet: %u person must "
                          "still be asked to confirm\n"
                          "  see who with --list; then keep the name with --keep ID, or remove it "
                          "with --strike ID",
                          "the joint letter's list of signers is not written yet: %u people must "
                          "still be asked to confirm\n"
                          "  see who with --list; then keep a name with --keep ID, or remove names "
                          "with --strike ID or --strike-rest",
                          counts->waiting),
                       counts->waiting);
    if (counts->twice > 0) /* LETTER-8: two names that may be one person must not both be listed. */
        return sl_fail(err, SL_E_RETRY,
                       _("the joint letter's list of signers is not written yet: %u of the kept "
                         "names may be duplicates\n"
                         "  see which with --list; then remove a name with --strike ID, or use "
                         "--another ID if they are different people"),
                       counts->twice);
    return SL_OK;
}

static sl_rc write_name_list(struct sl *sl, const struct sl_joint_signers *signers,
                             unsigned promised, const char *out, struct sl_err *err)
{
    SL_AUTO_CLEAR(buf) text =
        sl_buf_upto((signers->count + 1) * (SL_JOINT_NAME_MAX + sizeof " (10000)"));
    struct sl_joint_list list = { .promised = promised };
    struct sl_view *names = calloc(signers->count + 1, sizeof *names);
    bool existed = false;

    SL_TRY(sl_check_alloc(names, err));
    memcpy(list.letter_hash, signers->letter_hash, sizeof list.letter_hash);
    for (const struct sl_joint_signer *signer = signers->at; signer < signers->at + signers->count;
         signer++)
        if (signer->line.answer == SL_JOINT_KEPT || signer->line.answer == SL_JOINT_ANOTHER)
            names[list.name_count++] = sl_view_of(signer->line.name);
    sl_rc rc = sl_joint_list_write(&list, names, &text, err);
    free(names);
    SL_TRY(rc);
    SL_TRY(strcmp(out, "-") == 0 ? sl_file_write_new(sl, out, sl_buf_view(&text), err)
                                 : sl_letter_create_file_unless_identical(
                                       sl, out, sl_buf_view(&text), &existed, err));
    if (text.len > SL_LETTER_MAX)
        sl_warn(sl, NULL,
                _("the joint letter's list of signers is longer than the %u bytes that trustees "
                  "can sign\n"
                  "  ask them to sign its checksum instead: the line that sha256sum prints for the "
                  "list"),
                SL_LETTER_MAX);
    return SL_OK;
}

/* ---- running `letter names` ---- */

static sl_rc find_letter_locker(const struct sl_production *prod,
                                const struct sl_joint_letter_file *letter, int *ret,
                                struct sl_err *err)
{
    *ret = sl_joint_find_locker(prod->vault, &letter->promise.recipient);
    if (*ret < 0)
        return sl_fail(
            err, SL_E_REFUSED,
            _("the key in the last line of '%s' does not belong to a locker of this production\n"
              "  it is somebody else's letter, or you need another production: --production"),
            sl_printable(letter->path).text);
    return sl_production_require_unlocked(prod, *ret, err);
}

/* Decrypts the names of a joint letter, records who has confirmed, and writes the list. */
sl_rc sl_decrypt_joint_names(struct sl *sl, const struct sl_joint_names *job,
                             struct sl_joint_named *ret, struct sl_err *err)
{
    SL_AUTO_CLEAR(production) prod = { 0 };
    SL_AUTO_CLEAR(joint_collection) collected = { 0 };
    SL_AUTO_CLEAR(joint_signers) signers = { 0 };
    struct sl_joint_letter_file letter;
    int locker = -1;

    /* The letter's signatures need no check here. Each encrypted name contains the hash of its
     * letter, which also fixes the minimum number of signers. */
    *ret = (struct sl_joint_named){ 0 };
    SL_TRY(sl_joint_letter_file_read(sl, job->folder, job->letter, &letter, err));
    SL_TRY(sl_joint_collect_enough_names(sl, job->folder, &letter, &collected, &ret->counted, err));
    const unsigned promised = letter.promise.min_names;
    SL_TRY(sl_production_open_requiring_role(sl, &job->at, 0, &prod, err));
    SL_TRY(find_letter_locker(&prod, &letter, &locker, err));
    SL_TRY(sl_joint_signers_decrypt(sl, &prod, locker, &letter, &collected, &signers, ret, err));

    /* People ask each signer to confirm. The program only records the answers. */
    SL_TRY(apply_signer_decisions(&signers, job, err));
    if (job->ask != NULL)
        SL_TRY(ask_which_signers_to_keep(&signers, job, promised, err));
    tally_signers(&signers, ret);
    for (size_t i = 0; job->each != NULL && i < signers.count; i++)
        SL_TRY(job->each(job->ctx, &signers.at[i].line, err));

    /* No name is published unless at least the promised number remain. */
    SL_TRY(sl_joint_check_enough_names(count_remaining_signers(&signers), promised, err));
    if (job->out == NULL)
        return SL_OK;
    SL_TRY(require_all_decided(ret, err));
    SL_TRY(sl_private_path_check(sl, job->out, err));
    SL_TRY(write_name_list(sl, &signers, promised, job->out, err));
    ret->written = true;
    return SL_OK;
}
