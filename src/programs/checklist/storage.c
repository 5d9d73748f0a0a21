/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Keeps the checklist in the home, encrypted to its owner. The list is the one commit point: the
 * hold and the other files follow it, so a command may be interrupted anywhere.
 */
#include <stdio.h>
#include <string.h>

#include "checklist/internal.h"
#include "format/field_writer.h"
#include "home/setup_files.h"
#include "home/setup_hold.h"

#define FILE_MAX (SL_LIST_BYTES_MAX + 8192u)

/* Anyone can encrypt to the owner. Without a tag, a forged list could call a stranger confirmed. */
static sl_rc tag_of(const struct sl_setup *s, struct sl_view list, uint8_t ret[SL_SHA256_BYTES],
                    struct sl_err *err)
{
    SL_AUTO_FREE(secret) *key = NULL;
    uint8_t hash[SL_SHA256_BYTES];

    SL_TRY(sl_age_identity_secret(s->me.person, &key, err));
    sl_sha256_of(list, hash);
    sl_hkdf_sha256(sl_secret_expose(key), (struct sl_view){ hash, sizeof hash },
                   sl_view_of("safelight/1 checklist"), ret, SL_SHA256_BYTES);
    return SL_OK;
}

static sl_rc not_authentic(const struct sl_setup *s, struct sl_err *err)
{
    return SL_FAIL_AS("bad-checklist", err, SL_E_BROKEN,
                      _("the checklist is damaged, or was not written with this key\n"
                        "  delete the folder '%s/" SL_SETUP_FOLDER "', and start a new setup"),
                      sl_show(s->at.home).text);
}

sl_rc sl_setup_load(struct sl_setup *s, struct sl_err *err)
{
    SL_AUTO_CLEAR(buf) file = sl_buf_upto(FILE_MAX);
    SL_AUTO_FREE(secret) *plain = NULL;

    SL_TRY(sl_setup_file_read(s->home, SL_SETUP_LIST, &file, err));
    const sl_rc rc = sl_age_open_secret(sl_buf_view(&file), &s->me.person, 1, &plain, err);
    if (rc != SL_OK)
        return rc == SL_E_SYSTEM ? rc : not_authentic(s, err);
    struct sl_view list = sl_secret_expose(plain);
    if (list.len < SL_SHA256_BYTES)
        return not_authentic(s, err);
    list.len -= SL_SHA256_BYTES;
    SL_TRY(tag_of(s, list, s->saved, err));
    if (!sl_same(s->saved, list.at + list.len, SL_SHA256_BYTES))
        return not_authentic(s, err);
    return sl_list_read(list, &s->list, err);
}

static sl_rc write_if_changed(struct sl_setup *s, struct sl_err *err)
{
    SL_AUTO_CLEAR(buf) file = sl_buf_upto(FILE_MAX);
    SL_AUTO_FREE(secret) *memory = NULL;
    uint8_t tag[SL_SHA256_BYTES];
    struct sl_age_recipient owner;

    SL_TRY(sl_secret_blank(SL_LIST_BYTES_MAX, &memory, err));
    struct sl_buf plain = sl_buf_fixed(sl_secret_fill(memory), SL_LIST_BYTES_MAX);
    SL_TRY(sl_list_write(s->list, &plain, err));
    SL_TRY(tag_of(s, sl_buf_view(&plain), tag, err));
    if (sl_same(tag, s->saved, sizeof tag))
        return SL_OK;
    SL_TRY(sl_buf_put(&plain, (struct sl_view){ tag, sizeof tag }, err));
    sl_age_identity_recipient(s->me.person, &owner);
    SL_TRY(sl_age_seal(&owner, 1, sl_buf_view(&plain), &file, err));
    SL_TRY(sl_setup_file_write(s->home, SL_SETUP_LIST, sl_buf_view(&file), err));
    memcpy(s->saved, tag, sizeof tag);
    return SL_OK;
}

struct sl_setup_file sl_setup_file_of(const struct sl_setup *s, const struct sl_list_person *p)
{
    struct sl_setup_file f;
    char id[SL_FOLDER_TEXT];

    sl_id_text(&p->file, id);
    (void)snprintf(f.contact, sizeof f.contact, "%s.card", id);
    (void)snprintf(f.invitation, sizeof f.invitation, "%s.invite", id);
    (void)snprintf(f.path, sizeof f.path, "%s/" SL_SETUP_FOLDER "/%s.invite", s->at.home, id);
    return f;
}

/* A trustee's invitation holds a share, so it stays only until the trustee has it. */
static bool is_needed(const void *who, const char *name)
{
    const struct sl_setup *s = who;

    for (size_t i = 0; i < s->list->person_count; i++) {
        const struct sl_list_person *p = &s->list->people[i];
        if (strcmp(name, sl_setup_file_of(s, p).invitation) == 0)
            return p->progress.invitation_code[0] != '\0' && !p->progress.accepted;
    }
    return strcmp(name, SL_SETUP_LIST) == 0;
}

/* A production that `init` has made under this name meanwhile has no hold, and is left alone. */
static sl_rc discard_abandoned(struct sl_setup *s, struct sl_err *err)
{
    enum sl_hold hold = SL_HOLD_NONE;

    SL_TRY(sl_hold_get(s->home, s->list->production, &hold, err));
    if (hold != SL_HOLD_NONE)
        SL_TRY(sl_setup_discard_production(s->home, s->list->production, err));
    s->list->discarding = false;
    return write_if_changed(s, err);
}

sl_rc sl_setup_save(struct sl_setup *s, struct sl_err *err)
{
    struct sl_list *l = s->list;

    l->released |= l->created && !l->compromised && sl_list_calls_suffice(l);
    SL_TRY(write_if_changed(s, err));
    if (l->discarding)
        SL_TRY(discard_abandoned(s, err));
    if (l->creating || l->created)
        SL_TRY(sl_hold_set(s->home, l->production,
                           l->compromised ? SL_HOLD_COMPROMISED
                           : l->released  ? SL_HOLD_NONE
                                          : SL_HOLD_UNCONFIRMED,
                           err));
    return sl_setup_files_prune(s->home, is_needed, s, err);
}

static bool is_not_the_list(const void *, const char *name)
{
    return strcmp(name, SL_SETUP_LIST) != 0;
}

sl_rc sl_setup_delete(struct sl_setup *s, struct sl_err *err)
{
    const struct sl_list *l = s->list;

    if (l->created && s->report->kit_missing[0] != NULL)
        return SL_FAIL_AS("not-ready", err, SL_E_REFUSED,
                          _("the production cannot be finished without its checklist\n"
                            "  to give it up, first run: safelight setup restart"));
    SL_TRY(sl_setup_files_prune(s->home, is_not_the_list, NULL, err));
    SL_TRY(sl_setup_files_prune(s->home, NULL, NULL, err));
    for (size_t i = 0; l->created && i < l->person_count; i++)
        if (l->people[i].role == SL_LIST_TRUSTEE && !l->people[i].progress.accepted)
            sl_tell(s->sl, SL_SAY_WARNING,
                    _("trustee '%s' has not accepted, and the invitation cannot be sent again"),
                    l->people[i].name);
    return SL_OK;
}
