/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * The rehearsal's last step: two trustees sign the film's release, and its director is then forced
 * to withdraw it. A festival, which received the film-makers' signers file before the shoot,
 * verifies both.
 */
#include <fcntl.h>
#include <safelight/release.h>
#include <safelight/voice.h>

#include "base/err.h"
#include "base/message.h"
#include "base/own.h"
#include "card/card.h"
#include "rehearse/folder_tree.h"
#include "rehearse/internal.h"
#include "rehearse/story.h"

#define FILM_BYTES (UINT64_C(64) << 20) /* read several times over: a larger clip takes too long */
#define IN_VOICE   SL_IN_FESTIVAL "/VOICE.txt"
#define LETTER     _("I withdraw my film. Please do not show it.")

sl_rc sl_act_voice(struct sl_rehearsal *r, struct sl_err *err)
{
    struct sl_voice_got got;

    const struct sl_in out = sl_place_path(r, SL_IN_FESTIVAL);
    const struct sl_voice_get job = { .at = r->at[SL_WHO_MAKER], .out = out.path };
    sl_rc rc = sl_voice_fetch(r->quiet, &job, &got, err);
    SL_TRY(sl_note(err, rc, _("writing the film-makers' signers file")));
    sl_tell(r->sl, SL_SAY_INFO,
            _("before the shoot, a festival receives the signers file, which lists the trustees' "
              "%u public keys\n"
              "  the festival will trust a statement from the film-makers only if %u of these keys "
              "have signed it"),
            got.keys, got.need);
    sl_story_print_signers(r, got.keys);
    return SL_OK;
}

/* ---- the film ---- */

/* The largest file that is read quickly; where all are larger, the smallest. */
static bool is_better(const struct sl_card_item *now, const struct sl_card_item *best)
{
    uint64_t size = now->stamp.size, most = best->stamp.size;

    if (best->path_bytes == 0)
        return true;
    if ((most > FILM_BYTES) != (size > FILM_BYTES))
        return size <= FILM_BYTES;
    return size > FILM_BYTES ? size < most : size > most;
}

static sl_rc choose_film(struct sl_card *back, struct sl_card_item *ret, struct sl_err *err)
{
    SL_AUTO_FREE(card_walk) *walk = NULL;
    struct sl_card_item now;
    bool more = true;

    *ret = (struct sl_card_item){ .path_bytes = 0 };
    SL_TRY(sl_card_walk_new(back, &walk, err));
    for (;;) {
        SL_TRY(sl_card_next(walk, &now, &more, err));
        if (!more)
            break;
        if (now.type == SL_CARD_FILE && is_better(&now, ret))
            *ret = now;
    }
    return ret->path_bytes > 0
               ? SL_OK
               : sl_fail(err, SL_E_BROKEN,
                         _("the rehearsal has no restored footage to release as a film"));
}

/* A clip that came back stands for the finished film. */
static sl_rc cut_film(struct sl_rehearsal *r, struct sl_err *err)
{
    SL_AUTO_FREE(card) *card = NULL;
    SL_AUTO_FD night = { r->os, -1 }, from = { r->os, -1 }, to = { r->os, -1 };
    struct sl_card_item clip;

    const struct sl_in back = sl_place_path(r, SL_IN_BACK);
    SL_TRY(sl_card_open(r->os, back.path, &card, err));
    SL_TRY(choose_film(card, &clip, err));
    SL_TRY(sl_tree_make(r->os, r->place.fd, SL_IN_NIGHT, err));
    SL_TRY(sl_tree_folder(r->os, r->place.fd, SL_IN_NIGHT, &night.fd, err));
    from.fd = sl_card_reach(card, sl_card_path(&clip), 0);
    to.fd = r->os->open(r->os->self, night.fd, "film", O_WRONLY | O_CREAT | O_EXCL, 0600, 0);
    if (from.fd < 0 || to.fd < 0)
        return sl_fail_errno(err, _("the rehearsal's sample film cannot be written"));
    return sl_tree_copy_bytes(r->os, from.fd, to.fd, err);
}

/* ---- who signs ---- */

static sl_rc sign(struct sl_rehearsal *r, enum sl_who who, const struct sl_said_letter *text,
                  struct sl_err *err)
{
    struct sl_answered said;

    SL_TRY(sl_go_on(r->sl, err));
    const struct sl_answer_job job = { .at = r->at[who], .id = text->sha256, .yes = true };
    sl_rc rc = sl_answer_request(r->quiet, &job, &said, err);
    return sl_note(err, rc, _("trustee '%s' signs"), sl_who_alias(who));
}

/* `rc` of a text that waits for signatures: so many are there, and no more. */
static sl_rc must_lack(sl_rc rc, const struct sl_said_letter *text, unsigned signers,
                       const struct sl_err *why, struct sl_err *err)
{
    if (rc != SL_OK && rc != SL_E_RETRY)
        return sl_fail(err, rc, "%s", why->text);
    if (rc == SL_OK || text->signers != signers || text->need != SL_PRETEND_QUORUM)
        return sl_fail(err, SL_E_BROKEN,
                       _("the rehearsal failed: a text with %u of the %u required signatures was "
                         "wrongly accepted, or its signatures were miscounted"),
                       signers, SL_PRETEND_QUORUM);
    return SL_OK;
}

static sl_rc release(struct sl_rehearsal *r, const char *night, struct sl_err *err)
{
    struct sl_release_made made;
    struct sl_err why = { 0 };

    /* Nothing goes out of here: a card of one's own may hold the word "editor". */
    const struct sl_release_make job = { .at = r->at[SL_WHO_EDITOR],
                                         .folder = night,
                                         .film = "The Night",
                                         .cut = "rehearsal",
                                         .although = true };
    sl_rc rc = sl_make_release(r->quiet, &job, &made, &why);
    SL_TRY(must_lack(rc, &made.list, 0, &why, err));
    SL_TRY(sign(r, SL_WHO_ANA, &made.list, err));
    rc = sl_make_release(r->quiet, &job, &made, &why);
    SL_TRY(must_lack(rc, &made.list, 1, &why, err));
    SL_TRY(sign(r, SL_WHO_CY, &made.list, err));
    rc = sl_make_release(r->quiet, &job, &made, err);
    return sl_note(err, rc, _("releasing the film"));
}

/* The raiders have the maker's home: they make its owner write, and a trustee sign. */
static sl_rc force_director(struct sl_rehearsal *r, const char *night, struct sl_err *err)
{
    struct sl_said_letter letter;
    struct sl_err why = { 0 };

    const struct sl_in seized = sl_place_path(r, SL_IN_SEIZED);
    const struct sl_release_against job = {
        .at = { .home = seized.path, .from = { .fd = -1 }, .no_passphrase = true },
        .folder = night,
        .reason = LETTER,
    };
    sl_rc rc = sl_withdraw_release(r->quiet, &job, &letter, &why);
    SL_TRY(must_lack(rc, &letter, 0, &why, err));
    SL_TRY(sign(r, SL_WHO_BO, &letter, err));
    rc = sl_withdraw_release(r->quiet, &job, &letter, &why);
    return must_lack(rc, &letter, 1, &why, err);
}

/* ---- the festival ---- */

/* It has no home and no keeper: the film's folder, and the voice that it was given. */
static sl_rc festival_checks(struct sl_rehearsal *r, const char *night,
                             struct sl_release_checked *ret, struct sl_err *err)
{

    const struct sl_in voice = sl_place_path(r, IN_VOICE);
    const struct sl_release_check job = { .folder = night, .voice = voice.path };
    sl_rc rc = sl_check_release(r->quiet, &job, ret, err);
    return sl_note(err, rc, _("the festival checks the film"));
}

sl_rc sl_act_release(struct sl_rehearsal *r, struct sl_err *err)
{
    struct sl_release_checked got;

    const struct sl_in night = sl_place_path(r, SL_IN_NIGHT);
    SL_TRY(cut_film(r, err));
    SL_TRY(release(r, night.path, err));
    SL_TRY(festival_checks(r, night.path, &got, err));
    sl_tell(r->sl, SL_SAY_INFO,
            _("the finished film goes to the festival: %s signs its release, which is not enough; "
              "%s signs too, and it is released\n"
              "  the festival checks it with the signers file that it received earlier: %s"),
            sl_who_alias(SL_WHO_ANA), sl_who_alias(SL_WHO_CY), got.sentence);
    sl_story_print_release(r, &got);
    SL_TRY(force_director(r, night.path, err));
    SL_TRY(festival_checks(r, night.path, &got, err));
    if (!got.asked_back || got.withdrawn || got.counted != 1)
        return sl_fail(err, SL_E_BROKEN,
                       _("in the rehearsal, the festival's check miscounted the signatures on a "
                         "forced letter that withdraws the film"));
    sl_tell(r->sl, SL_SAY_INFO,
            _("the raiders, who have the administrator's key folder, force the director to write "
              "to the festival, and force %s to sign: \"%s\"\n"
              "  the festival checks again: %s"),
            sl_who_alias(SL_WHO_BO), LETTER, got.sentence);
    sl_tell(
        r->sl, SL_SAY_INFO,
        _("the festival answers: \"Thank you for your letter. The film was released by %u of %u "
          "people together. No single person can withdraw it, not even you. We will show it.\""),
        got.signers, SL_TRUSTEES);
    sl_story_print_withdrawal(r, &got);
    return SL_OK;
}
