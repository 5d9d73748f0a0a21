/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Writes many rolls of a production, as if its kit had offloaded them. Entries are real. Each part
 * has one file, which fills its packs except for the last, where it has 3 kB. Shards have the right
 * names and lengths, and are holes. A keeper that is no folder gets a folder with its name here.
 *
 * usage: rolls KIT FIRST COUNT PARTS PACKS [linked] [old] [no-shards]
 *
 * KIT has no passphrase. Rolls are called R and their number. Each has PARTS parts of PACKS packs,
 * but its first part has at most 64. A card of 64 GB at k = 1 is "5 3824", or "240 64 old".
 *
 *   linked      all keepers share one file for each entry, and a roll's shards are hard links to a
 *               few holes, which saves millions of inodes
 *   old         every part is of version 1, as earlier releases wrote it
 *   no-shards   only the entries are written
 */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "base/os.h"
#include "format/manifest.h"
#include "format/pack_header.h"
#include "format/setup.h"
#include "home/keys.h"
#include "journal/session_writer.h"

#define FILE_BYTES 3000u
#define LINKS_MAX  1000u /* NTFS allows 1,024 names for one file */

#define MUST(call)                                                                                 \
    do {                                                                                           \
        if ((call) != SL_OK)                                                                       \
            fail(err.text);                                                                        \
    } while (false)

struct film {
    const struct sl_os *os;
    struct sl_vault *vault;
    struct sl_session_writer *session;
    unsigned long parts, packs; /* of each roll, of each later part */
    uint64_t roll_bytes;        /* in the parts so far */
    bool linked, old, no_shards;
};

static unsigned long packs_before(const struct film *f, unsigned long part)
{
    const unsigned long first =
        f->packs < SL_PART_FIRST_PACKS_MAX ? f->packs : SL_PART_FIRST_PACKS_MAX;

    return part == 0 ? 0 : first + (part - 1) * f->packs;
}

_Noreturn static void fail(const char *why)
{
    (void)fprintf(stderr, "rolls: %s\n", why);
    exit(EXIT_FAILURE);
}

struct path {
    char text[2 * SL_KEEPER_URL_MAX];
};

/* Its folders are made. */
static struct path path_of(const struct film *f, size_t place, const struct sl_object *name)
{
    static bool is_made[SL_KEEPERS_MAX][2][UINT8_MAX + 1];
    const struct sl_keeper_info *k = &f->vault->keepers[place];
    char text[SL_OBJECT_TEXT], id[SL_ID_TEXT];
    const char *top = k->url[0] == '/' ? k->url : k->alias;
    struct path path;

    sl_object_name_text(name, text);
    sl_id_text(&k->id, id);
    for (int folder = 1;
         folder <= 4 && !is_made[place][name->kind == SL_OBJECT_SHARD][name->name[0]];
         folder += 3) { /* "f", "f/f0" */
        (void)snprintf(path.text, sizeof path.text, "%s/%s/%.*s", top, id, folder, text);
        (void)mkdir(path.text, 0700);
    }
    is_made[place][name->kind == SL_OBJECT_SHARD][name->name[0]] = true;
    (void)snprintf(path.text, sizeof path.text, "%s/%s/%s", top, id, text);
    return path;
}

/* With these bytes, or as a hole where there are none. */
static void put(const struct film *f, size_t place, const struct sl_object *name, const uint8_t *at,
                size_t bytes)
{
    const struct path path = path_of(f, place, name);
    FILE *out = fopen(path.text, "wbx");

    if (out == NULL || (at != NULL && fwrite(at, 1, bytes, out) != bytes) || fflush(out) != 0 ||
        ftruncate(fileno(out), (off_t)bytes) != 0 || fclose(out) != 0)
        fail(path.text);
}

static void write_entry(struct film *f, struct sl_entry_args *in, struct sl_view care,
                        uint8_t hash[SL_SHA256_BYTES])
{
    SL_AUTO_CLEAR(buf) salted = sl_buf_upto(SL_STORED_ENTRY_BYTES);
    SL_AUTO_CLEAR(encrypted_entry) out = { 0 };
    struct sl_err err = { 0 };

    MUST(sl_stored_entry_salt_body(care, &salted, in->journal_body_hash, &err));
    in->journal_body = sl_buf_view(&salted);
    MUST(sl_session_writer_make_entry(f->session, in, &out, &err));
    memcpy(hash, out.hash, SL_SHA256_BYTES);
    for (size_t i = 0; i < out.count; i++)
        put(f, i, &out.names[i], out.copies + i * SL_STORED_ENTRY_BYTES, SL_STORED_ENTRY_BYTES);
    for (size_t i = out.count; i < f->vault->keeper_count; i++) {
        struct sl_object name;
        sl_object_derive_name(&f->session->name_key, SL_OBJECT_ENTRY, &f->vault->keepers[i].id,
                              out.number, 0, 0, &name);
        if (link(path_of(f, 0, &out.names[0]).text, path_of(f, i, &name).text) != 0)
            fail("keepers cannot share a file here");
    }
}

/* Returns the size of the part's file. */
static uint64_t write_manifest(const struct film *f, struct sl_part *part, struct sl_buf *out)
{
    SL_AUTO_FREE(manifest_writer) *writer = NULL;
    struct sl_manifest_line *line = calloc(1, sizeof *line);
    const uint64_t pack_bytes = sl_pack_content_bytes(f->vault->need);
    uint64_t size = 0;
    struct sl_err err = { 0 };

    if (line == NULL)
        fail("no memory");
    line->type = SL_MANIFEST_FILE;
    line->path_bytes = (size_t)snprintf((char *)line->path, sizeof line->path, "clip-%02lu.mov",
                                        (unsigned long)part->number);
    line->mode = 0600;
    line->pack_bytes = part->is_long ? pack_bytes : 0;
    for (size_t i = 0; i < part->pack_count; i++) {
        const struct sl_extent piece = { .pack = part->packs[0].number + i,
                                         .bytes =
                                             i + 1 < part->pack_count ? pack_bytes : FILE_BYTES };
        sl_manifest_line_add_extent(line, &piece);
        size += piece.bytes;
    }
    line->size = line->until = size;
    sl_random_bytes(line->sha256, sizeof line->sha256);
    sl_random_bytes(line->xxh128, sizeof line->xxh128);
    MUST(sl_manifest_writer_new(&writer, &err));
    MUST(sl_manifest_add_line(writer, line, &err));
    part->manifest_raw_bytes = sl_manifest_uncompressed_bytes(writer);
    MUST(sl_manifest_compress(writer, out, &err));
    part->inline_manifest = sl_buf_view(out);
    part->manifest_bytes = out->len;
    sl_sha256_of(part->inline_manifest, part->manifest_hash);
    free(line);
    return size;
}

/* The next one; `hash` is that of the entry with the part before, and becomes its own. */
static void write_part(struct film *f, struct sl_part *part, uint8_t hash[SL_SHA256_BYTES])
{
    SL_AUTO_CLEAR(buf) manifest = sl_buf_upto(SL_STORED_ENTRY_BYTES),
                       header = sl_buf_upto(SL_STORED_ENTRY_BYTES),
                       body = sl_buf_upto(SL_STORED_ENTRY_BYTES),
                       sealed = sl_buf_upto(SL_STORED_ENTRY_BYTES),
                       care = sl_buf_upto(SL_STORED_ENTRY_BYTES);
    const struct sl_locker_info *locker = &f->vault->lockers[0];
    struct sl_part_journal_body listed = { .first_pack = packs_before(f, part->number) };
    struct sl_entry_args in = { .kind = SL_ENTRY_PART };
    struct sl_age_key key = { 0 };
    struct sl_err err = { 0 };

    part->locker = locker->id;
    part->epoch = locker->epoch;
    memcpy(part->previous_part, hash, SL_SHA256_BYTES);
    part->last = part->number + 1 == f->parts;
    part->is_long = !f->old;
    part->pack_count = listed.pack_count = packs_before(f, part->number + 1) - listed.first_pack;
    MUST(sl_age_header_create_with_new_key(&locker->recipient, 1, &header, &key, &err));
    sl_secret_free(key.bytes);
    for (size_t i = 0; i < (part->is_long ? 1 : part->pack_count); i++) {
        part->packs[i].number = listed.first_pack + i;
        part->packs[i].header = sl_buf_view(&header);
        sl_random_bytes(part->packs[i].nonce, sizeof part->packs[i].nonce);
    }
    f->roll_bytes += write_manifest(f, part, &manifest);
    part->files = part->last ? f->parts : 0;
    part->bytes = part->last ? f->roll_bytes : 0;
    MUST(sl_part_write(part, &body, &err));
    MUST(sl_stored_entry_encrypt_body(sl_buf_view(&body), &locker->recipient, 1, &sealed,
                                      in.body_hash, &err));
    MUST(sl_part_journal_body_write(&listed, &care, &err));
    in.encrypted_body = sl_buf_view(&sealed);
    write_entry(f, &in, sl_buf_view(&care), hash);
}

static void write_shards(const struct film *f, size_t keeper_index)
{
    const struct sl_keeper_info *k = &f->vault->keepers[keeper_index];
    struct path hole = { "" };

    for (unsigned long pack = 0; pack < packs_before(f, f->parts); pack++) {
        struct sl_object shard;
        sl_object_derive_name(&f->session->name_key, SL_OBJECT_SHARD, &k->id, pack, k->shard, 0,
                              &shard);
        if (!f->linked || pack % LINKS_MAX == 0) {
            put(f, keeper_index, &shard, NULL, SL_SHARD_BYTES);
            hole = path_of(f, keeper_index, &shard);
        } else if (link(hole.text, path_of(f, keeper_index, &shard).text) != 0) {
            fail("shards cannot share a file here");
        }
    }
}

/* As an offload does: a session with what it began, a part, its verdict and its end. */
static void write_roll(struct film *f, const char *name)
{
    SL_AUTO_CLEAR(buf) opened = sl_buf_upto(4096), said = sl_buf_upto(4096),
                       closed = sl_buf_upto(4096);
    const struct sl_session_start_body begun = { .role = SL_ROLE_CAPTURE };
    const struct sl_session_end_body ended = { .packs = packs_before(f, f->parts) };
    struct sl_verdict_body verdict = { .flags = SL_VERDICT_ALL,
                                       .verified =
                                           (uint32_t)((UINT64_C(1) << f->vault->keeper_count) - 1),
                                       .parts = f->parts,
                                       .packs = ended.packs,
                                       .need = f->vault->need };
    struct sl_entry_args in = { .kind = SL_ENTRY_OPENED };
    struct sl_part *part = calloc(1, sizeof *part);
    uint8_t hash[SL_SHA256_BYTES];
    struct sl_err err = { 0 };

    if (part == NULL)
        fail("no memory");
    MUST(sl_session_writer_new(f->os, f->vault, &f->session, &err));
    if (f->linked) /* its slips still name all seats: these bytes are made already */
        f->session->session.slot_count = 1;
    MUST(sl_session_start_body_write(&begun, &opened, &err));
    write_entry(f, &in, sl_buf_view(&opened), hash);
    sl_id_generate(&part->roll);
    f->roll_bytes = 0;
    part->roll_name = (struct sl_view){ (const uint8_t *)name, strlen(name) };
    for (; part->number < f->parts; part->number++)
        write_part(f, part, verdict.last_part);
    verdict.roll = part->roll;
    MUST(sl_verdict_body_write(&verdict, &said, &err));
    in = (struct sl_entry_args){ .kind = SL_ENTRY_VERDICT };
    write_entry(f, &in, sl_buf_view(&said), hash);
    MUST(sl_session_end_body_write(&ended, &closed, &err));
    in = (struct sl_entry_args){ .kind = SL_ENTRY_CLOSED };
    write_entry(f, &in, sl_buf_view(&closed), hash);
    for (size_t i = 0; i < f->vault->keeper_count && !f->no_shards; i++)
        write_shards(f, i);
    sl_session_writer_free(f->session);
    free(part);
}

int main(int argc, char **argv)
{
    SL_AUTO_FREE(secret) *words = NULL;
    static uint8_t file[SL_KIT_FILE_MAX];
    struct film f = { .os = sl_os_real() };
    struct sl_err err = { 0 };

    for (int i = 6; i < argc; i++) {
        f.linked |= strcmp(argv[i], "linked") == 0;
        f.old |= strcmp(argv[i], "old") == 0;
        f.no_shards |= strcmp(argv[i], "no-shards") == 0;
    }
    if (argc != 6 + f.linked + f.old + f.no_shards)
        fail("usage: rolls KIT FIRST COUNT PARTS PACKS [linked] [old] [no-shards]");
    f.parts = strtoul(argv[4], NULL, 10);
    f.packs = strtoul(argv[5], NULL, 10);
    if (f.packs < 1 || f.packs > (f.old ? SL_PART_SHORT_PACKS_MAX : SL_PART_PACKS_MAX))
        fail("a part cannot have that many packs");
    MUST(sl_crypto_init(f.os, &err));
    FILE *kit = fopen(argv[1], "rb");
    size_t bytes = kit != NULL ? fread(file, 1, sizeof file, kit) : 0;
    if (kit == NULL || fclose(kit) != 0)
        fail(argv[1]);
    MUST(sl_home_unlock_kit(f.os, (struct sl_view){ file, bytes }, NULL, &words, &f.vault, &err));
    unsigned long first = strtoul(argv[2], NULL, 10), count = strtoul(argv[3], NULL, 10);
    for (unsigned long i = first; i < first + count; i++) {
        char name[32];
        (void)snprintf(name, sizeof name, "R%04lu", i);
        write_roll(&f, name);
    }
    sl_vault_free(f.vault);
    return EXIT_SUCCESS;
}
