/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Many sessions, written as fast as a disk takes them: nothing waits for it, as writer_raw() does.
 */
#pragma once

#include "journal/sample_authors.h"

static inline void flood_put(const struct writer *p, struct sl_session_writer *w,
                             const struct sl_entry_args *in, uint32_t to)
{
    SL_AUTO_CLEAR(encrypted_entry) out = { 0 };

    CHECK_EQ(sl_session_writer_make_entry(w, in, &out, NULL), SL_OK);
    for (size_t i = 0; i < out.count; i++) {
        char text[SL_OBJECT_TEXT], id[SL_ID_TEXT], path[FOLDER_TEXT * 3];
        if ((to >> i & 1) == 0)
            continue;
        sl_object_name_text(&out.names[i], text);
        sl_id_text(&p->vault->keepers[i].id, id);
        (void)snprintf(path, sizeof path, "%.500s/%s/%.*s", p->vault->keepers[i].url, id,
                       (int)(strrchr(text, '/') - text), text);
        (void)mkdir(path, 0700);
        (void)snprintf(path, sizeof path, "%.500s/%s/%s", p->vault->keepers[i].url, id, text);
        CHECK_EQ(folder_write(path, out.copies + i * SL_STORED_ENTRY_BYTES, SL_STORED_ENTRY_BYTES),
                 0);
    }
}

/* `count` sessions of the key (NULL: each of a key of its own) with one entry; at keepers `to`.
 * `heads`, as sl_session_writer_set_heads() takes them, may be NULL. */
static inline void flood(const struct cast *c, struct sl_sign_key *of, unsigned count, uint32_t to,
                         struct sl_session_head *heads)
{
    SL_AUTO_CLEAR(buf) body = sl_buf_upto(4096), salted = sl_buf_upto(8192);
    struct sl_session_start_body opened = { .role = SL_ROLE_CAPTURE };
    struct sl_entry_args in = { .kind = SL_ENTRY_OPENED };

    CHECK_EQ(sl_session_start_body_write(&opened, &body, NULL), SL_OK);
    CHECK_EQ(sl_stored_entry_salt_body(sl_buf_view(&body), &salted, in.journal_body_hash, NULL),
             SL_OK);
    in.journal_body = sl_buf_view(&salted);
    for (unsigned i = 0; i < count; i++) {
        struct sl_sign_key drawn = { 0 };
        struct sl_session_writer *w = writer_author(&c->writer, of != NULL ? of : &drawn);
        flood_put(&c->writer, w, &in, to);
        if (heads != NULL) {
            heads[i] = cast_head(w);
            heads[i].number--;
        }
        sl_session_writer_free(w);
        sl_secret_free(drawn.bytes);
    }
}
