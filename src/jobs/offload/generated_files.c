/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Presents generated files (MHL manifests, reports, recovered data) to the read and check stages as
 * if they were files on the card.
 */
#include "offload/generated_files.h"

#include <assert.h>
#include <stdio.h>
#include <string.h>

#include "offload/internal.h"

#define FILE_MODE   0644u
#define FOLDER_MODE 0755u

sl_rc sl_made_add(struct offload *o, const char *word, const char *path, bool folder,
                  struct made **ret, struct sl_err *err)
{
    struct made_files *files = &o->reader.made;
    struct made *m = &files->at[files->count];

    assert(files->count < SL_MADE_MAX);
    *m = (struct made){ .word = word };
    int len = snprintf(m->path, sizeof m->path, "%s", path);
    assert(len > 0 && (size_t)len < sizeof m->path);
    if (!folder)
        SL_TRY(sl_scratch_new(o->in->home, o->in->vault, &m->text, err));
    files->count++;
    *ret = m;
    return SL_OK;
}

bool sl_made_next(struct offload *o)
{
    struct reader *r = &o->reader;
    struct sl_card_item *item = r->item;

    if (r->made.next == r->made.count)
        return false;
    r->at_made = &r->made.at[r->made.next++];
    bool folder = r->at_made->text == NULL;
    item->type = folder ? SL_CARD_FOLDER : SL_CARD_FILE;
    item->stamp = (struct sl_card_stamp){ .mtime_s = o->state.begun_s };
    if (!folder)
        item->stamp.size = sl_scratch_bytes(r->at_made->text);
    item->of_system = false;
    item->mode = folder ? FOLDER_MODE : FILE_MODE;
    item->path_bytes = strlen(r->at_made->path);
    memcpy(item->path, r->at_made->path, item->path_bytes + 1);
    return true;
}

bool sl_made_keeps_part(const struct offload *o)
{
    const struct reader *r = &o->reader;

    return r->at_made != NULL && r->at_made->varies && r->plan->pack_count < SL_PART_PACKS_MAX;
}

bool sl_made_wants_part(const struct offload *o)
{
    const struct reader *r = &o->reader;

    if (!r->card_read || r->made.next == r->made.count || r->plan->pack_count == 0)
        return false;
    const struct made *m = &r->made.at[r->made.next];
    return m->varies &&
           r->plan->pack_count + 2 +
                   sl_scratch_bytes(m->text) / sl_pack_content_bytes(o->in->vault->need) >
               SL_PART_PACKS_MAX;
}

void sl_made_describe(const struct made *m, struct sl_manifest_line *line)
{
    (void)snprintf(line->made, sizeof line->made, "%s", m->word);
    line->head = m->head;
    line->replaces = m->replaces;
    memcpy(line->instead_of, m->instead_of, sizeof line->instead_of);
}

sl_rc sl_made_read(const struct made *m, uint64_t at, const struct iovec *to, int count,
                   size_t *got, struct sl_err *err)
{
    if (m->rescue != NULL)
        return sl_rescue_read(m->rescue, at, to, count, got, err);
    uint64_t left = sl_scratch_bytes(m->text) - at;
    size_t done = 0;

    for (int i = 0; i < count && left > 0; i++) {
        size_t now = to[i].iov_len < left ? to[i].iov_len : (size_t)left;
        SL_TRY(sl_scratch_read(m->text, at + done, to[i].iov_base, now, err));
        done += now;
        left -= now;
    }
    *got = done;
    return SL_OK;
}

void sl_made_clear(struct offload *o)
{
    struct made_files *files = &o->reader.made;

    for (size_t i = 0; i < files->count; i++)
        sl_scratch_free(files->at[i].text);
    sl_wipe(files, sizeof *files);
}
