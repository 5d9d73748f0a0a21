/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * The rehearsal's festival: two trustees sign the film's release, and its director is then forced
 * to withdraw it. A festival, which received the film-makers' signers file before the shoot,
 * verifies both.
 */
#include <fcntl.h>
#include <safelight.h>

#include "base/err.h"
#include "base/message.h"
#include "base/own.h"
#include "card/card.h"
#include "rehearse/folder_tree.h"
#include "rehearse/internal.h"
#include "rehearse/story.h"

/* The film is read several times, so a larger clip would take too long. */
#define FILM_BYTES_MAX        (UINT64_C(64) << 20)
#define FESTIVAL_SIGNERS_FILE SL_WORK_FESTIVAL "/VOICE.txt"
#define WITHDRAWAL_TEXT       _("I withdraw my film. Please do not show it.")

static const struct sl_sign_options no_options = { 0 };

sl_rc sl_rehearse_export_signers(struct sl_rehearsal *r, struct sl_err *err)
{
    struct sl_signers_result result;

    const struct sl_work_path out = sl_rehearse_work_path(r, SL_WORK_FESTIVAL);
    const struct sl_signers_job job = { .at = r->at[SL_ACTOR_ADMIN], .out = out.path };
    sl_rc rc = sl_signers_export_or_import(r->quiet, &job, &result, err);
    SL_TRY(sl_note(err, rc, _("writing the film-makers' signers file")));
    sl_log(r->sl, SL_LEVEL_INFO,
           _("before the shoot, a festival receives the signers file, which lists the trustees' "
             "%u public keys\n"
             "  the festival will trust a statement from the film-makers only if %u of these keys "
             "have signed it"),
           result.keys, result.need);
    return SL_OK;
}

/* ---- making the sample film ---- */

/* Prefers the largest file of at most FILM_BYTES_MAX bytes. If all files are larger, it prefers the
 * smallest. */
static bool has_better_size_for_sample_film(const struct sl_card_item *candidate,
                                            const struct sl_card_item *best)
{
    uint64_t size = candidate->stamp.size, best_size = best->stamp.size;

    if (best->path_bytes == 0)
        return true;
    if ((best_size > FILM_BYTES_MAX) != (size > FILM_BYTES_MAX))
        return size <= FILM_BYTES_MAX;
    return size > FILM_BYTES_MAX ? size < best_size : size > best_size;
}

static sl_rc choose_sample_film_by_size(struct sl_card *restored, struct sl_card_item *ret,
                                        struct sl_err *err)
{
    SL_AUTO_FREE(card_walk) *walk = NULL;
    struct sl_card_item candidate;
    bool more = true;

    *ret = (struct sl_card_item){ .path_bytes = 0 };
    SL_TRY(sl_card_walk_new(restored, &walk, err));
    for (;;) {
        SL_TRY(sl_card_walk_next(walk, &candidate, &more, err));
        if (!more)
            break;
        if (candidate.type == SL_CARD_FILE && has_better_size_for_sample_film(&candidate, ret))
            *ret = candidate;
    }
    return ret->path_bytes > 0
               ? SL_OK
               : sl_fail(err, SL_E_BROKEN,
                         _("the rehearsal has no restored footage to release as a film"));
}

/* One of the restored clips serves as the finished film. */
static sl_rc copy_clip_as_film(struct sl_rehearsal *r, struct sl_err *err)
{
    SL_AUTO_FREE(card) *card = NULL;
    SL_AUTO_FD film_dir = { r->os, -1 }, from = { r->os, -1 }, to = { r->os, -1 };
    struct sl_card_item clip;

    const struct sl_work_path restored = sl_rehearse_work_path(r, SL_WORK_RESTORED);
    SL_TRY(sl_card_open(r->os, restored.path, &card, err));
    SL_TRY(choose_sample_film_by_size(card, &clip, err));
    SL_TRY(sl_tree_create_folder(r->os, r->work_dir.fd, SL_WORK_FILM, err));
    SL_TRY(sl_tree_open_folder(r->os, r->work_dir.fd, SL_WORK_FILM, &film_dir.fd, err));
    from.fd = sl_card_open_path(card, sl_card_item_path(&clip), 0);
    to.fd = r->os->open(r->os->self, film_dir.fd, "film", O_WRONLY | O_CREAT | O_EXCL, 0600, 0);
    if (from.fd < 0 || to.fd < 0)
        return sl_fail_errno(err, _("the rehearsal's sample film cannot be written"));
    return sl_tree_copy_file_contents(r->os, from.fd, to.fd, err);
}

/* ---- signing the release and the withdrawal ---- */

static sl_rc sign_as_trustee(struct sl_rehearsal *r, enum sl_actor person,
                             const struct sl_signed_text *text, struct sl_err *err)
{
    struct sl_answered answer;

    SL_TRY(sl_check_cancelled(r->sl, err));
    const struct sl_answer_job job = { .at = r->at[person], .id = text->sha256, .yes = true };
    sl_rc rc = sl_answer_request(r->quiet, &job, &answer, err);
    return sl_note(err, rc, _("trustee '%s' signs"), sl_rehearse_alias(person));
}

/* `rc` and `cause` are the result of collecting signatures. Succeeds only if the text has exactly
 * `signers` signatures, and still waits for more. */
static sl_rc expect_too_few_signatures(sl_rc rc, const struct sl_signed_text *text,
                                       unsigned signers, const struct sl_err *cause,
                                       struct sl_err *err)
{
    if (rc != SL_OK && rc != SL_E_RETRY)
        return sl_fail_from(err, rc, cause);
    if (rc == SL_OK || text->signers != signers || text->need != SL_REHEARSE_QUORUM)
        return sl_fail(err, SL_E_BROKEN,
                       _("the rehearsal failed: a text with %u of the %u required signatures was "
                         "wrongly accepted, or its signatures were miscounted"),
                       signers, SL_REHEARSE_QUORUM);
    return SL_OK;
}

static sl_rc release_with_two_signatures(struct sl_rehearsal *r, const char *film_dir,
                                         struct sl_err *err)
{
    struct sl_release_made made;
    struct sl_err cause = { 0 };

    /* `although` allows files that reveal a member's name, because the user's own card may contain
     * the word "editor". This release never leaves the machine. */
    const struct sl_release_make job = { .at = r->at[SL_ACTOR_EDITOR],
                                         .folder = film_dir,
                                         .film = "The Night",
                                         .cut = "rehearsal",
                                         .although = true };
    sl_rc rc = sl_make_release(r->quiet, &job, &no_options, &made, &cause);
    SL_TRY(expect_too_few_signatures(rc, &made.list, 0, &cause, err));
    SL_TRY(sign_as_trustee(r, SL_ACTOR_ANA, &made.list, err));
    rc = sl_make_release(r->quiet, &job, &no_options, &made, &cause);
    SL_TRY(expect_too_few_signatures(rc, &made.list, 1, &cause, err));
    SL_TRY(sign_as_trustee(r, SL_ACTOR_CY, &made.list, err));
    rc = sl_make_release(r->quiet, &job, &no_options, &made, err);
    return sl_note(err, rc, _("releasing the film"));
}

/* The raiders have the administrator's key folder. They force its owner to write a withdrawal and
 * one trustee to sign it, which must not be enough. */
static sl_rc simulate_forced_withdrawal(struct sl_rehearsal *r, const char *film_dir,
                                        struct sl_err *err)
{
    struct sl_signed_text letter;
    struct sl_err cause = { 0 };

    const struct sl_work_path seized = sl_rehearse_work_path(r, SL_WORK_SEIZED);
    const struct sl_release_against job = {
        .at = { .key_folder = seized.path, .from = { .fd = -1 }, .no_passphrase = true },
        .folder = film_dir,
        .reason = WITHDRAWAL_TEXT,
    };
    sl_rc rc = sl_withdraw_release(r->quiet, &job, &no_options, &letter, &cause);
    SL_TRY(expect_too_few_signatures(rc, &letter, 0, &cause, err));
    SL_TRY(sign_as_trustee(r, SL_ACTOR_BO, &letter, err));
    rc = sl_withdraw_release(r->quiet, &job, &no_options, &letter, &cause);
    return expect_too_few_signatures(rc, &letter, 1, &cause, err);
}

/* ---- the festival verifies the release ---- */

/* The festival has no key folder and no keeper. It uses only the film's folder and the signers file
 * that it received earlier. */
static sl_rc verify_release_as_festival(struct sl_rehearsal *r, const char *film_dir,
                                        struct sl_release_checked *ret, struct sl_err *err)
{

    const struct sl_work_path signers_file = sl_rehearse_work_path(r, FESTIVAL_SIGNERS_FILE);
    const struct sl_release_check job = { .folder = film_dir, .signers_file = signers_file.path };
    sl_rc rc = sl_check_release(r->quiet, &job, ret, err);
    return sl_note(err, rc, _("the festival checks the film"));
}

sl_rc sl_rehearse_release(struct sl_rehearsal *r, struct sl_err *err)
{
    struct sl_release_checked result;

    const struct sl_work_path film_dir = sl_rehearse_work_path(r, SL_WORK_FILM);
    SL_TRY(copy_clip_as_film(r, err));
    SL_TRY(release_with_two_signatures(r, film_dir.path, err));
    SL_TRY(verify_release_as_festival(r, film_dir.path, &result, err));
    sl_log(r->sl, SL_LEVEL_INFO,
           _("the finished film goes to the festival: %s signs its release, which is not enough; "
             "%s signs too, and it is released\n"
             "  the festival checks it with the signers file that it received earlier: %s"),
           sl_rehearse_alias(SL_ACTOR_ANA), sl_rehearse_alias(SL_ACTOR_CY), result.sentence);
    sl_story_print_release(r, &result);
    SL_TRY(simulate_forced_withdrawal(r, film_dir.path, err));
    SL_TRY(verify_release_as_festival(r, film_dir.path, &result, err));
    if (!result.asked_back || result.withdrawn || result.counted != 1)
        return sl_fail(err, SL_E_BROKEN,
                       _("in the rehearsal, the festival's check miscounted the signatures on a "
                         "forced letter that withdraws the film"));
    sl_log(r->sl, SL_LEVEL_INFO,
           _("the raiders, who have the administrator's key folder, force the director to write "
             "to the festival, and force %s to sign: \"%s\"\n"
             "  the festival checks again: %s"),
           sl_rehearse_alias(SL_ACTOR_BO), WITHDRAWAL_TEXT, result.sentence);
    sl_log(r->sl, SL_LEVEL_INFO,
           _("the festival answers: \"Thank you for your letter. The film was released by %u of %u "
             "people together. No single person can withdraw it, not even you. We will show it.\""),
           result.signers, SL_REHEARSE_TRUSTEES);
    sl_story_print_withdrawal(r, &result);
    return SL_OK;
}
