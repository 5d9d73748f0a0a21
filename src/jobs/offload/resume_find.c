/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Finds the saved state of an unfinished roll for this card. Between two runs, the card's
 * timestamps may have shifted (another time zone) and an operating system may have added its own
 * files. The card is then presented as it was when the roll was started, so that the whole roll is
 * consistent.
 */
#include <stdlib.h>
#include <string.h>

#include "base/message.h"
#include "offload/internal.h"

static sl_rc open_resume_state(struct offload *o, const uint8_t card[SL_SHA256_BYTES],
                               struct saved_run *ret, struct sl_err *err)
{
    const struct sl_vault *v = o->args->vault;

    return sl_state_acquire(o->args->home, v, card, &v->lockers[o->args->locker].id, o->args->roll,
                            &o->state_file, &ret->found, &o->state, ret->bytes, ret->entries,
                            &ret->entry_count, err);
}

/* If a resume state exists for one of these card identities, opens it instead of the empty state
 * that is open now. */
static sl_rc open_resume_state_by_legacy_id(struct offload *o, const struct sl_card_legacy_id *ids,
                                            size_t count, struct saved_run *ret, struct sl_err *err)
{
    const struct sl_id *locker = &o->args->vault->lockers[o->args->locker].id;
    size_t i = 0;

    while (i < count &&
           !sl_state_exists_for_card(o->state_file, ids[i].card, locker, o->args->roll))
        i++;
    if (i == count)
        return SL_OK;
    sl_state_slot_free(SL_TAKE(o->state_file));
    sl_buf_clear(ret->bytes);
    ret->legacy_id = ids[i];
    return open_resume_state(o, ids[i].card, ret, err);
}

/* Computing the identities of release 0.1 costs another walk. It is done only if this roll name has
 * a state that the card's current identity does not decrypt. */
static sl_rc find_legacy_resume_state(struct offload *o, struct saved_run *ret, struct sl_err *err)
{
    unsigned others = 0;
    size_t count = 0;

    SL_TRY(sl_state_count_unknown_rolls(o->args->home, o->args->vault, o->args->roll, NULL, NULL,
                                        &others, err));
    if (others == 0)
        return SL_OK;
    struct sl_card_legacy_id *ids = calloc(SL_CARD_LEGACY_IDS_MAX, sizeof *ids);
    SL_TRY(sl_check_alloc(ids, err));
    sl_rc rc = sl_card_compute_legacy_ids(o->card, ids, &count, err);
    if (rc == SL_OK)
        rc = open_resume_state_by_legacy_id(o, ids, count, ret, err);
    sl_wipe(ids, SL_CARD_LEGACY_IDS_MAX * sizeof *ids);
    free(ids);
    return rc;
}

/* If this card was started under another roll name, then either one name belongs to another card,
 * or the card would be sent twice. */
static sl_rc warn_of_other_roll_name(struct offload *o, struct sl_err *err)
{
    SL_TRY(sl_state_find_other_roll_name(o->args->home, o->args->vault, o->identity.card,
                                         o->args->roll, o->other_name, err));
    if (o->other_name[0] == '\0')
        return SL_OK;
    sl_reporter_warn(o->args->reporter, SL_TAG("card-has-other-roll", .roll = o->other_name),
                     _("an offload of this card was already started here as '%s', and is not safe "
                       "yet: to continue it, use --roll %s"),
                     o->other_name, o->other_name);
    return SL_OK;
}

void sl_offload_find_interrupted_roll_name(const struct sl_offload_args *args,
                                           char ret[SL_ALIAS_MAX + 1])
{
    SL_AUTO_FREE(card) *card = NULL;
    struct sl_card_identity identity;
    unsigned states = 0;

    ret[0] = '\0';
    if (sl_state_count_resume_files(args->home, args->vault, &states, NULL) == SL_OK &&
        states > 0 && sl_card_open(args->os, args->card, &card, NULL) == SL_OK &&
        sl_card_exclude_paths(card, args->leave_out, args->leave_out_count, NULL) == SL_OK &&
        sl_card_identify(card, NULL, &identity, NULL) == SL_OK)
        (void)sl_state_find_other_roll_name(args->home, args->vault, identity.card, args->roll, ret,
                                            NULL);
    sl_wipe(&identity, sizeof identity);
}

sl_rc sl_offload_acquire_resume_state(struct offload *o, struct saved_run *ret, struct sl_err *err)
{
    SL_TRY(open_resume_state(o, o->identity.card, ret, err));
    if (ret->found == SL_STATE_NONE)
        SL_TRY(find_legacy_resume_state(o, ret, err));
    return ret->found == SL_STATE_NONE ? warn_of_other_roll_name(o, err) : SL_OK;
}

bool sl_offload_peek_resume_state(const struct offload *o, struct sl_roll_state *ret)
{
    const struct sl_vault *v = o->args->vault;
    SL_AUTO_FREE(state_slot) *slot = NULL;
    SL_AUTO_CLEAR(buf) bytes = { 0 };
    struct saved_run saved = { .found = SL_STATE_NONE };

    *ret = (struct sl_roll_state){ 0 };
    /* An error occurs again when the state is opened for the run, which reports it. */
    const sl_rc rc = sl_state_acquire(
        o->args->home, v, o->identity.card, &v->lockers[o->args->locker].id, o->args->roll, &slot,
        &saved.found, ret, &bytes, saved.entries, &saved.entry_count, NULL);
    sl_secret_free(SL_TAKE(ret->sessions));
    return rc == SL_OK && saved.found == SL_STATE_RESUMABLE;
}

static sl_rc adjust_listing(struct offload *o, int64_t time_shift_s, bool without_os_files,
                            struct sl_err *err)
{
    sl_card_set_listing_options(o->card, time_shift_s, without_os_files);
    o->listing_adjusted = time_shift_s != 0 || without_os_files;
    return sl_card_hash_listing(o->card, o->identity.walk_hash, &o->identity.totals, err);
}

sl_rc sl_offload_list_card_as_in_saved_run(struct offload *o, const struct saved_run *saved,
                                           bool *can_resume, struct sl_err *err)
{
    static const uint8_t none[SL_SHA256_BYTES];
    const struct sl_roll_state *s = &o->state;
    int64_t time_shift_s = saved->legacy_id.time_shift_s;
    bool omit_os_files = saved->legacy_id.without_os_files;

    *can_resume = true;
    if (s->stable_digest) {
        bool had_none = memcmp(s->system_files_hash, none, sizeof none) == 0;
        time_shift_s = (int64_t)((uint64_t)s->clock_s - (uint64_t)o->identity.first_mtime_s);
        o->os_files_changed = memcmp(s->system_files_hash, o->identity.os_files_hash,
                                     sizeof s->system_files_hash) != 0;
        /* A complete roll stores nothing more, so new operating system files need not be hidden. */
        omit_os_files = o->os_files_changed && !s->complete;
        /* If the card had operating system files before, finished parts may hold their old
         * versions, so the roll cannot be resumed. */
        *can_resume = !omit_os_files || had_none;
    }
    o->os_files_changed |= omit_os_files;
    return *can_resume && (time_shift_s != 0 || omit_os_files)
               ? adjust_listing(o, time_shift_s, omit_os_files, err)
               : SL_OK;
}

sl_rc sl_offload_reset_card_listing(struct offload *o, struct sl_err *err)
{
    o->os_files_changed = false;
    return o->listing_adjusted ? adjust_listing(o, 0, false, err) : SL_OK;
}
