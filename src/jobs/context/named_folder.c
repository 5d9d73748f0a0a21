/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Recognises the keepers in a folder that the user names, and makes a home use them there.
 */
#include "context/named_folder.h"

#include <fcntl.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/message.h"
#include "base/mounts.h"
#include "context/added_keepers.h"
#include "context/files.h"
#include "context/follow_keepers.h"
#include "context/keeper_claims.h"
#include "context/moved_keepers.h"
#include "format/control_bodies.h"
#include "transfer/findings.h"

#define SAMPLE_MAX    256u /* entries that are tried before a folder counts as a stranger's */
#define NAMES_AT_ONCE 8u

/* ---- recognising ---- */

struct sample {
    struct sl_object at[SAMPLE_MAX];
    size_t count;
};

static sl_rc add_to_sample(void *who, const struct sl_object *name, uint64_t bytes, struct sl_err *)
{
    struct sample *s = who;

    if (bytes == SL_SLIP_BYTES && s->count < SAMPLE_MAX)
        s->at[s->count++] = *name;
    return SL_OK;
}

/* An entry's name is derived from its keeper's id, so a renamed folder of another keeper fails. */
static bool is_entry_of(const struct sl_vault *v, const struct sl_id *keeper,
                        const struct sl_object *name, struct sl_slip_room *room)
{
    SL_AUTO_FREE(secret) *key = NULL;
    struct sl_age_identity *const journal_key[] = { v->care_identity };
    struct sl_session session = { 0 };
    struct sl_entry_record record = { 0 };
    struct sl_slip slip;

    room->plain.len = 0;
    const bool ours = sl_slip_open((struct sl_view){ room->slip, SL_SLIP_BYTES }, journal_key, 1,
                                   &room->plain, &slip, NULL) == SL_OK &&
                      sl_slip_judge(&slip, &record, &session, NULL) == SL_OK &&
                      memcmp(record.production, v->production, sizeof v->production) == 0 &&
                      sl_secret_copy((struct sl_view){ session.name_key, sizeof session.name_key },
                                     &key, NULL) == SL_OK;
    sl_wipe(&session, sizeof session);
    for (uint32_t attempt = 0; ours && attempt < SL_ATTEMPTS_MAX; attempt++) {
        struct sl_object expected;
        sl_object_of(&(struct sl_name_key){ key }, SL_OBJECT_SLIP, keeper, record.number, 0,
                     attempt, &expected);
        if (memcmp(expected.name, name->name, sizeof name->name) == 0)
            return true;
    }
    return false;
}

static sl_rc examine(struct sl *sl, const struct sl_vault *v, const struct sl_id *id,
                     struct sl_named_folder *f, struct sl_err *err)
{
    const struct sl_keeper_at at = {
        .os = sl_os_of(sl), .url = f->root, .labels = "", .folder = id
    };
    SL_AUTO_CLEAR(slip_room) room = { 0 };
    SL_AUTO_FREE(keeper) *k = NULL;
    struct sample sample = { 0 };

    SL_TRY(sl_slip_room_make(&room, err));
    if (sl_keeper_open(&at, &k, &f->trouble) == SL_OK)
        (void)sl_keeper_list(k, SL_OBJECT_SLIP, add_to_sample, &sample, NULL, &f->trouble);
    const bool reads = v->care_identity != NULL; /* a home on set can only compare the id */
    bool ours = !reads && sample.count > 0 && sl_keepers_index(v, id) < v->keeper_count;
    for (size_t i = 0; reads && !ours && i < sample.count; i++)
        ours = sl_keeper_get(k, &sample.at[i], 0, SL_SLIP_BYTES, room.slip, NULL) == SL_OK &&
               is_entry_of(v, id, &sample.at[i], &room);
    if (ours && f->count < SL_KEEPERS_MAX)
        f->ids[f->count++] = *id;
    else
        f->others++;
    return sl_go_on(sl, err);
}

static bool is_id(const char *name, struct sl_id *ret)
{
    return strlen(name) == SL_FOLDER_TEXT - 1 && sl_id_read(sl_view_of(name), ret, NULL) == SL_OK;
}

sl_rc sl_named_folder_read(struct sl *sl, const struct sl_vault *v, const char *path,
                           struct sl_named_folder *ret, struct sl_err *err)
{
    const struct sl_os *os = sl_os_of(sl);
    SL_AUTO_FD dir = { os, os->open(os->self, SL_OS_CWD, path, O_RDONLY | O_DIRECTORY, 0, 0) };
    struct sl_os_entry names[NAMES_AT_ONCE];
    ssize_t count = 0;
    struct sl_id id;

    *ret = (struct sl_named_folder){ 0 };
    if (dir.fd < 0)
        return sl_fail_errno(err, _("cannot open folder '%s'"), sl_show(path).text);
    SL_TRY(sl_file_absolute(sl, path, ret->root, sizeof ret->root, err));
    for (size_t len = strlen(ret->root); len > 1 && ret->root[len - 1] == '/'; len--)
        ret->root[len - 1] = '\0';
    if (strpbrk(ret->root, "\r\n") != NULL)
        return sl_fail(err, SL_E_USAGE, _("the location of keeper '%s' contains a line break"),
                       sl_show(path).text);
    while ((count = os->list(os->self, dir.fd, names, NAMES_AT_ONCE)) > 0)
        for (ssize_t i = 0; i < count; i++)
            if (is_id(names[i].name, &id))
                SL_TRY(examine(sl, v, &id, ret, err));
    if (count < 0)
        return sl_fail_errno(err, _("cannot list folder '%s'"), sl_show(path).text);
    char *slash = strrchr(ret->root, '/');
    if (ret->count > 0 || slash == NULL || !is_id(slash + 1, &id))
        return SL_OK;
    slash[slash == ret->root ? 1 : 0] = '\0';
    return examine(sl, v, &id, ret, err);
}

/* ---- reading its journal ---- */

void sl_slot_lend(struct sl *sl, struct sl_vault *v, const char *root, const struct sl_id *id,
                  struct sl_lent_slot *ret)
{
    const size_t known = sl_keepers_index(v, id);
    const size_t place = known < SL_KEEPERS_MAX ? known : SL_KEEPERS_MAX - 1;
    struct sl_keeper_info *k = &v->keepers[place];

    *ret = (struct sl_lent_slot){ place, v->keeper_count, *k };
    if (known == v->keeper_count) {
        *k = (struct sl_keeper_info){ .id = *id };
        sl_keeper_name_by_id(k);
        v->keeper_count = place + 1;
    }
    (void)snprintf(k->url, sizeof k->url, "%s", root);
    k->labels[0] = '\0';
    sl_keepers_try_again(sl, v, place);
}

/* An appended slot keeps its content, so a journal can still fetch bodies from that keeper. */
void sl_slot_return(struct sl *sl, struct sl_vault *v, const struct sl_lent_slot *slot)
{
    v->keeper_count = slot->keeper_count;
    if (slot->place < v->keeper_count)
        v->keepers[slot->place] = slot->was;
    sl_keepers_try_again(sl, v, slot->place);
}

static void copy_labels_if_same(const struct sl_keeper_info *recorded, struct sl_keeper_info *k)
{
    if (sl_id_same(&recorded->id, &k->id) && strcmp(recorded->url, k->url) == 0)
        memcpy(k->labels, recorded->labels, sizeof k->labels);
}

/* Labels such as device= describe a location, and a verdict relies on them. So they apply only if
 * the administrator recorded them for this very folder. */
static sl_rc find_labels(struct sl_journal *j, struct sl_keeper_info *k, struct sl_err *err)
{
    struct sl_founding *setup = malloc(sizeof *setup); /* some 60 KiB */
    struct sl_keeper_deed deed;

    SL_TRY(sl_have(setup, err));
    for (size_t i = 0; i < j->words.count; i++) {
        SL_AUTO_CLEAR(buf) body = sl_buf_upto(SL_SLIP_BYTES);
        SL_AUTO_FREE(secret) *room = NULL;
        const struct sl_journal_entry *e = &j->words.at[i];
        if (e->kind == SL_ENTRY_KEEPER && e->trust == SL_TRUST_YES &&
            sl_keeper_entry_read(j, e, &room, &deed, NULL) == SL_OK)
            copy_labels_if_same(&deed.keeper, k);
        if (e->founds && sl_journal_care(j, e, &body, NULL) == SL_OK &&
            sl_founding_read(sl_buf_view(&body), setup, NULL) == SL_OK)
            for (size_t n = 0; n < setup->keeper_count; n++)
                copy_labels_if_same(&setup->keepers[n], k);
    }
    free(setup);
    if (sl_moved_last(j, &k->id, &deed.keeper) != NULL)
        copy_labels_if_same(&deed.keeper, k);
    return SL_OK;
}

/* Reads the folder together with the known keepers, which may show that its entry was cancelled. */
static sl_rc read_journal(struct sl *sl, struct sl_vault_open *o, struct sl_keeper_info *named,
                          struct sl_err *err)
{
    SL_AUTO_FREE(journal) *j = NULL;
    struct sl_lent_slot slot;

    sl_slot_lend(sl, o->vault, named->url, &named->id, &slot);
    sl_rc rc = sl_journal_load_at(o->home, o->vault, false, SL_PATIENCE_ANSWER, &o->voice, &j, err);
    if (rc == SL_OK)
        rc = find_labels(j, named, err);
    sl_slot_return(sl, o->vault, &slot);
    if (rc != SL_OK || sl_keepers_index(o->vault, &named->id) < o->vault->keeper_count)
        return rc;
    return sl_added_keepers_take(sl, o, j, SL_PATIENCE_ANSWER, err);
}

/* ---- using it ---- */

sl_rc sl_keeper_forget_rounds(struct sl_vault_open *o, size_t place, struct sl_err *err)
{
    SL_AUTO_FREE(findings) *findings = NULL;

    if (o->vault->care_identity == NULL)
        return SL_OK;
    SL_TRY(sl_findings_new(o->home, o->vault, &o->voice, &findings, err));
    const struct sl_round old = sl_findings_round(findings, place);
    if (old.verified_since != 0 || old.began != 0)
        sl_findings_set_round(findings, place, &(struct sl_round){ 0 });
    return sl_findings_save(findings, err);
}

static bool stays(struct sl *sl, const struct sl_vault *v, const struct sl_keeper_info *named,
                  bool insist)
{
    const size_t place = sl_keepers_index(v, &named->id);

    return place < v->keeper_count && (strcmp(v->keepers[place].url, named->url) == 0 ||
                                       (!insist && sl_keeper_answers(sl, v, place)));
}

static sl_rc fail_unknown(const struct sl_vault_open *o, const struct sl_keeper_info *named,
                          struct sl_err *err)
{
    if (sl_added_keeper_is_deferred(o, &named->id))
        return sl_fail(err, SL_E_RETRY,
                       _("'%s' is a copy of a keeper that this key folder has just learnt of\n"
                         "  check the address above; if the keeper no longer answers there, run: "
                         "safelight keeper choose NAME FOLDER"),
                       sl_show(named->url).text);
    return sl_fail(err, SL_E_MISSING,
                   _("the keeper in '%s' is not used: no trusted journal entry adds it, or it "
                     "conflicts with another keeper\n"
                     "  connect more keepers, or ask the administrator for a new invitation"),
                   sl_show(named->url).text);
}

sl_rc sl_named_folder_use(struct sl *sl, struct sl_vault_open *o, const char *root,
                          const struct sl_id *id, bool insist, struct sl_err *err)
{
    struct sl_vault *v = o->vault;
    struct sl_keeper_info named = { .id = *id };
    const bool known = sl_keepers_index(v, id) < v->keeper_count;

    (void)snprintf(named.url, sizeof named.url, "%s", root);
    if (stays(sl, v, &named, insist))
        return SL_OK;
    if (v->care_identity != NULL)
        SL_TRY(read_journal(sl, o, &named, err));
    const size_t place = sl_keepers_index(v, id);
    if (place == v->keeper_count)
        return fail_unknown(o, &named, err);
    struct sl_keeper_info *k = &v->keepers[place], was = *k;
    if (known || !stays(sl, v, &named, insist)) {
        SL_TRY(sl_keeper_forget_rounds(o, place, err));
        memcpy(k->url, named.url, sizeof k->url);
        memcpy(k->labels, named.labels, sizeof k->labels);
    }
    sl_keepers_try_again(sl, v, place);
    SL_TRY(sl_moved_keep(o, place, err));
    if (strcmp(was.url, k->url) == 0)
        return SL_OK;
    if (!insist)
        sl_tell(sl, SL_SAY_INFO,
                _("keeper '%s' does not answer at its old location, so it will be read from where "
                  "you found it: %s"),
                k->alias, sl_show(k->url).text);
    else
        sl_tell(sl, SL_SAY_INFO,
                _("this key folder now looks for keeper '%s' in '%s', not at '%s'"), k->alias,
                sl_show(k->url).text, sl_show(was.url).text);
    return SL_OK;
}

sl_rc sl_named_folder_use_all(struct sl *sl, struct sl_vault_open *o,
                              const struct sl_named_folder *f, struct sl_err *err)
{
    for (size_t i = 0; i < f->count; i++) {
        struct sl_err why = { 0 };
        const sl_rc rc = sl_named_folder_use(sl, o, f->root, &f->ids[i], false, &why);
        if (rc == SL_E_MISSING || rc == SL_E_RETRY)
            sl_tell(sl, SL_SAY_WARNING, "%s", why.text);
        else if (rc != SL_OK)
            return sl_fail(err, rc, "%s", why.text);
    }
    return SL_OK;
}

/* ---- without a name ---- */

struct search {
    struct sl *sl;
    struct sl_vault_open *open;
};

static sl_rc search_folder(void *who, const char *path, struct sl_err *err)
{
    const struct search *s = who;
    const struct sl_vault *v = s->open->vault;
    struct sl_named_folder f;
    size_t unknown = 0;

    if (sl_named_folder_read(s->sl, v, path, &f, NULL) != SL_OK)
        return sl_go_on(s->sl, err);
    for (size_t i = 0; i < f.count; i++)
        if (sl_keepers_index(v, &f.ids[i]) == v->keeper_count)
            f.ids[unknown++] = f.ids[i];
    f.count = unknown;
    return sl_named_folder_use_all(s->sl, s->open, &f, err);
}

sl_rc sl_named_folder_search(struct sl *sl, struct sl_vault_open *o, struct sl_err *err)
{
    SL_AUTO_CLEAR(mounts) mounts = { 0 };
    const size_t count = o->vault->keeper_count;
    struct search s = { sl, o };

    SL_TRY(sl_mounts_read(sl_os_of(sl), &mounts, err));
    for (size_t i = 0; i < count; i++) {
        const char *url = o->vault->keepers[i].url;
        if (!sl_keeper_is_dialled(url) && !sl_mounts_is_served(&mounts, url))
            SL_TRY(search_folder(&s, url, err));
    }
    return sl_mounts_plugged(&mounts, search_folder, &s, err);
}
