/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * `safelight keeper move`: changes a keeper's address. The steps are ordered so that an
 * interruption loses nothing and the same command resumes: check that it answers there, write a
 * MOVED entry to the journal, and save it in the administrator's home. The command also changes a
 * keeper's credentials, which each home must do for itself.
 */
#include <stdio.h>
#include <string.h>

#include "base/message.h"
#include "context/credentials.h"
#include "context/entry_writer.h"
#include "context/follow_keepers.h"
#include "context/moved_keepers.h"
#include "format/control_bodies.h"
#include "keeper/keeper.h"
#include "keepers/credentials.h"
#include "members/person_list.h"
#include "members/stale_credentials.h"

/* ---- where it is said to be ---- */

static void drop_host_key(char *labels)
{
    char key[SL_KEEPER_LABELS_MAX + 1], label[SL_KEEPER_LABELS_MAX + 16];

    sl_keeper_label(labels, "host-key", key, sizeof key);
    (void)snprintf(label, sizeof label, "host-key=%s", key);
    char *at = key[0] != '\0' ? strstr(labels, label) : NULL;
    if (at == NULL)
        return;
    const char *end = at + strlen(label);
    if (at > labels)
        at--;
    else if (*end == ',')
        end++;
    memmove(at, end, strlen(end) + 1);
}

/* A server that only has another name kept its key. One that is new has a key of its own: the
 * person's ssh knows it, or the person says it. */
static sl_rc pin(struct sl *sl, const struct sl_home_at *at, struct sl_vault *v, size_t place,
                 bool labelled, struct sl_err *err)
{
    struct sl_keeper_info *k = &v->keepers[place], kept = *k;
    char had[SL_KEEPER_LABELS_MAX + 1], has[SL_KEEPER_LABELS_MAX + 1];
    struct sl_err why = { 0 };

    if (!labelled)
        drop_host_key(k->labels);
    sl_rc rc = sl_access_pin(sl, at, v, place, &why);
    sl_keeper_label(kept.labels, "host-key", had, sizeof had);
    sl_keeper_label(k->labels, "host-key", has, sizeof has);
    if (rc == SL_OK && strcmp(had, has) != 0)
        return SL_OK;
    *k = kept; /* with its labels in their order: nothing new is to be said */
    return rc != SL_OK && sl_keeper_wants_pin(k) ? sl_fail(err, rc, "%s", why.text) : SL_OK;
}

/* "@FILE[,labels]": address and words stand in the file. */
static sl_rc read_words(struct sl *sl, const struct sl_keeper_move *job, struct sl_vault *v,
                        size_t place, struct sl_keeper_info *to, unsigned *whose,
                        struct sl_err *err)
{
    char file[SL_KEEPER_URL_MAX + 1];

    if (to->url[0] != '@')
        return job->access == NULL
                   ? SL_OK
                   : sl_keeper_words_take(sl, v, place, job->access, NULL, 0, whose, err);
    if (job->access != NULL)
        return sl_fail(
            err, SL_E_USAGE,
            _("--access cannot be used with @FILE: that file already contains the credentials"));
    (void)snprintf(file, sizeof file, "%s", to->url + 1);
    return sl_keeper_words_take(sl, v, place, file, to->url, sizeof to->url, whose, err);
}

/* Labels that are not said again stay. */
static sl_rc read_place(struct sl *sl, const struct sl_keeper_move *job, struct sl_vault *v,
                        size_t place, unsigned *whose, struct sl_err *err)
{
    char text[SL_ALIAS_MAX + SL_KEEPER_URL_MAX + SL_KEEPER_LABELS_MAX + 3];
    struct sl_keeper_info *k = &v->keepers[place], to = { 0 };
    const struct sl_keeper_kind *kind = NULL;

    int len = snprintf(text, sizeof text, "%s=%s", k->alias, job->place);
    if (len < 0 || (size_t)len >= sizeof text)
        return sl_fail(err, SL_E_USAGE, _("the address of keeper '%s' is too long"), k->alias);
    SL_TRY(sl_keeper_spec_read(text, &to, err));
    SL_TRY(read_words(sl, job, v, place, &to, whose, err));
    SL_TRY(sl_keeper_kind_of(to.url, &kind, err));
    memcpy(k->url, to.url, sizeof k->url);
    bool labelled = to.labels[0] != '\0';
    if (labelled) {
        SL_TRY(sl_keeper_labels_keep(&to, k->labels, err));
        memcpy(k->labels, to.labels, sizeof k->labels);
    }
    SL_TRY(sl_access_apart(sl, &job->at, k, err));
    return pin(sl, &job->at, v, place, labelled, err);
}

/* ---- whether it is there ---- */

/* A wrong disk, a neighbour's folder: what lies there instead? */
static sl_rc say_missing(struct sl *sl, const struct sl_vault *v, size_t place, struct sl_err *err)
{
    const struct sl_keeper_info *k = &v->keepers[place];
    char name[SL_FOLDER_TEXT];

    for (size_t i = 0; i < v->keeper_count; i++)
        if (i != place && sl_moved_answers(sl, v, place, &v->keepers[i].id, NULL) == SL_OK)
            return sl_fail(
                err, SL_E_MISSING,
                _("found keeper '%s' in '%s' instead of keeper '%s'; nothing was changed"),
                v->keepers[i].alias, sl_show(k->url).text, k->alias);
    sl_id_text(&k->id, name);
    return sl_fail(err, SL_E_MISSING,
                   _("found no data of keeper '%s' in '%s'; nothing was changed\n"
                     "  move its folder there, with all its contents: %s"),
                   k->alias, sl_show(k->url).text, name);
}

static sl_rc find(struct sl *sl, const struct sl_vault *v, size_t place, struct sl_err *err)
{
    sl_rc rc = sl_moved_answers(sl, v, place, &v->keepers[place].id, err);

    if (rc == SL_E_MISSING)
        return say_missing(sl, v, place, err);
    return rc == SL_OK
               ? rc
               : sl_note(err, rc,
                         _("looking for keeper '%s' at the new address; nothing was changed"),
                         v->keepers[place].alias);
}

/* ---- what the journal says ---- */

/* Other homes take the word of the latest time (DEED-21). */
static sl_rc come_after(struct sl *sl, const struct sl_journal_entry *last, const char *alias,
                        struct sl_err *err)
{
    const struct sl_os *os = sl_os_of(sl);
    struct timespec now = { 0 };

    if (os->clock(os->self, &now) == 0 && now.tv_sec == last->claimed) {
        os->sleep_ms(os->self, 1000);
        (void)os->clock(os->self, &now);
    }
    if (now.tv_sec > last->claimed)
        return SL_OK;
    return sl_fail(err, SL_E_REFUSED,
                   _("the last address change of keeper '%s' is dated later than this machine's "
                     "clock, so other key folders would ignore this change\n"
                     "  set the clock, then run this command again"),
                   alias);
}

static sl_rc say(struct sl *sl, struct sl_vault_open *o, struct sl_journal *j, size_t place,
                 struct sl_err *err)
{
    SL_AUTO_CLEAR(buf) body = sl_buf_upto(SL_SLIP_BYTES);
    const struct sl_keeper_deed deed = { .keeper = o->vault->keepers[place] };
    struct sl_saying says = { .kind = SL_ENTRY_MOVED };
    struct sl_keeper_info said;

    const struct sl_journal_entry *last = sl_moved_last(j, &deed.keeper.id, &said);
    if (last != NULL && strcmp(said.url, deed.keeper.url) == 0 &&
        strcmp(said.labels, deed.keeper.labels) == 0)
        return SL_OK;
    if (last != NULL)
        SL_TRY(come_after(sl, last, deed.keeper.alias, err));
    SL_TRY(sl_moved_deed_write(&deed, &body, err));
    says.care = sl_buf_view(&body);
    return sl_scribe_once(sl, o, j, &says, 1, err);
}

/* ---- the whole ---- */

static sl_rc tell_due(struct sl *sl, const struct sl_keeper_move *job, struct sl_vault_open *o,
                      size_t place, struct sl_err *err)
{
    SL_AUTO_FREE(journal) *j = NULL;

    if (job->due == NULL || o->vault->role != SL_ROLE_MAKER)
        return SL_OK;
    SL_TRY(sl_vault_journal(sl, o, false, &j, err));
    return sl_words_due(o, j, place, job->due, job->who, err);
}

/* Nothing is said to anybody: words stand in no journal. */
static sl_rc take_words(struct sl *sl, const struct sl_keeper_move *job, struct sl_vault_open *o,
                        size_t place, struct sl_err *err)
{
    unsigned whose = 0;

    if (o->kit)
        return sl_fail(err, SL_E_REFUSED,
                       _("the credentials in a kit cannot be changed\n"
                         "  ask the administrator to make a new kit with: safelight kit"));
    SL_TRY(sl_keeper_words_take(sl, o->vault, place, job->access, NULL, 0, &whose, err));
    SL_TRY(sl_keeper_words_try(sl, o->vault, place, err));
    SL_TRY(sl_keeper_words_keep(sl, o, place, whose, err));
    return tell_due(sl, job, o, place, err);
}

static sl_rc move(struct sl *sl, const struct sl_keeper_move *job, struct sl_vault_open *o,
                  size_t place, struct sl_err *err)
{
    SL_AUTO_FREE(journal) *j = NULL;
    const struct sl_keeper_info *k = &o->vault->keepers[place], before = *k;
    struct sl_err why = { 0 };
    unsigned whose = 0;

    SL_TRY(read_place(sl, job, o->vault, place, &whose, err));
    bool worded = job->access != NULL || job->place[0] == '@';
    bool moves = strcmp(before.url, k->url) != 0;
    SL_TRY(find(sl, o->vault, place, err));
    if (moves) /* two that lay together always can have a new key */
        SL_TRY(sl_moved_apart(sl, o->vault, place, err));
    if (moves)
        sl_access_warn_of_disk(sl, k);
    if (worded) {
        SL_TRY(sl_keeper_words_try(sl, o->vault, place, err));
        SL_TRY(sl_keeper_words_keep(sl, o, place, whose, err));
    }
    if (worded && !moves && strcmp(before.labels, k->labels) == 0)
        return tell_due(sl, job, o, place, err);
    o->tried |= 1u << place; /* where the journal says that it was is no news */
    SL_TRY(sl_vault_journal(sl, o, false, &j, err));
    sl_rc said = say(sl, o, j, place, &why);
    if (said != SL_OK && said != SL_E_RETRY) /* then it waits here, and is said all the same */
        return sl_fail(err, said, "%s", why.text);
    SL_TRY(sl_moved_keep(o, place, err));
    sl_journal_free(SL_TAKE(j));
    SL_TRY(sl_vault_journal(sl, o, false, &j, err));
    SL_TRY(sl_kits_past(j, place, job->kit, job->who, err));
    if (worded)
        SL_TRY(sl_words_due(o, j, place, job->due, job->who, err));
    return said == SL_OK ? SL_OK : sl_fail(err, said, "%s", why.text);
}

sl_rc sl_keeper_move_one(struct sl *sl, const struct sl_keeper_move *job, struct sl_err *err)
{
    SL_AUTO_CLEAR(vault_open) open = { 0 };
    size_t place = 0;

    if (job->place == NULL && job->access == NULL)
        return sl_fail(err, SL_E_USAGE,
                       _("give the new address of keeper '%s', or give its new credentials with "
                         "--access FILE"),
                       sl_show(job->alias).text);
    if (job->place != NULL)
        SL_TRY(sl_vault_open_as(sl, &job->at, SL_ROLE_MAKER, &open, err));
    else
        SL_TRY(sl_vault_open(sl, &job->at, &open, err));
    SL_TRY(sl_keepers_find(sl, &open, job->alias, &place, err));
    return job->place != NULL ? move(sl, job, &open, place, err)
                              : take_words(sl, job, &open, place, err);
}
