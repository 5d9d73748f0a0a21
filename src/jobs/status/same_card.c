/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Decides whether rolls with the same name come from one card that was offloaded again, perhaps
 * with more on it, or from different cards. The same card still has some of its earlier files, so
 * the manifests are compared. A roll whose manifest is unreadable, has no files or is too large for
 * memory counts as the same card.
 */
#include <stdlib.h>
#include <string.h>

#include "audit/audit.h"
#include "base/message.h"
#include "crypto/derive.h"
#include "journal/later_lockers.h"
#include "restore/restore.h"
#include "status/same_card.h"

#define FILES_MAX (1u << 18) /* limit on the files of all rolls with one name together */

/* Cameras write identical small files on every card, so a small file's time is compared too. Times
 * are compared modulo 15 minutes, because a file system without time zones gives different times in
 * different zones. */
#define SMALL_FILE_BYTES (1u << 20)
#define QUARTER_HOUR_S   900

struct card_file {
    uint64_t name_hash, size;
    uint64_t content_hash; /* 0 if the manifest line does not reach the end of the file */
    size_t roll;
};

struct roll_groups {
    /* one of the rolls that share a name */
    struct grouped_roll {
        size_t roll;  /* the roll's index in the journal */
        size_t group; /* Rolls from the same card have the same group number. */
    } * rolls;
    size_t count, roll_capacity, current_roll;
    struct card_file *files;
    size_t file_count, file_capacity;
    bool too_many_files;
};

static void merge_groups(struct roll_groups *groups, size_t a, size_t b)
{
    const size_t group_a = groups->rolls[a].group, group_b = groups->rolls[b].group;

    for (size_t i = 0; i < groups->count && group_a != group_b; i++)
        if (groups->rolls[i].group == group_b)
            groups->rolls[i].group = group_a;
}

static uint64_t hash_file_identity(const struct sl_manifest_line *line)
{
    const int64_t time = line->size < SMALL_FILE_BYTES ? line->mtime_s % QUARTER_HOUR_S : 0;
    const struct sl_view pieces[] = { { line->path, line->path_bytes },
                                      { (const uint8_t *)&time, sizeof time } };
    uint8_t hash[SL_SHA256_BYTES];
    uint64_t name_hash = 0;

    sl_sha256_of_pieces(pieces, 2, hash);
    memcpy(&name_hash, hash, sizeof name_hash);
    return name_hash;
}

static sl_rc collect_card_file(void *ctx, const struct sl_manifest_line *line, struct sl_err *err)
{
    struct roll_groups *groups = ctx;
    struct card_file file = { .size = line->size, .roll = groups->current_roll };
    void *array = groups->files;

    if (line->type != SL_MANIFEST_FILE || line->generated_kind[0] != '\0' || line->size == 0)
        return SL_OK;
    groups->too_many_files = groups->file_count == FILES_MAX;
    if (groups->too_many_files)
        return SL_OK;
    file.name_hash = hash_file_identity(line);
    if (line->until == line->size)
        memcpy(&file.content_hash, line->sha256, sizeof file.content_hash);
    SL_TRY(sl_array_grow(&array, groups->file_count, &groups->file_capacity, sizeof file, err));
    groups->files = array;
    groups->files[groups->file_count++] = file;
    return SL_OK;
}

static int compare_name_size_then_content(const void *a, const void *b)
{
    const struct card_file *x = a, *y = b;

    if (x->name_hash != y->name_hash)
        return x->name_hash < y->name_hash ? -1 : 1;
    if (x->size != y->size)
        return x->size < y->size ? -1 : 1;
    return x->content_hash < y->content_hash ? -1 : x->content_hash > y->content_hash;
}

/* Among files with the same name and size, those with unknown content are sorted first, and match
 * all the others. */
static void merge_groups_sharing_files(struct roll_groups *groups)
{
    size_t first = 0;

    if (groups->file_count > 0)
        qsort(groups->files, groups->file_count, sizeof *groups->files,
              compare_name_size_then_content);
    for (size_t i = 1; i < groups->file_count; i++) {
        const struct card_file *f = &groups->files[i];
        if (f->name_hash != f[-1].name_hash || f->size != f[-1].size)
            first = i;
        else if (groups->files[first].content_hash == 0)
            merge_groups(groups, groups->files[first].roll, f->roll);
        else if (f->content_hash == f[-1].content_hash)
            merge_groups(groups, f[-1].roll, f->roll);
    }
}

/* Collects the card's files from the current roll's manifest. Returns SL_E_MISSING if they cannot
 * identify the card: the locker is locked, or there are no files or too many. */
static sl_rc collect_card_files_of_roll(struct roll_groups *groups,
                                        const struct sl_audit_args *args,
                                        const struct sl_roll *roll, struct sl_err *err)
{
    const size_t old_count = groups->file_count;
    struct sl_restore_args restore_args = { .os = args->os,
                                            .reporter = args->reporter,
                                            .vault = args->vault,
                                            .journal = args->journal,
                                            .roll = roll,
                                            .whole_shards_only = true,
                                            .one_thread = args->one_thread,
                                            .low_memory = args->low_memory };

    if (restore_args.roll->locker < 0)
        return SL_E_MISSING;
    SL_TRY(sl_restore_list_files(&restore_args, collect_card_file, groups, err));
    return groups->too_many_files || groups->file_count == old_count ? SL_E_MISSING : SL_OK;
}

static sl_rc group_rolls_by_card(struct roll_groups *groups, const struct sl_audit_args *args,
                                 size_t target_index, const char *number, struct sl_err *err)
{
    for (groups->current_roll = 0; groups->current_roll < groups->count; groups->current_roll++) {
        struct sl_err cause = { 0 };
        const struct sl_roll roll =
            sl_journal_roll_at(args->journal, groups->rolls[groups->current_roll].roll);
        sl_rc rc = collect_card_files_of_roll(groups, args, &roll, &cause);
        if (rc == SL_E_CANCELLED || rc == SL_E_SYSTEM)
            return sl_fail_from(err, rc, &cause);
        if (rc != SL_OK || strcmp(roll.number, number) == 0)
            merge_groups(groups, target_index, groups->current_roll);
    }
    merge_groups_sharing_files(groups);
    return SL_OK;
}

/* Collects the rolls with the same name as `roll`. *target_index receives the position of `roll`
 * among them. */
static sl_rc find_same_name_rolls(struct roll_groups *groups, const struct sl_journal *j,
                                  const struct sl_roll *roll, size_t *target_index,
                                  struct sl_err *err)
{
    for (size_t i = 0; i < sl_journal_total_roll_count(j); i++) {
        const struct sl_roll other = sl_journal_roll_at(j, i);
        void *array = groups->rolls;
        if (!sl_journal_same_roll_name(&other, roll) &&
            !sl_journal_same_roll_in_replacement(j, roll, &other))
            continue;
        SL_TRY(sl_array_grow(&array, groups->count, &groups->roll_capacity, sizeof *groups->rolls,
                             err));
        groups->rolls = array;
        *target_index = i == roll->index ? groups->count : *target_index;
        groups->rolls[groups->count] = (struct grouped_roll){ i, groups->count };
        groups->count++;
    }
    return sl_journal_io_status(j, err);
}

static sl_rc select_rolls_of_card(struct roll_groups *groups, const struct sl_audit_args *args,
                                  const struct sl_roll *roll, struct sl_same_card *ret,
                                  struct sl_err *err)
{
    size_t target_index = 0;

    SL_TRY(find_same_name_rolls(groups, args->journal, roll, &target_index, err));
    if (groups->count > 1)
        SL_TRY(group_rolls_by_card(groups, args, target_index, roll->number, err));
    ret->rolls = calloc(groups->count + 1, sizeof *ret->rolls);
    SL_TRY(sl_check_alloc(ret->rolls, err));
    for (size_t i = 0; i < groups->count; i++)
        if (groups->rolls[i].group == groups->rolls[target_index].group)
            ret->rolls[ret->count++] = groups->rolls[i].roll;
    ret->other_card_rolls = groups->count - ret->count;
    return SL_OK;
}

sl_rc sl_same_card_find_rolls(const struct sl_audit_args *args, const struct sl_roll *roll,
                              struct sl_same_card *ret, struct sl_err *err)
{
    struct roll_groups groups = { 0 };

    *ret = (struct sl_same_card){ 0 };
    sl_rc rc = select_rolls_of_card(&groups, args, roll, ret, err);
    free(groups.files);
    free(groups.rolls);
    return rc;
}

bool sl_same_card_has_roll(const struct sl_same_card *card, const struct sl_roll *roll)
{
    for (size_t i = 0; i < card->count; i++)
        if (card->rolls[i] == roll->index)
            return true;
    return false;
}

void sl_same_card_clear(struct sl_same_card *card)
{
    free(card->rolls);
    *card = (struct sl_same_card){ 0 };
}
