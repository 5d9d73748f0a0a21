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
#include "user_files/ancestors.h"

#define SPEC_BYTES (SL_PATH_MAX + 64u)

/* The verification code of each person's contact file, as its owner sees it. */
struct contact_codes {
    char codes[SL_ACTOR_COUNT][SL_CODE_TEXT];
};

const char *sl_rehearse_alias(enum sl_actor person)
{
    static const char *const aliases[SL_ACTOR_COUNT] = { "maker", "ana", "bo", "cy", "editor" };

    return aliases[person];
}

void sl_rehearse_set_home_paths(struct sl_rehearsal *r)
{
    char name[64];

    for (enum sl_actor person = SL_ACTOR_ADMIN; person < SL_ACTOR_COUNT; person++) {
        (void)snprintf(name, sizeof name, SL_WORK_PEOPLE "/%s", sl_rehearse_alias(person));
        r->homes[person] =
            sl_rehearse_work_path(r, person == SL_ACTOR_ADMIN ? SL_WORK_ADMIN : name);
        r->at[person] = (struct sl_key_location){ .key_folder = r->homes[person].path,
                                                  .from = { .fd = -1 },
                                                  .no_passphrase = true };
    }
    r->home_on_set = sl_rehearse_work_path(r, SL_WORK_CAPTURE_HOME);
    r->kit = sl_rehearse_work_path(r, SL_WORK_KIT);
    r->on_set = (struct sl_key_location){ .key_folder = r->home_on_set.path,
                                          .kit = r->kit.path,
                                          .from = { .fd = -1 } };
}

static struct sl_work_path mail_file_path(const struct sl_rehearsal *r, enum sl_actor person,
                                          const char *extension)
{
    char name[64];

    (void)snprintf(name, sizeof name, SL_WORK_MAIL "/%s.%s", sl_rehearse_alias(person), extension);
    return sl_rehearse_work_path(r, name);
}

/* ---- creating folders and contact files ---- */

static sl_rc create_rehearsal_folders(struct sl_rehearsal *r, struct sl_err *err)
{
    static const char *const folders[] = { SL_WORK_PEOPLE, SL_WORK_MAIL, SL_WORK_CAPTURE,
                                           SL_WORK_KEEPERS, SL_ANCESTORS_REHEARSAL_MARK };
    char name[64];

    for (size_t i = 0; i < sizeof folders / sizeof *folders; i++)
        SL_TRY(sl_tree_create_folder(r->os, r->work_dir.fd, folders[i], err));
    for (unsigned i = 1; i <= SL_REHEARSE_KEEPERS; i++) {
        (void)snprintf(name, sizeof name, SL_WORK_KEEPERS "/%u", i);
        SL_TRY(sl_tree_create_folder(r->os, r->work_dir.fd, name, err));
    }
    return SL_OK;
}

static sl_rc create_contact_files(struct sl_rehearsal *r, struct contact_codes *contacts,
                                  struct sl_err *err)
{
    for (enum sl_actor person = SL_ACTOR_ANA; person < SL_ACTOR_COUNT; person++) {
        struct sl_contact_shown shown;
        SL_TRY(sl_check_cancelled(r->sl, err));
        const struct sl_work_path out = mail_file_path(r, person, "card");
        const struct sl_person_new job = { .at = r->at[person],
                                           .name = sl_rehearse_alias(person),
                                           .out = out.path };
        SL_TRY(sl_contact_make_file(r->quiet, &job, &shown, err));
        memcpy(contacts->codes[person], shown.person.code, sizeof shown.person.code);
    }
    return SL_OK;
}

/* Simulates two people who compare a verification code aloud. */
static sl_rc require_same_code(const char *code, const char *other_code, enum sl_actor person,
                               struct sl_err *err)
{
    if (code[0] != '\0' && strcmp(code, other_code) == 0)
        return SL_OK;
    return sl_fail(err, SL_E_BROKEN,
                   _("the verification code for '%s' differs between the sender and the recipient"),
                   sl_rehearse_alias(person));
}

/* ---- creating the production ---- */

static sl_rc create_production(struct sl_rehearsal *r, struct sl_init_done *result,
                               struct sl_err *err)
{
    char specs[SL_REHEARSE_KEEPERS][SPEC_BYTES];
    struct sl_work_path contacts[SL_REHEARSE_TRUSTEES];
    const char *keepers[SL_REHEARSE_KEEPERS], *trustees[SL_REHEARSE_TRUSTEES];
    const char *lockers[] = { SL_CAMERA_LOCKER, SL_AUDIO_LOCKER };

    for (unsigned i = 0; i < SL_REHEARSE_KEEPERS; i++) {
        (void)snprintf(specs[i], sizeof specs[i],
                       "pretend-%u=%s/" SL_WORK_KEEPERS "/%u,device=pretend-%u", i + 1,
                       r->work_dir.path, i + 1, i + 1);
        keepers[i] = specs[i];
    }
    for (unsigned i = 0; i < SL_REHEARSE_TRUSTEES; i++) {
        contacts[i] = mail_file_path(r, SL_ACTOR_ANA + i, "card");
        trustees[i] = contacts[i].path;
    }
    struct sl_init job = {
        .at = r->at[SL_ACTOR_ADMIN],
        .keepers = keepers,
        .keeper_count = SL_REHEARSE_KEEPERS,
        .need = SL_REHEARSE_NEED,
        .lockers = lockers,
        .locker_count = sizeof lockers / sizeof *lockers,
        .trustees = trustees,
        .trustee_count = SL_REHEARSE_TRUSTEES,
        .quorum = SL_REHEARSE_QUORUM,
    };
    job.at.production = "rehearsal";
    return sl_init_production(r->quiet, &job, result, err);
}

static sl_rc invite_editor(struct sl_rehearsal *r, const struct contact_codes *contacts,
                           struct sl_invited *invited, struct sl_err *err)
{

    const struct sl_work_path contact = mail_file_path(r, SL_ACTOR_EDITOR, "card");
    const struct sl_invite job = { .at = r->at[SL_ACTOR_ADMIN], .contact = contact.path };
    SL_TRY(sl_invite_person(r->quiet, &job, invited, err));
    return require_same_code(invited->contact_code, contacts->codes[SL_ACTOR_EDITOR],
                             SL_ACTOR_EDITOR, err);
}

static sl_rc rehearse_acceptance(struct sl_rehearsal *r, enum sl_actor person,
                                 const char *expected_code, struct sl_err *err)
{
    struct sl_accepted accepted;

    SL_TRY(sl_check_cancelled(r->sl, err));
    const struct sl_work_path invitation = mail_file_path(r, person, "invite");
    const struct sl_accept job = { .at = r->at[person],
                                   .invitation = invitation.path,
                                   .trustee = person != SL_ACTOR_EDITOR };
    sl_rc rc = sl_accept_invitation(r->quiet, &job, NULL, &accepted, err);
    SL_TRY(sl_note(err, rc, _("'%s' accepts the invitation"), sl_rehearse_alias(person)));
    if (accepted.granted != 0)
        return sl_fail(err, SL_E_BROKEN,
                       _("in the rehearsal, '%s' has access to a locker that nobody granted"),
                       sl_rehearse_alias(person));
    return require_same_code(expected_code, accepted.code, person, err);
}

/* ---- making the kit ---- */

static sl_rc make_kit(struct sl_rehearsal *r, struct sl_kit_made *made, struct sl_err *err)
{
    const char *lockers[] = { SL_CAMERA_LOCKER, SL_AUDIO_LOCKER };

    SL_TRY(sl_check_cancelled(r->sl, err));
    const struct sl_kit_make job = {
        .at = r->at[SL_ACTOR_ADMIN],
        .lockers = lockers,
        .locker_count = sizeof lockers / sizeof *lockers,
        .out = r->kit.path,
        .new_from = { .fd = -1 },
        .new_no_passphrase = true,
    };
    return sl_kit_make(r->quiet, &job, made, err);
}

/* A kit that is made before a quorum of trustees has accepted would encrypt footage to a key that
 * perhaps nobody holds. */
static sl_rc expect_kit_refused(struct sl_rehearsal *r, unsigned accepted, struct sl_err *err)
{
    struct sl_kit_made made;
    struct sl_err cause = { 0 };
    struct stat st;

    sl_rc rc = make_kit(r, &made, &cause);
    if (rc != SL_OK && rc != SL_E_REFUSED)
        return sl_fail_from(err, rc, &cause);
    if (rc == SL_OK || r->os->fstatat(r->os->self, r->work_dir.fd, SL_WORK_KIT, &st) == 0)
        return sl_fail(err, SL_E_BROKEN,
                       _("in the rehearsal, a kit was made although only %u of the %u required "
                         "trustees had accepted"),
                       accepted, SL_REHEARSE_QUORUM);
    return SL_OK;
}

static sl_rc expect_kit_created(struct sl_rehearsal *r, struct sl_err *err)
{
    struct sl_kit_made made;

    SL_TRY(make_kit(r, &made, err));
    if (!made.test_unlocked || made.accepted != SL_REHEARSE_TRUSTEES ||
        made.need != SL_REHEARSE_QUORUM)
        return sl_fail(err, SL_E_BROKEN,
                       _("the rehearsal failed: the kit was made before all trustees had proved "
                         "that their key shares work"));
    return SL_OK;
}

/* ---- running all steps of the production's setup ---- */

sl_rc sl_rehearse_set_up_production(struct sl_rehearsal *r, struct sl_err *err)
{
    SL_AUTO_CLEAR(init_done) result = { 0 };
    struct contact_codes contacts = { 0 };
    struct sl_invited editor;

    SL_TRY(create_rehearsal_folders(r, err));
    SL_TRY(create_contact_files(r, &contacts, err));
    SL_TRY(create_production(r, &result, err));
    sl_log(r->sl, SL_LEVEL_INFO,
           _("the film production gets %u keepers (storage locations); any %u of them can restore "
             "the footage\n"
             "  here, folders on one disk act as separate disks (pretend-1 and so on); real "
             "keepers are in different places"),
           SL_REHEARSE_KEEPERS, SL_REHEARSE_NEED);

    /* Every trustee needs an invitation. They then accept one after the other, and the kit must be
     * refused until a quorum has accepted. */
    if (result.invited != SL_REHEARSE_TRUSTEES)
        return sl_fail(err, SL_E_BROKEN, _("the rehearsal wrote %u invitations, but expected %u"),
                       result.invited, SL_REHEARSE_TRUSTEES);
    SL_TRY(expect_kit_refused(r, 0, err));
    for (unsigned i = 0; i < SL_REHEARSE_TRUSTEES; i++) {
        enum sl_actor person = SL_ACTOR_ANA + i;
        SL_TRY(require_same_code(result.invitations[i].contact_code, contacts.codes[person], person,
                                 err));
        SL_TRY(rehearse_acceptance(r, person, result.invitations[i].code, err));
        if (i + 2 == SL_REHEARSE_QUORUM) /* The quorum still lacks exactly one acceptance. */
            SL_TRY(expect_kit_refused(r, i + 1, err));
    }
    SL_TRY(invite_editor(r, &contacts, &editor, err));
    SL_TRY(rehearse_acceptance(r, SL_ACTOR_EDITOR, editor.code, err));
    SL_TRY(expect_kit_created(r, err));
    sl_log(r->sl, SL_LEVEL_INFO,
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
           SL_REHEARSE_QUORUM);
    sl_story_print_setup(r);
    return SL_OK;
}
