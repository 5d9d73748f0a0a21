/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Entries of any author and kind, written to folder keepers, and the journal read from them again.
 */
#pragma once

#include "check.h"
#include "fake/keeper_address.h"
#include "fake/vault.h"
#include "format/part.h"
#include "format/setup.h"
#include "journal/load.h"
#include "journal/session_writer.h"

struct writer { /* one production with its keepers */
    char dir[FOLDER_TEXT];
    struct sl_vault *vault;
    struct sl_session_writer *maker; /* a session of the maker's */
};

static inline void writer_new(struct writer *p, unsigned keepers)
{
    folder_new(NULL, p->dir);
    p->vault = fake_vault(p->dir, keepers, 1);
    for (unsigned i = 0; i < keepers; i++)
        (void)mkdir(p->vault->keepers[i].url, 0700);
    CHECK_EQ(sl_session_writer_new(sl_os_real(), p->vault, &p->maker, NULL), SL_OK);
}

static inline void writer_end(struct writer *p)
{
    sl_session_writer_free(p->maker);
    sl_vault_free(p->vault);
    folder_remove(p->dir);
}

/* A session of another author, whom nobody named yet; its key is drawn here, `sign` is the
 * caller's. */
static inline struct sl_session_writer *writer_author(const struct writer *p,
                                                      struct sl_sign_key *sign)
{
    struct sl_session_writer *w = NULL;
    struct sl_vault *as = calloc(1, sizeof *as);

    if (as == NULL || (sign->bytes == NULL && sl_sign_key_new(sign, NULL) != SL_OK))
        abort();
    *as = *p->vault; /* borrowed */
    as->sign_key = *sign;
    CHECK_EQ(sl_session_writer_new(sl_os_real(), as, &w, NULL), SL_OK);
    free(as);
    return w;
}

/* An entry of any kind with a care body of any bytes; sent to the keepers in `to`. */
static inline void writer_raw(const struct writer *p, struct sl_session_writer *w,
                              const struct sl_entry_args *in, uint32_t to,
                              uint8_t hash[SL_SHA256_BYTES])
{
    SL_AUTO_CLEAR(encrypted_entry) out = { 0 };

    CHECK_EQ(sl_session_writer_make_entry(w, in, &out, NULL), SL_OK);
    if (hash != NULL)
        memcpy(hash, out.hash, SL_SHA256_BYTES);
    for (size_t i = 0; i < out.count; i++) {
        SL_AUTO_FREE(keeper) *k = NULL;
        struct sl_view stored_entry = { out.copies + i * SL_STORED_ENTRY_BYTES,
                                        SL_STORED_ENTRY_BYTES };
        if ((to >> i & 1) == 0)
            continue;
        CHECK_EQ(fake_reach(sl_os_real(), p->vault->keepers[i].url, &p->vault->keepers[i].id, true,
                            &k, NULL),
                 SL_OK);
        CHECK_EQ(sl_keeper_put(k, &out.names[i], &stored_entry, 1, NULL), SL_OK);
    }
}

#define WRITER_ALL UINT32_MAX

static inline void writer_care(const struct writer *p, struct sl_session_writer *w, uint32_t kind,
                               struct sl_view body, uint32_t to)
{
    SL_AUTO_CLEAR(buf) salted = sl_buf_upto(SL_STORED_ENTRY_BYTES);
    struct sl_entry_args in = { .kind = kind };

    CHECK_EQ(sl_stored_entry_salt_body(body, &salted, in.journal_body_hash, NULL), SL_OK);
    in.journal_body = sl_buf_view(&salted);
    writer_raw(p, w, &in, to, NULL);
}

static inline void writer_opened(const struct writer *p, struct sl_session_writer *w, uint32_t to)
{
    SL_AUTO_CLEAR(buf) body = sl_buf_upto(4096);
    struct sl_session_start_body opened = { .role = SL_ROLE_ADMIN };

    CHECK_EQ(sl_session_start_body_write(&opened, &body, NULL), SL_OK);
    writer_care(p, w, SL_ENTRY_OPENED, sl_buf_view(&body), to);
}

/* A session of the maker's that takes up the one called `left`. */
static inline struct sl_session_writer *writer_goes_on(const struct writer *p,
                                                       const uint8_t left[SL_SESSION_BYTES])
{
    SL_AUTO_CLEAR(buf) body = sl_buf_upto(4096);
    struct sl_session_start_body opened = { .role = SL_ROLE_ADMIN,
                                            .resumes = true,
                                            .resumed_entries = 1 };
    struct sl_session_writer *w = NULL;

    memcpy(opened.resumed_session, left, sizeof opened.resumed_session);
    CHECK_EQ(sl_session_writer_new(sl_os_real(), p->vault, &w, NULL), SL_OK);
    CHECK_EQ(sl_session_start_body_write(&opened, &body, NULL), SL_OK);
    writer_care(p, w, SL_ENTRY_OPENED, sl_buf_view(&body), WRITER_ALL);
    return w;
}

static inline void writer_closed(const struct writer *p, struct sl_session_writer *w, uint32_t to)
{
    SL_AUTO_CLEAR(buf) body = sl_buf_upto(4096);
    struct sl_session_end_body closed = { .packs = 0 };

    CHECK_EQ(sl_session_end_body_write(&closed, &body, NULL), SL_OK);
    writer_care(p, w, SL_ENTRY_CLOSED, sl_buf_view(&body), to);
}

static inline void writer_names_author(const struct writer *p, struct sl_session_writer *w,
                                       const struct sl_sign_key *who, enum sl_role role)
{
    SL_AUTO_CLEAR(buf) body = sl_buf_upto(4096);
    struct sl_author_body author = { .role = role, .alias = "set" };

    sl_sign_get_public_key(who, author.key);
    CHECK_EQ(sl_author_body_write(&author, &body, NULL), SL_OK);
    writer_care(p, w, SL_ENTRY_AUTHOR, sl_buf_view(&body), WRITER_ALL);
}

/* An entry of a number that was used: it lies under another attempt's name at the second keeper. */
static inline void writer_second(const struct writer *p, struct sl_session_writer *w, uint32_t kind)
{
    SL_AUTO_CLEAR(encrypted_entry) out = { 0 };
    SL_AUTO_FREE(keeper) *k = NULL;
    struct sl_entry_args in = { .kind = kind };
    const struct sl_keeper_info *at = &p->vault->keepers[1];
    struct sl_object name;
    uint64_t number = w->next_number;

    CHECK_EQ(sl_session_writer_make_entry(w, &in, &out, NULL), SL_OK);
    sl_object_derive_name(&w->name_key, SL_OBJECT_ENTRY, &at->id, number, 0, 1, &name);
    CHECK_EQ(fake_reach(sl_os_real(), at->url, &at->id, true, &k, NULL), SL_OK);
    struct sl_view stored_entry = { out.copies + SL_STORED_ENTRY_BYTES, SL_STORED_ENTRY_BYTES };
    CHECK_EQ(sl_keeper_put(k, &name, &stored_entry, 1, NULL), SL_OK);
}

/* A part without packs; its manifest is a few bytes that nobody unpacks here. `hash`: of the part
 * before, and then of this one. */
struct writer_part {
    struct sl_id roll;
    const char *name;
    uint64_t number;
    bool last;
    bool bad_body;
    unsigned names; /* the locker that it says it is in; it is sealed to the first */
};

static inline void writer_writes_part(const struct writer *p, struct sl_session_writer *w,
                                      const struct writer_part *what, uint8_t hash[SL_SHA256_BYTES])
{
    SL_AUTO_CLEAR(buf) body = sl_buf_upto(8192), sealed = sl_buf_upto(16384),
                       care = sl_buf_upto(4096), salted = sl_buf_upto(8192);
    struct sl_part_journal_body listed = { .first_pack = 0 };
    struct sl_entry_args in = { .kind = SL_ENTRY_PART };
    static const uint8_t manifest[5] = { 1, 2, 3, 4, 5 };
    struct sl_part *part = calloc(1, sizeof *part);

    if (part == NULL)
        abort();
    part->roll = what->roll;
    part->roll_name = (struct sl_view){ (const uint8_t *)what->name, strlen(what->name) };
    part->locker = p->vault->lockers[what->names].id;
    part->number = what->number;
    part->last = what->last;
    part->inline_manifest = (struct sl_view){ manifest, sizeof manifest };
    part->manifest_bytes = sizeof manifest;
    part->manifest_raw_bytes = 10;
    if (what->number > 0)
        memcpy(part->previous_part, hash, SL_SHA256_BYTES);
    CHECK_EQ(sl_part_write(part, &body, NULL), SL_OK);
    if (what->bad_body)
        body.len--;
    CHECK_EQ(sl_stored_entry_encrypt_body(sl_buf_view(&body), &p->vault->lockers[0].recipient, 1,
                                          &sealed, in.body_hash, NULL),
             SL_OK);
    CHECK_EQ(sl_part_journal_body_write(&listed, &care, NULL), SL_OK);
    CHECK_EQ(sl_stored_entry_salt_body(sl_buf_view(&care), &salted, in.journal_body_hash, NULL),
             SL_OK);
    in.encrypted_body = sl_buf_view(&sealed);
    in.journal_body = sl_buf_view(&salted);
    writer_raw(p, w, &in, WRITER_ALL, hash);
    free(part);
}

/* The journal, read thoroughly; NULL where it cannot be. */
static inline struct sl_journal *writer_read(const struct writer *p, bool thorough)
{
    struct sl_journal *j = NULL;

    CHECK_EQ(sl_journal_load(sl_os_real(), p->vault, thorough, NULL, &j, NULL), SL_OK);
    if (j == NULL)
        abort();
    return j;
}

/* Every slip of keeper `place`, sorted by path; the caller frees each. */
static inline size_t writer_stored_entries(const struct writer *p, unsigned place, char *paths[],
                                           size_t room)
{
    char top[FOLDER_TEXT * 3], id[SL_ID_TEXT];
    size_t count = 0;

    sl_id_text(&p->vault->keepers[place].id, id);
    for (unsigned two = 0; two < 256; two++) {
        (void)snprintf(top, sizeof top, "%.600s/%s/s/%02x", p->vault->keepers[place].url, id, two);
        DIR *d = opendir(top);
        for (struct dirent *e = NULL; d != NULL && (e = readdir(d)) != NULL;)
            if (e->d_name[0] != '.' && count < room &&
                asprintf(&paths[count], "%s/%s", top, e->d_name) > 0)
                count++;
        if (d != NULL)
            (void)closedir(d);
    }
    return count;
}

#define WRITER_PATH (FOLDER_TEXT * 3)

/* The file of a session's entry at one keeper. The order of writer_stored_entries() differs in
 * every run. */
static inline void writer_entry_path(const struct writer *p, const struct sl_session_writer *w,
                                     uint64_t number, unsigned keeper_index, char ret[WRITER_PATH])
{
    const struct sl_keeper_info *keeper = &p->vault->keepers[keeper_index];
    char text[SL_OBJECT_TEXT], id[SL_ID_TEXT];
    struct sl_object o;

    sl_object_derive_name(&w->name_key, SL_OBJECT_ENTRY, &keeper->id, number, 0, 0, &o);
    sl_object_name_text(&o, text);
    sl_id_text(&keeper->id, id);
    (void)snprintf(ret, WRITER_PATH, "%.500s/%s/%s", keeper->url, id, text);
}

/* Remove the slips of an entry at the keepers in `at`. */
static inline void writer_lose(const struct writer *p, const struct sl_session_writer *w,
                               uint64_t number, uint32_t at)
{
    for (unsigned i = 0; i < p->vault->keeper_count; i++) {
        char path[WRITER_PATH];
        if ((at >> i & 1) == 0)
            continue;
        writer_entry_path(p, w, number, i, path);
        CHECK_EQ(unlink(path), 0);
    }
}
