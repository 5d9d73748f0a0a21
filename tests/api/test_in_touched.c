/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Between two runs of one offload the card was elsewhere: in another time zone, in a Mac, in
 * Windows. It is the same card, the roll goes on, and what is recorded of it fits together.
 */
#include <dirent.h>

#include "api/reasons.h"
#include "card/card.h"
#include "crypto/aead.h"
#include "fake/world.h"
#include "home/state.h"
#include "open_production/open.h"
#include "production/production.h"
#include "reuse.h"
#include "transfer/spool.h"

#define NOON INT64_C(1781092800) /* 2026-06-10, 12:00 UTC */

static const char *const ITEMS[] = { "card/CLIP/C0001.MXF", "card/CLIP/C0002.MXF", "card/CLIP",
                                     "card" };

static void set_time(const struct world *w, const char *name, int64_t seconds)
{
    const struct timespec times[2] = { { 1, 0 }, { (time_t)seconds, 0 } };

    world_must(utimensat(AT_FDCWD, world_path(w, name), times, 0) == 0, name);
}

static void set_all(const struct world *w, int64_t seconds)
{
    for (size_t i = 0; i < sizeof ITEMS / sizeof *ITEMS; i++)
        set_time(w, ITEMS[i], seconds);
}

/* "was" keeps the card as it is when the roll begins. */
static void card_of(struct world *w, size_t bytes)
{
    world_new(w, 3, 2);
    world_file(w, ITEMS[0], 1, bytes);
    world_file(w, ITEMS[1], 2, bytes);
    set_all(w, NOON);
    world_copy(world_path(w, "card"), world_path(w, "was"));
}

/* ---- where it was ---- */

static void nowhere(struct world *w)
{
    (void)w;
}

static void in_tehran(struct world *w)
{
    set_all(w, NOON - 12600);
}

static void in_a_mac(struct world *w)
{
    world_file(w, "card/.Spotlight-V100/Store-V2/store.db", 3, 5000);
    world_file(w, "card/.fseventsd/fseventsd-uuid", 4, 36);
    world_file(w, "card/CLIP/.DS_Store", 5, 6148);
    world_file(w, "card/CLIP/._C0001.MXF", 6, 4096);
    world_folder(w, "card/.Trashes");
}

static void abroad_in_windows(struct world *w)
{
    in_tehran(w);
    world_file(w, "card/System Volume Information/WPSettings.dat", 7, 12);
}

static void (*const VISITS[])(struct world *w) = { nowhere, in_tehran, in_a_mac,
                                                   abroad_in_windows };
#define VISIT_COUNT (sizeof VISITS / sizeof *VISITS)

static size_t rolls(struct world *w)
{
    struct sl_status s;
    size_t count = 0;

    CHECK_EQ(world_status(w, NULL, &s), SL_OK);
    count = s.roll_count;
    return count;
}

static void goes_on(struct world *w, bool systems_came)
{
    struct sl_verdict v;

    again_offload(w, "A001", &v);
    CHECK(v.resumed_bytes > 0);
    if (systems_came)
        CHECK(
            world_said(w, "changed its own system files on the card after this roll was started"));
    CHECK_EQ(rolls(w), 1);
    again_comes_back(w, "camera/A001", "was");
}

static void offload__that_waits_for_a_keeper_goes_on(void)
{
    for (size_t i = 0; i < VISIT_COUNT; i++) {
        struct world w;

        card_of(&w, 300000);
        world_hide(&w, 1, true);
        CHECK_EQ(world_offload(&w, NULL, "A001", NULL), SL_E_UNSAFE);
        world_hide(&w, 1, false);
        VISITS[i](&w);
        goes_on(&w, i >= 2);
        world_end(&w);
    }
}

/* ---- with another driver ---- */

static int served_space(void *self, int fd, struct sl_os_space *ret)
{
    int rc = world_os_space(self, fd, ret);

    if (strstr(world_os_path(fd), "/card") != NULL)
        ret->fuse = ret->has_lower_cache = true;
    return rc;
}

static int keeps_all(void *self, int fd, off_t at, size_t count)
{
    return strstr(world_os_path(fd), "/card") != NULL ? 1 : world_os_forget(self, fd, at, count);
}

static int its_disk(void *self, int fd, char ret[SL_OS_DISK_TEXT])
{
    bool card = strstr(world_os_path(fd), "/card") != NULL;

    (void)self;
    (void)snprintf(ret, SL_OS_DISK_TEXT, "%s", card ? "sdx" : "sda");
    return 0;
}

static int no_disk(void *self, int fd, char ret[SL_OS_DISK_TEXT])
{
    (void)self;
    (void)fd;
    ret[0] = '\0';
    return 0;
}

/* Nobody but root empties what exfat-fuse has read; with the kernel's driver, which tells fractions
 * of seconds and minds time zones, the same offload needs to send nothing. */
static void offload__is_safe_once_the_kernel_mounts_the_card(void)
{
    struct world w;
    struct sl_verdict v;

    card_of(&w, 300000);
    for (int phone = 1; phone >= 0; phone--) {
        struct world_os filling = { 0 };
        const struct sl_os *served = world_os_start(&filling);
        filling.fault.os.drop_cache = keeps_all;
        filling.fault.os.space = served_space;
        filling.fault.os.disk_names = phone ? no_disk : its_disk;
        CHECK_EQ(world_offload(&w, served, "A001", &v), SL_E_UNSAFE);
        CHECK(has_reason(&v, "memory", phone ? "card reader" : "udisksctl mount"));
    }
    for (size_t i = 0; i < 2; i++) {
        const struct timespec times[2] = { { 1, 0 }, { NOON + 7200, 340000000 } };
        world_must(utimensat(AT_FDCWD, world_path(&w, ITEMS[i]), times, 0) == 0, ITEMS[i]);
    }
    goes_on(&w, false);
    world_end(&w);
}

/* ---- begun by release 0.1 ---- */

static void put_number(struct sl_buf *to, uint64_t n)
{
    uint8_t le[8];

    for (unsigned i = 0; i < 8; i++)
        le[i] = (uint8_t)(n >> (8 * i));
    CHECK_EQ(sl_buf_put(to, (struct sl_view){ le, sizeof le }, NULL), SL_OK);
}

static void put_item(const struct world *w, const char *path, const char *shown, struct sl_buf *to)
{
    static uint8_t bytes[400000];
    uint8_t hash[SL_SHA256_BYTES] = { 0 };
    struct stat st;

    world_must(stat(world_path(w, path), &st) == 0, path);
    bool file = S_ISREG(st.st_mode);
    put_number(to, file ? SL_CARD_FILE : SL_CARD_FOLDER);
    put_number(to, strlen(shown));
    CHECK_EQ(sl_buf_put(to, (struct sl_view){ (const uint8_t *)shown, strlen(shown) }, NULL),
             SL_OK);
    put_number(to, file ? (uint64_t)st.st_size : 0);
    put_number(to, (uint64_t)st.st_mtim.tv_sec);
    put_number(to, (uint64_t)st.st_mtim.tv_nsec);
    if (file) {
        FILE *f = fopen(world_path(w, path), "re");
        world_must(f != NULL && fread(bytes, 1, sizeof bytes, f) == (size_t)st.st_size, path);
        world_must(fclose(f) == 0, path);
        sl_sha256_of((struct sl_view){ bytes, (size_t)st.st_size }, hash);
    }
    CHECK_EQ(sl_buf_put(to, (struct sl_view){ hash, sizeof hash }, NULL), SL_OK);
}

/* What that release took of all that it had read: everything there, with every time. */
static void old_digest(const struct world *w, uint8_t ret[SL_SHA256_BYTES])
{
    SL_AUTO_CLEAR(buf) all = sl_buf_upto(4096);
    uint8_t end[8 + SL_SHA256_BYTES] = { 0 }, read[SL_SHA256_BYTES];

    put_item(w, "card", ".", &all);
    put_item(w, "card/CLIP", "CLIP", &all);
    put_item(w, ITEMS[0], "CLIP/C0001.MXF", &all);
    put_item(w, ITEMS[1], "CLIP/C0002.MXF", &all);
    sl_sha256_of(sl_buf_view(&all), read);
    const struct sl_view pieces[] = { { read, sizeof read }, { end, sizeof end } };
    sl_sha256_of_pieces(pieces, 2, ret);
}

/* What waits in the spool, as that release listed it beside the state: sealed under the card. */
static uint64_t age_owed(struct world *w, const struct sl_production *o, const uint8_t *card)
{
    static const uint8_t nonce[SL_AEAD_NONCE_BYTES];
    static struct sl_object names[64];
    uint8_t info[18 + 32] = "safelight/1 state", key[SL_AEAD_KEY_BYTES],
                      list[64 * SL_LEGACY_SPOOL_ITEM_BYTES];
    uint8_t file[8 + 32 + sizeof list + SL_AEAD_TAG_BYTES] = "SLSTATE1";
    const struct sl_id *keeper = &o->vault->keepers[0].id;
    SL_AUTO_FREE(spool) *spool = NULL;
    SL_AUTO_FREE(aead) *seal = NULL;
    size_t count = 0;

    CHECK_EQ(sl_spool_open(o->home, o->vault, &spool, NULL), SL_OK);
    CHECK_EQ(sl_spool_list_names(spool, keeper, false, NULL, names, 64, &count, NULL), SL_OK);
    CHECK(count > 0 && count < 64);
    for (size_t i = 0; i < count; i++) {
        uint8_t *one = list + i * SL_LEGACY_SPOOL_ITEM_BYTES;
        memcpy(one, keeper->bytes, SL_ID_BYTES);
        one[SL_ID_BYTES] = (uint8_t)names[i].kind;
        memcpy(one + SL_ID_BYTES + 1, names[i].name, SL_NAME_BYTES);
    }
    size_t len = count * SL_LEGACY_SPOOL_ITEM_BYTES;
    sl_hkdf_sha256(sl_secret_expose(o->vault->state_key.bytes),
                   (struct sl_view){ card, SL_SHA256_BYTES }, (struct sl_view){ info, sizeof info },
                   key, sizeof key);
    CHECK_EQ(sl_aead_new(&seal, NULL), SL_OK);
    sl_aead_set_key(seal, key);
    sl_aead_seal(seal, nonce, (struct sl_view){ (const uint8_t *)"owed", 4 }, list, len, file + 40,
                 file + 40 + len);
    const char *folder = world_path(w, "on-set/productions/film/state");
    DIR *all = opendir(folder);
    char name[FOLDER_TEXT * 5];
    for (struct dirent *d; all != NULL && (d = readdir(all)) != NULL;) {
        const char *dot = strrchr(d->d_name, '.');
        if (dot == NULL || strcmp(dot, ".state") != 0)
            continue;
        (void)snprintf(name, sizeof name, "%s/%.*s.owed", folder, (int)(dot - d->d_name),
                       d->d_name);
        CHECK_EQ(folder_write(name, file, 40 + len + SL_AEAD_TAG_BYTES), 0);
    }
    (void)closedir(all);
    folder_remove(world_path(w, "on-set/productions/film/ledger"));
    return count;
}

/* Move the state to where that release would have it, as it would have written it. */
static void age_state(struct world *w)
{
    static struct sl_card_legacy_id formers[SL_CARD_LEGACY_IDS_MAX];
    SL_AUTO_CLEAR(production) o = { 0 };
    SL_AUTO_FREE(card) *card = NULL;
    struct sl_state_slot *place = NULL;
    struct sl_key_location at = world_at(w, "on-set");
    struct sl *sl = world_start(w, NULL);
    struct sl_state_pending_entry slips[SL_KEEPERS_MAX];
    struct sl_card_identity id;
    struct sl_roll_state state, none;
    struct sl_buf bytes = { 0 }, no_bytes = { 0 };
    enum sl_state_found found;
    size_t count = 0, former = 0, slip_count = 0, no_slips = 0;

    CHECK_EQ(sl_production_open(sl, &at, &o, NULL), SL_OK);
    CHECK_EQ(sl_card_open(sl_os_real(), world_path(w, "card"), &card, NULL), SL_OK);
    CHECK_EQ(sl_card_identify(card, NULL, &id, NULL), SL_OK);
    CHECK_EQ(sl_card_compute_legacy_ids(card, formers, &count, NULL), SL_OK);
    while (former + 1 < count && formers[former].time_shift_s != 0)
        former++;
    const struct sl_id *locker = &o.vault->lockers[0].id;
    CHECK_EQ(sl_state_acquire(o.home, o.vault, id.card, locker, "A001", &place, &found, &state,
                              &bytes, slips, &slip_count, NULL),
             SL_OK);
    CHECK(found == SL_STATE_RESUMABLE && state.complete && state.stable_digest);
    CHECK_EQ(sl_state_delete(place, NULL), SL_OK);
    sl_state_slot_free(place);
    CHECK_EQ(sl_state_acquire(o.home, o.vault, formers[former].card, locker, "A001", &place, &found,
                              &none, &no_bytes, slips + slip_count, &no_slips, NULL),
             SL_OK);
    old_digest(w, state.digest);
    state.stable_digest = false;
    state.clock_s = 0;
    memset(state.name, 0, sizeof state.name);
    state.ledger_from = state.ledger_to = 0;
    CHECK_EQ(sl_state_save(place, &state, slips, slip_count, NULL), SL_OK);
    state.legacy_spool_count = age_owed(w, &o, formers[former].card);
    CHECK_EQ(sl_state_save(place, &state, slips, slip_count, NULL), SL_OK);
    sl_state_slot_free(place);
    sl_secret_free(state.sessions);
    sl_buf_clear(&bytes);
    sl_buf_clear(&no_bytes);
    sl_end(sl);
}

/* SAFE-35: only packing lists have this roll's checksums. Without them, a run that would count its
 * disks copies the card again. */
static void goes_on_until_disks_must_be_read(struct world *w)
{
    struct sl_os without_proof = *sl_os_real();
    struct sl_verdict v;

    without_proof.cannot_bypass_cache = true;
    folder_remove(world_path(w, "on-set/productions/film/packing"));
    CHECK(world_offload(w, &without_proof, "A001", &v) == SL_E_UNSAFE && v.resumed_bytes > 0);
    CHECK_EQ(rolls(w), 1);
    CHECK(world_offload(w, NULL, "A001", &v) == SL_OK && v.resumed_bytes == 0);
    again_comes_back(w, "camera/A001~1", "was");
}

static void offload__of_release_0_1_goes_on(void)
{
    for (size_t i = 0; i < VISIT_COUNT; i++) {
        struct world w;

        card_of(&w, 300000);
        world_hide(&w, 1, true);
        CHECK_EQ(world_offload(&w, NULL, "A001", NULL), SL_E_UNSAFE);
        world_hide(&w, 1, false);
        age_state(&w);
        if (VISITS[i] == in_a_mac) { /* whose FAT driver moves no folder's time */
            VISITS[i](&w);
            set_time(&w, "card/CLIP", NOON);
            set_time(&w, "card", NOON);
        } else {
            VISITS[i](&w);
            set_time(&w, "card", i == 0 ? NOON : NOON - 12600);
        }
        if (i % 2 == 1)
            goes_on(&w, i >= 2);
        else
            goes_on_until_disks_must_be_read(&w);
        world_end(&w);
    }
}

/* ---- in the middle of the card ---- */

struct run {
    struct world *w;
    uint64_t dies_at;
    struct world_os os;
};

static void offload_and_die(void *who)
{
    struct run *r = who;
    const struct sl_os *os = world_os_start(&r->os);

    r->os.dies_at = r->dies_at;
    r->os.opening = again_short_parts; /* parts end all the time */
    (void)world_offload(r->w, os, "A001", NULL);
}

/* Until a part is an entry, and the card not at its end. */
static void kill_half_way(struct world *w)
{
    static struct run r;
    uint64_t parts = 0;

    world_freeze(w);
    r = (struct run){ .w = w };
    for (r.dies_at = 300; parts == 0 && r.dies_at < 100000; r.dies_at += 100) {
        struct sl_status s;
        world_thaw(w);
        CHECK_EQ(world_apart(offload_and_die, &r), WORLD_KILLED);
        CHECK_EQ(world_status(w, NULL, &s), SL_OK);
        parts = s.roll_count > 0 ? world_shown.rolls[0].parts : 0;
        CHECK(s.roll_count == 0 || !world_shown.rolls[0].whole);
    }
}

static void offload__killed_half_way_goes_on(void)
{
    for (size_t i = 0; i < VISIT_COUNT; i++) {
        struct world w;

        card_of(&w, 9000000);
        kill_half_way(&w);
        VISITS[i](&w);
        goes_on(&w, i >= 2);
        world_end(&w);
    }
}

/* Parts may hold some of them as they were: a roll is one card at one time. */
static void offload__begins_afresh_where_a_system_changed_its_own(void)
{
    struct world w;
    struct sl_verdict v;

    card_of(&w, 9000000);
    world_file(&w, "card/.fseventsd/fseventsd-uuid", 8, 36);
    kill_half_way(&w);
    in_a_mac(&w);
    again_offload(&w, "A001", &v);
    CHECK_EQ(v.resumed_bytes, 0);
    CHECK(world_said(&w, "an operating system changed its own files on the card"));
    again_comes_back(&w, "camera/A001~2", "card");
    world_end(&w);
}

/* ---- names ---- */

static void offload__remarks_a_card_with_two_names(void)
{
    struct world w;

    card_of(&w, 300000);
    world_hide(&w, 1, true);
    CHECK_EQ(world_offload(&w, NULL, "A001", NULL), SL_E_UNSAFE);
    world_hide(&w, 1, false);
    in_tehran(&w);
    CHECK_EQ(world_offload(&w, NULL, "A002", NULL), SL_OK);
    CHECK(world_said(&w, "this card was also started here as 'A001'"));
    CHECK(world_said(&w, "check the name on the card's label"));
    world_file(&w, "card/CLIP/C0003.MXF", 9, 5000);
    CHECK_EQ(world_offload(&w, NULL, "A001", NULL), SL_OK); /* another card, by an old name */
    CHECK(world_said(&w, "another card was offloaded here as 'A001'"));
    CHECK(!strstr(w.heard, "started here as"));
    world_end(&w);
}

/* A home that reads knows finished rolls as well. */
static void offload__remarks_names_of_finished_rolls(void)
{
    struct world w;
    struct sl_verdict v;

    card_of(&w, 1200000);
    w.home = "abroad";
    again_offload(&w, "A001", &v);
    CHECK(!strstr(w.heard, "card's label"));
    again_offload(&w, "A001", &v); /* the same card by the same name is no news */
    CHECK(!strstr(w.heard, "card's label"));
    again_offload(&w, "A002", &v);
    CHECK(world_said(&w, "files on this card were offloaded before as 'A001'"));
    CHECK(!strstr(w.heard, "is also called"));
    world_file(&w, ITEMS[0], 7, 1300000);
    world_file(&w, ITEMS[1], 8, 1300000);
    again_offload(&w, "A001", &v);
    CHECK(world_said(&w, "an earlier roll is also called 'A001'"));
    CHECK(!strstr(w.heard, "were offloaded before"));
    world_end(&w);
}

int main(void)
{
    static const struct check_case cases[] = {
        CASE(offload__that_waits_for_a_keeper_goes_on),
        CASE(offload__is_safe_once_the_kernel_mounts_the_card),
        CASE(offload__of_release_0_1_goes_on),
        CASE(offload__killed_half_way_goes_on),
        CASE(offload__begins_afresh_where_a_system_changed_its_own),
        CASE(offload__remarks_a_card_with_two_names),
        CASE(offload__remarks_names_of_finished_rolls),
    };

    return check_run(cases, sizeof cases / sizeof *cases);
}
