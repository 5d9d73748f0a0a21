/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * A simulated desk for guided offloads: a machine that behaves like a browser (it syncs nothing,
 * bypasses no cache and identifies no disk), and a user who ejects and pulls what the steps ask
 * for. Each simulated file system belongs to a device, and pulling a device takes all of them.
 */
#pragma once

#include "api/reuse.h"
#include "api/simulator_hidden_data.h"
#include "fake/browser.h"
#include "fake/machine.h"
#include "fake/plain_secrets.h"
#include "fake/windows.h"

#define KEEPERS 4u
#define STEPS   (SL_UNPLUG_EJECT + 1)

#ifndef NEED
#define NEED 2u
#endif

enum { CARD = KEEPERS, HOME, READER, BACK, PROC, DISKS };

static const char *const PATHS[DISKS] = { "/keepers/1", "/keepers/2", "/keepers/3",
                                          "/keepers/4", "/card",      "/on-set",
                                          "/abroad",    "/back",      "/proc/self" };

static struct desk {
    struct machine m;
    struct world w;
    struct sl_verdict v;
    struct sl_unplugged unplugged;
    struct sl_checked checked;
    struct disk founded[DISKS];
    struct user {
        unsigned device[CARD + 1]; /* of each keeper and of the card */
        uint32_t built_in;         /* keepers that the user cannot pull */
        uint32_t stays_out;        /* keepers that the user does not plug in again */
        uint32_t pretends;         /* bit i: says "yes" to step i twice, does nothing, then "no" */
        uint32_t refuses;          /* bit i: says "no" to step i */
        bool folder;
        uint32_t local_at; /* bit i: says at step i that the source is on this computer */
        bool says_nothing; /* ejects one volume, which is reported as gone, and pulls it later */
        unsigned denies;   /* how often the claim is refused */
        unsigned stops_at, dies_at;       /* number of the question, from 1; 0: never */
        void (*returning)(unsigned disk); /* just before a keeper or the card is plugged in */
        const char *card_at;              /* the card's new path */
    } user;
    unsigned asked, asked_for[SL_UNPLUG_CLAIM + 1], asked_again;
    uint64_t read_back[CARD + 1]; /* bytes read since the disk last returned */
    bool was_busy;                /* something was open on a disk that the user had to eject */
    unsigned ejected, polls_out;  /* the keeper that is only ejected, from 1; polls since then */
    bool windows;                 /* Windows takes the place of the browser */
} desk;

/* ---- the machine ---- */

static inline ssize_t desk_write(void *self, int fd, const void *from, size_t count)
{
    struct iovec all = { (void *)(uintptr_t)from, count };
    struct machine_file *f = machine_file(self, fd);
    const ssize_t done = machine_pwritev(self, fd, &all, 1, f->at);

    f->at += done > 0 ? done : 0;
    return done;
}

static inline int desk_no_forget(void *, int, off_t, size_t)
{
    errno = ENOSYS;
    return -1;
}

static inline ssize_t desk_no_volumes(void *, int, struct sl_os_volume *, size_t)
{
    errno = ENOSYS;
    return -1;
}

static inline ssize_t desk_count_read(struct machine *m, const struct machine_file *f, off_t,
                                      size_t got)
{
    if (f->disk - m->disks <= CARD)
        desk.read_back[f->disk - m->disks] += got;
    return -1;
}

/* Makes the machine behave like a browser (or Windows), or like Linux. */
static inline void desk_system(bool browser)
{
    desk.m.os.drop_cache = browser ? desk_no_forget : machine_forget;
    if (desk.windows)
        windows_boot(&desk.m, browser);
    else
        browser_boot(&desk.m, browser);
    desk.m.os.volumes = browser ? desk_no_volumes : machine_volumes;
    for (unsigned i = 0; i <= CARD; i++) {
        struct disk *d = &desk.m.disks[i];
        d->sticky = d->hollow = browser && !desk.windows;
        (void)snprintf(d->device, sizeof d->device, "sd%c", 'a' + (char)desk.user.device[i]);
        if (browser)
            d->device[0] = '\0';
    }
}

static inline void desk_card(uint64_t seed, size_t bytes)
{
    struct disk *card = &desk.m.disks[CARD];
    const struct disk was = *card;

    disk_clear(card);
    disk_new(card, PATHS[CARD], was.device);
    disk_add(&card->nodes[0], "CLIP", disk_node_new(card, true, 0755));
    disk_file(card, "CLIP", "a.bin", seed, bytes);
    disk_file(card, "", "b", 2, 800);
    disk_sync_all(card);
    card->sticky = was.sticky;
}

/* Changes one bit of a file on the medium. */
static inline void desk_flip(struct disk_node *n, size_t at)
{
    disk_bytes_flip(&n->kept, at);
    disk_bytes_set(&n->medium, n->kept);
    disk_bytes_set(&n->seen, n->kept);
}

/* The newest file of this size that has reached the medium, or NULL. */
static inline struct disk_node *desk_object(unsigned keeper, size_t bytes)
{
    struct disk *d = &desk.m.disks[keeper];

    for (unsigned i = d->count; i > desk.founded[keeper].count; i--)
        if (d->nodes[i - 1].kept != NULL && d->nodes[i - 1].kept->len == bytes)
            return &d->nodes[i - 1];
    return NULL;
}

/* The number of shards that were ever written to a disk since the setup. */
static inline unsigned desk_shards(unsigned keeper)
{
    const struct disk *d = &desk.m.disks[keeper];
    unsigned count = 0;

    for (unsigned i = desk.founded[keeper].count; i < d->count; i++)
        count += !d->nodes[i].folder && d->nodes[i].seen->len == SL_SHARD_BYTES ? 1 : 0;
    return count;
}

/* ---- the user ---- */

static inline void desk_pull(unsigned disk)
{
    for (unsigned i = 0; i <= CARD; i++) {
        struct disk *d = &desk.m.disks[i];
        const bool hollow = d->hollow;
        if (desk.user.device[i] != desk.user.device[disk] || d->away)
            continue;
        for (unsigned fd = 0; fd < MACHINE_FILES; fd++)
            desk.was_busy |= desk.m.files[fd].disk == d;
        d->hollow = false; /* ejecting writes everything */
        disk_sync_all(d);
        disk_cut(d, 0);
        d->hollow = hollow;
        d->away = true;
    }
}

static inline void desk_plug(unsigned disk)
{
    for (unsigned i = 0; i <= CARD; i++) {
        if (desk.user.device[i] != desk.user.device[disk] || !desk.m.disks[i].away)
            continue;
        if (desk.user.returning != NULL)
            desk.user.returning(i);
        desk.m.disks[i].away = false;
        desk.read_back[i] = 0;
    }
}

/* Other partitions of its device stay mounted. */
static inline void desk_eject(unsigned disk)
{
    const unsigned device = desk.user.device[disk];

    desk.user.device[disk] = UINT32_MAX;
    desk_pull(disk);
    desk.user.device[disk] = device;
}

/* The user pulls an ejected disk out after a while, and plugs it in again 1.5 seconds later. */
static inline void desk_sleep_ms(void *self, unsigned ms)
{
    machine_sleep_ms(self, ms);
    if (desk.ejected == 0)
        return;
    if (++desk.polls_out == 25)
        desk_pull(desk.ejected - 1);
    if (desk.polls_out == 31 && (desk.user.stays_out >> (desk.ejected - 1) & 1) == 0)
        desk_plug(desk.ejected - 1);
    if (desk.polls_out == 31)
        desk.ejected = 0;
}

/* The steps of a user who gives no answer until the claim. Returns false for any other step. */
static inline bool desk_act_silently(const struct sl_unplug_request *r, enum sl_unplug_reply *ret)
{
    switch (r->step) {
    case SL_UNPLUG_PULL_CARD:
        desk_eject(CARD);
        *ret = SL_UNPLUG_GONE;
        return true;
    case SL_UNPLUG_PULL_DISK:
        for (size_t i = 0; i < r->keeper_count && *ret != SL_UNPLUG_GONE; i++) {
            const unsigned k = (unsigned)(r->keepers[i][1] - '1');
            if ((desk.user.built_in >> k & 1) != 0)
                continue;
            desk_eject(k);
            desk.ejected = k + 1;
            desk.polls_out = 0;
            *ret = SL_UNPLUG_GONE;
        }
        return true;
    case SL_UNPLUG_RETURN_DISK: *ret = SL_UNPLUG_YES; return desk.ejected != 0;
    case SL_UNPLUG_CLAIM:
        if (desk.user.local_at == 0)
            desk_pull(CARD);
        *ret = desk.asked_for[r->step] > desk.user.denies ? SL_UNPLUG_YES : SL_UNPLUG_NO;
        return true;
    default: return false;
    }
}

/* Does the step, and returns false if the user cannot. */
static inline bool desk_act(const struct sl_unplug_request *r)
{
    bool done = r->keeper_count == 0 || r->step == SL_UNPLUG_BEGIN;

    if (r->step == SL_UNPLUG_PULL_CARD)
        desk_pull(CARD);
    if (r->step == SL_UNPLUG_RETURN_CARD)
        desk_plug(CARD);
    for (size_t i = r->keeper_count; i > 0; i--) { /* not in the order of the request */
        const unsigned k = (unsigned)(r->keepers[i - 1][1] - '1');
        const bool pulls = r->step == SL_UNPLUG_EJECT || (r->step == SL_UNPLUG_PULL_DISK && !done);
        const bool plugs = r->step == SL_UNPLUG_RETURN_DISK || r->step == SL_UNPLUG_CONNECT;
        if (pulls && (desk.user.built_in >> k & 1) == 0) {
            desk_pull(k);
            done = true;
        } else if (plugs && (desk.user.stays_out >> k & 1) == 0) {
            desk_plug(k);
            done = true;
        }
    }
    return done;
}

static inline sl_rc desk_answer(void *, const struct sl_unplug_request *r,
                                struct sl_unplug_answer *ret, struct sl_err *)
{
    const struct user *u = &desk.user;
    const unsigned times = ++desk.asked_for[r->step];

    desk.asked_again += r->again ? 1 : 0;
    desk.m.dead |= ++desk.asked == u->dies_at;
    *ret = (struct sl_unplug_answer){ .reply = SL_UNPLUG_NO };
    if (desk.m.dead || desk.asked == u->stops_at)
        ret->reply = SL_UNPLUG_STOP;
    else if ((u->local_at >> r->step & 1) != 0)
        ret->reply = SL_UNPLUG_LOCAL;
    else if (r->step == SL_UNPLUG_SOURCE && u->folder)
        ret->reply = SL_UNPLUG_FOLDER;
    else if ((u->pretends >> r->step & 1) != 0)
        ret->reply = times <= 2 ? SL_UNPLUG_YES : SL_UNPLUG_NO;
    else if ((u->refuses >> r->step & 1) != 0 || times > (u->says_nothing ? 6 : 3) * KEEPERS)
        ret->reply = r->step == SL_UNPLUG_CLAIM ? SL_UNPLUG_STOP : SL_UNPLUG_NO;
    else if (!u->says_nothing || !desk_act_silently(r, &ret->reply))
        ret->reply = desk_act(r) ? SL_UNPLUG_YES : SL_UNPLUG_NO;
    if (r->step == SL_UNPLUG_RETURN_CARD && u->card_at != NULL)
        (void)snprintf(ret->card, sizeof ret->card, "%s", u->card_at);
    return SL_OK;
}

/* ---- commands ---- */

static inline void desk_plug_all(void)
{
    machine_boot(&desk.m, false);
    desk.ejected = 0;
    for (unsigned i = 0; i < DISKS; i++)
        desk.m.disks[i].away = false;
}

static inline sl_rc desk_offload(const char *roll)
{
    struct sl_offload job = world_offload_job(&desk.w);

    job.unplug = desk_answer;
    job.unplugged = &desk.unplugged;
    desk.asked = desk.asked_again = 0;
    memset(desk.asked_for, 0, sizeof desk.asked_for);
    memset(desk.read_back, 0, sizeof desk.read_back);
    const struct sl_queued card = { desk.m.disks[CARD].path, roll };
    const sl_rc rc = world_offload_from(&desk.w, &desk.m.os, &job, card, &desk.v);
    CHECK(!desk.v.safe || (desk.unplugged.card && desk.v.declared_disks > 0)); /* PAGE-1 */
    return rc;
}

/* `check`, or with `recall` `status ROLL`, in the administrator's home. */
static inline sl_rc desk_check(const char *roll, bool browser, bool recall)
{
    desk_plug_all();
    desk_system(browser);
    desk.checked = (struct sl_checked){ 0 };
    const sl_rc rc = again_check_on(&desk.w, &desk.m.os, roll, recall, &desk.checked);
    desk.v = desk.checked.verdict;
    desk.unplugged = desk.checked.unplugged;
    desk_system(true);
    return rc;
}

static inline bool desk_restores(const char *roll)
{
    struct disk *back = &desk.m.disks[BACK];

    disk_clear(back);
    disk_new(back, PATHS[BACK], "back");
    return world_restore(&desk.w, &desk.m.os, roll, "back", NULL) == SL_OK &&
           hunt_same_card(back, &desk.m.disks[CARD]);
}

static inline bool desk_has_reason(const char *kind)
{
    for (unsigned i = 0; i < desk.v.reason_count; i++)
        if (strcmp(desk.v.reason_kinds[i], kind) == 0)
            return true;
    printf("# no reason '%s': %s\n", kind, desk.w.err.text);
    for (unsigned i = 0; i < desk.v.reason_count; i++)
        printf("#   %s: %s\n", desk.v.reason_kinds[i], desk.v.reasons[i]);
    return false;
}

/* ---- setting up ---- */

/* Each keeper has its own device= label, which must never overrule what a guided offload saw. */
static inline void desk_found(void)
{
    static const char *const lockers[] = { "camera" };
    struct sl_kit_made made;

    machine_start(&desk.m, check_seed(52));
    desk.m.os.write = desk_write;
    desk.m.os.sleep_ms = desk_sleep_ms;
    windows_boot(&desk.m, desk.windows);
    for (unsigned i = 0; i < DISKS; i++)
        (void)machine_disk(&desk.m, PATHS[i], PATHS[i]);
    desk.w = (struct world){ .keepers = KEEPERS, .need = NEED };
    CHECK_EQ(world_found_only_key(&desk.w, &desk.m.os), SL_OK);
    CHECK_EQ(world_home(&desk.w, &desk.m.os, SL_KEY_FOLDER_ABROAD, "abroad/spare-key"), SL_OK);
    struct sl *sl = world_start(&desk.w, &desk.m.os);
    const struct sl_kit_make job = { .at = world_at(&desk.w, "abroad"),
                                     .lockers = lockers,
                                     .locker_count = 1,
                                     .out = "/on-set/on-set.kit",
                                     .new_from.fd = -1,
                                     .new_no_passphrase = true };
    CHECK_EQ(world_finish(&desk.w, sl, sl_kit_make(sl, &job, &made, &desk.w.err)), SL_OK);
    for (unsigned i = 0; i < KEEPERS; i++) { /* Each world would otherwise write 16 MiB a disk. */
        struct disk *d = &desk.m.disks[i];
        disk_file(d, d->nodes[0].names.at[0].text, "RESERVE", 0, 8);
    }
    for (unsigned i = 0; i < DISKS; i++) {
        disk_sync_all(&desk.m.disks[i]);
        disk_copy(&desk.founded[i], &desk.m.disks[i]);
    }
}

/* The new production, a small card, and a user who does everything right. */
static inline void desk_reset(void)
{
    machine_boot(&desk.m, false);
    for (unsigned i = 0; i < DISKS; i++)
        disk_copy(&desk.m.disks[i], &desk.founded[i]);
    desk.w = (struct world){
        .keepers = KEEPERS, .need = NEED, .home = "on-set/state", .kit = "on-set/on-set.kit"
    };
    desk.user = (struct user){ .device = { 0, 1, 2, 3, 4 } };
    desk.was_busy = false;
    desk.ejected = 0;
    windows = (struct windows){ .self_blocked = windows.self_blocked };
    desk.m.jump_ns = 0;
    desk.m.trouble = NULL;
    desk.m.reads = desk_count_read;
    desk_card(1, 70000);
    desk_system(true);
}

static inline void desk_end(void)
{
    for (unsigned i = 0; i < DISKS; i++)
        disk_clear(&desk.founded[i]);
    machine_end(&desk.m);
}
