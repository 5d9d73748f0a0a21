/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Finds and verifies a recovery record, given only a person's key and a keeper's folder.
 */
#include <fcntl.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/message.h"
#include "format/field_writer.h"
#include "format/stored_entry.h"
#include "keeper/keeper.h"
#include "members/recovery_record.h"

#define NAMES_AT_ONCE 16u

struct looking {
    struct sl *sl;
    struct sl_age_identity *me;
    uint8_t sign[SL_SIGN_PUBLIC_BYTES]; /* by which this person signs */
    struct sl_found_back found;
    struct sl_way_back_keys keys[SL_WAYS_BACK_MAX];
    uint8_t *slip;
    struct sl_secret *opened;
    struct sl_err trouble; /* with the last that lay there, and was none */
    unsigned folders, count;
    sl_found_back_each *each;
    void *who;
};

static void looking_clear(struct looking *l)
{
    for (size_t i = 0; i < SL_WAYS_BACK_MAX; i++)
        sl_way_back_keys_clear(&l->keys[i]);
    sl_secret_free(l->found.plain);
    sl_secret_free(l->opened);
    free(l->slip);
}

/* ---- one slip ---- */

/* BACK-6: everybody who reads the journal learns the file key, and could put another one there. */
static sl_rc judge(struct looking *l, const struct sl_way_back_keys *keys,
                   const struct sl_slip *slip, struct sl_buf *body, struct sl_err *err)
{
    struct sl_age_identity *const me[] = { l->me };
    struct sl_invitation in;
    struct sl_founding *founding = NULL;
    struct sl_session session = { 0 };
    struct sl_entry_record record;
    uint8_t production[SL_PRODUCTION_BYTES];

    sl_rc rc = sl_slip_judge(slip, &record, &session, err);
    bool mine = rc == SL_OK && memcmp(session.author, l->sign, sizeof l->sign) == 0 &&
                sl_same(session.name_key, sl_secret_expose(keys->names.bytes).at,
                        sizeof session.name_key) &&
                record.kind == SL_ENTRY_WAY_BACK && record.number == SL_WAY_BACK_NUMBER;
    sl_wipe(&session, sizeof session);
    SL_TRY(rc);
    if (!mine)
        return sl_fail(err, SL_E_REFUSED,
                       _("the record for recovering keys at this keeper was made by somebody else, "
                         "so it cannot restore your key folder"));
    SL_TRY(sl_slip_body(slip, &record, me, 1, body, err));
    founding = malloc(sizeof *founding); /* some 60 KiB */
    SL_TRY(sl_have(founding, err));
    rc = sl_invitation_read(sl_buf_view(body), &in, founding, err);
    free(founding);
    SL_TRY(rc);
    sl_production_of(in.founding, production);
    if (!in.handed_on || memcmp(in.by, l->sign, sizeof l->sign) != 0 ||
        memcmp(in.to, l->sign, sizeof l->sign) != 0 ||
        memcmp(production, record.production, sizeof production) != 0)
        return sl_fail(err, SL_E_REFUSED,
                       _("the record for recovering keys at this keeper was made by somebody else, "
                         "so it cannot restore your key folder"));
    memcpy(l->found.production, production, sizeof production);
    l->found.number = (unsigned)(keys - l->keys);
    return SL_OK;
}

static sl_rc open_slip(struct looking *l, const struct sl_way_back_keys *keys, struct sl_err *err)
{
    SL_AUTO_FREE(secret) *room = NULL;
    struct sl_buf plain = sl_buf_fixed(sl_secret_fill(l->opened), SL_SLIP_BYTES);
    struct sl_slip slip;

    SL_TRY(sl_slip_open_with((struct sl_view){ l->slip, SL_SLIP_BYTES }, &keys->slip, &plain, &slip,
                             err));
    SL_TRY(sl_secret_blank(SL_SLIP_BYTES, &room, err));
    struct sl_buf body = sl_buf_fixed(sl_secret_fill(room), SL_SLIP_BYTES);
    SL_TRY(judge(l, keys, &slip, &body, err));
    return sl_secret_copy(sl_buf_view(&body), &l->found.plain, err);
}

/* ---- one folder ---- */

/* The newest first. What is none of this person's is passed over, and remembered for the end. */
static sl_rc look_at_keeper(struct looking *l, struct sl_keeper *k, struct sl_err *err)
{
    for (unsigned i = 0; i < SL_WAYS_BACK_MAX * SL_ATTEMPTS_MAX; i++) {
        const struct sl_way_back_keys *keys = &l->keys[SL_WAYS_BACK_MAX - 1 - i / SL_ATTEMPTS_MAX];
        struct sl_object name;
        struct sl_err why = { 0 };
        sl_object_of(&keys->names, SL_OBJECT_SLIP, &l->found.keeper, SL_WAY_BACK_NUMBER, 0,
                     i % SL_ATTEMPTS_MAX, &name);
        sl_rc rc = sl_keeper_get(k, &name, 0, SL_SLIP_BYTES, l->slip, &why);
        if (rc == SL_E_MISSING)
            continue;
        if (rc == SL_OK)
            rc = open_slip(l, keys, &why);
        if (rc == SL_OK) {
            l->count++;
            return l->each(l->who, &l->found, err);
        }
        l->trouble = why;
    }
    return SL_OK;
}

static sl_rc look_in_folder(struct looking *l, const char *root, const struct sl_id *id,
                            struct sl_err *err)
{
    SL_AUTO_FREE(keeper) *k = NULL;
    const struct sl_keeper_at at = {
        .os = sl_os_of(l->sl), .url = l->found.root, .labels = "", .folder = id
    };

    l->folders++;
    l->found.keeper = *id;
    (void)snprintf(l->found.root, sizeof l->found.root, "%s", root);
    if (sl_keeper_open(&at, &k, &l->trouble) != SL_OK)
        return SL_OK; /* told where nothing else is found */
    sl_rc rc = look_at_keeper(l, k, err);
    sl_secret_free(SL_TAKE(l->found.plain));
    return rc;
}

/* ---- the place ---- */

static bool is_keepers(const char *name, struct sl_id *ret)
{
    return strlen(name) == SL_FOLDER_TEXT - 1 && sl_id_read(sl_view_of(name), ret, NULL) == SL_OK;
}

static sl_rc look_at_names(struct looking *l, const char *root, const struct sl_os_entry *names,
                           size_t count, struct sl_err *err)
{
    struct sl_id id;

    for (size_t i = 0; i < count; i++)
        if (is_keepers(names[i].name, &id))
            SL_TRY(look_in_folder(l, root, &id, err));
    return SL_OK;
}

/* Every keeper's folder in `root`: two productions may have one disk. */
static sl_rc look_beneath(struct looking *l, const char *root, struct sl_err *err)
{
    const struct sl_os *os = sl_os_of(l->sl);
    SL_AUTO_FD dir = { os, os->open(os->self, SL_OS_CWD, root, O_RDONLY | O_DIRECTORY, 0, 0) };
    ssize_t count = 0;

    if (dir.fd < 0)
        return sl_fail_errno(err, _("cannot read '%s'"), sl_show(root).text);
    struct sl_os_entry *names = calloc(NAMES_AT_ONCE, sizeof *names);
    SL_TRY(sl_have(names, err));
    sl_rc rc = SL_OK;
    while (rc == SL_OK && (count = os->list(os->self, dir.fd, names, NAMES_AT_ONCE)) > 0)
        rc = look_at_names(l, root, names, (size_t)count, err);
    free(names);
    SL_TRY(rc);
    return count < 0 ? sl_fail_errno(err, _("the contents of folder '%s' cannot be listed"),
                                     sl_show(root).text)
                     : SL_OK;
}

/* The folder of one keeper, or what such folders lie in. */
static sl_rc look_at_place(struct looking *l, const char *place, struct sl_err *err)
{
    char root[SL_KEEPER_URL_MAX + 1];
    struct sl_id id;

    if (strstr(place, "://") != NULL)
        return sl_fail(err, SL_E_USAGE,
                       _("recovery records can be read only from a local folder, not from '%s'\n"
                         "  copy the keeper's folder from that server, and name the copy"),
                       sl_show(place).text);
    SL_TRY(sl_file_absolute(l->sl, place, root, sizeof root, err));
    for (size_t len = strlen(root); len > 1 && root[len - 1] == '/'; len--)
        root[len - 1] = '\0';
    char *slash = strrchr(root, '/');
    if (slash == NULL || !is_keepers(slash + 1, &id))
        return look_beneath(l, root, err);
    *slash = '\0';
    return look_in_folder(l, slash == root ? "/" : root, &id, err);
}

sl_rc sl_way_back_find(struct sl *sl, const char *place, struct sl_age_identity *me,
                       sl_found_back_each *each, void *who, struct sl_err *err)
{
    __attribute__((cleanup(
        looking_clear))) struct looking l = { .sl = sl, .me = me, .each = each, .who = who };

    SL_TRY(sl_person_sign_public(me, l.sign, err));
    for (unsigned n = 0; n < SL_WAYS_BACK_MAX; n++)
        SL_TRY(sl_way_back_keys(me, (uint8_t)n, &l.keys[n], err));
    l.slip = malloc(SL_SLIP_BYTES);
    SL_TRY(sl_have(l.slip, err));
    SL_TRY(sl_secret_blank(SL_SLIP_BYTES, &l.opened, err));
    SL_TRY(look_at_place(&l, place, err));
    if (l.count > 0)
        return SL_OK;
    if (l.folders == 0)
        return sl_fail(err, SL_E_MISSING,
                       _("there is no keeper's folder in '%s': such a folder has a name of 32 "
                         "letters and digits"),
                       sl_show(place).text);
    return sl_fail(
        err, SL_E_MISSING,
        _("no recovery record of yours was found in '%s'%s%s\n"
          "  this may be another person's recovery phrase, or you never stored a record there\n"
          "  you can also recover through your contact file: safelight person restore --out "
          "CONTACT"),
        sl_show(place).text, l.trouble.text[0] != '\0' ? ": " : "", l.trouble.text);
}
