/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Writes a packing list (home/packing_list.h) for each part of a roll. The
 * list is prepared before the part's state is saved, and committed afterwards. So after a kill, no
 * finished part lacks a list, and no visible list describes a part that will be written again. A
 * failure is only a warning, because the verdict does not depend on updates or parcels.
 */
#include <stdlib.h>
#include <string.h>

#include "base/message.h"
#include "card/proxy_pairs.h"
#include "format/field_writer.h"
#include "home/entry_names.h"
#include "offload/internal.h"
#include "offload/proxies.h"
#include "offload/updated_disks.h"
#include "update/kept_entries.h"
#include "update/update.h"

void sl_offload_warn_packing_list_not_saved(struct offload *o, const struct sl_err *cause)
{
    if (o->packing.has_warned)
        return;
    o->packing.has_warned = true;
    sl_offload_plan_shards(o, false);
    sl_reporter_warn(
        o->args->reporter, SL_TAG("packing-list-unsaved", .cause = cause),
        _("cannot save this roll's packing list: %.400s\n"
          "  the keepers' copies are not affected, but updating a disk with this roll, or "
          "sending it in parcels, needs a member's key folder"),
        cause->text);
}

void sl_offload_measure_sound(struct offload *o, const struct sl_card_item *item)
{
    if (item->type != SL_CARD_FILE || item->is_os_file)
        return;
    if (sl_proxy_pairs_is_audio(item->path) || sl_proxy_pairs_is_proxy(item->path))
        o->packing.sound_bytes += item->stamp.size;
    else
        o->packing.other_bytes += item->stamp.size;
}

/* PLIST-1. A card of sound, or of a camera's proxy clips, may also have settings, or a few
 * photographs. Its proxy clips are counted as sound. */
static bool goes_early(const struct offload *o)
{
    return o->args->proxy_run != NULL || o->args->date_only ||
           sl_proxy_is_sound_card(o->packing.sound_bytes, o->packing.other_bytes);
}

void sl_offload_open_packing_lists(struct offload *o)
{
    SL_AUTO_FREE(packing_lists) *lists = NULL;
    struct sl_err cause = { 0 };

    if (sl_packing_lists_open(o->args->home, o->args->vault, true, &lists, &cause) != SL_OK ||
        sl_packing_lists_begin_roll(lists, &o->state.roll, &o->packing.run, &cause) != SL_OK) {
        sl_offload_warn_packing_list_not_saved(o, &cause);
        return;
    }
    o->packing.lists = SL_TAKE(lists);
    for (size_t i = 0; i < o->args->vault->keeper_count; i++)
        if ((o->choice.absent >> i & 1) != 0)
            o->absent.disks[o->absent.count++] = &o->args->vault->keepers[i];
    /* The previous run may have been killed just after it saved its state. */
    if (!o->state.complete)
        sl_offload_commit_packing_list(o);
    else if (o->choice.absent != 0 &&
             sl_update_note_absent_disks(o->args->home, o->args->vault, &o->state.roll,
                                         o->choice.absent, &cause) != SL_OK)
        sl_offload_warn_packing_list_not_saved(o, &cause);
}

struct sl_listed_shard *sl_offload_shard_in_packing_list(const struct offload *o,
                                                         struct pending_part *p, uint64_t pack,
                                                         size_t column)
{
    return &p->listed[(size_t)(pack - p->first_pack) * (o->slot_count + o->absent.count) + column];
}

void sl_offload_save_pending_packing_list(struct offload *o, const struct pending_part *p,
                                          const struct sl_encrypted_entry *entry)
{
    struct sl_packing_list list = { .roll = o->state.roll,
                                    .run = o->packing.run,
                                    .part = p->number,
                                    .is_last = p->last,
                                    .goes_early = goes_early(o),
                                    .manifest_in_pack = p->manifest_in_pack,
                                    .keeper_count = (uint8_t)(o->slot_count + o->absent.count),
                                    .pack_count = (uint16_t)p->pack_count,
                                    .shards = p->listed };
    const struct sl_view first = { o->state.first_session, sizeof o->state.first_session };
    struct sl_err cause = { 0 };

    if (o->packing.lists == NULL || p->heads_error.rc != SL_OK)
        return;
    if (sl_view_is_all_zero(first)) {
        (void)sl_fail_as(&cause, SL_E_MISSING, SL_TAG("no-packing-list"),
                         _("an earlier version of Safelight began the roll"));
        sl_offload_warn_packing_list_not_saved(o, &cause);
        return;
    }
    sl_session_roll_number(first.at, list.number);
    for (size_t i = 0; i < list.keeper_count; i++) {
        list.keepers[i] = entry->keepers[i];
        list.absent |= i >= o->slot_count ? 1u << i : 0;
        memcpy(list.entry_names[i], entry->names[i].name, sizeof list.entry_names[i]);
    }
    if (sl_packing_lists_store_uncommitted(o->packing.lists, o->state.last_part, &list, &cause) !=
        SL_OK)
        sl_offload_warn_packing_list_not_saved(o, &cause);
}

void sl_offload_commit_packing_list(struct offload *o)
{
    struct sl_err cause = { 0 };

    if (o->packing.lists == NULL || o->state.next_part == 0)
        return;
    const sl_rc rc = sl_packing_lists_commit(o->packing.lists, o->state.last_part, &cause);
    if (rc == SL_E_MISSING)
        (void)sl_fail_as(&cause, rc, SL_TAG("no-packing-list"),
                         _("an earlier run did not list its data"));
    if (rc != SL_OK)
        sl_offload_warn_packing_list_not_saved(o, &cause);
}

/* ---- recording the names of the roll's entries ---- */

static sl_rc store_entry_names(const struct offload *o, bool has_ended, struct sl_err *err)
{
    SL_AUTO_CLEAR(entry_names) names = { 0 };
    const struct sl_session_writer *session = o->session;

    SL_TRY(sl_entry_names_load(o->packing.lists, o->args->vault, &names, err));
    for (size_t i = 0; i + 1 < sl_state_session_count(&o->state); i++) {
        struct sl_name_key key = { NULL };
        uint64_t packs = 0, entries = 0;
        SL_TRY(sl_state_get_session(&o->state, i, &key, &packs, &entries, err));
        const sl_rc rc = sl_entry_names_add_session(&names, &key, entries, err);
        sl_secret_free(key.bytes);
        SL_TRY(rc);
    }
    SL_TRY(sl_entry_names_add_session(&names, &session->name_key, session->next_number, err));
    /* PLIST-1: the files of testimony always get a qualification, and a card may get none. */
    if (has_ended && !o->verdict_only &&
        !sl_offload_get_verdict_caveats(o, &(struct sl_qualification){ 0 }))
        SL_TRY(sl_entry_names_add_padding(&names, err));
    /* The state has no sessions of a roll's earlier runs of proxy clips. */
    names.has_sessions |= o->args->proxy_run == NULL || o->args->proxy_run->chain->next_part == 0;
    names.is_complete = has_ended;
    SL_TRY(sl_entry_names_store(o->packing.lists, &names, err));
    if (!has_ended || o->args->proxy_run != NULL || o->args->vault->journal_identity != NULL)
        return SL_OK;
    /* PLIST-10: so testimony is not the only cause of urgent names, or of that file's date. */
    return sl_entry_names_record_urgent(o->args->home, o->args->vault, &session->name_key,
                                        o->verdict_only ? session->next_number : 0, err);
}

void sl_offload_record_entry_names(struct offload *o, bool has_ended)
{
    struct sl_err cause = { 0 };

    if (o->packing.lists == NULL)
        return;
    /* The second call makes up for a failure of the first. Entries without a recorded name are
     * still sent, but later. */
    if (store_entry_names(o, has_ended, &cause) != SL_OK && has_ended && !o->packing.has_warned)
        sl_reporter_warn(o->args->reporter, SL_CAUSE(&cause), "%s", cause.text);
}

/* ---- recording which keepers hold the roll ---- */

/* With this name, a later look at a disk shows whether a member has filled it. */
static void name_last_shard(const struct offload *o, struct sl_update_note *note)
{
    const struct sl_vault *v = o->args->vault;
    uint64_t packs = 0, entries = 0;

    for (size_t session = sl_state_session_count(&o->state); session > 0 && packs == 0; session--) {
        struct sl_name_key key = { NULL };
        if (sl_state_get_session(&o->state, session - 1, &key, &packs, &entries, NULL) != SL_OK)
            return;
        for (size_t i = 0; i < v->keeper_count && packs > 0; i++) {
            struct sl_object name;
            sl_object_derive_name(&key, SL_OBJECT_SHARD, &v->keepers[i].id, packs - 1,
                                  v->keepers[i].shard, 0, &name);
            memcpy(note->unlisted[i], name.name, sizeof name.name);
        }
        sl_secret_free(key.bytes);
    }
}

static void classify_copies(const struct offload *o, struct sl_update_note *note)
{
    const uint32_t verified = sl_offload_verified_slots(o);
    const uint32_t on_card = sl_offload_make_ledger_record(o).on_card;

    for (size_t i = 0; i < o->slot_count; i++) {
        const struct keeper_slot *slot = &o->slots[i];
        const uint32_t bit = 1u << slot->queue.keeper_index;
        if ((verified >> i & 1) != 0)
            note->verified |= bit;
        else if (sl_copy_is_lost(slot->copy_state) || (on_card & bit) != 0)
            continue;
        else if (slot->queue.waiting > 0)
            note->spooled |= bit;
        else if (slot->copy_state == SL_COPY_UNREACHABLE || slot->reused_state != SL_COPY_VERIFIED)
            note->unseen |= bit;
        else
            note->copied |= bit;
    }
}

static void remove_kept_entries(const struct offload *o, uint32_t keepers)
{
    if (o->packing.lists == NULL)
        return;
    for (size_t i = 0; i < o->args->vault->keeper_count; i++)
        if ((keepers >> i & 1) != 0)
            sl_kept_entries_remove(o->packing.lists, &o->args->vault->keepers[i].id);
}

void sl_offload_record_holders(struct offload *o)
{
    struct sl_update_note note = { .roll = o->state.roll,
                                   .set = o->choice.set,
                                   .packs = o->state.total_packs,
                                   .is_proxy = o->args->proxy_run != NULL,
                                   .goes_early = goes_early(o),
                                   .unseen = o->choice.members & ~o->choice.used,
                                   .reuses_packs = o->state.reused_bytes > 0 };
    struct sl_err cause = { 0 };

    if (!o->state.complete)
        return;
    sl_session_roll_number(o->state.first_session, note.number);
    classify_copies(o, &note);
    sl_updated_disks_remove_supplements(o, note.verified);
    if (o->packing.has_warned)
        name_last_shard(o, &note);
    else if (o->reuse != NULL)
        memcpy(note.unlisted, o->reuse->last_shard, sizeof note.unlisted);
    if (sl_update_note_roll(o->args->home, o->args->vault, &note, &cause) != SL_OK)
        sl_offload_warn_packing_list_not_saved(o, &cause);
    remove_kept_entries(o, note.verified);
}

static bool may_reach_every_disk(const struct offload *o)
{
    struct sl_own_roll *rolls = NULL;
    size_t count = 0;
    bool found = false;

    if (sl_update_list_own_rolls(o->args->home, o->args->vault, &rolls, &count, NULL) != SL_OK)
        return true;
    for (size_t i = 0; i < count; i++)
        found |=
            sl_id_equal(&rolls[i].roll, &o->state.roll) &&
            (rolls[i].lacking & ~rolls[i].updatable & (o->choice.used | o->choice.absent)) == 0;
    free(rolls);
    return found;
}

/* A complete roll that was read correctly keeps its name, so a restore chooses it before the new
 * one. It therefore stays, if updates can bring it to every disk. After a failure, any roll
 * stays. */
void sl_offload_drop_replaced_roll(const struct offload *o)
{
    const bool keeps_id = o->args->proxy_run != NULL && o->args->proxy_run->chain->next_part > 0;

    if (keeps_id || (o->state.complete && !o->misread_pending && may_reach_every_disk(o)))
        return;
    (void)sl_update_drop_roll(o->args->home, o->args->vault, &o->state.roll, NULL);
}
