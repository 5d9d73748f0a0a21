/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Collects what this offload knows about the card, the roll and the keepers as the facts for a
 * verdict. This is the only place that reads the state of the upload queues for a verdict.
 */
#include <inttypes.h>
#include <stdlib.h>
#include <string.h>

#include "base/amount.h"
#include "base/message.h"
#include "home/lost_keepers.h"
#include "offload/internal.h"

#define CLOCK_EARLIEST_S 1704067200 /* 2024: this program is younger, or a battery is empty */

/* ---- keepers ---- */

static struct sl_standing standing_of(const struct offload *o, const struct known *k)
{
    const struct sl_lane *l = &k->lane;
    const struct sl_disk_seat seat = { k->info, &l->where };
    const bool memory = k->held == SL_HELD_MEMORY;
    const enum sl_disk_tie own = sl_disk_tie_of(&seat, &o->lies),
                           any = sl_disk_tie_to_any(&seat, o->in->cards, o->in->card_count);

    struct sl_standing ret = {
        .seat = seat,
        .tie = any > own ? any : own,
        .sent = k->held,
        .earlier = k->earlier,
        .waits = l->waiting,
        .here = k->held == SL_HELD_TAKEN || (l->waiting > 0 && k->held != SL_HELD_LACKS && !memory),
        .away = l->state == SL_LANE_AWAY,
        .before = memory && l->given != SL_HELD_MEMORY && !l->weak,
    };

    if (o->unplug != NULL)
        sl_unplug_tell_keeper(o->unplug, (size_t)(k - o->seats), &ret);
    return ret;
}

/* In the order of the seats; whoever was left out comes after them. */
static void tell_keepers(const struct offload *o, struct sl_facts *f)
{
    const struct sl_vault *v = o->in->vault;

    f->speaker = SL_SPEAKER_HAD_CARD;
    f->kit = o->in->kit;
    f->guided = o->unplug != NULL;
    f->proves_nothing = o->os->proves_nothing;
    f->need = v->need;
    for (size_t i = 0; i < o->seat_count; i++)
        f->keepers[f->keeper_count++] = standing_of(o, &o->seats[i]);
    for (size_t i = 0; i < v->keeper_count; i++)
        if ((o->in->without >> i & 1) != 0 && !sl_vault_lost(v, i))
            f->keepers[f->keeper_count++] =
                (struct sl_standing){ .seat.info = &v->keepers[i], .left_out = true };
    if (o->homeless)
        sl_facts_know(f, SL_WHY_HOMELESS);
}

/* ---- the card ---- */

/* A program's cache of a disk is emptied by root alone; the kernel's own drivers let anybody read
 * past theirs. The same offload then reads the card anew and sends nothing twice. What is no disk
 * (a phone in the file manager) nobody gets past. */
static void tell_cache(const struct offload *o, struct sl_facts *f)
{
    bool disk = o->lies.disk[0] != '\0' && strncmp(o->lies.disk, "net:", 4) != 0, cached = false;
    struct sl_os_space space = { 0 };

    for (size_t i = 0; i <= CHECK_WORKERS; i++)
        cached |= o->seconds[i] != NULL && sl_second_weakest(o->seconds[i]) == SL_PAST_CACHE;
    if (!cached)
        return;
    if (o->os->space(o->os->self, sl_card_fd(o->card), &space) != 0 || !space.by_program)
        sl_facts_tell(
            f, SL_WHY_CACHED,
            _("the second read of the card may have come from a cache that cannot be bypassed "
              "here. For a container file, run as root: losetup --direct-io=on /dev/loopN"));
    else
        sl_facts_tell(
            f, SL_WHY_CACHED,
            disk ? _("the second read of the card may have come from a cache, because the card is "
                     "mounted by a program (FUSE). Unmount it, mount it with the kernel's driver "
                     "(exFAT: udisksctl mount -t exfat -b DEVICE), and run the same offload again")
                 : _("the second read of the card may have come from a cache, which cannot be "
                     "bypassed when a program serves the files: put the card itself into a card "
                     "reader, and offload it from there"));
}

static void tell_hidden(const struct sl_card_rest *rest, struct sl_facts *f)
{
    sl_facts_tell(f, SL_WHY_HIDDEN,
                  _("the card may hold files marked \"hidden\", which were not read: unmount it, "
                    "mount it with 'udisksctl mount -o %s -b %s', and run the same offload again"),
                  rest->unhide, rest->device[0] != '\0' ? rest->device : "DEVICE");
}

/* The advice has to hold for a card as for a disk with copies of several. */
static void tell_beside(const struct offload *o, struct sl_facts *f)
{
    const struct sl_card_rest rest = sl_card_rest(o->card, &o->identity.totals);
    struct sl_view name = sl_view_of(rest.name);
    char shown[150];

    if (rest.kind == SL_CARD_NAMED)
        sl_facts_tell(f, SL_WHY_BESIDE,
                      _("this folder is only part of the card, and '%s' was not read: offload the "
                        "folder that contains both"),
                      sl_plain(name, shown, sizeof shown));
    else if (rest.kind == SL_CARD_UNSEEN)
        sl_facts_tell(f, SL_WHY_BESIDE,
                      _("this folder may be only part of the card, because a folder above it "
                        "cannot be listed: offload the card's top folder, or try another reader"));
    else if (rest.kind == SL_CARD_HIDES)
        tell_hidden(&rest, f);
    else if (rest.kind == SL_CARD_BOUND)
        sl_facts_tell(f, SL_WHY_BESIDE,
                      _("only one folder of %s is mounted here, and the rest was not read: mount "
                        "the whole device, and offload its top folder"),
                      rest.device);
    else if (rest.kind == SL_CARD_OTHERS)
        sl_facts_tell(
            f, SL_WHY_BESIDE,
            _("%" PRIu64
              " files and folders outside this folder, on the same card or disk, were not read, "
              "and formatting would erase them: offload the top folder of the card or disk"),
            rest.names);
    else if (rest.kind != SL_CARD_ALONE)
        sl_facts_tell(
            f, SL_WHY_BESIDE,
            rest.kind == SL_CARD_MORE
                ? _("%s of data outside this folder, on the same card or disk, was not read, and "
                    "formatting would erase it: offload the top folder of the card or disk")
                : _("%s of data on the card belongs to no readable file. It may be a folder that "
                    "this reader cannot list (try another reader first), or an unfinished clip "
                    "(the camera that recorded it may be able to finish it); then run the same "
                    "offload again"),
            sl_amount_of(rest.bytes).text);
}

static const struct sl_offload_mate *find_mate(const struct offload *o, const char *name)
{
    for (size_t i = 0; i < o->in->mate_count; i++)
        if (strcmp(o->in->mates[i].volume, name) == 0)
            return &o->in->mates[i];
    return NULL;
}

/* Who formats a card formats all its partitions. Of those that other cards of this run lie on,
 * `mates` says whether they are safe. */
static void tell_volumes(const struct offload *o, bool mates, struct sl_facts *f)
{
    struct sl_os_volume *all = calloc(SL_OS_VOLUMES_MAX, sizeof *all);
    ssize_t count =
        all != NULL ? o->os->volumes(o->os->self, sl_card_fd(o->card), all, SL_OS_VOLUMES_MAX) : -1;

    if (count < 0 && !sl_unplug_applies(o)) /* PAGE-8: otherwise the user is asked */
        sl_facts_tell(
            f, SL_WHY_VOLUMES,
            _("cannot check whether the card has more partitions: is it still inserted?"));
    for (ssize_t i = 0; i < count; i++) {
        const struct sl_os_volume *v = &all[i];
        const struct sl_offload_mate *mate = find_mate(o, v->name);
        if (v->mine || v->reserved || v->bytes < SL_CARD_ASTRAY_LEAST)
            continue;
        if (o->os->proves_nothing) /* SAFE-27 */
            sl_facts_tell(f, SL_WHY_VOLUMES,
                          _("the card has another partition (%s), which formatting would erase: "
                            "offload all partitions in one run, on Linux"),
                          sl_amount_of(v->bytes).text);
        else if (mate == NULL)
            sl_facts_tell(f, SL_WHY_VOLUMES,
                          _("the card has another partition, %s (%s), which was not read and which "
                            "formatting would erase: offload both in one run (if it is not "
                            "mounted: udisksctl mount -b /dev/%s)"),
                          v->name, sl_amount_of(v->bytes).text, v->name);
        else if (mates && !mate->done)
            sl_facts_tell(f, SL_WHY_VOLUMES,
                          _("the card has another partition, '%s', which is not safe yet: the "
                            "verdict on the last line of output is for both partitions together"),
                          mate->roll);
    }
    free(all);
}

static void tell_card(const struct offload *o, struct sl_facts *f)
{
    if (o->in->copies != NULL) /* whoever asks keepers about this roll must not format for it */
        sl_facts_tell(
            f, SL_WHY_BESIDE,
            _("this roll holds only proxy clips: the card's original clips are in another roll"));
    if (!sl_unplug_applies(o)) /* PAGE-7: otherwise it is read again after it was pulled */
        tell_cache(o, f);
    sl_lists_tell(o, f);
    sl_bad_tell(o, f);
    tell_beside(o, f);
    for (size_t i = 0; i < o->skipped && i < SKIPPED_SHOWN; i++)
        sl_facts_tell(f, SL_WHY_LEFT_OUT, "%s", o->skipped_shown[i]);
    if (o->skipped > SKIPPED_SHOWN)
        sl_facts_tell(f, SL_WHY_LEFT_OUT, _("%" PRIu64 " more items were left out of the offload"),
                      o->skipped - SKIPPED_SHOWN);
    if (!o->state.whole)
        sl_facts_know(f, SL_WHY_UNFINISHED);
}

void sl_offload_card_facts(const struct offload *o, struct sl_facts *f)
{
    tell_card(o, f);
    tell_volumes(o, true, f);
}

static void tell_source(const struct offload *o, bool mates, struct sl_facts *f)
{
    if (o->unplug != NULL) {
        sl_unplug_tell_card(o->unplug, f);
        return;
    }
    tell_card(o, f);
    tell_volumes(o, mates, f);
}

/* ---- what is true, and no hindrance ---- */

/* The wrong card in the reader, or another's tape: two cards go by one name, or one by two. */
static void remark_others(const struct offload *o, struct sl_facts *f)
{
    unsigned others = 0;

    if (o->other_name[0] != '\0')
        sl_facts_tell(f, SL_REMARK,
                      _("an offload of this card was also started here as '%s', and is not safe "
                        "yet: check the name on the card's label"),
                      o->other_name);
    else if (o->earlier != NULL && o->earlier->other_name[0] != '\0')
        sl_facts_tell(f, SL_REMARK,
                      _("files on this card were offloaded before as '%s': check the name on the "
                        "card's label"),
                      o->earlier->other_name);
    if (o->earlier != NULL && o->earlier->name_is_taken)
        sl_facts_tell(f, SL_REMARK,
                      _("an earlier roll is also called '%s': check the name on the card's label"),
                      o->in->roll);
    if (sl_state_strangers(o->in->home, o->in->vault, o->in->roll, &o->state.roll, NULL, &others,
                           NULL) == SL_OK &&
        others > 0)
        sl_facts_tell(f, SL_REMARK,
                      _("another card was offloaded here as '%s', and is not safe yet: check the "
                        "name on this card's label"),
                      o->in->roll);
}

static void remark_rest(const struct offload *o, struct sl_facts *f)
{
    const char *read = o->card != NULL ? sl_card_remark(o->card) : NULL;
    struct timespec now = { 0 };

    if (read != NULL)
        sl_facts_tell(f, SL_REMARK, "%s", read);
    if (o->os->clock(o->os->self, &now) == 0 && now.tv_sec < CLOCK_EARLIEST_S)
        sl_facts_tell(f, SL_REMARK,
                      _("this machine's clock shows a date before 2024, so the time recorded for "
                        "this offload is wrong: set the clock before the next card"));
    if (o->identity.totals.fillers > 0)
        sl_facts_tell(f, SL_REMARK,
                      _("footage can still be recovered from this card, because overwriting it was "
                        "interrupted: to finish, run the same offload with --clear; formatting it "
                        "in the camera first only hides the footage"));
    if (o->systems_came)
        sl_facts_tell(f, SL_REMARK,
                      _("macOS or Windows added or changed its own system files on the card after "
                        "this roll was started; these changes are not in the roll"));
    if (o->links > 0)
        sl_facts_tell(f, SL_REMARK,
                      _("symbolic links (such as '%s') that were not copied, because what they "
                        "point to is in the roll: %" PRIu64),
                      o->first_link, o->links);
    if (o->of_system > 0)
        sl_facts_tell(f, SL_REMARK,
                      N_("%" PRIu64 " operating system file or folder on the card was skipped, "
                         "because you have no permission to read it: %s",
                         "%" PRIu64 " operating system files or folders on the card were skipped, "
                         "because you have no permission to read them: %s",
                         o->of_system),
                      o->of_system, o->of_system_shown);
}

/* The user's own files: no camera wrote them, and nobody formats their disk. */
static bool is_folder(const struct offload *o)
{
    return o->in->given != NULL || (o->unplug != NULL && o->unplug->folder) ||
           (o->in->own && strcmp(o->maker.id, "unknown") == 0);
}

static struct sl_unplugged judge(const struct offload *o, struct sl_facts *f, struct sl_verdict *v)
{
    for (unsigned i = 0; i < o->maker.remark_count; i++)
        sl_facts_tell(f, SL_REMARK_ON_CARD, "%s", o->maker.remarks[i]);
    f->source = is_folder(o) ? SL_SOURCE_FOLDER : SL_SOURCE_CARD;
    const struct sl_unplugged unplugged = sl_verdict_judge(f, v);
    v->kept = is_folder(o); /* an offload tells this also while something is missing */
    return unplugged;
}

/* ---- who asks ---- */

/* The flags that hold if all that the user declared is true. */
static uint32_t declared_conditions(const struct offload *o)
{
    struct sl_facts f = { .guided = o->unplug != NULL, .proves_nothing = o->os->proves_nothing };

    tell_source(o, true, &f);
    if (o->in->mate_count > 0) /* only this run knows both, and can say the order for the card */
        sl_facts_know(&f, SL_WHY_VOLUMES);
    return sl_verdict_word(&f);
}

/* PAGE-10 */
uint32_t sl_offload_conditions(const struct offload *o)
{
    return declared_conditions(o) & ~(o->unplug != NULL ? SL_VERDICT_DECLARABLE : 0u);
}

static void note_unplugged(const struct offload *o, struct sl_qualification *ret)
{
    struct sl_facts f = { 0 };

    tell_keepers(o, &f);
    ret->flags |= SL_QUALIFIED_UNPLUGGED;
    ret->declared_flags = declared_conditions(o) & SL_VERDICT_DECLARABLE;
    ret->read_back = sl_verdict_proved(&f);
    ret->pulled_disks = sl_verdict_pulled_disks(&f, ret->read_back);
    for (size_t i = 0; i < o->seat_count; i++)
        ret->on_card |= f.keepers[i].tie == SL_DISK_ON_CARD ? 1u << i : 0;
}

/* A check cannot see the card, and counts the keepers on its disk as one disk more. That hides the
 * condition only where the others are enough to restore from; with fewer, a check finds it too. */
static uint32_t declared_apart(const struct offload *o)
{
    uint32_t seats = 0;
    unsigned others = 0;

    for (size_t i = 0; i < o->seat_count; i++) {
        const enum sl_disk_tie tie = standing_of(o, &o->seats[i]).tie;
        seats |= tie == SL_DISK_BY_WORD ? 1u << i : 0;
        others += tie == SL_DISK_APART ? 1 : 0;
    }
    return others >= o->in->vault->need ? seats : 0;
}

bool sl_offload_qualification(const struct offload *o, struct sl_qualification *ret)
{
    const bool looks_like_proxies =
        sl_name_is_of_proxies(o->in->roll) && (sl_offload_conditions(o) & SL_VERDICT_NOTHING) == 0;

    *ret = (struct sl_qualification){ 0 };
    ret->flags = o->in->copies != NULL ? SL_QUALIFIED_PROXIES
                 : is_folder(o)        ? SL_QUALIFIED_FOLDER
                                       : SL_QUALIFIED_CARD;
    ret->flags |= o->lists.deleted > 0 ? SL_QUALIFIED_DELETED : 0;
    ret->declared_apart = declared_apart(o);
    if (o->unplug != NULL)
        note_unplugged(o, ret);
    return ret->flags != SL_QUALIFIED_CARD || ret->declared_apart != 0 || looks_like_proxies;
}

uint32_t sl_offload_proved(const struct offload *o)
{
    struct sl_facts f = { 0 };

    tell_keepers(o, &f);
    return sl_verdict_proved(&f);
}

bool sl_offload_has_too_few(const struct offload *o)
{
    struct sl_facts f = { 0 };
    struct sl_verdict v = { 0 };

    tell_keepers(o, &f);
    (void)sl_verdict_judge(&f, &v);
    for (unsigned i = 0; i < v.reason_count; i++)
        if (strcmp(v.reason_kinds[i], "too-few") == 0)
            return true;
    return false;
}

struct sl_proved_roll sl_offload_proofs(const struct offload *o)
{
    struct sl_proved_roll ret = { 0 };
    struct sl_facts f = { 0 };

    tell_keepers(o, &f);
    uint32_t proved = sl_verdict_proved(&f);
    for (size_t i = 0; i < o->seat_count; i++) {
        const struct sl_standing *k = &f.keepers[i];
        const uint32_t bit = 1u << o->seats[i].lane.place;
        if (k->tie == SL_DISK_ON_CARD)
            ret.on_card |= bit;
        else if (o->unplug != NULL) /* the ledger cannot record an "if" */
            continue;
        else if ((proved >> i & 1) != 0)
            ret.all |= bit;
        else if (k->sent == SL_HELD_PROVED && k->earlier == SL_HELD_PROVED)
            ret.all_but |= bit;
    }
    return ret;
}

static struct sl_unplugged judge_with(const struct offload *o, bool mates, struct sl_verdict *v)
{
    struct sl_facts f = { 0 };

    tell_keepers(o, &f);
    tell_source(o, mates, &f);
    if (o->in->doubt != NULL && o->in->doubt[0] != '\0')
        sl_facts_tell(&f, SL_WHY_LOCKER, "%s", o->in->doubt);
    if (o->in->key_in_memory)
        sl_facts_know(&f, SL_WHY_KEY_IN_MEMORY);
    if (o->in->exposed)
        sl_facts_tell(
            &f, SL_REMARK,
            _("this card is encrypted to locker '%s', whose key may be stolen: for the next cards, "
              "ask the administrator for a kit in which that key is replaced"),
            o->in->vault->lockers[o->in->locker].alias);
    sl_reports_tell(o, &f);
    remark_others(o, &f);
    remark_rest(o, &f);
    return judge(o, &f, v);
}

struct sl_unplugged sl_offload_judge(const struct offload *o, struct sl_verdict *v)
{
    if (o->in->together != NULL) {
        *o->in->together = *v;
        (void)judge_with(o, false, o->in->together);
    }
    return judge_with(o, true, v);
}

void sl_offload_judge_nothing(const struct offload *o, uint64_t bytes_each, struct sl_verdict *v)
{
    struct sl_facts f = { 0 };

    tell_keepers(o, &f);
    f.speaker = SL_SPEAKER_LOOKED;
    f.bytes_each = bytes_each;
    f.at_most = sl_refer_may(o);
    for (size_t i = 0; i < f.keeper_count; i++)
        f.keepers[i].sent = SL_HELD_UNHEARD; /* nothing was */
    if (f.at_most)
        sl_facts_tell(&f, SL_REMARK,
                      _("files that are already in earlier rolls will not be sent again, so the "
                        "amount to send may be smaller than shown; their size is known only after "
                        "the card has been read"));
    (void)judge(o, &f, v);
}

void sl_offload_see_room(const struct offload *o, struct sl_err *err)
{
    SL_AUTO_FD dir = { o->os, -1 };
    struct sl_os_space space = { 0 };

    if (err == NULL || err->kind[0] != '\0' ||
        sl_home_folder(o->in->home, o->in->vault, "spool", &dir.fd, NULL) != SL_OK)
        return;
    if (o->os->space(o->os->self, dir.fd, &space) == 0 && space.free_bytes < SL_SPOOL_ROOM)
        (void)sl_fail_kind(err, err->rc, "disk-full");
}
