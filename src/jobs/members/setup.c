/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Creates a production. It generates the keeper ids, the locker keys and the journal key. With
 * trustees it deals the shares, and encrypts every locker to the quorum and to those granted it
 * (setup_people.c). It writes the entries to the spool, then the invitations, then the vault,
 * which commits the production; then it sends the spool to the keepers. With trustees, the lockers'
 * private keys are wiped before the vault is written. After a kill, the same command starts again
 * or, if the vault exists, resumes (setup_resume.c).
 */
#include <errno.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/message.h"
#include "base/windows_paths.h"
#include "context/append_rights.h"
#include "context/credentials.h"
#include "format/control_bodies.h"
#include "members/home_copies.h"
#include "members/invitation_check.h"
#include "members/setup.h"
#include "signing/signers.h"
#include "signing/withdrawal.h"

/* ---- what a founding draws ---- */

static sl_rc draw_locker(struct sl_vault *v, const char *alias, struct sl_err *err)
{
    struct sl_locker_info *l = &v->lockers[v->locker_count];

    if (sl_vault_locker(v, alias) >= 0)
        return sl_fail(err, SL_E_USAGE,
                       _("two lockers are called '%s': give each locker its own name"), alias);
    sl_id_draw(&l->id);
    (void)snprintf(l->alias, sizeof l->alias, "%s", alias);
    SL_TRY(sl_age_identity_new(&v->locker_identities[v->locker_count], err));
    sl_age_identity_recipient(v->locker_identities[v->locker_count], &l->recipient);
    v->locker_count++;
    return SL_OK;
}

/* "NAME=@FILE[,labels]": place and words stand in a keeper's invitation. */
static sl_rc read_place(struct sl *sl, struct sl_vault *v, struct sl_err *err)
{
    struct sl_keeper_info *k = &v->keepers[v->keeper_count];
    char url[SL_KEEPER_URL_MAX + 1], spec[SL_ALIAS_MAX + sizeof url + SL_KEEPER_LABELS_MAX + 4];

    if (k->url[0] != '@')
        return SL_OK;
    SL_TRY(sl_access_take(sl, v, v->keeper_count, k->url + 1, url, sizeof url, err));
    (void)snprintf(spec, sizeof spec, "%s=%s%s%s", k->alias, url, k->labels[0] != '\0' ? "," : "",
                   k->labels);
    return sl_keeper_spec_read(spec, k, err); /* labels may stand behind the address, too */
}

static sl_rc add_keeper(struct sl *sl, const struct sl_home_at *at, struct sl_vault *v,
                        const char *spec, struct sl_err *err)
{
    struct sl_keeper_info *k = &v->keepers[v->keeper_count];
    const struct sl_keeper_kind *kind = NULL;

    SL_TRY(sl_keeper_spec_read(spec, k, err));
    SL_TRY(read_place(sl, v, err));
    SL_TRY(sl_keeper_kind_of(k->url, &kind, err));
    SL_TRY(sl_access_apart(sl, at, k, err));
    for (size_t i = 0; i < v->keeper_count; i++) {
        if (strcmp(v->keepers[i].alias, k->alias) == 0)
            return sl_fail(err, SL_E_USAGE,
                           _("two keepers are called '%s': give each keeper its own name"),
                           k->alias);
        if (strcmp(v->keepers[i].url, k->url) == 0)
            return sl_fail(err, SL_E_USAGE,
                           _("keepers '%s' and '%s' have the same location: choose another "
                             "location for one of them"),
                           v->keepers[i].alias, k->alias);
    }
    sl_access_warn_of_disk(sl, k);
    sl_id_draw(&k->id);
    k->shard = (uint8_t)v->keeper_count++;
    return SL_OK;
}

static bool names_stdin(const char *spec, const char *sign)
{
    const char *file = strstr(spec, sign);

    file = file != NULL ? file + strlen(sign) : "";
    return file[0] == '-' && (file[1] == '\0' || file[1] == ',');
}

/* Standard input can be read once. */
static sl_rc check_stdin(const struct sl_init *job, struct sl_err *err)
{
    unsigned count = job->proxy != NULL && strcmp(job->proxy, "@-") == 0;

    for (size_t i = 0; i < job->keeper_count; i++)
        count += names_stdin(job->keepers[i], "=@") ? 1 : 0;
    for (size_t i = 0; i < job->access_count; i++)
        count += names_stdin(job->access[i], "=") ? 1 : 0;
    if (count > 1)
        return sl_fail(err, SL_E_USAGE,
                       _("standard input ('-') is named %u times, but it can be read only once\n"
                         "  use '-' once, and give files for the rest"),
                       count);
    return SL_OK;
}

/* "NAME=FILE" */
static sl_rc add_access(struct sl *sl, struct sl_vault *v, const char *spec, struct sl_err *err)
{
    const char *file = strchr(spec, '=');
    size_t len = file != NULL ? (size_t)(file - spec) : 0;

    for (size_t i = 0; i < v->keeper_count && file != NULL; i++)
        if (strlen(v->keepers[i].alias) == len && memcmp(v->keepers[i].alias, spec, len) == 0)
            return sl_access_take(sl, v, i, file + 1, NULL, 0, err);
    /* Not repeated: a mistake here may have put a password there. */
    return sl_fail(err, SL_E_USAGE,
                   _("--access needs NAME=FILE, where NAME is one of the keepers in this command"));
}

static sl_rc draw_vault(struct sl *sl, const struct sl_init *job,
                        const struct sl_age_identity *person, struct sl_vault *v,
                        struct sl_err *err)
{
    (void)snprintf(v->alias, sizeof v->alias, "%s", job->at.production);
    v->role = SL_ROLE_MAKER;
    v->need = (uint8_t)job->need;
    SL_TRY(sl_access_proxy(sl, job->proxy, v, err));
    sl_vault_net(sl, &job->at, v);
    for (size_t i = 0; i < job->keeper_count; i++)
        SL_TRY(add_keeper(sl, &job->at, v, job->keepers[i], err));
    for (size_t i = 0; i < job->access_count; i++)
        SL_TRY(add_access(sl, v, job->access[i], err));
    for (size_t i = 0; i < v->keeper_count; i++)
        SL_TRY(sl_access_pin(sl, &job->at, v, i, err));
    for (size_t i = 0; i < job->locker_count; i++)
        SL_TRY(draw_locker(v, job->lockers[i], err));
    SL_TRY(sl_vault_person(person, v, err));
    sl_sign_key_public(&v->sign, v->maker);
    SL_TRY(sl_age_identity_new(&v->care_identity, err));
    sl_age_identity_recipient(v->care_identity, &v->care);
    return SL_OK;
}

/* The founding's care body, salted; it gives the production its name. */
static sl_rc write_founding(struct founding *f, struct sl_err *err)
{
    SL_AUTO_CLEAR(buf) body = sl_buf_upto(SL_SLIP_BYTES);
    struct sl_vault *v = f->vault;
    struct sl_founding *out = calloc(1, sizeof *out);

    SL_TRY(sl_have(out, err));
    memcpy(out->maker, v->maker, sizeof out->maker);
    out->need = v->need;
    out->care = v->care;
    out->keeper_count = v->keeper_count;
    memcpy(out->keepers, v->keepers, sizeof out->keepers);
    out->locker_count = v->locker_count;
    memcpy(out->lockers, v->lockers, sizeof out->lockers);
    out->quorum_suite = v->quorum_bytes > 0 ? SL_QUORUM_SUITE : 0;
    out->quorum_bytes = v->quorum_bytes;
    memcpy(out->quorum, v->quorum, sizeof out->quorum);
    out->trustee_count = v->trustee_count;
    memcpy(out->trustees, v->trustees, sizeof out->trustees);
    sl_rc rc = sl_founding_write(out, &body, err);
    free(out);
    SL_TRY(rc);
    f->salted = sl_buf_upto(SL_SLIP_BYTES);
    SL_TRY(sl_care_body_write(sl_buf_view(&body), &f->salted, f->salted_hash, err));
    sl_production_of(sl_buf_view(&f->salted), v->production);
    return SL_OK;
}

/* Every keeper must be reachable at a founding; its folder is made. */
static sl_rc greet_keepers(struct sl *sl, struct sl_vault *v, bool create, struct sl_err *err)
{
    for (size_t i = 0; i < v->keeper_count; i++) {
        SL_AUTO_FREE(keeper) *k = NULL;
        sl_rc rc = sl_vault_reach(sl_os_of(sl), v, i, create, &k, err);
        if (rc == SL_E_MISSING && !create)
            continue; /* its place is there; the folder is made when it is meant */
        if (rc != SL_OK)
            return sl_note(err, rc, _("connecting to keeper '%s'"), v->keepers[i].alias);
        if (!create)
            continue;
        (void)sl_right_ask(v, i, k); /* for those who are about to be invited */
    }
    return SL_OK;
}

/* A limit on the way to a keeper, or a disk that is full, can be mended before anything is shot.
 * The home knows its keepers by then: the next writer removes the leftovers of a kill. */
void sl_founding_try_out(struct sl *sl, struct sl_vault *v)
{
    for (size_t i = 0; i < v->keeper_count; i++) {
        struct sl_err why = { 0 };
        if (sl_way_try_out(sl_os_of(sl), v, i, &why) != SL_OK)
            sl_tell(sl, SL_SAY_WARNING,
                    _("keeper '%s' failed a test write and cannot store footage: %s\n"
                      "  fix this before you rely on it, then run: safelight keeper test %s"),
                    v->keepers[i].alias, why.text, sl_typed(v->keepers[i].alias).text);
    }
}

/* ---- entries ---- */

static sl_rc say_locker(struct sl_scribe *b, const struct sl_locker_deed *deed, struct sl_err *err)
{
    SL_AUTO_CLEAR(buf) body = sl_buf_upto(SL_SLIP_BYTES);
    struct sl_saying says = { .kind = SL_ENTRY_LOCKER };

    SL_TRY(sl_locker_deed_write(deed, &body, err));
    says.care = sl_buf_view(&body);
    return sl_scribe_say(b, &says, err);
}

static sl_rc say_lockers(struct sl_scribe *b, const struct sl_vault *v, struct sl_err *err)
{
    struct sl_locker_deed test = { .purpose = SL_LOCKER_TEST,
                                   .sealed = sl_buf_view(&v->test_locker),
                                   .request = sl_buf_view(&v->test_request) };

    if (v->quorum_bytes == 0)
        return SL_OK;
    for (size_t i = 0; i < v->locker_count; i++) {
        struct sl_locker_deed deed = { .purpose = SL_LOCKER_REAL,
                                       .sealed = sl_buf_view(&v->sealed[i]) };
        SL_TRY(say_locker(b, &deed, err));
    }
    return say_locker(b, &test, err);
}

static sl_rc say_granted(struct sl_scribe *b, const struct founding *f, struct sl_err *err)
{
    for (size_t i = 0; i < f->granted_count; i++) {
        const struct granted *g = &f->granted[i];
        SL_TRY(sl_scribe_say_author(b, g->card.card.sign, SL_ROLE_MEMBER, g->card.alias, err));
        for (size_t k = 0; k < g->count; k++)
            SL_TRY(sl_invited_say_grant(b, f->vault, g->lockers[k], &g->card, err));
    }
    return SL_OK;
}

static sl_rc say_founding(struct sl_scribe *b, const struct founding *f, struct sl_err *err)
{
    SL_TRY(
        sl_scribe_say_salted(b, SL_ENTRY_FOUNDING, sl_buf_view(&f->salted), f->salted_hash, err));
    SL_TRY(say_lockers(b, f->vault, err));
    SL_TRY(say_granted(b, f, err));
    return sl_scribe_close(b, err);
}

/* ---- init ---- */

/* From here on only the trustees together, and those granted, open the lockers. */
static void wipe_lockers(struct sl_vault *v)
{
    for (size_t i = 0; v->quorum_bytes > 0 && i < v->locker_count; i++) {
        sl_age_identity_free(v->locker_identities[i]);
        v->locker_identities[i] = NULL;
    }
}

static sl_rc store_founding(struct founding *f, struct sl_home *home, const struct sl_secret *words,
                            struct sl_init_done *done, struct sl_err *err)
{
    SL_AUTO_FREE(scribe) *b = NULL;
    const struct sl_os *os = sl_os_of(f->sl);
    SL_AUTO_FD alone = { os, -1 };

    f->begun.home = home;
    f->begun.vault = f->vault;
    SL_TRY(sl_home_folder(home, f->vault, "begun", &alone.fd, err));
    if (os->lock(os->self, alone.fd) != 0 && errno == EWOULDBLOCK)
        return sl_fail(err, SL_E_RETRY, _("another command is creating '%s' at this moment"),
                       f->job->at.production);
    if (sl_home_knows(home, f->vault->alias)) /* founded while this one waited */
        return sl_founding_is_known(f, err);
    SL_TRY(sl_founding_forget(f, home, err));
    SL_TRY(sl_begun_make_folders(home, f->vault, 0, err));
    SL_TRY(greet_keepers(f->sl, f->vault, true, err));
    SL_TRY(sl_begun_start(&f->begun, (struct sl_view){ 0 }, err));
    SL_TRY(sl_scribe_open(f->sl, home, f->vault, NULL, true, &b, err));
    SL_TRY(say_founding(b, f, err));
    SL_TRY(sl_founding_invite(f, done, err));
    wipe_lockers(f->vault);
    SL_TRY(sl_home_store(home, f->vault, words, f->job->at.low_memory, err));
    sl_warn_home_work_factor(f->sl, words, home);
    sl_founding_try_out(f->sl, f->vault);
    sl_copies_warn(f->sl, home, f->vault);
    SL_TRY(sl_scribe_send(b, err));
    return sl_begun_end(&f->begun, err);
}

/* The home's person; of a dry run somebody who never was. */
static sl_rc person_for(struct sl *sl, const struct sl_init *job, struct sl_home **home,
                        struct sl_person_here *me, struct sl_err *err)
{
    if (job->dry_run)
        return sl_age_identity_new(&me->person, err);
    SL_TRY(sl_people_home(sl, &job->at, true, home, err));
    return sl_people_identity(sl, *home, &job->at, job->name != NULL ? job->name : "maker", me,
                              err);
}

/* First of all: a second run must not tell its maker to remove the invitations of the first. They
 * hold the only copies of the shares. */
static sl_rc look_back(struct founding *f, bool *known, struct sl_err *err)
{
    SL_AUTO_FREE(home) *home = NULL;
    const char *alias = f->job->at.production;
    char path[SL_PATH_MAX];

    SL_TRY(sl_vault_home_path(&f->job->at, path, sizeof path, err));
    SL_TRY(sl_windows_check_private(sl_os_of(f->sl), path, err));
    if (sl_home_open(sl_os_of(f->sl), path, false, &home, NULL) != SL_OK)
        return SL_OK;
    f->before = sl_begun_any(home, alias);
    *known = sl_home_knows(home, alias);
    return *known && !f->before ? sl_founding_is_known(f, err) : SL_OK;
}

static sl_rc found(struct founding *f, struct sl_init_done *done, struct sl_err *err)
{
    SL_AUTO_FREE(home) *home = NULL;
    SL_AUTO_CLEAR(person_here) me = { 0 };
    bool known = false;

    SL_TRY(look_back(f, &known, err));
    SL_TRY(sl_founding_people(f, err));
    sl_founding_says(f);
    if (known)
        return sl_founding_again(f, done, err);
    SL_TRY(person_for(f->sl, f->job, &home, &me, err));
    SL_TRY(draw_vault(f->sl, f->job, me.person, f->vault, err));
    if (home != NULL)
        SL_TRY(sl_begun_folders(home, f->vault, 0, err));
    SL_TRY(sl_founding_deal(f, err));
    SL_TRY(write_founding(f, err));
    SL_TRY(sl_founding_seal(f, err));
    SL_TRY(greet_keepers(f->sl, f->vault, false, err));
    return f->job->dry_run ? SL_OK : store_founding(f, home, me.words, done, err);
}

void sl_init_done_clear(struct sl_init_done *d)
{
    free(d->invitations);
    *d = (struct sl_init_done){ 0 };
}

sl_rc sl_init_production(struct sl *sl, const struct sl_init *job, struct sl_init_done *done,
                         struct sl_err *err)
{
    SL_AUTO_FREE(vault) *v = NULL;
    SL_AUTO_CLEAR(init_done) unasked = { 0 };
    struct founding f = { .sl = sl, .job = job, .begun = { .sl = sl } };

    if (done == NULL)
        done = &unasked;
    *done = (struct sl_init_done){ 0 };
    if (job->at.production == NULL)
        return sl_fail(err, SL_E_USAGE, _("a production needs a name: safelight init NAME ..."));
    if (job->need < 1 || job->need > SL_NEED_MAX)
        return sl_fail(err, SL_E_USAGE,
                       _("--need, the number of keepers needed to restore the footage, must be 1 "
                         "to %u, not %u"),
                       SL_NEED_MAX, job->need);
    if (job->keeper_count <= job->need || job->keeper_count > SL_KEEPERS_MAX)
        return sl_fail(err, SL_E_USAGE,
                       _("wrong number of keepers: you named %zu, but if any %u are to restore the "
                         "footage (--need), there must be %u to %u"),
                       job->keeper_count, job->need, job->need + 1, SL_KEEPERS_MAX);
    if (job->locker_count < 1 || job->locker_count > SL_LOCKERS_MAX)
        return sl_fail(err, SL_E_USAGE, _("a production needs 1 to %u lockers"), SL_LOCKERS_MAX);
    SL_TRY(check_stdin(job, err));
    SL_TRY(sl_alias_check(sl_view_of(job->at.production), _("production"), err));
    SL_TRY(sl_windows_check_name(sl_os_of(sl), sl_view_of(job->at.production), err));
    for (size_t i = 0; i < job->locker_count; i++)
        SL_TRY(sl_alias_check(sl_view_of(job->lockers[i]), _("locker"), err));

    SL_TRY(sl_vault_new(&v, err));
    f.vault = v;
    sl_rc rc = found(&f, done, err);
    sl_founding_clear(&f);
    if (rc != SL_OK) {
        sl_init_done_clear(done);
        return rc;
    }
    done->quorum = job->quorum;
    done->trustees = (unsigned)job->trustee_count;

    /* What is at risk in a production like this. */
    if (job->trustee_count == 0)
        sl_tell(sl, SL_SAY_WARNING,
                _("no trustees: this key folder holds every key of the production, and anyone who "
                  "takes it can read everything\n"
                  "  keep it abroad, not on set; or create the production with --trustee and "
                  "--quorum"));
    unsigned speak = sl_voice_need(job->quorum, done->trustees);
    if (done->trustees > 1 && sl_withdrawing_never(speak, done->trustees, 1))
        sl_tell(sl, SL_SAY_WARNING,
                _("with %u trustees, one stolen trustee key can permanently block the withdrawal "
                  "of a released film, by signing an objection\n"
                  "  with five trustees and a quorum of three, a thief would need two keys"),
                done->trustees);
    sl_access_warn(sl, f.vault);
    if (job->need == 1)
        sl_tell(sl, SL_SAY_WARNING,
                _("with --need 1 every keeper holds a full encrypted copy, so two keepers that "
                  "compare their data can tell that they store the same production"));
    return SL_OK;
}
