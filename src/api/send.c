/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * `safelight send`: uploads the contents of the spool to the keepers, or copies them to a disk to
 * be carried there. It also updates the connected disks that are behind.
 */
#include <safelight.h>

#include <stdio.h>
#include <string.h>

#include "base/message.h"
#include "home/kit_notices.h"
#include "home/lost_keepers.h"
#include "home/state.h"
#include "keeper/login_guard.h"
#include "open_production/open.h"
#include "open_production/sync_journal.h"
#include "production/production.h"
#include "status/rotation_report.h"
#include "transfer/samples.h"
#include "transfer/upload.h"
#include "update/spooled_rolls.h"
#include "user_files/private_path.h"

/* Lists how many objects wait in the spool for each keeper, such as "'lab' 3, 'attic' 12". */
static sl_rc format_spool_counts(const struct sl_production *prod, char *ret, size_t capacity,
                                 struct sl_err *err)
{
    SL_AUTO_FREE(spool) *spool = NULL;
    size_t used = 0;

    ret[0] = '\0';
    SL_TRY(sl_spool_open(prod->home, prod->vault, &spool, err));
    for (size_t i = 0; i < prod->vault->keeper_count; i++) {
        const struct sl_keeper_info *k = &prod->vault->keepers[i];
        uint64_t count = 0;
        if (sl_vault_keeper_is_lost(prod->vault, i))
            continue;
        SL_TRY(sl_spool_count_waiting(spool, &k->id, &count, err));
        if (count == 0)
            continue;
        /* The 40 bytes leave space for the count and for a final ", ...". */
        if (used + strlen(k->alias) + 40 > capacity) {
            (void)snprintf(ret + used, capacity - used, ", ...");
            break;
        }
        used += (size_t)snprintf(ret + used, capacity - used, "%s'%s' %ju", used > 0 ? ", " : "",
                                 k->alias, (uintmax_t)count);
    }
    return SL_OK;
}

/* A kit cannot decrypt its spool, so it cannot encrypt it again to the new kit's locker. */
static sl_rc warn_of_old_locker_key(struct sl *sl, const struct sl_production *prod,
                                    const struct sl_vault *new_kit, struct sl_err *err)
{
    char waiting[300];

    SL_TRY(format_spool_counts(prod, waiting, sizeof waiting, err));
    for (size_t i = 0; i < prod->vault->locker_count && waiting[0] != '\0'; i++) {
        const struct sl_locker_info *old = &prod->vault->lockers[i];
        const int new_index = sl_vault_find_locker(new_kit, old->alias);
        if (new_index >= 0 && !sl_id_equal(&new_kit->lockers[new_index].id, &old->id))
            sl_warn(sl, SL_TAG("locker-exposed"),
                    _("the new kit has a new key for locker '%s', but the data that is waiting "
                      "stays encrypted to the old key: whoever has that key can read it\n"
                      "  use the new kit for every new card"),
                    sl_printable(old->alias).text);
    }
    return SL_OK;
}

/* Copies the keepers' addresses and credentials from a newer kit into the open vault. */
static sl_rc use_keepers_of_new_kit(struct sl *sl, const struct sl_key_location *at,
                                    const char *new_kit, const struct sl_production *prod,
                                    struct sl_err *err)
{
    struct sl_vault *v = prod->vault;
    SL_AUTO_CLEAR(production) other = { 0 };
    struct sl_key_location kit_args = *at;
    unsigned matched = 0;

    if (v->journal_identity != NULL)
        return sl_fail(err, SL_E_USAGE,
                       _("--new-kit is not needed: this key folder reads the keepers' addresses "
                         "from the journal"));
    kit_args.kit = new_kit;
    kit_args.production = NULL;
    sl_log(sl, SL_LEVEL_INFO, _("reading the keepers' addresses from '%s'"),
           sl_printable(new_kit).text);
    /* The new kit may ask for a passphrase of its own. */
    SL_TRY(sl_production_open(sl, &kit_args, &other, err));
    memcpy(v->net.proxy, other.vault->net.proxy, sizeof v->net.proxy);
    for (size_t i = 0; i < v->keeper_count; i++) {
        for (size_t k = 0; k < other.vault->keeper_count; k++) {
            if (!sl_id_equal(&v->keepers[i].id, &other.vault->keepers[k].id))
                continue;
            v->keepers[i] = other.vault->keepers[k];
            sl_secret_free(v->credentials[i]);
            v->credentials[i] = SL_TAKE(other.vault->credentials[k]);
            matched++;
        }
    }
    return matched > 0
               ? warn_of_old_locker_key(sl, prod, other.vault, err)
               : sl_fail_as(err, SL_E_USAGE, SL_TAG("file-for-other"),
                            _("'%s' is a kit of another production"), sl_printable(new_kit).text);
}

static void advise_new_credentials(struct sl *sl, const struct sl_production *prod)
{
    for (size_t i = 0; i < prod->vault->keeper_count; i++) {
        const struct sl_keeper_info *k = &prod->vault->keepers[i];
        if (!sl_login_guard_blocks_uploads(prod->login_guard, &k->id))
            continue;
        if (prod->is_kit)
            sl_warn(sl, SL_TAG("keeper-login-failed", .keeper = k->alias),
                    _("keeper '%s' rejects the password or key, so sending to it has stopped\n"
                      "  get a new kit from the administrator and add: --new-kit FILE"),
                    k->alias);
        else
            sl_warn(sl, SL_TAG("keeper-login-failed", .keeper = k->alias),
                    _("keeper '%s' rejects the password or key, so sending to it has stopped\n"
                      "  give the new one: safelight keeper move %s --access FILE"),
                    k->alias, sl_shell_quoted(k->alias).text);
    }
}

/* A kit cannot read the journal and never learns that a keeper has moved, so its message also
 * suggests --new-kit. */
static sl_rc fail_data_still_waiting(const struct sl_production *prod, struct sl_err *err)
{
    char names[300];

    sl_spool_warn_if_in_memory(prod->home, prod->vault, &prod->reporter);
    SL_TRY(format_spool_counts(prod, names, sizeof names, err));
    if (prod->vault->journal_identity != NULL)
        return sl_fail_as(err, SL_E_RETRY, SL_TAG("data-waiting"),
                          _("encrypted data is still waiting to be sent to these keepers: %s\n"
                            "  run the command again when they are reachable"),
                          names);
    return sl_fail_as(err, SL_E_RETRY, SL_TAG("data-waiting"),
                      _("encrypted data is still waiting to be sent to these keepers: %s\n"
                        "  run the command again when they are reachable\n"
                        "  if one has moved or refuses this kit, get a new one from the "
                        "administrator and add: --new-kit FILE"),
                      names);
}

static sl_rc count_spool(const struct sl_production *prod, struct sl_sent *ret, struct sl_err *err)
{
    SL_AUTO_FREE(spool) *spool = NULL;

    SL_TRY(sl_spool_open(prod->home, prod->vault, &spool, err));
    for (size_t i = 0; i < prod->vault->keeper_count; i++) {
        uint64_t count = 0;
        if (!sl_vault_keeper_is_lost(prod->vault, i))
            SL_TRY(sl_spool_count_waiting(spool, &prod->vault->keepers[i].id, &count, err));
        ret->waiting += count;
    }
    return SL_OK;
}

static uint32_t find_servers(const struct sl_vault *v)
{
    uint32_t servers = 0;

    for (size_t i = 0; i < v->keeper_count; i++)
        servers |= sl_keeper_is_server_url(v->keepers[i].url) ? 1u << i : 0;
    return servers;
}

static struct sl_uploader_args describe_upload(struct sl *sl, const struct sl_send *job,
                                               struct sl_production *prod)
{
    return (struct sl_uploader_args){ .os = sl_context_os(sl),
                                      .reporter = &prod->reporter,
                                      .home = prod->home,
                                      .vault = prod->vault,
                                      .one_thread = job->at.one_thread,
                                      .low_memory = job->at.low_memory };
}

/* SHOOT-15: once the connected disks have their data, nothing may need to wait for the others. */
static sl_rc serve_connected_disks_first(struct sl *sl, const struct sl_send *job,
                                         struct sl_production *prod, struct sl_sent *ret,
                                         struct sl_err *err)
{
    const uint32_t away = job->dry_run ? 0 : sl_spooled_rolls_find_disks(prod->home, prod->vault);
    struct sl_uploader_args args = describe_upload(sl, job, prod);

    args.skipped = away | find_servers(prod->vault) | prod->vault->lost;
    if (away == 0 || (size_t)__builtin_popcount(args.skipped) >= prod->vault->keeper_count)
        return SL_OK;
    return sl_upload_spooled_objects(&args, ret, err);
}

/* Adds to the objects and bytes in *ret. */
static sl_rc upload_spool(struct sl *sl, const struct sl_send *job, struct sl_production *prod,
                          struct sl_sent *ret, struct sl_err *err)
{
    struct sl_uploader_args args = describe_upload(sl, job, prod);
    const struct sl_sent earlier = *ret;

    args.skipped = job->disks_only ? find_servers(prod->vault) : 0;
    args.wait_for_all = job->stay;
    const sl_rc rc = sl_upload_spooled_objects(&args, ret, err);
    ret->objects += earlier.objects;
    ret->bytes += earlier.bytes;
    SL_TRY(rc);
    if (job->disks_only) { /* The upload has not counted what waits for the servers. */
        ret->waiting = 0;
        SL_TRY(count_spool(prod, ret, err));
    }
    advise_new_credentials(sl, prod);
    ret->objects += prod->sent;
    ret->bytes += prod->sent * SL_STORED_ENTRY_BYTES;
    const sl_rc sampled =
        ret->objects > 0 ? sl_samples_verify(prod->vault, UINT32_MAX, &prod->reporter, err) : SL_OK;
    return ret->waiting == 0 || sampled == SL_E_UNSAFE ? sampled
                                                       : fail_data_still_waiting(prod, err);
}

static sl_rc update_disks(struct sl *sl, const struct sl_send *job, struct sl_production *prod,
                          struct sl_err *err)
{
    const struct sl_update_args args = { .os = sl_context_os(sl),
                                         .reporter = &prod->reporter,
                                         .home = prod->home,
                                         .vault = prod->vault,
                                         .one_thread = job->at.one_thread,
                                         .low_memory = job->at.low_memory,
                                         .dry_run = job->dry_run };
    struct sl_updated unused = { 0 };

    return sl_update_disks(&args, job->updated != NULL ? job->updated : &unused, err);
}

/* Resume state that cannot be read may be that of such a card. */
static bool has_card_without_verdict(const struct sl_production *prod)
{
    unsigned count = 0;

    return sl_state_count_resume_files(prod->home, prod->vault, &count, NULL) != SL_OK || count > 0;
}

/* The disks come before the spool, because a server may take all night. The spool may also hold the
 * beginning of a roll whose end needs an update. */
static sl_rc update_and_upload(struct sl *sl, const struct sl_send *job, struct sl_production *prod,
                               struct sl_sent *ret, struct sl_err *err)
{
    SL_AUTO_FREE(journal) *j = NULL;
    struct sl_err failure = { 0 }, unread = { 0 };

    if (!job->dry_run)
        sl_login_guard_allow_retry(prod->login_guard);
    if (job->newer != NULL)
        SL_TRY(use_keepers_of_new_kit(sl, &job->at, job->newer, prod, err));
    /* Loading the journal sends the waiting entries, so that they arrive before the footage. */
    if (prod->vault->person != NULL && prod->vault->journal_identity != NULL && !job->dry_run &&
        sl_production_sync_journal(sl, prod, false, &j, &unread) == SL_E_SYSTEM)
        sl_warn(sl, SL_CAUSE(&unread), "%s", unread.text);
    sl_journal_free(SL_TAKE(j));
    sl_production_wipe_reading_keys(prod, -1);
    SL_TRY(serve_connected_disks_first(sl, job, prod, ret, err));
    sl_rc updated = update_disks(sl, job, prod, &failure);
    if (updated == SL_E_CANCELLED)
        return sl_fail_from(err, updated, &failure);
    const sl_rc sent =
        job->dry_run ? count_spool(prod, ret, err) : upload_spool(sl, job, prod, ret, err);
    if (sent != SL_E_CANCELLED && ret->objects > 0) {
        struct sl_err cause = { 0 };
        if (update_disks(sl, job, prod, &cause) != SL_OK) {
            failure = cause;
            updated = cause.rc;
        }
    }
    if (job->rotation != NULL && (sent == SL_OK || sent == SL_E_RETRY))
        SL_TRY(sl_status_report_rotation(sl, prod, job->rotation, err));
    if (updated == SL_OK)
        return sent;
    if (sent != SL_OK && err != NULL)
        sl_warn(sl, SL_CAUSE(err), "%s", err->text);
    return sl_fail_from(err, updated, &failure);
}

sl_rc sl_send_waiting_data(struct sl *sl, const struct sl_send *job, struct sl_sent *ret,
                           struct sl_err *err)
{
    SL_DRY_RUN_IF(sl, job->dry_run);
    SL_AUTO_CLEAR(production) prod = { 0 };

    *ret = (struct sl_sent){ 0 };
    if (job->updated != NULL)
        job->updated->count = 0;
    SL_TRY(sl_production_open(sl, &job->at, &prod, err));
    const sl_rc rc = update_and_upload(sl, job, &prod, ret, err);
    ret->card_lacks_verdict = has_card_without_verdict(&prod);
    /* A card that was copied without the disks could not meet their notices. */
    if (ret->card_lacks_verdict &&
        sl_kit_notices_sum_up(prod.vault,
                              sl_kit_notices_read(prod.home, prod.vault, &prod.reporter)) !=
            SL_KIT_STATE_CURRENT)
        sl_warn(sl, SL_TAG("kit-out-of-date"),
                _("this kit is out of date: keep its unfinished cards, and call the administrator "
                  "for a new kit"));
    return rc;
}

sl_rc sl_send_to_disk(struct sl *sl, const struct sl_send_disk *job, struct sl_disk_loaded *ret,
                      struct sl_err *err)
{
    SL_AUTO_CLEAR(production) prod = { 0 };
    SL_AUTO_FREE(spool) *spool = NULL;
    size_t keeper_index = 0;

    *ret = (struct sl_disk_loaded){ 0 };
    SL_TRY(sl_production_open(sl, &job->at, &prod, err));
    SL_TRY(sl_production_find_keeper(prod.vault, job->keeper, &keeper_index, err));
    SL_TRY(sl_private_path_check_new_keeper(sl, job->disk, job->at.key_folder, err));
    SL_TRY(sl_spool_open(prod.home, prod.vault, &spool, err));
    const sl_rc rc = sl_spool_export_to_disk(
        spool, &prod.reporter, &prod.vault->keepers[keeper_index], job->disk, ret, err);
    ret->card_lacks_verdict = has_card_without_verdict(&prod);
    return rc;
}
