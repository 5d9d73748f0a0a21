/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Many sessions, written as fast as a disk takes them: nothing waits for it, as pen_raw() does.
 */
#pragma once

#include "journal/sample_authors.h"

static inline void flood_put(const struct pen *p, struct sl_writing *w,
                             const struct sl_entry_in *in, uint32_t to)
{
    SL_AUTO_CLEAR(entry_out) out = { 0 };

    CHECK_EQ(sl_writing_entry(w, in, &out, NULL), SL_OK);
    for (size_t i = 0; i < out.count; i++) {
        char text[SL_OBJECT_TEXT], id[SL_FOLDER_TEXT], path[FOLDER_TEXT * 3];
        if ((to >> i & 1) == 0)
            continue;
        sl_object_text(&out.names[i], text);
        sl_id_text(&p->vault->keepers[i].id, id);
        (void)snprintf(path, sizeof path, "%.500s/%s/%.*s", p->vault->keepers[i].url, id,
                       (int)(strrchr(text, '/') - text), text);
        (void)mkdir(path, 0700);
        (void)snprintf(path, sizeof path, "%.500s/%s/%s", p->vault->keepers[i].url, id, text);
        CHECK_EQ(folder_write(path, out.slips + i * SL_SLIP_BYTES, SL_SLIP_BYTES), 0);
    }
}

/* `count` sessions of the key (NULL: each of a key of its own) with one entry; at keepers `to`.
 * `heads`, as sl_writing_saw() takes them, may be NULL. */
static inline void flood(const struct cast *c, struct sl_sign_key *of, unsigned count, uint32_t to,
                         struct sl_head *heads)
{
    SL_AUTO_CLEAR(buf) body = sl_buf_upto(4096), salted = sl_buf_upto(8192);
    struct sl_opened opened = { .role = SL_ROLE_CAPTURE };
    struct sl_entry_in in = { .kind = SL_ENTRY_OPENED };

    CHECK_EQ(sl_opened_write(&opened, &body, NULL), SL_OK);
    CHECK_EQ(sl_care_body_write(sl_buf_view(&body), &salted, in.care_hash, NULL), SL_OK);
    in.care_body = sl_buf_view(&salted);
    for (unsigned i = 0; i < count; i++) {
        struct sl_sign_key drawn = { 0 };
        struct sl_writing *w = pen_author(&c->pen, of != NULL ? of : &drawn);
        flood_put(&c->pen, w, &in, to);
        if (heads != NULL) {
            heads[i] = cast_head(w);
            heads[i].number--;
        }
        sl_writing_free(w);
        sl_secret_free(drawn.bytes);
    }
}
