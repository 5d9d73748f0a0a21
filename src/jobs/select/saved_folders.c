/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Matches the cards of one name with the destination's folders of that name. Only the folders'
 * content counts, so nothing is remembered, and any release or computer may have saved them.
 */
#include "select/saved_folders.h"

#include <fcntl.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>

#include "base/message.h"
#include "select/folder_owner.h"
#include "select/proxies.h"
#include "select/proxy_origins.h"

#define NONE SIZE_MAX

struct folder {
    char path[SL_SELECTION_FOLDER_TEXT];
    bool is_taken;
    int locker; /* of the card that it holds, or -1 */
};

struct card { /* the rolls that share a folder */
    struct sl_roll roll;
    char usual[SL_SELECTION_FOLDER_TEXT], chosen[SL_SELECTION_FOLDER_TEXT];
    struct sl_folder_share share; /* in the chosen folder */
    bool is_due, is_listed;
    bool is_whole;  /* it is due with all its files, among them its checksum manifests */
    bool has_proxy; /* in any of the folders */
};

struct member {
    size_t roll, card;
    bool is_only_evidence; /* a proxy roll that this restore does not put beside its original */
};

struct chooser {
    struct sl *sl;
    const struct sl_production *prod;
    const struct sl_saved_folders_job *job;
    struct sl_selection *selection;
    struct sl_fd dest;
    struct sl_name_index existing; /* of struct folder, by name without a suffix */
    struct sl_name_index rolls;    /* of struct member, likewise */
    struct sl_table positions;     /* by journal index: the position in the selection, plus 1 */
};

struct namesakes { /* the cards and folders of one name, in all lockers */
    const char *name;
    struct member *members;
    struct card *cards;
    struct folder *folders;
    struct sl_folder_share *shares;
    size_t member_count, card_count, folder_count;
};

static struct sl_view without_suffix(const char *name)
{
    return (struct sl_view){ (const uint8_t *)name, strcspn(name, "~") };
}

/* ---- indexing folders and rolls by name ---- */

/* `locker` is "" for the destination itself. The restore reports a folder that it cannot open. */
static sl_rc index_folders(struct chooser *c, const char *locker, struct sl_err *err)
{
    const struct sl_os *os = c->dest.os;
    SL_AUTO_FD dir = { os, os->open(os->self, c->dest.fd, locker[0] != '\0' ? locker : ".",
                                    O_RDONLY | O_DIRECTORY | O_NOFOLLOW, 0, 0) };
    struct sl_os_entry entry;
    ssize_t got = 0;

    while (dir.fd >= 0 && (got = os->list(os->self, dir.fd, &entry, 1)) == 1) {
        struct folder folder = { .locker = -1 };
        const struct sl_view name = without_suffix(entry.name);
        const char *number = entry.name + name.len + (entry.name[name.len] == '~');
        if (number[strspn(number, "0123456789")] == '\0' &&
            (size_t)snprintf(folder.path, sizeof folder.path, "%s%s%s", locker,
                             locker[0] != '\0' ? "/" : "", entry.name) < sizeof folder.path)
            SL_TRY(sl_name_index_add(&c->existing, 0, name, &folder, err));
    }
    return got < 0 ? sl_fail_errno(err, _("cannot read '%s'"), sl_printable(c->job->dest).text)
                   : SL_OK;
}

static sl_rc index_roll(struct chooser *c, const char *name, struct member member,
                        struct sl_err *err)
{
    return sl_name_index_has(&c->existing, 0, without_suffix(name))
               ? sl_name_index_add(&c->rolls, 0, without_suffix(name), &member, err)
               : SL_OK;
}

static sl_rc index_folders_and_rolls(struct chooser *c, struct sl_err *err)
{
    const struct sl_journal *j = c->selection->journal;
    const bool are_proxies_renamed = c->selection->proxies || c->job->is_due != NULL;

    SL_TRY(index_folders(c, "", err));
    for (size_t i = 0; i < c->prod->vault->locker_count; i++)
        SL_TRY(index_folders(c, c->prod->vault->lockers[i].alias, err));
    SL_TRY(sl_name_index_build(&c->existing, err));
    for (size_t i = 0; i < sl_journal_total_roll_count(j); i++) {
        const struct sl_roll roll = sl_journal_roll_at(j, i);
        char original[SL_ROLL_NAME_TEXT];
        if (roll.locker < 0)
            continue;
        SL_TRY(index_roll(c, roll.name, (struct member){ .roll = i }, err));
        sl_proxies_original_roll_name(roll.name, original);
        if (!are_proxies_renamed && !roll.revoked && sl_proxies_is_proxy_roll(roll.name))
            SL_TRY(index_roll(c, original, (struct member){ i, .is_only_evidence = true }, err));
    }
    SL_TRY(sl_table_grow_to_row_count(&c->positions, sl_journal_total_roll_count(j), err));
    for (size_t i = 0; i < c->selection->rolls.count; i++)
        sl_table_set_number(&c->positions, sl_selection_roll_at(c->selection, i).roll, i + 1);
    return sl_name_index_build(&c->rolls, err);
}

/* ---- the cards of one name ---- */

static size_t position_of(const struct chooser *c, const struct member *m)
{
    const size_t position = m->is_only_evidence ? 0 : sl_table_get_number(&c->positions, m->roll);

    return position > 0 ? position - 1 : NONE;
}

static bool is_due(const struct chooser *c, const struct member *m)
{
    return position_of(c, m) != NONE &&
           (c->job->is_due == NULL || c->job->is_due(c->job->ctx, m->roll));
}

static sl_rc join_card(const struct chooser *c, struct namesakes *n, struct member *m,
                       struct sl_err *err)
{
    struct sl_journal *j = c->selection->journal;
    struct sl_roll roll = sl_journal_roll_at(j, m->roll);
    struct sl_selection_item item;
    size_t original = SL_PROXY_ORIGINS_NONE;

    if (m->is_only_evidence)
        SL_TRY(sl_proxy_origins_find(c->sl, c->prod, j, &roll, &original, err));
    if (original != SL_PROXY_ORIGINS_NONE)
        roll = sl_journal_roll_at(j, original);
    for (m->card = 0; m->card < n->card_count; m->card++)
        if (n->cards[m->card].roll.locker == roll.locker &&
            strcmp(n->cards[m->card].roll.name, roll.name) == 0)
            break;
    struct card *card = &n->cards[m->card];
    if (m->card == n->card_count) {
        n->card_count++;
        *card = (struct card){ .roll = roll, .is_listed = true };
        memcpy(card->usual, roll.name, sizeof roll.name);
    }
    if (!is_due(c, m))
        return SL_OK;
    card->is_whole |=
        !c->selection->proxies && sl_selection_roll_at(c->selection, position_of(c, m)).all_files;
    if (card->is_due)
        return SL_OK;
    SL_TRY(
        sl_selection_get_restore_args(c->sl, c->prod, c->selection, position_of(c, m), &item, err));
    memcpy(card->usual, item.subfolder, sizeof card->usual);
    card->is_due = true;
    return SL_OK;
}

/* ---- finding the card that each folder holds ---- */

/* Two offloads of one card have the same clips, so the folder's name decides between equals. */
static bool has_better_claim(const struct card *card, struct sl_folder_share share,
                             const char *folder, const struct card *other_card,
                             struct sl_folder_share other, const char *other_folder)
{
    const bool is_usual = strcmp(card->usual, folder) == 0;
    const bool is_other_usual = strcmp(other_card->usual, other_folder) == 0;

    if (share.has_generated != other.has_generated)
        return share.has_generated;
    if ((is_usual && share.has_proxy) != (is_other_usual && other.has_proxy))
        return is_usual && share.has_proxy;
    return share.bytes != other.bytes ? share.bytes > other.bytes : is_usual;
}

/* A card that was not formatted shares clips with its other rolls, which the connected keepers may
 * not list. Only the checksum manifests then show whose folder it is. */
static bool may_own_folder(const struct card *card, struct sl_folder_share share,
                           const struct sl_folder_content *content)
{
    return share.bytes > 0 && (share.has_generated || !content->has_unknown_manifest ||
                               !card->is_whole || !card->is_listed);
}

static struct card *find_owner(const struct namesakes *n, const struct sl_folder_content *content,
                               const char *folder)
{
    size_t best = NONE;

    for (size_t i = 0; i < n->card_count; i++)
        if (may_own_folder(&n->cards[i], n->shares[i], content) &&
            (best == NONE || has_better_claim(&n->cards[i], n->shares[i], folder, &n->cards[best],
                                              n->shares[best], folder)))
            best = i;
    return best != NONE ? &n->cards[best] : NULL;
}

static sl_rc examine_folder(const struct chooser *c, struct namesakes *n,
                            const struct sl_name_index *files, struct folder *folder,
                            struct sl_err *err)
{
    const struct sl_os *os = c->dest.os;
    struct sl_folder_content content = { .shares = n->shares };
    struct stat st;

    if (os->fstatat(os->self, c->dest.fd, folder->path, &st) != 0 || !S_ISDIR(st.st_mode))
        return SL_OK;
    memset(n->shares, 0, n->card_count * sizeof *n->shares);
    SL_TRY(sl_check_cancelled(c->sl, err));
    SL_TRY(sl_folder_owner_examine(os, c->dest.fd, folder->path, files, &content, err));
    for (size_t i = 0; i < n->card_count; i++)
        n->cards[i].has_proxy |= n->shares[i].has_proxy;
    struct card *owner = find_owner(n, &content, folder->path);
    if (owner == NULL) {
        /* An ascmhl folder shows a namesake that the connected keepers do not list. That folder
         * is still empty if the namesake's restore was stopped. */
        const bool has_unlisted_card =
            content.has_checksums && n->cards[0].is_listed && n->cards[0].is_whole;
        folder->is_taken = content.has_files && (n->card_count > 1 || has_unlisted_card);
        return SL_OK;
    }
    const struct sl_folder_share share = n->shares[owner - n->cards];
    folder->is_taken = true;
    folder->locker = owner->roll.locker;
    if (owner->chosen[0] == '\0' ||
        has_better_claim(owner, share, folder->path, owner, owner->share, owner->chosen)) {
        memcpy(owner->chosen, folder->path, sizeof owner->chosen);
        owner->share = share;
    }
    return SL_OK;
}

static sl_rc examine_folders(const struct chooser *c, struct namesakes *n, struct sl_err *err)
{
    SL_AUTO_CLEAR(name_index) files = sl_folder_owner_new_index(c->selection->pager);
    struct sl_journal *j = c->selection->journal;

    /* Adding them card by card keeps each card's rows together. */
    for (size_t card = 0; card < n->card_count; card++)
        for (size_t i = 0; i < n->member_count; i++) {
            if (n->members[i].card != card)
                continue;
            const struct sl_roll roll = sl_journal_roll_at(j, n->members[i].roll);
            const struct sl_restore_args args = sl_restore_setup_args(c->sl, c->prod, j, &roll);
            SL_TRY(sl_folder_owner_add_roll(&files, &args, card, &n->cards[card].is_listed, err));
        }
    SL_TRY(sl_name_index_build(&files, err));
    for (size_t i = 0; i < n->folder_count; i++)
        SL_TRY(examine_folder(c, n, &files, &n->folders[i], err));
    return SL_OK;
}

/* ---- giving the other cards free folders ---- */

static const struct folder *find_taken_folder(const struct namesakes *n, const char *path)
{
    for (size_t i = 0; i < n->folder_count; i++)
        if (n->folders[i].is_taken && strcmp(n->folders[i].path, path) == 0)
            return &n->folders[i];
    return NULL;
}

static bool take_if_free(const struct namesakes *n, struct card *card, const char *path)
{
    for (size_t i = 0; i < n->card_count; i++)
        if (strcmp(n->cards[i].chosen, path) == 0)
            return false;
    if (find_taken_folder(n, path) != NULL)
        return false;
    (void)snprintf(card->chosen, sizeof card->chosen, "%s", path);
    return true;
}

/* An older set of disks does not list A001~2, whose folder may have clips of A001 and no checksum
 * manifest: its restore was stopped, or it has proxy clips. */
static bool may_be_in_later_rolls_folder(const struct namesakes *n, const struct card *card)
{
    const char *slash = strchr(card->chosen, '/');

    for (const struct card *other = n->cards; other < n->cards + n->card_count; other++)
        if (other->roll.locker == card->roll.locker &&
            strcmp(other->roll.name, slash != NULL ? slash + 1 : card->chosen) == 0)
            return false;
    return card->is_whole && !card->share.has_generated;
}

static void take_another_folder(const struct chooser *c, const struct namesakes *n,
                                struct card *card)
{
    const struct folder *usual = find_taken_folder(n, card->usual);
    const bool names_locker =
        strchr(card->usual, '/') != NULL ||
        (usual != NULL && usual->locker >= 0 && usual->locker != card->roll.locker);
    char path[SL_SELECTION_FOLDER_TEXT];

    const int len = snprintf(path, sizeof path, "%s%s%.*s",
                             names_locker ? c->prod->vault->lockers[card->roll.locker].alias : "",
                             names_locker ? "/" : "", (int)SL_ALIAS_MAX, n->name);
    /* The bare name is for footage that can be trusted. */
    if (!card->roll.revoked && !card->roll.misread && take_if_free(n, card, path))
        return;
    unsigned place = 2;
    do
        (void)snprintf(path + len, sizeof path - (size_t)len, "~%u", place++);
    while (!take_if_free(n, card, path));
}

static sl_rc record_folders(const struct chooser *c, const struct namesakes *n, struct sl_err *err)
{
    struct sl_selection *selection = c->selection;

    for (size_t i = 0; i < n->member_count; i++) {
        const struct member *m = &n->members[i];
        const struct card *card = &n->cards[m->card];
        if (!card->is_due || position_of(c, m) == NONE)
            continue;
        const struct sl_roll roll = sl_journal_roll_at(selection->journal, m->roll);
        struct sl_selection_roll r = sl_selection_roll_at(selection, position_of(c, m));
        SL_TRY(sl_table_add(&selection->folders, card->chosen, err));
        r.folder = (uint32_t)selection->folders.count;
        r.is_left_behind = card->has_proxy && !card->share.has_proxy;
        sl_table_set(&selection->rolls, position_of(c, m), &r);
        if (is_due(c, m) && strcmp(card->chosen, card->usual) != 0)
            sl_log(
                c->sl, SL_LEVEL_INFO,
                _("roll '%s' (%s) goes into the folder '%s', so that each card keeps its folder"),
                roll.name, roll.number, card->chosen);
    }
    return SL_OK;
}

static sl_rc choose_for_namesakes(const struct chooser *c, struct namesakes *n, struct sl_err *err)
{
    bool is_any_due = false;

    for (size_t i = 0; i < n->member_count; i++)
        is_any_due |= is_due(c, &n->members[i]);
    if (!is_any_due)
        return SL_OK;
    for (size_t i = 0; i < n->member_count; i++)
        SL_TRY(join_card(c, n, &n->members[i], err));
    if (n->card_count == 1 && n->folder_count == 1 && !n->cards[0].is_whole &&
        strcmp(n->cards[0].usual, n->folders[0].path) == 0)
        return SL_OK;
    SL_TRY(examine_folders(c, n, err));
    for (struct card *card = n->cards; card < n->cards + n->card_count; card++)
        if (card->is_due && (card->chosen[0] == '\0' || may_be_in_later_rolls_folder(n, card)) &&
            take_if_free(n, card, card->usual))
            card->share = (struct sl_folder_share){ 0 };
    for (struct card *card = n->cards; card < n->cards + n->card_count; card++)
        if (card->is_due && card->chosen[0] == '\0')
            take_another_folder(c, n, card);
    return record_folders(c, n, err);
}

static size_t count_rows(const struct sl_name_index *index, size_t first, const char *name)
{
    size_t count = 0;

    while (sl_name_index_row_matches(index, first + count, 0, sl_view_of(name)))
        count++;
    return count;
}

/* Advances *row to the next name in c->rolls. */
static sl_rc choose_for_name(const struct chooser *c, size_t *row, struct sl_err *err)
{
    char name[SL_NAME_INDEX_NAME_MAX + 1];

    (void)sl_name_index_get_name(&c->rolls, *row, name);
    const size_t first = sl_name_index_lower_bound(&c->existing, 0, sl_view_of(name));
    struct namesakes n = { .name = name,
                           .member_count = count_rows(&c->rolls, *row, name),
                           .folder_count = count_rows(&c->existing, first, name) };
    SL_TRY(sl_selection_io_status(c->selection, err));
    n.members = calloc(n.member_count + 1, sizeof *n.members);
    n.cards = calloc(n.member_count + 1, sizeof *n.cards);
    n.shares = calloc(n.member_count + 1, sizeof *n.shares);
    n.folders = calloc(n.folder_count + 1, sizeof *n.folders);
    const bool has_memory =
        n.members != NULL && n.cards != NULL && n.shares != NULL && n.folders != NULL;
    for (size_t i = 0; has_memory && i < n.member_count; i++)
        (void)sl_name_index_get_value(&c->rolls, (*row)++, &n.members[i]);
    for (size_t i = 0; has_memory && i < n.folder_count; i++)
        (void)sl_name_index_get_value(&c->existing, first + i, &n.folders[i]);
    const sl_rc rc = has_memory ? choose_for_namesakes(c, &n, err) : sl_fail_memory(err);
    free(n.members);
    free(n.cards);
    free(n.shares);
    free(n.folders);
    return rc;
}

sl_rc sl_saved_folders_choose(struct sl *sl, const struct sl_production *prod,
                              const struct sl_saved_folders_job *job,
                              struct sl_selection *selection, struct sl_err *err)
{
    const struct sl_os *os = sl_context_os(sl);
    struct sl_pager *pager = selection->pager;

    if (!selection->in_folders && selection->rolls.count < 2)
        return SL_OK;
    struct chooser c = {
        .sl = sl,
        .prod = prod,
        .job = job,
        .selection = selection,
        .dest = { os, os->open(os->self, SL_OS_CWD, job->dest, O_RDONLY | O_DIRECTORY, 0, 0) },
        .existing = sl_name_index_new(pager, sizeof(struct folder)),
        .rolls = sl_name_index_new(pager, sizeof(struct member)),
        .positions = sl_table_new_numbers(pager),
    };
    sl_rc rc = c.dest.fd >= 0 ? index_folders_and_rolls(&c, err) : SL_OK;
    for (size_t row = 0; rc == SL_OK && row < c.rolls.count;)
        rc = choose_for_name(&c, &row, err);
    sl_fd_clear(&c.dest);
    sl_name_index_clear(&c.existing);
    sl_name_index_clear(&c.rolls);
    sl_table_clear(&c.positions);
    return rc == SL_OK ? sl_selection_io_status(selection, err) : rc;
}
