/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Decides whether a roll goes early. This runs for every roll each night, so it reads a camera's
 * roll only as far as its first clip, and downloads nothing for it.
 */
#include "packing/journal_early.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "card/clip_parts.h"
#include "card/proxy_pairs.h"
#include "packing/journal_packs.h"
#include "packing/source_journal.h"
#include "select/proxies.h"
#include "select/restore_setup.h"

#define DAY_SECONDS      86400
#define TESTIMONY_PREFIX "told-"

/* Only these rolls claim a whole day as their time (TELL-5). */
static bool holds_files_of_testimony(const struct sl_roll *roll)
{
    return roll->claimed_time != 0 && roll->claimed_time % DAY_SECONDS == 0 &&
           (roll->locker < 0 ||
            strncmp(roll->name, TESTIMONY_PREFIX, strlen(TESTIMONY_PREFIX)) == 0);
}

struct sound_count {
    uint64_t files, bytes, other_bytes;
};

/* Ends the listing with SL_E_REFUSED at the first original with moving pictures. A camera's proxy
 * clips count as sound, because a card that has only these goes early too. */
static sl_rc count_sound_file(void *ctx, const struct sl_manifest_line *line, struct sl_err *)
{
    struct sound_count *count = ctx;
    char path[SL_PATH_MAX + 1];

    (void)snprintf(path, sizeof path, "%.*s", (int)line->path_bytes, (const char *)line->path);
    if (line->type != SL_MANIFEST_FILE || line->generated_kind[0] != '\0' || line->from > 0 ||
        path[0] == '.' || strstr(path, "/.") != NULL)
        return SL_OK;
    if (sl_proxy_pairs_is_audio(path) || sl_proxy_pairs_is_proxy(path)) {
        count->files++;
        count->bytes += line->size;
        return SL_OK;
    }
    count->other_bytes += line->size;
    return sl_proxy_pairs_is_recording(path) || sl_clip_parts_is_frame(sl_view_of(path))
               ? SL_E_REFUSED
               : SL_OK;
}

/* A manifest is in a pack only if it lists hundreds of small files, which no recorder writes. */
static bool is_cheap_to_list(struct sl_journal *j, const struct sl_roll *roll)
{
    const struct sl_journal_entry first = sl_journal_roll_part(j, roll, 0);

    for (size_t i = 0; i < j->keeper_count; i++)
        if ((first.held_by >> i & 1) != 0 && !sl_keeper_is_server_url(j->vault->keepers[i].url))
            return !sl_journal_packs_hold_manifest(j, &first);
    return false;
}

/* Finds the roll that has this place, counted from 1, among those with the name of `name`. */
static bool find_namesake(const struct sl_journal *j, int locker, const char *name, uint64_t place,
                          struct sl_roll *ret)
{
    char numbered[SL_ALIAS_MAX + 64];

    (void)snprintf(numbered, sizeof numbered, "%.*s~%llu", (int)strcspn(name, "~"), name,
                   (unsigned long long)place);
    return sl_journal_find_roll(j, locker, sl_view_of(numbered), ret) && !ret->revoked;
}

/* Several cards can have one name. Sound is shrunk after its offload, so its proxies are those that
 * were begun between this roll and its next namesake. */
static bool has_proxies(const struct sl_journal *j, const struct sl_roll *roll, uint64_t files)
{
    const char *suffix = strchr(roll->name, '~');
    const uint64_t place = suffix != NULL ? sl_view_number(sl_view_of(suffix + 1)) : 1;
    char name[SL_ALIAS_MAX + 32];
    struct sl_roll other;

    const int64_t end = find_namesake(j, roll->locker, roll->name, place + 1, &other)
                            ? other.claimed_time
                            : INT64_MAX;
    sl_proxies_roll_name_for(roll->name, name);
    for (unsigned long i = 1; find_namesake(j, roll->locker, name, i, &other); i++)
        if (other.complete && other.files >= files && other.claimed_time >= roll->claimed_time &&
            other.claimed_time < end)
            return true;
    return false;
}

sl_rc sl_journal_early_judge_roll(const struct sl_source *source, struct sl_journal *j,
                                  const struct sl_roll *roll, bool *ret, struct sl_err *err)
{
    struct sound_count sound = { 0 };
    struct sl_err cause = { 0 };

    *ret = !roll->revoked && (sl_source_holds_proxy_clips(roll) || holds_files_of_testimony(roll));
    if (*ret || roll->revoked || roll->locker < 0 || !is_cheap_to_list(j, roll))
        return SL_OK;
    const struct sl_restore_args args = sl_restore_setup_args(source->sl, source->prod, j, roll);
    const sl_rc rc = sl_restore_list_lines_with_extents(&args, count_sound_file, &sound, &cause);
    if (rc == SL_E_CANCELLED || rc == SL_E_SYSTEM)
        return sl_fail_from(err, rc, &cause);
    *ret = rc == SL_OK && sound.bytes > sound.other_bytes && !has_proxies(j, roll, sound.files);
    return SL_OK;
}
