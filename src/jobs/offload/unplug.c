/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * The start and the end of a guided offload (unplug.h): makes sure that the keepers are connected,
 * asks the user about the card, and turns what the steps showed into facts for the verdict.
 */
#include "offload/unplug.h"

#include <fcntl.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/file_system.h"
#include "base/message.h"
#include "base/mounts.h"
#include "offload/internal.h"
#include "update/whereabouts.h"

bool sl_unplug_applies(const struct offload *o)
{
    return o->unplug != NULL || o->os->cannot_bypass_cache;
}

/* Bit i of `keepers` selects keeper i of the production. */
static struct sl_unplug_answer prompt_user(const struct sl_offload_args *args,
                                           struct sl_unplug_request request, uint32_t keepers)
{
    struct sl_unplug_answer answer = { .reply = SL_UNPLUG_STOP };
    const char *aliases[SL_KEEPERS_MAX];
    struct sl_err ignored = { 0 };

    for (size_t i = 0; i < args->vault->keeper_count; i++)
        if ((keepers >> i & 1) != 0)
            aliases[request.keeper_count++] = args->vault->keepers[i].alias;
    request.keepers = aliases;
    request.roll = request.roll != NULL ? request.roll : "";
    request.need = args->vault->need;
    if (sl_reporter_check_cancelled(args->reporter, NULL) != SL_OK ||
        args->unplug(args->unplug_ctx, &request, &answer, &ignored) != SL_OK)
        answer.reply = SL_UNPLUG_STOP;
    answer.card[sizeof answer.card - 1] = '\0';
    answer.roll[sizeof answer.roll - 1] = '\0';
    answer.locker[sizeof answer.locker - 1] = '\0';
    return answer;
}

struct sl_unplug_answer sl_unplug_prompt_step(const struct sl_evening *e, const struct offload *o,
                                              struct sl_unplug_request request, uint32_t keepers)
{
    const struct waiting_cards waiting = sl_unplug_waiting_cards(e);
    const char *rolls[SL_UNPLUG_CARDS_MAX];

    for (size_t i = 0; i < waiting.count; i++)
        rolls[i] = waiting.at[i]->args->roll;
    request.waiting = rolls;
    request.waiting_count = waiting.count;
    request.card = o == NULL || !o->unplug->is_folder;
    if (o != NULL) {
        request.files = o->identity.totals.files;
        request.clips = o->camera.clips;
        request.bytes = o->identity.totals.bytes;
        request.bytes_each = sl_offload_bytes_per_keeper(o);
    }
    return prompt_user(e->args, request, keepers);
}

static sl_rc fail_not_started(struct sl_err *err)
{
    return sl_fail_as(err, SL_E_CANCELLED, SL_TAG("backup-unfinished", .code = "not-started"),
                      _("stopped before copying: do not format the card"));
}

/* ---- offering a guided offload in place of an ordinary one ---- */

static bool card_needs_unplugging(const struct sl_os *os, const char *card)
{
    SL_AUTO_FD dir = { os, os->open(os->self, SL_OS_CWD, card, O_RDONLY | O_DIRECTORY, 0, 0) };

    return dir.fd >= 0 && sl_file_system_needs_unplugging(os, dir.fd);
}

/* Opening a folder on a dead share can block, so no disk is opened for this without a reason. */
static bool is_any_disk_mounted_by_fuse(const struct sl_os *os)
{
    SL_AUTO_CLEAR(mounts) mounts = { 0 };

    return sl_mounts_read(os, &mounts, NULL) == SL_OK && sl_mounts_has_fuse_disk(&mounts);
}

sl_rc sl_offload_offer_unplugging(struct sl_offload_args *args, const struct sl_queued *cards,
                                  size_t count, sl_unplug_ask *offer, struct sl_err *err)
{
    if (args->unplug != NULL || !is_any_disk_mounted_by_fuse(args->os))
        return SL_OK;
    const struct disk_survey disks = sl_offload_survey_disks(args);
    const uint32_t keepers =
        sl_offload_keepers_of_set(args, sl_offload_choose_set(args, &disks, SL_SHARD_BYTES));
    const uint32_t cached = keepers & disks.cached,
                   verifiable = keepers & (disks.connected | disks.servers) & ~cached;
    bool needed = cached != 0 && !sl_offload_are_enough_keepers(args, verifiable);

    for (size_t i = 0; i < count; i++)
        needed |= card_needs_unplugging(args->os, cards[i].card);
    if (!needed)
        return SL_OK;
    args->needs_unplugging = sl_offload_are_enough_keepers(args, keepers & ~disks.servers);
    if (!args->needs_unplugging || offer == NULL) {
        sl_reporter_warn(
            args->reporter, SL_TAG(args->needs_unplugging ? "unplugging-needed" : "copy-cached"),
            args->needs_unplugging
                ? _("a disk or card is NTFS, or mounted through FUSE, so only unplugging can prove "
                    "the copy\n"
                    "  before you format a card, offload it alone, with --unplug")
                : _("a disk or card is NTFS, or mounted through FUSE, and there are too few disks "
                    "to prove the copy by unplugging\n"
                    "  add a disk formatted as exFAT"));
        return SL_OK;
    }
    struct sl_offload_args guided = *args;
    guided.unplug = offer;
    const struct sl_unplug_request request = { .step = SL_UNPLUG_OFFER, .card = true };
    const enum sl_unplug_reply reply = prompt_user(&guided, request, cached).reply;
    if (reply == SL_UNPLUG_YES)
        args->unplug = offer;
    return reply == SL_UNPLUG_STOP ? fail_not_started(err) : SL_OK;
}

/* ---- asking the user about the keepers and the card before copying ---- */

static void explain_too_few_disks(const struct sl_offload_args *args, uint32_t connected,
                                  unsigned set)
{
    const uint32_t keepers = sl_offload_keepers_of_set(args, set);
    struct sl_err cause = { 0 };

    if (connected == 0)
        sl_offload_warn_if_kit_may_be_old(args);
    if ((connected & ~keepers) == 0 || sl_offload_can_take_card(args, connected & keepers))
        return;
    (void)sl_offload_fail_too_few_disks(args, connected, set, &cause);
    sl_reporter_warn(args->reporter, SL_CAUSE(&cause), "%s", cause.text);
}

/* Returns the disks that the user could still plug in. A server cannot be unplugged, and a wiped
 * disk is no keeper any more. */
static uint32_t find_disks_to_fetch(const struct sl_offload_args *args, uint32_t keepers,
                                    uint32_t connected)
{
    const struct sl_whereabouts found =
        sl_whereabouts_find(args->os, args->home, args->vault, connected);

    return keepers & ~(connected | found.gone | found.servers);
}

/* SHOOT-6: the question names disks that may be at the safe place. */
static void warn_if_all_disks_must_come(const struct sl_offload_args *args, uint32_t keepers,
                                        uint32_t connected, uint32_t missing)
{
    int elsewhere = __builtin_popcount(missing);
    const int need = args->vault->need, wanted = need + 1 - __builtin_popcount(keepers & connected);

    for (size_t i = 0; i < args->vault->keeper_count; i++)
        elsewhere +=
            (keepers >> i & 1) != 0 && sl_keeper_is_server_url(args->vault->keepers[i].url);
    if (elsewhere >= need && elsewhere - wanted < need)
        sl_reporter_warn(args->reporter, SL_TAG("brings-all"),
                         _("bringing the missing disks leaves no copy of the film away from the "
                           "set: the administrator should add a disk"));
}

static sl_rc go_on_with_connected_disks(const struct sl_offload_args *args, uint32_t connected,
                                        unsigned set, struct sl_err *err)
{
    return sl_offload_can_take_card(args, sl_offload_keepers_of_set(args, set) & connected)
               ? SL_OK
               : sl_offload_fail_too_few_disks(args, connected, set, err);
}

sl_rc sl_unplug_ask_to_connect_keepers(const struct sl_evening *e, struct sl_offload_args *args,
                                       struct sl_err *err)
{
    struct sl_unplug_request request = { .step = SL_UNPLUG_CONNECT, .roll = args->roll };

    for (;; request.again = true) {
        const struct disk_survey disks = sl_offload_survey_disks(args);
        const unsigned set = sl_offload_choose_set(args, &disks, SL_SHARD_BYTES);
        const uint32_t keepers = sl_offload_keepers_of_set(args, set);
        const bool enough = sl_offload_are_enough_keepers(args, keepers & disks.connected);
        const uint32_t missing = enough ? keepers & ~(disks.connected | disks.elsewhere)
                                        : find_disks_to_fetch(args, keepers, disks.connected);
        if (missing == 0)
            return go_on_with_connected_disks(args, disks.connected, set, err);
        /* The disks are ejected after each card, so at first it is normal to find none. */
        if (!enough && (request.again || disks.connected != 0)) {
            explain_too_few_disks(args, disks.connected, set);
            warn_if_all_disks_must_come(args, keepers, disks.connected, missing);
        }
        const enum sl_unplug_reply reply = sl_unplug_prompt_step(e, NULL, request, missing).reply;
        if (reply == SL_UNPLUG_NO && !enough)
            return go_on_with_connected_disks(args, disks.connected, set, err);
        if (reply == SL_UNPLUG_NO)
            args->without |= missing;
        else if (reply != SL_UNPLUG_YES)
            return fail_not_started(err);
    }
}

sl_rc sl_unplug_new(struct sl_evening *e, struct offload *o, struct sl_err *err)
{
    struct unplug *u = calloc(1, sizeof *u);
    struct sl_os_space space = { 0 };

    SL_TRY(sl_check_alloc(u, err));
    u->in_browser = o->os->space(o->os->self, sl_card_fd(o->card), &space) == 0 && space.in_browser;
    for (size_t i = 0; i < SL_KEEPERS_MAX; i++)
        u->slots[i].read_back = SL_COPY_UNREACHABLE;
    (void)snprintf(u->card_path, sizeof u->card_path, "%s", o->args->card);
    u->evening = e;
    o->unplug = u;
    return SL_OK;
}

void sl_unplug_free(struct unplug *u)
{
    if (u == NULL)
        return;
    sl_wipe(u, sizeof *u); /* The struct contains file names from the card. */
    free(u);
}

/* A browser shows nothing above the chosen folder, so only its name reveals that it is DCIM, and
 * that the clips in PRIVATE were never listed. */
static bool is_subfolder_of_card(const struct offload *o)
{
    const char *slash = strrchr(o->args->card, '/');
    struct sl_os_space space = { 0 };

    return (o->os->space(o->os->self, sl_card_fd(o->card), &space) != 0 || space.in_browser) &&
           sl_card_is_camera_folder_name(o->card, slash != NULL ? slash + 1 : o->args->card);
}

static enum sl_unplug_reply ask_about_card(const struct offload *o, enum sl_unplug_step step,
                                           bool again)
{
    const struct sl_unplug_request request = { .step = step,
                                               .again = again,
                                               .roll = o->args->roll };
    const uint32_t keepers = step == SL_UNPLUG_BEGIN ? o->choice.used : 0;

    return sl_unplug_prompt_step(o->unplug->evening, o, request, keepers).reply;
}

/* A close of an earlier card that was given up may have failed. That must not fail this card. */
static void drop_earlier_close_failures(const struct offload *o)
{
    const struct sl_vault *v = o->args->vault;

    if (o->unplug->evening->count == 0 || !o->unplug->in_browser)
        return;
    for (size_t i = 0; i < v->keeper_count; i++) {
        SL_AUTO_FREE(keeper) *k = NULL;
        if (!sl_keeper_is_server_url(v->keepers[i].url) &&
            sl_vault_open_keeper(o->os, v, i, false, &k, NULL) == SL_OK)
            (void)sl_keeper_sync_deferred(k, NULL);
    }
}

sl_rc sl_unplug_confirm_start(struct offload *o, struct sl_err *err)
{
    struct unplug *u = o->unplug;
    enum sl_unplug_reply reply = ask_about_card(o, SL_UNPLUG_SOURCE, false);

    while (reply == SL_UNPLUG_YES && is_subfolder_of_card(o))
        reply = ask_about_card(o, SL_UNPLUG_SOURCE, true);
    u->is_local = reply == SL_UNPLUG_LOCAL;
    u->is_folder = reply == SL_UNPLUG_FOLDER || u->is_local;
    if (reply != SL_UNPLUG_YES && !u->is_folder)
        sl_verdict_set_reason_text(
            &u->card_facts, SL_UNSAFE_PARTIAL_CARD, SL_TAG("part-of-card"),
            _("you did not confirm that this folder is the whole card, so formatting may "
              "erase more: offload the card's top folder"));
    if (reply != SL_UNPLUG_STOP && !u->is_folder) {
        reply = ask_about_card(o, SL_UNPLUG_ONE_DRIVE, false);
        if (reply != SL_UNPLUG_YES)
            sl_verdict_set_reason_text(
                &u->card_facts, SL_UNSAFE_OTHER_PARTITIONS, SL_TAG("one-drive-unconfirmed"),
                _("you did not confirm that the card is one drive, so formatting may "
                  "erase another partition: offload all partitions in one run, on "
                  "Linux"));
    }
    if (reply != SL_UNPLUG_STOP)
        reply = ask_about_card(o, SL_UNPLUG_BEGIN, false);
    o->stopped = reply != SL_UNPLUG_YES;
    if (!o->stopped)
        drop_earlier_close_failures(o);
    return o->stopped ? fail_not_started(err) : SL_OK;
}

void sl_unplug_warn_if_home_on_keeper_disk(const struct offload *o)
{
    SL_AUTO_FD home = { o->os, -1 };
    char disk[SL_OS_DISK_TEXT] = "";

    if (o->unplug == NULL || !o->os->cannot_bypass_cache ||
        sl_home_open_or_create_subfolder(o->args->home, o->args->vault, "state", &home.fd, NULL) !=
            SL_OK ||
        o->os->disk_names(o->os->self, home.fd, disk) != 0 || disk[0] == '\0')
        return;
    for (size_t i = 0; i < o->slot_count; i++) {
        if (strcmp(o->slots[i].queue.location.disk, disk) != 0)
            continue;
        sl_reporter_warn(
            o->args->reporter, SL_TAG("keeper-holds-key", .keeper = o->slots[i].info->alias),
            _("do not unplug the disk of keeper '%s': the key folder is on it. For this keeper to "
              "count, move Safelight and its key folder to a separate USB stick"),
            o->slots[i].info->alias);
    }
}

/* ---- stopping the copy if a keeper is unplugged ---- */

static sl_rc fail_keeper_gone(const struct offload *o, size_t slot, const struct sl_err *cause,
                              struct sl_err *err)
{
    const char *alias = o->slots[slot].info->alias;

    return sl_fail_as(
        err, SL_E_RETRY,
        SL_TAG("keeper-refuses", .keeper = alias, .cause = cause, .code = "keepers-away"),
        _("keeper '%s' is unplugged or full: %s\n"
          "  do not format the card; delete nothing on the disk, check its cable, "
          "and run the same offload again to continue"),
        alias, cause->text);
}

sl_rc sl_unplug_fail_if_keeper_gone(struct offload *o, struct sl_err *err)
{
    sl_rc rc = SL_OK;

    if (o->unplug == NULL && (o->args->proxy_run == NULL || !o->args->proxy_run->guided))
        return SL_OK;
    sl_mutex_lock(o->mutex);
    for (size_t i = 0; i < o->slot_count && rc == SL_OK; i++) {
        const struct sl_upload_status *queue =
            o->uploader != NULL ? sl_uploader_queue_status(o->uploader, i) : &o->slots[i].queue;
        if (queue->state == SL_UPLOAD_UNREACHABLE)
            rc = fail_keeper_gone(o, i, &queue->first_error, err);
    }
    sl_mutex_unlock(o->mutex);
    return rc;
}

/* A disk reports a failure only once, and it may concern a later part. So no part may follow. */
sl_rc sl_unplug_sync_shards(struct offload *o, struct sl_err *err)
{
    if (o->unplug == NULL)
        return SL_OK;
    struct sl_err *failure = &o->unplug->sync_failure;
    for (size_t i = 0; failure->rc == SL_OK && i < o->slot_count; i++) {
        SL_AUTO_FREE(keeper) *k = NULL;
        struct sl_err cause = { 0 };
        if (sl_vault_open_keeper(o->os, o->args->vault, o->slots[i].queue.keeper_index, false, &k,
                                 &cause) != SL_OK ||
            sl_keeper_sync_deferred(k, &cause) != SL_OK) {
            cause.text[strcspn(cause.text, "\n")] = '\0';
            (void)fail_keeper_gone(o, i, &cause, failure);
        }
    }
    return failure->rc == SL_OK ? SL_OK : sl_fail_from(err, failure->rc, failure);
}

/* ---- facts for the verdict ---- */

void sl_unplug_add_card_facts(const struct unplug *u, struct sl_verdict_facts *f)
{
    const struct sl_verdict_facts *before = &u->card_facts;

    f->reasons |= before->reasons;
    for (unsigned i = 0; i < before->message_count; i++)
        sl_verdict_set_reason_text(f, before->messages[i].reason,
                                   SL_CAUSE(SL_MESSAGE_AS_ERROR(before->messages[i].text)), "%s",
                                   before->messages[i].text);
    if (u->card == CARD_NOT_PULLED && before->reasons != 0)
        sl_verdict_set_reason_text(
            f, SL_UNSAFE_CARD_NOT_PULLED, SL_TAG("nothing-read-back"),
            _("nothing was read back, because that would not make this card safe"));
    else if (u->card == CARD_NOT_PULLED)
        sl_verdict_flag_unsafe_reason(f, SL_UNSAFE_CARD_NOT_PULLED);
    else if (u->card == CARD_PULLED)
        sl_verdict_flag_unsafe_reason(f, SL_UNSAFE_CARD_NOT_READ);
    else if (u->card == CARD_DIFFERS)
        sl_verdict_set_reason_from(f, SL_UNSAFE_CARD_DIFFERS, &u->card_error);
    if (u->is_local && u->card == CARD_SAME)
        sl_verdict_set_reason_text(
            f, SL_REMARK, SL_TAG("read-in-place"),
            _("this folder was read twice where it is, so the second read may have come from a "
              "cache: do not delete the originals because of this backup"));
    if (u->not_ejected)
        sl_verdict_set_reason_text(
            f, SL_REMARK, SL_TAG("eject-disks"),
            _("the disks were written to after they were read back: eject each one "
              "before you unplug it, or it may be damaged"));
}

void sl_unplug_set_keeper_facts(const struct unplug *u, size_t slot, struct sl_keeper_facts *ret)
{
    const struct unplug_slot *s = &u->slots[slot];

    ret->keeper.location = &s->location;
    ret->card_relation = s->overlap;
    ret->pull = s->pull;
    ret->unplugged_with = s->unplugged_with;
    if (s->pull != SL_PULL_RETURNED)
        return;
    ret->state = s->read_back;
    /* PAGE-10: the spool can hold only entries written after the read-back, and the verdict does
     * not depend on those. */
    ret->spooled = 0;
}
