/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * The `letter names` command for the publisher: decrypts the names, records whether each is kept or
 * removed, and writes the list once everybody has answered and at least the promised number remain.
 */
#include <stdlib.h>
#include <string.h>

#include "base/message.h"
#include "context/files.h"
#include "publish/joint_letter_answers.h"
#include "publish/joint_letter_trustee.h"
#include "publish/letter_files.h"

#define ID_LEAST 4u

/* ---- who is like whom ---- */

static unsigned weight_of(enum sl_joint_answer answer)
{
    return answer == SL_JOINT_KEPT ? 3 : answer == SL_JOINT_STRUCK ? 1 : 2;
}

/* LETTER-8: one who is kept is named before any other, for then two may be one too many. */
static void find_twin(const struct sl_joint_signers *s, struct sl_joint_signer *one)
{
    const struct sl_joint_line *like = NULL;

    for (const struct sl_joint_signer *other = s->at; other < s->at + s->count; other++)
        if (other != one && sl_are_twins(&one->traits, &other->traits) &&
            (like == NULL || weight_of(other->line.answer) > weight_of(like->answer)))
            like = &other->line;
    one->line.like = like;
    one->line.twice =
        one->line.answer == SL_JOINT_KEPT && like != NULL && like->answer == SL_JOINT_KEPT;
}

static unsigned remaining(const struct sl_joint_signers *s)
{
    unsigned count = 0;

    for (size_t i = 0; i < s->count; i++)
        count += s->at[i].line.answer != SL_JOINT_STRUCK ? 1 : 0;
    return count;
}

static void tally(const struct sl_joint_signers *s, struct sl_joint_named *ret)
{
    for (size_t i = 0; i < s->count; i++) {
        const struct sl_joint_line *line = &s->at[i].line;
        find_twin(s, &s->at[i]);
        ++*(line->answer == SL_JOINT_WAITS    ? &ret->waiting
            : line->answer == SL_JOINT_STRUCK ? &ret->struck
            : line->twice                     ? &ret->twice
                                              : &ret->kept);
    }
    ret->opened = true;
}

/* ---- answers that were named ---- */

static sl_rc find_one(const struct sl_joint_signers *s, const char *id, size_t *ret,
                      struct sl_err *err)
{
    size_t len = strlen(id), count = 0;

    /* What was typed is not repeated: it may be a name. */
    if (len < ID_LEAST || strspn(id, "0123456789abcdef") != len)
        return sl_fail(err, SL_E_USAGE,
                       _("select a signer's name by the first %u or more characters of its id, as "
                         "--list shows it"),
                       ID_LEAST);
    for (size_t i = 0; i < s->count; i++)
        if (strncmp(s->at[i].line.id, id, len) == 0 && count++ == 0)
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

static sl_rc take_ids(const struct sl_joint_signers *s, const struct sl_joint_ids *ids,
                      enum sl_joint_answer answer, struct sl_err *err)
{
    for (size_t i = 0; i < ids->count; i++) {
        size_t at = 0;
        SL_TRY(find_one(s, ids->at[i], &at, err));
        struct sl_joint_signer *one = &s->at[at];
        if (one->named && (one->line.answer == SL_JOINT_STRUCK) != (answer == SL_JOINT_STRUCK))
            return sl_fail(err, SL_E_USAGE,
                           _("the signer with id %s cannot be both kept on the joint letter and "
                             "removed from it: nothing was recorded\n"
                             "  give each id to only one option"),
                           one->line.id);
        one->named = true;
        one->line.answer = answer;
    }
    return SL_OK;
}

static sl_rc take_answers(const struct sl_joint_signers *s, const struct sl_joint_names *job,
                          struct sl_err *err)
{
    SL_TRY(take_ids(s, &job->keep, SL_JOINT_KEPT, err));
    SL_TRY(take_ids(s, &job->another, SL_JOINT_ANOTHER, err));
    SL_TRY(take_ids(s, &job->strike, SL_JOINT_STRUCK, err));
    for (size_t i = 0; job->strike_rest && i < s->count; i++)
        if (s->at[i].line.answer == SL_JOINT_WAITS)
            s->at[i].line.answer = SL_JOINT_STRUCK;
    return sl_joint_answers_keep(s, err);
}

/* ---- answers that are asked for ---- */

/* First those who wait, then those who are kept twice by then. Nobody is troubled for a letter that
 * cannot be printed any more. */
static sl_rc ask_all(const struct sl_joint_signers *s, const struct sl_joint_names *job,
                     unsigned promised, struct sl_err *err)
{
    for (size_t turn = 0; turn < 2 * s->count && remaining(s) >= promised; turn++) {
        bool first = turn < s->count;
        struct sl_joint_signer *one = &s->at[first ? turn : turn - s->count];
        enum sl_joint_answer answer = one->line.answer;
        find_twin(s, one);
        if (first ? answer != SL_JOINT_WAITS : !one->line.twice)
            continue;
        SL_TRY(job->ask(job->who, &one->line, &answer, err));
        if ((unsigned)answer > SL_JOINT_STRUCK)
            return sl_fail(err, SL_E_USAGE,
                           _("invalid answer: a signer's name can only be kept on the joint "
                             "letter, removed, or left undecided"));
        one->line.answer = answer;
        SL_TRY(sl_joint_answers_keep(s, err));
    }
    return SL_OK;
}

/* ---- the list ---- */

static sl_rc must_be_settled(const struct sl_joint_named *n, struct sl_err *err)
{
    if (n->waiting > 0) /* LETTER-3 */
        return sl_fail(err, SL_E_RETRY,
                       N_("the joint letter's list of signers is not written yet: %u person must "
                          "still be asked to confirm\n"
                          "  see who with --list; then keep the name with --keep ID, or remove it "
                          "with --strike ID",
                          "the joint letter's list of signers is not written yet: %u people must "
                          "still be asked to confirm\n"
                          "  see who with --list; then keep a name with --keep ID, or remove names "
                          "with --strike ID or --strike-rest",
                          n->waiting),
                       n->waiting);
    if (n->twice > 0) /* LETTER-8 */
        return sl_fail(err, SL_E_RETRY,
                       _("the joint letter's list of signers is not written yet: %u of the kept "
                         "names may be duplicates\n"
                         "  see which with --list; then remove a name with --strike ID, or use "
                         "--another ID if they are different people"),
                       n->twice);
    return SL_OK;
}

static sl_rc write_list(struct sl *sl, const struct sl_joint_signers *s, unsigned promised,
                        const char *out, struct sl_err *err)
{
    SL_AUTO_CLEAR(buf) text = sl_buf_upto((s->count + 1) * (SL_JOINT_NAME_MAX + sizeof " (10000)"));
    struct sl_joint_list list = { .promised = promised };
    struct sl_view *names = calloc(s->count + 1, sizeof *names);
    bool known = false;

    SL_TRY(sl_have(names, err));
    memcpy(list.letter, s->letter, sizeof list.letter);
    for (const struct sl_joint_signer *one = s->at; one < s->at + s->count; one++)
        if (one->line.answer == SL_JOINT_KEPT || one->line.answer == SL_JOINT_ANOTHER)
            names[list.names++] = sl_view_of(one->line.name);
    sl_rc rc = sl_joint_list_write(&list, names, &text, err);
    free(names);
    SL_TRY(rc);
    SL_TRY(strcmp(out, "-") == 0 ? sl_file_write(sl, out, sl_buf_view(&text), err)
                                 : sl_letter_keep(sl, out, sl_buf_view(&text), &known, err));
    if (text.len > SL_LETTER_MAX)
        sl_tell(sl, SL_SAY_WARNING,
                _("the joint letter's list of signers is longer than the %u bytes that trustees "
                  "can sign\n"
                  "  ask them to sign its checksum instead: the line that sha256sum prints for the "
                  "list"),
                SL_LETTER_MAX);
    return SL_OK;
}

/* ---- the journey ---- */

static sl_rc find_locker(const struct sl_vault_open *o, const struct sl_pile_letter *letter,
                         int *ret, struct sl_err *err)
{
    *ret = sl_joint_locker(o->vault, &letter->promise.to);
    if (*ret < 0)
        return sl_fail(
            err, SL_E_REFUSED,
            _("the key in the last line of '%s' does not belong to a locker of this production\n"
              "  it is somebody else's letter, or you need another production: --production"),
            sl_show(letter->path).text);
    return sl_vault_must_read(o, *ret, err);
}

sl_rc sl_open_joint_names(struct sl *sl, const struct sl_joint_names *job,
                          struct sl_joint_named *ret, struct sl_err *err)
{
    SL_AUTO_CLEAR(vault_open) open = { 0 };
    SL_AUTO_CLEAR(pile) pile = { 0 };
    SL_AUTO_CLEAR(joint_signers) signers = { 0 };
    struct sl_pile_letter letter;
    int locker = -1;

    /* No signature is looked at: each name says under which letter it may stand, and with that
     * under which number. */
    *ret = (struct sl_joint_named){ 0 };
    SL_TRY(sl_pile_letter(sl, job->folder, job->letter, &letter, err));
    SL_TRY(sl_pile_count(sl, job->folder, &letter, &pile, &ret->counted, err));
    const unsigned promised = letter.promise.names;
    SL_TRY(sl_vault_open_as(sl, &job->at, 0, &open, err));
    SL_TRY(find_locker(&open, &letter, &locker, err));
    SL_TRY(sl_joint_signers_open(sl, &open, locker, &letter, &pile, &signers, ret, err));

    /* Each is asked once more, by people. */
    SL_TRY(take_answers(&signers, job, err));
    if (job->ask != NULL)
        SL_TRY(ask_all(&signers, job, promised, err));
    tally(&signers, ret);
    for (size_t i = 0; job->each != NULL && i < signers.count; i++)
        SL_TRY(job->each(job->who, &signers.at[i].line, err));

    /* All, or nobody. */
    SL_TRY(sl_joint_enough(remaining(&signers), promised, err));
    if (job->out == NULL)
        return SL_OK;
    SL_TRY(must_be_settled(ret, err));
    SL_TRY(write_list(sl, &signers, promised, job->out, err));
    ret->written = true;
    return SL_OK;
}
