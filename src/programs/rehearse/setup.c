/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * The rehearsal's second step: creates a home each for an administrator, three trustees and an
 * editor, sets up a production with the trustees, and has them accept. It then makes a kit for the
 * laptop on set, which must be refused until enough trustees have accepted.
 */
#include <stdio.h>
#include <string.h>

#include "base/err.h"
#include "base/message.h"
#include "base/own.h"
#include "rehearse/folder_tree.h"
#include "rehearse/internal.h"
#include "rehearse/story.h"

#define SPEC_BYTES (SL_PATH_MAX + 64u)

struct cast { /* six words of each card, as its owner reads them */
    char words[SL_WHO_COUNT][SL_WORDS_TEXT];
};

const char *sl_who_alias(enum sl_who who)
{
    static const char *const aliases[SL_WHO_COUNT] = { "maker", "ana", "bo", "cy", "editor" };

    return aliases[who];
}

void sl_who_at(struct sl_rehearsal *r)
{
    char name[64];

    for (enum sl_who who = SL_WHO_MAKER; who < SL_WHO_COUNT; who++) {
        (void)snprintf(name, sizeof name, SL_IN_PEOPLE "/%s", sl_who_alias(who));
        r->homes[who] = sl_place_path(r, who == SL_WHO_MAKER ? SL_IN_MAKER : name);
        r->at[who] = (struct sl_home_at){ .home = r->homes[who].path,
                                          .from = { .fd = -1 },
                                          .no_passphrase = true };
    }
    r->home_on_set = sl_place_path(r, SL_IN_HOME);
    r->kit = sl_place_path(r, SL_IN_KIT);
    r->on_set = (struct sl_home_at){ .home = r->home_on_set.path,
                                     .kit = r->kit.path,
                                     .from = { .fd = -1 } };
}

static struct sl_in letter(const struct sl_rehearsal *r, enum sl_who who, const char *kind)
{
    char name[64];

    (void)snprintf(name, sizeof name, SL_IN_LETTERS "/%s.%s", sl_who_alias(who), kind);
    return sl_place_path(r, name);
}

/* ---- places and cards ---- */

static sl_rc make_folders(struct sl_rehearsal *r, struct sl_err *err)
{
    static const char *const folders[] = { SL_IN_PEOPLE, SL_IN_LETTERS, SL_IN_CAPTURE,
                                           SL_IN_KEEPERS };
    char name[64];

    for (size_t i = 0; i < sizeof folders / sizeof *folders; i++)
        SL_TRY(sl_tree_make(r->os, r->place.fd, folders[i], err));
    for (unsigned i = 1; i <= SL_PRETEND_KEEPERS; i++) {
        (void)snprintf(name, sizeof name, SL_IN_KEEPERS "/%u", i);
        SL_TRY(sl_tree_make(r->os, r->place.fd, name, err));
    }
    return SL_OK;
}

static sl_rc make_cards(struct sl_rehearsal *r, struct cast *cast, struct sl_err *err)
{
    for (enum sl_who who = SL_WHO_ANA; who < SL_WHO_COUNT; who++) {
        struct sl_person_shown shown;
        SL_TRY(sl_go_on(r->sl, err));
        const struct sl_in out = letter(r, who, "card");
        const struct sl_person_new job = { .at = r->at[who],
                                           .name = sl_who_alias(who),
                                           .out = out.path };
        SL_TRY(sl_person_make(r->quiet, &job, &shown, err));
        memcpy(cast->words[who], shown.words, sizeof shown.words);
    }
    return SL_OK;
}

/* Two people read six words aloud to each other. */
static sl_rc compare_words(const char *here, const char *there, enum sl_who who, struct sl_err *err)
{
    if (here[0] != '\0' && strcmp(here, there) == 0)
        return SL_OK;
    return sl_fail(err, SL_E_BROKEN,
                   _("the verification code for '%s' differs between the sender and the recipient"),
                   sl_who_alias(who));
}

/* ---- the founding ---- */

static sl_rc found(struct sl_rehearsal *r, struct sl_init_done *done, struct sl_err *err)
{
    char specs[SL_PRETEND_KEEPERS][SPEC_BYTES];
    struct sl_in cards[SL_TRUSTEES];
    const char *keepers[SL_PRETEND_KEEPERS], *trustees[SL_TRUSTEES];
    const char *lockers[] = { SL_THE_LOCKER, SL_SHUT_LOCKER };

    for (unsigned i = 0; i < SL_PRETEND_KEEPERS; i++) {
        (void)snprintf(specs[i], sizeof specs[i],
                       "pretend-%u=%s/" SL_IN_KEEPERS "/%u,device=pretend-%u", i + 1, r->place.path,
                       i + 1, i + 1);
        keepers[i] = specs[i];
    }
    for (unsigned i = 0; i < SL_TRUSTEES; i++) {
        cards[i] = letter(r, SL_WHO_ANA + i, "card");
        trustees[i] = cards[i].path;
    }
    struct sl_init job = {
        .at = r->at[SL_WHO_MAKER],
        .keepers = keepers,
        .keeper_count = SL_PRETEND_KEEPERS,
        .need = SL_PRETEND_NEED,
        .lockers = lockers,
        .locker_count = sizeof lockers / sizeof *lockers,
        .trustees = trustees,
        .trustee_count = SL_TRUSTEES,
        .quorum = SL_PRETEND_QUORUM,
    };
    job.at.production = "rehearsal";
    return sl_init_production(r->quiet, &job, done, err);
}

static sl_rc invite_editor(struct sl_rehearsal *r, const struct cast *cast,
                           struct sl_invited *invited, struct sl_err *err)
{

    const struct sl_in card = letter(r, SL_WHO_EDITOR, "card");
    const struct sl_invite job = { .at = r->at[SL_WHO_MAKER], .card = card.path };
    SL_TRY(sl_invite_person(r->quiet, &job, invited, err));
    return compare_words(invited->card_words, cast->words[SL_WHO_EDITOR], SL_WHO_EDITOR, err);
}

static sl_rc take_up(struct sl_rehearsal *r, enum sl_who who, const char *words, struct sl_err *err)
{
    struct sl_accepted got;

    SL_TRY(sl_go_on(r->sl, err));
    const struct sl_in invitation = letter(r, who, "invite");
    const struct sl_accept job = { .at = r->at[who],
                                   .invitation = invitation.path,
                                   .trustee = who != SL_WHO_EDITOR };
    sl_rc rc = sl_accept_invitation(r->quiet, &job, &got, err);
    SL_TRY(sl_note(err, rc, _("'%s' accepts the invitation"), sl_who_alias(who)));
    if (got.granted != 0)
        return sl_fail(err, SL_E_BROKEN,
                       _("in the rehearsal, '%s' has access to a locker that nobody granted"),
                       sl_who_alias(who));
    return compare_words(words, got.words, who, err);
}

/* ---- the kit ---- */

static sl_rc make_kit(struct sl_rehearsal *r, struct sl_kit_made *made, struct sl_err *err)
{
    const char *lockers[] = { SL_THE_LOCKER, SL_SHUT_LOCKER };

    SL_TRY(sl_go_on(r->sl, err));
    const struct sl_kit_make job = {
        .at = r->at[SL_WHO_MAKER],
        .lockers = lockers,
        .locker_count = sizeof lockers / sizeof *lockers,
        .out = r->kit.path,
        .new_from = { .fd = -1 },
        .new_no_passphrase = true,
    };
    return sl_kit_make_one(r->quiet, &job, made, err);
}

/* A kit that is made too early would seal footage to a key that perhaps nobody holds. */
static sl_rc refused_a_kit(struct sl_rehearsal *r, unsigned accepted, struct sl_err *err)
{
    struct sl_kit_made made;
    struct sl_err why = { 0 };
    struct stat st;

    sl_rc rc = make_kit(r, &made, &why);
    if (rc != SL_OK && rc != SL_E_REFUSED)
        return sl_fail(err, rc, "%s", why.text);
    if (rc == SL_OK || r->os->fstatat(r->os->self, r->place.fd, SL_IN_KIT, &st) == 0)
        return sl_fail(err, SL_E_BROKEN,
                       _("in the rehearsal, a kit was made although only %u of the %u required "
                         "trustees had accepted"),
                       accepted, SL_PRETEND_QUORUM);
    return SL_OK;
}

static sl_rc made_a_kit(struct sl_rehearsal *r, struct sl_err *err)
{
    struct sl_kit_made made;

    SL_TRY(make_kit(r, &made, err));
    if (!made.opened || made.accepted != SL_TRUSTEES || made.need != SL_PRETEND_QUORUM)
        return sl_fail(err, SL_E_BROKEN,
                       _("the rehearsal failed: the kit was made before all trustees had proved "
                         "that their key shares work"));
    return SL_OK;
}

/* ---- the act ---- */

sl_rc sl_act_production(struct sl_rehearsal *r, struct sl_err *err)
{
    SL_AUTO_CLEAR(init_done) done = { 0 };
    struct cast cast = { 0 };
    struct sl_invited editor;

    SL_TRY(make_folders(r, err));
    SL_TRY(make_cards(r, &cast, err));
    SL_TRY(found(r, &done, err));
    sl_tell(r->sl, SL_SAY_INFO,
            _("the film production gets %u keepers (storage locations); any %u of them can restore "
              "the footage\n"
              "  here, folders on one disk act as separate disks (pretend-1 and so on); real "
              "keepers are in different places"),
            SL_PRETEND_KEEPERS, SL_PRETEND_NEED);

    /* The trustees accept one after the other; the kit waits for them. */
    if (done.invited != SL_TRUSTEES)
        return sl_fail(err, SL_E_BROKEN, _("the rehearsal wrote %u invitations, but expected %u"),
                       done.invited, SL_TRUSTEES);
    SL_TRY(refused_a_kit(r, 0, err));
    for (unsigned i = 0; i < SL_TRUSTEES; i++) {
        enum sl_who who = SL_WHO_ANA + i;
        SL_TRY(compare_words(done.invitations[i].card_words, cast.words[who], who, err));
        SL_TRY(take_up(r, who, done.invitations[i].words, err));
        if (i + 2 == SL_PRETEND_QUORUM) /* all but one */
            SL_TRY(refused_a_kit(r, i + 1, err));
    }
    SL_TRY(invite_editor(r, &cast, &editor, err));
    SL_TRY(take_up(r, SL_WHO_EDITOR, editor.words, err));
    SL_TRY(made_a_kit(r, err));
    sl_tell(r->sl, SL_SAY_INFO,
            _("the footage goes into two lockers (sets of footage, each with its own key): "
              "'camera' and 'sound'\n"
              "  three trustees (people who control access) are ana, bo and cy; any %u together "
              "can unlock a locker\n"
              "  an administrator invites them and an editor; each invitation's verification code "
              "matches\n"
              "  each person has their own key folder; here these are all on one disk\n"
              "  the laptop on set gets only a kit: a key file that can encrypt footage, but "
              "cannot decrypt it\n"
              "  the administrator asked for the kit early, and was refused until enough trustees "
              "had accepted"),
            SL_PRETEND_QUORUM);
    sl_story_print_setup(r);
    return SL_OK;
}
